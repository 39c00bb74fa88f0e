"""Split passages where the author or the diary date changes."""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Sequence
from datetime import date, datetime
from itertools import pairwise
from typing import NamedTuple

from ingestion.events.chunking import EmbeddedPassage
from ingestion.extraction.attribution import find_foreign_spans
from ingestion.extraction.entry_dates import find_entry_dates
from parley.events.imports import AttributedPassage
from parley.extraction import Author, SourceText
from parley.text.quotation import split_by_author
from parley.text.sentences import ByteOffsets


class Provenance(NamedTuple):
    """Authorship and dates within a document, as sorted byte offsets.

    Attributes:
        others: Ranges [start, end) written by other people. None if authorship is unknown.
        entries: The start and date of each separately dated section.
    """

    others: Sequence[tuple[int, int]] | None
    entries: Sequence[tuple[int, datetime]] = ()


def find_provenance(source: SourceText, author: Author, today: date, start: int = 0) -> Provenance:
    """Find other people's words and dated sections in a text.

    Args:
        today: The latest date on which the text can have been written.
        start: Byte offset of the text in its document.
    """
    offsets = ByteOffsets(source.text)
    others = find_foreign_spans(source.text, author)
    has_entries = source.dated_by != "message"
    entries = find_entry_dates(source.text, source.written_at, author.timezone, today) if has_entries else []
    return Provenance(
        [(start + offsets[begin], start + offsets[end]) for begin, end in others],
        [(start + offsets[begin], when) for begin, when in entries],
    )


def attribute_passages(passages: Iterable[EmbeddedPassage], origin: Provenance) -> tuple[AttributedPassage, ...]:
    """Split passages by author and date."""
    attributed: list[AttributedPassage] = []
    for passage in passages:
        for entry, begin, written_at in _split_by_entry(passage, origin.entries):
            for text, start, end, is_own in split_by_author(entry, begin, origin.others or ()):
                own = None if origin.others is None else is_own
                attributed.append(AttributedPassage(text=text, start=start, end=end, own=own, written_at=written_at))
    return tuple(attributed)


def _split_by_entry(
    passage: EmbeddedPassage, entries: Sequence[tuple[int, datetime]]
) -> Iterator[tuple[str, int, datetime | None]]:
    first = bisect_right(entries, passage.start, key=lambda entry: entry[0])
    last = bisect_left(entries, passage.end, key=lambda entry: entry[0])
    boundaries = [(passage.start, entries[first - 1][1] if first else None), *entries[first:last], (passage.end, None)]
    data = passage.text.encode()
    for (start, when), (end, _) in pairwise(boundaries):
        yield data[start - passage.start : end - passage.start].decode(), start, when
