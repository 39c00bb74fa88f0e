"""Remove the headers, footers and page numbers that repeat on a PDF's pages."""

import re
import unicodedata
from collections import defaultdict
from collections.abc import Sequence
from itertools import pairwise
from statistics import median

from ingestion.parsers.pdf.runs import (
    Row,
    WordGroup,
)

_EDGE_ROWS = 3
_SAME_HEIGHT = 6.0  # points
_MAX_LENGTH = 100  # characters
_MIN_GAP = 1.25  # Between a header and the body, in line spacings.
_PAGE_NUMBER = re.compile(r"[^\w#]*(?:(?:page|seite|p|s|página|pagina)\.? *)?#(?: *(?:/|of|von|de|-) *#)?[^\w#]*")


def strip_headers_and_footers(pages: Sequence[list[Row]]) -> list[list[Row]]:
    """Remove text that repeats at the same height on most pages, or most even or odd ones.

    Digits are ignored when comparing. At most three rows go at each end, and none if most pages would become empty.
    """
    positions = _index_edge_text(pages)
    stripped = [_strip_page(rows, positions, number, len(pages)) for number, rows in enumerate(pages)]
    emptied = sum(bool(before) and not after for before, after in zip(pages, stripped, strict=True))
    return list(pages) if emptied * 2 > len(pages) else stripped


_Positions = dict[str, list[tuple[int, float]]]


def _index_edge_text(pages: Sequence[list[Row]]) -> _Positions:
    """Map digit-masked text near a page edge to its (page, height) positions."""
    positions: _Positions = defaultdict(list)
    for number, rows in enumerate(pages):
        edges = rows if len(rows) <= 2 * _EDGE_ROWS else [*rows[:_EDGE_ROWS], *rows[-_EDGE_ROWS:]]
        for row in edges:
            for group in row:
                positions[_mask_digits(group.text)].append((number, group.y))
    return positions


def _mask_digits(text: str) -> str:
    """Normalise and case-fold text, and replace each number with "#"."""
    return re.sub(r"\d+", "#", unicodedata.normalize("NFKC", text).casefold())


def _strip_page(rows: list[Row], positions: _Positions, number: int, count: int) -> list[Row]:
    """Remove the repeated header and footer from the rows of page `number`, out of `count` pages."""
    steps = [above[0].y - below[0].y for above, below in pairwise(rows)]
    line_spacing = min(median(steps), 2 * rows[0][0].size) if steps else 0.0

    kept = list(rows)
    for index in (0, -1):
        from_edge = kept if index == 0 else kept[::-1]
        margin_rows = _count_margin_rows(from_edge, positions, number, count, line_spacing)
        kept = kept[margin_rows:] if index == 0 else kept[: len(kept) - margin_rows]
        if kept and not margin_rows:
            rest = tuple(group for group in kept[index] if not _is_repeated(group, positions, number, count))
            kept[index] = rest or kept[index]
    return kept


def _count_margin_rows(rows: list[Row], positions: _Positions, number: int, count: int, line_spacing: float) -> int:
    """Count the header or footer rows of page `number` out of `count`, given its `rows` from the edge inwards.

    They repeat on other pages, and are either page numbers or set apart from the body by extra space.
    """
    margin_rows = 0
    for index, row in enumerate(rows[:_EDGE_ROWS], start=1):
        if not all(_is_repeated(group, positions, number, count) for group in row):
            break
        step = abs(row[0].y - rows[index][0].y) if index < len(rows) else _MIN_GAP * line_spacing + 1
        if step > _MIN_GAP * line_spacing or all(_PAGE_NUMBER.fullmatch(_mask_digits(group.text)) for group in row):
            margin_rows = index
    return margin_rows


def _is_repeated(group: WordGroup, positions: _Positions, number: int, count: int) -> bool:
    """Return whether a short text on page `number` recurs at its height on most of the `count` pages.

    Most even pages are enough for an even one, and likewise for odd ones. Numbers in the text may differ.
    """
    if len(group.text) > _MAX_LENGTH:
        return False

    occurrences = positions.get(_mask_digits(group.text), ())
    matching_pages = {page for page, y in occurrences if abs(y - group.y) <= _SAME_HEIGHT}
    if len(matching_pages) >= 2 and len(matching_pages) * 2 > count:
        return True

    same_side = sum(page % 2 == number % 2 for page in matching_pages)
    sides = (count + (number + 1) % 2) // 2
    return same_side >= 3 and same_side * 2 > sides
