"""Copy the public parts of a file to the project that it was uploaded to."""

from collections.abc import Sequence

from ingestion.events.claims import ClaimHistory
from ingestion.events.normalise import mark_private
from ingestion.events.project_copies import build_shared_events, make_withheld_key
from ingestion.events.versions import ItemVersion, find_current_revisions, find_private_items, list_item_ids
from ingestion.steps.parsing import ParsedFile
from ingestion.steps.stores import IngestionStores
from parley.events.base import ByteRange
from parley.events.imports import ChunkImported, ItemImported, TextWithheld
from parley.events.twin import PreferenceStated
from parley.journal import NewEvent, StoredEvent, select, select_events


class ProjectSharer:
    """Shares one file with its project, and does nothing if it has none.

    Only extraction shows which of the uploader's words are private, so text that waits for it is held back.
    """

    def __init__(self, stores: IngestionStores, file: ParsedFile, claims: ClaimHistory) -> None:
        self._stores = stores
        self._job = file.job
        self._history = stores.open_history(file.job.person)
        self._claims = claims

    async def share(self, events: Sequence[NewEvent]) -> None:
        """Journal the project's copies of these events, without private, ended or forgotten sentences."""
        job = self._job
        if not job.project:
            return

        blanked = [self._claims.blank_event(new, is_shared=True) for new in events]
        if copies := build_shared_events(job.project, job.person, blanked):
            await self._stores.journal.append(copies, job.transaction_id)

    async def share_read_chunks(self, stored: Sequence[StoredEvent]) -> None:
        """Share those of the stored chunks that the text queue has read, without the private quotes that it found."""
        if not self._job.project:
            return

        unread = await self._postpone_unread(stored)
        quotes = await self._load_private_quotes(stored)
        for ranges in (await self._load_withheld(stored)).values():
            quotes += ranges
        read = [chunk for chunk in select(stored, ChunkImported) if str(chunk.id) not in unread]
        await self.share([mark_private(chunk, quotes) for chunk in read])

    async def share_items(self, versions: Sequence[ItemVersion]) -> None:
        """Share journaled items, except those that are private or erased, or that extraction may still find private."""
        if not self._job.project:
            return

        item_ids = list_item_ids(versions)
        stored = await self._history.read_items(item_ids)
        unread = await self._postpone_unread(stored)

        # Read them again, because statements may have arrived before the queue was asked.
        stored = await self._history.read_items(item_ids)
        withheld = await self._load_withheld(select(stored, ItemImported))
        await self.share(_select_shareable(versions, stored, unread | withheld.keys()))

    async def _postpone_unread(self, stored: Sequence[StoredEvent]) -> set[str]:
        """Return the IDs of the texts that still await extraction, and see to it that they are shared later.

        The queue shares a text only for the upload that brought it. If that was another, this file is imported again.
        """
        queue = self._stores.open_queue(self._job.person)
        unread = await queue.select_unread(stored)
        of_other_uploads = {str(text.id) for text in stored if text.transaction_id != self._job.transaction_id}
        await queue.share_later(self._job, unread & of_other_uploads)
        return unread

    async def _load_withheld(self, texts: Sequence[StoredEvent]) -> dict[str, Sequence[ByteRange]]:
        """Return the ranges that looked private when these texts were read without an LLM, by the ID of the text."""
        ids = {make_withheld_key(text): str(text.id) for text in texts}
        events = await self._history.read_keys(ids.keys())
        return {ids[stored.key]: stored.event.ranges for stored in select(events, TextWithheld)}

    async def _load_private_quotes(self, chunks: Sequence[StoredEvent]) -> list[ByteRange]:
        """Return the byte ranges that private statements quote in the file of these stored chunks."""
        sha256 = self._job.sha256
        events = await self._history.read_claims(keys=[chunk.key for chunk in chunks])

        quotes: list[ByteRange] = []
        for stated in select_events(events, PreferenceStated):
            span = stated.statement.span
            if stated.statement.private and span and span.document == sha256:
                quotes.append((span.start, span.end))
        return quotes


def _select_shareable(
    versions: Sequence[ItemVersion], stored: Sequence[StoredEvent], held_back: set[str]
) -> list[NewEvent]:
    """Return the events of the items that are not private, erased or `held_back`, going by what is `stored`."""
    private = find_private_items(stored, held_back)
    stored_texts = {item.key: item.event.text for item in select(stored, ItemImported)}
    current = find_current_revisions(stored)

    shareable: list[NewEvent] = []
    for new in select((version.events[0] for version in versions), ItemImported):
        item = new.event
        is_private = (item.revision.item, item.text) in private
        is_erased = stored_texts.get(new.key, item.text) != item.text
        is_current = (item.revision.item, item.revision.digest) in current
        is_never_read = item.deferred and item.is_own_writing and not is_current
        if not (is_private or is_erased or is_never_read):
            shareable.append(new)
    return shareable
