"""Marked words in a debate whose scripted LLM repeats all that it reads: who gets them, and how they are taken back."""

import json
from dataclasses import replace
from typing import Any, override

import pytest
from actors.moves.job import build_policy
from negotiation.mediation.job import build_mediator
from pydantic_core import to_json

from actors.matching.job import build_matcher
from actors.matching.offline import OfflineMatcher
from negotiation.comments import write_comment, write_withdrawal
from negotiation.visibility import Reader
from parley.events.room import RecordWritten
from parley.events.twin import Retracted
from parley.identity import new_pseudonym, room_address, twin_address
from parley.journal import Draft, Episode
from parley.messages import Message
from parley.results import Result
from parley.rooms.config import RoomConfig
from parley.rooms.submissions import CloseRequested, ProfileChanged, Reopened
from serving.erasure.redaction import RoomRedaction
from serving.views.room_view import RoomView
from tests.fakes.echo import PROSE, TERMS, EchoModel, find_markers
from tests.fakes.twin_handle import make_handle
from tests.unit.privacy.group import Group

ANAS = """\
I like zqxcited tea.

I love sushi with zqxaside.

I really like rowing.

I am allergic to zqxhealth.

Between us, I hate zqxconfided pizza.

The dinner at the zqxpassage reunion went on until dawn.
"""
ALLOWED = {"zqxcited", "zqxaside"}  # the LLM reads both, and cites the first
BEN = Reader("ben", insider=True)
GUEST = Reader("cleo", insider=True, is_guest=True)
OUTSIDER = Reader("dora")


class EchoMatcher(OfflineMatcher):
    """The model has the ideas. It judges nothing, so the scores come from code."""

    def __init__(self, model: EchoModel) -> None:
        self.suggest = build_matcher(model).suggest


class Table(Group):
    """Ana's words are marked. Ben's twin speaks freely, and Cleo has chosen nothing."""

    model: EchoModel
    room: str

    @classmethod
    async def seat(cls, mode: str = "speak_for_me") -> "Table":
        table = await cls.create(ana=ANAS, ben="I love pizza with basil.", cleo="I like pizza. I like sushi.")
        world, table.model = table.world, EchoModel()
        world.dependencies = replace(
            world.dependencies,
            model=table.model,
            matcher=EchoMatcher(table.model),
            move_policy=build_policy(table.model),
        )
        table.twins = {person: await world.twin(person) for person in table.twins}
        ticked = [await table.find_entry("ana", each) for each in (*ALLOWED, "rowing") if mode == "speak_for_me"]
        await table.allow("ana", mode=mode, entries=dict.fromkeys(ticked, "quoted"))
        await table.allow_everything("ben")
        return table

    @override
    async def run(self, config: RoomConfig, **parts: Any) -> Result:
        async def write_record() -> RecordWritten:
            return await (await self.load(Reader(insider=True))).write_record(self.model)

        self.room, mediator = config.proposal.room, build_mediator(self.model)
        return await super().run(config.replace(model="echo"), mediator=mediator, write_record=write_record)

    async def list_events(self) -> list[Episode]:
        return await self.world.journal.read(room_address(self.room), limit=10_000)

    async def load(self, reader: Reader = BEN, events: list[Episode] | None = None) -> RoomView:
        return await RoomView.load(events or await self.list_events(), reader, lambda uid: make_handle(self.twins[uid]))

    async def find_shown(self, *readers: Reader) -> set[str]:
        """The markers in the state, the record, the stream, earlier counts and the cards."""
        shown: list[object] = []
        for reader in readers or (BEN, GUEST, OUTSIDER):
            view = await self.load(reader)
            counts = [view.rewind_to(x.verdict_episode.version) for x in view.history.rounds if x.verdict_episode]
            shown += [each.build_state() for each in (*counts, view)]
            shown += [view.build_record(), view.history.list_open_questions(reader.person)]
            shown += map(view.publish_event, view.episodes)
        return find_markers(to_json(shown).decode())

    async def comment(self, text: str) -> Message:
        comment = write_comment(await self.get_history(self.room), "ana", text)
        await self.submit(self.room, comment, reopen=False)
        return comment

    async def take_back(self, how: str, marker: str) -> None:
        entry = await self.find_entry("ana", marker)
        if how == "withdraw":
            move = next(each for each in (await self.get_history(self.room)).current.moves if entry in each.evidence)
            await self.submit(self.room, write_withdrawal(move), reopen=False)
        elif how == "untick":
            await self.allow("ana", entries={entry: "counts"})
        elif how == "only_vote":
            await self.allow("ana", mode=how)
        else:
            await self.twins["ana"].correct(entry, how, "correction")

    async def debate(self, **terms: Any) -> None:
        """Hold an open question, and close it."""
        await self.submit(await self.decide(wait_for_people=True, **terms), CloseRequested())


