"""How much work a person can take on, beside the tasks that they already have."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import chain
from typing import NamedTuple

from parley.options import Task
from parley.profile.calendars import Booking
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.hours import compute_working_hours
from parley.profile.work import Capacity
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import WorkLimits
from parley.schedule import Interval, Period, load_zone, span_days

_DAYS = {"day": 1, "week": 7, "month": 30}
_ROUNDING = 1e-6


class _Load(NamedTuple):
    """So many hours or tasks, to be done in a limit's periods from the `first` to the `last`."""

    last: int
    first: int
    amount: float


@dataclass(frozen=True)
class WorkChecker:
    """Compares tasks with a person's `limit` on work, which is the value of their `entry`."""

    profile: Profile
    question: RoomQuestion
    entry: ProfileEntry
    limit: Capacity

    def list_excessive(self, tasks: Sequence[Task]) -> list[Task]:
        """Return those of these new tasks without which less work would be over the limit."""
        if not self.limit.amount:
            return [task for task in tasks if any(map(self._holds, task.list_turns() or [None]))]

        # A chore that they have goes on for ever, so a total counts its turns only while the new tasks last.
        ends = [turn.end for task in tasks for turn in task.list_turns()]
        booked = self._list_booked(max(ends, default=date.min) if self.limit.per == "total" else date.max)
        new = [self._list_loads(task) for task in tasks]
        excess = self._find_excess(chain(booked, *new))

        excessive = []
        for index, task in enumerate(tasks if excess else ()):
            if self._find_excess(chain(booked, *new[:index], *new[index + 1 :])) < excess - _ROUNDING:
                excessive.append(task)
        return excessive

    def find_rest(self, period: Period | None) -> float:
        """Return what booked tasks leave of the limit in these days, which get at least one day, week or month."""
        limit = self.limit
        if limit.per == "total":
            allowed = limit.amount
            booked = self._list_booked(period.end if period else date.min)
        elif period:
            allowed = limit.amount * max(1, len(period.list_days()) / _DAYS[limit.per])
            first, last = limit.number_period(period.start), limit.number_period(period.end)
            booked = [load for load in self._list_booked() if first <= load.first and load.last <= last]
        else:
            return limit.amount
        return max(0, allowed - sum(load.amount for load in booked))

    def _list_booked(self, until: date = date.max) -> list[_Load]:
        """Return the work that other rooms have given the person, where the limit applies."""
        tasks = (task for booking in list_booked(self.profile, self.entry) for task in booking.tasks.values())
        return [load for task in tasks for load in self._list_loads(task, until)]

    def _list_loads(self, task: Task, until: date = date.max) -> list[_Load]:
        """Return the work in a task's present turn, and in the later ones that begin `until` a day."""
        limit = self.limit
        amount = 1 if limit.unit == "tasks" else task.hours or 0
        if task.days is None:  # It can take as many weeks as it needs.
            return [_Load(0, 0, amount)] if limit.per == "total" and self._holds(None) else []

        turns = [turn for turn in task.list_turns() if (turn == task.days or turn.start <= until) and self._holds(turn)]
        loads = [_Load(limit.number_period(turn.end), limit.number_period(turn.start), amount) for turn in turns]
        return loads[:1] if (limit.unit, limit.per) == ("tasks", "total") else loads

    def _holds(self, days: Period | None) -> bool:
        """Return whether the limit holds on the first and the last of these days, or for work without days."""
        if days is None:
            span = _span_undated_work(self.entry, self.question)
            return self.entry.holds_during(span.start, span.end)
        zone = load_zone(self.profile.timezone)
        edges = (span_days(day, day, zone) for day in (days.start, days.end))
        return all(self.entry.holds_during(edge.start, edge.end) for edge in edges)

    def _find_excess(self, loads: Iterable[_Load]) -> float:
        """Return the least work that is over the limit. It is best to do what is due first as early as possible."""
        left: dict[int, float] = {}
        excess = 0.0
        for last, first, amount in sorted(loads):
            for period in range(first, last + 1):
                done = min(amount, left.setdefault(period, self.limit.amount))
                left[period] -= done
                amount -= done
            excess += amount
        return excess


def list_booked(profile: Profile, limit: ProfileEntry) -> list[Booking]:
    """Return the tasks and recurring costs that would stand beside a room's decision, as far as a limit covers them."""
    return [booking for booking in profile.plans.values() if limit.scope.project in (None, booking.project)]


def measure_workload(profile: Profile, question: RoomQuestion, tasks: Sequence[Task]) -> WorkLimits:
    """Return how many hours and tasks the person can take on in the days of these tasks.

    If they have none, a weekly or monthly limit bounds all the work.
    """
    dates = [task.days for task in tasks if task.days]
    period = Period(start=min(days.start for days in dates), end=max(days.end for days in dates)) if dates else None
    checkers = [each for each in _list_checkers(profile, period, question) if period or each.limit.per != "day"]
    hours = min((each.find_rest(period) for each in checkers if each.limit.unit == "hours"), default=None)
    most_tasks = min((int(each.find_rest(period)) for each in checkers if each.limit.unit == "tasks"), default=None)
    if period is None:
        return WorkLimits(hours=hours, max_tasks=0 if hours == 0 else most_tasks)

    working = compute_working_hours(profile, period)
    return WorkLimits(
        hours=None if hours is None and working.assumed else working.total,
        max_tasks=most_tasks,
        working_hours=working,
    )


def _span_undated_work(entry: ProfileEntry, question: RoomQuestion) -> Interval:
    """Return when work without dates meets a limit: from the question until a week after it, or after a later limit."""
    return Interval(start=question.asked_at, end=max(question.asked_at, entry.stated_at) + timedelta(weeks=1))


def _list_checkers(profile: Profile, period: Period | None, question: RoomQuestion) -> list[WorkChecker]:
    """Return the person's limits on work that surely hold in a period, or for work without one."""
    checkers = []
    for entry in profile.limits:
        if period:
            span = span_days(period.start, period.end, load_zone(profile.timezone))
        else:
            span = _span_undated_work(entry, question)
        if isinstance(entry.value, Capacity) and not entry.doubt and entry.holds_during(span.start, span.end):
            checkers.append(WorkChecker(profile, question, entry, entry.value))
    return checkers
