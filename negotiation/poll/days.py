"""List the days for an open date: those of the question's period on which most people are free."""

from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from zoneinfo import ZoneInfo

from negotiation.questions.lists import make_time_option
from parley.options import Option
from parley.schedule import Interval, span_days

MAX_DAYS = 10
"""People have to mark each of them."""
_AWAY_FROM = timedelta(hours=12)


def list_free_days(
    title: str, days: Sequence[date], busy: Mapping[str, Sequence[Interval]], zone: ZoneInfo
) -> tuple[Option, ...]:
    """Return the best of these `days`, in their order: the fewest people are away, and then the fewest are busy.

    Args:
        title: The label of each day's meeting.
        busy: When each person who must attend is not free.
    """
    away = {}
    engaged = {}
    for day in days:
        taken = [_measure_overlap(times, span_days(day, day, zone)) for times in busy.values()]
        away[day] = sum(hours >= _AWAY_FROM for hours in taken)
        engaged[day] = sum(map(bool, taken))

    fewest = min(away.values())
    best = sorted((day for day in days if away[day] == fewest), key=engaged.__getitem__)[:MAX_DAYS]
    return tuple(make_time_option(title, span_days(day, day, zone)) for day in sorted(best))


def _measure_overlap(times: Sequence[Interval], span: Interval) -> timedelta:
    overlaps = (min(time.end, span.end) - max(time.start, span.start) for time in times)
    return sum((overlap for overlap in overlaps if overlap > timedelta()), timedelta())
