"""Read a PDF page as it is shown: with its form filled in, its tables in columns, and struck words within "~~".

Runs in the sandbox. A page is a list of characters, which each step edits in place, so that their indices hold.
"""

import re
from collections.abc import Mapping, Sequence

from pypdfium2 import PdfPage, PdfTextPage, raw

from ingestion.parsers.pdf.geometry import (
    Box,
    FilledField,
    Place,
    list_rules,
    measure_gap,
    open_text,
    place_characters,
)
from ingestion.parsers.pdf.tables import Table, find_tables, is_ruled, write_table

_READ_ANNOTATIONS = (raw.FPDF_ANNOT_WIDGET, raw.FPDF_ANNOT_FREETEXT, raw.FPDF_ANNOT_STRIKEOUT)
_HYPHEN_AT_END = re.compile("[\x02\ufffe]")  # PDFium's marks for a hyphen that ends a line.
_STRIKE = "\ufdd0"  # Unicode reserves it for internal use.
_MIN_SPACE = 0.15  # In heights of a line.
_SAME_LINE = 5  # In points.


def read_page(page: PdfPage, number: int, data: bytes) -> str:
    """Return the text of the page with this index in the file `data`."""
    layer, upright = open_text(page)
    characters = _list_characters(layer)

    drawn_rules = list_rules(page)
    rules = [Box(*upright.on_rect(*drawn)) for drawn in drawn_rules]
    pairs = zip(rules, drawn_rules, strict=True)
    on_text = [rule for rule, drawn in pairs if rule.is_wide and layer.get_text_bounded(*drawn.widen(0.1))]
    fields, struck_areas = [], []
    if _is_annotated(page):
        from ingestion.parsers.pdf.structure import read_annotations

        fields, struck_areas = read_annotations(data, number, upright)
    if not (on_text or fields or struck_areas or is_ruled(rules)):  # Placing the characters takes longer than all else.
        return "".join(characters)

    places = place_characters(layer, characters, upright)
    struck = {index for rule in on_text for index in _find_struck(rule, places)}
    struck |= {index for area in struck_areas for index, place in places.items() if area.holds(place.x, place.y)}
    for index in struck:
        characters[index] = f"{_STRIKE}{characters[index]}{_STRIKE}"

    tables = find_tables(rules, places.values())
    characters.append("")  # The page may have no text.
    for field in fields:
        _insert_field(characters, places, field, tables)
    for cells in tables:
        write_table(characters, places, cells)
    # Neighbouring struck characters share one pair of marks.
    return re.sub(f"{_STRIKE}( *){_STRIKE}", r"\1", "".join(characters)).replace(_STRIKE, "~~")


def _list_characters(layer: PdfTextPage) -> list[str]:
    """Return a page's characters, without the line breaks that PDFium puts inside a line.

    It does so in rotated text, and on a sparse page if the letters are drawn one by one, as Chromium draws them.
    """
    text = layer.get_text_range()
    if len(text) != layer.count_chars():  # The indices would not hold. Asking for each character is slower.
        text = "".join(chr(raw.FPDFText_GetUnicode(layer, index)) for index in range(layer.count_chars()))

    characters = list(text)
    for found in re.finditer(r"\r\n(?<=.\r\n)(?=.)", text):
        start, end = found.span()
        if (gap := measure_gap(layer, start - 1, end)) is not None:
            characters[start:end] = "", " " if gap > _MIN_SPACE else ""
    for found in _HYPHEN_AT_END.finditer(text):
        characters[found.start()] = "-\n"
    return characters


def _is_annotated(page: PdfPage) -> bool:
    """Return whether a page has a form's field, typed-on text or a strike-out."""
    annotations = (raw.FPDFPage_GetAnnot(page, index) for index in range(raw.FPDFPage_GetAnnotCount(page)))
    return any(raw.FPDFAnnot_GetSubtype(annotation) in _READ_ANNOTATIONS for annotation in annotations)


def _find_struck(rule: Box, places: Mapping[int, Place]) -> list[int]:
    """Return the indices of the characters that a horizontal rule strikes out.

    It must pass through their middle, and end near them. A longer one is decoration, such as a line behind a heading.
    One that is shorter than a letter belongs to its outline, as the bar of an "e" does.
    """
    height = (rule.bottom + rule.top) / 2
    crossed = {
        index: place
        for index, place in places.items()
        if rule.left <= place.x <= rule.right and abs(place.y - height) < place.ascent / 5
    }
    reaches_left = any(place.x - rule.left < 2 * place.ascent for place in crossed.values())
    reaches_right = any(rule.right - place.x < 2 * place.ascent for place in crossed.values())
    is_long = all(rule.right - rule.left > 0.9 * place.width for place in crossed.values())
    return list(crossed) if reaches_left and reaches_right and is_long else []


def _insert_field(characters: list[str], places: dict[int, Place], field: FilledField, tables: Sequence[Table]) -> None:
    """Put a field's text in its empty cell, or beside its printed label: "Name: Ana", "☐ tea ☒ coffee".

    The place decides, because a field's name, such as "Check Box4", often says nothing.
    """
    text, name, box = field
    middle = Place((box.left + box.right) / 2, (box.bottom + box.top) / 2)
    cell = next((cell for cells in tables for cell in cells if cell.holds(middle.x, middle.y)), None)
    if cell and not any(cell.holds(place.x, place.y) for place in places.values()):
        places[len(characters)] = middle
        characters.append(text)
        return

    level = [index for index, place in places.items() if box.bottom <= place.y <= box.top]
    if before := [index for index in level if places[index].x < box.left]:
        characters[max(before, key=places.__getitem__)] += f" {text} "
    elif level:
        first = min(level, key=places.__getitem__)
        characters[first] = f"{text} {characters[first]}"
    else:
        # It follows the nearest line above it, which may be its label.
        above = {index: place.y for index, place in places.items() if place.y > box.top}
        lowest = min(above.values(), default=0)
        end = max((index for index, y in above.items() if y < lowest + _SAME_LINE), default=-1)
        characters[end] += f"\n{name}: {text}" if name else f"\n{text}"
