"""Parse Microsoft Office, OpenDocument and RTF files. They are opened only in the sandbox."""

import html
import re
from collections.abc import Sequence
from copy import replace
from typing import override

from ingestion.parsers.archives import Archive, is_zip, list_members
from ingestion.parsers.base import ParsedDocument, ParseOptions, Parser, ParserPriority, clean_line
from ingestion.parsers.documents.extracted import build_extracted_document, guess_media_type
from ingestion.parsers.documents.table import build_table_document
from ingestion.parsers.sandbox import ResourceLimits, run_sandboxed

READ_SUFFIXES = (".docx", ".docm", ".dotx", ".odt", ".rtf", ".pptx", ".pptm", ".ppsx", ".xlsx", ".xlsm", ".ods")
_MEMORY_BYTES = 2 << 30  # A sheet of 300,000 cells needs 750 MB.
_MAIN_PARTS = frozenset({"word/document.xml", "xl/workbook.xml", "ppt/presentation.xml"})
_HEAD_BYTES = 262_144
_XML_TIME = re.compile(rb"<(?:dcterms:created|dcterms:modified|meta:creation-date|dc:date)\b[^<>]*>([\w:.+-]{10,40})<")
_XML_NAME = re.compile(r"<(dc:creator|cp:lastModifiedBy)\b[^<>]*>([^<>]{1,200})</")
_RTF_DAY = re.compile(rb"\\(?:creatim|revtim) ?\\yr(\d{4}) ?\\mo(\d\d?) ?\\dy(\d\d?)")


class OfficeParser(Parser):
    """Parser for word processor files, presentations and spreadsheets."""

    priority = ParserPriority.STANDARD - 1  # Its content may begin like a mail, or quote a calendar.
    # Those that are not read are recognised to be refused with advice: we cannot tell what they hide.
    suffixes = (*READ_SUFFIXES, ".doc", ".dot", ".fodt", ".ppt", ".pps", ".odp", ".fodp", ".xls", ".xlsb", ".fods")

    @override
    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file has an office extension, or has the content of RTF, Word, Excel or PowerPoint."""
        if super().can_parse(name, data) or data.startswith(b"{\\rtf"):
            return True
        return is_zip(data) and bool(self.select_members(list_members(name, data)))

    @override
    def select_members(self, members: Sequence[str]) -> Sequence[str]:
        """Return all members if the zip is a Word, Excel or PowerPoint file under another name."""
        return () if _MAIN_PARTS.isdisjoint(members) else members

    @override
    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Read a document as it stands with all tracked changes accepted, and each sheet like a CSV file."""
        limits = ResourceLimits.for_size(len(data))._replace(memory=_MEMORY_BYTES)
        result = run_sandboxed(
            name, "ingestion.parsers.office.conversion:convert_office_file", data, {"name": name}, limits
        )

        if "sheets" in result:
            document = build_table_document(name, guess_media_type(name), result["sheets"], options)
        else:
            document = build_extracted_document(name, guess_media_type(name), "office", result["text"], options)
        document = replace(document, saved_at=read_timestamps(name, data), saved_by=read_last_author(name, data))
        return document.with_skipped(result["skipped"])


def read_timestamps(name: str, data: bytes) -> list[str]:
    """Return the times in the properties of an Office Open XML, OpenDocument or RTF file, in ISO 8601."""
    if not is_zip(data):
        days = _RTF_DAY.findall(data[:_HEAD_BYTES])
        return [f"{int(year)}-{int(month):02}-{int(day):02}" for year, month, day in days]
    return [stamp.decode() for stamp in _XML_TIME.findall(_read_properties(name, data))]


def read_last_author(name: str, data: bytes) -> str:
    """Return who last saved an Office Open XML or OpenDocument file. Empty if it has no author, like a template."""
    if not is_zip(data):
        return ""
    names = dict(_XML_NAME.findall(_read_properties(name, data).decode(errors="replace")))
    if "dc:creator" not in names:
        return ""
    return clean_line(html.unescape(names.get("cp:lastModifiedBy", names["dc:creator"])))


def _read_properties(name: str, data: bytes) -> bytes:
    """Return the XML with a zipped office file's metadata, such as its authors and dates."""
    archive = Archive(name, data)
    parts = [part for part in archive.names() if part in ("docProps/core.xml", "meta.xml")]
    return b"".join(archive.read_head(part, _HEAD_BYTES) for part in parts)
