"""Notice days and months in a question, so that the first search can raise what was written then.

That is only a hint. To search within a period, or for "last spring", the LLM gives the days to its search tool.
"""

import re
from calendar import monthrange
from contextlib import suppress
from datetime import date

from parley.schedule import DateRange
from parley.text.locale import MONTH, MONTHS, UNAMBIGUOUS_MONTH, WEEKDAY, join_locales, load_locales
from parley.text.words import ISO_DAY

_TIME_WORD = re.compile(
    rf"\b(?:\d{{4}}|\d{{1,2}}[:.]\d{{2}}|{UNAMBIGUOUS_MONTH}|{WEEKDAY}"
    rf"|{join_locales(lambda locale: locale.time_words)})\b"
)

_DAY = rf"\d\d?(?:{join_locales(lambda locale: locale.ordinal_endings)})?\b"
_DATE = re.compile(
    rf"\b(?P<lead>(?:in|of|from|to|and|between|early|mid|late)[ -])?(?:(?P<day_before>{_DAY})\.? (?:of )?)?"
    rf"(?P<month>{MONTH})\b(?: (?P<day_after>{_DAY}))?(?:,? (?P<year>\d{{4}})\b)?"
)
_RANGE_WORDS = ("to", "until", "through", "and", "-")
_THIRDS = {"early": (1, 10), "mid": (10, 20), "late": (20, 31)}


def names_time(text: str) -> bool:
    """Return whether a text has a word that may answer "when?"."""
    return _TIME_WORD.search(text.lower()) is not None  # IGNORECASE takes three times as long.


def find_periods(question: str, today: date) -> list[DateRange]:
    """Return the days and months that a question names, each in the latest year that fits.

    During January, "in January" may mean last year's too.
    """
    periods: list[DateRange] = []
    for day in ISO_DAY.findall(question):
        with suppress(ValueError):  # a number that only looks like a date
            periods.append(DateRange(date.fromisoformat(day), date.fromisoformat(day)))

    matches = list(filter(_is_date, _DATE.finditer(question.lower())))
    years = [int(match["year"]) for match in matches if match["year"]]
    for match in matches:
        with suppress(ValueError):  # "31 June"
            periods += _list_periods(match, years[0] if years else None, today)

    if len(matches) == 2 and periods:
        link = question.lower()[matches[0].end() : matches[1].start()] + (matches[1]["lead"] or "")
        if link.strip() in _RANGE_WORDS:  # "from March to June"
            return [DateRange(min(periods).first, max(periods).last)]
    return periods


def _is_date(match: re.Match[str]) -> bool:
    """Return whether a month's name is meant as one, unlike in "May I?" and "Where is Jan?"."""
    is_word = any(match["month"] in locale.months_that_are_words for locale in load_locales())
    is_bare = match[0] == match["month"]
    return not (is_bare and (is_word or len(match["month"]) <= 3))


def _list_periods(match: re.Match[str], named_year: int | None, today: date) -> list[DateRange]:
    """Return what a match of `_DATE` may mean, given any year that its question names. Raises ValueError."""
    if year := int(match["year"] or named_year or 0):
        return [_place_in_year(match, year)]

    period = _place_in_year(match, today.year)
    if period.last <= today:
        return [period]
    last_year = _place_in_year(match, today.year - 1)
    return [period, last_year] if period.first <= today else [last_year]


def _place_in_year(match: re.Match[str], year: int) -> DateRange:
    """Return the days of a match of `_DATE` in a year. Raises ValueError if there are none."""
    month = MONTHS[match["month"]]
    if written := match["day_before"] or match["day_after"]:
        day = date(year, month, int("".join(filter(str.isdecimal, written))))
        return DateRange(day, day)

    first, last = _THIRDS.get((match["lead"] or "").strip(" -"), (1, 31))
    _, length = monthrange(year, month)
    return DateRange(date(year, month, first), date(year, month, min(last, length)))
