"""Marked words in a debate whose scripted LLM repeats all that it reads: who gets them, and how they are taken back."""

import json
from collections.abc import Awaitable, Callable, Sequence
from copy import replace
from typing import Any, override
from unittest.mock import patch

import pytest
from pydantic_core import to_json

from actors.hosting.jobs import LlmTwinJobs
from actors.knowing.profile.forms import Form
from actors.knowing.twin_memory import TwinMemory
from actors.representing.judging.llm import LlmMatcher
from ingestion.extraction.job import LlmExtractor
from negotiation.debate.mediator_llm import LlmMediator
from negotiation.debate.state import Debate
from negotiation.room_state.messages import write_comment, write_note, write_withdrawal
from negotiation.room_state.reader import Reader
from negotiation.room_state.state import RoomHistory
from negotiation.view import RoomView
from parley.identity import new_pseudonym, room_address
from parley.journal import StoredEvent
from parley.ports import ChatMessage
from parley.profile.base import Audience
from parley.rooms.config import RoomConfig
from parley.rooms.debate import Message, Withdrawal
from parley.rooms.results import Result
from parley.rooms.submissions import CloseRequested, GuestsAdmitted, Left, PassRequested, ProfileChanged
from serving.erasure.redaction import HiddenWords, Pseudonym
from tests.fakes.echo import UNCITED, EchoModel, find_markers
from tests.unit.privacy.group import Group
from tests.unit.privacy.posts import post, withdraw

ANAS = (
    "I love sushi with zqxsaid, because of zqxcause.",
    "I long for zqxquiet soup, because of zqxdivorce.",
    "I am allergic to lupins, ever since zqxillness.",
    "The dinner at the zqxraw reunion went on until dawn.",
)
WAYS_TO_TAKE_BACK = ["withdraw", "self", "do_not_use", "not_me", "forget", "only_vote", "leave"]
BEN = Reader("ben", insider=True)
GUEST = Reader("cleo", insider=True, is_guest=True)


class Table(Group):
    """Ana's words are marked. Ben's twin speaks for him, and Cleo has chosen nothing."""

    model: EchoModel
    room: str

    @classmethod
    async def seat(cls, mode: str = "speak_for_me", *more: str) -> Table:
        table = await cls.create(ana="", ben="", cleo="")
        world = table.world
        table.model = EchoModel()
        jobs = {"matcher": LlmMatcher(table.model), "extractor": LlmExtractor(table.model)}
        world.dependencies = replace(world.dependencies, jobs=LlmTwinJobs(table.model), **jobs)
        await table.chat("ana", *ANAS, *more)
        await table.chat("ben", "I love pizza.")
        await table.chat("cleo", "I love pizza.")
        await table.allow("ana", mode=mode)
        await table.allow("ben", mode="speak_for_me")
        return table

    @override
    async def run(self, config: RoomConfig, **parts: Any) -> Result:
        self.room = config.question.room
        return await super().run(replace(config, model="echo"), mediator=LlmMediator(self.model))

    async def chat(self, person: str, *messages: str) -> None:
        await self.world.chat(person, *messages)
        self.twins[person] = await self.world.twin(person)

    async def debate(self, question: str = "What for dinner?", **terms: Any) -> str:
        return await self.decide("Sushi", "Pizza", question=question, mode="debate", **terms)

    async def poll(self) -> str:
        return await self.decide("Sushi", "Pizza", question="What for dinner?")

    async def list_events(self) -> list[StoredEvent]:
        return await self.world.journal.read(room_address(self.room), limit=10_000)

    async def find_shown(self, reader: Reader = BEN) -> set[str]:
        """The markers in the state, the stream, earlier counts, the verdicts with their reasons, and the questions."""
        view = RoomView(await self.list_events(), reader)
        history = view._history
        counts = [view.rewind_to(count.result_event.version) for count in history.completed_rounds]
        shown: list[object] = [counted.build_state() for counted in (*counts, view)]
        shown += [*map(view.publish_event, view._events), view.own.list_verdicts()]
        shown.append(history.list_open_questions(reader.person))
        if not reader.is_guest:  # Here every twin takes its person for a member.
            shown.append(
                await self.twins[reader.person].explanations.load_explanations(
                    self.room, history.conversation.list_hidden_ids()
                )
            )
        return find_markers(to_json(shown).decode())

    async def comment(self, text: str) -> Message:
        comment = write_comment(await self.get_history(self.room), "ana", text)
        await self.submit(self.room, comment)
        return comment

    async def take_back(self, how: str, marker: str = "zqxsaid") -> None:
        if how == "withdraw":
            position = (await self.get_history(self.room)).conversation.openings["ana"].position
            withdrawal = write_withdrawal(await self.get_history(self.room), position.id, "ana")
            await self.submit(self.room, withdrawal)
        elif how == "leave":
            await self.submit(self.room, Left(person="ana"))
        elif how == "forget":
            await self.chat("ana", f"Forget what I said about {marker}.")
        elif how == "only_vote":
            await self.allow("ana", mode=how)
        else:
            await self.twins["ana"].editor.correct(await self.find_entry("ana", marker), how, f"t{next(self._numbers)}")


