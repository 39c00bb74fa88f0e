"""What twins are told of the lines that a proposal ends, and who may end them. The LLM's answers are scripted."""

from unittest.mock import AsyncMock, patch

import pytest

from negotiation.debate.commands import Agree, RequestPass
from negotiation.debate.count import adopt, assess_debate
from negotiation.debate.state import Debate
from negotiation.plan.adoption import build_amendment
from negotiation.room_state.ending import RoundEnd
from negotiation.room_state.reader import Reader
from parley.context import BriefedDecision, ProjectBriefing
from parley.errors import RequestError
from parley.options import Facts
from parley.plan import ProjectPlan
from parley.rooms.proposals import Proposal, make_resolution
from parley.rooms.results import Result
from parley.rooms.submissions import CloseRequested, DeadlineChanged, ProfileChanged, ProposalSubmitted
from parley.testing import Move, Scenario
from serving.notifications.content import describe_debate
from tests.fakes.debaters import DebateHarness, Debater, ScriptedMediator
from tests.fakes.room_people import OPENED_AT, make_config
from tests.ledgers import append_entry, make_amendment
from tests.unit.actors.world import PROJECT
from tests.unit.privacy.group import Group

pytestmark = pytest.mark.usefixtures("without_autogen")

PLAN = BriefedDecision(heading="Meals", lines={"day": "We eat on Mondays.", "dish": "We eat soup."})
DINNER = {"label": "Dinner", "start": "2099-06-05T19:00", "end": "2099-06-05T21:00"}


def propose(*ends: str) -> Proposal:
    return Proposal(resolution=make_resolution("We eat on Fridays.", "- At seven", Facts(), ends))


async def hold_debate(scenario: Scenario) -> tuple[Group, Debate]:
    """Let real twins and the LLM mediator debate, in a project that has `PLAN`."""
    group = await Group.create(ana="I hate Fridays.", ben="I love pizza.")
    llm = await group.connect_llm(group.world.llm)
    llm.play(scenario)
    await group.allow_everything("ana")
    terms = {"project": PROJECT, "question": "When do we eat?", "mode": "debate", "wait_for_people": True}
    config = make_config(("ana", "ben"), terms, model="scripted", asked_at=group.world.clock.now())
    records = {"load_budgets.return_value": (), "load_briefing.return_value": ProjectBriefing(decisions=[PLAN])}
    await group.run(config, project=AsyncMock(**records))
    return group, Debate(await group.get_history(config.question.room))


async def test_twins_read_in_words_what_a_proposal_ends_when_they_check_it_and_object() -> None:
    group, debate = await hold_debate(Scenario(moves=[Move("We eat on Fridays.", ends=["Mondays"])]))

    assert debate.proposal.resolution.ends == ("day",)
    checks = [call.data for call in group.world.llm.calls if call.schema == "Judgements"]
    assert {(data["person"], *data["ends"]) for data in checks} == {
        ("Ana", "We eat on Mondays."),
        ("Ben", "We eat on Mondays."),
    }
    assert group.world.llm.list_prompts("Speech", "Ends: We eat on Mondays.")


async def test_a_line_that_twins_strike_for_disagreeing_with_the_facts_is_revised_unseen() -> None:
    facts = {"meetings": [DINNER]}
    wrong = Move("We eat out.", "- Bring cash.\n- Dinner is at 20:00.", facts=facts)
    right = Move("We eat out.", "- Bring cash.\n- Dinner is at 19:00.", facts=facts, when="struck")
    group, debate = await hold_debate(Scenario(moves=[wrong, right], strikes=["at 20:00"]))

    calls = group.world.llm.calls
    option = next(call.data["options"]["1"] for call in calls if call.schema == "Judgements")
    [fact] = [option["lines"][str(number)] for number in option["facts"]]
    assert "19:00" in fact
    rejection = next(call.data["setback"] for call in calls if "setback" in call.data)
    assert (rejection["struck"], fact in rejection["lines"]) == (["- Dinner is at 20:00."], True)

    [version] = debate.versions
    ending = RoundEnd(Result(outcome="decided", adopted=[version.resolution]))
    lines = build_amendment(debate.history, ending, group.twins, ProjectPlan(), OPENED_AT).decision.lines
    assert [(line.text, len(line.facts.meetings)) for line in lines] == [("Bring cash.", 0), ("Dinner is at 19:00.", 1)]


async def test_a_twin_disregards_only_the_bookings_of_what_the_resolution_ends() -> None:
    period = {"start": "2026-06-02", "end": "2026-06-09"}
    ana = Debater("ana")
    room = DebateHarness(ScriptedMediator([propose("day")]), ana, Debater("ben"), ends=["dish"], period=period)
    with (
        patch.object(ana, "judge", wraps=ana.judge) as judge,
        patch.object(ana, "list_busy_times", wraps=ana.list_busy_times) as list_busy_times,
    ):
        await room.run()
        await room.send(ProfileChanged(person="ana"))
        await room.send(RequestPass(None, is_organiser=True))

    assert [call.args[0].project_context.ends for call in judge.call_args_list] == [("day",), ("day",)]
    freed = [call.args[0].project_context.ends for call in list_busy_times.call_args_list]
    assert freed == [("dish",), ("day", "dish")]


async def test_a_planners_proposal_ends_lines_only_once_it_is_put_to_the_people() -> None:
    room = DebateHarness(ScriptedMediator([]), Debater("ana"), Debater("ben"))
    earlier = make_amendment("day", "Meals", "We eat on Mondays.", at=OPENED_AT)
    await append_entry(room.journal, room.config.question.project, earlier, OPENED_AT)
    await room.open_planner_room("Fridays", "- At seven")
    revised = await room.send(ProposalSubmitted(title="Fridays", text="- At seven", ends=["day-1"]))
    assert (revised.proposal.version, [line.id for line in revised.proposal.ends]) == (2, ["day-1"])

    with pytest.raises(RequestError, match="all have agreed"):
        await room.send(CloseRequested())
    debate = Debate(await room.history())
    assert adopt(debate, assess_debate(debate, room.twins), room.twins).adopted == (), "nor at a deadline"

    await room.send(DeadlineChanged(closes_at=OPENED_AT.replace(day=9)))
    for person in room.twins:
        await room.send(Agree(person, revised.proposal.id))
    assert (await room.history()).current.result.ends == ("day-1",)


async def test_a_notice_says_that_lines_end_and_neither_it_nor_a_guest_gets_their_ids() -> None:
    room = DebateHarness(ScriptedMediator([propose(), propose("zqxline")]), Debater("ana"), Debater("ben"))
    await room.send(Agree("ana", (await room.run()).proposal.id))
    await room.send(RequestPass(None, is_organiser=True))

    lines = describe_debate("proposed", "ana", await room.history(), "UTC")[1].splitlines()
    assert lines[1] == "This ends: A line of an earlier decision"

    room = DebateHarness(ScriptedMediator([]), Debater("ana"), Debater("ben"), admits_guests=True)
    await room.open_planner_room("Fridays", "- At seven", ["zqxline"])
    guest = await room.rooms.view("r1", Reader("ben", insider=True, is_guest=True))
    assert guest.build_state().debate.proposal.ends == ()
