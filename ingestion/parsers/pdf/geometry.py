"""Tell where a PDF page has its characters, fields and rules, which are straight lines. Runs in the sandbox.

Lengths are in points, and y grows upwards.
"""

from collections import Counter
from collections.abc import Sequence
from ctypes import c_double, c_float, c_int
from itertools import pairwise
from math import degrees
from typing import NamedTuple

from pypdfium2 import PdfMatrix, PdfObject, PdfPage, PdfTextPage, raw

TOLERANCE = 3  # No rule is thicker, and rules that are no further apart touch.

type Point = tuple[float, float]


class Box(NamedTuple):
    """A rectangle with upright sides."""

    left: float
    bottom: float
    right: float
    top: float

    @classmethod
    def around(cls, points: Sequence[Point]) -> Box:
        """Return the smallest box that holds the points."""
        xs, ys = zip(*points, strict=True)
        return cls(min(xs), min(ys), max(xs), max(ys))

    @classmethod
    def enclose(cls, boxes: Sequence[Box]) -> Box:
        """Return the smallest box that holds the boxes."""
        return cls.around([corner for box in boxes for corner in ((box.left, box.bottom), (box.right, box.top))])

    @property
    def is_wide(self) -> bool:
        """Whether it is wider than high."""
        return self.right - self.left > self.top - self.bottom

    def holds(self, x: float, y: float) -> bool:
        """Return whether the point is in the box."""
        return self.left <= x <= self.right and self.bottom <= y <= self.top

    def overlaps(self, other: Box) -> bool:
        """Return whether the boxes have a point in common."""
        is_level = self.bottom <= other.top and other.bottom <= self.top
        return is_level and self.left <= other.right and other.left <= self.right

    def split_at_x(self, xs: Sequence[float]) -> list[Box]:
        """Return the parts between vertical cuts, which are given in rising order."""
        return [self._replace(left=left, right=right) for left, right in pairwise([self.left, *xs, self.right])]

    def split_at_y(self, ys: Sequence[float]) -> list[Box]:
        """Return the parts between horizontal cuts, which are given in rising order."""
        return [self._replace(bottom=bottom, top=top) for bottom, top in pairwise([self.bottom, *ys, self.top])]

    def widen(self, margin: float) -> Box:
        """Return the box with a margin on all sides."""
        return Box(self.left - margin, self.bottom - margin, self.right + margin, self.top + margin)


class Place(NamedTuple):
    """The middle of a character's width, its baseline, how far its font reaches above that, and its width."""

    x: float
    baseline: float
    ascent: float = 0
    width: float = 0

    @property
    def y(self) -> float:
        """The height of the middle of a small letter."""
        return self.baseline + self.ascent / 3


class FilledField(NamedTuple):
    """A form field's value as text, its name, and the box of its first line."""

    text: str
    name: str
    box: Box


def open_text(page: PdfPage) -> tuple[PdfTextPage, PdfMatrix]:
    """Return a page's text layer, and the rotation that makes most of its text run from left to right."""
    layer = page.get_textpage()
    sample = range(0, layer.count_chars(), layer.count_chars() // 50 + 1)
    turns = Counter(round(degrees(raw.FPDFText_GetCharAngle(layer, index)) / 90) for index in sample)
    rotation = -90 * max(turns, key=turns.__getitem__, default=0) % 360

    if (shown := page.get_rotation()) != rotation:  # PDFium mixes up the lines of a text that is shown sideways.
        page.set_rotation(rotation)
        layer = page.get_textpage()
        page.set_rotation(shown)
    return layer, PdfMatrix().rotate(rotation)


def measure_gap(layer: PdfTextPage, first: int, second: int) -> float | None:
    """Return how far one character follows another in heights of its line, or None if it is not next on that line."""
    upright = PdfMatrix().rotate(raw.FPDFText_GetCharAngle(layer, first), ccw=True, rad=True)
    one, other = (Box(*upright.on_rect(*layer.get_charbox(index, loose=True))) for index in (first, second))
    height = one.top - one.bottom
    is_next = one.bottom < (other.bottom + other.top) / 2 < one.top and other.left > one.left
    return (other.left - one.right) / height if is_next else None


def place_characters(layer: PdfTextPage, characters: Sequence[str], upright: PdfMatrix) -> dict[int, Place]:
    """Return the place of each character but white space, by its index, on the page turned upright."""
    places: dict[int, Place] = {}
    x, y = c_double(), c_double()
    for index, character in enumerate(characters):
        if character.strip():
            left, _, right, top = upright.on_rect(*layer.get_charbox(index, loose=True))
            raw.FPDFText_GetCharOrigin(layer, index, x, y)
            _, baseline = upright.on_point(x.value, y.value)
            places[index] = Place((left + right) / 2, baseline, top - baseline, right - left)
    return places


def list_rules(page: PdfPage) -> list[Box]:
    """Return the horizontal and vertical lines that a page draws, as strokes or as thin areas."""
    rules: list[Box] = []
    fill, stroke = c_int(), c_int()
    for path in page.get_objects([raw.FPDF_PAGEOBJ_PATH]):
        raw.FPDFPath_GetDrawMode(path, fill, stroke)
        for outline in _trace_outlines(path):
            for box in map(Box.around, pairwise(outline) if stroke.value else [outline]):
                thickness, length = sorted((box.right - box.left, box.top - box.bottom))
                if thickness <= TOLERANCE < length:
                    rules.append(box)
    return rules


def _trace_outlines(path: PdfObject) -> list[list[Point]]:
    """Return the points of each connected part of a path, on its page."""
    matrix = path.get_matrix()
    container = path
    while container := container.container:
        matrix = matrix.multiply(container.get_matrix())

    outlines: list[list[Point]] = []
    x, y = c_float(), c_float()
    for index in range(raw.FPDFPath_CountSegments(path)):
        segment = raw.FPDFPath_GetPathSegment(path, index)
        if not outlines or raw.FPDFPathSegment_GetType(segment) == raw.FPDF_SEGMENT_MOVETO:
            outlines.append([])
        raw.FPDFPathSegment_GetPoint(segment, x, y)
        outlines[-1].append(matrix.on_point(x.value, y.value))
    return outlines
