"""Compare work with the person's limits on it: tasks in a room, and the items that they own in a plan."""

from collections.abc import Collection, Iterator, Sequence
from datetime import UTC, datetime, timedelta
from math import ceil
from typing import Literal

from parley.attributes import LimitCheck
from parley.issues.assignment import MAX_EXTRA_WEEKS
from parley.issues.plan import Plan, find_days
from parley.options import Candidate, Choice
from parley.profile.assessment import build_calendar_check, build_check
from parley.profile.base import Finding
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.hours import FEWEST_DAYS, compute_working_hours
from parley.profile.work import Capacity
from parley.rooms.ballots import Ballot, round_down_to_scale
from parley.rooms.question import RoomQuestion
from parley.schedule import SERIES_HORIZON, Interval, Period, load_zone, span_days

_DAYS = {"day": 1, "week": 7, "month": 30}
_LEAST_HOURS = 0.01


def list_capacities(
    profile: Profile, period: Period | None, proposal: RoomQuestion
) -> Iterator[tuple[ProfileEntry, Capacity]]:
    """Yield the person's limits on work that hold in a period.

    Work without one lasts from the question until a week after it, or after the limit was stated if that was later.
    """
    for entry in profile.limits:
        if period:
            span = span_days(period.start, period.end, load_zone(profile.timezone))
        else:
            span = Interval(start=proposal.asked_at, end=max(proposal.asked_at, entry.stated_at) + timedelta(weeks=1))
        if isinstance(entry.value, Capacity) and entry.holds_during(span.start, span.end):
            yield entry, entry.value


def add_limits(ballot: Ballot, profile: Profile, proposal: RoomQuestion) -> Ballot:
    """Add to a ballot how many hours and tasks the person can take on, if the room has tasks.

    Without a period, a weekly or monthly limit bounds all the work.
    """
    if not proposal.tasks:
        return ballot

    period = proposal.period
    limits = [limit for entry, limit in list_capacities(profile, period, proposal) if not entry.doubt]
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
    profile: Profile, proposal: RoomQuestion, choices: Sequence[Choice]
) -> Iterator[tuple[str, Literal["violated", "unknown"]]]:
    """Yield the ID of each limit or appointment that leaves the person too little time for their tasks in `choices`.

    Each comes with "violated", or with "unknown" if that is not certain.
    """
    period = proposal.period
    hours = {task.name: task.hours or 0 for task in proposal.tasks}
    assignments = [choice for choice in choices if choice.issue in hours]
    own = [hours[choice.issue] for choice in assignments if choice.candidates[0].id == profile.person]
    undated_hours = 0 if period else sum(own)

    for entry, capacity in list_capacities(profile, period, proposal):
        load = len(own) if capacity.unit == "tasks" else undated_hours
        if load > _scale(capacity, period):
            yield entry.id, "unknown" if entry.doubt else "violated"

    if period:
        sure = compute_working_hours(profile, period)
        work = proposal.list_work(choices, profile.person)
        if sure.is_exceeded(work):
            finding = "violated" if (sure.if_need_be or sure).is_exceeded(work) else "unknown"
            yield from ((id, finding) for id in sure.evidence)


def _round_limits_down(profile: Profile, disclosed: Collection[str] = ()) -> Profile:
    """Return the current entries, with each limit on work that is not `disclosed` rounded down to a fixed scale."""
    entries = []
    for entry in profile.current:
        if isinstance(entry.value, Capacity) and entry.id not in disclosed:
            entry = entry.replace(value=entry.value.replace(amount=round_down_to_scale(entry.value.amount)))
        entries.append(entry)
    return profile.replace(entries=entries)


def _scale(capacity: Capacity, period: Period | None) -> float:
    """Return how much a limit on work allows over a period, and at least its amount for one day, week or month."""
    if period is None or capacity.per == "total":
        return capacity.amount
    return capacity.amount * max(1, len(period.list_days()) / _DAYS[capacity.per])


