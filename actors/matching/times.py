"""When something is, as people name it: "saturdays", "12-19 June", "before 10 am" (pure).

A `TimePattern` says when; `within` gives its stretches inside a span, in the person's time zone. Relative words
("next weekend") count from the day they were said.
"""

import re
from collections.abc import Iterator
from datetime import date, datetime, time
from functools import lru_cache
from typing import NamedTuple
from zoneinfo import ZoneInfo

from actors.matching.words import vocabulary
from parley.language.temporal.dates import Days, read_days
from parley.language.temporal.hours import DAY_MINUTES, compounds_apart, hours_in, without_hours
from parley.language.temporal.weekdays import weekdays_in, without_weekdays
from parley.language.words import folded

type Stretch = tuple[datetime, datetime]

LONGEST = 400
"""Days that are looked at one by one. What takes longer than a year is nobody's appointment."""


class TimePattern(NamedTuple):
    """Days and minutes of the day; what is empty is not restricted."""

    weekdays: frozenset[int] = frozenset()
    dates: tuple[Days, ...] = ()
    minutes: tuple[int, int] | None = None  # [from, to) since midnight

    @property
    def dated(self) -> bool:
        return bool(self.dates)

    def within(self, start: datetime, end: datetime, zone: ZoneInfo) -> Iterator[Stretch]:
        """The pattern's stretches inside [start, end), in order; of very long spans only the first `LONGEST` days."""
        opening, closing = self.minutes or (0, DAY_MINUTES)
        for day in self._days(local_date(start, zone), local_date(end, zone)):
            midnight = datetime.combine(day, time(), zone)
            begin = max(start, at_minute(midnight, opening))
            finish = min(end, at_minute(midnight, closing))
            if begin < finish:
                yield begin, finish

    def _days(self, start: date, end: date) -> Iterator[date]:
        """The pattern's days from `start` to `end`, both included."""
        spans = [(max(first, start).toordinal(), min(last, end).toordinal()) for first, last in self.dates]
        spans = spans if self.dates else [(start.toordinal(), end.toordinal())]
        for number in sorted({day for first, last in spans for day in range(first, last + 1)[:LONGEST]}):
            if not self.weekdays or (number + 6) % 7 in self.weekdays:
                yield date.fromordinal(number)


def local_date(at: datetime, zone: ZoneInfo) -> date:
    """The day it is there then; at the ends of the calendar, where no zone's clock reaches, as written."""
    try:
        return at.astimezone(zone).date()
    except OverflowError:
        return at.date()


def at_minute(midnight: datetime, minute: int) -> datetime:
    """The wall-clock minute of that local day; 1440 is the next midnight, and the last day there is has none."""
    day = date.fromordinal(min(midnight.toordinal() + minute // DAY_MINUTES, date.max.toordinal()))
    return datetime.combine(day, time(minute % DAY_MINUTES // 60, minute % 60), midnight.tzinfo)


def patterns(text: str, said: date) -> tuple[TimePattern, ...]:
    """The times a phrase names, one of which has to hold; empty when it names none that can be read."""
    return _patterns(_plain(text), said)


def _plain(text: str) -> str:
    return compounds_apart(" ".join(folded(text).split()))


@lru_cache(maxsize=20_000)
def _patterns(text: str, said: date) -> tuple[TimePattern, ...]:
    dates, rest = read_days(text, said)
    weekdays, hours = weekdays_in(rest), hours_in(rest)
    if not dates and not weekdays and not hours:
        return ()
    return tuple(TimePattern(weekdays, tuple(sorted(dates)), each) for each in hours or [None])


def only_time(text: str, said: date) -> bool:
    """Whether the phrase is about a time and nothing else: "saturday mornings", not "saturday markets"."""
    if not patterns(text, said):
        return False
    rest = without_hours(without_weekdays(read_days(_plain(text), said)[1]))
    return not set(re.findall(r"[a-z]+", rest)) - _FRAME


_FRAME = vocabulary("around times")
