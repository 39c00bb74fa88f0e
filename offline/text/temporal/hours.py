"""Parse clock times and parts of the day, such as "before 10 am", "18:00-20:30" and "evenings"."""

import re
from collections.abc import Iterator
from functools import cache
from typing import Literal, NamedTuple

from parley.text.locale import (
    MONTH,
    WEEKDAYS,
    date_word,
    day_word,
    join_locales,
    join_patterns,
    load_locales,
)

DAY_MINUTES = 24 * 60
NOON = 12 * 60
_CONTEXT_CHARS = 18  # "Morning" applies to a clock time within this distance.

type Minutes = tuple[int, int]
"""[from, to) since midnight."""


@cache
def hour_word(key: str) -> str:
    """Return a regex for a key of `[hours]`, such as "at" or "noon", in every locale."""
    return join_locales(lambda locale: locale.hours.get(key, ()))


_HOUR = r"(?<![\d.:€£$₹¥])(?:2[0-4]|[01]?\d)"
CLOCK_WORD = rf"(?:[ap]\.m\b\.?|[ap]m\b|{hour_word('clock')}\b)"
CLOCK = rf"{_HOUR}(?:(?:[:.][0-5]\d){{0,2}} ?{CLOCK_WORD}|(?::[0-5]\d){{1,2}})"
"""A regex for an unmistakable clock time: "6 pm", "18:30", "18.30 uhr"."""
ANY_CLOCK = rf"{_HOUR}(?:[:.h][0-5]\d){{0,2}}(?: ?(?:{CLOCK_WORD}|h\b))?(?![\w%]|[.:]\d)"
"""A regex for a possible clock time: "6", "18.30", "18h"."""
PART_OF_DAY = rf"{join_locales(lambda locale: locale.parts_of_day)}s?\b"
_UNIT_WORD = join_locales(lambda locale: (*locale.currencies, *locale.money_slang, *locale.counted))
_UNIT = re.compile(rf" ?(?:%|{_UNIT_WORD})(?!\w)")
"""A unit that makes the preceding number an amount rather than an hour."""


class ClockTime(NamedTuple):
    """A clock time or a span of them, in minutes since midnight.

    Attributes:
        end: Equal to `start` unless it is a span. Above `DAY_MINUTES` if it is on the next day.
        is_certain: Its format or the preceding word shows that it is a time. A bare "9 to 5" may not be one.
        chars: Its [start, end) offsets in the text.
    """

    kind: Literal["span", "before", "after", "at"]
    start: int
    end: int
    is_certain: bool
    chars: tuple[int, int]

    def to_minutes(self, length: int = 60) -> Minutes:
        """Return [from, to) in minutes, perhaps into the next day. A point in time lasts `length` minutes."""
        start = 0 if self.kind == "before" else self.start
        end = {"after": DAY_MINUTES, "at": self.start + length}.get(self.kind, self.end)
        return start, end


def find_clock_times(text: str, earliest: int = 8) -> list[ClockTime]:
    """Find clock times: spans first, then bounds, then points in time.

    Args:
        text: A folded text from which dates have been removed.
        earliest: An ambiguous hour below this is read as p.m., as in "after 6".
    """
    order = ("span", "before", "after", "at")
    return sorted(_scan_clock_times(text, earliest), key=lambda clock: order.index(clock.kind))


def _is_late(text: str) -> bool:
    """Return whether a folded text mentions the evening, so that "at 9" means 21:00."""
    return re.search(rf"{hour_word('late')}\b", text) is not None


def take_parts_of_day(text: str) -> tuple[list[Minutes], str]:
    """Return the hours of words such as "evenings" in a folded text, and the text without those words."""
    found: set[Minutes] = set()
    for part, minutes in _compile_parts_of_day().items():
        text, count = part.subn(" ", text)
        if count:
            found.add(minutes)
    return sorted(found), text


@cache
def _compile_parts_of_day() -> dict[re.Pattern[str], Minutes]:
    """Return one pattern per part of the day, longest first: "early morning" before "morning"."""
    named = [part for locale in load_locales() for part in locale.parts_of_day.items()]
    parts = sorted(named, key=lambda part: -len(part[0]))
    return {re.compile(rf"\b{join_patterns([name])}s?\b"): (round(at * 60), round(to * 60)) for name, (at, to) in parts}


