"""Which of a person's time is free, blocked or doubtful. `agenda` judges meetings by it, and `hours` counts work."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from datetime import UTC, date, datetime, time, timedelta
from typing import Literal, NamedTuple, Self
from zoneinfo import ZoneInfo

from parley.pricing import WHOLE_DAY
from parley.profile.calendars import CalendarSpan, KnownBusy
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.time import Availability
from parley.schedule import Interval, Recurrence, expand, load_zone

type Span = tuple[datetime, datetime]
"""A half-open range in UTC."""


class Diary(NamedTuple):
    """The part of a profile that is about time."""

    zone: ZoneInfo
    entries: Sequence[ProfileEntry]
    busy: Sequence[KnownBusy] = ()
    calendars: Sequence[CalendarSpan] = ()

    @classmethod
    def from_profile(cls, profile: Profile, candidate: str = "") -> Self:
        """Select what applies to the candidate with this ID."""
        entries = [x for x in profile.current if isinstance(x.value, Availability) and candidate not in x.exempt]
        entries = [each.replace(doubt=None) if candidate in each.undoubted else each for each in entries]
        return cls(load_zone(profile.timezone), entries, profile.busy, profile.calendars)


class TimeBlock(NamedTuple):
    """Time that an appointment or an entry takes, or may take. An `absence` takes whole days."""

    evidence_id: str
    spans: list[Span]
    kind: Literal["appointment", "absence", "routine"]
    certain: bool = True


class FreeTime:
    """A diary within one span. Whatever no block takes is free."""

    def __init__(self, diary: Diary, span: Span) -> None:
        self._busy, self._zone, self._span = diary.busy, diary.zone, span
        self.entries = [(entry, entry.value) for entry in diary.entries if isinstance(entry.value, Availability)]

    def list_appointments(self) -> Iterator[TimeBlock]:
        """Yield the time that each event of a calendar and each booked meeting takes."""
        titles = Counter(known.busy.title for known in self._busy if known.busy.all_day)
        for known in self._busy:
            busy = known.busy
            span = localise_days(busy.start, busy.end, self._zone) if busy.all_day else (busy.start, busy.end)
            if span[0] < self._span[1] and span[1] > self._span[0]:
                # A single day whose title repeats is a reminder, such as bin day.
                is_absence = busy.all_day and (titles[busy.title] == 1 or busy.end - busy.start > timedelta(hours=25))
                spans = intersect([self._span], [span])
                yield TimeBlock(known.evidence_id, spans, "absence" if is_absence else "appointment", not busy.unsure)

    def list_blocks(self, entry: ProfileEntry, value: Availability) -> Iterator[TimeBlock]:
        """Yield the time that an entry rules out for certain, and all that it may rule out if that is more."""
        if not value.is_hard:
            return
        has_days = any(each.end - each.start >= WHOLE_DAY for each in value.intervals)
        kind = "absence" if has_days and value.state == "unavailable" else "routine"
        blocked = [] if entry.doubt else self._find_taken_time(entry, value, certain=True)
        yield TimeBlock(entry.id, blocked, kind)
        if (doubtful := self._find_taken_time(entry, value, certain=False)) != blocked:
            yield TimeBlock(entry.id, doubtful, kind, certain=False)

    def list_times(self, entry: ProfileEntry, value: Availability, *, widen: bool = False) -> list[Span]:
        """Return an entry's times while it holds. `widen` adds those that a rule without a first day might select."""
        zone = load_zone(value.timezone) if value.timezone else self._zone
        window = Interval(start=self._span[0], end=self._span[1])
        intervals = list(value.intervals)
        for recurrence in value.recurrences:
            found = expand(recurrence, window, zone)
            if found is None and widen:
                widened = expand(drop_counting(recurrence), window, zone)
                found = [window] if widened is None else widened
            intervals += found or []
        return intersect(self.find_validity(entry, value), [(each.start, each.end) for each in intervals])

    def find_validity(self, entry: ProfileEntry, value: Availability) -> list[Span]:
        """Return when an entry holds, and no other stands in for it."""
        start = entry.valid_from if entry.begins_later else self._span[0]
        valid = intersect([self._span], [(start, entry.valid_until or self._span[1])])
        return subtract(valid, [*entry.paused, *((each.start, each.end) for each in value.exceptions)])

    def _find_taken_time(self, entry: ProfileEntry, value: Availability, *, certain: bool) -> list[Span]:
        is_only = value.state == "only"
        taken = self.find_validity(entry, value) if is_only else self.list_times(entry, value, widen=not certain)
        for other, times in self.entries:
            same_sentence = is_only and times.state == "only" and other.quote == entry.quote
            is_trusted = not other.doubt and (other.status == "confirmed" or entry.status == "suggested")
            if same_sentence or ((certain or is_trusted) and _is_exception(other, times, entry, value)):
                taken = subtract(taken, self.list_times(other, times, widen=certain))
        return taken


