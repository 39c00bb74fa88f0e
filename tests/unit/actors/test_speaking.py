"""What a twin says in a room, and what the prompts behind it hold. The LLM's answers are scripted."""

from dataclasses import replace
from typing import Any
from unittest.mock import AsyncMock

import pytest

from actors.answering import MAX_NOTE_ENTRIES
from actors.profile.disclosure import DisclosurePolicy
from actors.profile.fold import ProfileFold
from actors.selection import EntrySelector
from actors.speaking import Speaker
from parley.attributes import RoomRules
from parley.errors import LlmUnavailable
from parley.events.twin import Disclosed
from parley.journal import NewEvent, select_events
from parley.profile.entries import ProfileEntry
from parley.records import Fence
from parley.rooms.debate import Message, SpeakingMode
from parley.rooms.question import RoomQuestion
from scenarios.simulation.room import build_profile_event
from serving.jobs import build_twin_jobs
from tests.profiles import make_entry
from tests.unit.actors.world import PROJECT, TwinWorld
from tests.unit.matching.requests import ScriptedModel
from tests.unit.rating.fixtures import PEANUT, like, make_fold, make_issue, make_proposal


def say(wording: str, subject: str, score: float = 1, audience: str = "group") -> ProfileEntry:
    return make_entry(like(subject, score), wording=wording, audience=audience, quote=f"RAW {subject}", reason="RAW")


SUSHI = say("I love sushi.", "sushi")
ALLERGY = make_entry(PEANUT, wording="No peanuts.", quote="RAW")
KNOWN = (SUSHI, say("Rather noodles.", "noodles", audience="mediator"), say("I love soup.", "soup", 1, "self"), ALLERGY)
DINNER = make_proposal(make_issue("dinner", "Pizza", "Sushi")).replace(
    project=PROJECT,
    question="What shall we eat?",
    description="A choir's outing.",
    messages=[Message(id="m", person="ben", text="Can anybody bring a ladder?")],
)
FILLERS = [say(f"I love item{number}.", f"item{number}") for number in range(700)]


def make_speaker(
    fold: ProfileFold, question: RoomQuestion, model: ScriptedModel | None = None, mode: SpeakingMode = "speak_for_me"
) -> Speaker:
    policy = DisclosurePolicy(fold, "trip", default_mode=mode)
    return build_twin_jobs(model).build_speaker(policy, question, AsyncMock(), EntrySelector(fold))


def make_writer(text: str = "Sushi, please.", used: tuple[int, ...] = (1,)) -> ScriptedModel:
    return ScriptedModel(lambda _: {"text": text, "used": used})


def fail(_: Any) -> object:
    raise LlmUnavailable("down")


async def test_a_position_is_written_from_group_wordings_alone_and_code_selects_the_note() -> None:
    model = make_writer()
    fold = make_fold(*KNOWN, say("I love jazz.", "jazz"))
    opening = await make_speaker(fold, DINNER, model).write_position()
    [prompt] = model.prompts
    assert prompt.keys() == {"today", "project", "question", "options", "person", "entries"}
    assert prompt["entries"] == {"1": "2026-11-20: I love sushi.", "2": "2026-11-20: I love jazz."}
    assert opening.position.sources == tuple(
        entry.id for entry in DisclosurePolicy(fold, "trip", default_mode="speak_for_me").list_entries("group")
    ), "all that it read"
    assert opening.position.used == opening.position.sources[:1]
    assert [source.text for source in opening.note] == ["No peanuts.", "Rather noodles."]


@pytest.mark.parametrize(
    ("mode", "is_secret", "calls"),
    [("speak_for_me", False, 1), ("only_vote", False, 0), ("speak_for_me", True, 0)],
)
async def test_the_mode_decides_what_is_written(mode: SpeakingMode, is_secret: bool, calls: int) -> None:
    model = make_writer()
    speaker = make_speaker(make_fold(*KNOWN), DINNER.replace(is_secret=is_secret), model, mode)
    opening = await speaker.write_position()
    assert (bool(opening.position), bool(opening.note)) == (calls > 0, calls > 0)
    assert len(model.prompts) == calls


async def test_no_call_is_made_without_group_entries() -> None:
    speaker = make_speaker(make_fold(ALLERGY), DINNER, model := make_writer())
    assert (await speaker.write_position()).note
    assert not await speaker.write_reply()
    assert not model.prompts


@pytest.mark.parametrize(
    ("model", "failure"),
    [(ScriptedModel(fail), "unavailable"), (make_writer(used=()), "failed"), (make_writer("", ()), None)],
)
async def test_a_failure_or_silence_leaves_the_note(model: ScriptedModel, failure: str | None) -> None:
    speaker = make_speaker(make_fold(*KNOWN), DINNER, model)
    opening = await speaker.write_position()
    assert (opening.position, opening.llm_failure, len(opening.note)) == (None, failure, 2)
    assert await speaker.write_reply() is None


