"""Task plans with dates, from people's profiles to what each member reads."""

from datetime import date, timedelta
from typing import Any

import pytest

from actors.rating.workload import list_exceeded
from negotiation.config import RoomRequest, build_room_config, make_parse_request, parse_correction
from negotiation.records import format_markdown
from negotiation.shared.opinions import Opinions
from negotiation.shared.parsing.llm import request_issues
from negotiation.shared.tasks.planning import plan_tasks
from negotiation.shared.tasks.program import Program, Solution
from offline.questions.parser import OfflineQuestionParser
from parley.errors import RequestError
from parley.issues.request import IssueRequest
from parley.options import make_option
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.hours import compute_working_hours
from parley.profile.time import Availability
from parley.profile.work import Capacity
from parley.rooms.results import Pool
from parley.rooms.submissions import IssuesReviewed, Reopened
from parley.schedule import Period, Recurrence, load_zone, span_days
from serving.erasure.redaction import Pseudonym
from tests.room_configs import configure_room
from tests.unit.negotiation.brute_force import generate_small, matches_brute_force
from tests.unit.negotiation.task_plans import (
    ANA,
    ENVIRONMENT,
    MONDAY,
    NOW,
    TWO_WEEKS,
    configure,
    list_rows,
    make_request,
    plan,
    task,
)
from tests.unit.privacy.group import Group

SPLIT = "Split over the next six weeks: design the screens (12 h), then build the backend (20 h)."
BEN = "I am good at design. I can work at most 9 hours a week."
WEEKLY = Capacity(amount=10, per="week")
AWAY = Availability(intervals=[span_days(MONDAY, MONDAY + timedelta(days=2), load_zone("UTC"))])


def make_profile(*values: Any) -> Profile:
    stated = {"quote": "", "origin": "form", "stated_at": NOW, "valid_from": NOW}
    return Profile(person="ana", name="Ana", entries=[ProfileEntry(id=x.type, value=x, **stated) for x in values])


def test_solver_equals_brute_force() -> None:
    assert [seed for seed in range(150) if not matches_brute_force(generate_small(seed))] == []


@pytest.mark.parametrize(
    ("values", "total"),
    [
        ([], 80),
        ([WEEKLY], 20),
        ([WEEKLY, AWAY], 14),
        ([WEEKLY, Capacity(amount=15)], 15),
        ([Capacity(amount=3, per="day")], 30),
        ([Capacity(amount=46, per="month")], 20),
        ([WEEKLY, Availability(recurrences=[Recurrence(rrule="FREQ=WEEKLY;BYDAY=FR")])], 20),
        ([WEEKLY, Availability(state="only", recurrences=[Recurrence(rrule="FREQ=WEEKLY;BYDAY=SA,SU")])], 20),
    ],
)
def test_capacity_covers_the_period_less_absences(values: list[Any], total: float) -> None:
    hours = compute_working_hours(make_profile(*values), TWO_WEEKS)
    assert (hours.total, hours.assumed) == (total, not values)


@pytest.mark.parametrize("secret", [False, True])
async def test_weekly_hours_add_up_over_six_weeks(secret: bool) -> None:
    group = await Group.create(ana=ANA, ben=BEN)
    state = await plan(group, question=SPLIT, period=None, secret=secret)
    design, build = state.result.timeline
    assert state.record.headline.startswith("Decided")
    assert (design.person, build.person) == ("ben", "ana")
    assert design.end < build.start
    assert not (await group.twins["ana"].memory.profile()).busy


async def test_dates_keep_absences_order_due_dates_and_different_people() -> None:
    group = await Group.create(ana=f"{ANA} I am away from 7 January 2030 to 9 January 2030.", ben="")
    tasks = task("draft", 4, "ana"), task("permit", 2, "ana", due=date(2030, 1, 10))
    state = await plan(group, *tasks, task("backend check", 2, after=["Draft"], not_same_person=["draft"]))
    assert list_rows(state) == [("permit", "ana", 10, 10), ("draft", "ana", 11, 14), ("backend check", "ben", 15, 15)]
    assert "Where no working hours are known, 8 h a working day were assumed." in format_markdown(state.record)


