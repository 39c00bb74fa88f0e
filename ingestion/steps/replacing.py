"""Let a journaled file replace its earlier versions."""

from ingestion.replacements.newer import Replacement
from ingestion.steps.parsing import ParsedFile
from ingestion.steps.progress import ProgressReporter
from ingestion.steps.stores import IngestionStores
from memory.journal.events import EventQuery
from memory.journal.file_queries import FileQueries
from parley.events.twin import Retracted
from parley.journal import NewEvent, select_events


async def replace_earlier(stores: IngestionStores, file: ParsedFile, progress: ProgressReporter) -> None:
    """Journal what a file takes from its earlier versions, and stop their text from waiting to be read."""

    async def decide(query: EventQuery) -> list[NewEvent]:
        """Return the events to append, given the journal as it is under the stream's lock."""
        replacement = Replacement(FileQueries(query, file.job.person), file.upload)
        if file.document.items:
            await replacement.compare_items()
        else:
            await replacement.compare_files(is_calendar=file.document.calendar is not None)
        return replacement.events

    written = await stores.journal.transact(file.stream, decide, file.job.transaction_id)
    progress.track(stored for stored in written if stored.stream == file.stream)
    for retraction in select_events(written, Retracted):
        await stores.open_queue(file.job.person).mark(retraction.ids, "replaced")
