"""Record how far the import of a file has got."""

from collections.abc import Iterable

from ingestion.steps.parsing import ParsedFile
from memory.journal.documents import DocumentStore
from parley.journal import StoredEvent


class ProgressReporter:
    """Counts a file's imported records for its uploader, and tracks how far their events reach in the journal.

    A record is a chunk, an item, a structured fact or a calendar event.
    """

    def __init__(self, documents: DocumentStore, file: ParsedFile) -> None:
        document = file.document
        self._documents = documents
        self._job = file.job
        self._source = document.source
        self._total = len(file.chunks) + len(document.items) + len(document.stated) + len(document.events)
        self._done = 0
        self._last_version = 0

    async def start(self) -> None:
        """Report how many records there are to import."""
        await self.advance(0)

    async def advance(self, records: int) -> None:
        """Report that this many more records are imported."""
        self._done += records
        await self._documents.report_progress(self._job, self._source, self._total, self._done)

    def track(self, events: Iterable[StoredEvent]) -> None:
        """Remember the highest stream version among these events of the file, for `finish`."""
        for stored in events:
            self._last_version = max(self._last_version, stored.version)

    async def finish(self) -> None:
        """Mark the file as journaled up to the last tracked event, and have its queued texts read."""
        await self._documents.mark_read(self._job, self._last_version)
