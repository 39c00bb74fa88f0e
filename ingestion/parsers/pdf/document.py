"""Extract the text of a PDF's pages, also of scanned ones, without headers and footers. Runs in the sandbox."""

import re
from ctypes import POINTER, c_char, create_string_buffer
from typing import Any

import pypdfium2_raw as pdfium

from ingestion.parsers.media.tesseract import INSTALL_HINT
from ingestion.parsers.pdf.form_fields import extract_fields, merge_fields
from ingestion.parsers.pdf.layout import find_blocks
from ingestion.parsers.pdf.margins import strip_headers_and_footers
from ingestion.parsers.pdf.paragraphs import build_vocabulary, continues_sentence, join_lines, render_blocks
from ingestion.parsers.pdf.ruled_tables import Grid
from ingestion.parsers.pdf.runs import (
    CharacterBudget,
    CharacterLimitError,
    Row,
    extract_page_content,
    get_page_rotation,
    group_rows,
    join_rotated_text,
)
from ingestion.parsers.pdf.scans import recognize_scans
from ingestion.parsers.sandbox_child import SandboxRejectionError

PAGE_BREAK = "\n\n"
_FORM_FILL_INFO = pdfium.FPDF_FORMFILLINFO(version=2)  # Must stay alive while a form is open.
_UNMAPPED_CHAR = re.compile("[\ufffd\ue000-\uf8ff]")
_MAX_UNMAPPED_RATIO = 0.3  # Above this, the fonts lack a usable Unicode mapping.


def extract_document(data: bytes, options: dict[str, Any]) -> dict[str, Any]:
    """Extract a PDF's text in reading order.

    Args:
        data: File content.
        options: The file's `name`, `limit_pages` and `limit_chars`, and the `tesseract` command or None.

    Returns:
        A mapping with "text", "pages" (the byte range of each page), "title", "saved_at" (the days of creation and
        change), "saved_by" and "skipped" (counts by reason).

    Raises:
        SandboxRejectionError: If it is encrypted, damaged, too large or has no usable text layer.
    """
    document = _open_document(data, options["name"])
    contents = _extract_pages(document, options)
    rows = strip_headers_and_footers([rows for rows, _ in contents])
    blocks = [find_blocks(page) for page in rows]
    words = build_vocabulary(block for page in blocks for block in page)
    texts = [render_blocks(page, words) for page in blocks]

    texts = ["\n\n".join(filter(None, (text, rotated))) for text, (_, rotated) in zip(texts, contents, strict=True)]
    texts, skipped = recognize_scans(document, texts, options["tesseract"])
    _check_text_layer(texts, options["name"], has_ocr=options["tesseract"] is not None)

    saved_at = [_read_day(document, field) for field in (b"CreationDate", b"ModDate")]
    is_form = pdfium.FPDF_GetFormType(document)  # A form's author is its maker, not who filled it in.
    saved_by = "" if is_form else _read_metadata(document, b"Author")
    details = {"title": _find_title(rows[0]), "saved_at": saved_at, "saved_by": saved_by, "skipped": skipped}
    return _join_pages(texts, words) | details


def _read_day(document: Any, field: bytes) -> str:
    """Return "20230314" for a metadata field such as "D:20230314090000Z", or "" if it is missing."""
    return _read_metadata(document, field).removeprefix("D:")[:8]


def _read_metadata(document: Any, field: bytes) -> str:
    """Return a metadata field such as b"Author", or "" if it is missing or too long."""
    buffer = create_string_buffer(128)
    pdfium.FPDF_GetMetaText(document, field, buffer, len(buffer))
    return buffer.raw.decode("utf-16-le", "replace").strip("\x00")


def _open_document(data: bytes, name: str) -> Any:
    """Initialise PDFium and return the document's handle, which `data` must outlive.

    Raises `SandboxRejectionError` if it is damaged or needs a password. Files with only an owner password open
    normally.
    """
    no_fonts = (POINTER(c_char) * 1)()  # text is measured alike on every machine, whatever fonts it has
    pdfium.FPDF_InitLibraryWithConfig(pdfium.FPDF_LIBRARY_CONFIG(version=2, m_pUserFontPaths=no_fonts))
    document = pdfium.FPDF_LoadMemDocument64(data, len(data), None)
    if document:
        return document
    if pdfium.FPDF_GetLastError() in (pdfium.FPDF_ERR_PASSWORD, pdfium.FPDF_ERR_SECURITY):
        raise SandboxRejectionError("encrypted", f"{name!r} is encrypted.", "Remove the password and upload it again.")
    raise _damaged_error(name)


