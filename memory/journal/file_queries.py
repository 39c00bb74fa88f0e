"""Reads what the journal holds of a person's files."""

from collections.abc import Collection, Iterable

from memory.journal.events import EventQuery
from parley.events.imports import DocumentImported
from parley.extraction import SourceText
from parley.identity import twin_address
from parley.journal import StoredEvent, select_events
from parley.profile.entries import Statement
from parley.profile.withheld import fingerprint_texts


class FileQueries:
    """Queries on the files of the person with this ID, within a transaction or not. Files are named by SHA-256."""

    def __init__(self, query: EventQuery, person: str) -> None:
        self._query, self._stream = query, twin_address(person)

    async def read_claims(
        self,
        found: Collection[Statement] = (),
        texts: Iterable[SourceText] = (),
        files: Collection[str] = (),
        keys: Collection[str] = (),
    ) -> list[StoredEvent]:
        """Return what hides a sentence or bears on a new reading, with its corrections, oldest first.

        Args:
            found: Earlier statements on their topics are included. A secret with an end can concern any topic.
            texts: So are the statements on whatever their sentences stated before.
            files: So are the statements of these files.
            keys: So are the events with these keys.
        """
        return await self._query(
            "claims",
            stream=self._stream,
            topics=list({each.value.key for each in found}),
            all_topics=any(each.private and each.valid_until for each in found),
            sentences=list(fingerprint_texts(each.own_text for each in texts)),
            files=list(files),
            keys=list(keys),
        )

    async def read_keys(self, keys: Collection[str]) -> list[StoredEvent]:
        """Return the events with these keys, oldest first."""
        found = await self._query("events_by_key", streams=[self._stream] * len(keys), keys=list(keys))
        return sorted(found, key=lambda each: each.version)

    async def read_links(self, files: Collection[str]) -> list[StoredEvent]:
        """Return the links of these files, those that the person has answered, and these files' edits of items."""
        return await self._query("links_of_files", stream=self._stream, files=list(files))

    async def read_rulings(self, events: Iterable[StoredEvent]) -> list[StoredEvent]:
        """Return what retracts, restores, forgets or corrects these events."""
        return await self._query("rulings_on_events", ids=[str(each.id) for each in events])

    async def read_files(self, files: Collection[str]) -> list[StoredEvent]:
        """Return the events of calendars and notes."""
        return await self._query("events_of_files", stream=self._stream, files=list(files))

    async def read_items(self, items: Collection[str]) -> list[StoredEvent]:
        """Return the events of all versions of the items with these IDs."""
        return await self._query("events_of_items", stream=self._stream, items=list(items)) if items else []

    async def list_calendars(self) -> set[str]:
        """Return the calendars that are current or have statements."""
        return await self._find_files("current_calendars")

    async def find_notes(self, other_than: str, stem: str, samples: list[str]) -> set[str]:
        """Return the latest notes with a file name, or else the one that has most of some sentences."""
        return await self._find_files("similar_notes", other_than=other_than, stem=stem, samples=samples)

    async def find_holders(self, items: Collection[str], limit: int | None = None) -> set[str]:
        """Return the current files that have any of these turns or facts, or the `limit` that have the most."""
        return await self._find_files("files_with_items", items=list(items), limit=limit)

    async def _find_files(self, statement: str, **parameters: object) -> set[str]:
        found = await self._query(statement, stream=self._stream, **parameters)
        return {each.sha256 for each in select_events(found, DocumentImported)}

    async def find_shared_copies(self, keys: Collection[str]) -> list[StoredEvent]:
        """Return the passages of the texts that were shared under these keys, in any project."""
        return await self._query("shared_copies", keys=list(keys)) if keys else []
