"""Rebuild the input of extraction from journal events, without what the person has forgotten."""

from collections.abc import Iterator, Sequence, Set
from dataclasses import dataclass

from actors.profile.corrections import remove_withheld
from actors.profile.fold import ProfileFold
from ingestion.events.drafts import UploadContext
from ingestion.events.items import DocumentItems
from ingestion.events.shared_context import build_shared_drafts
from ingestion.events.versions import hash_parts
from ingestion.parsers.base import Item, ParsedDocument
from memory.llm.rereading import QueuedFile
from parley.extraction import ExtractedStatement, SourceText
from parley.journal import Draft, Episode, EpisodeKind
from parley.profile.entries import Statement
from parley.records import Span
from parley.text.quotation import split_quotable

PROFILE_KINDS = (
    EpisodeKind.DOCUMENT,
    EpisodeKind.PREFERENCE,
    EpisodeKind.CORRECTION,
    EpisodeKind.RETRACTED,
    EpisodeKind.CONSENT,
)


@dataclass(frozen=True)
class StoredText:
    """An item or a whole document. It begins at the byte `start` of its file, and is stored in `events`."""

    source: SourceText
    start: int
    events: Sequence[Episode]

    @property
    def version(self) -> dict[str, object]:
        """The fields that tie a statement to an item, so that an edit of the item retracts it."""
        return {key: value for key, value in self.events[0].payload.items() if key in ("item", "revision", "rank")}

    def contains(self, statement: Statement) -> bool:
        """Return whether the statement was extracted from a part of this text that is still there."""
        span = statement.span
        if span is None or span.document != self.events[0].payload["sha256"] or span.start < self.start:
            return False
        return bool(self.source.text.encode()[span.start - self.start : span.end - self.start].strip())

    def build_project_copies(self, upload: UploadContext) -> list[Draft]:
        """Share a message that was held back until its extraction, unless part of it has been forgotten."""
        payload = self.events[0].payload
        if not (upload.project and payload.get("deferred") and payload["text"] == self.source.text):
            return []
        return build_shared_drafts(upload.project, upload.person.uid, self.events)

    def locate(self, extracted: ExtractedStatement) -> Statement:
        """Give a statement its place in the file, and the privacy of its item."""
        start, end = self.start + extracted.start, self.start + extracted.end
        payload = next((each for each in self.events if start < each.payload["end"]), self.events[-1]).payload
        statement = extracted.statement
        is_confided = payload.get("revision") == hash_parts(payload["text"], "hushed")
        return statement.model_copy(
            update={
                "span": Span(document=payload["sha256"], start=start, end=end, page=payload.get("page")),
                "private": statement.private or payload.get("private") is True,
                "confided": statement.confided or is_confided,
            }
        )


def rebuild_texts(
    events: Sequence[Episode], file: QueuedFile, upload: UploadContext, fold: ProfileFold
) -> list[StoredText]:
    """Rebuild the person's unread texts from a file's journal `events`, oldest first. Retracted ones are left out.

    Args:
        fold: The person's folded journal.
    """
    retracted = {id for each in events if each.kind is EpisodeKind.RETRACTED for id in each.payload["ids"]}
    active = [
        each for each in events if not (retracted and str(each.id) in retracted) and not each.payload.get("overtaken")
    ]
    if chunks := [each for each in active if each.kind is EpisodeKind.CHUNK]:
        return [_join_chunks(chunks, fold)]
    items = _rebuild_items([each for each in active if each.kind is EpisodeKind.ITEM], file, upload, fold.silenced)
    return sorted(items, key=lambda text: text.source.written_at)


def _join_chunks(chunks: Sequence[Episode], fold: ProfileFold) -> StoredText:
    data = bytearray(b"\n" * chunks[-1].payload["end"])
    for chunk in chunks:
        data[chunk.payload["start"] : chunk.payload["end"]] = chunk.payload["text"].encode()
    source = SourceText(
        text=_blank_silenced(data.decode(), fold.silenced),
        written_at=chunks[0].occurred_at,
        dated_by="upload" if chunks[0].payload["sha256"] in fold.undated else "header",
    )
    return StoredText(source, 0, chunks)


def _rebuild_items(
    events: Sequence[Episode], file: QueuedFile, upload: UploadContext, silenced: Set[str]
) -> Iterator[StoredText]:
    if any(each.payload.get("deferred") for each in events):  # The newest were journaled first.
        events = sorted(events, key=lambda each: (each.payload["thread"], each.occurred_at))
    items = tuple(
        Item(
            text=_blank_silenced(each.payload["text"], silenced),
            at=None if each.occurred_at == file.uploaded_at else each.occurred_at,
            **{key: each.payload[key] for key in ("kind", "author", "own", "thread", "start", "end")},
        )
        for each in events
    )
    document = ParsedDocument(
        name=file.name, media_type="text/plain", text="", text_is_upload=False, source=file.source, items=items
    )
    index = DocumentItems(document, upload, wordpieces=lambda _: [])
    for event, item in zip(events, items, strict=True):
        if event.version > file.version and item.own and (source := index.build_source(item)):
            yield StoredText(source, item.start, [event])


def _blank_silenced(text: str, silenced: Set[str]) -> str:
    """Overwrite forgotten sentences with spaces, so that byte offsets stay valid."""
    for sentence in split_quotable(text) if silenced else ():
        if remove_withheld(sentence, silenced) != sentence:
            text = text.replace(sentence, " " * len(sentence.encode()))
    return text