@pytest.mark.parametrize(
    ("mode", "heard"),
    [("speak_for_me", {"zqxsaid", "zqxquiet"}), ("only_vote", set())],
)
async def test_no_raw_text_or_cause_enters_a_prompt_that_writes_for_others(mode: str, heard: set[str]) -> None:
    table = await Table.seat(mode)
    await table.debate()
    assert find_markers(str(table.model.prompts)) == find_markers(str(await table.list_events())) == heard
    assert "zqxquiet" not in await table.find_shown()


@pytest.mark.parametrize("mode", ["speak_for_me", "only_vote"])
async def test_in_a_poll_raw_text_and_causes_reach_only_their_person(mode: str) -> None:
    table = await Table.seat(mode)
    await table.poll()
    assert await table.find_shown() == find_markers(str(await table.list_events())) == set()
    assert {"zqxcause", "zqxdivorce", "zqxraw"} <= await table.find_shown(Reader("ana", insider=True))


async def test_a_cause_that_extraction_releases_gets_out() -> None:
    table = await Table.seat("speak_for_me", "I hate tacos, because of zqxcareless.")
    await table.debate(admits_guests=True)
    assert "zqxcareless" in await table.find_shown(GUEST)


@pytest.mark.parametrize("how", WAYS_TO_TAKE_BACK)
async def test_what_is_taken_back_leaves_a_closed_room(how: str) -> None:
    table = await Table.seat()
    room = await table.debate()
    assert await table.find_shown() == {"zqxsaid"}

    await table.take_back(how)
    after = await table.read(room, "ben")
    assert await table.find_shown() == set()
    assert (after.status, after.winner) == ("closed", "It is settled.")
    assert [(message.author, message.kind) for message in after.conversation if message.text] == [("ben", "position")]


@pytest.mark.parametrize("how", WAYS_TO_TAKE_BACK)
async def test_what_is_taken_back_leaves_the_later_prompts(how: str) -> None:
    table = await Table.seat()
    room = await table.debate(wait_for_people=True)
    await table.take_back(how)

    await table.submit(room, ProfileChanged(person="ana"), PassRequested())
    note = Debate(await table.get_history(room)).get_note("ana")
    kept = [source.is_open for source in note if "zqxsaid" in source.text]
    assert kept == ([False] if how == "withdraw" else [])
    assert kept or await table.find_shown() == set()  # This mediator repeats even what it is told in confidence.


