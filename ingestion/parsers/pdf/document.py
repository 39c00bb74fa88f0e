"""Read a PDF with pypdf. Runs in the sandbox.

The text comes in the order in which the file has it, which in real files is the order of reading, also in columns.
"""

import unicodedata
from io import BytesIO
from typing import Any

from pypdf import PageObject, PdfReader
from pypdf.errors import LimitReachedError, PdfReadError

from ingestion.parsers.media.tesseract import INSTALL_HINT
from ingestion.parsers.pdf.form_fields import list_fields, read_with_pdfium
from ingestion.parsers.pdf.scans import recognize_scans
from ingestion.parsers.sandbox_child import SandboxRejectionError

_PLAIN_CHARACTERS = str.maketrans({glyph: unicodedata.normalize("NFKC", glyph) for glyph in "ﬀﬁﬂﬃﬄﬅﬆ\u00a0"})
_UNMAPPED_CATEGORIES = ("Cc", "Co")  # Control and private-use characters.
_MAX_UNMAPPED_RATIO = 0.3


def check_password(data: bytes, options: dict[str, Any]) -> None:
    """Raise `SandboxRejectionError` if the PDF called `options["name"]` needs a password."""
    _open_document(data, options["name"])


def extract_document(data: bytes, options: dict[str, Any]) -> dict[str, Any]:
    """Extract the text of a PDF, with what was filled into its form and what its scans show.

    Args:
        data: File content.
        options: The file's `name` and `limit_pages`, and the `tesseract` command or None.

    Returns:
        A mapping with the text of the "pages", the "profile_name" of a LinkedIn profile, "saved_at" (the days of
        creation and change), "saved_by" and "skipped" (counts by reason).

    Raises:
        SandboxRejectionError: If it is encrypted, too large or has no readable text.
    """
    name = options["name"]
    try:
        reader = _open_document(data, name)
        if len(reader.pages) > options["limit_pages"]:
            message = f"{name!r} has more than {options['limit_pages']:,} pages."
            raise SandboxRejectionError("too_large", message, "Split the file.")
        texts = [_read_page(data, page, number) for number, page in enumerate(reader.pages)]
    except LimitReachedError as cause:
        raise SandboxRejectionError("too_large", f"{name!r} is too large when unpacked.", "Split the file.") from cause

    texts, skipped = recognize_scans(data, texts, options["tesseract"])
    if not any(texts):
        advice = "Text recognition (OCR) needs a sharp scan of printed text." if options["tesseract"] else INSTALL_HINT
        raise SandboxRejectionError("no_text", f"{name!r} has no readable text.", advice)

    saved_at = [_read_metadata(reader, field).removeprefix("D:")[:8] for field in ("/CreationDate", "/ModDate")]
    is_form = "/AcroForm" in reader.root_object  # A form's author is its maker, not who filled it in.
    saved_by = "" if is_form else _read_metadata(reader, "/Author")
    is_profile = _read_metadata(reader, "/Subject") == "Resume generated from profile"  # LinkedIn's "Save to PDF"
    profile_name = _find_largest_text(reader.pages[0]) if is_profile else ""
    return {
        "pages": texts,
        "profile_name": profile_name,
        "saved_at": saved_at,
        "saved_by": saved_by,
        "skipped": skipped,
    }


def _open_document(data: bytes, name: str) -> PdfReader:
    """Open a PDF, or raise `SandboxRejectionError` if it needs a password. One against printing or copying is none."""
    reader = PdfReader(BytesIO(data))
    if reader.is_encrypted and not reader.decrypt(""):
        raise SandboxRejectionError("encrypted", f"{name!r} is encrypted.", "Remove the password and upload it again.")
    return reader


def _read_metadata(reader: PdfReader, field: str) -> str:
    """Return a metadata field such as "/Author", or ""."""
    metadata = reader.metadata
    return str(metadata[field]) if metadata and field in metadata else ""


def _read_page(data: bytes, page: PageObject, number: int) -> str:
    """Return the text of the page with this index.

    It is "" if the page is damaged, or its fonts do not say which letters they draw. It then counts as a scan.
    """
    try:
        fields = list_fields(page)
        text = page.extract_text()
    except (PdfReadError, LookupError, TypeError, ValueError):
        return ""

    # pypdf drops the spaces of Hebrew and Arabic, and moves words around a number.
    if fields or any(unicodedata.bidirectional(letter) in ("R", "AL") for letter in set(text)):
        text = read_with_pdfium(data, number, fields)

    text = text.encode("utf-16", "surrogatepass").decode("utf-16", "replace")  # An emoji can come in two halves.
    lines = (" ".join(line.split()) for line in text.translate(_PLAIN_CHARACTERS).splitlines())
    text = "\n".join(lines).strip()

    letters = "".join(text.split())
    unmapped = sum(unicodedata.category(letter) in _UNMAPPED_CATEGORIES for letter in letters)
    return "" if unmapped > _MAX_UNMAPPED_RATIO * len(letters) else text


def _find_largest_text(page: PageObject) -> str:
    """Return the text in the page's largest font."""
    pieces: list[tuple[float, str]] = []
    page.extract_text(visitor_text=lambda text, _page, _line, _font, size: pieces.append((size, text.strip())))
    largest = max((size for size, text in pieces if text), default=0)
    return " ".join(text for size, text in pieces if size == largest)