@cache
def _compile_clock_phrase() -> re.Pattern[str]:
    """Compile the regex for a clock time `a`, with an optional leading word and an optional end `b`."""
    leads = "|".join(rf"(?P<{key}>{hour_word(key)})" for key in ("before", "after", "at"))
    to = rf"\s*(?:-|{date_word('to')}|(?(between){date_word('and')}|-))\s*"
    clock = rf"(?:{ANY_CLOCK}|\b{hour_word('noon')}\b)(?!\.? ?{MONTH}\b|\.(?:\)| ?-| \(| {date_word('to')}))"
    leads += rf"|(?P<between>{date_word('between')})|{join_patterns(WEEKDAYS)}s?|{day_word('weekday')}"
    return re.compile(rf"\b(?:(?:{leads})\)? )?(?P<a>{clock})(?:{to}(?P<b>{clock}))?")


def _scan_clock_times(text: str, earliest: int) -> Iterator[ClockTime]:
    """Yield the clock times of a text from left to right. An ambiguous hour below `earliest` is read as p.m."""
    for match in _compile_clock_phrase().finditer(text):
        if match["b"]:
            kind = "span"
        elif match["before"]:
            kind = "before"
        elif match["after"]:
            kind = "after"
        else:
            kind = "at"

        marked = re.search(CLOCK, match[0]) is not None
        is_bare = kind == "at" and not (match["at"] and match["a"][0].isdigit())
        if not marked and (is_bare or _UNIT.match(text, match.end())):
            continue

        start = _parse_clock(match["a"])
        end = _parse_clock(match["b"] or match["a"])
        if _is_ambiguous(match["a"]):
            start += NOON * _is_after_noon(match, earliest)
        if match["b"] and end <= start:
            end += NOON if _is_ambiguous(match["b"]) and end + NOON > start else DAY_MINUTES

        if not marked and kind == "span":
            marked = re.search(rf"\d[.h]\d|(?:1[3-9]|2\d) ?h|{hour_word('noon')}", match[0]) is not None
        is_certain = marked or match.start() < match.start("a")
        chars = (match.start("a"), match.end())
        yield ClockTime(kind, start, end if match["b"] else start, is_certain, chars)


def _is_after_noon(match: re.Match[str], earliest: int) -> bool:
    """Return whether a start without "am" or "pm" is p.m. It is in "9-11 pm", but not in "10 to 2 pm" or "before 7".

    Without other clues, an hour below `earliest` is.
    """
    start = _parse_clock(match["a"])
    if match["b"] and not _is_ambiguous(match["b"]):
        return "p" in match["b"] and start + NOON < _parse_clock(match["b"])
    if start >= NOON or _is_early(match):
        return False
    if match["b"] and not start <= _parse_clock(match["b"]) < NOON:  # "nine to five", "7 to 12"
        return False

    literal = re.search(rf"{hour_word('whole')}|^{date_word('before')} ", match[0])
    return _is_late(match.string) or start < 60 * (6 if literal else earliest)


def _is_early(match: re.Match[str]) -> bool:
    """Return whether a word such as "morning" stands near a clock time."""
    near = match.string[max(0, match.start() - _CONTEXT_CHARS) : match.end() + _CONTEXT_CHARS]
    return re.search(rf"\b{hour_word('early')}\b", near) is not None


def _is_ambiguous(clock: str) -> bool:
    """Return whether a clock time has an hour from 1 to 12, without a leading zero, "am" or "pm"."""
    return re.match(r"(?:[1-9]|1[0-2])(?!\d|.*[ap]\.?m)", clock) is not None


def _parse_clock(clock: str) -> int:
    """Convert a clock time to minutes since midnight. One without digits is noon."""
    numbers = [int(digits) for digits in re.findall(r"\d+", clock)] or [12]
    hour = numbers[0]
    minute = numbers[1] if len(numbers) > 1 else 0
    if (half := re.search(r"\d ?([ap])\.?m", clock)) and hour <= 12:
        hour = hour % 12 + 12 * (half[1] == "p")
    return min(hour * 60 + minute, DAY_MINUTES)
