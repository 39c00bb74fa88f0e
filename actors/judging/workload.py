"""How much of a list of tasks a person can take on."""

from collections.abc import Sequence
from datetime import timedelta

from parley.options import Task
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.hours import compute_working_hours
from parley.profile.work import Capacity
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import WorkLimits
from parley.schedule import Interval, Period, load_zone, span_days

_DAYS = {"day": 1, "week": 7, "month": 30}


def measure_workload(profile: Profile, question: RoomQuestion, tasks: Sequence[Task]) -> WorkLimits:
    """Return how many hours and tasks the person can take on in the days of these tasks.

    If they have none, a weekly or monthly limit bounds all the work.
    """
    dates = [task.days for task in tasks if task.days]
    period = Period(start=min(days.start for days in dates), end=max(days.end for days in dates)) if dates else None
    limits = [limit for limit in _list_capacities(profile, period, question) if period or limit.per != "day"]
    hours = min((limit.amount for limit in limits if limit.unit == "hours"), default=None)
    most_tasks = min((int(_scale(limit, period)) for limit in limits if limit.unit == "tasks"), default=None)
    if period is None:
        return WorkLimits(hours=hours, max_tasks=0 if hours == 0 else most_tasks)

    working = compute_working_hours(profile, period)
    return WorkLimits(
        hours=None if hours is None and working.assumed else working.total,
        max_tasks=most_tasks,
        working_hours=working,
    )


def span_undated_work(entry: ProfileEntry, question: RoomQuestion) -> Interval:
    """Return when work without dates meets a limit: from the question until a week after it, or after a later limit."""
    return Interval(start=question.asked_at, end=max(question.asked_at, entry.stated_at) + timedelta(weeks=1))


def _list_capacities(profile: Profile, period: Period | None, question: RoomQuestion) -> list[Capacity]:
    """Return the person's limits on work that surely hold in a period, or for work without one."""
    capacities = []
    for entry in profile.limits:
        if period:
            span = span_days(period.start, period.end, load_zone(profile.timezone))
        else:
            span = span_undated_work(entry, question)
        if isinstance(entry.value, Capacity) and not entry.doubt and entry.holds_during(span.start, span.end):
            capacities.append(entry.value)
    return capacities


def _scale(capacity: Capacity, period: Period | None) -> float:
    """Return how much a limit on work allows over a period, and at least its amount for one day, week or month."""
    if period is None or capacity.per == "total":
        return capacity.amount
    return capacity.amount * max(1, len(period.list_days()) / _DAYS[capacity.per])
