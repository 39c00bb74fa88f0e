"""Write a PDF's ruled tables row by row, with " | " between the cells. Runs in the sandbox.

pdfplumber finds the cells. It is given PDFium's rules, because its own reading of a page is ten times slower, and takes
every coloured background for a cell. Where a table lacks a line, the gaps in its text stand in.
"""

from bisect import bisect
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from itertools import pairwise, product
from typing import Any

from ingestion.parsers.pdf.geometry import TOLERANCE, Box, Place
from parley.iterables import group_by

type Table = Sequence[Box]  # Its cells.

_MAX_CROSSINGS = 10_000  # More are a drawing or graph paper, and the search for cells takes quadratic time.
_MAX_ROW_HEIGHT = 50  # Without vertical lines, rules that are further apart divide a text into sections.
_MAX_REPEATED_LENGTH = 60  # Characters of a merged cell.


def is_ruled(rules: Sequence[Box]) -> bool:
    """Return whether the rules of an upright page could draw a table."""
    return _has_inner_line(rules) or bool(_find_stacks(rules))


def find_tables(rules: Sequence[Box], places: Collection[Place]) -> list[Table]:
    """Return the tables that the rules of an upright page draw around the characters at `places`."""
    grids = _find_grids(rules) if _has_inner_line(rules) else []
    tables = [_split_rows(_split_columns(grid, places), places) for grid in grids]
    frames = [Box.enclose(grid) for grid in grids]
    stacks = [rows for rows in _find_stacks(rules) if not any(map(Box.enclose(rows).overlaps, frames))]
    tables += [_divide_stack(rows, places) for rows in stacks]
    return list(filter(None, tables))


def _has_inner_line(rules: Sequence[Box]) -> bool:
    """Return whether a vertical rule is between the ends of the horizontal ones, as in a table, but not in a frame."""
    left = min((rule.left for rule in rules if rule.is_wide), default=0) + TOLERANCE
    right = max((rule.right for rule in rules if rule.is_wide), default=0) - TOLERANCE
    return any(left < rule.left < right for rule in rules if not rule.is_wide)


def _find_grids(rules: Sequence[Box]) -> list[Table]:
    """Return the tables that have both horizontal and vertical lines."""
    from pdfplumber.table import cells_to_tables, edges_to_intersections, intersections_to_cells, merge_edges

    lines = list(rules)
    for left, bottom, right, top in _join_touching(rules):  # A table may lack its outer lines.
        lines += [Box(x, bottom, x, top) for x in (left, right)] + [Box(left, y, right, y) for y in (bottom, top)]
    edges = merge_edges(list(map(_to_edge, lines)), TOLERANCE, TOLERANCE, TOLERANCE, TOLERANCE)

    across = sum(edge["orientation"] == "h" for edge in edges)
    if across * (len(edges) - across) > _MAX_CROSSINGS:
        return []
    boxes = [Box(*box) for box in intersections_to_cells(edges_to_intersections(edges, TOLERANCE, TOLERANCE))]
    rows = Counter((box.bottom, box.top) for box in boxes)
    sections = {(box.bottom, box.top) for box in boxes if _is_section(box) and rows[box.bottom, box.top] <= 2}
    cells: Any = [box for box in boxes if (box.bottom, box.top) not in sections]
    tables = [[Box(*cell) for cell in table] for table in cells_to_tables(cells)]
    return [table for table in tables if _has_columns(table)]


def _join_touching(rules: Iterable[Box]) -> list[Box]:
    """Return the box around each group of rules that touch."""
    frames: list[Box] = []
    for rule in rules:
        touched = list(filter(rule.widen(TOLERANCE).overlaps, frames))
        frames = [frame for frame in frames if frame not in touched] + [Box.enclose([rule, *touched])]
    return frames


def _to_edge(rule: Box) -> dict[str, Any]:
    """Describe a rule as pdfplumber does, which calls the lesser y "top"."""
    left, bottom, right, top = rule._replace(top=rule.bottom) if rule.is_wide else rule._replace(right=rule.left)
    place = {"x0": left, "x1": right, "top": bottom, "doctop": bottom, "bottom": top}
    return place | {"width": right - left, "height": top - bottom, "orientation": "h" if rule.is_wide else "v"}


def _is_section(box: Box) -> bool:
    """Return whether a box is so large that it may frame a part of the page, as in a CV with a sidebar."""
    return box.right - box.left > 150 and box.top - box.bottom > 100


def _has_columns(cells: Table) -> bool:
    """Return whether most rows have cells side by side. A sidebar's rules seldom meet those of the text beside it."""
    rows = len({cell.top for cell in cells})
    if rows == 1:  # The last of a table, on a new page.
        return len(cells) > 2 and cells[0].top - cells[0].bottom <= _MAX_ROW_HEIGHT
    return len(cells) > 1.5 * rows


def _split_columns(cells: Table, places: Collection[Place]) -> Table:
    """Split a wide cell where its text has a gap at a column's edge. A coloured header often has no lines."""
    edges = sorted({cell.left for cell in cells})
    parts: list[Box] = []
    for cell in cells:
        inner = [x for x in edges if cell.left < x < cell.right]
        gaps = _find_gaps(cell, places) if inner else []
        parts += cell.split_at_x([x for x in inner if any(left < x < right for left, right in gaps)])
    return parts


