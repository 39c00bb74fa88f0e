# ruff: noqa: E501  one label per line
"""Read a field of a written form, such as "Allergies: nuts, eggs". Its label, or its list's heading, selects the reader."""

import re
from dataclasses import replace

from ingestion.extraction.offline.predicates import BUSY, DISLIKE, FREE, LIKE, SKILLED, read_sentence
from ingestion.extraction.offline.values import (
    ExtractionContext,
    Finding,
    Reader,
    join_readings,
    read_allergies,
    read_budget,
    read_capacity,
    read_conditions,
    read_excluded_foods,
    read_known_foods,
    read_limits,
)
from parley.text.words import split_words


def _read_restriction(text: str, context: ExtractionContext) -> list[Finding]:
    """Read "vegan", "nut allergy" or "no pork"."""
    return (
        read_conditions(text, context)
        or read_sentence(f"I have {text}" if text.endswith("allergy") else f"I am {text}", context)
        or (read_known_foods(text[3:], context) if text.lower().startswith("no ") else [])
    )


def _read_allergy(text: str, context: ExtractionContext) -> list[Finding]:
    return _read_restriction(text, context) or read_allergies(text, context)


_TABLE: list[tuple[str, Reader]] = [
    ("(?:food )?(?:allerg(?:y|ies)|intolerances?)|allergies (?:and |or )?intolerances|allergic to", _read_allergy),
    ("diet|(?:dietary|food) (?:needs|requirements|restrictions)|dietary", _read_restriction),
    ("foods? (?:to|i) avoid|(?:i )?(?:don't|can't|cannot) eat", read_excluded_foods),
    ("accessibility|access(?:ibility)? (?:needs|requirements)|mobility", read_conditions),
    ("deal ?breakers?|hard limits?", read_limits),
    ("budget|price limit", read_budget),
    ("capacity", read_capacity),
    ("unavailable|not available|busy", BUSY),
    ("available|availability", FREE),
    ("dislikes|hates|pet peeves|(?:things )?i (?:dislike|hate)", DISLIKE),
    (r"likes|loves|(?:things )?i (?:like|love|enjoy)|favou?rites?(?: \w+)?|hobby|hobbies|interests", LIKE),
    ("skills|strengths|good at|languages|expertise", SKILLED),
]
_LABELS = [(re.compile(f"(?:what is )?(?:my |your |any )?(?:{pattern})"), reader) for pattern, reader in _TABLE]


def is_field(label: str) -> bool:
    """Check whether a label or a heading names a known field."""
    return _find_reader(label) is not None


def read_field(label: str, text: str, context: ExtractionContext) -> list[Finding]:
    """Read a field's `text`: a list, or a whole sentence. Return nothing unless the label and every part are known."""
    if (reader := _find_reader(label)) is None:
        return []
    if findings := read_sentence(text, context):
        return findings
    context, text = replace(context, clause=f"{label} {text}", is_form=True), text.rstrip(".")
    if reader is read_budget:
        return read_sentence(f"My budget is {text}", context)
    if reader in (BUSY, FREE):
        return reader(text, context)
    return join_readings([reader(part, context) for part in re.split("[,;] (?:and )?", text)])


def _find_reader(label: str) -> Reader | None:
    words = " ".join(split_words(label))
    return next((reader for pattern, reader in _LABELS if pattern.fullmatch(words)), None)
