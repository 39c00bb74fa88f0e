"""How many hours a person can work on each day: their free time, within their capacities, less other booked work."""

from calendar import SATURDAY
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from datetime import date, datetime, time, timedelta

from pydantic import Field, NonNegativeFloat

from parley.profile.agenda import (
    Diary,
    FreeTime,
    Span,
    TimeBlock,
    intersect,
    is_weekly,
    span_waking_hours,
    subtract,
    sum_durations,
)
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.time import Availability
from parley.profile.work import Capacity
from parley.records import Value
from parley.schedule import MAX_SITTING, Period

FULL_DAY_HOURS = 8.0
"""The length of a working day, unless the person's working hours or capacity make it longer."""

_HOUR = timedelta(hours=1)
_MONTH = timedelta(days=31)

type Daily = dict[date, float]
"""Hours by day."""


class WorkingHours(Value):
    """A person's hours over a period. They are as secret as the entries and calendars that they come from.

    Attributes:
        daily: The hours on each day of the period. 0 on a day off.
        limit: The most hours in all, if the person has stated that.
        assumed: Neither a capacity nor working hours cover some of the days.
    """

    period: Period
    daily: tuple[NonNegativeFloat, ...]
    limit: float | None = Field(default=None, ge=0)
    assumed: bool = False

    @property
    def total(self) -> float:
        """The hours in the whole period."""
        hours = sum(self.select(self.period).values())
        return round(hours if self.limit is None else min(hours, self.limit), 2)

    def select(self, days: Period) -> Daily:
        """Return the hours of those of these days that are in the period."""
        daily = zip(self.period.list_days(), self.daily, strict=False)
        return {day: hours for day, hours in daily if days.start <= day <= days.end}


def compute_working_hours(profile: Profile, period: Period) -> WorkingHours:
    """Count the hours that a person has for new work, from their free working time and their limits on work."""
    return _Workdays(profile, period).count()


def spread_hours(amount: float, free: Mapping[date, float]) -> Daily:
    """Spread hours as evenly as each day's free hours allow. What does not fit is left out."""
    shares: Daily = {}
    for day in sorted(free, key=lambda day: free[day]):
        shares[day] = max(0.0, min(free[day], amount / (len(free) - len(shares))))
        amount -= shares[day]
    return shares