def _split_rows(cells: Table, places: Collection[Place]) -> Table:
    """Split a table's body at each line of its first column, if that is one cell with most of the column's lines."""
    left = min(cell.left for cell in cells)
    in_column = [place for place in places if left <= place.x <= min(cell.right for cell in cells)]
    lines = {cell: _find_line_tops(cell, in_column) for cell in cells if cell.left == left}
    body, tops = max(lines.items(), key=lambda pair: len(pair[1]))
    row = [cell for cell in cells if cell.top == body.top]
    is_below_header = any(cell.top > body.top for cell in cells)
    is_merged = any(cell.bottom != body.bottom for cell in row)
    is_wrapped = all(len(_find_line_tops(cell, places)) <= 1 for cell in row if cell != body)
    if is_merged or is_wrapped or not is_below_header or 2 * len(tops) <= sum(map(len, lines.values())):
        return cells
    return [cell for cell in cells if cell not in row] + [part for cell in row for part in cell.split_at_y(tops[:-1])]


def _find_line_tops(box: Box, places: Iterable[Place]) -> list[float]:
    """Return the top of each line of text in a box, from the lowest up."""
    tops = {round(place.baseline): place.baseline + place.ascent for place in places if box.holds(place.x, place.y)}
    return sorted(tops.values())


def _find_gaps(box: Box, places: Iterable[Place]) -> list[tuple[float, float]]:
    """Return the left and right of each blank strip that runs down through a box's text, and is wider than a space."""
    inside = sorted(place for place in places if box.holds(place.x, place.y))
    return [(one.x, other.x) for one, other in pairwise(inside) if other.x - one.x > 1.5 * one.ascent]


def _find_stacks(rules: Sequence[Box]) -> list[list[Box]]:
    """Return the rows, from the lowest up, of each run of three or more close horizontal rules with the same ends."""
    horizontal = [rule for rule in rules if rule.is_wide]
    levels = group_by(horizontal, lambda rule: round(rule.bottom))

    stacks: dict[tuple[int, int], list[list[Box]]] = defaultdict(list)
    for level in sorted(levels):
        for line in _join_touching(levels[level]):  # Each cell may draw its own piece.
            runs = stacks[round(line.left), round(line.right)]
            if not runs or line.bottom - runs[-1][-1].bottom > _MAX_ROW_HEIGHT:
                runs.append([line])
            elif line.bottom - runs[-1][-1].bottom > TOLERANCE:
                runs[-1].append(line)
    long_runs = [run for runs in stacks.values() for run in runs if len(run) > 2]
    return [[lower._replace(top=upper.bottom) for lower, upper in pairwise(run)] for run in long_runs]


def _divide_stack(rows: Sequence[Box], places: Collection[Place]) -> Table:
    """Return the cells of rows that have no vertical lines, or none if their text does not look like a table's.

    The header and the last row may lie outside of the rules. They are taken in if they keep to the columns.
    """
    height = min(row.top - row.bottom for row in rows)
    above = rows[-1]._replace(bottom=rows[-1].top, top=rows[-1].top + height)
    below = rows[0]._replace(bottom=rows[0].bottom - height, top=rows[0].bottom)
    gaps = _find_gaps(Box.enclose(rows), places)
    for outer in (above, below):
        shared = _find_gaps(Box.enclose([*rows, outer]), places)
        if _find_gaps(outer, places) and len(shared) >= len(gaps):
            rows = [*rows, outer]
            gaps = shared
    if len(gaps) < 2:
        return []

    cells = [cell for row in rows for cell in row.split_at_x([(left + right) / 2 for left, right in gaps])]
    first_column = cells[:: len(gaps) + 1]
    has_groups = any(len(_find_line_tops(cell, places)) > 2 for cell in first_column)  # Several rows between two rules.
    return [] if has_groups else cells


def write_table(characters: list[str], places: Mapping[int, Place], cells: Table) -> None:
    """Replace the first of the `characters` that stand in a table with its rows, and the others with "".

    A merged cell is repeated wherever it reaches, unless it is long. Empty rows are dropped.
    """
    xs = sorted({cell.left for cell in cells} | {cell.right for cell in cells})
    ys = sorted({cell.bottom for cell in cells} | {cell.top for cell in cells})
    grid: dict[tuple[int, int], Box] = {}
    for cell in cells:
        rows = range(bisect(ys, cell.bottom), bisect(ys, cell.top))
        columns = range(bisect(xs, cell.left), bisect(xs, cell.right))
        grid |= dict.fromkeys(product(rows, columns), cell)

    texts: dict[Box | None, str] = defaultdict(str)
    taken: list[int] = []
    current = None
    for index, character in enumerate(characters):
        if place := places.get(index):  # White space goes with the character before it.
            current = grid.get((bisect(ys, place.y), bisect(xs, place.x)))
        if current:
            texts[current] += character
            characters[index] = ""
            taken.append(index)

    lines: list[str] = []
    for row in reversed(range(1, len(ys))):
        shown: list[str] = []
        for column in range(1, len(xs)):
            cell = grid.get((row, column))
            shown.append(" ".join(texts[cell].split()))
            if len(shown[-1]) > _MAX_REPEATED_LENGTH:
                del texts[cell]
        if any(shown):
            lines.append(" | ".join(shown))
    if lines:
        characters[taken[0]] = "\n" + "\n".join(lines) + "\n"