async def test_a_large_profile_gives_what_is_closest_to_the_question_and_not_to_the_debate() -> None:
    speaker = make_speaker(
        make_fold(SUSHI, say("I own a ladder.", "ladders"), *FILLERS), DINNER, model := make_writer()
    )
    await speaker.write_position()
    [shown] = [prompt["entries"] for prompt in model.prompts]
    assert 300 < len(shown) < len(FILLERS)
    assert ("sushi" in str(shown), "ladder" in str(shown)) == (True, False)


async def test_a_note_is_bounded_keeps_hard_limits_and_has_no_allergy_where_nothing_is_eaten() -> None:
    fold = make_fold(ALLERGY, *(filler.replace(audience="mediator") for filler in FILLERS))
    model = ScriptedModel(lambda prompt: {"bearing": list(prompt["entries"])})
    note = (await make_speaker(fold, DINNER, model).write_position()).note
    assert (note[0].text, len(note)) == ("No peanuts.", 1 + MAX_NOTE_ENTRIES)
    database = make_proposal(make_issue("database", "Postgres", "SQLite")).replace(has_fixed_topics=True)
    assert "peanut" not in str((await make_speaker(fold, database, model).write_position()).note)


async def test_offline_a_position_is_the_wordings_that_name_an_option() -> None:
    fold = make_fold(say("No pizza for me", "pizza", -1), *KNOWN, say("I love jazz.", "jazz"))
    opening = await make_speaker(fold, DINNER).write_position()
    assert opening.position.text == "No pizza for me. I love sushi."


async def test_offline_only_new_and_possible_group_likes_are_proposed() -> None:
    fold = make_fold(*KNOWN, say("I love satay.", "satay"), say("I love halloumi.", "halloumi"))
    reply = await make_speaker(fold, DINNER.replace(rules=RoomRules(other_options_welcome=True))).write_reply()
    assert (reply.text, [candidate.label for candidate in reply.proposed["dinner"]]) == (
        "I propose halloumi.",
        ["Halloumi"],
    )
    assert reply.sources == (DisclosurePolicy(fold, "trip", default_mode="speak_for_me").list_entries("group")[-1].id,)
    assert await make_speaker(fold, DINNER).write_reply() is None
    opening = await make_speaker(fold, DINNER.with_issues([make_issue("dinner")])).write_position()
    assert opening.position.text == "I love sushi. I love halloumi. I propose halloumi or sushi."


async def test_the_llm_picks_which_unlisted_group_likes_are_proposed() -> None:
    fold = make_fold(*KNOWN, say("I love jazz.", "jazz"), say("I love ndole.", "ndole"))
    model = ScriptedModel(lambda _: {"bearing": [2]})
    reply = await make_speaker(fold, DINNER.replace(rules=RoomRules(other_options_welcome=True)), model).write_reply()
    assert model.prompts[0]["entries"] == {"1": "2026-11-20: I love jazz.", "2": "2026-11-20: I love ndole."}
    assert (reply.text, [candidate.label for candidate in reply.proposed["dinner"]]) == ("I propose ndole.", ["Ndole"])


async def make_world(model: ScriptedModel) -> TwinWorld:
    world = TwinWorld({"ana": "Ana"})
    world.dependencies = replace(world.dependencies, jobs=build_twin_jobs(model), releases_all=True)
    await world.journal.append([build_profile_event("ana", entry.id, entry) for entry in (SUSHI, ALLERGY)], "t")
    return world


async def test_the_sources_of_a_position_and_a_note_are_journalled() -> None:
    world = await make_world(make_writer())
    twin = await world.twin("ana")
    await twin.write_position(DINNER)
    logged = select_events(await world.journal.read("twin/ana"), Disclosed)
    assert {id for event in logged for id in event.record.named} == (await twin.memory.profile()).by_id.keys()


async def test_an_entry_that_is_restricted_just_before_its_use_is_not_used(monkeypatch: pytest.MonkeyPatch) -> None:
    world = await make_world(make_writer())
    twin = await world.twin("ana")
    [sushi] = (entry.id for entry in (await twin.memory.profile()).current if entry.audience == "group")
    append = world.journal.append_batched

    async def restrict_first(new: NewEvent, fence: Fence) -> None:
        await twin.editor.correct(sushi, "self", "restriction")
        await append(new, fence)

    monkeypatch.setattr(world.journal, "append_batched", restrict_first)
    opening = await twin.write_position(DINNER)
    assert opening.position is None
    assert [source.text for source in opening.note] == ["No peanuts."]
