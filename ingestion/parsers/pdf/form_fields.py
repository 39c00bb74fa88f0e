"""Extract filled-in form fields and text annotations with their labels. Runs in the sandbox."""

import re
from collections.abc import Callable, Iterator, Sequence
from ctypes import c_ushort, string_at
from dataclasses import dataclass, replace
from typing import Any

import pypdfium2_raw as pdfium

from ingestion.parsers.pdf.runs import Matrix, Row, TextRun, WordGroup, normalize_chars

TICKED = "☑"
UNTICKED = "☐"
_HIDDEN_FLAGS = pdfium.FPDF_ANNOT_FLAG_HIDDEN | pdfium.FPDF_ANNOT_FLAG_NOVIEW
_PASSWORD = 1 << 13
_BOXES = (pdfium.FPDF_FORMFIELD_CHECKBOX, pdfium.FPDF_FORMFIELD_RADIOBUTTON)
_CHOICES = (pdfium.FPDF_FORMFIELD_COMBOBOX, pdfium.FPDF_FORMFIELD_LISTBOX)
_MAX_LABEL_LENGTH = 80  # characters
_MAX_LABEL_GAP = 3.0  # font sizes
_FONT_SIZE = 10.0  # points
_FILLER = " \t:_.…"  # Characters that mark a blank to fill in.
_UNNAMED = re.compile(  # Default field names of form editors.
    r"(?:text|textfeld|text ?field|text ?box|field|feld|champ|campo|undefined|untitled|check ?box|kontrollkästchen"
    r"|radio ?button|option ?button|button|group|gruppe|choice|yes|on|fill|f|c|p|page)?[ \d]*|.*[\[\]#].*",
    re.IGNORECASE,
)


@dataclass(frozen=True, slots=True)
class FieldValue:
    """A form field's value and its bounds in points.

    Attributes:
        name: Label set by the form's author.
        choice: A radio button's option, such as "vegan" in the group "diet".
    """

    text: str
    name: str
    choice: str
    x0: float
    x1: float
    bottom: float
    top: float

    @property
    def is_box(self) -> bool:
        """Whether this is a checkbox or radio button."""
        return self.text in (TICKED, UNTICKED)


def extract_fields(page: Any, form: Any, transform: Matrix) -> list[FieldValue]:
    """Return a page's non-empty visible fields. Checkboxes are omitted if none is ticked.

    Args:
        page: PDFium page handle.
        form: PDFium form handle, or None if the document has no form.
        transform: Maps page coordinates to displayed coordinates.
    """
    fields: list[FieldValue] = []
    for number in range(pdfium.FPDFPage_GetAnnotCount(page)):
        annotation = pdfium.FPDFPage_GetAnnot(page, number)
        if annotation and not pdfium.FPDFAnnot_GetFlags(annotation) & _HIDDEN_FLAGS:
            text, name, choice = _read_annotation(form, annotation)
            if text:
                fields.append(FieldValue(text, name, choice, *_get_bounds(annotation, transform)))
        pdfium.FPDFPage_CloseAnnot(annotation)

    ticked = any(field.text == TICKED for field in fields)
    return [field for field in fields if ticked or not field.is_box]


def _read_annotation(form: Any, annotation: Any) -> tuple[str, str, str]:
    """Return the (text, name, choice) of a form field or a text annotation, as in `FieldValue`.

    All three are empty for a password field and for other kinds of annotation.
    """
    kind = pdfium.FPDFAnnot_GetSubtype(annotation)
    if kind == pdfium.FPDF_ANNOT_FREETEXT:
        return _clean_lines(_read_string(pdfium.FPDFAnnot_GetStringValue, annotation, b"Contents")), "", ""
    if kind != pdfium.FPDF_ANNOT_WIDGET or not form:
        return "", "", ""

    kind = pdfium.FPDFAnnot_GetFormFieldType(form, annotation)
    name = _get_label(form, annotation)
    if kind in _BOXES:
        state = _read_string(pdfium.FPDFAnnot_GetStringValue, annotation, b"AS")
        choice = state if kind == pdfium.FPDF_FORMFIELD_RADIOBUTTON and not _UNNAMED.fullmatch(state) else ""
        return UNTICKED if state in ("", "Off") else TICKED, name, choice

    is_password = pdfium.FPDFAnnot_GetFormFieldFlags(form, annotation) & _PASSWORD
    if kind not in (*_CHOICES, pdfium.FPDF_FORMFIELD_TEXTFIELD) or is_password:
        return "", "", ""
    chosen = ", ".join(_iter_selected_options(form, annotation)) if kind in _CHOICES else ""
    return chosen or _clean_lines(_read_string(pdfium.FPDFAnnot_GetFormFieldValue, form, annotation)), name, ""


def _iter_selected_options(form: Any, annotation: Any) -> Iterator[str]:
    for number in range(pdfium.FPDFAnnot_GetOptionCount(form, annotation)):
        if pdfium.FPDFAnnot_IsOptionSelected(form, annotation, number):
            yield normalize_chars(_read_string(pdfium.FPDFAnnot_GetOptionLabel, form, annotation, number)).strip()


