"""Extract positioned text and ruled lines from a page with PDFium, and group it into rows. Runs in the sandbox."""

import math
import re
from collections.abc import Callable, Iterable, Iterator
from ctypes import c_double, c_float, c_ushort, c_void_p, string_at
from dataclasses import dataclass, replace
from itertools import pairwise, takewhile
from typing import Any, NamedTuple

import pypdfium2_raw as pdfium

_MAX_POINTS = 8_000  # A page with more path points is a drawing, not a table.
_MAX_FONT_SIZE = 1e6  # points; a page is at most 14,400 wide
_LOOSE_SPACING = 0.65  # Mean character width, in font sizes, above which a run may hide a gap.
_SPACE = re.compile(r"(?<=\S) (?=\S)")
_LINE_END = "\ufffe"  # what PDFium writes for a hyphen that ends a line

_object_at = pdfium.FPDFText_GetTextObject
_object_at.restype = c_void_p  # a plain number: it is compared and nothing else

WORD_GAP = 0.15  # The gap that starts a new word, in font sizes.
CELL_GAP = 1.0  # The gap that starts a new group, in font sizes.
_CHAR_REPLACEMENTS = str.maketrans(
    dict.fromkeys((*range(0x01, 0x20), 0x7F), "")
    | {
        "\ufb00": "ff", "\ufb01": "fi", "\ufb02": "fl", "\ufb03": "ffi", "\ufb04": "ffl", "\ufb05": "ft",
        "\ufb06": "st", "\u00a0": " ", "\u2007": " ", "\u202f": " ", "\t": " ", "\n": " ", "\r": " ", "\x00": "\ufffd",
        "\u200b": "", "\ufeff": "",
    }
)  # fmt: skip
LIST_MARKER = re.compile(r"(?:[•◦▪▫‣\u2043∙●○■□➢➤✓✔☐☑☒\u2013\u2014*·-]|\(?(?:\d{1,3}|[a-zA-Z]|[ivxIVX]{1,4})[.)])")


class CharacterLimitError(Exception):
    """The document has more characters than allowed."""


class Matrix(NamedTuple):
    """An affine transform that maps (x, y) to (a x + c y + e, b x + d y + f)."""

    a: float = 1.0
    b: float = 0.0
    c: float = 0.0
    d: float = 1.0
    e: float = 0.0
    f: float = 0.0

    def then(self, after: "Matrix") -> "Matrix":
        """Return the transform that applies this one and then `after`."""
        a, b = after.transform_vector(self.a, self.b)
        c, d = after.transform_vector(self.c, self.d)
        return Matrix(a, b, c, d, *after.transform_point(self.e, self.f))

    def transform_point(self, x: float, y: float) -> tuple[float, float]:
        """Transform a point, including translation."""
        return self.a * x + self.c * y + self.e, self.b * x + self.d * y + self.f

    def transform_vector(self, x: float, y: float) -> tuple[float, float]:
        """Transform a direction, ignoring translation."""
        return self.a * x + self.c * y, self.b * x + self.d * y


@dataclass(frozen=True, slots=True)
class TextRun:
    """Text drawn in one operation, in points from the displayed page's lower left corner.

    Attributes:
        y: Baseline.
        size: Font size.
        rotated: Whether it runs in a direction other than left to right.
    """

    text: str
    x0: float
    x1: float
    y: float
    size: float
    rotated: bool = False


@dataclass(frozen=True, slots=True)
class RuledLine:
    """A vertical or horizontal line, possibly the border of a table cell."""

    x0: float
    y0: float
    x1: float
    y1: float


class CharacterBudget:
    """The number of characters that may still be extracted from a document."""

    def __init__(self, limit: int) -> None:
        self._remaining = limit

    def spend(self, count: int) -> None:
        """Deduct `count` characters, raising `CharacterLimitError` if the budget is exceeded."""
        self._remaining -= count
        if self._remaining < 0:
            raise CharacterLimitError


