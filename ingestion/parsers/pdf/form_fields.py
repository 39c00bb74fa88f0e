"""Put what was filled into a PDF form beside its printed labels. Runs in the sandbox.

A page's text lacks the values, and a field's name, such as "Check Box4", often says nothing. So the place decides.
pypdf does not tell where a character is, which is why PDFium gives the text of these pages.
"""

from collections.abc import Sequence
from typing import Any, NamedTuple

from pypdf import PageObject
from pypdfium2 import PdfDocument
from pypdfium2.raw import FPDFText_GetUnicode

_HIDDEN = 1 << 1 | 1 << 5  # Flags of an annotation.
_PASSWORD_OR_BUTTON = 1 << 13 | 1 << 16  # Flags of a field.
_LINE_HEIGHT = 20  # In points. A taller field has its label beside its top.


class FilledField(NamedTuple):
    """A field's value as text, its name, and its left and top edges and the bottom of its first line in points."""

    text: str
    name: str
    left: float
    top: float
    bottom: float


def list_fields(page: PageObject) -> list[FilledField]:
    """Return a page's visible check boxes, filled fields and typed-on text, from left to right."""
    fields: list[FilledField] = []
    for reference in page.annotations or ():
        widget: Any = reference.get_object()
        if not isinstance(widget, dict) or widget.get("/F", 0) & _HIDDEN:
            continue
        if text := _read_value(widget):
            name = str(_inherit(widget, "/TU") or _inherit(widget, "/T") or "")
            left, bottom, right, top = (float(edge) for edge in widget["/Rect"])
            bottom, top = sorted((bottom, top))
            fields.append(FilledField(text, name, min(left, right), top, max(bottom, top - _LINE_HEIGHT)))
    return sorted(fields, key=lambda field: field.left)


def _inherit(widget: Any, key: str) -> Any:
    """Return an entry of a widget or of the field that it belongs to, or None."""
    value = widget.get_inherited(key)
    return value.get_object() if value else None


def _read_value(widget: Any) -> str:
    """Return what an annotation shows as a field's value, or ""."""
    if widget.get("/Subtype") == "/FreeText":  # How a form without fields is filled in.
        return str(_inherit(widget, "/Contents") or "")
    if (_inherit(widget, "/Ff") or 0) & _PASSWORD_OR_BUTTON:
        return ""

    kind = _inherit(widget, "/FT")
    value = _inherit(widget, "/V")
    if kind == "/Btn":
        return "☐" if (widget.get("/AS") or value or "/Off") == "/Off" else "☒"

    # A list may store a code for the choice that it shows.
    options = (option.get_object() for option in _inherit(widget, "/Opt") or ())
    labels = dict(option for option in options if isinstance(option, list))
    chosen = value if isinstance(value, list) else [value]
    return ", ".join(str(labels.get(choice, choice)) for choice in chosen if isinstance(choice, str))


def read_with_pdfium(data: bytes, number: int, fields: Sequence[FilledField]) -> str:
    """Return the text of the page with this index, with each field where it stands: "Name: Ana", "☐ tea ☒ coffee"."""
    layer = PdfDocument(data)[number].get_textpage()
    characters = [chr(FPDFText_GetUnicode(layer, index)) for index in range(layer.count_chars())]
    places: dict[int, tuple[float, float]] = {}
    for index, character in enumerate(characters):
        if not character.isspace():
            left, bottom, right, top = layer.get_charbox(index, loose=True)
            places[index] = (left + right) / 2, (bottom + top) / 2

    characters.append("")  # The page may have no text.
    for field in fields:
        level = [index for index, (_, y) in places.items() if field.bottom <= y <= field.top]
        if before := [index for index in level if places[index][0] < field.left]:
            characters[max(before, key=places.__getitem__)] += f" {field.text} "
        elif level:
            first = min(level, key=places.__getitem__)
            characters[first] = f"{field.text} {characters[first]}"
        else:
            line = f"\n{field.name}: {field.text}" if field.name else f"\n{field.text}"
            # It follows the nearest line above it, which may be its label.
            above = {index: y for index, (_, y) in places.items() if y > field.top}
            lowest = min(above.values(), default=0)
            end = max((index for index, y in above.items() if y < lowest + _LINE_HEIGHT / 4), default=-1)
            characters[end] += line
    return "".join(characters).replace("\x02", "-\n")  # PDFium's mark for a hyphen that ends a line.
