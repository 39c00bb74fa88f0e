"""Carry a request for secrecy across the files of one chat, such as two syncs or two days of a Slack export."""

from ingestion.steps.parsing import ParsedFile
from ingestion.steps.stores import IngestionStores
from parley.events.imports import ItemImported
from parley.journal import StoredEvent, select_events


async def load_neighbours(stores: IngestionStores, file: ParsedFile) -> list[StoredEvent]:
    """Return the journaled messages of a file's conversations, within a day of its first or last message."""
    messages = [item for item in file.document.items if item.thread]
    times = [message.at for message in messages if message.at]
    if not times or file.upload.has_llm:  # An LLM judges such requests itself.
        return []

    threads = {message.thread for message in messages}
    return await stores.open_history(file.job.person).read_messages_around(threads, {min(times), max(times)})


async def cover_neighbours(stores: IngestionStores, file: ParsedFile) -> None:
    """Have the files imported again whose messages were journaled before the request that covers them.

    Call it once the file's own messages are journaled. Of two files imported at once, the later then sees both.
    """
    neighbours = await load_neighbours(stores, file)
    if not neighbours:
        return

    versions = select_events(neighbours, ItemImported)
    marked = {version.revision.item for version in versions if version.confidential}
    exposed = file.items.find_covered(neighbours) - marked
    if files := {version.sha256 for version in versions if version.revision.item in exposed}:
        await stores.documents.import_again(file.job.person, files)
