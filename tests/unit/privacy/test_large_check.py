"""What a check reads of a twin with 1,000 entries."""

import json
import re
from collections.abc import Sequence
from copy import replace
from typing import Any, override

import pytest

from actors.hosting.jobs import LlmTwinJobs
from actors.representing.judging.llm import LlmMatcher
from negotiation.debate.mediator_llm import LlmMediator
from negotiation.debate.state import Debate
from negotiation.room_state.messages import write_confidence, write_note
from parley.options import make_option
from parley.ports import ChatMessage
from parley.profile.conditions import TextLimit
from parley.profile.entries import ProfileEntry
from parley.profile.tastes import Preference
from parley.records import Value
from parley.rooms.debate import Source
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import PassRequested, ProfileChanged, Submission
from parley.rooms.verdicts import DraftToJudge
from tests.fakes.echo import EchoModel
from tests.profiles import make_entry
from tests.unit.actors.world import NOW, PROJECT
from tests.unit.privacy.group import Group

pytestmark = pytest.mark.usefixtures("numbered_fillers")

LIMITS = [f"No stairs at house {number:03}" for number in range(40)]


class Listener(EchoModel):
    """Notes the last entries that it is shown, and keeps the data of the mediator's calls and of Ana's checks."""

    def __init__(self) -> None:
        super().__init__()
        self.calls: list[tuple[str, dict[str, Any]]] = []

    @override
    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        name = schema.__name__ if schema else ""
        if name == "WrittenSearches":
            return "{}"

        answer = json.loads(await super().complete(messages, schema=schema))
        data = json.loads(messages[1].content) if name != "ExtractionResponse" else {}
        if name == "Position":
            answer["used"] = answer["used"][-5:]
        elif name == "Chances":
            answer["note"] = [*list(data.get("confidential", ()))[-5:], *list(data.get("open", ()))[-5:]]
        elif name == "MediatorText":
            answer["decision"] += f" This is version {len(self.calls)}."
        if name == "MediatorText" or (name == "Judgements" and data["person"] == "Ana"):
            self.calls.append((name, data))
        return json.dumps(answer)


def make_likes(numbers: range) -> list[ProfileEntry]:
    likes = []
    for number in numbers:
        value = Preference(subject=f"dish {number:04}", score=1)
        audience = ("group", "mediator", "self")[number % 3]
        wording = f"I am fond of what the menu lists under {number:04}."
        likes.append(make_entry(value, stated_at=NOW, valid_from=NOW, audience=audience, wording=wording))
    return likes


async def test_a_check_reads_few_entries_but_all_limits_and_all_that_the_mediator_has_heard() -> None:
    limits = [make_entry(TextLimit(text=text), stated_at=NOW, valid_from=NOW, audience="self") for text in LIMITS]
    group = await Group.create(ana=[*make_likes(range(960)), *limits], ben=make_likes(range(1)))
    model = Listener()
    world = group.world
    world.dependencies = replace(world.dependencies, jobs=LlmTwinJobs(model), matcher=LlmMatcher(model))
    for person in group.twins:
        await group.allow(person, mode="speak_for_me")

    async def restart() -> None:
        group.twins = {uid: await world.twin(uid) for uid in group.twins}

    async def hold_pass(news: Submission) -> None:
        await restart()
        await group.submit(room, news, PassRequested(), mediator=LlmMediator(model))

    await restart()
    world.llm = model
    room = await group.decide("Sushi", "Pizza", mode="debate", wait_for_people=True)
    first_note = Debate(await group.get_history(room)).get_note("ana")

    await hold_pass(write_confidence(await group.get_history(room), "ana", "I am short of money.", None))
    await world.add_entries("ana", make_likes(range(960, 1_000)))
    await hold_pass(ProfileChanged(person="ana"))
    await hold_pass(write_note(await group.get_history(room), "ana", "Nothing loud, please."))

    heard: set[str] = set()
    for job, data in model.calls:
        if job == "MediatorText":
            lines = [*data.get("told_openly", {}).get("Ana", ()), *data.get("in_confidence", {}).get("Ana", ())]
            heard.update(line.rpartition(": ")[2] for line in lines)
        else:
            assert [words for words in (*heard, *LIMITS) if words not in str(data)] == []
            assert len(data["evidence"]) < 500

    assert [job for job, _ in model.calls].count("MediatorText") == 4
    assert len(first_note) >= 10
    assert heard >= {*(source.text for source in first_note), "I am short of money.", "Nothing loud, please."}

    debate = Debate(await group.get_history(room))
    position = debate.history.conversation.openings["ana"].position
    spoken = [entry for entry in (await group.twins["ana"].memory.profile()).current if entry.id in position.used]
    assert len(spoken) == 5
    assert all(entry.value.subject in str(model.calls[-1][1]["evidence"]) for entry in spoken)


async def test_a_check_is_brief_only_after_a_note_and_keeps_the_secrets_of_a_full_one() -> None:
    group = await Group.create(ana=make_likes(range(1_000)))
    model = Listener()
    world = group.world
    world.dependencies = replace(world.dependencies, jobs=LlmTwinJobs(model), matcher=LlmMatcher(model))
    group.twins["ana"] = twin = await world.twin("ana")
    question = RoomQuestion(id="1", room="1", project=PROJECT, text="Dinner?", participants=("ana",), asked_at=NOW)

    async def read_dishes(mode: str, *note: Source) -> set[int]:
        await group.allow("ana", mode=mode)
        await twin.representative.judge(
            question, DraftToJudge(options=(make_option("Soup"),), is_proposal=True, may_strike=True, heard=note)
        )
        return set(map(int, re.findall(r"dish (\d+)", str(model.calls[-1][1]["evidence"]))))

    note = Source(id="note", text="I like soup.")
    full = await read_dishes("speak_for_me")
    brief = await read_dishes("speak_for_me", note)
    secrets = {number for number in full if number % 3 == 2}
    assert secrets
    assert secrets <= brief
    assert len(brief) < len(full) < 500
    assert await read_dishes("settle_for_me", note) == full


async def test_a_limit_keeps_its_persons_words_although_the_mediator_has_heard_them_too() -> None:
    words = "No stairs, not even one step at the door."
    limit = make_entry(TextLimit(text="No stairs"), stated_at=NOW, valid_from=NOW, origin="form", wording=words)
    group = await Group.create(ana=[limit])
    model = Listener()
    world = group.world
    world.dependencies = replace(world.dependencies, jobs=LlmTwinJobs(model), matcher=LlmMatcher(model))
    question = RoomQuestion(id="1", room="1", project=PROJECT, text="Dinner?", participants=("ana",), asked_at=NOW)
    heard = [Source(id=limit.id, text=words)]
    draft = DraftToJudge(options=(make_option("Soup"),), is_proposal=True, may_strike=True, heard=heard)

    await (await world.twin("ana")).representative.judge(question, draft)
    assert words in str(model.calls[-1][1]["evidence"])
