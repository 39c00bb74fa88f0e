"""Find the earlier version of an edited document, and count only its changes as text to read."""

from collections.abc import Collection

from ingestion.events.claims import ClaimHistory
from ingestion.events.edits import EarlierVersion, collect_earlier_versions, find_edits, select_changed
from ingestion.events.stored_texts import rebuild_texts
from ingestion.extraction.llm import measure_text
from ingestion.steps.parsing import ParsedFile
from ingestion.steps.stores import IngestionStores
from memory.journal.file_queries import FileQueries
from memory.journal.text_queue import TextQueue


async def load_earlier_versions(
    queue: TextQueue, history: FileQueries, files: Collection[str]
) -> dict[str, EarlierVersion]:
    """Load the earlier version of each of these files that has one, by the SHA-256 of the newer."""
    links, unread = await queue.find_earlier_versions(files)
    if not links:
        return {}

    events = await history.read_files(links.values())
    return collect_earlier_versions(links, [*events, *await history.read_rulings(events)], unread)


async def measure_changes(stores: IngestionStores, file: ParsedFile, claims: ClaimHistory) -> None:
    """Give a document's queued chunks the size of their changes, so that one new day of a diary is no large import."""
    queue = stores.open_queue(file.job.person)
    history = stores.open_history(file.job.person)
    earlier = await load_earlier_versions(queue, history, [file.upload.sha256])
    if not earlier:
        return

    chunks = await history.read_keys([chunk.key for chunk in file.chunks])
    texts = rebuild_texts(chunks, {str(chunk.id) for chunk in chunks}, claims)
    sizes: dict[str, int] = {}
    for text, edit in zip(texts, await find_edits(texts, earlier), strict=True):
        if edit:
            sizes[text.id] = sum(measure_text(part.own_text) for part in select_changed(text.source, edit))
    await queue.resize(sizes)
