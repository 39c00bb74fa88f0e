"""What the twin's person can take on in a room with tasks, and whether a decided plan still keeps that."""

from collections.abc import Iterator, Sequence
from itertools import product

from actors.rating.checks import list_capacities
from parley.ballots import Ballot
from parley.bands import round_down_to_scale
from parley.options import Choice
from parley.profile.entries import Profile
from parley.profile.hours import compute_working_hours
from parley.profile.work import Capacity
from parley.proposals import Proposal
from parley.questions.assignment import MAX_EXTRA_WEEKS
from parley.schedule import Period

_DAYS = {"day": 1, "week": 7, "month": 30}
_TOLERANCE_HOURS = 0.01


def add_limits(position: Ballot, profile: Profile, proposal: Proposal) -> Ballot:
    """Return the position with the person's limits. Without a period, one week's or month's bounds all the work."""
    if not proposal.tasks:
        return position
    period, limits = proposal.period, dict(list_capacities(profile))
    binding = [each for each in limits.values() if period or each.per != "day"]
    hours = min((each.amount for each in binding if each.unit == "hours"), default=None)
    tasks = min((int(_scale(each, period)) for each in binding if each.unit == "tasks"), default=None)
    working, coarse = None, None
    if period:
        working = compute_working_hours(profile, period, 7 * MAX_EXTRA_WEEKS).replace(evidence=())
        coarse = compute_working_hours(_round_limits_down(profile), period, 7 * MAX_EXTRA_WEEKS).replace(evidence=())
        hours = None if hours is None else working.total
    return position.replace(
        hours=hours,
        max_tasks=0 if hours == 0 and not period else tasks,
        working_hours=working,
        coarse_hours=coarse,
        needs_period=not period and any(each.unit == "hours" and each.per != "total" for each in binding),
    )


def list_exceeded(profile: Profile, proposal: Proposal, choices: Sequence[Choice]) -> Iterator[str]:
    """Yield the IDs of the limits and absences that leave the person too little time for their tasks in `choices`."""
    period, hours = proposal.period, {task.name: task.hours or 0 for task in proposal.tasks}
    own = [each for each in choices if each.issue in hours and each.candidates[0].id == profile.person]
    for id, capacity in list_capacities(profile):
        if capacity.unit == "tasks":
            if len(own) > _scale(capacity, period):
                yield id
        elif (not period or capacity.per == "total") and sum(hours[each.issue] for each in own) > capacity.amount:
            yield id
    if period:
        fixed = {task.name for task in proposal.tasks if task.is_fixed}
        yield from _check_dates(
            profile, period, [(x.dates, hours[x.issue]) for x in own if x.dates and x.issue not in fixed]
        )


def _check_dates(profile: Profile, period: Period, work: Sequence[tuple[Period, float]]) -> tuple[str, ...]:
    """Find days that hold more work than hours, and return the evidence for those hours."""
    daily = dict(zip(period.list_days(), compute_working_hours(profile, period).daily, strict=True))
    for (first, _), (last, _) in product(work, repeat=2):
        needed = sum(hours for dates, hours in work if first.start <= dates.start and dates.end <= last.end)
        if needed > sum(hours for day, hours in daily.items() if first.start <= day <= last.end) + _TOLERANCE_HOURS:
            return compute_working_hours(profile, Period(start=first.start, end=last.end)).evidence
    return ()


def _round_limits_down(profile: Profile) -> Profile:
    entries = []
    for entry in profile.current:
        if isinstance(entry.value, Capacity):
            entry = entry.replace(value=entry.value.replace(amount=round_down_to_scale(entry.value.amount)))
        entries.append(entry)
    return profile.replace(entries=entries)


def _scale(capacity: Capacity, period: Period | None) -> float:
    if period is None or capacity.per == "total":
        return capacity.amount
    return capacity.amount * max(1, len(period.list_days()) / _DAYS[capacity.per])
