"""How many hours a person can work on each day of a period."""

from collections.abc import Collection, Sequence
from datetime import date, timedelta
from math import inf

from pydantic import Field, NonNegativeFloat

from parley.profile.agenda import check_interval, keep_routines
from parley.profile.entries import Profile
from parley.profile.work import Capacity
from parley.records import Value
from parley.schedule import Interval, Period, load_zone, span_days

FULL_DAY_HOURS = 8.0
"""What is assumed of a working day for which nobody has stated a limit."""

_MONTH = timedelta(days=31)
_SATURDAY = 5


class WorkingHours(Value):
    """A person's hours over a period. They are as secret as the entries and calendars that they come from.

    Attributes:
        daily: The hours on each day from the start of the period, which may go on beyond its end. 0 on a day off.
        limit: The most hours in all, if the person has stated that.
        assumed: No stated limit covers some of the days, so they count as `FULL_DAY_HOURS`.
        evidence: The journal IDs of the limits, routines and absences that were applied.
    """

    period: Period
    daily: tuple[NonNegativeFloat, ...]
    limit: float | None = Field(default=None, ge=0)
    assumed: bool = False
    evidence: tuple[str, ...] = ()

    @property
    def total(self) -> float:
        """The hours in the whole period."""
        return round(min(sum(self.daily[: len(self.period.list_days())]), inf if self.limit is None else self.limit), 2)


def compute_working_hours(profile: Profile, period: Period, extra_days: int = 0) -> WorkingHours:
    """Spread a person's capacity evenly over their working days, and take out the days on which they are away.

    Working days are Monday to Friday, less those that a weekly routine rules out. If the period has none, they are
    Saturday and Sunday. A routine moves a week's hours to its other days, whereas an absence loses them.

    Args:
        extra_days: How many days after the period to add, as if it were extended.
    """
    zone, days = load_zone(profile.timezone), period.list_days(extra_days)
    whole = span_days(days[0] - _MONTH, days[-1] + _MONTH, zone)
    nearby = [each for each in profile.busy if each.busy.start < whole.end and each.busy.end > whole.start]
    profile = profile.replace(busy=nearby)
    working_days = _list_working_days(profile, period, whole)
    stated = _find_limits(profile, span_days(period.start, period.end, zone))
    limit = min((each.amount for each in stated.values() if each.per == "total"), default=None)

    daily, evidence, assumed = list[float](), set(stated), False
    for day in days:
        span = span_days(day, day, zone)
        found = check_interval(profile, span)
        if found.status == "busy":
            evidence.update(found.evidence)
        if found.status == "busy" or day not in working_days:
            daily.append(0.0)
            continue
        rates = {id: each for id, each in _find_limits(profile, span).items() if each.per != "total"}
        evidence.update(rates)
        daily.append(min((_spread(each, day, working_days) for each in rates.values()), default=FULL_DAY_HOURS))
        assumed |= not rates and limit is None and day <= period.end
    return WorkingHours(
        period=period, daily=tuple(daily), limit=limit, assumed=assumed, evidence=tuple(sorted(evidence))
    )


def _find_limits(profile: Profile, span: Interval) -> dict[str, Capacity]:
    limits = dict[str, Capacity]()
    for entry in profile.constraints:
        if (
            isinstance(entry.value, Capacity)
            and entry.value.unit == "hours"
            and entry.holds_during(span.start, span.end)
        ):
            limits[entry.id] = entry.value
    return limits


def _list_working_days(profile: Profile, period: Period, span: Interval) -> Sequence[date]:
    routines, zone = keep_routines(profile), load_zone(profile.timezone)
    days = (span.start.date() + timedelta(days=offset) for offset in range((span.end - span.start).days))
    free = [day for day in days if check_interval(routines, span_days(day, day, zone)).status != "busy"]
    weekdays = [day for day in free if day.weekday() < _SATURDAY]
    if any(period.start <= day <= period.end for day in weekdays):
        return weekdays
    return [day for day in free if day.weekday() >= _SATURDAY]


def _spread(capacity: Capacity, day: date, working_days: Collection[date]) -> float:
    """Return one working day's share of a daily, weekly or monthly limit."""
    sharing = 1
    if capacity.per == "week":
        sharing = sum(each.isocalendar()[:2] == day.isocalendar()[:2] for each in working_days)
    elif capacity.per == "month":
        sharing = sum((each.year, each.month) == (day.year, day.month) for each in working_days)
    return min(24.0, capacity.amount / sharing)
