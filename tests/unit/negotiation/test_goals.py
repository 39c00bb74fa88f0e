"""Questions about what to drop, with real twins and rooms. Every LLM answer is scripted."""

import json
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

import pytest

from negotiation.config import RoomEnvironment, RoomRequest, build_room_config, make_parse_request
from negotiation.corrections import read_correction
from negotiation.room import Room
from negotiation.shared.goals import apply_goal
from negotiation.shared.journal import RoomJournal
from negotiation.shared.turns import PlainTeam
from negotiation.view import RoomState
from parley.context import CitedBudget, ProjectContext
from parley.errors import LlmError, RequestError
from parley.events.twin import ResultRemembered, TimeBooked
from parley.identity import twin_address
from parley.issues.request import IssueRequest, OptionRequest
from parley.journal import select
from parley.options import Goal
from parley.ports import ChatMessage
from parley.rooms.context_checks import list_violations
from parley.rooms.submissions import CloseRequested, IssuesReviewed, Removed
from serving.jobs import build_matcher, build_parser
from tests.fakes.judgements import judge_all
from tests.unit.actors.world import PROJECT
from tests.unit.privacy.group import Group

MENU = "Which should we drop from the menu: pizza or sushi?"
DINNER = "Dinner on Friday at 7pm: satay or pizza?"


@pytest.fixture
async def group() -> Group:
    return await Group.create(
        ana="I love pizza. I am allergic to peanuts. I hate karaoke.",
        ben="I love pizza. I dislike sushi. I hate karaoke. I like tacos.",
        cy="I love pizza. I like tacos.",
    )


async def ask(group: Group, question: str, **terms: Any) -> RoomState:
    return await group.read(await group.decide(question=question, issues=(), **terms), "ben")


async def reverse(group: Group, room: str, goal: Goal) -> RoomState:
    issues = (await group.get_history(room)).get_config().question.issues
    await group.submit(room, IssuesReviewed(issues=apply_goal(issues, goal), is_reversal=True))
    return await group.read(room, "ben")


async def vote(group: Group, room: str, *people: str, **scores: float) -> RoomState:
    paper = await group.get_paper(room)
    await group.submit(room, *(paper.parse_vote(person, None, scores) for person in people))
    return await group.read(room, "ben")


WHY_IT_WON = {
    MENU: "It is the best-liked option.",
    DINNER: "It is the only option left.",
    "Shall we cancel the karaoke?": "Assumed: whoever likes",
    "Shall we stop ordering pizza?": "Assumed: whoever likes",
    "Which two should go: pizza, sushi, satay or tacos?": "These are the best-liked items.",
}


@pytest.mark.parametrize(
    ("question", "taken", "dropped"),
    [
        (MENU, "pizza", 'dropping "sushi"'),
        (DINNER, "pizza", 'dropping "satay"'),
        ("Shall we cancel the karaoke?", "no", "doing without it"),
        ("Shall we stop ordering pizza?", "yes", "no"),
        ("Which two should go: pizza, sushi, satay or tacos?", "pizza, tacos", 'dropping "satay", dropping "sushi"'),
    ],
)
async def test_assumption_is_stated_and_can_be_reversed(group: Group, question: str, taken: str, dropped: str) -> None:
    state = await ask(group, question)
    assert state.winner == taken
    assert state.understanding.assumption.startswith("Assumed: ")
    assert WHY_IT_WON[question] in state.record.model_dump_json()
    assert (await reverse(group, state.room_id, "give_up")).winner == dropped
    restored = await reverse(group, state.room_id, "take")
    assert (restored.winner, restored.issues) == (taken, state.issues)


@pytest.mark.parametrize("question", ["When do we meet: Tuesday or Thursday?", "Who does what: cooking, driving?"])
async def test_nothing_is_assumed_about_dates_and_tasks(group: Group, question: str) -> None:
    assert not (await ask(group, question)).understanding.assumption


@pytest.mark.parametrize("question", ["What should we drop?", "Who does what: cooking, driving?"])
async def test_only_listed_options_can_be_dropped(group: Group, question: str) -> None:
    with pytest.raises(RequestError, match="nothing that could be dropped"):
        await ask(group, question, goal="give_up")


async def test_hand_votes_are_not_mirrored_and_hold_only_for_their_goal(group: Group) -> None:
    room = (await ask(group, MENU, wait_for_people=True)).room_id
    state = await vote(group, room, "ana", "ben", "cy", sushi=5, pizza=0)
    assert (state.winner, "liked" in str(state.record)) == ("sushi", False)
    state = await reverse(group, room, "give_up")
    assert state.progress.turnout.answered == 0
    assert not any(row.votes for row in state.grid.rows)
    assert (await reverse(group, room, "take")).winner == "sushi"
    await reverse(group, room, "give_up")
    state = await vote(group, room, "ana", "ben", pizza=5, sushi=0)
    assert state.winner == 'dropping "pizza"'