def _get_label(form: Any, annotation: Any) -> str:
    """Return the field's tooltip, or else its name as words ("favourite food"). A default such as "Text1" gives ""."""
    tooltip = _read_string(pdfium.FPDFAnnot_GetFormFieldAlternateName, form, annotation)
    if label := normalize_chars(tooltip).strip(_FILLER):
        return label

    name = normalize_chars(_read_string(pdfium.FPDFAnnot_GetFormFieldName, form, annotation)).rpartition(".")[2]
    name = re.sub(r"(?<=[a-z])(?=[A-Z])|_+", " ", name).strip(_FILLER)
    return "" if _UNNAMED.fullmatch(name) else name


def _clean_lines(text: str) -> str:
    """Normalise the characters of each line, and strip the whitespace around it."""
    return "\n".join(normalize_chars(line).strip() for line in text.splitlines()).strip()


def _read_string(getter: Callable[..., int], *arguments: Any) -> str:
    """Return the string from a PDFium function that writes UTF-16 into a buffer."""
    size = getter(*arguments, None, 0)
    buffer = (c_ushort * (size // 2 + 1))()
    getter(*arguments, buffer, size)
    return string_at(buffer, max(size - 2, 0)).decode("utf-16-le", "replace")


def _get_bounds(annotation: Any, transform: Matrix) -> tuple[float, float, float, float]:
    """Return an annotation's (left, right, bottom, top) on the displayed page."""
    rect = pdfium.FS_RECTF()
    pdfium.FPDFAnnot_GetRect(annotation, rect)
    x0, y0 = transform.transform_point(rect.left, rect.bottom)
    x1, y1 = transform.transform_point(rect.right, rect.top)
    return min(x0, x1), max(x0, x1), min(y0, y1), max(y0, y1)


def merge_fields(rows: Sequence[Row], runs: Sequence[TextRun], fields: Sequence[FieldValue]) -> list[Row]:
    """Merge field values into a page's rows, next to their printed labels: "Name: Ana", "☑ vegan".

    A field without a printed label uses its name. Values already in the page's `runs` are not repeated.
    """
    printed = [list(row) for row in rows]
    lines: dict[str, Row] = {}
    for field in fields:
        if _is_shown(field, runs):
            continue
        row, label = _find_printed_label(field, printed)
        if field.is_box and label:
            row[row.index(label)] = _attach_checkbox(label, field)
        elif field.text != UNTICKED:
            line = _build_field_line(field, label)
            lines.setdefault(line.text, (line,))
            if label:
                row.remove(label)

    remaining = [tuple(row) for row in printed if row]
    return sorted([*remaining, *lines.values()], key=lambda row: -row[0].y)


def _is_shown(field: FieldValue, runs: Sequence[TextRun]) -> bool:
    """Return whether a field's value is already printed within its bounds, as part of the page's text."""
    inside = [run for run in runs if field.x0 - 2 <= run.x0 <= field.x1 and field.bottom <= run.y <= field.top]
    return "".join(field.text.split()) in "".join("".join(run.text.split()) for run in inside)


def _find_printed_label(field: FieldValue, rows: Sequence[list[WordGroup]]) -> tuple[list[WordGroup], WordGroup | None]:
    """Return the row with a field's printed label and the label itself, or ([], None).

    The label is the nearest text at the same height: left of a field, or on either side of a checkbox.
    """
    for row in rows:
        level = [group for group in row if field.bottom - 2 <= group.y + 0.3 * group.size <= field.top + 2]
        fitting = [
            group for group in level if _measure_label_distance(group, field) is not None and _is_label(group.text)
        ]
        if fitting:
            return row, min(fitting, key=lambda group: _measure_label_distance(group, field) or 0.0)
    return [], None


def _measure_label_distance(group: WordGroup, field: FieldValue) -> float | None:
    """Return the horizontal distance from a text to a field in points, or None if it cannot be the field's label.

    A label starts left of its field, or is close to either side of a checkbox.
    """
    if not field.is_box:
        return field.x0 - group.x0 if group.x0 < field.x0 else None
    distance = max(group.x0 - field.x1, field.x0 - group.x1)
    return distance if -2 <= distance <= _MAX_LABEL_GAP * group.size else None


def _is_label(text: str) -> bool:
    """Return whether text could label a field: it is short, has a letter, and has no blank to fill in within it."""
    text = text.strip(_FILLER)
    return len(text) <= _MAX_LABEL_LENGTH and any(map(str.isalpha, text)) and not re.search(r"_{2}|…|\.{3}", text)


def _attach_checkbox(label: WordGroup, field: FieldValue) -> WordGroup:
    """Return the label with the box's symbol added on the side where the box is."""
    before = field.x0 < label.x0
    text = f"{field.text} {label.text}" if before else f"{label.text} {field.text}"
    return replace(label, text=text, x0=min(label.x0, field.x0), x1=max(label.x1, field.x1))


def _build_field_line(field: FieldValue, label: WordGroup | None) -> WordGroup:
    """Build a line such as "Name: Ana" for a field, at the position of its printed label if it has one."""
    name = label.text.strip(_FILLER) if label else field.name
    if field.is_box and not field.choice:
        text = f"{field.text} {name}".strip()
    else:
        separator = " " if name.endswith("?") else ": "
        text = separator.join(filter(None, (name, field.choice or field.text)))

    if label:
        return WordGroup(text, label.x0, field.x1, label.y, label.size, alone=True)
    y = field.top - min(field.top - field.bottom, _FONT_SIZE)
    return WordGroup(text, field.x0, field.x1, y, _FONT_SIZE, alone=True)
