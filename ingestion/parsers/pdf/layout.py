"""Determine a page's reading order: columns one after another, and tables row by row."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby, pairwise
from statistics import median

from ingestion.parsers.pdf.ruled_tables import join_cells
from ingestion.parsers.pdf.runs import Row, WordGroup

_GUTTER = 0.8  # Minimum gap between columns, in font sizes.
_MAX_ROWS = 400  # beyond that a page is read line by line
_MAX_DEPTH = 4
_PROSE_WORDS = 4
_PROSE_FILL = 0.6
_SAME_HEIGHT = 0.03  # In font sizes.
_SAME_LINE = 0.35  # In font sizes; mixed sizes shift the baseline slightly.


@dataclass(frozen=True, slots=True)
class TextColumn:
    """Consecutive lines of running text in one column."""

    lines: tuple[WordGroup, ...]


@dataclass(frozen=True, slots=True)
class TableRows:
    """The rows of a table, each rendered as one line."""

    rows: tuple[str, ...]


Block = TextColumn | TableRows


@dataclass(slots=True)
class _Gap:
    """An empty vertical strip, with the number of rows that have text to its left and right."""

    x0: float
    x1: float
    left: int = 0
    right: int = 0

    @property
    def is_gutter(self) -> bool:
        """Whether the strip separates columns: at least two rows have text on each side of it."""
        return self.left >= 2 and self.right >= 2


def find_blocks(rows: Sequence[Row], depth: int = 0) -> list[Block]:
    """Group top-to-bottom rows into columns and tables, in reading order. `depth` limits recursion."""
    if len(rows) > _MAX_ROWS or depth >= _MAX_DEPTH:
        return [TextColumn(tuple(_join_row(row) for row in rows))] if rows else []

    low = min((group.x1 for row in rows for group in row), default=0.0)  # A gutter has text on both sides.
    high = max((group.x0 for row in rows for group in row), default=0.0)
    if rows and high <= low:
        return [TextColumn(tuple(map(_join_row, rows)))]

    blocks: list[Block] = []
    plain: list[Row] = []
    index = 0
    while index < len(rows):
        end, gaps = _find_gutters(rows, index, _Gap(low, high))
        if not gaps:
            plain.append(rows[index])
            index += 1
            continue
        if plain:
            blocks.append(TextColumn(tuple(_join_row(row) for row in plain)))
            plain = []
        blocks += _split_block(rows[index:end], gaps, depth)
        index = end

    if plain:
        blocks.append(TextColumn(tuple(_join_row(row) for row in plain)))
    return blocks


def _join_row(row: Row) -> WordGroup:
    """Join a row's word groups with spaces into one that spans them all."""
    if len(row) == 1:
        return row[0]
    text = " ".join(group.text for group in row)
    return WordGroup(text, row[0].x0, row[-1].x1, row[0].y, row[0].size, row[0].alone)


def _find_gutters(rows: Sequence[Row], index: int, full_width: _Gap) -> tuple[int, list[_Gap]]:
    """Find the longest run of rows from `index` that share gutters, the empty strips between columns.

    Return its exclusive end and its gutters within `full_width`, or (`index`, []) if there is no such run.
    """
    gaps = [full_width]
    end = index
    found: list[_Gap] = []
    for number in range(index, len(rows)):
        row = rows[number]
        min_width = _GUTTER * max(group.size for group in row)
        gaps = [part for gap in gaps for part in _narrow_gap(gap, row, min_width)]
        if not gaps:
            break
        if gutters := [gap for gap in gaps if gap.is_gutter]:
            end = number + 1
            found = [_Gap(gap.x0, gap.x1, gap.left, gap.right) for gap in gutters]
    return end, found


def _narrow_gap(gap: _Gap, row: Row, min_width: float) -> list[_Gap]:
    """Return the parts of a strip that stay empty after adding a row."""
    edges = [gap.x0]
    for group in row:
        if group.x1 > gap.x0 and group.x0 < gap.x1:
            edges += [group.x0, group.x1]
    edges.append(gap.x1)

    kept: list[_Gap] = []
    for x0, x1 in zip(edges[::2], edges[1::2], strict=True):
        x0 = max(x0, gap.x0)
        x1 = min(x1, gap.x1)
        if x1 - x0 >= min_width:
            left = gap.left + any(group.x1 <= x0 + 0.01 for group in row)
            right = gap.right + any(group.x0 >= x1 - 0.01 for group in row)
            kept.append(_Gap(x0, x1, left, right))
    return kept


def _split_block(rows: Sequence[Row], gaps: list[_Gap], depth: int) -> list[Block]:
    """Divide rows at the vertical `gaps`, and return them as blocks in reading order.

    Columns of prose, or whose lines do not line up, are read one after another. Others are read row by row, as a table.
    """
    cuts = sorted((gap.x0 + gap.x1) / 2 for gap in gaps)
    grid = [_split_cells(row, cuts) for row in rows]
    columns = [[cells[number] for cells in grid if cells[number]] for number in range(len(cuts) + 1)]

    shared_rows = sum(sum(map(bool, cells)) > 1 for cells in grid)
    is_sparse = shared_rows * 5 < len(rows) * 2
    if is_sparse and any(_is_label_column(grid, index) for index in range(len(columns))):
        return list(_split_labelled_rows(grid, depth))

    independent = (
        all(map(_is_prose, columns))
        or _has_unaligned_baselines(grid)
        or any(_flows_across_rows(grid, index) for index in range(len(columns)))
    )
    if is_sparse or independent:
        return [block for column in columns for block in find_blocks(column, depth + 1)]
    return [TableRows(tuple(_render_table(grid)))]