async def test_a_period_can_be_added_later_and_a_no_moves_the_task() -> None:
    group = await Group.create(ana=ANA, ben=BEN)
    room = await group.decide(question="Who does what?", issues=[task("backend", 16)], wait_for_people=True)
    await group.submit(room, IssuesReviewed(issues=configure(task("backend", 16), period=TWO_WEEKS).proposal.issues))
    assert list_rows(await group.read(room, "ben")) == [("backend", "ana", 7, 16)]
    await group.vote(room, "ana", answers={"backend": {"me": "no"}})
    assert list_rows(await group.read(room, "ben")) == [("backend", "ben", 7, 18)]

    events = (await group.view(room, "ben"))._events
    erasure = Pseudonym(await group.get_history(room), "ben", "gone")
    assert any("1.8,1.8" in record.event.model_dump_json() for record in events)
    assert not any("1.8,1.8" in erasure.apply(record.event).model_dump_json() for record in events)


async def test_dates_hide_secret_hours_unless_the_work_needs_them() -> None:
    rows = []
    for weekly in (10, 14):
        group = await Group.create(ana=f"I can work at most {weekly} hours a week.", ben=BEN)
        rows.append(list_rows(await plan(group, task("roof", 8, "ana"), task("paint", 6, "ben", after=["roof"]))))
    assert rows[0] == rows[1] != []
    group = await Group.create(ana="I can work at most 14 hours a week.", ben=BEN)
    assert list_rows(await plan(group, task("roof", 28, "ana"))) == [("roof", "ana", 7, 18)]


async def test_twins_that_know_nothing_give_a_plan_as_a_guess() -> None:
    state = await plan(await Group.create(ana="", ben=""), task("dig", 8), task("plant", 8, after=["dig"]))
    assert state.record.headline.startswith("Best guess")
    assert [task.start.day for task in state.result.timeline] == [7, 8]


@pytest.mark.parametrize("heading", ["Split", "Who does what"])
def test_offline_a_length_is_a_period_from_tomorrow(heading: str) -> None:
    config = configure(question=f"{heading} over two months: dig (3 h), plant (2 h)")
    assert (config.question.period, config.unused) == (Period(start=MONDAY, end=date(2030, 3, 7)), ())


async def test_hours_are_not_blamed_if_a_task_has_no_day_left() -> None:
    tasks = task("stall on 20 January 2030", 2), task("sweep", 1, after=["stall on 20 January 2030"])
    state = await plan(await Group.create(ana=ANA, ben=BEN), *tasks)
    assert "No day is left for “sweep”" in format_markdown(state.record)


async def test_a_search_that_is_cut_short_blames_nobody(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Program, "solve", lambda *_: Solution((), float("-inf")))
    state = await plan(await Group.create(ana=ANA, ben=BEN), task("a", 2), task("b", 2))
    assert state.record.headline == "Nothing was decided: the count is incomplete."
    assert "There may still be one." in format_markdown(state.record)


