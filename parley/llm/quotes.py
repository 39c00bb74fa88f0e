"""Find the words that an LLM quotes, whatever it did to their case, accents, punctuation and emphasis."""

import re
from collections.abc import Mapping, Sequence
from functools import lru_cache
from typing import NamedTuple

from parley.text.credentials import SECRET_MARK
from parley.text.encoded import DATA_MARK
from parley.text.words import fold_text

_OMISSION = re.compile(rf"…|\. ?\. ?\.|{re.escape(SECRET_MARK)}|{re.escape(DATA_MARK)}")
_BORDER = r"(?!(?<=[a-z])[a-z]|(?<=\d)\d)"
_MAX_OMITTED_CHARS = 300


class QuoteMatch(NamedTuple):
    """The characters [start, end) of the text with the index `source`."""

    source: int
    start: int
    end: int


def find_quote(quote: str, texts: Sequence[str]) -> list[QuoteMatch]:
    """Return where a quote occurs: exact matches first, then the shortest. A match includes what an ellipsis omits."""
    if not quote.strip():
        return []

    # A request has hundreds of texts, and the patterns are slow. Only a text with the quote's letters can match.
    quote = quote.strip()
    opening = _join_letters(_OMISSION.split(_fold_letters(quote))[0])
    candidates = {index: text for index, text in enumerate(texts) if opening in _join_letters(text)}
    folded = {index: _fold_letters(text) for index, text in candidates.items()}

    exact = _search(rf"(?<!\w){re.escape(quote)}(?!\w)", candidates)
    loose = _search(_build_loose_pattern(_fold_letters(quote)), folded)
    return exact + sorted(loose, key=lambda match: match.end - match.start)


def copy_quote(quote: str, text: str) -> str:
    """Return a quote as the text has it. Raises ValueError, worded for the LLM, if it is not there."""
    matches = find_quote(quote, [text])
    if not matches:
        raise ValueError(f"{quote!r} is not in the text; copy it word for word")
    _, start, end = matches[0]
    if quote.strip() != text[start:end]:  # Keep a sign that both have at an edge, as in "€30" and "8%".
        start -= not quote[0].isalnum() and text[:start].endswith(quote[0])
        end += not quote[-1].isalnum() and text[end:].startswith(quote[-1])
    return text[start:end]


def _search(pattern: str, texts: Mapping[int, str]) -> list[QuoteMatch]:
    """Return all matches of a regular expression in texts that are given by index, including overlapping ones."""
    overlapping = re.compile(f"(?=({pattern}))", re.DOTALL)
    matches: list[QuoteMatch] = []
    for index, text in texts.items():
        matches += (QuoteMatch(index, *match.span(1)) for match in overlapping.finditer(text))
    return matches


def _build_loose_pattern(quote: str) -> str:
    """Build a regular expression for a quote's letters and digits, with a gap for each ellipsis or mask.

    Only Latin words must be whole, because some scripts have no spaces.
    """
    spellings = [r"[\W_]*+".join(filter(str.isalnum, part)) for part in _OMISSION.split(quote)]
    parts = [f"{_BORDER}{letters}{_BORDER}" for letters in spellings if letters]
    first, *rest = parts or [re.escape(quote)]
    gap = ".*?" if DATA_MARK in quote else f".{{0,{_MAX_OMITTED_CHARS}}}?"
    return first + "".join(f"(?>{gap}{part})" for part in rest)


@lru_cache(maxsize=512)  # Each quote of an answer is looked for in the same texts.
def _join_letters(text: str) -> str:
    """Return only the letters and digits of a text, without case and accents."""
    return "".join(filter(str.isalnum, _fold_letters(text)))


def _fold_letters(text: str) -> str:
    """Remove case and accents, and keep each character's position."""
    if text.isascii():
        return text.lower()
    folded = {ord(character): fold_text(character) for character in set(text)}
    return text.translate({code: plain for code, plain in folded.items() if len(plain) == 1})