def get_page_rotation(page: Any) -> Matrix:
    """Return the transform for a PDFium page's /Rotate entry."""
    cos, sin = ((1.0, 0.0), (0.0, -1.0), (-1.0, 0.0), (0.0, 1.0))[pdfium.FPDFPage_GetRotation(page) % 4]
    return Matrix(cos, sin, -sin, cos)


def extract_page_content(page: Any, budget: CharacterBudget) -> tuple[list[TextRun], list[RuledLine]]:
    """Return a page's text runs in drawing order, and its ruled lines (none for a complex drawing).

    Raises:
        CharacterLimitError: If the page's text exceeds `budget`.
    """
    text_page = pdfium.FPDFText_LoadPage(page)
    if not text_page:
        return [], []
    transform = get_page_rotation(page)
    try:
        budget.spend(pdfium.FPDFText_CountChars(text_page))
        return list(_TextPage(text_page, transform).iter_runs()), _extract_ruled_lines(page, transform)
    finally:
        pdfium.FPDFText_ClosePage(text_page)


class _TextPage:
    """A page's text, read per text object because querying each character is slow."""

    def __init__(self, text_page: Any, transform: Matrix) -> None:
        self._text_page = text_page
        self._transform = transform
        self._count = pdfium.FPDFText_CountChars(text_page)
        self._buffer = (c_ushort * (self._count + 1))()
        self._x = c_double()
        self._y = c_double()
        self._box = [c_double() for _ in range(4)]
        self._matrix = pdfium.FS_MATRIX()

    def iter_runs(self) -> Iterator[TextRun]:
        """Yield one run per text object, split at gaps wider than the font size."""
        start = 0
        while start < self._count:
            if text_object := _object_at(self._text_page, start):
                end = self._find_object_end(start, text_object)
                yield from self._split_object(start, end)
                start = end
            else:
                start += 1  # Whitespace inserted by PDFium.

    def _find_object_end(self, start: int, text_object: int) -> int:
        """Return the character index just after the text object that begins at `start`, by exponential search."""
        last = start
        step = 1
        while last + step < self._count and _object_at(self._text_page, last + step) == text_object:
            last += step
            step *= 2

        end = min(last + step, self._count)
        while end - last > 1:
            middle = (last + end) // 2
            if _object_at(self._text_page, middle) == text_object:
                last = middle
            else:
                end = middle
        return end

    def _split_object(self, start: int, end: int) -> Iterator[TextRun]:
        """Yield the text object at characters [start, end) as one run, or as several if it has wide gaps."""
        length = pdfium.FPDFText_GetText(self._text_page, start, end - start, self._buffer)
        text = string_at(self._buffer, 2 * max(length - 1, 0)).decode("utf-16-le", "replace").replace(_LINE_END, "-")
        pdfium.FPDFText_GetMatrix(self._text_page, start, self._matrix)
        dx, dy = self._transform.transform_vector(self._matrix.a, self._matrix.b)
        size = pdfium.FPDFText_GetFontSize(self._text_page, start) * math.hypot(self._matrix.c, self._matrix.d)
        if not text or not 0 < size < _MAX_FONT_SIZE:
            return

        is_rotated = abs(dy) > abs(dx) or dx < 0
        whole = self._build_run(text, start, end, size, is_rotated)
        gaps = self._find_gaps(text, start, size) if len(text) == end - start and _is_loose(whole) else ()
        if not gaps:
            yield whole
            return

        edges = [0, *(edge for gap in gaps for edge in gap), len(text)]
        for first, last in zip(edges[::2], edges[1::2], strict=True):
            yield self._build_run(text[first:last], start + first, start + last, size, whole.rotated)

    def _build_run(self, text: str, start: int, end: int, size: float, rotated: bool) -> TextRun:
        """Build a run that is positioned at the page's characters [start, end)."""
        x, y = self._get_origin(start)
        return TextRun(text, x, max(x, self._get_right_edge(end - 1)), y, size, rotated)

    def _find_gaps(self, text: str, start: int, size: float) -> list[tuple[int, int]]:
        """Return the spans in `text` of the spaces wider than the font `size`. `start` is its index on the page."""
        spaces = [match.span() for match in _SPACE.finditer(text)]
        return [
            (first, last)
            for first, last in spaces
            if self._get_origin(start + last)[0] - self._get_right_edge(start + first - 1) > size
        ]

    def _get_origin(self, index: int) -> tuple[float, float]:
        """Return the (x, y) at which a character's baseline starts on the displayed page."""
        pdfium.FPDFText_GetCharOrigin(self._text_page, index, self._x, self._y)
        return self._transform.transform_point(self._x.value, self._y.value)

    def _get_right_edge(self, index: int) -> float:
        """Return the x of a character's right edge on the displayed page."""
        pdfium.FPDFText_GetCharBox(self._text_page, index, *self._box)
        left, right, bottom, top = (edge.value for edge in self._box)
        transform = self._transform
        return max(transform.a * left, transform.a * right) + max(transform.c * bottom, transform.c * top)


