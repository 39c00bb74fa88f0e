"""Let a journaled file replace its earlier versions, at once or when its person answers."""

from collections.abc import Sequence
from functools import partial

from ingestion.events.upload import UploadContext, build_event
from ingestion.replacements.newer import Replacement
from ingestion.steps.parsing import ParsedFile, build_author
from ingestion.steps.progress import ProgressReporter
from ingestion.steps.stores import IngestionStores
from memory.journal.events import EventQuery
from memory.journal.file_queries import FileQueries
from memory.journal.text_queue import TextQueue, TextState
from memory.postgres import Connection
from parley.events.imports import FilesLinked
from parley.events.twin import Retracted
from parley.identity import parse_owner
from parley.journal import NewEvent, StoredEvent, select_events


async def replace_earlier(stores: IngestionStores, file: ParsedFile, progress: ProgressReporter) -> None:
    """Journal what a file takes from its earlier versions, or that its person is asked about that."""

    async def decide(query: EventQuery) -> list[NewEvent]:
        """Return the events to append, given the journal as it is under the stream's lock."""
        replacement = Replacement(FileQueries(query, file.job.person), file.upload)
        if file.document.items:
            await replacement.compare_items()
        elif file.document.calendar:
            await replacement.compare_calendars()
        else:
            await replacement.compare_notes()
        return replacement.events

    update_queue = partial(_update_queue, stores.open_queue(file.job.person))
    written = await stores.journal.transact(file.stream, decide, file.job.transaction_id, update_queue)
    progress.track(stored for stored in written if stored.stream == file.stream)


async def answer_replacement(stores: IngestionStores, asked: StoredEvent[FilesLinked], *, replaces: bool) -> None:
    """Close the question that the link `asked` has raised, and let the newer note replace the earlier if it `replaces`.

    The answer belongs to the upload that asked, and is undone with it. Only the first answer counts.
    """
    link = asked.event
    person = build_author(await stores.registry.get_person(parse_owner(asked.stream)))
    upload = UploadContext(person=person, sha256=link.sha256, name=link.name, size=0, uploaded_at=stores.clock.now())
    answer = build_event(person, f"answered:{asked.id}", upload.uploaded_at, Retracted(ids=(str(asked.id),)))

    async def decide(query: EventQuery) -> list[NewEvent]:
        """Return the events to append, given the journal as it is under the stream's lock."""
        replacement = Replacement(FileQueries(query, person.uid), upload)
        if replaces and not await replacement.history.read_keys([answer.key]):
            await replacement.replace_note(link)
        return [answer, *replacement.events]

    update_queue = partial(_update_queue, stores.open_queue(person.uid))
    await stores.journal.transact(asked.stream, decide, asked.transaction_id, update_queue)


async def _update_queue(queue: TextQueue, connection: Connection, written: Sequence[StoredEvent]) -> None:
    """Stop replaced text from waiting to be read, and let text that has come back wait again."""
    states: dict[str, TextState | None] = {}
    for retraction in select_events(written, Retracted):
        for id in (*retraction.restores, *retraction.ids):
            states[id] = "replaced" if retraction.ids else "waiting"
    if states:
        await queue.finish([], states, connection, [])