def _is_label_column(grid: Sequence[Sequence[Row]], column: int) -> bool:
    """Return whether a sparse column aligns with its neighbours' lines, like the dates in a CV."""
    runs = [len(list(run)) for present, run in groupby(grid, lambda cells: bool(cells[column])) if present]
    pairs = [_list_cell_starts(cells) for cells in grid if cells[column]]
    aligned = all(len(pair) > 1 and abs(pair[0].y - pair[-1].y) <= _SAME_LINE * pair[0].size for pair in pairs)
    return aligned and len(runs) > 1 and max(runs) <= 2


def _split_labelled_rows(grid: Sequence[Sequence[Row]], depth: int) -> Iterator[Block]:
    """Yield the rows with several filled cells, such as a date and a job, as table rows, and the rest as text."""
    for is_shared, group in groupby(grid, lambda cells: sum(map(bool, cells)) > 1):
        if is_shared:
            yield TableRows(tuple(join_cells(_list_cell_texts(cells)) for cells in group))
        else:
            yield from find_blocks([next(filter(None, cells)) for cells in group], depth + 1)


def _split_cells(row: Row, cuts: Sequence[float]) -> list[Row]:
    """Divide a row into cells at the horizontal positions `cuts`. A cell may be empty."""
    cells: list[list[WordGroup]] = [[] for _ in range(len(cuts) + 1)]
    for group in row:
        middle = (group.x0 + group.x1) / 2
        cells[sum(middle > cut for cut in cuts)].append(group)
    return [tuple(cell) for cell in cells]


def _list_cell_starts(cells: Sequence[Row]) -> list[WordGroup]:
    """Return the first word group of each cell that has text."""
    return [cell[0] for cell in cells if cell]


def _list_cell_texts(cells: Sequence[Row]) -> list[str]:
    """Return each cell's text, which is "" for an empty one."""
    return [_join_row(cell).text if cell else "" for cell in cells]


def _has_unaligned_baselines(grid: Sequence[Sequence[Row]]) -> bool:
    """Return whether the columns' baselines are out of step in at least half of the rows that they share.

    Such lines are adjacent by chance, as with a sidebar. Table cells are aligned.
    """
    pairs = [_list_cell_starts(cells) for cells in grid]
    offsets = [(pair[-1].y - pair[0].y) / max(group.size for group in pair) for pair in pairs if len(pair) > 1]
    usual = median(offsets) if offsets else 0.0
    return len(offsets) > 2 and 2 * sum(abs(offset - usual) > _SAME_HEIGHT for offset in offsets) >= len(offsets)


def _flows_across_rows(grid: Sequence[Sequence[Row]], column: int) -> bool:
    """Return whether a column's sentences continue across rows, which table cells do not."""
    lines = [(_join_row(cells[column]), sum(map(bool, cells)) > 1) for cells in grid if cells[column]]
    if not lines or median(len(line.text.split()) for line, _ in lines) < _PROSE_WORDS:
        return False

    right = max(line.x1 for line, _ in lines)
    breaks = [(above, below) for (above, _), (below, is_shared) in pairwise(lines) if is_shared]
    wrapped = [below for above, below in breaks if is_line_full(above, below, right)]
    lowercase = sum(line.text[0].islower() for line in wrapped)
    return len(breaks) > 3 and 5 * len(wrapped) >= 4 * len(breaks) and 4 * lowercase >= len(breaks)


def is_line_full(above: WordGroup, below: WordGroup, right: float) -> bool:
    """Return whether the first word of `below` would not fit between `above` and the `right` margin."""
    char_width = (below.x1 - below.x0) / max(len(below.text), 1)
    return right - above.x1 <= char_width * (len(below.text.split(" ", 1)[0]) + 1.5)


def _is_prose(column: Sequence[Row]) -> bool:
    """Return whether most of a column's lines are sentences that fill its width."""
    lines = [_join_row(row) for row in column]
    if len(lines) < 2:
        return False
    width = max(line.x1 for line in lines) - min(line.x0 for line in lines)
    full = [line for line in lines if line.x1 - line.x0 >= _PROSE_FILL * width]
    return median(len(line.text.split()) for line in lines) >= _PROSE_WORDS and 2 * len(full) >= len(lines)


def _render_table(grid: Sequence[Sequence[Row]]) -> list[str]:
    """Render one line per row. A nearby row with an empty first cell continues the previous one."""
    rows: list[list[str]] = []
    last_y: float | None = None
    for cells in grid:
        texts = _list_cell_texts(cells)
        groups = [group for cell in cells for group in cell]
        y = groups[0].y
        size = max(group.size for group in groups)

        near = last_y is not None and last_y - y <= 1.6 * size
        fewer = bool(rows) and sum(map(bool, texts)) < sum(map(bool, rows[-1]))
        if near and fewer and not texts[0] and all(old for old, new in zip(rows[-1], texts, strict=True) if new):
            rows[-1] = [f"{old} {new}".strip() for old, new in zip(rows[-1], texts, strict=True)]
        else:
            rows.append(texts)
        last_y = y
    return [join_cells(texts) for texts in rows]
