"""Extract imported text without an LLM, reading only those earlier statements that it may end."""

from collections.abc import Callable, Sequence

from ingestion.extraction.job import build_extractor
from ingestion.extraction.offline.extractor import link_endings
from memory.journal.file_queries import FileQueries
from parley.extraction import Author, Extraction, SourceText
from parley.journal import StoredEvent
from parley.profile.entries import ProfileEntry

type FoldEntries = Callable[[Author, Sequence[StoredEvent]], Sequence[ProfileEntry]]
"""Folds a person's events into their current entries."""


async def read_offline(
    texts: Sequence[SourceText], author: Author, journal: FileQueries, fold: FoldEntries
) -> Extraction:
    """Return what the texts state, as if the extractor had been given the author's whole profile."""
    found = await build_extractor(None).extract([each.replace(ahead_of_history=True) for each in texts], author)
    endings = [each.statement for each in found.statements if each.statement.is_ending]
    known = fold(author, await journal.read_claims(endings)) if endings else ()
    return found.replace(statements=link_endings(found.statements, texts, known))
