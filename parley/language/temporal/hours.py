"""Clock times and parts of the day as people write them: "before 10 am", "18:00-20:30", "nach 18 Uhr", "evenings"."""

import re
from functools import cache

from parley.language.locale import MONTH, WEEKDAYS, locales, one_of, value_of

DAY_MINUTES = 24 * 60

type Minutes = tuple[int, int]
"""[from, to) since midnight."""


def hours_in(text: str) -> list[Minutes]:
    """The times of day a text names, in order. A clock time outdoes a word for the part it is in. `text` folded."""
    if (clocked := _clocked(text)) is not None:
        return [clocked]
    found: set[Minutes] = set()
    rest = text
    for part in _parts():
        for hit in part.finditer(rest):
            opening, closing = value_of(_hours(), hit["part"])
            found.add((round(opening * 60), round(closing * 60)))
        rest = part.sub(" ", rest)
    return sorted(found)


def without_hours(text: str) -> str:
    """The text without clock times and parts of the day."""
    for part in _parts():
        text = part.sub(" ", text)
    return re.sub(_clock(), " ", text)


def compounds_apart(text: str) -> str:
    """ "samstagabends" -> "samstag abends"."""
    return _compound().sub(r"\1 ", text)


@cache
def _hours() -> dict[str, tuple[float, float]]:
    return {name: hours for locale in locales() for name, hours in locale.parts_of_day.items()}


@cache
def _parts() -> tuple[re.Pattern[str], ...]:
    """One pattern a part, the longest first: "early morning" before "morning"."""
    return tuple(re.compile(rf"\b(?P<part>{one_of([name])})s?\b") for name in sorted(_hours(), key=len, reverse=True))


@cache
def _compound() -> re.Pattern[str]:
    parts = one_of(name for name in _hours() if name.isalpha())
    return re.compile(rf"\b({one_of(name for name in WEEKDAYS if len(name) > 5)})(?={parts}s?\b)")


def _said(key: str) -> str:
    return one_of(form for locale in locales() for form in locale.hours.get(key, ()))


@cache
def _clock() -> str:
    return rf"(\d{{1,2}})(?:[:.h](\d{{2}}))?\s*(a\.?m\.?|p\.?m\.?|{_said('clock')})?"


@cache
def _between() -> re.Pattern[str]:
    to = rf"\s*(?:-|{one_of(form for each in locales() for key in ('to', 'and') for form in each.around[key])})\s*"
    return re.compile(rf"{_clock()}{to}{_clock()}(?!\w)")


@cache
def _bounds() -> tuple[tuple[re.Pattern[str], re.Pattern[str], bool], ...]:
    """A clock time, or noon, after a word that makes it an end or a beginning."""
    return tuple(
        (
            re.compile(rf"\b{_said(key)} {_clock()}(?![\w]|\.\d|\s*{MONTH}\b)"),
            re.compile(rf"\b{_said(key)} {_said('noon')}\b"),
            key == "before",
        )
        for key in ("before", "after")
    )


@cache
def _at() -> re.Pattern[str]:
    return re.compile(
        rf"\b{_said('at')} {_clock()}(?!\w)|\b(\d{{1,2}}):(\d{{2}})\b|\b(\d{{1,2}}) ?([ap])\.?m\b"
        rf"|\b(\d{{1,2}}) ?{_said('whole')}\b"
    )


def _clocked(text: str) -> Minutes | None:
    between = _between().search(text)
    if between and (between[2] or between[3] or between[5] or between[6]):
        closing = _minute(between[4], between[5], between[6])
        opening = _minute(between[1], between[2], between[3] or (between[6] if _same_half(between) else None))
        return (opening, closing) if opening < closing else None
    for clock, noon, is_end in _bounds():
        if (found := clock.search(text)) and (found[2] or found[3] or int(found[1]) <= 23):
            minute = _minute(found[1], found[2], found[3])
            return (0, minute) if is_end else (minute, DAY_MINUTES)
        if noon.search(text):
            return (0, DAY_MINUTES // 2) if is_end else (DAY_MINUTES // 2, DAY_MINUTES)
    return _one_hour(text)


def _one_hour(text: str) -> Minutes | None:
    """ "at 6", "18:30", "6 pm": the hour that begins then."""
    found = _at().search(text)
    if found is None:
        return None
    if found[1]:
        minute = _minute(found[1], found[2], found[3])
    elif found[4]:
        minute = _minute(found[4], found[5], None)
    else:
        minute = _minute(found[6] or found[8], None, f"{found[7]}m" if found[7] else None)
    return (minute, min(minute + 60, DAY_MINUTES))


def _same_half(found: re.Match[str]) -> bool:
    """ "9-11 pm" is in the evening, "10 to 2 pm" is not."""
    return int(found[1]) < int(found[4])


def _minute(hour: str, minutes: str | None, half: str | None) -> int:
    value = int(hour) % 24 * 60 + int(minutes or 0) if int(hour) != 24 else DAY_MINUTES
    if half and half.startswith("p") and int(hour) < 12:
        value += 12 * 60
    if half and half.startswith("a") and int(hour) == 12:
        value -= 12 * 60
    return min(value, DAY_MINUTES)