@pytest.mark.parametrize("mode", ["speak_for_me", "show_me_first", "only_vote"])
async def test_readers_and_prompts_get_only_what_the_mode_allows(mode: str) -> None:
    table = await Table.seat(mode)
    await table.debate()
    expected = ALLOWED if mode == "speak_for_me" else set()
    assert await table.find_shown() == find_markers(str(table.model.prompts)) == expected
    view = await table.load()
    assert {each.voice for each in view.list_remarks() if PROSE in each.text} == {"twin", "mediator"}
    assert view.history.current.written.minutes


async def test_a_secret_poll_quotes_nobody() -> None:
    table = await Table.seat()
    await table.debate(secret=True)
    assert await table.find_shown() <= ALLOWED  # anonymous ideas
    assert not any(each.quotes for each in (await table.load()).list_remarks())


async def test_of_a_draft_only_the_text_that_was_sent_gets_out() -> None:
    table = await Table.seat("show_me_first")
    room = await table.decide(wait_for_people=True)
    assert find_markers((await table.read_draft(room, "ana")).text) == ALLOWED
    assert await table.find_shown() == set()
    await table.send_draft(room, "ana", "I want zqxedited sushi.")
    assert await table.find_shown() == find_markers(str(table.model.prompts)) == {"zqxedited"}


async def test_a_guest_is_not_quoted_what_was_only_shared_with_members() -> None:
    table = await Table.seat("show_me_first")
    await table.world.upload("ana", "post.md", "I love sushi with zqxposted.")
    await table.submit(await table.decide("Sushi", "Pizza", rules={"options_closed": True}), CloseRequested())
    assert (await table.find_shown(BEN), await table.find_shown(GUEST, OUTSIDER)) == ({"zqxposted"}, set())
    assert "basil" in str((await table.load(GUEST)).list_remarks())


@pytest.mark.parametrize(
    ("how", "marker"),
    [
        ("withdraw", "zqxcited"),
        ("untick", "zqxaside"),
        ("private", "zqxcited"),
        ("not_me", "zqxaside"),
        ("only_vote", "zqxcited"),
    ],
)
async def test_what_is_taken_back_leaves_a_closed_room_and_its_later_prompts(how: str, marker: str) -> None:
    table = await Table.seat()
    await table.debate()
    before = (await table.load()).build_state()
    assert marker in before.verdict.winner.text

    await table.take_back(how, marker)
    after = (await table.load()).build_state()
    assert marker not in await table.find_shown()
    assert (after.status, after.winner) == ("closed", before.winner)
    assert after.verdict.winner.text == f"{TERMS} [Sentence withdrawn]."
    assert any("basil" in quote for each in after.conversation for quote in each.quotes)

    table.model.prompts.clear()
    await table.submit(table.room, Reopened(stays_open=True))
    assert marker not in await table.find_shown(BEN) | find_markers(str(table.model.prompts))
    assert any(PROSE in each.text for each in (await table.load()).list_remarks())


async def test_a_withdrawn_comment_takes_the_replies_with_it_but_not_what_was_said_before() -> None:
    table = await Table.seat()
    room = await table.decide(wait_for_people=True)
    earlier = {each.text for each in (await table.load()).list_remarks()}
    comment = await table.comment("Is the pizza place zqxcomment?")
    await table.submit(room, CloseRequested())
    assert "zqxcomment" in str((await table.load()).history.current.written)
    await table.submit(room, write_withdrawal(comment), reopen=False)
    assert await table.find_shown() == ALLOWED
    assert earlier <= {each.text for each in (await table.load()).list_remarks()} | {""}


async def test_a_fact_goes_with_the_position_that_it_was_copied_from() -> None:
    table = await Table.seat("show_me_first")
    room = await table.decide("Sushi", "Pizza", wait_for_people=True)
    await table.send_draft(room, "ana", "The pizza oven runs on zqxfact.")
    verdict = await table.submit(room, CloseRequested())
    assert find_markers(str(verdict.claims)) == {"zqxfact"}
    (position,) = (await table.get_history(room)).get_config().proposal.comments
    await table.submit(room, write_withdrawal(position), reopen=False)
    assert await table.find_shown() == set()
    events = await table.list_events()
    redaction = RoomRedaction(events, "ana", lambda _: False, new_pseudonym())
    assert find_markers(str([redaction.redact(each.event) for each in events])) == set()


