"""Build the journal events for a parsed document, for the copies that a project gets of it, and for a chat turn.

Keys depend only on content, never on the order of imports.
"""

from bisect import bisect_right
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from itertools import groupby
from typing import Literal

from pydantic import AwareDatetime

from ingestion.events.authorship import find_document_provenance
from ingestion.events.chunking import Wordpieces, attribute_passages, find_provenance, split_chunks
from ingestion.events.items import DocumentItems, build_appointment_events, list_replaceable_items
from ingestion.events.statements import build_document_source, locate_notes
from ingestion.events.upload import UploadContext, build_event, shorten_key
from ingestion.extraction.privacy import find_private_spans, is_amendment, is_private, opens_with_secrecy_request
from ingestion.extraction.spans import merge_spans
from ingestion.parsers.base import ParsedDocument
from memory.journal.uploads import FileContents
from parley.commands import find_named_secret
from parley.events.base import ByteRange
from parley.events.chat import ButtonCall, MessageSent
from parley.events.imports import NEVER, CalendarCovered, ChunkImported, DocumentImported, ItemImported, TextImported
from parley.events.project import DocumentShared, PassageShared
from parley.identity import make_chat_key, project_address
from parley.journal import NewEvent, select_events
from parley.profile.extraction import Author, SourceText
from parley.records import Value
from parley.text.quotation import split_by_author
from parley.text.sentences import ByteOffsets
from parley.text.temporal.written_dates import to_aware_datetime

_UNATTRIBUTED_TABLE = (
    "No row of this table is known to be yours, so it is only searchable. "
    "To add your own answers or comments to your profile, upload them as a text file."
)


class ChatTurnInput(Value):
    """One message in a chat with a twin.

    Attributes:
        person: The twin's owner.
        sender: UID of the message's author.
        is_edit: It replaces an earlier version of itself.
        is_follow_up: Its sender also wrote the message before it in its session, on the same day.
        tool: Set if a button sent it.
    """

    person: Author
    session_id: str
    message_id: str
    role: Literal["person", "guest"]
    sender: str
    turn: int
    content: str
    said_at: AwareDatetime
    project: str | None = None
    is_edit: bool = False
    is_follow_up: bool = False
    tool: ButtonCall | None = None


def build_document_events(
    document: ParsedDocument, upload: UploadContext, wordpieces: Wordpieces, previous_ends: Sequence[int] = ()
) -> list[NewEvent]:
    """Build the document event, followed by its chunks (unless it has items) and any calendar window.

    Statements are built by `events.statements`, and versioned items by `events.items`.

    Args:
        wordpieces: Returns the character ranges of the embedder's tokens in a text.
        previous_ends: The bytes at which an earlier import has ended its chunks.
    """
    source = build_document_source(document, upload)
    imported = DocumentImported(
        project=upload.project,
        sha256=upload.sha256,
        name=upload.name,
        media_type=document.media_type,
        size=upload.size,
        is_dated=document.dated is not None,
        items=list_replaceable_items(document, upload),
    )
    events: list[NewEvent] = [build_event(upload.person, f"document:{upload.sha256}", source.written_at, imported)]
    if document.items:
        return events

    private = _PrivateSpans(document)
    origin = find_document_provenance(document, upload, source)
    calendar = document.calendar
    notes = locate_notes(document, upload)
    for chunk in split_chunks(document.text, wordpieces, document.pages, previous_ends):
        event = ChunkImported(
            project=upload.project,
            sha256=upload.sha256,
            name=upload.name,
            number=chunk.number,
            page=chunk.page,
            page_breaks=[start for start, _ in document.pages[chunk.page :] if start < chunk.end],
            text=chunk.text,
            start=chunk.start,
            end=chunk.end,
            passages=attribute_passages(chunk.passages, origin),
            private_ranges=private.clip(chunk.start, chunk.end),
            dated_by=source.dated_by,
            is_claimed=bool(upload.claimed),
            is_calendar=calendar is not None,
            notes=tuple(note for note in notes if chunk.start <= note.start < chunk.end),
        )
        events.append(build_event(upload.person, f"chunk:{upload.sha256}:{chunk.number}", source.written_at, event))

    if calendar is not None:
        appointments = build_appointment_events(document, upload)
        stamps = {str(new.id): new.event.revision.stated_at for new in appointments}
        covered = CalendarCovered(
            project=upload.project,
            sha256=upload.sha256,
            name=calendar.name,
            start=calendar.start,
            end=calendar.end,
            live_id=calendar.live_id,
            origin=calendar.origin,
            appointments={id: None if stamp == NEVER else stamp for id, stamp in stamps.items()},
            cancelled=document.cancelled,
        )
        events.append(build_event(upload.person, f"calendar:{upload.sha256}", upload.uploaded_at, covered))
    return events


