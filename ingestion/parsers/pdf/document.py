"""Extract the text of a PDF's pages, also of scanned ones, without headers and footers. Runs in the sandbox."""

import re
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Sequence
from ctypes import POINTER, c_char, create_string_buffer
from itertools import pairwise
from statistics import median
from typing import Any

import pypdfium2_raw as pdfium

from ingestion.parsers.media.tesseract import INSTALL_HINT, MAX_PAGES, MAX_SIDE_PIXELS, recognize_text
from ingestion.parsers.pdf.form_fields import extract_fields, merge_fields
from ingestion.parsers.pdf.layout import Grid, find_blocks
from ingestion.parsers.pdf.paragraphs import build_vocabulary, continues_sentence, join_lines, render_blocks
from ingestion.parsers.pdf.runs import (
    CharacterBudget,
    CharacterLimitError,
    Row,
    WordGroup,
    extract_page_content,
    get_page_rotation,
    group_rows,
    join_rotated_text,
)
from ingestion.parsers.sandbox_child import SandboxRejectionError

PAGE_BREAK = "\n\n"
_FORM_FILL_INFO = pdfium.FPDF_FORMFILLINFO(version=2)  # Must stay alive while a form is open.
_UNMAPPED_CHAR = re.compile("[\ufffd\ue000-\uf8ff]")
_MAX_UNMAPPED_RATIO = 0.3  # Above this, the fonts lack a usable Unicode mapping.
_EDGE_ROWS = 3
_SAME_HEIGHT = 6.0  # points
_MAX_LENGTH = 100  # characters
_MIN_GAP = 1.25  # Between a header and the body, in line spacings.
_PAGE_NUMBER = re.compile(r"[^\w#]*(?:(?:page|seite|p|s|página|pagina)\.? *)?#(?: *(?:/|of|von|de|-) *#)?[^\w#]*")
_MAX_STAMP_LENGTH = 60  # Scanner apps add a line of real text.
_MAX_SCALE = 300 / 72
_PICTURE_TYPES = (pdfium.FPDF_PAGEOBJ_IMAGE, pdfium.FPDF_PAGEOBJ_FORM)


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
    rows = _strip_headers_and_footers([rows for rows, _ in contents])
    blocks = [find_blocks(page) for page in rows]
    words = build_vocabulary(block for page in blocks for block in page)
    texts = [render_blocks(page, words) for page in blocks]

    texts = ["\n\n".join(filter(None, (text, rotated))) for text, (_, rotated) in zip(texts, contents, strict=True)]
    texts, skipped = _recognize_scans(document, texts, options["tesseract"])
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
    buffer = create_string_buffer(128)
    pdfium.FPDF_GetMetaText(document, field, buffer, len(buffer))
    return buffer.raw.decode("utf-16-le", "replace").strip("\x00")


def _open_document(data: bytes, name: str) -> Any:
    """Open a document, which `data` must outlive. Files with only an owner password open normally."""
    no_fonts = (POINTER(c_char) * 1)()  # text is measured alike on every machine, whatever fonts it has
    pdfium.FPDF_InitLibraryWithConfig(pdfium.FPDF_LIBRARY_CONFIG(version=2, m_pUserFontPaths=no_fonts))
    document = pdfium.FPDF_LoadMemDocument64(data, len(data), None)
    if document:
        return document
    if pdfium.FPDF_GetLastError() in (pdfium.FPDF_ERR_PASSWORD, pdfium.FPDF_ERR_SECURITY):
        raise SandboxRejectionError("encrypted", f"{name!r} is encrypted.", "Remove the password and upload it again.")
    raise _damaged_error(name)


def _extract_pages(document: Any, options: dict[str, Any]) -> list[tuple[list[Row], str]]:
    """Return each page's rows and rotated text."""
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
    """Return a page's rows and rotated text, or None if it is damaged."""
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
    """Return the joined "text" and the byte ranges of its "pages". A sentence may continue across pages."""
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


def _strip_headers_and_footers(pages: Sequence[list[Row]]) -> list[list[Row]]:
    """Remove text that repeats at the same height on most pages, or most even or odd ones.

    Digits are ignored when comparing. At most three rows go at each end, and none if most pages would become empty.
    """
    positions = _index_edge_text(pages)
    stripped = [_strip_page(rows, positions, number, len(pages)) for number, rows in enumerate(pages)]
    emptied = sum(bool(before) and not after for before, after in zip(pages, stripped, strict=True))
    return list(pages) if emptied * 2 > len(pages) else stripped


_Positions = dict[str, list[tuple[int, float]]]


def _index_edge_text(pages: Sequence[list[Row]]) -> _Positions:
    """Map digit-masked text near a page edge to its (page, height) positions."""
    positions: _Positions = defaultdict(list)
    for number, rows in enumerate(pages):
        edges = rows if len(rows) <= 2 * _EDGE_ROWS else [*rows[:_EDGE_ROWS], *rows[-_EDGE_ROWS:]]
        for row in edges:
            for group in row:
                positions[_mask_digits(group.text)].append((number, group.y))
    return positions