def check_workload(
    plan: Plan, profile: Profile, proposal: RoomQuestion, disclosed: Collection[str]
) -> Iterator[tuple[Candidate, LimitCheck]]:
    """Yield a failed check for each of the person's items that is part of too much work.

    Args:
        disclosed: The IDs of the limits that others may know. Any other is rounded down to a fixed scale, so that
            revisions cannot narrow it down, and the person is asked about work beyond that.
    """
    profile = _round_limits_down(profile, disclosed)
    for period, items in _group_by_period(plan, profile.person, proposal.timezone).items():
        findings = _check_hours(items, period, profile) if period else {}
        for entry, limit in list_capacities(profile, period, proposal):
            if period and limit.unit == "hours":
                finding = findings.pop(entry.id, "met")
            else:
                finding = _compare(items, limit, period)
            if finding == "violated" and entry.id not in disclosed:
                finding = "disputed"
            counted = [item for item in items if item.has_hours or limit.unit == "tasks" or not limit.amount]
            yield from ((item, build_check(entry, item, finding)) for item in counted if finding != "met")

        for id, finding in findings.items():
            yield from ((item, build_calendar_check(id, item, finding)) for item in items)


def _group_by_period(plan: Plan, person: str, timezone: str) -> dict[Period | None, list[Candidate]]:
    """Map the period of each of the person's items in a plan to all their items within it.

    One more group has all their items, under the overall span, or under None if that is unknown or too long.
    """
    periods = plan.date_work(person, load_zone(timezone))
    dated = {item: period for item, period in periods.items() if period}
    groups: dict[Period | None, list[Candidate]] = {}
    for period in dated.values():
        groups[period] = [item for item, own in dated.items() if period.start <= own.start and own.end <= period.end]
    groups[_span(dated.values()) if dated and dated == periods else None] = list(periods)
    return groups


def _span(periods: Collection[Period]) -> Period | None:
    """Return the period from the first start to the last end, or None if it is longer than `SERIES_HORIZON`."""
    start = min(period.start for period in periods)
    end = max(period.end for period in periods)
    return Period(start=start, end=end) if end - start <= SERIES_HORIZON else None


def _compare(items: Sequence[Candidate], limit: Capacity, period: Period | None) -> Finding:
    """Check the number of items, or their hours if there is no `period`, against a limit on work.

    Without a period, an excess that could be spread over more time is only "unknown".
    """
    days = len(period.list_days()) if period else FEWEST_DAYS["week"]
    units = days / FEWEST_DAYS.get(limit.per, days)
    rate = sum(item.weekly_hours or 0 for item in items)
    if not limit.amount or (limit.unit == "hours" and rate > limit.amount * units):
        return "violated"

    needed = len(items) / ceil(units) if limit.unit == "tasks" else rate + sum(item.hours or 0 for item in items)
    if needed <= limit.amount:
        return "met"
    return "violated" if period or limit.per == "total" else "unknown"


def _check_hours(items: Sequence[Candidate], period: Period, profile: Profile) -> dict[str, Finding]:
    """Return a finding, by ID, for the limits or appointments that leave too few hours for the items in a period.

    It is empty if the work fits. Only a stated limit on work can be "violated", since a day's length is assumed.
    """
    unlimited = profile.replace(entries=[entry for entry in profile.entries if not isinstance(entry.value, Capacity)])
    needed = max(_LEAST_HOURS, round(sum(_count_hours(item, period, unlimited) for item in items), 2))
    sure = compute_working_hours(profile, period, may_pack=True)
    most = sure.if_need_be or sure
    if needed <= sure.total:
        return {}
    if needed <= most.total:
        return dict.fromkeys([id for id in sure.evidence if id not in most.evidence] or sure.evidence, "unknown")

    free = compute_working_hours(unlimited, period)
    free = free.if_need_be or free
    limits = [id for id in most.evidence if id not in free.evidence]
    if limits and (most.total < free.total or not free.evidence):
        return dict.fromkeys(limits, "violated")
    return dict.fromkeys(free.evidence[:1], "disputed")


def _count_hours(item: Candidate, period: Period, unlimited: Profile) -> float:
    """Return the hours that a plan's item takes: its total, or its weekly rate over the weeks of its period.

    Weekly work pauses while its owner is away. `unlimited` is their profile without its limits on work.
    """
    if item.hours or not item.weekly_hours:
        return item.hours or 0

    rate = Capacity(amount=1, per="week")
    since = datetime.fromtimestamp(0, UTC)
    entry = ProfileEntry(id="rate", value=rate, quote="", origin="form", stated_at=since, valid_from=since)
    one_hour = unlimited.replace(entries=(*unlimited.entries, entry), plans={})
    weeks = compute_working_hours(one_hour, find_days(item, load_zone(unlimited.timezone)) or period)
    return item.weekly_hours * sum(weeks.daily)