def mark_private(chunk: NewEvent[ChunkImported], spans: Iterable[ByteRange]) -> NewEvent[ChunkImported]:
    """Add byte ranges of the document to what is private in one of its chunks."""
    first = chunk.event.start
    last = chunk.event.end
    inside = [(max(start, first), min(end, last)) for start, end in spans if start < last and first < end]
    if not inside:
        return chunk
    merged = merge_spans([*inside, *chunk.event.private_ranges])
    return chunk.replace(event=chunk.event.replace(private_ranges=merged))


def build_message_event(turn: ChatTurnInput) -> NewEvent[MessageSent]:
    """Build the event for a chat message. Only what the twin's owner writes is interpreted.

    Chatting about a project shares nothing with its members; only uploads do.
    """
    is_owner = turn.role == "person"
    pasted = None
    if is_owner:
        source = SourceText(text=turn.content, written_at=turn.said_at)
        pasted = find_provenance(source, turn.person, turn.said_at.date()).others

    event = MessageSent(
        project=turn.project,
        session_id=turn.session_id,
        message_id=turn.message_id,
        turn=turn.turn,
        role=turn.role,
        sender=turn.sender,
        content=turn.content,
        pasted=tuple(pasted or ()),
        needs_extraction=is_owner and not turn.tool,
        private=is_private(turn.content),
        requests_secrecy=is_owner and opens_with_secrecy_request(turn.content) and not find_named_secret(turn.content),
        is_amendment=is_owner and is_amendment(turn.content),
        is_edit=turn.is_edit,
        is_follow_up=turn.is_follow_up,
        tool=turn.tool,
    )
    return build_event(turn.person, make_chat_key(turn.session_id, turn.message_id, turn.role), turn.said_at, event)


class _PrivateSpans:
    """Private byte ranges, found in the whole text because they can cross chunk boundaries."""

    def __init__(self, document: ParsedDocument) -> None:
        text = document.text[: document.private_from]
        offsets = ByteOffsets(document.text)
        rest = [(len(text), len(document.text))] if text != document.text else []
        self._spans = [(offsets[start], offsets[end]) for start, end in (*find_private_spans(text), *rest)]
        self._ends = [end for _, end in self._spans]

    def clip(self, start: int, end: int) -> tuple[ByteRange, ...]:
        """Return the private ranges within [start, end), in order."""
        spans: list[ByteRange] = []
        for number in range(bisect_right(self._ends, start), len(self._spans)):
            begin, stop = self._spans[number]
            if begin >= end:
                break
            spans.append((max(begin, start), min(stop, end)))
        return tuple(spans)


