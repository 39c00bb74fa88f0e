"""Build the copies that a project gets of a member's file, without what is private."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from itertools import groupby

from ingestion.events.upload import shorten_key
from parley.events.imports import ChunkImported, DocumentImported, ItemImported, TextImported
from parley.events.project import DocumentShared, PassageShared
from parley.identity import project_address
from parley.journal import NewEvent
from parley.text.quotation import split_by_author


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


def make_withheld_key(text: NewEvent) -> str:
    """Return the key of the `TextWithheld` event that a chunk or item may have."""
    return f"withheld:{shorten_key(text.key, 400)}"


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
    else:  # A quoted mail may hold a secret of the person's that nobody has read.
        gaps += [(begin + start, begin + end) for start, end in source.quoted]

    position = begin
    for start, end in sorted(gaps):
        yield from split_by_author(data[position - begin : start - begin].decode(), position, others)
        position = max(position, end)
