"""Parse PDFs. They can be malicious, so they are opened only in the sandbox."""

import re
from io import BytesIO

from ingestion.parsers.base import Item, ParsedDocument, ParseOptions, RejectedInputError, clean_line
from ingestion.parsers.dates.written_dates import find_header_date
from ingestion.parsers.documents.extracted import parse_assistant_chat
from ingestion.parsers.media import tesseract
from ingestion.parsers.sandbox import ResourceLimits, run_sandboxed

_LINKEDIN_MARKERS = (b"/Subject (Resume generated from profile)", b"<dc:description>Resume generated from profile<")
"""Metadata from LinkedIn's "Save to PDF". The profile can be anyone's, so the title is its author."""

_POINTER = re.compile(rb"/Encrypt\s+(?P<number>\d{1,9})\s+(?P<generation>\d{1,5})\s+R")
_INLINE = re.compile(rb"/Encrypt\s*(?P<lock><<)")
_ID = re.compile(rb"/ID\s*(?P<id>\[\s*(?:<[0-9A-Fa-f\s]{0,200}>|\((?:\\.|[^\\()]){0,200}\))[^\]]{0,400}\])", re.DOTALL)
_MAX_DICTIONARY_BYTES = 4096  # Real ones have a few hundred bytes.


class PdfParser:
    """Parser for PDFs, detected by their signature or extension."""

    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file has the PDF signature near its start, or is named .pdf."""
        return b"%PDF-" in data[:1024] or name.lower().endswith(".pdf")

    def validate(self, name: str, data: bytes) -> None:
        """Reject a file that lacks the PDF signature or needs a password."""
        if b"%PDF-" not in data[:1024]:
            raise RejectedInputError(
                "malformed", f"{name!r} is named .pdf but is not a PDF.", "Export it again as PDF."
            )
        if b"/Encrypt" in data and requires_password(data):
            raise RejectedInputError("encrypted", f"{name!r} is encrypted.", "Remove the password and upload it again.")

    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Extract text and form values column by column, without headers, footers or page numbers.

        Tables are read row by row, with " | " between cells. Scanned pages are read if Tesseract is installed.
        """
        arguments = {"name": name, "limit_pages": options.limit_pages, "limit_chars": options.limit_chars}
        command = tesseract.find_command(options.ocr_languages)
        limits = ResourceLimits.for_size(len(data))
        if command and b"/Image" in data:
            limits = limits._replace(wall_s=limits.wall_s + tesseract.WALL_S)
        result = run_sandboxed(name, "pdf.document:extract_document", data, arguments | {"tesseract": command}, limits)

        text = str(result["text"])
        if conversation := parse_assistant_chat(name, "application/pdf", text.encode(), options):
            return conversation.with_skipped(result["skipped"])

        author = clean_line(str(result["title"]), 120) if any(mark in data for mark in _LINKEDIN_MARKERS) else ""
        key = f"linkedin:pdf:{author.lower()}"
        profile = Item(key=key, kind="page", author=author, text=text, start=0, end=len(text.encode()))
        return ParsedDocument(
            name=name,
            media_type="application/pdf",
            text=text,
            text_is_upload=False,
            source="pdf",
            pages=tuple((start, end) for start, end in result["pages"]),
            dated=find_header_date(text, options.now.date()),
            saved_at=result["saved_at"],
            saved_by=clean_line(result["saved_by"]),
            items=(profile,) if author else (),
        ).with_skipped(result["skipped"])


def requires_password(data: bytes) -> bool:
    """Return whether a PDF needs a password. False if its encryption cannot be found or understood.

    Only the encryption dictionary is passed to pypdf, inside an empty document, so no other untrusted content is parsed
    outside the sandbox.
    """
    encryption = _find_encryption_dictionary(data)
    id = _find_last(_ID, data)
    if encryption is None:
        return False

    from pypdf import PdfReader  # Deferred: importing takes 0.25 s.

    try:
        reader = PdfReader(BytesIO(_build_empty_pdf(encryption, id["id"] if id else b"[<00> <00>]")), strict=False)
        return reader.is_encrypted and not reader.decrypt("")
    except Exception:  # noqa: BLE001  The full parse reports the problem.
        return False


def _find_encryption_dictionary(data: bytes) -> bytes | None:
    """Return the raw bytes of a PDF's /Encrypt dictionary, or None if it cannot be found."""
    if pointer := _find_last(_POINTER, data):
        head = re.compile(rb"(?<!\d)%d\s+%d\s+obj" % (int(pointer["number"]), int(pointer["generation"])))
        found = _find_last(head, data)
        if found is None:
            return None
        end = data.find(b"endobj", found.end(), found.end() + _MAX_DICTIONARY_BYTES)
        return data[found.end() : end] if end >= 0 else None

    if inline := _find_last(_INLINE, data):
        end = data.find(b">>", inline.end(), inline.end() + _MAX_DICTIONARY_BYTES)
        return data[inline.start("lock") : end + 2] if end >= 0 else None
    return None


def _find_last(pattern: re.Pattern[bytes], data: bytes) -> re.Match[bytes] | None:
    """Return the last match, because incremental updates are appended to a PDF."""
    found = None
    for found in pattern.finditer(data):  # noqa: B007
        pass
    return found


def _build_empty_pdf(encryption: bytes, id: bytes) -> bytes:
    """Build a PDF without pages that has the given encryption dictionary and file ID."""
    objects = (b"<< /Type /Catalog /Pages 2 0 R >>", b"<< /Type /Pages /Kids [] /Count 0 >>", encryption)
    body = b"%PDF-1.7\n"
    table = b""
    for number, content in enumerate(objects, start=1):
        table += b"%010d 00000 n \n" % len(body)
        body += b"%d 0 obj\n%s\nendobj\n" % (number, content)

    trailer = b"trailer\n<< /Size 4 /Root 1 0 R /Encrypt 3 0 R /ID %s >>\n" % id
    head = b"xref\n0 4\n0000000000 65535 f \n"
    return body + head + table + trailer + b"startxref\n%d\n%%%%EOF\n" % len(body)
