"""Join PDF lines into paragraphs and undo hyphenation."""

import re
from collections.abc import Container, Iterable, Sequence
from itertools import pairwise
from statistics import median

from ingestion.parsers.pdf.layout import Block, TextColumn, is_line_full
from ingestion.parsers.pdf.runs import LIST_MARKER, WordGroup

_HYPHEN = re.compile(r"(?P<head>[^\W\d_][\w'\u2019]*(?:-[\w'\u2019]+)*)[-\u2010\u2011]$")
_TAIL = re.compile(r"[^\W_][\w'\u2019]*")
_WORD = re.compile(r"[^\W_][\w'\u2019]*(?:[-\u2010\u2011][\w'\u2019]+)*")
_LIST_ITEM = re.compile(rf"{LIST_MARKER.pattern}\s")
_LABELLED = re.compile(r"[A-Z][\w'-]*(?: [\w'-]+){0,2}: \S")
_HYPHENS = ("-", "\u2010", "\u2011")
_ENDS = tuple(".!?:;…")
_CLOSING = "\"'\u201d\u2019\u00bb)]"
_MIN_SENTENCE_WORDS = 4  # A column of shorter lines is a list.
_SUFFIXES = frozenset(
    {"ing", "ings", "er", "ers", "ed", "ly", "ness", "est", "en", "es", "tion", "tions", "sion", "ment", "ments"}
    | {"able", "ible", "ful", "less", "ity", "al", "ous"}
)
_CONJUNCTIONS = frozenset({"und", "oder", "bzw", "and", "or", "y", "e", "et", "ou", "o", "u"})
_COMPOUND_PREFIXES = frozenset(
    {"well", "self", "high", "low", "long", "short", "full", "half", "cross", "old", "new", "hard", "left", "right"}
    | {"good", "real", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "twenty", "thirty"}
    | {"forty", "fifty", "sixty", "seventy", "eighty", "ninety"}
)


def build_vocabulary(blocks: Iterable[Block]) -> set[str]:
    """Collect the lower-case words that are not split across lines, for resolving hyphenation."""
    words: set[str] = set()
    for block in blocks:
        lines = [line.text for line in block.lines] if isinstance(block, TextColumn) else block.rows
        for text in lines:
            hyphenated = _match_trailing_hyphen(text)
            words.update((text[: hyphenated.start()] if hyphenated else text).split())
    return set(_WORD.findall(" ".join(words).lower()))


def render_blocks(blocks: Sequence[Block], vocabulary: Container[str]) -> str:
    """Render blocks with blank lines between paragraphs, continuing sentences across columns.

    `vocabulary` holds the document's words, which decide whether a hyphen at the end of a line is kept.
    """
    text = ""
    for block in blocks:
        new = _render_paragraphs(block.lines, vocabulary) if isinstance(block, TextColumn) else "\n".join(block.rows)
        if text and new and isinstance(block, TextColumn) and continues_sentence(text, new):
            text = join_lines(text, new, vocabulary)
        else:
            text += ("\n\n" if text and new else "") + new
    return text


def continues_sentence(before: str, after: str) -> bool:
    """Return whether `before` stops mid-sentence and `after` starts in lower case."""
    last = before.rsplit("\n", 1)[-1].rstrip()
    return bool(last) and len(last) > 20 and not _ends_sentence(last) and after[:1].islower()


def _ends_sentence(text: str) -> bool:
    return text.rstrip(_CLOSING).endswith(_ENDS)


def _match_trailing_hyphen(text: str) -> re.Match[str] | None:
    """Match the last word of a line if it ends in a hyphen."""
    return _HYPHEN.search(text) if text.endswith(_HYPHENS) else None


def _render_paragraphs(lines: Sequence[WordGroup], vocabulary: Container[str]) -> str:
    """Join a column's lines into paragraphs, keeping only the deliberate line breaks."""
    right = max(line.x1 for line in lines)
    steps = [above.y - below.y for above, below in pairwise(lines) if above.y > below.y]
    line_spacing = median(steps) if len(steps) > 2 else 0.0
    is_list = median(len(line.text.split()) for line in lines) < _MIN_SENTENCE_WORDS

    text = lines[0].text
    for above, below in pairwise(lines):
        step = above.y - below.y
        if above.alone and below.alone:
            text += "\n" + below.text
        elif above.alone or below.alone or _starts_paragraph(above, below, step, line_spacing):
            text += "\n\n" + below.text
        elif _is_hard_break(above, below, right) or (is_list and _is_list_entry(above, below)):
            text += "\n" + below.text
        else:
            text = join_lines(text, below.text, vocabulary)
    return text


def _starts_paragraph(above: WordGroup, below: WordGroup, step: float, line_spacing: float) -> bool:
    """Return whether extra spacing or a change of font size makes `below` the start of a paragraph.

    `step` is the distance between the two baselines in points, and `line_spacing` the usual one, or 0 if unknown.
    """
    size = max(above.size, below.size)
    if min(above.size, below.size) < 0.85 * size or step < 0:
        return True
    return step > (min(max(1.35 * line_spacing, 1.3 * size), 2.2 * size) if line_spacing else 1.7 * size)


def _is_hard_break(above: WordGroup, below: WordGroup, right: float) -> bool:
    """Return whether the break between two lines is deliberate, and not a wrap at the margin `right`.

    It is if the next word would have fitted, `below` is indented or starts an item, or only one line is in capitals.
    Typesetters leave some slack, so a sentence that continues in lower case is not broken.
    """
    if _LIST_ITEM.match(below.text) or _LABELLED.match(below.text) or above.text.isupper() != below.text.isupper():
        return True
    if below.text[0].islower() and not _ends_sentence(above.text) and right - above.x1 < 0.25 * (right - above.x0):
        return False
    if not is_line_full(above, below, right):
        return True
    return below.x0 - above.x0 > 0.8 * below.size and not _LIST_ITEM.match(above.text)


def _is_list_entry(above: WordGroup, below: WordGroup) -> bool:
    """Return whether `above` is a complete list entry, even if it fills a narrow column.

    It must be short and not end in a comma or hyphen, and `below` must not start in lower case.
    """
    continues = below.text[0].islower() or above.text.endswith((",", *_HYPHENS))
    return not continues and len(above.text.split()) < 2 * _MIN_SENTENCE_WORDS


def join_lines(before: str, after: str, vocabulary: Container[str]) -> str:
    """Join two lines of a sentence, removing a hyphen that typesetting added.

    The hyphen stays before a capital or digit ("Covid-19"), if `vocabulary` has the hyphenated word, in compounds
    ("state-of-the-art", "well-known") and before a conjunction ("Vor- und Nachteile"). Soft hyphens always go.
    """
    if before.endswith("\u00ad"):
        return before[:-1] + after

    hyphenated = _match_trailing_hyphen(before[-80:])
    tail = _TAIL.match(after)
    if hyphenated is None or tail is None:
        return f"{before} {after}"

    head = hyphenated["head"].lower()
    rest = tail.group()
    if rest in _CONJUNCTIONS:
        return f"{before} {after}"
    if _keeps_hyphen(head, rest, vocabulary):
        return before + after
    return before[:-1] + after


def _keeps_hyphen(head: str, rest: str, vocabulary: Container[str]) -> bool:
    """Return whether a hyphen between `head` and `rest` belongs to the word, and is not from typesetting."""
    if not rest[0].islower() or f"{head}-{rest}" in vocabulary:
        return True
    if head + rest in vocabulary:
        return False
    return "-" in head or (head in _COMPOUND_PREFIXES and rest not in _SUFFIXES)