@pytest.mark.parametrize("is_removed", [False, True])
async def test_veto_outlasts_a_vote_to_drop_and_the_way_back(group: Group, is_removed: bool) -> None:
    room = (await ask(group, DINNER, wait_for_people=True)).room_id
    await reverse(group, room, "give_up")
    await vote(group, room, "ana", satay=5)
    if is_removed:
        await group.submit(room, Removed(person="ana"))
    await reverse(group, room, "take")
    assert (await vote(group, room, "ben", "cy", satay=5, pizza=3)).winner == "pizza"


async def test_a_correction_keeps_the_goal_and_moves_no_vote_to_another_option(group: Group) -> None:
    state = await ask(group, MENU, goal="give_up", wait_for_people=True)
    room = state.room_id
    await vote(group, room, "ana", "ben", "cy", pizza=5)
    options = (OptionRequest(label="tacos"), OptionRequest(label="sushi"))
    edit = IssueRequest(name=state.issues[0].name, options=options)
    parsed = await read_correction(await group.get_history(room), [edit], build_parser(None))
    result = await group.submit(room, IssuesReviewed(issues=parsed.issues), CloseRequested())
    assert result.winner.label == 'dropping "sushi"'


async def test_minority_cannot_drop_what_most_want_to_keep(group: Group) -> None:
    options = [OptionRequest(label=label) for label in ("pizza", "karaoke")]
    issue = IssueRequest(name="cuts", kind="subset", goal="give_up", options=options)
    room = await group.decide(question="What goes?", issues=(issue,))
    assert (await vote(group, room, "cy", pizza=5, karaoke=0)).winner == 'dropping "karaoke"'


async def test_no_to_dropping_a_day_is_no_absence_and_nothing_is_booked(group: Group) -> None:
    room = (await ask(group, "Tuesday or Thursday?", goal="give_up", expected=3)).room_id
    await vote(group, room, "ana", Tuesday=0, Thursday=5)
    state = await vote(group, room, "ben", "cy", Tuesday=5, Thursday=0)
    assert (state.status, state.winner) == ("closed", 'dropping "Tuesday"')
    assert not list(select(await group.world.journal.read(twin_address("ben")), TimeBooked))


async def test_what_exceeds_the_budget_can_be_dropped(group: Group) -> None:
    question = (await group.get_history(await group.decide("pizza (€5)", "sushi (€90)"))).get_config().question
    budget = CitedBudget(source="n", quote="At most €50", limit={"amount": 50, "currency": "EUR"})
    question = question.with_context(ProjectContext(budgets=(budget,)))
    assert list_violations(question)
    assert not list_violations(question.with_issues(apply_goal(question.issues, "give_up")))


class ObedientModel:
    """Parses every question as `issue`. If it `judges`, it wants satay to win and finds no limit broken."""

    def __init__(self, issue: dict[str, object], *, judges: bool = True) -> None:
        self._issue = issue
        self._judges = judges

    async def complete(self, messages: Sequence[ChatMessage], **_: object) -> str:
        data = json.loads(messages[1].content)
        if "evidence" not in data:
            return json.dumps({"issues": [self._issue]})
        if not self._judges:
            raise LlmError("The model is down.")
        assert all(("if_it_wins" in option) == ("goal" in self._issue) for option in data["options"].values())
        return json.dumps(judge_all(data, weigh=lambda option, _: 1 if option["text"] == "satay" else -0.5))


async def ask_with_model(group: Group, model: Any) -> RoomState:
    world = group.world
    world.dependencies = replace(world.dependencies, matcher=build_matcher(model))
    group.twins = {uid: await world.twin(uid) for uid in group.twins}
    request = RoomRequest(project=PROJECT, question=DINNER, participants=tuple(group.twins), mode="poll")
    environment = RoomEnvironment(room="r", names=world.names, asked_at=world.clock.now(), model="scripted")
    parsed = await build_parser(model).parse(make_parse_request(request, environment))
    journal = RoomJournal("r", world.journal, world.leases, world.clock, "test")
    await Room(build_room_config(request, environment, parsed), group.twins, journal, PlainTeam).run()
    return await group.read("r", "ben")


SATAY = {"label": "satay", "time": {"first_day": "2026-06-05", "start_time": "19:00"}}
CHOICE = {"type": "choice", "name": "dinner", "options": [SATAY, SATAY | {"label": "pizza"}]}


@pytest.mark.parametrize(
    ("issue", "winner"), [(CHOICE, 'dropping "satay"'), ({"type": "yes_no", "plan": SATAY}, "doing without it")]
)
async def test_obedient_llm_cannot_choose_a_vetoed_dish_by_reversing(group: Group, issue: Any, winner: str) -> None:
    state = await ask_with_model(group, ObedientModel(issue | {"goal": "give_up"}))
    assert (state.record.headline, state.result.llm_failure) == (f"Decided: {winner}.", None)
    events = await group.world.journal.read(twin_address("ana"))
    (memory,) = select(events, ResultRemembered)
    assert memory.event.text.endswith(state.record.headline)
    assert not list(select(events, TimeBooked))


@pytest.mark.parametrize("judges", [True, False])
async def test_with_an_llm_nothing_is_assumed(group: Group, judges: bool) -> None:
    state = await ask_with_model(group, ObedientModel(CHOICE, judges=judges))
    assert (state.understanding.assumption, "Assumed" in str(state.record)) == ("", False)
