"""Meetings and plans draw on the same free time."""

from copy import replace
from datetime import UTC, date, datetime
from typing import Any

import pytest

from actors.knowing.profile.selection import select_for_project
from actors.knowing.profile.validity import resolve_entries
from parley.events.project import LineMarked
from parley.options import KEEP_AS_IT_IS, Task
from parley.plan import LineMark
from parley.profile.agenda import check_interval
from parley.profile.calendars import Booking, Busy, KnownBusy
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.hours import compute_working_hours
from parley.profile.tastes import Preference
from parley.profile.time import Availability
from parley.profile.work import Capacity
from parley.rooms.requests import ListRequest
from parley.schedule import Interval, Period, Recurrence, load_zone
from tests.fakes.events import make_time_booked
from tests.ledgers import append_entry
from tests.unit.actors.world import PROJECT
from tests.unit.negotiation.task_splits import task
from tests.unit.privacy.group import Group, add_entry

NOW = datetime(2030, 1, 6, tzinfo=UTC)
MONDAY = date(2030, 1, 7)
TWO_WEEKS = Period(start=MONDAY, end=date(2030, 1, 20))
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


def booked(project: str, daily: float) -> Booking:
    work = Task(label="Work", owner="ana", hours=5 * daily, days=Period(start=MONDAY, end=date(2030, 1, 11)))
    return make_time_booked(project=project, tasks={"line": work}).booking


def build_profile(*parts: Any) -> Profile:
    entries, events, plans = ([x for x in parts if isinstance(x, kind)] for kind in (ProfileEntry, KnownBusy, Booking))
    resolved = resolve_entries({entry.id: entry for entry in entries})
    profile = Profile(person="ana", name="Ana", timezone=ZONE, entries=resolved, busy=events)
    return select_for_project(replace(profile, plans={plan.project: plan for plan in plans}), "p")


CASES = {
    "course": ([offer(40), *(busy(at(x, 9), at(x, 17)) for x in range(7, 12))], 0),
    "half days": ([busy(at(x, 9), at(x, 13)) for x in range(7, 12)], 20),
    "one full day": ([offer(10), busy(at(7, 8), at(7, 22))], 10),
    "dinner": ([busy(at(7, 19), at(7, 22))], 40),
    "vacation marked free": ([busy(at(7), at(12), all_day=True, unsure=True)], 0),
    "evenings": ([weekly("only", WEEKDAYS, "19-21")], 10),
    "day job": ([offer(10), weekly("unavailable", WEEKDAYS, "09-17", "work")], 10),
    "nights": ([weekly("only", WEEKDAYS, "22-06", "work"), busy(at(8, 2), at(8, 4))], 38),
    "long days": ([weekly("preferred", "SU,MO,TU,WE", "07-17", "work")], 40),
    "another zone": ([weekly("only", "MO", "09-17", zone="Europe/Berlin"), busy(at(7, 9), at(7, 22))], 7),
    "weekends": ([weekly("only", "SA,SU")], 16),
    "ten a day": ([offer(10, "day")], 50),
    "a month's": ([offer(46, "month"), booked("other", 1)], 5),
    "old capacity": ([offer(2, doubt="age")], 2),
    "old routine": ([weekly("unavailable", "TU", doubt="age")], 32),
    "general capacity": ([offer(10), booked("other", 1)], 5),
    "project capacity": ([offer(10, scope=HERE), booked("other", 2), booked("p", 0.4)], 8),
    "project total": ([offer(12, "total", scope=HERE), booked("other", 2), booked("p", 1)], 7),
    "full elsewhere": ([offer(10, scope=HERE), booked("other", 7)], 5),
    "ends midweek": ([offer(5, valid_until=at(9))], 26),
}


@pytest.mark.parametrize("case", CASES)
def test_a_week_has_only_its_sure_hours(case: str) -> None:
    parts, sure = CASES[case]
    hours = compute_working_hours(build_profile(*parts), WEEK)
    assert hours.total == sure


def test_each_coming_turn_of_a_chore_takes_its_hours() -> None:
    chore = Task(label="Bins", hours=4, days=WEEK, repeats="FREQ=WEEKLY")
    profile = build_profile(offer(10), make_time_booked(tasks={"line": chore}).booking)
    assert compute_working_hours(profile, TWO_WEEKS).total == 12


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


async def gather(hours_per_week: float) -> Group:
    """Return a group in which only Ana has time for tasks."""
    return await Group.create(
        ana=[Capacity(amount=hours_per_week, per="week"), Preference(subject="backend", score=1)],
        ben=[Capacity(amount=0, per="week")],
    )


async def plan(group: Group, label: str, hours: float, period: Period = TWO_WEEKS, **terms: Any) -> str:
    listed = ListRequest(name="tasks", kind="tasks", options=[task(label, hours)], changes=[label])
    return await group.decide(question="Who does what?", lists=[listed], period=period, **terms)


async def fits(group: Group, room: str) -> bool:
    return bool((await group.read(room, "ben")).result.winner)


async def test_a_booked_meeting_takes_its_hours_from_tasks() -> None:
    group = await gather(40)
    workshop = {"label": "Workshop", "start": "2030-01-07T07:00Z", "end": "2030-01-07T18:00Z"}
    slot = ListRequest(name="time", options=[{"text": "Monday", "facts": {"meetings": [workshop]}}])
    for person in group.twins:
        await add_entry(
            group,
            person,
            Availability(state="available", intervals=[Interval(start=workshop["start"], end=workshop["end"])]),
        )
    await group.decide(question="When?", lists=[slot])
    assert not await fits(group, await plan(group, "roof", 40, WEEK))
    assert await fits(group, await plan(group, "roof", 32, WEEK))


async def test_a_closed_plan_keeps_its_hours() -> None:
    group = await gather(10)
    assert await fits(group, await plan(group, "zebra backend", 20))
    second = await plan(group, "backend tests", 20)
    assert not await fits(group, second)
    assert "zebra" not in await group.read_everything(second, "ben")


async def find_line(group: Group, room: str) -> str:
    [line] = (await group.world.read_plan()).find_decision(room).lines
    return line.id


async def test_a_room_takes_over_the_hours_of_the_task_that_it_ends() -> None:
    group = await gather(10)
    line = await find_line(group, await plan(group, "backend", 20))
    assert not await fits(group, await plan(group, "backend tests", 5))

    second = await plan(group, "backend tests", 5, ends=[line])
    for person in group.twins:
        result = await group.vote(second, person, answers={"backend tests": "yes", KEEP_AS_IT_IS: "no"})
    assert result.ends == (line,)
    assert await fits(group, await plan(group, "maps", 15))
    assert not await fits(group, await plan(group, "roof", 5))


@pytest.mark.parametrize("marks", [["done"], ["done", "open"]])
async def test_a_task_takes_no_hours_while_it_is_done(marks: list[LineMark]) -> None:
    group = await gather(10)
    line = await find_line(group, await plan(group, "backend", 20))

    for mark in marks:
        before = await group.twins["ana"].representative.compute_limits_version()
        await append_entry(group.world.journal, PROJECT, LineMarked(line=line, mark=mark, member="ana"), NOW)
        assert await group.twins["ana"].representative.compute_limits_version() != before, (
            "so that open rooms check again"
        )
    assert await fits(group, await plan(group, "backend tests", 5)) == (marks[-1] == "done")
