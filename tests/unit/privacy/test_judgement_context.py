"""What a room's judgement is shown of a person. The LLM's answers are scripted."""

from copy import replace
from unittest.mock import AsyncMock

import pytest

from actors.hosting.jobs import LlmTwinJobs
from actors.knowing.profile.forms import Form
from actors.representing.judging.llm import LlmMatcher
from parley.context import BriefedDecision, ProjectBriefing
from parley.profile.money import PriceLimit
from parley.profile.scope import Scope
from parley.profile.time import Availability
from parley.profile.values import ProfileValue
from parley.rooms.question import RoomQuestion
from parley.rooms.recommendations import ConflictQuery
from parley.rooms.verdicts import DraftToJudge
from parley.schedule import Recurrence
from scenarios.simulation.room import build_profile_event
from tests.fakes.judgements import judge_all
from tests.fakes.room_people import make_config, make_list
from tests.profiles import make_entry
from tests.unit.actors.world import PROJECT, TwinWorld
from tests.unit.matching.requests import ScriptedModel

REMARK = "Big launches went badly at my last two jobs."
QUESTION = "Which release plan: weekly or yearly?"
NOTE = "We build a tool for librarians."
LIKES_SUNDAYS = Availability(state="preferred", recurrences=(Recurrence(rrule="FREQ=WEEKLY;BYDAY=SU"),))


@pytest.fixture
async def world() -> TwinWorld:
    world = TwinWorld({"ana": "Ana"})
    await world.upload("ana", "diary.md", "I love jazz.", shared=False)
    return world


def make_question(world: TwinWorld) -> RoomQuestion:
    request = {"project": PROJECT, "question": QUESTION, "lists": [make_list("plan", "weekly", "yearly")]}
    return make_config(["ana"], request, asked_at=world.clock.now()).question


async def read_prompt(world: TwinWorld, **asked: object) -> str:
    model = ScriptedModel(judge_all)
    world.dependencies = replace(world.dependencies, jobs=LlmTwinJobs(model), matcher=LlmMatcher(model))
    question = replace(make_question(world), context=(NOTE,), **asked)
    await (await world.twin("ana")).representative.judge(question, DraftToJudge(options=question.options))
    (prompt,) = model.prompts
    return str(prompt)


async def test_it_sees_the_name_the_question_the_project_and_chat_turns(world: TwinWorld) -> None:
    await world.chat("ana", f"I like building small tools. {REMARK}")
    prompt = await read_prompt(world)
    assert [text for text in ("Ana", QUESTION, NOTE, REMARK) if text not in prompt] == []


async def test_it_sees_the_current_notes_and_standing_decisions(world: TwinWorld) -> None:
    briefing = ProjectBriefing(
        notes=("Nobody works in August.",),
        decisions=[BriefedDecision(heading="Tests?", lines={"d": "Test every release."})],
    )
    prompt = await read_prompt(world, briefing=briefing)
    assert "Nobody works in August." in prompt
    assert "Test every release." in prompt


@pytest.mark.parametrize(
    "messages",
    [
        [f"Between us: {REMARK}"],
        ["Between us, I am allergic to peanuts since the launches."],
    ],
)
async def test_it_sees_what_is_confidential(world: TwinWorld, messages: list[str]) -> None:
    await world.chat("ana", *messages)
    assert "launches" in await read_prompt(world)


@pytest.mark.parametrize(
    "messages",
    [
        [REMARK, "Please don't tell anyone."],
        [REMARK, "Do not use that."],
        [f"{REMARK} Do not use this in group decisions."],
        [REMARK, "Forget that.", "1"],
        [f"I like sushi.\n\n{REMARK}", "Do not use that.", "1"],
    ],
)
async def test_messages_that_were_withheld_without_an_llm_stay_out(messages: list[str]) -> None:
    world = TwinWorld({"ana": "Ana"}, keyless=True)
    await world.chat("ana", "I love jazz.", session="earlier")
    await world.chat("ana", *messages)
    assert "launches" not in await read_prompt(world)


async def test_a_guests_twin_does_not_see_the_projects_notes(world: TwinWorld, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(world, "get_memberships", AsyncMock(return_value=frozenset()))
    assert NOTE not in await read_prompt(world)


@pytest.mark.parametrize("is_member", [True, False])
async def test_only_a_members_occasions_are_judged_with_the_description(
    world: TwinWorld, monkeypatch: pytest.MonkeyPatch, is_member: bool
) -> None:
    ana = await world.twin("ana")
    [entry] = (await ana.memory.profile()).current
    limit = replace(ana.memory.fold.statements[entry.id], value=PriceLimit(amount=20))
    typed = replace(limit, origin="form", scope=Scope(occasion="parties")).restate()
    await ana.editor.save_form(Form(statements=(typed,), transaction="form"))

    model = ScriptedModel(lambda _: {"fits": [{"occasion": 1, "applies": "no"}]})
    world.dependencies = replace(world.dependencies, jobs=LlmTwinJobs(model))
    monkeypatch.setattr(world, "get_memberships", AsyncMock(return_value={PROJECT} if is_member else set()))
    await (await world.twin("ana")).policies.load(PROJECT, replace(make_question(world), description=NOTE))
    (prompt,) = model.prompts
    assert (NOTE in str(prompt)) == is_member


@pytest.mark.parametrize(("value", "calls"), [(PriceLimit(amount=20), 1), (LIKES_SUNDAYS, 0)])
async def test_a_search_for_conflicts_asks_about_no_occasion_of_a_mere_wish(
    world: TwinWorld, value: ProfileValue, calls: int
) -> None:
    entry = make_entry(value, scope=Scope(occasion="parties"))
    await world.journal.append([build_profile_event("ana", "parties", entry)], "t")
    model = ScriptedModel(lambda _: {"fits": [{"occasion": 1, "applies": "no"}]})
    world.dependencies = replace(world.dependencies, jobs=LlmTwinJobs(model))

    query = ConflictQuery(question=make_question(world), options=())
    await (await world.twin("ana")).conflicts.find_conflicts(query)
    assert len(model.prompts) == calls


async def test_it_sees_the_title_of_an_entrys_project(world: TwinWorld) -> None:
    entry = make_entry(PriceLimit(amount=20), scope=Scope(project=PROJECT))
    await world.journal.append([build_profile_event("ana", "budget", entry)], "t")
    assert "(in Trip)" in await read_prompt(world)


async def test_it_sees_the_wording_that_the_person_typed_into_a_form(world: TwinWorld) -> None:
    ana = await world.twin("ana")
    [entry] = (await ana.memory.profile()).current
    typed = replace(ana.memory.fold.statements[entry.id], origin="form", wording=REMARK).restate()
    await ana.editor.save_form(Form(statements=(typed,), transaction="form"))
    assert REMARK in await read_prompt(world)
