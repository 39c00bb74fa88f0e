"""Meetings and plans draw on the same free time."""

from datetime import date, datetime
from typing import Any

import pytest

from actors.profile.bookings import select_other_plans
from actors.profile.selection import select_for_project
from actors.profile.validity import resolve_entries
from negotiation.shared.journal import build_submission_events
from parley.attributes import Price
from parley.context import ProjectContext
from parley.options import Candidate
from parley.profile.agenda import check_interval
from parley.profile.base import CheckContext
from parley.profile.calendars import Booking, Busy, KnownBusy
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.hours import compute_working_hours
from parley.profile.money import PriceLimit
from parley.profile.time import Availability
from parley.profile.work import Capacity
from parley.rooms.submissions import Reopened, RoomCancelled
from parley.schedule import Interval, Period, Recurrence, load_zone
from tests.fakes.events import make_time_booked
from tests.unit.negotiation.task_plans import ANA, MONDAY, NOW, TWO_WEEKS, configure, list_rows, plan, task
from tests.unit.privacy.group import Group, add_entry

WEEK = Period(start=MONDAY, end=date(2030, 1, 13))
WEEKDAYS = "MO,TU,WE,TH,FR"
ZONE = "Pacific/Auckland"
HERE = {"project": "p"}


def at(day: int, hour: int = 0) -> datetime:
    return datetime(2030, 1, day, hour, tzinfo=load_zone(ZONE))


def enter(value: Any, **fields: Any) -> ProfileEntry:
    stated = {"quote": value.describe(), "origin": "form", "stated_at": NOW, "valid_from": NOW}
    return ProfileEntry(id=value.describe(), value=value, **stated | fields)


def weekly(
    state: str, days: str, hours: str = "", routine: str | None = None, zone: str | None = None, **fields: Any
) -> ProfileEntry:
    start, end = (f"{hour}:00" for hour in hours.split("-")) if hours else (None, None)
    rule = Recurrence(rrule=f"FREQ=WEEKLY;BYDAY={days}", start_time=start, end_time=end)
    return enter(Availability(state=state, recurrences=[rule], routine=routine, timezone=zone), **fields)


def offer(amount: float, per: str = "week", **fields: Any) -> ProfileEntry:
    return enter(Capacity(amount=amount, per=per), **fields)


def busy(start: datetime, end: datetime, **fields: Any) -> KnownBusy:
    return KnownBusy(evidence_id=str(start), busy=Busy(start=start, end=end, title="x", **fields))


def booked(project: str, daily: float, **fields: Any) -> Booking:
    return make_time_booked(project=project, work=dict.fromkeys(WEEK.list_days()[:5], daily), **fields).booking


def build_profile(*parts: Any) -> Profile:
    entries, events, plans = ([x for x in parts if isinstance(x, kind)] for kind in (ProfileEntry, KnownBusy, Booking))
    resolved = resolve_entries({entry.id: entry for entry in entries})
    profile = Profile(person="ana", name="Ana", timezone=ZONE, entries=resolved, busy=events)
    return select_for_project(profile.replace(plans={plan.project: plan for plan in plans}), "p")


CASES = {
    "course": ([offer(40), *(busy(at(x, 9), at(x, 17)) for x in range(7, 12))], 0, 25),
    "half days": ([busy(at(x, 9), at(x, 13)) for x in range(7, 12)], 20, 40),
    "one full day": ([offer(10), busy(at(7, 8), at(7, 22))], 10, 10),
    "dinner": ([busy(at(7, 19), at(7, 22))], 40, 40),
    "vacation marked free": ([busy(at(7), at(12), all_day=True, unsure=True)], 0, 40),
    "evenings": ([weekly("only", WEEKDAYS, "19-21")], 10, 10),
    "day job": ([offer(10), weekly("unavailable", WEEKDAYS, "09-17", "work")], 10, 10),
    "nights": ([weekly("only", WEEKDAYS, "22-06", "work"), busy(at(8, 2), at(8, 4))], 38, 38),
    "long days": ([weekly("preferred", "SU,MO,TU,WE", "07-17", "work")], 40, 40),
    "another zone": ([weekly("only", "MO", "09-17", zone="Europe/Berlin"), busy(at(7, 9), at(7, 22))], 7, 7),
    "weekends": ([weekly("only", "SA,SU")], 16, 16),
    "ten a day": ([offer(10, "day")], 50, 50),
    "a month's": ([offer(46, "month"), booked("other", 1)], 5, 5),
    "old capacity": ([offer(2, doubt="age")], 2, 40),
    "old routine": ([weekly("unavailable", "TU", doubt="age")], 32, 40),
    "general capacity": ([offer(10), booked("other", 1)], 5, 5),
    "project capacity": ([offer(10, scope=HERE), booked("other", 2), booked("p", 0.4)], 8, 8),
    "project total": ([offer(12, "total", scope=HERE), booked("other", 2), booked("p", 1)], 7, 7),
    "full elsewhere": ([offer(10, scope=HERE), booked("other", 7)], 5, 5),
    "ends midweek": ([offer(5, valid_until=at(9))], 26, 26),
}


@pytest.mark.parametrize("case", CASES)
def test_a_week_has_sure_and_doubtful_hours(case: str) -> None:
    parts, sure, most = CASES[case]
    hours = compute_working_hours(build_profile(*parts), WEEK)
    assert (hours.total, (hours.if_need_be or hours).total) == (sure, most)


@pytest.mark.parametrize("per", ["week", "total"])
def test_a_temporary_capacity_holds_only_in_its_week(per: str) -> None:
    profile = build_profile(offer(10), offer(30, per, valid_from=at(14), valid_until=at(21)))
    assert compute_working_hours(profile, TWO_WEEKS).daily == (2, 2, 2, 2, 2, 0, 0, 6, 6, 6, 6, 6, 0, 0)