def _is_loose(run: TextRun) -> bool:
    """Return whether a run is so wide for its number of characters that it may hide a gap."""
    return not run.rotated and run.x1 - run.x0 > _LOOSE_SPACING * run.size * len(run.text)


def _extract_ruled_lines(page: Any, transform: Matrix) -> list[RuledLine]:
    """Return a page's horizontal and vertical lines, or none if it has so many points that it is a drawing."""
    rules: list[RuledLine] = []
    points = 0
    for path, inner in _iter_paths(page, transform):
        count = pdfium.FPDFPath_CountSegments(path)
        points += count
        if points > _MAX_POINTS:
            return []
        rules += _iter_ruled_lines(path, count, _get_matrix(path).then(inner))
    return rules


def _iter_paths(page: Any, transform: Matrix) -> Iterator[tuple[Any, Matrix]]:
    """Yield each vector path on a page, with the transform from its container's coordinates to displayed ones."""
    for number in range(pdfium.FPDFPage_CountObjects(page)):
        yield from _iter_nested_paths(pdfium.FPDFPage_GetObject(page, number), transform)


def _iter_nested_paths(page_object: Any, transform: Matrix) -> Iterator[tuple[Any, Matrix]]:
    """Yield the object if it is a path, or the paths within it if it is a form XObject, each with its transform."""
    kind = pdfium.FPDFPageObj_GetType(page_object)
    if kind == pdfium.FPDF_PAGEOBJ_PATH:
        yield page_object, transform
    elif kind == pdfium.FPDF_PAGEOBJ_FORM:
        inner = _get_matrix(page_object).then(transform)
        for number in range(pdfium.FPDFFormObj_CountObjects(page_object)):
            yield from _iter_nested_paths(pdfium.FPDFFormObj_GetObject(page_object, number), inner)


def _iter_ruled_lines(path: Any, count: int, transform: Matrix) -> Iterator[RuledLine]:
    """Yield the straight horizontal and vertical lines among a path's `count` segments."""
    x = c_float()
    y = c_float()
    points: list[tuple[int, tuple[float, float]]] = []
    for number in range(count):
        segment = pdfium.FPDFPath_GetPathSegment(path, number)
        pdfium.FPDFPathSegment_GetPoint(segment, x, y)
        points.append((pdfium.FPDFPathSegment_GetType(segment), transform.transform_point(x.value, y.value)))

    for (_, start), (kind, end) in pairwise(points):
        if kind == pdfium.FPDF_SEGMENT_LINETO and (abs(start[0] - end[0]) < 1) != (abs(start[1] - end[1]) < 1):
            yield RuledLine(*min(start, end), *max(start, end))


def _get_matrix(page_object: Any) -> Matrix:
    matrix = pdfium.FS_MATRIX()
    pdfium.FPDFPageObj_GetMatrix(page_object, matrix)
    return Matrix(matrix.a, matrix.b, matrix.c, matrix.d, matrix.e, matrix.f)


