"""Recognise the labels under which people describe themselves on a form, such as "Allergies" or "My hobbies"."""

import re
from typing import Literal

from parley.text.words import split_words

type FormField = Literal[
    "allergies",
    "diet",
    "avoided_foods",
    "access",
    "limits",
    "budget",
    "capacity",
    "unavailable",
    "available",
    "dislikes",
    "likes",
    "skills",
]

_NAMES: dict[FormField, str] = {
    "allergies": "(?:food )?(?:allerg(?:y|ies)|intolerances?)|allergies (?:and |or )?intolerances|allergic to",
    "diet": "diet|(?:dietary|food) (?:needs|requirements|restrictions)|dietary",
    "avoided_foods": "foods? (?:to|i) avoid|(?:i )?(?:don't|can't|cannot) eat",
    "access": "accessibility|access(?:ibility)? (?:needs|requirements)|mobility",
    "limits": "deal ?breakers?|hard limits?",
    "budget": "budget|price limit",
    "capacity": "capacity",
    "unavailable": "unavailable|not available|busy",
    "available": "available|availability",
    "dislikes": "dislikes|hates|pet peeves|(?:things )?i (?:dislike|hate)",
    "likes": r"likes|loves|(?:things )?i (?:like|love|enjoy)|favou?rites?(?: \w+)?|hobby|hobbies|interests",
    "skills": "skills|strengths|good at|languages|expertise",
}
_LABELS: dict[FormField, re.Pattern[str]] = {
    field: re.compile(f"(?:what is )?(?:my |your |any )?(?:{names})") for field, names in _NAMES.items()
}


def find_field(label: str) -> FormField | None:
    """Return the field that a label or a heading names, or None if it names no known one."""
    words = " ".join(split_words(label))
    return next((field for field, pattern in _LABELS.items() if pattern.fullmatch(words)), None)


def is_field(label: str) -> bool:
    """Check whether a label or a heading names a known field."""
    return find_field(label) is not None
