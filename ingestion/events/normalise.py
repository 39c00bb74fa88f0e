"""Build the journal events for a parsed document or a chat turn.

Keys depend only on content, never on the order of imports.
"""

from bisect import bisect_right
from collections.abc import Iterable, Sequence
from datetime import date, datetime
from typing import Any, Literal

from pydantic import AwareDatetime

from ingestion.events.attribution import Provenance, attribute_passages, find_provenance
from ingestion.events.chunking import DEFAULT_BOUNDARIES, Chunk, ChunkBoundaries, Wordpieces, split_chunks
from ingestion.events.drafts import UploadContext, build_draft, with_project
from ingestion.events.statements import build_document_source
from ingestion.extraction.privacy import find_private_spans, is_amendment, opens_with_secrecy_request
from ingestion.extraction.spans import merge_spans
from ingestion.parsers.base import ParsedDocument
from parley.extraction import Author, SourceText
from parley.identity import make_chat_key
from parley.journal import Draft, EpisodeKind
from parley.records import Evidence, Value
from parley.text.sentences import ByteOffsets


class ChatTurnInput(Value):
    """One message in a chat with a twin.

    Attributes:
        person: The twin's owner.
        sender: UID of the message's author.
        question: The twin's question that this message answers, if any.
    """

    person: Author
    session_id: str
    message_id: str
    role: Literal["person", "guest", "twin"]
    sender: str
    turn: int
    content: str
    said_at: AwareDatetime
    timezone: str = "UTC"
    project: str | None = None
    evidence: tuple[Evidence, ...] = ()
    missing_sources: tuple[str, ...] = ()
    question: str = ""


def build_document_drafts(
    document: ParsedDocument,
    upload: UploadContext,
    wordpieces: Wordpieces,
    boundaries: ChunkBoundaries = DEFAULT_BOUNDARIES,
) -> list[Draft]:
    """Build the document event, followed by its chunks (unless it has items) and any calendar window.

    Statements are built by `events.statements`, and versioned items by `events.items`.

    Args:
        wordpieces: Returns the character ranges of the embedder's tokens in a text.
        boundaries: How to choose where chunks end. It holds the ends from an earlier import, if any.
    """
    source = build_document_source(document, upload)
    drafts = [_build_document_event(document, upload, source.written_at)]
    if document.items:
        return drafts
    private, origin = _PrivateSpans(document), _find_document_provenance(document, upload, source)
    calendar_fields = {} if document.calendar is None else {"calendar": document.calendar.id}
    drafts += [
        build_draft(
            upload.person,
            EpisodeKind.CHUNK,
            f"chunk:{upload.sha256}:{chunk.number}",
            source.written_at,
            _build_chunk_payload(chunk, upload, private, origin) | calendar_fields,
        )
        for chunk in split_chunks(document.text, wordpieces, document.pages, boundaries)
    ]
    if document.calendar is not None:
        span = document.calendar.model_dump(mode="json", include={"start", "end", "name", "live_id"}, exclude_none=True)
        payload = with_project(span, upload.project)
        key = f"calendar:{upload.sha256}"
        drafts.append(build_draft(upload.person, EpisodeKind.CALENDAR, key, upload.uploaded_at, payload))
    return drafts


def mark_private(chunk: Draft, spans: Iterable[Sequence[int]]) -> Draft:
    """Add byte ranges of the document to what is private in one of its chunks."""
    first, last = chunk.payload["start"], chunk.payload["end"]
    inside = [(max(start, first), min(end, last)) for start, end in spans if start < last and first < end]
    if not inside:
        return chunk
    merged = merge_spans([*inside, *((start, end) for start, end in chunk.payload.get("private", ()))])
    return chunk.model_copy(update={"payload": chunk.payload | {"private": [list(span) for span in merged]}})


def build_chat_drafts(turn: ChatTurnInput) -> list[Draft]:
    """Build the event for a chat turn, flagged `extract` only if the twin's owner wrote it.

    Chatting about a project shares nothing with its members; only uploads do.
    """
    key = make_chat_key(turn.session_id, turn.message_id, turn.role)
    payload: dict[str, Any] = {
        "session_id": turn.session_id,
        "message_id": turn.message_id,
        "sender": turn.sender,
        "role": turn.role,
        "turn": turn.turn,
        "content": turn.content,
    }
    payload = with_project(payload, turn.project)
    if turn.role == "person" and opens_with_secrecy_request(turn.content):
        payload["hushes"] = True
    if turn.role == "person" and is_amendment(turn.content):
        payload["repairs"] = True
    if turn.question:
        payload["question"] = turn.question
    if turn.role == "twin":
        payload["evidence"] = [evidence.model_dump(mode="json") for evidence in turn.evidence]
        payload["missing_sources"] = list(turn.missing_sources)
    if turn.role == "person":
        payload["extract"] = True
        source = SourceText(text=turn.content, written_at=turn.said_at)
        if others := find_provenance(source, turn.person, turn.said_at.date()).others:
            payload["others"] = others
    return [build_draft(turn.person, EpisodeKind.CHAT_TURN, key, turn.said_at, payload)]


def _build_document_event(document: ParsedDocument, upload: UploadContext, at: datetime) -> Draft:
    payload: dict[str, Any] = {
        "sha256": upload.sha256,
        "name": upload.name,
        "media_type": document.media_type,
        "size": upload.size,
        "dated": _format_date(document.dated),
    }
    payload = with_project(payload, upload.project)
    return build_draft(upload.person, EpisodeKind.DOCUMENT, f"document:{upload.sha256}", at, payload)


class _PrivateSpans:
    """Private byte ranges, found in the whole text because they can cross chunk boundaries."""

    def __init__(self, document: ParsedDocument) -> None:
        text = document.text[: document.private_from]
        offsets = ByteOffsets(document.text)
        rest = [(len(text), len(document.text))] if text != document.text else []
        self._spans = [(offsets[start], offsets[end]) for start, end in (*find_private_spans(text), *rest)]
        self._ends = [end for _, end in self._spans]

    def clip(self, start: int, end: int) -> list[list[int]]:
        """Return the private ranges within [start, end), in order."""
        spans: list[list[int]] = []
        for number in range(bisect_right(self._ends, start), len(self._spans)):
            begin, stop = self._spans[number]
            if begin >= end:
                break
            spans.append([max(begin, start), min(stop, end)])
        return spans


def _find_document_provenance(document: ParsedDocument, upload: UploadContext, source: SourceText) -> Provenance:
    """Attribute a document. The authorship of a table is unknown."""
    if upload.own is False:
        return Provenance([(0, len(document.text.encode()))])
    if document.is_records or document.calendar is not None:
        origin = Provenance(None if document.is_records else document.invitations)
    else:
        origin = find_provenance(source, upload.person, upload.uploaded_at.date())
    return origin._replace(others=[]) if upload.own else origin


def _build_chunk_payload(
    chunk: Chunk, upload: UploadContext, private: _PrivateSpans, origin: Provenance
) -> dict[str, Any]:
    payload: dict[str, Any] = {
        "sha256": upload.sha256,
        "name": upload.name,
        "chunk": chunk.number,
        "text": chunk.text,
        "start": chunk.start,
        "end": chunk.end,
        "passages": attribute_passages(chunk.passages, origin),
    }
    if chunk.page is not None:
        payload["page"] = chunk.page
    if hidden := private.clip(chunk.start, chunk.end):
        payload["private"] = hidden
    return with_project(payload, upload.project)


def _format_date(when: date | None) -> str | None:
    return None if when is None else when.isoformat()
