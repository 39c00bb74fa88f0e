"""When the participants are free. It is all that code tells the mediator of their calendars, and it names nobody."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from datetime import date, datetime, timedelta
from itertools import pairwise
from zoneinfo import ZoneInfo

from parley.description import format_day, format_period
from parley.profile.agenda import Span, span_waking_hours, subtract
from parley.schedule import Interval, Period

MAX_STRETCHES = 20
_SHORTEST = timedelta(hours=1)


def list_free_stretches(
    busy: Mapping[str, Sequence[Interval]], period: Period, now: datetime, zone: ZoneInfo
) -> list[str]:
    """Describe the longest stretches of a period at which everybody is free or, failing that, most. Earliest first.

    Args:
        busy: By person ID, when each of those who must attend is certainly not free.
    """
    days = {day: span_waking_hours(day, zone) for day in period.list_days()}
    ahead = [(max(start, now), end) for start, end in days.values() if end > now]
    free = [subtract(ahead, [(time.start, time.end) for time in times]) for times in busy.values()]

    for missing in range((len(busy) + 1) // 2):
        if spans := _find_overlaps(free, len(busy) - missing):
            who = f"all but {missing}" if missing else "everybody"
            return [f"{stretch}: {who}" for stretch in _describe_longest(spans, days, zone)]
    return ["There is no time at which most are free."]


def _find_overlaps(free: Sequence[Sequence[Span]], needed: int) -> list[Span]:
    """Return the spans of an hour or more in which at least so many people are free, earliest first."""
    changes = Counter[datetime]()
    for spans in free:
        changes.update(start for start, _ in spans)
        changes.subtract(end for _, end in spans)

    overlaps: list[Span] = []
    count = 0
    for start, end in pairwise(sorted(changes)):
        count += changes[start]
        if count >= needed:
            continues = overlaps and overlaps[-1][1] == start
            overlaps.append((overlaps.pop()[0] if continues else start, end))
    return [(start, end) for start, end in overlaps if end - start >= _SHORTEST]


def _describe_longest(spans: Collection[Span], days: Mapping[date, Span], zone: ZoneInfo) -> list[str]:
    """Word the longest spans, given the waking hours of each day. Whole days in a row count as one stretch."""
    runs: list[list[date]] = []
    for day in (day for day, hours in days.items() if hours in spans):
        if runs and runs[-1][-1] == day - timedelta(days=1):
            runs[-1].append(day)
        else:
            runs.append([day])

    stretches: dict[Span, str] = {}
    for run in runs:
        named = " to ".join(dict.fromkeys(map(format_day, (run[0], run[-1]))))
        stretches[days[run[0]][0], days[run[-1]][1]] = f"{named}, all day"
    for span in set(spans).difference(days.values()):
        stretches[span] = format_period(*span, zone)

    longest = sorted(stretches, key=lambda span: (span[0] - span[1], span[0]))[:MAX_STRETCHES]
    return [stretches[span] for span in sorted(longest)]