def _extract_pages(document: Any, options: dict[str, Any]) -> list[tuple[list[Row], str]]:
    """Return each page's rows and rotated text, which are empty for a damaged page.

    Raises `SandboxRejectionError` if there are too many pages or characters, or no page can be read.
    """
    name = options["name"]
    budget = CharacterBudget(options["limit_chars"])
    count = pdfium.FPDF_GetPageCount(document)
    form = _open_form(document)
    if count > options["limit_pages"]:
        raise SandboxRejectionError(
            "too_large", f"{name!r} has more than {options['limit_pages']:,} pages.", "Split the file."
        )

    try:
        results = [_extract_page(document, form, number, budget) for number in range(count)]
    except CharacterLimitError as cause:
        maximum = f"{options['limit_chars']:,}"
        raise SandboxRejectionError(
            "too_large", f"{name!r} has more than {maximum} characters.", "Split the file."
        ) from cause

    if not any(results):
        raise _damaged_error(name)
    return [page or ([], "") for page in results]


def _open_form(document: Any) -> Any:
    """Return the form handle, or None if there is no form."""
    if pdfium.FPDF_GetFormType(document) == pdfium.FORMTYPE_NONE:
        return None
    return pdfium.FPDFDOC_InitFormFillEnvironment(document, _FORM_FILL_INFO)


def _extract_page(document: Any, form: Any, number: int, budget: CharacterBudget) -> tuple[list[Row], str] | None:
    """Return a page's rows, including form values, and its rotated text, or None if it is damaged.

    `number` counts from 0. The page's characters are deducted from `budget`.
    """
    page = pdfium.FPDF_LoadPage(document, number)
    if not page:
        return None
    runs, rules = extract_page_content(page, budget)
    fields = extract_fields(page, form, get_page_rotation(page))
    budget.spend(sum(len(field.text) for field in fields))
    pdfium.FPDF_ClosePage(page)

    grid = Grid(rules)
    rows = group_rows(runs, grid.separates)
    return grid.merge_table_rows(merge_fields(rows, runs, fields) if fields else rows), join_rotated_text(runs)


def _damaged_error(name: str) -> SandboxRejectionError:
    return SandboxRejectionError(
        "malformed", f"{name!r} is damaged: it cannot be read as a PDF.", "Export or download it again."
    )


def _find_title(rows: list[Row]) -> str:
    """Return the text in the page's largest font."""
    groups = [group for row in rows for group in row]
    maximum = max((group.size for group in groups), default=0.0)
    return " ".join(group.text for group in groups if group.size == maximum)


def _check_text_layer(texts: list[str], name: str, has_ocr: bool) -> None:
    """Reject a PDF whose pages have no text, or too many characters without a Unicode mapping."""
    letters = "".join("".join(text[:2_000].split()) for text in texts)
    if not letters:
        raise SandboxRejectionError(
            "no_text",
            f"{name!r} has no readable text.",
            "Text recognition (OCR) needs a sharp scan of printed text." if has_ocr else INSTALL_HINT,
        )
    if len(_UNMAPPED_CHAR.findall(letters)) > _MAX_UNMAPPED_RATIO * len(letters):
        raise SandboxRejectionError(
            "no_text",
            f"{name!r} uses fonts without a Unicode mapping.",
            "Print it to a new PDF, or run text recognition (OCR) over it.",
        )


def _join_pages(texts: list[str], words: set[str]) -> dict[str, Any]:
    """Return the joined "text" and the byte ranges of its "pages". A sentence may continue across pages.

    `words` is the document's vocabulary, which decides whether a hyphen at the end of a page is kept.
    """
    parts: list[str] = []
    ranges: list[tuple[int, int]] = []
    position = 0
    for number, text in enumerate(texts):
        following = texts[number + 1] if number + 1 < len(texts) else ""
        separator = PAGE_BREAK if following or number + 1 < len(texts) else ""
        if text and following and continues_sentence(text, following):
            combined = join_lines(text, following, words).removesuffix(following)
            separator = " " if combined.endswith(" ") else ""
            text = combined.removesuffix(" ")

        size = len(text.encode())
        ranges.append((position, position + size))
        position += size + len(separator)
        parts += [text, separator]
    return {"text": "".join(parts), "pages": ranges}
