"""Times as people jot them, written out for the readers of dates and hours: "Mo halb neun", "19/02", "KW 10"."""

import re
from collections.abc import Callable, Sequence
from datetime import date, timedelta
from functools import cache

from dateutil.easter import easter

from parley.language.amounts import COUNTED, amounts
from parley.language.locale import MONTH, MONTHS, SHORT_WEEKDAYS, around, language, locales, one_of, rewritten, value_of
from parley.language.numerals import counts_in_digits
from parley.language.temporal.date_forms import ORDINAL
from parley.language.temporal.dates import month_end, read_days
from parley.language.temporal.hours import CLOCK_WORD, clocks_in_digits, compounds_apart
from parley.language.words import folded

_MONTH, _TO = rf"\b{MONTH}\b", rf"\b{around('to')}\b"
_HOUR = r"(?<![\w.:/-])(?:[01]?\d|2[0-3])"
_NO_DATE = rf"(?![\w.:/]| ?-? ?\d|(?: of)? {_MONTH})"
_SLASHED = (
    (rf"\b(\d\d?\.?)(?:/| ?& ?)(?=\d\d?\.? {_MONTH})", r"\1-"),  # "9/10 May" is one weekend
    (r"(?<![\d/])(\d\d?)/(0?[1-9]|[1-3]\d)\b(?!/)", r"\1/\2/"),
)
_IN_A_TIME: Sequence[tuple[str, str | Callable[[re.Match[str]], str]]] = (  # where a number can be nothing else
    (r"(?<![\d.])(\d\d?\.(?:[1-9]|0[1-46-9]))(?![\d.])", r"\1."),  # "14.3"
    (r"\b(\d\d?) ?h(\d\d)?\b", lambda hit: f"{hit[1]:0>2}:{hit[2] or '00'}"),
    (rf"({_HOUR})\.([03]0|[14]5)\b(?!\.)", r"\1:\2"),
    (rf"(\d\S* {_MONTH},? {_HOUR} ?- ?\d\d?)$", r"\1:00"),  # "5 March 10-12"
    (rf"({_MONTH} \d\w*(?:-\d+)?)|({_HOUR} ?(?:-|{_TO}) ?\d\d?)$", lambda hit: hit[1] or f"{hit[2]}:00"),
)
_BARE_HOUR = rf"{_HOUR}{_NO_DATE}(?! ?(?:{CLOCK_WORD}|{_TO})|{COUNTED.pattern})"


def written_out(text: str, today: date) -> str:
    """Folded, and partly in English."""
    plain = rewritten(compounds_apart(clocks_in_digits(folded(text))), "times")
    for written, meant in _SLASHED:
        plain = re.sub(written, meant, plain)
    plain = re.sub(rf"\b(?:(second half)|by end) of (?:({_MONTH})|the month)", lambda hit: _to_end(hit, today), plain)
    return plain.replace("week after next", f"week of {today + timedelta(weeks=2)}")


def time_written_out(label: str, today: date) -> str:
    """Of words that are known to name a time: "so" is Sunday there, "11" an hour, "the 14th" the next one.

    Holidays are days only here: elsewhere "New Year's Eve" is as often what a meeting is about.
    """
    days, plain = language("en").weekdays, written_out(label, today)
    plain = re.sub(rf"\b{one_of(_holidays())}\b", lambda hit: str(_next_holiday(hit[0], today)), plain)
    plain = re.sub(rf"\b({one_of(SHORT_WEEKDAYS)})\b\.?", lambda hit: days[SHORT_WEEKDAYS[hit[1]]][:3], plain)
    if not re.search(rf"{_MONTH}|\d[./]\d", plain):
        plain = re.sub(rf"\b(\d\d?){ORDINAL}(?!\w)", lambda hit: _next_day(int(hit[1]), today), plain)
    for written, meant in _IN_A_TIME:
        plain = re.sub(written, meant, plain)
    return re.sub(_BARE_HOUR, lambda hit: _as_an_hour(hit, today), plain)


def _as_an_hour(number: re.Match[str], today: date) -> str:
    """Unless the days, or an amount, are read from it: "2 nights from 5 June", "between 3 and 9 May"."""
    text, hour = number.string, f"{number[0]}:00"
    timed = text[: number.start()] + hour + text[number.end() :]
    same = read_days(text, today)[0] == read_days(timed, today)[0] and amounts(text) == amounts(timed)
    return hour if same else number[0]


def minutes_of(text: str) -> int | None:
    """How long something is said to take: "an hour and a half", "2h30", "zwei Stunden"."""
    plain = counts_in_digits(rewritten(folded(text.replace("½", " and a half")), "durations"))
    plain = re.sub(r"(?<=\d) +and a half", ".5", plain)
    if both := re.search(r"\b(\d) ?h(?:ours?|rs?)? ?([1-5]\d)(?!\d)", plain):
        return 60 * int(both[1]) + int(both[2])
    return next((round(each.value * 60) for each in amounts(plain) if each.unit == "hours"), None) or None


@cache
def _holidays() -> dict[str, int | tuple[int, int]]:
    return {name: when for locale in locales() for name, when in locale.holidays.items()}


def _next_holiday(name: str, today: date) -> date:
    when, years = value_of(_holidays(), name), (today.year, today.year + 1)
    days = (easter(year) + timedelta(days=when) if isinstance(when, int) else date(year, *when) for year in years)
    return next(day for day in days if day >= today)


def _to_end(hit: re.Match[str], today: date) -> str:
    month = MONTHS[hit[2]] if hit[2] else today.month
    middle = date(today.year + (month < today.month), month, 16)
    return f"{middle if hit[1] else today} to {month_end(middle)}"


def _next_day(day: int, today: date) -> str:
    return f"{day}.{today.month if day >= today.day else today.month % 12 + 1}."
