"""Parse days of the week such as "saturdays", "mon-thu" and "unter der Woche"."""

import re
from functools import cache

from parley.text.locale import WEEKDAYS, date_word, day_word, join_patterns, load_locales


def find_weekdays(text: str) -> frozenset[int]:
    """Return the weekdays in a lower-case text, from 0 (Monday). Ranges and "weekends" are expanded."""
    name, span, groups = _compile_patterns()
    found = {WEEKDAYS[match["day"]] for match in name.finditer(text)}
    for match in span.finditer(text):
        first = WEEKDAYS[match["first"]]
        last = WEEKDAYS[match["last"]]
        found |= {(first + day) % 7 for day in range((last - first) % 7 + 1)}
    for pattern, days in groups:
        if pattern.search(text):
            found |= days
    return frozenset(found)


def take_weekdays(text: str) -> tuple[frozenset[int], str]:
    """Return the weekdays in a lower-case text, and the text without them."""
    name, span, groups = _compile_patterns()
    rest = text
    for pattern in (span, name, *(pattern for pattern, _ in groups)):
        rest = pattern.sub(" ", rest)
    return find_weekdays(text), rest


type _Weekdays = tuple[re.Pattern[str], re.Pattern[str], tuple[tuple[re.Pattern[str], frozenset[int]], ...]]


@cache
def _compile_patterns() -> _Weekdays:
    """Return the patterns for a single weekday, for a range, and for named groups of days."""
    ends = join_patterns(ending for locale in load_locales() for ending in locale.days["plural"])
    name = join_patterns(WEEKDAYS)
    to = rf"\s*(?:-|\b{date_word('to')}\b)\s*"
    return (
        re.compile(rf"\b(?P<day>{name}){ends}?\b"),
        re.compile(rf"\b(?P<first>{name}){ends}?{to}(?P<last>{name}){ends}?\b"),
        (
            (re.compile(rf"\b{day_word('weekday')}\b"), frozenset(range(5))),
            (re.compile(rf"\b{day_word('weekend')}\b"), frozenset((5, 6))),
        ),
    )
