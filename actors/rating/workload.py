"""Compare the tasks in a room with the person's limits on work."""

from collections.abc import Iterator, Sequence
from datetime import timedelta
from typing import Literal

from parley.issues.assignment import MAX_EXTRA_WEEKS
from parley.options import Choice
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.hours import compute_working_hours
from parley.profile.work import Capacity
from parley.rooms.ballots import Ballot, round_down_to_scale
from parley.rooms.question import RoomQuestion
from parley.schedule import Interval, Period, load_zone, span_days

_DAYS = {"day": 1, "week": 7, "month": 30}


def list_capacities(
    profile: Profile, period: Period | None, question: RoomQuestion
) -> Iterator[tuple[ProfileEntry, Capacity]]:
    """Yield the person's limits on work that hold in a period.

    Work without one lasts from the question until a week after it, or after the limit was stated if that was later.
    """
    for entry in profile.limits:
        if period:
            span = span_days(period.start, period.end, load_zone(profile.timezone))
        else:
            span = Interval(start=question.asked_at, end=max(question.asked_at, entry.stated_at) + timedelta(weeks=1))
        if isinstance(entry.value, Capacity) and entry.holds_during(span.start, span.end):
            yield entry, entry.value


def add_limits(ballot: Ballot, profile: Profile, question: RoomQuestion) -> Ballot:
    """Add to a ballot how many hours and tasks the person can take on, if the room has tasks.

    Without a period, a weekly or monthly limit bounds all the work.
    """
    if not question.tasks:
        return ballot

    period = question.period
    limits = [limit for entry, limit in list_capacities(profile, period, question) if not entry.doubt]
    binding = [limit for limit in limits if period or limit.per != "day"]
    hours = min((limit.amount for limit in binding if limit.unit == "hours"), default=None)
    tasks = min((int(_scale(limit, period)) for limit in binding if limit.unit == "tasks"), default=None)
    if period is None:
        needs_period = any(limit.unit == "hours" and limit.per != "total" for limit in binding)
        return ballot.replace(hours=hours, max_tasks=0 if hours == 0 else tasks, needs_period=needs_period)

    working = compute_working_hours(profile, period, 7 * MAX_EXTRA_WEEKS)
    coarse = compute_working_hours(_round_limits_down(profile), period, 7 * MAX_EXTRA_WEEKS)
    most = working.if_need_be and working.if_need_be.replace(evidence=())
    return ballot.replace(
        hours=None if hours is None and working.assumed else working.total,
        max_tasks=tasks,
        working_hours=working.replace(evidence=working.evidence if most else (), if_need_be=most),
        coarse_hours=coarse.replace(evidence=(), if_need_be=None),
    )


def list_exceeded(
    profile: Profile, question: RoomQuestion, choices: Sequence[Choice]
) -> Iterator[tuple[str, Literal["violated", "unknown"]]]:
    """Yield the ID of each limit or appointment that leaves the person too little time for their tasks in `choices`.

    Each comes with "violated", or with "unknown" if that is not certain.
    """
    period = question.period
    hours = {task.name: task.hours or 0 for task in question.tasks}
    assignments = [choice for choice in choices if choice.issue in hours]
    own = [hours[choice.issue] for choice in assignments if choice.candidates[0].id == profile.person]
    undated_hours = 0 if period else sum(own)

    for entry, capacity in list_capacities(profile, period, question):
        load = len(own) if capacity.unit == "tasks" else undated_hours
        if load > _scale(capacity, period):
            yield entry.id, "unknown" if entry.doubt else "violated"

    if period:
        sure = compute_working_hours(profile, period)
        work = question.list_work(choices, profile.person)
        if sure.is_exceeded(work):
            finding = "violated" if (sure.if_need_be or sure).is_exceeded(work) else "unknown"
            yield from ((id, finding) for id in sure.evidence)


def _round_limits_down(profile: Profile) -> Profile:
    """Return the current entries, with each limit on work rounded down to a fixed scale."""
    entries = []
    for entry in profile.current:
        if isinstance(entry.value, Capacity):
            entry = entry.replace(value=entry.value.replace(amount=round_down_to_scale(entry.value.amount)))
        entries.append(entry)
    return profile.replace(entries=entries)


def _scale(capacity: Capacity, period: Period | None) -> float:
    """Return how much a limit on work allows over a period, and at least its amount for one day, week or month."""
    if period is None or capacity.per == "total":
        return capacity.amount
    return capacity.amount * max(1, len(period.list_days()) / _DAYS[capacity.per])
