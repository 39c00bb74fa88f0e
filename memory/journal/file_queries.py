"""What the journal holds of a person's files, who wrote them, and which of those authors the person is."""

from collections.abc import Collection, Iterable
from datetime import datetime
from typing import Literal

from memory.journal.events import EventQuery
from parley.events.imports import DocumentImported
from parley.identity import twin_address
from parley.journal import StoredEvent, select_events
from parley.profile.entries import Statement
from parley.profile.extraction import SourceText
from parley.profile.withheld import fingerprint_texts
from parley.records import Value
from parley.text.date_reading import DateReading

type NameMatch = Literal["certain", "likely", "doubtful", "unknown", "excluded"]

_MAX_NAMESAKES = 20

SELF = "Me"
"""The name of an author whom a file shows to be its owner, without naming them."""
UNNAMED = "Unnamed speaker"
"""The name of whoever speaks in captions without labels, or has written a web page that names no author."""
ALL_MINE = "All of it is mine"
"""The choice that stands beside the names in a text whose author an LLM is unsure of."""


class FileQueries:
    """Queries on the files of the person with this ID, within a transaction or not. Files are named by SHA-256."""

    def __init__(self, query: EventQuery, person: str) -> None:
        self._query = query
        self._stream = twin_address(person)

    async def read_claims(
        self,
        found: Collection[Statement] = (),
        texts: Iterable[SourceText] = (),
        keys: Collection[str] = (),
        context: Collection[str] = (),
    ) -> list[StoredEvent]:
        """Return the earlier events against which newly extracted statements are checked, oldest first.

        These are all events that hide or restrict a sentence, those that the arguments select, and their corrections
        and retractions.

        Args:
            found: Earlier statements on their topics are included. A secret with an end can concern any topic.
            texts: So are the statements on whatever their sentences stated before.
            keys: So are the texts with these keys, and the statements that quote them.
            context: So are the texts with these keys, without their statements.
        """
        return await self._query(
            "claims",
            stream=self._stream,
            topics=list({statement.value.key for statement in found}),
            all_topics=any(statement.private and statement.valid_until for statement in found),
            sentences=list(fingerprint_texts(text.own_text for text in texts)),
            keys=list(keys),
            context=list(context),
        )

    async def read_keys(self, keys: Collection[str]) -> list[StoredEvent]:
        """Return the events with these keys, oldest first."""
        found = await self._query("events_by_key", streams=[self._stream] * len(keys), keys=list(keys))
        return sorted(found, key=lambda stored: stored.version)

    async def read_links(self, files: Collection[str]) -> list[StoredEvent]:
        """Return the events that link these files to other versions, or record their edits of imported items."""
        return await self._query("links_of_files", stream=self._stream, files=list(files))

    async def read_rulings(self, events: Iterable[StoredEvent]) -> list[StoredEvent]:
        """Return what retracts, restores, forgets or corrects these events, oldest first."""
        return await self._query("rulings_on_events", ids=[str(stored.id) for stored in events])

    async def read_files(self, files: Collection[str]) -> list[StoredEvent]:
        """Return the events of these calendars and notes, including those that another file brought first."""
        return await self._query("events_of_files", stream=self._stream, files=list(files))

    async def read_items(self, items: Collection[str]) -> list[StoredEvent]:
        """Return the events of all versions of the items with these IDs."""
        return await self._query("events_of_items", stream=self._stream, items=list(items)) if items else []

    async def list_calendars(self) -> dict[str, DocumentImported]:
        """Return the calendar files that are current."""
        return await self._find_files("current_calendars")

    async def find_notes(self, name: str) -> dict[str, DocumentImported]:
        """Return the current files among the latest that have this name."""
        return await self._find_files("files_by_name", file=name, limit=_MAX_NAMESAKES)

    async def find_messages(self, hashes: Collection[str], since: datetime, until: datetime) -> list[StoredEvent]:
        """Return the imported items of a period whose revisions have these hashes."""
        return await self._query("items_by_text", stream=self._stream, digests=list(hashes), since=since, until=until)

    async def _find_files(self, statement: str, **parameters: object) -> dict[str, DocumentImported]:
        """Run a named statement that selects imported documents, and return them by their hashes."""
        found = await self._query(statement, stream=self._stream, **parameters)
        return {document.sha256: document for document in select_events(found, DocumentImported)}

    async def find_shared_copies(self, keys: Collection[str]) -> list[StoredEvent]:
        """Return the passages of the texts that were shared under these keys, in any project."""
        return await self._query("shared_copies", keys=list(keys)) if keys else []


class FileAuthor(Value):
    """One author in a file.

    Attributes:
        match: What the file itself shows about whether this is the uploader.
        is_label: The name means somebody else in another file, like "Speaker 1".
        sample: The item ID of one of their messages. Empty for a continuous text.
        is_own: Their words were read as the uploader's.
    """

    name: str
    messages: int
    match: NameMatch
    is_label: bool = False
    sample: str = ""
    is_own: bool = False


class FileAuthors(Value):
    """Whose words are in a file, and how its dates were read. It holds none of their text.

    Attributes:
        unattributed: The number of items without an author.
        is_received: The file shows that the uploader need not be among its authors.
        needs_answer: It is unclear which of them the uploader is.
        is_answered: An answer, about this file or another, has changed how it is read.
        sketch: The smallest short hashes of its sentences (MinHash), by which a newer version is recognised.
        dates: How day and month were told apart when it was last read.
        day_first: The order that it must have, from its person's answer or from a longer export of the same chat.
    """

    authors: tuple[FileAuthor, ...] = ()
    unattributed: int = 0
    is_received: bool = False
    needs_answer: bool = False
    is_answered: bool = False
    sketch: tuple[str, ...] = ()
    dates: DateReading | None = None
    day_first: bool | None = None

    @property
    def is_misdated(self) -> bool:
        """Whether it was read with another order of day and month than it must have."""
        return self.dates is not None and self.dates.is_assumed and self.day_first not in (None, self.dates.day_first)

    @property
    def candidates(self) -> tuple[FileAuthor, ...]:
        """What the uploader can choose from if an LLM was unsure whose words these are. Otherwise empty."""
        return self.authors if ALL_MINE in self.names else ()

    @property
    def names(self) -> set[str]:
        """The names of all authors."""
        return {author.name for author in self.authors}

    @property
    def lasting_names(self) -> set[str]:
        """The names that identify the same people in other files."""
        return {author.name for author in self.authors if not author.is_label and author.match != "excluded"}

    @property
    def own_names(self) -> set[str]:
        """The names that were read as the uploader's."""
        return {author.name for author in self.authors if author.is_own}


class AnsweredFile(Value):
    """The `names` among a file's `speakers` that its uploader has said are theirs."""

    sha256: str
    speakers: FileAuthors
    names: frozenset[str]
