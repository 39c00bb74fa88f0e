"""The hours somebody says they have for tasks: "I can spare 4 hours", "Ich habe höchstens 5 Stunden Zeit" (pure)."""

import re

from parley.language.locale import in_any
from parley.language.numerals import count_of
from parley.language.words import folded

_NUMBER = in_any(lambda locale: locale.numbers)
_HEDGES = (
    r"(?:(?:only|just|about|around|maybe|roughly|up to|at most|no more than|max\w*\.?|a maximum of|"
    r"nur|etwa|bis zu|hochstens|dafur|pro woche) )*"
)
_HOURS = rf"{_HEDGES}(?P<number>\d{{1,3}}(?:[.,]\d)?|{_NUMBER}) ?(?:hours?|hrs?|h|stunden?|std)\b"
_GIVE = r"(?:spare|give|offer|do|help|help for|put in|commit|contribute|manage|work|take on|volunteer)"
_A_WEEK = r"(?: (?:a|per|this|each|pro|die|in der) (?:week|month|woche|monat)|/week)?"
_SPARE = r"(?:to spare|free|available|at most|max|tops|in all|in total|(?:for|to|on) (?:this|that|it|the|tasks|help))"
_UBRIG = r"(?:dafur )?(?:zeit|ubrig|helfen|ubernehmen|erubrigen)"
_FOR_TASKS = rf"{_A_WEEK}(?:\s*(?:$|[.,;!])| {_SPARE}\b)"
_FORMS = tuple(
    re.compile(form)
    for form in (
        rf"\bi {_HEDGES}(?:have|can {_HEDGES}{_GIVE}|(?:can ?not|can't) {_GIVE} more than) {_HOURS}{_FOR_TASKS}",
        rf"^\W*(?:my )?(?:availability|capacity|kapazitat|verfugbarkeit)(?: ?:| is) {_HOURS}",
        rf"\b(?:ich (?:habe?|kann)|(?:habe?|kann) ich) {_HOURS}{_A_WEEK} {_UBRIG}",
    )
)


def spare_hours(sentence: str) -> float | None:
    """None also for hours of something else: a drive, sleep. "A week" is not multiplied: a room knows no period."""
    for form in _FORMS:
        if found := form.search(folded(sentence)):
            return float(count_of(found["number"]) or found["number"].replace(",", "."))
    return None