def _is_exception(entry: ProfileEntry, times: Availability, rule: ProfileEntry, rule_times: Availability) -> bool:
    """Whether "I am free" overrides a rule. It has to be narrower, or else temporary or dated, and not the older."""
    if times.state != "available":
        return False
    if not rule_times.recurrences:
        return not (times.recurrences or entry.yields_to(rule)) and entry.stated_at > rule.stated_at
    if times.recurrences and (rule.is_temporary or rule_times.routine == "sleep"):
        return False
    if rule.scope.conditions < entry.scope.conditions:
        return True
    has_end = entry.is_temporary or all(each.last_day for each in times.recurrences)
    return has_end and not entry.yields_to(rule) and entry.stated_at >= rule.stated_at


def span_waking_hours(day: date, zone: ZoneInfo) -> Span:
    """Return the part of a day that counts where no hours are given."""
    return _to_utc(datetime.combine(day, time(9), zone), datetime.combine(day, time(22), zone))


def is_weekly(value: Availability) -> bool:
    """Whether the value is an open-ended routine on certain weekdays or at certain hours."""
    return not value.intervals and all(
        each.last_day is None
        and "BYMONTH=" not in each.rrule
        and ("BYDAY" in each.rrule or each.start_time or each.end_time)
        for each in value.recurrences
    )


def drop_counting(recurrence: Recurrence) -> Recurrence:
    """Turn "every other Saturday" into "every Saturday" if it has no first day to count from."""
    parts = [part for part in recurrence.rrule.split(";") if not part.startswith(("INTERVAL=", "COUNT="))]
    return recurrence if recurrence.first_day else recurrence.replace(rrule=";".join(parts))


def localise_days(start: datetime, end: datetime, zone: ZoneInfo) -> Span:
    """Whole days anywhere are the same whole days in `zone`. Other times stay as they are."""
    if start.time() == end.time() == time() and start < end:
        start, end = start.replace(tzinfo=zone), end.replace(tzinfo=zone)
    return _to_utc(start, end)


def _to_utc(start: datetime, end: datetime) -> Span:
    """Convert to UTC. Open ends such as the year 9999 are moved far enough inwards for date arithmetic."""
    earliest, latest = datetime(1000, 1, 1, tzinfo=UTC), datetime(9000, 1, 1, tzinfo=UTC)
    start, end = (min(max(moment, earliest), latest).astimezone(UTC) for moment in (start, end))
    return start, end


def subtract(spans: Iterable[Span], removed: Iterable[Span]) -> list[Span]:
    """Return the parts of the spans that are not removed."""
    gaps = sorted(_to_utc(start, end) for start, end in removed if start < end)
    left: list[Span] = []
    for start, end in spans:
        position = start
        for gap_start, gap_end in gaps:
            if gap_start >= end:
                break
            if gap_start > position:
                left.append((position, gap_start))
            position = max(position, gap_end)
        if position < end:
            left.append((position, end))
    return left


def intersect(spans: Iterable[Span], others: Iterable[Span]) -> list[Span]:
    """Return the parts of the spans that the others cover."""
    spans = list(spans)
    return subtract(spans, subtract(spans, others))


def sum_durations(spans: Iterable[Span]) -> timedelta:
    """Add up the lengths of spans that do not overlap."""
    return sum((end - start for start, end in spans), timedelta())