def _mask_digits(text: str) -> str:
    """Normalise and case-fold text, and replace each number with "#"."""
    return re.sub(r"\d+", "#", unicodedata.normalize("NFKC", text).casefold())


def _strip_page(rows: list[Row], positions: _Positions, number: int, count: int) -> list[Row]:
    """Remove the repeated header and footer from the rows of page `number`, out of `count` pages."""
    steps = [above[0].y - below[0].y for above, below in pairwise(rows)]
    line_spacing = min(median(steps), 2 * rows[0][0].size) if steps else 0.0

    kept = list(rows)
    for index in (0, -1):
        from_edge = kept if index == 0 else kept[::-1]
        margin_rows = _count_margin_rows(from_edge, positions, number, count, line_spacing)
        kept = kept[margin_rows:] if index == 0 else kept[: len(kept) - margin_rows]
        if kept and not margin_rows:
            rest = tuple(group for group in kept[index] if not _is_repeated(group, positions, number, count))
            kept[index] = rest or kept[index]
    return kept


def _count_margin_rows(rows: list[Row], positions: _Positions, number: int, count: int, line_spacing: float) -> int:
    """Count the leading rows that repeat and are either set apart or page numbers."""
    margin_rows = 0
    for index, row in enumerate(rows[:_EDGE_ROWS], start=1):
        if not all(_is_repeated(group, positions, number, count) for group in row):
            break
        step = abs(row[0].y - rows[index][0].y) if index < len(rows) else _MIN_GAP * line_spacing + 1
        if step > _MIN_GAP * line_spacing or all(_PAGE_NUMBER.fullmatch(_mask_digits(group.text)) for group in row):
            margin_rows = index
    return margin_rows


def _is_repeated(group: WordGroup, positions: _Positions, number: int, count: int) -> bool:
    """Return whether a short text recurs at its height on most pages, or on most even or most odd ones."""
    if len(group.text) > _MAX_LENGTH:
        return False

    occurrences = positions.get(_mask_digits(group.text), ())
    matching_pages = {page for page, y in occurrences if abs(y - group.y) <= _SAME_HEIGHT}
    if len(matching_pages) >= 2 and len(matching_pages) * 2 > count:
        return True

    same_side = sum(page % 2 == number % 2 for page in matching_pages)
    sides = (count + (number + 1) % 2) // 2
    return same_side >= 3 and same_side * 2 > sides


# --- Recognise the text of scanned PDF pages. Runs in the sandbox.


def _recognize_scans(document: Any, texts: Sequence[str], command: list[str] | None) -> tuple[list[str], Counter[str]]:
    """Recognise the text of the pages that have a picture and next to no text layer.

    Args:
        document: PDFium's handle.
        texts: Each page's text layer.
        command: Tesseract's command line, or None if it is not installed.

    Returns:
        Each page's text, and counts of what was skipped, by reason.
    """
    pages = list(texts)
    skipped: Counter[str] = Counter()
    remaining = MAX_PAGES

    for number, text in enumerate(texts):
        if len(text) > _MAX_STAMP_LENGTH or not (page := pdfium.FPDF_LoadPage(document, number)):
            continue
        if _has_picture(page):
            if command is None:
                skipped["Scanned pages, which need Tesseract (`apt install tesseract-ocr`),"] += 1
            elif remaining:
                remaining -= 1
                pages[number] = max(text, recognize_text(command, *_render(page), skipped), key=len)
            else:
                skipped[f"Scanned pages after the first {MAX_PAGES}"] += 1
        pdfium.FPDF_ClosePage(page)
    return pages, skipped


def _has_picture(page: Any) -> bool:
    objects = (pdfium.FPDFPage_GetObject(page, index) for index in range(pdfium.FPDFPage_CountObjects(page)))
    return any(pdfium.FPDFPageObj_GetType(page_object) in _PICTURE_TYPES for page_object in objects)


def _render(page: Any) -> tuple[int, bytes]:
    """Return the width and the grey pixels of a page."""
    points = pdfium.FPDF_GetPageWidthF(page), pdfium.FPDF_GetPageHeightF(page)
    scale = min(_MAX_SCALE, MAX_SIDE_PIXELS / max(points))
    width, height = (max(1, round(side * scale)) for side in points)
    pixels = create_string_buffer(b"\xff" * width * height, width * height)
    bitmap = pdfium.FPDFBitmap_CreateEx(width, height, pdfium.FPDFBitmap_Gray, pixels, width)
    pdfium.FPDF_RenderPageBitmap(bitmap, page, 0, 0, width, height, 0, 0)
    pdfium.FPDFBitmap_Destroy(bitmap)
    return width, pixels.raw
