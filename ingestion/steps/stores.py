"""What every step of an import depends on."""

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from datetime import datetime

from ingestion.events.chunking import Wordpieces
from ingestion.parsers.base import DEFAULT_OCR_LANGUAGES, DEFAULT_SPEECH_MODEL, ParseOptions
from ingestion.ports import KnownEntries
from memory.files.originals import OriginalStore
from memory.journal.documents import DocumentStore
from memory.journal.events import PostgresJournal
from memory.journal.file_queries import FileQueries
from memory.journal.registry import Registry
from memory.journal.text_queue import TextQueue
from parley.journal import StoredEvent
from parley.people import Person
from parley.ports import ChatModel, Clock
from parley.profile.extraction import Author

MAX_ATTEMPTS = 5


@dataclass(frozen=True)
class IngestionStores:
    """The stores, models and limits that the pipeline and the reading of texts depend on.

    Attributes:
        schedule_names: Has the named entities in a person's texts found in the background.
        keeps_names: Whether the names that extraction finds are journaled as named entities.
        model: Reads the appointments, if there is one.
    """

    documents: DocumentStore
    originals: OriginalStore
    registry: Registry
    journal: PostgresJournal
    open_queue: Callable[[str], TextQueue]
    clock: Clock
    wordpieces: Wordpieces
    limit_bytes: int
    fold_profile: Callable[[Author, Sequence[StoredEvent]], KnownEntries]
    schedule_names: Callable[[str], Awaitable[None]]
    keeps_names: bool
    model: ChatModel | None = None
    tries: int = MAX_ATTEMPTS
    retry_s: float = 1.0
    ocr_languages: str = DEFAULT_OCR_LANGUAGES
    speech_model: str = DEFAULT_SPEECH_MODEL

    def build_parse_options(self, person: Person, now: datetime) -> ParseOptions:
        """Return the options for a file that a person uploaded at `now`."""
        return ParseOptions(
            now=now,
            timezone=person.timezone,
            names=(person.name, *person.aliases),
            limit_bytes=self.limit_bytes,
            ocr_languages=self.ocr_languages,
            speech_model=self.speech_model,
        )

    def open_history(self, person: str) -> FileQueries:
        """Return the queries for what a person has imported, stated and corrected so far."""
        return FileQueries(self.journal.query_events, person)
