"""Rebuild the input of extraction from journal events, without what the person has forgotten."""

from collections.abc import Iterator, Sequence, Set
from dataclasses import dataclass

from actors.profile.fold import ProfileFold
from ingestion.events.drafts import UploadContext
from ingestion.events.items import add_origin
from ingestion.events.replies import EarlierMessage, add_context
from ingestion.events.shared_context import build_shared_drafts
from ingestion.events.statements import build_note_source
from ingestion.events.versions import collect_retracted_ids, get_revision
from parley.events.imports import ChunkImported, ItemImported, Revision, TextImported
from parley.events.twin import ConsentChanged, Corrected, Forgotten, PreferenceStated, Retracted
from parley.extraction import ExtractedStatement, SourceText
from parley.journal import Draft, Episode, select
from parley.profile.entries import Statement
from parley.profile.withheld import remove_withheld
from parley.records import Span
from parley.text.quotation import split_quotable

PROFILE_KINDS = (PreferenceStated, Corrected, Retracted, Forgotten, ConsentChanged)


@dataclass(frozen=True)
class StoredText:
    """An item, a calendar note or a document. It begins at the byte `start` of its file, and is stored in `events`."""

    source: SourceText
    start: int
    events: Sequence[Episode[TextImported]]

    @property
    def revision(self) -> Revision | None:
        """What ties a statement to an item, so that an edit of the item retracts it. None for a document."""
        return get_revision(self.events[0].event)

    @property
    def is_calendar_note(self) -> bool:
        """Whether it is a note on an event. Those are shared with nobody, and neither is what they state."""
        stored = self.events[0].event
        return isinstance(stored, ChunkImported) and stored.is_calendar

    def contains(self, statement: Statement) -> bool:
        """Return whether the statement was extracted from a part of this text that is still there."""
        span = statement.span
        if span is None or span.document != self.events[0].event.sha256 or span.start < self.start:
            return False
        return bool(self.source.text.encode()[span.start - self.start : span.end - self.start].strip())

    def build_project_copies(self, upload: UploadContext) -> list[Draft]:
        """Share a message that was held back until its extraction, unless part of it has been forgotten."""
        stored = self.events[0].event
        was_held_back = isinstance(stored, ItemImported) and stored.deferred
        if not (upload.project and was_held_back and stored.text == self.source.text):
            return []
        return build_shared_drafts(upload.project, upload.person.uid, self.events)

    def locate(self, extracted: ExtractedStatement) -> Statement:
        """Give a statement its place in the file, and the privacy of its item."""
        start, end = self.start + extracted.start, self.start + extracted.end
        stored = next((each for each in self.events if start < each.event.end), self.events[-1]).event
        statement = extracted.statement.make_private() if self.is_calendar_note else extracted.statement
        if isinstance(stored, ChunkImported):
            return statement.replace(span=Span(document=stored.sha256, start=start, end=end, page=stored.page))
        return statement.replace(
            span=Span(document=stored.sha256, start=start, end=end),
            private=statement.private or stored.private,
            confidential=statement.confidential or stored.confidential,
        )


def rebuild_texts(events: Sequence[Episode], fold: ProfileFold) -> list[StoredText]:
    """Rebuild the person's texts from journal `events`, oldest first. Retracted ones are left out.

    Args:
        fold: The person's folded journal.
    """
    retracted = collect_retracted_ids(events)
    active = [each for each in events if not (retracted and str(each.id) in retracted)]
    if chunks := select(active, ChunkImported):
        return _rebuild_document(chunks, fold)
    current = [each for each in select(active, ItemImported) if not each.event.revision.arrived_late]
    items = _rebuild_items(current, fold.silenced)
    return sorted(items, key=lambda text: text.source.written_at)


def _rebuild_document(chunks: Sequence[Episode[ChunkImported]], fold: ProfileFold) -> list[StoredText]:
    data = bytearray(b"\n" * chunks[-1].event.end)
    for chunk in chunks:
        data[chunk.event.start : chunk.event.end] = chunk.event.text.encode()
    if chunks[0].event.is_calendar:
        return list(_rebuild_notes(bytes(data), chunks, fold.silenced))
    source = SourceText(
        text=_blank_silenced(data.decode(), fold.silenced),
        written_at=chunks[0].occurred_at,
        dated_by=chunks[0].event.dated_by,
    )
    return [StoredText(source, 0, chunks)]


def _rebuild_notes(data: bytes, chunks: Sequence[Episode[ChunkImported]], silenced: Set[str]) -> Iterator[StoredText]:
    notes = {note: chunk for chunk in chunks for note in chunk.event.notes}
    for note in sorted(notes, key=lambda note: note.written_at):
        text = _blank_silenced(data[note.start : note.end].decode(errors="ignore"), silenced)
        yield StoredText(build_note_source(text, note.written_at), note.start, [notes[note]])


def _rebuild_items(events: Sequence[Episode[ItemImported]], silenced: Set[str]) -> Iterator[StoredText]:
    messages: dict[str, EarlierMessage] = {}
    for episode in events:
        item = episode.event
        messages[item.revision.item] = EarlierMessage(item.author, _blank_silenced(item.text, silenced), item.own)
    for episode in events:
        item = episode.event
        if item.is_own_writing:
            text = messages[item.revision.item].text
            source = SourceText(text=text, written_at=episode.occurred_at, dated_by=item.dated_by)
            source = add_origin(source, item.source, item.thread)
            links = item.links.replace(quote=_blank_silenced(item.links.quote, silenced))
            yield StoredText(add_context(source, links, messages), item.start, [episode])


def _blank_silenced(text: str, silenced: Set[str]) -> str:
    """Overwrite forgotten sentences with spaces, so that byte offsets stay valid."""
    for sentence in split_quotable(text) if silenced else ():
        if remove_withheld(sentence, silenced) != sentence:
            text = text.replace(sentence, " " * len(sentence.encode()))
    return text