class _Workdays:
    """The days of a period, and of the months around it. Doubtful time counts as blocked."""

    def __init__(self, profile: Profile, period: Period) -> None:
        diary = Diary.from_profile(profile)
        self._asked = period.list_days()
        self._profile = profile
        self._period = period
        self._zone = diary.zone

        day_count = len(self._asked) + 2 * _MONTH.days
        self._days = [period.start - _MONTH + timedelta(days=offset) for offset in range(day_count)]
        self._waking = {day: span_waking_hours(day, self._zone) for day in self._days}
        self._time = FreeTime(diary, (self._waking[self._days[0]][0], self._waking[self._days[-1]][1]))
        self._has_work_hours = any(_is_work_time(value) for _, value in self._time.entries)

        self._limits: list[tuple[ProfileEntry, Capacity]] = []
        for entry in profile.limits:
            if isinstance(entry.value, Capacity) and entry.value.unit == "hours":
                self._limits.append((entry, entry.value))

        blocks = list(self._time.list_appointments())
        routines: list[TimeBlock] = []
        for entry, value in self._time.entries:
            group = routines if is_weekly(value) else blocks
            group.extend(self._time.list_blocks(entry, value))
        self._absences = self._index(block for block in blocks if block.kind == "absence")
        self._appointments = self._index(block for block in blocks if block.kind != "absence")
        self._usual = self._find_usual_times(self._index(routines))

    def count(self) -> WorkingHours:
        """Compute the hours that are left for new work on each day.

        An appointment moves a capacity's hours to other days, whereas an absence loses them.
        """
        left = {day: subtract(times, self._appointments[day]) for day, times in self._usual.items()}
        lengths = self._measure_days()
        booked = self._sum_booked()
        free = {}
        daily = {}
        for day, length in lengths.items():
            times = intersect(left[day], _take_first(self._usual[day], length))
            free[day] = min(length, sum_durations(times) / _HOUR)
            daily[day] = min(length, sum_durations(subtract(times, self._absences[day])) / _HOUR) - booked[day]

        period = set(self._asked)
        totals: list[float] = []
        limited: set[date] = set()
        for entry, limit in self._limits:
            held = self._select_held(entry, self._asked)
            spent = self._sum_booked(entry.scope.project)
            limited |= held

            if limit.per == "total" and period <= held:
                is_one_offer = entry.scope.project or entry.is_temporary
                days = self._select_held(entry, spent) if is_one_offer else period
                used = sum(spent[day] for day in days if day >= entry.stated_at.date())
                totals.append(max(0, limit.amount - used))
                continue

            for days in self._group_days(entry, limit):
                available = {day: free[day] - booked[day] + spent[day] for day in days if day in free}
                shares = spread_hours(limit.amount, available)
                unspent = {day: share - spent[day] for day, share in shares.items() if day in held}
                remaining = limit.amount - sum(spent[day] for day in days)
                for day, share in spread_hours(remaining, unspent).items():
                    daily[day] = min(daily[day], share)

        return WorkingHours(
            period=self._period,
            daily=tuple(round(max(0.0, daily[day]), 8) for day in self._asked),
            limit=min(totals, default=None),
            assumed=not self._has_work_hours and any(daily[day] > 0 for day in period - limited),
        )

    def _index(self, blocks: Iterable[TimeBlock]) -> defaultdict[date, list[Span]]:
        """List blocked time under each day whose work it may touch. A night shift belongs to its first day."""
        index: defaultdict[date, list[Span]] = defaultdict(list)
        for block in blocks:
            for start, end in block.spans:
                for day in range(start.toordinal() - 2, end.toordinal() + 2):
                    index[date.fromordinal(day)].append((start, end))
        return index

    def _find_usual_times(self, routines: Mapping[date, list[Span]]) -> dict[date, list[Span]]:
        """Return when the person usually can work on each day, without their weekly routines.

        These are the times that they have named, or else weekdays. If that leaves none in the period, other days count.
        """
        assumed = [span for day, span in self._waking.items() if day.weekday() < SATURDAY]
        named: list[Span] = []
        for entry, value in self._time.entries:
            sets_hours = value.state == "only" or _is_work_time(value)
            if sets_hours:
                assumed = subtract(assumed, self._time.find_validity(entry, value))
            if sets_hours or (value.state == "available" and not entry.doubt):
                named += self._time.list_times(entry, value, widen=True)

        for start, end in named:  # "On Saturdays" and "before noon" do not offer the night.
            is_open = end - start > MAX_SITTING or start.astimezone(self._zone).time() == time()
            waking = intersect([(start, end)], self._waking.values()) if is_open else []
            assumed += waking or [(start, end)]

        usual: dict[date, list[Span]] = {day: [] for day in self._days}
        for span in sorted(assumed):
            day = span[0].astimezone(self._zone).date()
            usual[day] += subtract([span], [*routines[day], *usual[day]])

        if any(usual[day] for day in self._period.list_days()):
            return usual
        return {day: [] if usual[day] else subtract([span], routines[day]) for day, span in self._waking.items()}

    def _measure_days(self) -> Daily:
        """Return each day's working hours: the person's stated ones, or else 8, or more if a capacity implies it."""
        usual = {day: sum_durations(times) / _HOUR for day, times in self._usual.items()}
        if self._has_work_hours:
            return usual

        lengths = dict.fromkeys(usual, FULL_DAY_HOURS)
        for entry, limit in self._limits:
            if limit.per == "total":
                continue
            for days in self._group_days(entry, limit):
                shares = spread_hours(limit.amount, {day: usual[day] for day in days})
                lengths |= {day: max(lengths[day], shares[day]) for day in self._select_held(entry, days)}
        return lengths

    def _group_days(self, entry: ProfileEntry, limit: Capacity) -> Iterable[list[date]]:
        """Group the days by the day, week or month that a capacity is per.

        A total has one group: the days of the period on which the entry holds.
        """
        if limit.per == "total":
            return [sorted(self._select_held(entry, self._period.list_days()))]
        groups: defaultdict[int, list[date]] = defaultdict(list)
        for day in self._days:
            groups[limit.number_period(day)].append(day)
        return groups.values()

    def _select_held(self, entry: ProfileEntry, days: Iterable[date]) -> set[date]:
        """Return those of the days on which the entry holds at noon."""
        noons = (datetime.combine(day, time(12), self._zone) for day in days)
        return {noon.date() for noon in noons if entry.holds_during(noon, noon + _HOUR)}

    def _sum_booked(self, project: str | None = None) -> defaultdict[date, float]:
        """Return the hours of work that other rooms have booked on each day, in one project or, with None, in all."""
        booked: defaultdict[date, float] = defaultdict(float)
        working_days = {day for day, times in self._usual.items() if subtract(times, self._absences[day])}
        for booking in self._profile.plans.values():
            if project in (None, booking.project):
                for day, hours in booking.list_work(working_days):
                    booked[day] += hours
        return booked


def _is_work_time(value: Availability) -> bool:
    """Return whether the value gives working hours in which the person can take on tasks."""
    return value.routine == "work" and value.state in ("only", "preferred", "available")


def _take_first(spans: Iterable[Span], hours: float) -> Iterator[Span]:
    """Yield the spans, cut down to their first `hours` in all. Those beyond that cover no time."""
    for start, end in spans:
        yield start, min(end, start + hours * _HOUR)
        hours -= (end - start) / _HOUR