async def test_a_diagnosis_that_is_cut_short_does_not_blame_hours(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("negotiation.shared.tasks.diagnosis._MAX_SECONDS", -1)
    tasks = task("a", 1, "ana"), task("b", 1, "ana", not_same_person=["a"])
    state = await plan(await Group.create(ana=ANA, ben=BEN), *tasks)
    assert "The search stopped" in format_markdown(state.record)


async def test_a_missing_period_is_asked_for() -> None:
    state = await plan(await Group.create(ana=ANA, ben=BEN), task("a", 12), task("b", 20), period=None)
    assert state.record.headline == "Nothing was decided: the work could not be shared out."
    assert "Over which period" in format_markdown(state.record)
    assert "do not fit" not in format_markdown(state.record)


async def test_the_smallest_changes_fit_and_point_to_nobody() -> None:
    group = await Group.create(ana=ANA, ben=BEN)
    tasks = task("roof", 18, "ana"), task("fence", 5, "ana")
    assert (
        "The tasks would fit if everybody had 3 h more in all; or if the period ended 1 week later, "
        "on 27 January 2030; or if “fence” were dropped."
    ) in format_markdown((await plan(group, *tasks)).record)
    assert (await plan(group, *tasks, period=TWO_WEEKS.replace(end=date(2030, 1, 27)))).result.timeline


@pytest.mark.parametrize(("hours", "period"), [(2, None), (2, TWO_WEEKS), (99, TWO_WEEKS)])
async def test_an_unchanged_problem_is_not_solved_again(
    hours: int, period: Period | None, monkeypatch: pytest.MonkeyPatch
) -> None:
    group = await Group.create(ana=ANA, ben=BEN)
    room = await group.decide(question="Who does what?", issues=[task("a", hours), task("b", 3)], period=period)
    monkeypatch.delattr(Program, "solve")
    await group.submit(room, Reopened())
    first, second = (await group.get_history(room)).completed_rounds
    assert first.pool == second.pool


@pytest.mark.parametrize("secret", [False, True])
async def test_secret_limits_in_one_band_give_the_same_bottleneck(secret: bool) -> None:
    states = []
    for hours in (11, 14):
        group = await Group.create(ana=f"I can work at most {hours} hours a week.", ben=BEN)
        if secret:
            await group.allow_everything("ana")
        states.append(await plan(group, *(task(f"job {n}", n, "ana") for n in (2, 8, 20)), secret=secret))
    assert states[0].record == states[1].record
    assert "everybody had 10 h more" in str(states[0].record)
    assert "Ana" not in str(states[0].record.sections)


@pytest.mark.parametrize(
    ("second", "bottleneck", "change"),
    [
        (task("b", 1, "ana", not_same_person=["a"]), "different people", "one person could do both “a” and “b”"),
        (task("b", 48, after=["a"]), "“a”, then “b” (96 h)", "“b” did not wait for “a”"),
        (task("b", 9, due=MONDAY), "by the time they are due", "“b” were not due until the end"),
    ],
)
def test_a_rule_can_be_the_bottleneck(second: IssueRequest, bottleneck: str, change: str) -> None:
    proposal = configure(task("a", 48, "ana"), second, period=TWO_WEEKS).proposal
    shortfall = plan_tasks(Opinions(proposal, {}), 1).report.shortfall
    assert bottleneck in shortfall.bottleneck
    assert change in shortfall.changes


async def test_a_stopped_search_does_not_say_that_nothing_fits(monkeypatch: pytest.MonkeyPatch) -> None:
    solve = Program.solve
    monkeypatch.setattr(Program, "solve", lambda self, *_: solve(self, seconds=0))
    state = await plan(await Group.create(ana=ANA, ben=BEN), task("a", 2), task("b", 3, after=["a"]))
    assert "There may still be one" in format_markdown(state.record)


@pytest.mark.parametrize("owners", [(0, 1), (1, 0)])
def test_a_recount_keeps_equally_good_owners(owners: tuple[int, int]) -> None:
    proposal = configure(task("a", 1), task("b", 1), period=TWO_WEEKS).proposal
    before = make_option(task.choose(task.candidates[at]) for task, at in zip(proposal.tasks, owners, strict=True))
    [found] = plan_tasks(Opinions(proposal, {}), 1, [Pool(options=[before])]).found
    assert make_option(found).id == before.id


def test_a_later_absence_conflicts_with_the_plan_but_its_weekly_limit_does_not() -> None:
    proposal = configure(task("a", 20), period=TWO_WEEKS).proposal
    [issue] = proposal.tasks
    choices = [issue.choose(issue.candidates[0]).replace(dates=TWO_WEEKS)]
    assert not list(list_exceeded(make_profile(WEEKLY), proposal, choices))
    assert ("availability", "violated") in list_exceeded(make_profile(WEEKLY, AWAY), proposal, choices)


@pytest.mark.parametrize(
    ("tasks", "message"),
    [
        ([task("a", 1, after=["b"]), task("b", 1, after=["a"])], "wait for each other"),
        ([task("a", 1, not_same_person=["c"]), task("b", 1)], "'c', which is not another task"),
        ([task("a", 1, due=date(2029, 1, 1))], "due before work can start"),
    ],
)
def test_impossible_rules_are_refused(tasks: list[IssueRequest], message: str) -> None:
    with pytest.raises(RequestError, match=message):
        configure(*tasks, period=TWO_WEEKS)


@pytest.mark.parametrize(
    "terms",
    [
        {"question": "Who does what for the launch on 25 January?", "period": TWO_WEEKS},
        {"question": "Who does what from 7 January to 20 January?"},
    ],
)
def test_a_date_in_the_question_does_not_make_shifts_of_the_tasks(terms: dict[str, Any]) -> None:
    tasks = configure(task("posters", 3), task("slides", 2), **terms).proposal.tasks
    assert [(task.time, task.period) for task in tasks] == [(None, TWO_WEEKS)] * 2


def test_offline_then_gives_an_order_and_any_other_is_reported() -> None:
    config = configure(question="Who does what: the walls (2 h), then the roof (3 h), doors (1 h, after the roof)")
    assert [task.after for task in config.question.tasks] == [(), ("walls",), ()]
    assert config.unused == ("doors, 1 h, after the roof",)


async def test_a_correction_replaces_the_order_and_keeps_the_period() -> None:
    config = configure(question="Split by 20 January:\n- Sand (4 h, Ana)\n- then paint (6 h)")
    sand, paint = config.question.tasks
    assert (sand.assignees, sand.period, paint.after, config.unused) == ({"ana"}, TWO_WEEKS, ("Sand",), ())
    [corrected] = (await parse_correction(config, [task("paint", 3)], OfflineQuestionParser())).issues
    assert (corrected.after, corrected.period) == ((), TWO_WEEKS)


async def test_an_llm_gives_the_same_tasks_after_correcting_a_name() -> None:
    names = iter(["design", "design the screens"])

    class ScriptedModel:
        async def complete(self, *_: Any, schema: Any) -> str:
            design = {"type": "task", "task": {"label": "design the screens", "facts": ["12 h"]}, "hours": 12}
            build = {
                "type": "task",
                "task": {"label": "build the backend", "facts": ["20 h"]},
                "hours": 20,
                "after": [next(names)],
            }
            return schema(
                issues=[design, build], topics=[], period={"start": MONDAY, "end": "2030-02-17"}
            ).model_dump_json()

    request = make_request(question=SPLIT)
    parsed = await request_issues(ScriptedModel(), make_parse_request(request, ENVIRONMENT))
    assert build_room_config(request, ENVIRONMENT, parsed).proposal == configure(question=SPLIT).proposal


@pytest.mark.slow
async def test_a_room_takes_sixty_tasks_for_twelve_people() -> None:
    group = await Group.create(ben=BEN, **{f"p{number}": ANA for number in range(11)})
    tasks = [task(f"job {n}", 2, after=[f"job {n - 1}"] if n % 3 else []) for n in range(60)]
    assert len((await plan(group, *tasks)).result.timeline) == 60


def test_a_period_may_follow_the_last_task() -> None:
    question = "Who does design (10 h) and testing (5 h) over the next four weeks?"
    request = RoomRequest(project="p", question=question, participants=["ana", "ben"])
    period = configure_room(request, ENVIRONMENT).proposal.period
    assert period
    assert period.end == NOW.date() + timedelta(weeks=4)
