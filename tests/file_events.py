"""Build a parsed file's events at once, for tests that need no pipeline."""

from collections.abc import Sequence
from copy import replace
from datetime import datetime
from hashlib import sha256

from ingestion.events.appointments import build_appointment_events
from ingestion.events.chunking import Wordpieces
from ingestion.events.facts import build_fact_versions
from ingestion.events.items import DocumentItems
from ingestion.events.normalise import build_document_events
from ingestion.events.statements import build_statement_events, collect_sources
from ingestion.events.upload import UploadContext
from ingestion.parsers.base import ParsedDocument, ParseOptions
from ingestion.parsers.registry import parse_file
from offline.extraction.extractor import OfflineExtractor
from parley.events.imports import ChunkImported
from parley.journal import NewEvent
from parley.profile.extraction import Author, ExtractedStatement, SourceText


def build_file_events(
    document: ParsedDocument,
    upload: UploadContext,
    wordpieces: Wordpieces,
    *,
    deferred: bool = False,
    statements: Sequence[ExtractedStatement] | None = None,
) -> list[NewEvent]:
    """Return the events for a parsed file: its text, appointments and fields, and the statements found offline.

    Args:
        deferred: Extract nothing, and mark the person's own text as waiting for that.
        statements: What another reader has found in a file without items, in place of those.
    """

    def extract(sources: Sequence[SourceText]) -> Sequence[ExtractedStatement]:
        """Return the statements that the offline extractor finds in the texts, or none if `deferred`."""
        return () if deferred else extractor.extract_sync(sources, upload.person).statements

    extractor = OfflineExtractor()
    items = DocumentItems(document, upload, wordpieces)

    events = build_document_events(document, upload, wordpieces)
    sources = collect_sources(document, upload)
    for index, new in enumerate(events):
        if deferred and sources and isinstance(new.event, ChunkImported):
            events[index] = replace(new, event=replace(new.event, deferred=True))
    events += build_statement_events(document, upload, extract(sources) if statements is None else statements)

    for item in document.items:
        source = items.build_source(item)
        imported, *stated = items.build_version(item, extract([source]) if source else ()).events
        events += [replace(imported, event=replace(imported.event, deferred=deferred)), *stated]

    events += build_appointment_events(document, upload)
    for version in build_fact_versions(document, upload):
        events += version.events
    return events


def parse_upload(person: Author, name: str, data: bytes, now: datetime) -> tuple[ParsedDocument, UploadContext]:
    """Parse a file that a person gives their twin at `now`. Raises RejectedInputError."""
    options = ParseOptions(now=now, timezone=person.timezone, names=(person.name, *person.aliases))
    upload = UploadContext(person=person, sha256=sha256(data).hexdigest(), name=name, size=len(data), uploaded_at=now)
    return parse_file(name, data, options), upload