@dataclass(frozen=True, slots=True)
class WordGroup:
    """Adjacent words on one line, measured in points.

    Attributes:
        y: Baseline, increasing upwards.
        size: Font size.
        alone: Whether this is a complete line that must not be joined to others.
    """

    text: str
    x0: float
    x1: float
    y: float
    size: float
    alone: bool = False


Row = tuple[WordGroup, ...]


def normalize_chars(text: str) -> str:
    """Expand ligatures and remove control characters and anything UTF-8 or Postgres rejects."""
    if text.isascii() and text.isprintable():
        return text
    text = text.translate(_CHAR_REPLACEMENTS)
    return text.encode("utf-16", "surrogatepass").decode("utf-16", "replace")


def group_rows(runs: Iterable[TextRun], is_separated: Callable[[WordGroup, WordGroup], bool]) -> list[Row]:
    """Group unrotated runs into rows, top to bottom and left to right.

    Args:
        is_separated: Returns whether a ruled line runs between two word groups.
    """
    groups = [WordGroup(normalize_chars(run.text), run.x0, run.x1, run.y, run.size) for run in runs if not run.rotated]
    groups = [group for group in groups if group.text.strip()]
    groups.sort(key=lambda group: -group.y)

    rows: list[list[WordGroup]] = []
    top = 0.0
    tallest = 0.0
    for group in groups:
        if rows and top - group.y <= 0.4 * max(tallest, group.size) and not _is_below(group, rows[-1]):
            rows[-1].append(group)
            tallest = max(tallest, group.size)
        else:
            rows.append([group])
            top = group.y
            tallest = group.size
    return [_merge_groups(row, is_separated) for row in rows]


def _is_below(group: WordGroup, row: list[WordGroup]) -> bool:
    """Return whether small text stands under a row's large text, and not beside it like a subscript."""
    higher = takewhile(lambda other: other.y - group.y > 0.6 * group.size, row)
    return any(other.x0 < group.x1 and group.x0 < other.x1 - group.size for other in higher)


def _merge_groups(row: list[WordGroup], is_separated: Callable[[WordGroup, WordGroup], bool]) -> Row:
    """Merge a row's fragments, except across wide gaps and ruled lines."""
    if len(row) == 1:
        return (_build_group(row[0].text, row[0], row[0]),)

    row.sort(key=lambda group: group.x0)
    groups: list[WordGroup] = []
    text = ""
    first = row[0]
    last = row[0]

    for group in row:
        gap = group.x0 - last.x1
        size = max(group.size, last.size)
        if not text:
            text = group.text
            first = group
            last = group
        elif group.text == last.text and abs(group.x0 - last.x0) < 0.2 * size and abs(group.y - last.y) < 0.2 * size:
            continue  # printed twice to look bold
        elif (gap > CELL_GAP * size and not LIST_MARKER.fullmatch(text.strip())) or is_separated(last, group):
            groups.append(_build_group(text, first, last))
            text = group.text
            first = group
            last = group
        else:
            needs_space = gap > WORD_GAP * size or gap < -size
            if needs_space and not text.endswith(" "):
                text += " "
            text += group.text
            last = group if group.x1 >= last.x1 else replace(last, size=size)
            if group.size > first.size:
                first = replace(first, y=group.y, size=group.size)
    return (*groups, _build_group(text, first, last))


def _build_group(text: str, first: WordGroup, last: WordGroup) -> WordGroup:
    """Build a word group that spans from `first` to `last`, with the baseline and font size of `first`."""
    return WordGroup(" ".join(text.split()), first.x0, max(first.x1, last.x1), first.y, first.size)


def join_rotated_text(runs: Iterable[TextRun]) -> str:
    """Join the rotated runs, which belong to no row, in drawing order."""
    texts = [normalize_chars(run.text) for run in runs if run.rotated]
    parts = [text if len(text) < 2 or text.endswith(" ") else text + " " for text in texts]
    return " ".join("".join(parts).split())
