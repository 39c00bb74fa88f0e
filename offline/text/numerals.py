"""Read the number words up to twelve. Larger numbers are understood only in digits."""

import re

from parley.text.locale import add_folded_keys, join_locales, join_patterns, load_locales

_COUNTS = add_folded_keys({name: value for locale in load_locales() for name, value in locale.numbers.items()})
_NUMBER_WORD = re.compile(
    rf"\b(?!{join_locales(lambda locale: locale.numbers_that_are_words)}\b){join_patterns(_COUNTS)}\b"
)

COUNT = rf"(?:[1-9]\d?|{join_patterns(_COUNTS)})"
"""A regex for a small number, in digits or as a word."""


def parse_count(word: str) -> int | None:
    """Parse digits, or a number word up to twelve. Return None for zero and for any other word."""
    return (int(word) if word.isdecimal() else _COUNTS.get(word.lower())) or None


def digitise_counts(lowered: str) -> str:
    """Replace the number words up to twelve in a lower-case text with digits."""
    return _NUMBER_WORD.sub(lambda match: str(_COUNTS[match[0]]), lowered)