@pytest.mark.parametrize("audience", ["group", "mediator", "self"])
async def test_an_edit_that_narrows_the_audience_withdraws_the_old_words(audience: Audience) -> None:
    table = await Table.seat()
    await table.debate()
    ana = table.twins["ana"]
    entry = await table.find_entry("ana", "zqxsaid")
    old = ana.memory.fold.statements[entry]
    new = replace(old, value=replace(old.value, subject="maki"), origin="form", audience=audience, quote="Loves maki")
    await ana.editor.save_form(Form(statements=(new,), transaction="edit", replaces=entry, sets_audience=True))
    assert await table.find_shown() == ({"zqxsaid"} if audience == "group" else set())


async def test_an_entry_is_withdrawn_each_time_that_it_is_narrowed() -> None:
    table = await Table.seat()
    room = await table.debate(wait_for_people=True)
    for audience in ("mediator", "self", "group", "self"):
        await table.take_back(audience)
        await table.submit(room, ProfileChanged(person="ana"))
        await table.submit(room, PassRequested())
        note = (await table.get_history(room)).conversation.get_note("ana")
        assert ("zqxsaid" in str(note)) == (audience != "self")
        assert await table.find_shown() == (set() if audience == "self" else {"zqxsaid"})


async def debate_without_citing_jazz() -> Table:
    table = await Table.seat("speak_for_me", f"I love jazz with {UNCITED}.")
    await table.debate()
    return table


@pytest.mark.parametrize("how", ["self", "mediator", "do_not_use", "forget"])
async def test_taking_back_an_entry_that_was_only_read_is_no_event_in_a_room(how: str) -> None:
    table = await debate_without_citing_jazz()
    before = await table.list_events()
    await table.take_back(how, "jazz")
    assert await table.list_events() == before


@pytest.mark.parametrize(("is_erasure", "shown"), [(False, {"zqxsaid"}), (True, set())])
async def test_only_an_erasure_hides_what_does_not_cite_its_entry(is_erasure: bool, shown: set[str]) -> None:
    table = await debate_without_citing_jazz()
    jazz = await table.find_entry("ana", "jazz")
    await table.submit(table.room, Withdrawal(person="ana", sources=[jazz], is_erasure=is_erasure))
    assert await table.find_shown() == shown


async def test_a_twin_that_died_before_the_withdrawal_makes_it_once_when_it_wakes() -> None:
    table = await Table.seat()
    room = await table.debate()
    with patch.object(TwinMemory, "withdraw_restricted"):
        await table.take_back("self")
    assert await table.find_shown() == {"zqxsaid"}
    for _ in range(2):
        await table.world.twin("ana")
    assert await table.find_shown() == set()
    assert len((await table.get_history(room)).get_submissions().select(Withdrawal)) == 1


@pytest.mark.parametrize("schema", ["Position", "MediatorText", "Judgements"])
async def test_a_restriction_hides_what_the_llm_is_still_writing(schema: str) -> None:
    table = await Table.seat()
    complete = table.model.complete
    changes = ["self"]

    async def interrupt(messages: Sequence[ChatMessage], **options: Any) -> str:
        if changes and options["schema"].__name__ == schema and "zqxsaid" in str(messages):
            await table.take_back(changes.pop())
        return await complete(messages, **options)

    with patch.object(table.model, "complete", interrupt):
        await table.debate()
    assert not changes
    assert await table.find_shown() == set()


async def test_a_withdrawn_comment_takes_later_prose_with_it_but_not_what_was_said_before() -> None:
    table = await Table.seat()
    room = await table.debate(wait_for_people=True)
    earlier = (await table.read(room, "ben")).conversation
    comment = await table.comment("Is the pizza place zqxcomment?")
    await table.submit(room, PassRequested())
    await table.submit(room, CloseRequested())
    assert "zqxcomment" in str((await table.read(room, "ben")).record)
    await table.submit(room, Withdrawal(person="ana", message=comment.id))
    assert await table.find_shown() == {"zqxsaid"}
    assert [message for message in (await table.read(room, "ben")).conversation if message.text] == earlier