@pytest.mark.parametrize("rule", [weekly("unavailable", WEEKDAYS), weekly("only", "SA")])
@pytest.mark.parametrize(("terms", "free_days"), [({}, []), ({"valid_until": at(12)}, [8]), ({"scope": HERE}, [8, 15])])
def test_an_exception_to_a_routine_frees_meetings_and_work(
    rule: ProfileEntry, terms: dict[str, Any], free_days: list[int]
) -> None:
    profile = build_profile(rule, weekly("available", "TU", **terms))
    for day in (8, 15):
        meeting = check_interval(profile, Interval(start=at(day, 10), end=at(day, 11)))
        hours = compute_working_hours(profile, TWO_WEEKS).daily[day - 7]
        assert (meeting.status, hours) == (("free", 8) if day in free_days else ("busy", 0))


async def test_tasks_start_as_early_as_they_can_after_a_tight_due_date() -> None:
    tasks = task("a", 8, "ana", due=MONDAY), task("b", 4, "ana"), task("c", 4, "ben", after=["b"])
    state = await plan(await Group.create(ana="", ben=""), *tasks, period=WEEK.replace(end=date(2030, 1, 29)))
    assert list_rows(state) == [("a", "ana", 7, 7), ("b", "ana", 8, 8), ("c", "ben", 9, 9)]


@pytest.mark.parametrize(("hours", "last_day", "is_asked"), [(32, 10, False), (40, 11, True)])
async def test_doubtful_time_is_used_last_and_brings_one_question(hours: int, last_day: int, is_asked: bool) -> None:
    group = await Group.create(ana="I am good at backend work.", ben="")
    for person in group.twins:
        await add_entry(group, person, Availability(recurrences=[Recurrence(rrule="FREQ=WEEKLY;INTERVAL=2;BYDAY=FR")]))
    tasks = task("backend", hours, "ana"), task("logo", 2, "ben")
    room = await group.decide(question="Who does what?", issues=tasks, period=WEEK)
    state = await group.read(room, "ben")
    history = await group.get_history(room)
    assert sorted(list_rows(state)) == [("backend", "ana", 7, last_day), ("logo", "ben", 7, 7)]
    questions = history.list_open_questions("ana")
    assert (state.result.provisional, len(questions)) == (is_asked, is_asked)
    assert not history.list_open_questions("ben")
    for question in questions:
        answer = (await group.get_paper(room)).parse_answer(question, "yes")
        assert not (await group.submit(room, answer)).provisional


async def test_known_hours_give_a_firm_plan_around_a_booked_meeting() -> None:
    group = await Group.create(ana="I am free on 7 January 2030.", ben="")
    for person in group.twins:
        await add_entry(group, person, Capacity(amount=40, per="week"))
    workshop = {"label": "Workshop", "start": "2030-01-07T07:00Z", "end": "2030-01-07T18:00Z"}
    await group.decide(question="When?", issues=[{"name": "time", "options": [workshop]}])
    state = await plan(group, task("roof", 32, "ana"), period=WEEK)
    assert state.record.headline.startswith("Decided")
    assert list_rows(state) == [("roof", "ana", 8, 11)]


async def test_a_closed_plan_keeps_its_hours_until_it_is_reopened_or_cancelled() -> None:
    group = await Group.create(ana=ANA, ben="")

    async def decide(name: str) -> str:
        return await group.decide(question="Who does what?", issues=[task(name, 20, "ana")], period=TWO_WEEKS)

    first = await decide("zebra backend")
    assert (await group.submit(first, Reopened())).winner
    second = await decide("backend tests")
    assert not list_rows(await group.read(second, "ben"))
    assert "zebra" not in await group.read_everything(second, "ben")

    reopening = build_submission_events(await group.get_history(first), Reopened(), "again", group.world.clock)
    await group.world.journal.append(reopening, "test")
    assert (await group.submit(second, Reopened())).winner
    assert not (await group.submit(first)).winner
    await group.submit(second, RoomCancelled(), reopen=False)
    assert (await group.submit(first, Reopened())).winner


async def test_a_room_takes_over_the_hours_of_the_decision_that_it_replaces() -> None:
    group = await Group.create(ana=ANA, ben="")
    first = await group.decide(question="Who does what?", issues=[task("backend", 20, "ana")], period=TWO_WEEKS)
    decision = str((await group.get_history(first)).decision.result_event.id)
    assert not list_rows(await plan(group, task("tests", 5, "ana")))
    assert list_rows(await plan(group, task("tests", 5, "ana"), supersedes=[decision]))
    assert list_rows(await plan(group, task("maps", 15, "ana")))


def test_superseded_work_counts_again_if_its_successor_is_cancelled() -> None:
    proposal = configure(task("a", 1), period=WEEK).proposal
    old = booked("p", 2, room="old", decision="d")
    new = booked("p", 1, room="new", replaces=["d"])
    assert not select_other_plans({"1": old}, proposal.with_context(ProjectContext(supersedes=["d"])))
    assert select_other_plans({"1": old, "2": new}, proposal) == {"2": new}
    assert select_other_plans({"1": old, "2": new.release()}, proposal) == {"1": old}


@pytest.mark.parametrize(("ceiling", "status"), [(40, "met"), (None, "unknown")])
def test_a_budget_is_not_added_to_a_price(ceiling: int | None, status: str) -> None:
    meal = Candidate(id="a", label="a").with_attributes(prices=[Price(amount=40, per="person")])
    assert PriceLimit(amount=50).check_together([meal, meal.replace(ceiling=ceiling)], CheckContext(2)) == status
