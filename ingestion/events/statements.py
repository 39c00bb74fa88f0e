"""The texts of a document to extract from, and the events for what was extracted."""

from collections.abc import Callable, Collection, Sequence
from datetime import datetime

from ingestion.events.authorship import is_own_text
from ingestion.events.chunking import find_page
from ingestion.events.upload import UploadContext, build_preference_event
from ingestion.extraction.job import build_extractor
from ingestion.parsers.base import CalendarNote, ParsedDocument
from ingestion.parsers.dates.written_dates import to_aware_datetime
from memory.journal.file_queries import FileQueries
from offline.extraction.extractor import link_endings
from parley.events.imports import NoteRange
from parley.events.twin import PreferenceStated
from parley.journal import NewEvent, StoredEvent
from parley.profile.access import AccessNeed
from parley.profile.entries import ProfileEntry, Statement
from parley.profile.extraction import Author, ExtractedStatement, Extraction, SourceText
from parley.profile.food import Allergy, Diet
from parley.profile.tastes import Preference
from parley.records import Span
from parley.text.quotation import FIRST_PERSON

_NOTE_CONTEXT = "A note on one calendar event"

type FoldEntries = Callable[[Author, Sequence[StoredEvent]], Sequence[ProfileEntry]]
"""Folds a person's events into their current entries."""


def build_document_source(document: ParsedDocument, upload: UploadContext) -> SourceText:
    """Return the whole text, dated by its header or else by its upload."""
    at = to_aware_datetime(document.dated, upload.timezone) if document.dated else upload.uploaded_at
    return SourceText(text=document.text, written_at=at, dated_by="header" if document.dated else "upload")


def collect_sources(document: ParsedDocument, upload: UploadContext) -> list[SourceText]:
    """Return the texts to extract from: a calendar's notes or a document's text.

    Items are handled separately, and only an LLM reads tables.
    """
    if document.items or document.stated or not is_own_text(document, upload):
        return []
    if document.calendar is None:
        return [build_document_source(document, upload)]
    return [build_note_source(note.text, _date_note(note, upload)) for note in _list_distinct_notes(document)]


def is_understood(document: ParsedDocument, read: Collection[int], extraction: Extraction) -> bool:
    """Return whether an offline `extraction` accounts for all of the uploader's words in a file.

    A file of which nothing was read is only searched, and may be theirs all the same. Of a calendar's notes, only
    some statements are kept.

    Args:
        read: The indices of the file's texts among those that were extracted.
    """
    if document.calendar is not None:
        return not document.notes
    if document.is_records or document.stated or not read:
        return False
    return extraction.unread.keys().isdisjoint(read)


def build_note_source(text: str, written_at: datetime) -> SourceText:
    """Return a calendar note as a text to extract from."""
    return SourceText(
        text=text, written_at=written_at, dated_by="header", context=_NOTE_CONTEXT, kind="their own calendar"
    )


def locate_notes(document: ParsedDocument, upload: UploadContext) -> list[NoteRange]:
    """Return the byte range and date of each distinct note in the uploader's calendar, so it can be read later."""
    notes = _list_distinct_notes(document) if is_own_text(document, upload) else []
    return [
        NoteRange(start=note.start, end=note.start + len(note.text.encode()), written_at=_date_note(note, upload))
        for note in notes
    ]


def build_statement_events(
    document: ParsedDocument, upload: UploadContext, extracted: Sequence[ExtractedStatement]
) -> list[NewEvent[PreferenceStated]]:
    """Build the events for the statements that were extracted from `collect_sources`."""
    if document.calendar is not None:
        notes = _list_distinct_notes(document)
        lasting = [found for found in extracted if outlasts_event(found.statement)]
        extracted = [_place_in_calendar(found, notes[found.source]) for found in lasting]
        upload = upload.replace(project=None)

    events: list[NewEvent[PreferenceStated]] = []
    for found in extracted:
        page = find_page(found.start, document.pages)
        span = Span(document=upload.sha256, start=found.start, end=found.end, page=page)
        events.append(build_preference_event(upload, found.statement, span, f"{upload.sha256}:{found.start}"))
    return events


def _date_note(note: CalendarNote, upload: UploadContext) -> datetime:
    """Return when a note counts as written: on the day of its event, but no later than the upload."""
    return min(to_aware_datetime(note.day, upload.timezone), upload.uploaded_at)


def _list_distinct_notes(document: ParsedDocument) -> list[CalendarNote]:
    """List a calendar's notes, keeping only the latest of those with the same text."""
    return list({note.text: note for note in sorted(document.notes, key=lambda note: note.day)}.values())


def _place_in_calendar(extracted: ExtractedStatement, note: CalendarNote) -> ExtractedStatement:
    """Shift a statement's offsets from its note to the calendar's text, and make it private.

    Notes are shared with nobody, so neither is what they state.
    """
    start = note.start + extracted.start
    end = note.start + extracted.end
    return ExtractedStatement(statement=extracted.statement.make_private(), source=0, start=start, end=end)


def outlasts_event(statement: Statement) -> bool:
    """Return whether a statement in a calendar note holds beyond its event.

    All of the LLM's do. Offline, it must be in the first person, and an allergy, diet, access need or taste.
    """
    is_lasting = isinstance(statement.value, Allergy | Diet | AccessNeed | Preference)
    return statement.origin == "llm" or (is_lasting and FIRST_PERSON.search(statement.quote) is not None)


async def read_offline(
    texts: Sequence[SourceText], author: Author, journal: FileQueries, fold: FoldEntries
) -> Extraction:
    """Extract statements without an LLM, and link those that end something to the author's stored entries.

    Only the entries concerned are read from the journal, and built with `fold`.
    """
    found = await build_extractor(None).extract([text.replace(ahead_of_history=True) for text in texts], author)
    endings = [extracted.statement for extracted in found.statements if extracted.statement.is_ending]
    known = fold(author, await journal.read_claims(endings)) if endings else ()
    return found.replace(statements=link_endings(found.statements, texts, known))
