"""Check a PDF's password, repair it, and read its annotations, with pypdf. Runs in the sandbox."""

from functools import cache
from io import BytesIO
from itertools import batched
from typing import Any

from pypdf import PdfReader, PdfWriter
from pypdfium2 import PdfMatrix

from ingestion.parsers.pdf.geometry import Box, FilledField
from ingestion.parsers.sandbox_child import SandboxRejectionError

_HIDDEN = 1 << 1 | 1 << 5  # Flags of an annotation.
_PASSWORD_OR_BUTTON = 1 << 13 | 1 << 16  # Flags of a field.
_LINE_HEIGHT = 20  # In points. A taller field has its label beside its top.


def check_password(data: bytes, options: dict[str, Any]) -> None:
    """Raise `SandboxRejectionError` if the PDF called `options["name"]` needs a password."""
    if (reader := _open_document(data)).is_encrypted and not reader.decrypt(""):  # One against copying is none.
        message = f"{options['name']!r} is encrypted."
        raise SandboxRejectionError("encrypted", message, "Remove the password and upload it again.")


@cache  # The process reads one file.
def _open_document(data: bytes) -> PdfReader:
    return PdfReader(BytesIO(data))


def repair_document(data: bytes, name: str) -> bytes:
    """Write a damaged PDF anew, or raise `SandboxRejectionError` if it needs a password."""
    check_password(data, {"name": name})
    output = BytesIO()
    PdfWriter(clone_from=_open_document(data)).write(output)
    return output.getvalue()


def read_annotations(data: bytes, number: int, upright: PdfMatrix) -> tuple[list[FilledField], list[Box]]:
    """Return what was added to the page with this index, which `upright` turns.

    Returns:
        Its visible check boxes, filled fields and typed-on text, from left to right; and the areas that are struck out.
    """
    fields: list[FilledField] = []
    struck: list[Box] = []
    for reference in _open_document(data).pages[number].annotations or ():
        widget: Any = reference.get_object()
        if not isinstance(widget, dict) or widget.get("/F", 0) & _HIDDEN or "/Rect" not in widget:
            continue
        if widget.get("/Subtype") == "/StrikeOut":
            lines = batched(_inherit(widget, "/QuadPoints") or widget["/Rect"], 8)
            struck += [_enclose(line, upright) for line in lines]
        elif text := _read_value(widget):
            name = str(_inherit(widget, "/TU") or _inherit(widget, "/T") or "")
            box = _enclose(widget["/Rect"], upright)
            fields.append(FilledField(text, name, box._replace(bottom=max(box.bottom, box.top - _LINE_HEIGHT))))
    return sorted(fields, key=lambda field: field.box.left), struck


def _enclose(coordinates: Any, upright: PdfMatrix) -> Box:
    """Return the box around the points in an array of alternating x and y."""
    return Box.around([upright.on_point(float(x), float(y)) for x, y in batched(coordinates, 2)])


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
