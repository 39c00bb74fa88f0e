# ruff: noqa: RUF001  long patterns with typographic punctuation
"""Split text into sentences. All results are character offsets into the unchanged text.

This splitter knows abbreviations, and may be improved. That of `parley.text.quotation` may not: journals depend on it.
"""

import re
from array import array
from bisect import bisect_left
from itertools import accumulate

from parley.text.locale import join_locales, join_month_prefixes, load_locales
from parley.text.quotation import NON_LATIN_END

QUESTION_MARKS = ("?", "\uff1f", "\u061f")
"""The Latin, full-width and Arabic one."""

_NON_ASCII = re.compile(r"[^\x00-\x7f]")

_ABBREVIATION = re.compile(rf"(?:\b(?:{join_locales(lambda locale: locale.abbreviations)}|[A-Z])|\d)\.$", re.IGNORECASE)
_MONTH_AFTER_ORDINAL = re.compile(join_month_prefixes(locale for locale in load_locales() if locale.dotted_ordinals))
_NUMBERED = re.compile(r"\bno\. +\d", re.IGNORECASE)  # "No. 12"; any other "no." is an answer
_SENTENCE_END = re.compile(
    r"(?<![.!?…])[.!?…]++[\"'”’)\]*_]*+(?=\s)|\n(?=\s*[-•])|(?<=\S)\s*[\U0001F300-\U0001FAFF\u2600-\u27BF\uFE0F]{1,32}+(?=\s+[A-Z])"
    rf"|{NON_LATIN_END.pattern}"
)


def split_sentences(text: str, start: int, end: int) -> list[tuple[int, int]]:
    """Return the trimmed sentences of `text[start:end]` as [start, end) offsets into `text`."""
    found: list[tuple[int, int]] = []
    begin = start
    for mark in _SENTENCE_END.finditer(text, start, end):
        if not _ends_sentence(text, mark, end):
            continue
        _append_trimmed(found, text, begin, mark.end())
        begin = mark.end()
    _append_trimmed(found, text, begin, end)
    return found


def _ends_sentence(text: str, mark: re.Match[str], end: int) -> bool:
    """Return whether a punctuation mark ends a sentence, unlike the dot of an abbreviation, ordinal or date."""
    before = text[max(0, mark.start() - 8) : mark.start() + 1]
    after = text[mark.end() : min(end, mark.end() + 12)].lstrip()
    if _NUMBERED.match(text, max(0, mark.start() - 2), end):
        return False

    # Some people write all in lower case, so that alone does not continue a sentence.
    if mark[0][0] in ".…" and after[:1].islower() and not re.match(r"i\b", after):
        return not (mark[0].startswith(("..", "…")) or _ABBREVIATION.search(before))
    if mark[0] != ".":
        return True

    if before.lower().endswith(("a.m.", "p.m.", "etc.")):  # These abbreviations often end a sentence too.
        return after[:1].isupper()
    if before[-2:-1].isdecimal():  # "am 3. Mai", but "I pay up to 30. More is too much."
        return not (after[:1].isdigit() or _MONTH_AFTER_ORDINAL.match(after))
    return not _ABBREVIATION.search(before)


def _append_trimmed(found: list[tuple[int, int]], text: str, start: int, end: int) -> None:
    """Append the span [start, end) without its surrounding white space, unless it is blank."""
    while start < end and text[start].isspace():
        start += 1
    while end > start and text[end - 1].isspace():
        end -= 1
    if start < end:
        found.append((start, end))


class ByteOffsets:
    """Maps a text's character offsets to UTF-8 byte offsets: `ByteOffsets("äb")[1] == 2`."""

    def __init__(self, text: str) -> None:
        wide = () if text.isascii() else _NON_ASCII.finditer(text)
        self._positions = array("q", (match.start() for match in wide))
        extra_bytes = (len(text[position].encode(errors="surrogatepass")) - 1 for position in self._positions)
        self._extra_bytes = array("q", accumulate(extra_bytes, initial=0))

    def __getitem__(self, char: int) -> int:
        """Return the UTF-8 byte offset of a character offset."""
        return char + self._extra_bytes[bisect_left(self._positions, char)]


def has_question_mark(text: str) -> bool:
    """Return whether a text has a Latin, full-width or Arabic question mark."""
    return any(mark in text for mark in QUESTION_MARKS)