async def test_forgetting_an_entry_withdraws_the_position_that_was_drafted_from_it() -> None:
    table = await Table.seat("show_me_first")
    room = await table.decide(wait_for_people=True)
    await table.send_draft(room, "ana")
    assert await table.find_shown(BEN) == ALLOWED
    await table.take_back("not_me", "zqxcited")
    assert await table.find_shown() == set()
    table.model.prompts.clear()
    await table.submit(room, ProfileChanged(person="ana"))
    assert table.model.prompts and not find_markers(str(table.model.prompts))


async def test_ordinary_life_takes_nothing_back() -> None:
    table = await Table.seat()
    await table.debate()
    before = await table.load()
    await table.world.upload("ana", "more.md", "I love sushi with zqxaside.\n\nI love curry.", shared=False)
    await table.world.chat("ben", "I hate pizza with basil.")
    table.twins["ben"] = await table.world.twin("ben")
    await table.take_back("not_any_more", "zqxcited")
    await table.submit(table.room, write_withdrawal(await table.comment("Thanks!")), reopen=False)
    after = await table.load()
    assert after.list_remarks()[:-1] == before.list_remarks()
    assert after.build_record() == before.build_record()


async def test_an_entry_that_was_only_read_leaves_the_debate_standing() -> None:
    table = await Table.seat()
    await table.debate()
    before = await table.load()
    assert "rowing" in str(table.model.prompts)
    await table.take_back("untick", "rowing")
    after = await table.load()
    assert (after.build_state(), after.build_record()) == (before.build_state(), before.build_record())

    await table.take_back("not_me", "rowing")  # a guess rests on it, so her scores go, and the prose written from them
    state = (await table.load()).build_state()
    assert state.options == before.build_state().options
    assert {each.author for each in state.conversation if PROSE in each.text} == {"ben"}


async def test_withdrawing_a_remark_that_the_decision_does_not_repeat_leaves_all_its_wording() -> None:
    table = await Table.seat()
    await table.debate()
    before = (await table.load()).build_state()
    move = next(x for x in (await table.get_history(table.room)).current.moves if x.speaker == "ben" and x.argument)
    await table.submit(table.room, write_withdrawal(move), reopen=False)
    assert (await table.load()).build_state().verdict.winner == before.verdict.winner


async def test_an_entry_that_its_source_removes_takes_only_its_own_words() -> None:
    table = await Table.seat()
    world, entry = table.world, await table.find_entry("ben", "basil")
    await table.debate()
    before = [each for each in (await table.load()).list_remarks() if each.voice == "mediator"]
    removal = Draft(stream=twin_address("ben"), key="sync", occurred_at=world.clock.now(), event=Retracted(ids=[entry]))
    await world.journal.append([removal], "test")
    after = (await table.load()).list_remarks()
    assert "basil" not in str(after)
    assert before and [each for each in after if each.voice == "mediator"] == before


@pytest.mark.parametrize("erased", ["zqxcited", "zqxaside", "person"])
async def test_erasure_leaves_no_copy_in_the_rooms_journal(erased: str) -> None:
    table = await Table.seat()
    room = await table.decide(wait_for_people=True)
    await table.comment("Is the pizza place zqxcomment?")
    await table.comment("Pizza and sushi")  # to erase it must not rename an option
    await table.submit(room, CloseRequested())
    events, before = await table.list_events(), (await table.load()).build_state()
    if erased == "person":
        redaction, gone = RoomRedaction(events, "ana", lambda _: False, new_pseudonym()), {*ALLOWED, "zqxcomment"}
    else:
        redaction, gone = RoomRedaction(events, "ana", {await table.find_entry("ana", erased)}.__contains__), {erased}
    events = [each.with_event(redaction.redact(each.event)) for each in events]
    assert find_markers(to_json(events).decode()) & gone == set()
    view = await table.load(events=events)
    assert view.build_state().winner == before.winner
    assert TERMS in view.build_state().verdict.winner.text
    assert "basil" in str(view.list_remarks()) and view.build_record().sections


async def test_the_mediator_reads_what_twins_cite_and_the_record_reads_none_of_their_prose() -> None:
    table = await Table.seat()
    await table.decide()
    *_, mediator, record = (json.loads(x[x.index('{"') :]) for x in table.model.prompts if '"own_words"' in x)
    assert mediator["own_words"] == {"Ana": ["I like zqxcited tea."], "Ben": ["I love pizza with basil."]}
    remarks = [each for each in record["conversation"] if each["by"] == "Ana's twin"]
    assert "I like zqxcited tea." in str(remarks) and not any("says" in each for each in remarks)