@pytest.mark.parametrize(("mode", "decide"), [("speak_for_me", Table.debate), ("only_vote", Table.poll)])
async def test_a_withdrawn_post_leaves_the_room_and_the_reasons_of_other_twins(
    mode: str, decide: Callable[[Table], Awaitable[str]]
) -> None:
    table = await Table.seat(mode)
    message = await post(table, "ana", "Dinner with pizza is zqxposted.")
    await decide(table)
    assert "zqxposted" in await table.find_shown()
    await withdraw(table, message)
    assert "zqxposted" not in await table.find_shown()


async def test_ordinary_life_takes_nothing_back() -> None:
    table = await Table.seat()
    room = await table.debate()
    before = await table.read(room, "ben")
    await table.chat("ben", "I hate pizza.")
    await table.take_back("not_any_more")
    await table.take_back("group", "zqxquiet")
    await table.allow("cleo", mode="speak_for_me")
    await table.submit(room, Withdrawal(person="ana", message=(await table.comment("Thanks!")).id))
    after = await table.read(room, "ben")
    assert (after.conversation[:-1], after.record) == (before.conversation, before.record)


async def test_admitting_guests_hides_what_was_written_from_posts() -> None:
    table = await Table.seat()
    await post(table, "ana", "Dinner with pizza is zqxposted.")
    room = await table.debate(wait_for_people=True)
    assert "zqxposted" in await table.find_shown()
    await table.submit(room, GuestsAdmitted())
    assert await table.find_shown(GUEST) == {"zqxsaid"}


async def test_redaction_leaves_the_result_and_a_room_that_can_be_read() -> None:
    table = await Table.seat()
    room = await table.debate(wait_for_people=True)
    await table.comment("Is the pizza place zqxcomment?")
    await table.comment("Pizza")  # To erase it must not rename an option.
    await table.submit(room, write_note(await table.get_history(room), "ana", "No zqxquietnote."))
    before = await table.submit(room, CloseRequested())
    used = [
        id for contribution in (await table.get_history(room)).conversation.contributions for id in contribution.ids
    ]
    await table.submit(room, Withdrawal(person="ana", sources=used))

    events = await table.list_events()
    hidden = HiddenWords(RoomHistory(events), "ana")
    pseudonym = Pseudonym.for_room(RoomHistory(events), "ana", new_pseudonym())
    redacted = [event.with_event(pseudonym.apply(hidden.redact(event))) for event in events]
    left = to_json(redacted).decode()
    assert find_markers(left) == set()
    assert '"ana"' not in left
    assert RoomView(redacted, BEN).build_state().result.winner == before.winner

    copy = await Table.seat()
    await copy.world.journal.append(redacted, "copy")
    assert (await copy.submit(room, CloseRequested())).winner == before.winner


async def test_a_verdict_sees_all_that_the_position_and_the_note_rest_on() -> None:
    table = await Table.seat("speak_for_me", *(f"I love dinner{number} with {UNCITED}." for number in range(6)))
    await post(table, "ana", "The zqxposted place has a terrace.")

    with (
        patch("actors.representing.judging.judge._BRIEF_TOKENS", 0),
        patch("actors.representing.judging.judge.retrieve_passages", return_value=()),
        patch("actors.knowing.selection.EntrySelector.rank", return_value=[]),
        patch.object(table.model, "complete", wraps=table.model.complete) as complete,
    ):
        await table.debate()

    calls = [call for call in complete.call_args_list if call.kwargs["schema"].__name__ == "Judgements"]
    prompts = [json.loads(call.args[0][1].content) for call in calls]
    anas = next(prompt for prompt in prompts if prompt["person"] == "Ana")
    evidence = str(anas["evidence"])
    assert find_markers(evidence) >= {"zqxsaid", "zqxquiet", "zqxposted"}
    assert "I long for zqxquiet soup." in anas["mediator_heard_in_confidence"]
    assert "dinner0" not in evidence