def summarize_contents(
    document: ParsedDocument, upload: UploadContext, items: DocumentItems, events: Sequence[NewEvent]
) -> FileContents:
    """Count a file's records and how many are the user's, and find its date range.

    Calendar events and profile fields are the user's. For continuous text, the chunks in `events` are counted.

    Args:
        items: Tells which of the document's messages or posts the user wrote.
        events: The events from `build_document_events`.
    """
    fields = len(document.events or document.cancelled) + len(document.stated)
    written = sum(items.is_own(item) for item in document.items if item.kind != "repost")
    owned = written + (fields if items.authorship.owns_fields else 0)
    found = fields + len(document.items)
    if not found and document.calendar is None:
        chunks = select_events(events, ChunkImported)
        found = len(chunks)
        owned = sum(map(_has_own_passage, chunks))

    left_out = document.left_out
    if document.source == "table" and not (owned or document.items):
        left_out += (_UNATTRIBUTED_TABLE,)

    times = list(_iter_times(document, upload))
    return FileContents(
        found=found,
        owned=owned,
        since=min(times, default=None),
        until=max(times, default=None),
        left_out=left_out,
        needs_answer=items.authorship.speakers.needs_answer,
    )


def _has_own_passage(chunk: ChunkImported) -> bool:
    return any(passage.own for passage in chunk.passages)


def _iter_times(document: ParsedDocument, upload: UploadContext) -> Iterator[datetime]:
    """Yield the times of a document's items and calendar events, and its own date."""
    yield from (item.at for item in document.items if item.at is not None)
    for event in document.events:
        yield from (event.start, event.end)
    if document.dated is not None:
        yield to_aware_datetime(document.dated, upload.timezone)


def build_shared_events(project: str, person: str, events: Sequence[NewEvent]) -> list[NewEvent]:
    """Build a project's events from a person's, leaving out private items and sentences."""
    stream = project_address(project)
    shared: list[NewEvent] = []
    for new in events:
        match new.event:
            case DocumentImported(sha256=sha256, name=name, is_dated=is_dated):
                event = DocumentShared(person=person, sha256=sha256, name=name, is_dated=is_dated)
                key = f"document:{person}:{sha256}"
                shared.append(NewEvent(stream=stream, key=key, occurred_at=new.occurred_at, event=event))
            case ChunkImported() | ItemImported(private=False) as source:
                shared += _share_text(stream, person, new, source)
    return shared


def build_passage_key(person: str, source: TextImported) -> str:
    """Return the key of the first passage that a person shares of a text. Further ones add their number."""
    if isinstance(source, ChunkImported):
        return f"context:{person}:{source.sha256}:{source.number}"
    return f"context:{person}:item:{shorten_key(source.revision.item)}:{source.revision.digest}"


def _share_text(stream: str, person: str, new: NewEvent, source: TextImported) -> Iterator[NewEvent]:
    """Yield a project's events for the public passages of one chunk or item, each with its speaker and date."""
    if isinstance(source, ChunkImported):
        page = source.page
        author = None
    else:
        page = None
        author = source.other_author

    dates = _find_date_changes(source)
    for number, (text, start, end, own) in enumerate(_split_public_text(source, dates)):
        at = next((at for begin, at in reversed(dates.items()) if begin <= start), new.occurred_at)
        event = PassageShared(
            person=person,
            speaker=person if own else author,
            sha256=source.sha256,
            name=source.name,
            text=text,
            start=start,
            end=end,
            page=page,
            dated_by=source.dated_by if at == new.occurred_at else "header",
        )
        key = build_passage_key(person, source) + (f":{number}" if number else "")
        yield NewEvent(stream=stream, key=key[:512], occurred_at=at, event=event)


def _find_date_changes(source: TextImported) -> dict[int, datetime]:
    """Map each byte offset at which the passage date changes to the new date."""
    days = groupby(source.passages, key=lambda passage: passage.written_at)
    return {next(passages).start: at for at, passages in days if at}


def _split_public_text(source: TextImported, date_changes: Iterable[int]) -> Iterator[tuple[str, int, int, bool]]:
    """Yield (text, start, end, own) for non-private text, split where the author or date changes."""
    data = source.text.encode()
    begin = source.start
    others = [(passage.start, passage.end) for passage in source.passages if not passage.own]
    gaps = [(offset, offset) for offset in (*date_changes, source.end)]
    if isinstance(source, ChunkImported):
        gaps += source.private_ranges

    position = begin
    for start, end in sorted(gaps):
        yield from split_by_author(data[position - begin : start - begin].decode(), position, others)
        position = max(position, end)
