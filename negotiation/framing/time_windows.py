"""The days a question is about: "in June", "next weekend", "between 5 and 12 June". Pure.

Everything is read as whole local days, [first, after). A time without a year is the next one to come.
"""

from dataclasses import dataclass
from datetime import date, timedelta

from parley.language.temporal.dates import coming_weekday, read_days
from parley.language.temporal.shorthand import written_out

_DAY = timedelta(days=1)
_OPEN = timedelta(days=28)
"""How far "after 5 June" reaches."""


@dataclass(frozen=True)
class DayWindow:
    """Local days, [first, after)."""

    first: date
    after: date

    @property
    def count(self) -> int:
        return (self.after - self.first).days


def read_window(text: str, today: date) -> DayWindow | None:
    """The days a text speaks of, clipped so that none lies before tomorrow (today, if that is all there is).

    None when it names none, or only days that are gone.
    """
    lowered = " ".join(written_out(text, today).split())
    named = read_days(lowered, today, missing_year="next")[0] or [coming_weekday(lowered, today)]
    if len(spans := sorted(filter(None, named))) > 1 and spans[1].first - spans[0].last == _DAY:  # "in May or June"
        named = [spans[0]._replace(last=spans[1].last)]
    for days in filter(None, named):
        last = days.first + _OPEN - _DAY if days.last == date.max else days.last
        if (window := _to_come(days.first, last, today)) is not None:
            return window
    return None


def _to_come(first: date, last: date, today: date) -> DayWindow | None:
    for earliest in (today + _DAY, today):
        if last >= earliest:
            return DayWindow(max(first, earliest), last + _DAY)
    return None
