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
from parley.language.words import folded, words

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

    def touches(self, rule: "TimePattern") -> bool:
        """Whether it has a weekday and an hour in common with a rule that holds every week."""
        if rule.dated or (self.weekdays and rule.weekdays and not self.weekdays & rule.weekdays):
            return False
        first, second = self.minutes or (0, DAY_MINUTES), rule.minutes or (0, DAY_MINUTES)
        return max(first[0], second[0]) < min(first[1], second[1])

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


def within_its_hours(days: tuple[TimePattern, ...], sentence: str, said: date) -> tuple[TimePattern, ...]:
    """A day that was taken from "yoga on Mondays, 7 to 8 am" has those hours, where the sentence names no other day."""
    whole = patterns(sentence, said)
    if len(days) != 1 or len(whole) != 1 or days[0].minutes or whole[0]._replace(minutes=None) != days[0]:
        return days
    one_day = len(days[0].weekdays) < 2 and all(each.first == each.last for each in days[0].dates)
    return whole if one_day and _FROM_TO.search(_plain(sentence)) and whole[0].minutes else days


def is_incidental(when: str, sentence: str, said: date) -> bool:
    """Whether a time that was read as an absence is rather one that a story passes: no ground for a veto.

    So is "14:30" or "that evening" without a day, and a month, unless the sentence refuses or repeats something.
    """
    times, told = patterns(when, said), words(sentence)
    wide = all(not each.weekdays and all((b - a).days > _WEEKS for a, b in each.dates) for each in times)
    meant = any(word.endswith("n't") or word in _MEANT for word in told)
    return wide and not meant and len(told) > len(words(when)) + 4


_FROM_TO = re.compile(r"\d ?(?:-|to|bis|till|until) ?[\d:.]+ ?(?:[ap]m|uhr)\b|\d\d:\d\d ?(?:-|to|bis) ?\d\d:\d\d")
_WEEKS = 26  # days
_MEANT = vocabulary("weekly") | vocabulary("absent")
_FRAME = vocabulary("around times")
