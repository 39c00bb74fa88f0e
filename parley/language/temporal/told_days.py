"""Words that count from the day they were said on, told later: "yesterday" is the day it was.

What is said once is told for years. Languages without a table `told` are left as they are.
"""

import re
from collections.abc import Mapping
from datetime import date, timedelta
from functools import cache

from parley.language.locale import Locale, full_names, language, locales, one_of
from parley.language.temporal.dates import month_end, read_days

type Parts = Mapping[str, str | None]

_UNITS = ("weekend", "week", "month", "year", "day")
_BEFORE = ("to", "until", "before", "after", "from", "on", "inside", "between", "week_of")
"""Words around dates after which a date needs no "on": "since yesterday" -> "since 29 April 2026"."""

_INSIDE = re.compile(r"[^\W\d_][,;]? $")


def told_later(text: str, said: date) -> str:
    """The text with the days that its words meant when it was said, each in the language of the words."""
    for locale in locales():
        if locale.told:
            text = _words(locale.code).sub(lambda hit, locale=locale: _dated(hit, said, locale), text)
    return text


def _dated(hit: re.Match[str], said: date, locale: Locale) -> str:
    before = hit.string[: hit.start()]
    noun = hit[0][:1].isupper() and _INSIDE.search(before) is not None  # "Guten Morgen" names no day
    found = None if noun else _day_of(hit, said, locale)
    if found is None:
        return hit[0]
    unit, day = found
    on, form = locale.told[unit]
    month = full_names(locale.months)[day.month - 1].capitalize()
    told = form.format(day=day.day, month=month, year=day.year)
    if _ends_in_place(locale.code).search(before):
        return told
    whole = on + told
    return whole[:1].upper() + whole[1:] if hit[0][:1].isupper() else whole


def _day_of(hit: re.Match[str], said: date, locale: Locale) -> tuple[str, date] | None:
    """What kind of time the words name, and the day it begins with."""
    parts = hit.groupdict()
    if parts["same"] or parts["yesterday"] or parts["before"]:
        return "day", said - timedelta(days=0 if parts["same"] else 1 if parts["yesterday"] else 2)
    if parts["ago_span"] or parts["ahead_span"]:
        way = "ago" if parts["ago_span"] else "ahead"
        return _away(parts, way, said, locale)
    unit = next((unit for unit in _UNITS if parts.get(unit)), "day")
    if parts["last"]:
        return _last(parts, unit, said, locale)
    days, _ = read_days(hit[0].lower(), said)
    return (unit, days[0].first) if days else None


def _last(parts: Parts, unit: str, said: date, locale: Locale) -> tuple[str, date]:
    monday = said - timedelta(days=said.weekday())
    if (name := parts["weekday"]) is not None:
        names = [each.split() for each in locale.weekdays]
        weekday = next(number for number, each in enumerate(names) if name.lower() in each)
        return "day", said - timedelta(days=(said.weekday() - weekday) % 7 or 7)
    if unit == "weekend":
        return unit, monday - timedelta(days=2)
    if unit == "week":
        return unit, monday - timedelta(days=7)
    if unit == "month":
        return unit, (said.replace(day=1) - timedelta(days=1)).replace(day=1)
    return unit, date(said.year - 1, 1, 1)


def _away(parts: Parts, way: str, said: date, locale: Locale) -> tuple[str, date] | None:
    """ "two weeks ago", "in three days". The further away, the wider the time that is told."""
    number = (parts[f"{way}_number"] or "1").lower()
    many = int(number) if number.isdigit() else locale.numbers.get(number, 1)
    many = many if way == "ahead" else -many
    unit = next(unit for unit in _UNITS if parts.get(f"{way}_{unit}"))
    if unit in ("day", "week"):
        day = said + timedelta(days=many * (1 if unit == "day" else 7))
        return unit, day if unit == "day" else day - timedelta(days=day.weekday())
    if unit == "year":
        return unit, date(said.year + many, 1, 1)
    first = said.replace(day=1)
    for _ in range(abs(many)):
        first = month_end(first) + timedelta(days=1) if many > 0 else (first - timedelta(days=1)).replace(day=1)
    return "month", first


@cache
def _words(code: str) -> re.Pattern[str]:
    locale = language(code)
    days, past = locale.days, locale.past
    weekday = rf"(?P<weekday>{one_of(name for names in locale.weekdays for name in names.split())})"
    units = "|".join(rf"(?P<{unit}>{one_of(locale.units[unit])})" for unit in _UNITS[:-1])
    which = "|".join(one_of(locale.around[key]) for key in ("this", "next", "coming"))
    forms = (
        rf"(?P<before>{one_of(past['day before yesterday'])})",
        rf"(?P<yesterday>{one_of(past['yesterday'])})",
        rf"(?P<same>{one_of(past['same day'])})",
        *(_span(locale, way) for way in ("ago", "ahead")),
        one_of(days["day after tomorrow"]),
        one_of([*days["today"], *days["tomorrow"]]),
        rf"(?:(?P<last>{one_of(past['last'])})|{which}) (?:{weekday}|{units})",
    )
    free = "".join(rf"(?<!\b{word} )" for word in past["owned"])  # "my last year at school" is no day
    named = rf"(?=\w+ {one_of(name for names in locale.weekdays for name in names.split())})"
    return re.compile(rf"(?<![\w-])(?:{free}|{named})(?:{'|'.join(forms)})(?![\w-])", re.IGNORECASE)


def _span(locale: Locale, way: str) -> str:
    units = "|".join(rf"(?P<{way}_{unit}>{one_of(locale.units[unit])})" for unit in _UNITS if unit != "weekend")
    numbers = one_of(locale.numbers)
    one = "" if way == "ahead" else "?"  # "in a year I read 20 books" counts from no day
    span = rf"(?:an? )?(?:(?P<{way}_number>\d{{1,2}}|{numbers}) ){one}(?:of )?(?:{units})"
    return rf"(?P<{way}_span>{one_of(locale.past[way]).replace('{span}', span)})"


@cache
def _ends_in_place(code: str) -> re.Pattern[str]:
    around = language(code).around
    return re.compile(rf"\b{one_of(form for key in _BEFORE for form in around[key])} $", re.IGNORECASE)
