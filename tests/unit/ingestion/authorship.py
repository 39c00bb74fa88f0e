"""Parse a file that Ana uploads, and find out which of its words count as hers."""

from copy import replace
from datetime import UTC, datetime
from typing import Any

from ingestion.events.authorship import DocumentAuthorship
from ingestion.events.items import DocumentItems
from ingestion.events.upload import UploadContext
from ingestion.parsers.base import ParsedDocument, ParseOptions
from ingestion.parsers.registry import parse_file
from memory.journal.file_queries import AnsweredFile
from parley.profile.extraction import Author
from parley.settings import REPOSITORY

NOW = datetime(2026, 11, 20, tzinfo=UTC)
UPLOAD = UploadContext(person=Author(uid="ana", name="Ana Sousa"), sha256="new", name="file", size=1, uploaded_at=NOW)
REPORTED = REPOSITORY / "tests/fixtures/reported"
ASKS = None


def parse(name: str, data: str | bytes | None = None) -> ParsedDocument:
    content = data.encode() if isinstance(data, str) else data or (REPORTED / name).read_bytes()
    return parse_file(name, content, ParseOptions(now=NOW, names=("Ana Sousa",)))


def decide(document: ParsedDocument, **upload: Any) -> set[str] | None:
    speakers = DocumentAuthorship(document, replace(UPLOAD, **upload)).speakers
    return ASKS if speakers.needs_answer else speakers.own_names


def answer(document: ParsedDocument, *names: str) -> list[AnsweredFile]:
    return [AnsweredFile(sha256="old", speakers=DocumentAuthorship(document, UPLOAD).speakers, names=frozenset(names))]


def list_read(document: ParsedDocument) -> list[str]:
    items = DocumentItems(document, UPLOAD, lambda _: [])
    return [item.text for item in document.items if items.build_source(item)]
