"""Read the tables whose cells are drawn with lines, row by row."""

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from ingestion.parsers.pdf.runs import Row, RuledLine, WordGroup

_CELL_SEPARATOR = " | "
_TOLERANCE = 2.0  # Points by which line ends may miss each other.


class _Box(NamedTuple):
    left: float
    right: float
    bottom: float
    top: float


class Grid:
    """The horizontal and vertical lines drawn on a page."""

    def __init__(self, rules: Sequence[RuledLine]) -> None:
        vertical = [(rule.x0, min(rule.y0, rule.y1), max(rule.y0, rule.y1)) for rule in rules if rule.x1 - rule.x0 < 1]
        horizontal = [(rule.y0, rule.x0, rule.x1) for rule in rules if rule.x1 - rule.x0 >= 1]
        self._vertical = sorted(set(vertical))
        self._horizontal = sorted(set(horizontal))

    def separates(self, left: WordGroup, right: WordGroup) -> bool:
        """Return whether a vertical line runs between two word groups of a row."""
        low = bisect_left(self._vertical, (left.x1 - _TOLERANCE,))
        high = bisect_right(self._vertical, (right.x0 + _TOLERANCE,))
        middle = left.y + 0.3 * left.size
        between = left.x1 - _TOLERANCE < right.x0 + _TOLERANCE
        return between and any(bottom <= middle <= top for _, bottom, top in self._vertical[low:high])

    def merge_table_rows(self, rows: Sequence[Row]) -> list[Row]:
        """Collapse each row of a ruled table into one line ("Monday | swimming"), keeping other rows."""
        boxes: dict[_Box, list[WordGroup]] = defaultdict(list)
        text_rows: list[Row] = []
        for row in rows:
            rest: list[WordGroup] = []
            for group in row:
                box = self._find_cell(group) if self._vertical and self._horizontal else None
                if box is None:
                    rest.append(group)
                else:
                    boxes[box].append(group)
            if rest:
                text_rows.append(tuple(rest))

        boxes_by_row: dict[tuple[float, float], list[_Box]] = defaultdict(list)
        for box in boxes:
            boxes_by_row[box.bottom, box.top].append(box)

        table_rows: list[Row] = []
        for row_boxes in boxes_by_row.values():
            if len(row_boxes) > 1:
                table_rows += _build_table_row(sorted(row_boxes), boxes)
            else:
                table_rows += _unwrap_frame(boxes[row_boxes[0]])
        return _merge_rows(text_rows, table_rows)

    def _find_cell(self, group: WordGroup) -> _Box | None:
        """Return the box that the nearest ruled lines form around a word group, or None if a side is open."""
        x = (group.x0 + group.x1) / 2
        y = group.y + 0.3 * group.size
        left, right = _find_enclosing_lines(self._vertical, x, y)
        bottom, top = _find_enclosing_lines(self._horizontal, y, x)
        if left is None or right is None or bottom is None or top is None:
            return None
        return _Box(left, right, bottom, top)


def _find_enclosing_lines(
    lines: list[tuple[float, float, float]], at: float, across: float
) -> tuple[float | None, float | None]:
    """Return the rounded positions of the nearest lines before and after a point, with None where there is none.

    `lines` are sorted (position, start, end). `at` is the point's position among them, and a line counts only if it
    extends over `across`, the point's other coordinate.
    """
    middle = bisect_left(lines, (at,))
    before = next((line[0] for line in reversed(lines[:middle]) if _reaches(line, across)), None)
    after = next((line[0] for line in lines[middle:] if _reaches(line, across)), None)
    return _round_position(before), _round_position(after)


def _round_position(position: float | None) -> float | None:
    """Round a line's position to the tolerance, so that the cells of one row get equal borders."""
    return None if position is None else round(position / _TOLERANCE) * _TOLERANCE


def _reaches(line: tuple[float, float, float], across: float) -> bool:
    """Return whether a (position, start, end) line extends over `across`, within the tolerance."""
    _, start, end = line
    return start - _TOLERANCE <= across <= end + _TOLERANCE


def _build_table_row(row: list[_Box], boxes: dict[_Box, list[WordGroup]]) -> list[Row]:
    """Join the text in one row of a ruled table into a single line that stands alone."""
    cells = [" ".join(group.text for group in boxes[box]) for box in row]
    first = max((boxes[box][0] for box in row), key=lambda group: group.y)
    return [(WordGroup(join_cells(cells), row[0].left, row[-1].right, first.y, first.size, alone=True),)]


def _unwrap_frame(groups: list[WordGroup]) -> list[Row]:
    """Group the text of a lone box, which is a frame and no table cell, into ordinary rows by baseline."""
    rows: dict[float, list[WordGroup]] = defaultdict(list)
    for group in groups:
        rows[round(group.y)].append(group)
    return [tuple(sorted(row, key=lambda group: group.x0)) for row in rows.values()]


def _merge_rows(text_rows: list[Row], table_rows: list[Row]) -> list[Row]:
    """Sort rows top to bottom, rejoining those that a frame split."""
    if not table_rows:
        return text_rows

    merged: list[Row] = []
    for row in sorted([*text_rows, *table_rows], key=lambda row: -row[0].y):
        standalone = row[0].alone or (bool(merged) and merged[-1][0].alone)
        if merged and not standalone and abs(merged[-1][0].y - row[0].y) < 0.4 * row[0].size:
            merged[-1] = tuple(sorted([*merged[-1], *row], key=lambda group: group.x0))
        else:
            merged.append(row)
    return merged


def join_cells(cells: list[str]) -> str:
    """Join non-empty cells as "Name: Ana | Berlin". A cell that ends in a colon labels the next."""
    text = ""
    for cell in filter(None, cells):
        if text:
            text += " " if text.endswith(":") else _CELL_SEPARATOR
        text += cell
    return text
