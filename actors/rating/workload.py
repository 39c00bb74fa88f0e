"""Compare work with the person's limits on it: tasks in a room, and the items that they own in a plan."""

from collections.abc import Collection, Iterator, Sequence
from itertools import product
from math import ceil

from parley.attributes import ConstraintCheck
from parley.ballots import Ballot
from parley.bands import round_down_to_scale
from parley.options import Candidate, Choice
from parley.profile.assessment import build_calendar_check, build_check, is_in_force
from parley.profile.base import Finding
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.hours import compute_working_hours
from parley.profile.work import Capacity
from parley.proposals import Proposal
from parley.questions.assignment import MAX_EXTRA_WEEKS
from parley.questions.plan import Plan, find_days
from parley.schedule import SERIES_HORIZON, Period, load_zone

_DAYS = {"day": 1, "week": 7, "month": 30}
_FEWEST_DAYS = _DAYS | {"month": 28}
_TOLERANCE_HOURS = 0.01


def list_capacities(profile: Profile) -> Iterator[tuple[str, Capacity]]:
    """Yield the person's limits on work, each with its evidence ID."""
    return ((entry.id, entry.value) for entry in profile.constraints if isinstance(entry.value, Capacity))


# Tasks


def add_limits(ballot: Ballot, profile: Profile, proposal: Proposal) -> Ballot:
    """Return the ballot with the person's limits. Without a period, one week's or month's bounds all the work."""
    if not proposal.tasks:
        return ballot
    period, limits = proposal.period, dict(list_capacities(profile))
    binding = [each for each in limits.values() if period or each.per != "day"]
    hours = min((each.amount for each in binding if each.unit == "hours"), default=None)
    tasks = min((int(_scale(each, period)) for each in binding if each.unit == "tasks"), default=None)
    working, coarse = None, None
    if period:
        working = compute_working_hours(profile, period, 7 * MAX_EXTRA_WEEKS).replace(evidence=())
        coarse = compute_working_hours(_round_limits_down(profile), period, 7 * MAX_EXTRA_WEEKS).replace(evidence=())
        hours = None if hours is None else working.total
    return ballot.replace(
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


# Plans


def check_workload(
    plan: Plan, profile: Profile, proposal: Proposal, disclosed: Collection[str]
) -> Iterator[tuple[Candidate, ConstraintCheck]]:
    """Yield a failed check for each of the person's items that is part of too much work.

    Args:
        disclosed: The IDs of the limits that others may know. Any other is rounded down to a fixed scale, so that
            revisions cannot narrow it down, and the person is asked about work beyond that.
    """
    for period, items in _group_by_period(plan, profile.person, proposal.timezone).items():
        for entry in profile.constraints:
            limit = entry.value
            if not isinstance(limit, Capacity):
                continue
            counted = [each for each in items if each.has_hours or limit.unit == "tasks" or not limit.amount]
            counted = [each for each in counted if is_in_force(entry, each, proposal.asked_at)]
            if entry.id not in disclosed:
                limit = limit.replace(amount=round_down_to_scale(limit.amount))
            finding = _compare(counted, limit, period, entry, profile)
            if finding == "violated" and entry.id not in disclosed:
                finding = "disputed"
            if finding != "met":
                yield from ((each, build_check(entry, each, finding)) for each in counted)
        if period:
            yield from _check_absences(items, period, profile)


def _group_by_period(plan: Plan, person: str, timezone: str) -> dict[Period | None, list[Candidate]]:
    """Return the person's items within each period that the plan names, and all of them. None is an unknown period."""
    zone = load_zone(timezone)
    whole = plan.period or (find_days(plan.dates, zone) if plan.dates else None)
    periods = {item: find_days(item, zone) or whole for item in plan.items if item.owner == person}
    dated = {item: period for item, period in periods.items() if period}
    groups = dict[Period | None, list[Candidate]]()
    for period in dated.values():
        groups[period] = [item for item, own in dated.items() if period.start <= own.start and own.end <= period.end]
    groups[_span(dated.values()) if dated and dated == periods else None] = list(periods)
    return groups


def _span(periods: Collection[Period]) -> Period | None:
    start, end = min(each.start for each in periods), max(each.end for each in periods)
    return Period(start=start, end=end) if end - start <= SERIES_HORIZON else None


def _compare(
    items: Sequence[Candidate], limit: Capacity, period: Period | None, entry: ProfileEntry, profile: Profile
) -> Finding:
    """Compare work with the `limit` that stands for `entry`. A week's hours can all be spent on a few of its days."""
    if not limit.amount:
        return "violated"
    days = len(period.list_days()) if period else _FEWEST_DAYS["week"]
    if limit.unit == "tasks":
        needed, available = len(items), limit.amount * ceil(days / _FEWEST_DAYS.get(limit.per, days))
    elif period is None:
        rate = sum(each.weekly_hours or 0 for each in items)
        if rate * _FEWEST_DAYS.get(limit.per, days) > limit.amount * days:
            return "violated"
        needed, available = rate + sum(each.hours or 0 for each in items), limit.amount
    else:
        needed = sum(_count_hours(each, period, entry, profile) for each in items)
        available = limit.amount
        if limit.per != "total" and days >= _FEWEST_DAYS[limit.per]:
            available = _spread(limit, period, entry, profile)
    if round(needed, 1) <= round(available, 1):
        return "met"
    return "violated" if period or limit.per == "total" else "unknown"


def _count_hours(item: Candidate, period: Period, entry: ProfileEntry, profile: Profile) -> float:
    """Weekly work pauses while its owner is away."""
    if item.hours or not item.weekly_hours:
        return item.hours or 0
    own = find_days(item, load_zone(profile.timezone)) or period
    return _spread(Capacity(amount=item.weekly_hours, per="week"), own, entry, profile)


def _spread(rate: Capacity, period: Period, entry: ProfileEntry, profile: Profile) -> float:
    """Return the hours that a rate gives over a period, less absences."""
    return compute_working_hours(_replace_limits(profile, entry.replace(value=rate)), period).total


def _check_absences(
    items: Sequence[Candidate], period: Period, profile: Profile
) -> Iterator[tuple[Candidate, ConstraintCheck]]:
    """Even without a limit, absences can leave too few days. The length of those is assumed, so the person is asked."""
    hours = compute_working_hours(_replace_limits(profile), period)
    if hours.evidence and (not hours.total or hours.total < sum(each.hours or 0 for each in items)):
        yield from ((each, build_calendar_check(hours.evidence[0], each, "disputed")) for each in items)


def _replace_limits(profile: Profile, *limits: ProfileEntry) -> Profile:
    others = [each for each in profile.entries if not isinstance(each.value, Capacity)]
    return profile.replace(entries=(*others, *limits))
