"""Keep a person's search index in step with their journal: its words at once, and its vectors later."""

import asyncio
import logging
from collections.abc import Sequence

from actors.hosting.dependencies import TwinDependencies
from actors.knowing.profile.memories import build_memories, list_retracted_ids
from actors.knowing.retraction import load_restored
from memory.encoders.priority import low_priority
from memory.retrieval.index import Advance
from parley.errors import is_outage
from parley.identity import new_transaction
from parley.journal import StoredEvent
from parley.records import Fence

log = logging.getLogger(__name__)

_BATCH_EVENTS = 1000
_BATCH_WINDOWS = 500


class Indexer:
    """Writes one person's index. Each step is stored with its progress, so a crash repeats at most one batch.

    The index has its own position in the journal, so an import, a rebuild and an upgrade all just leave it behind.
    """

    def __init__(self, person: str, dependencies: TwinDependencies) -> None:
        self._person = person
        self._dependencies = dependencies
        self._position = 0  # The index is at least here.
        self._lock = asyncio.Lock()

    async def has_reached(self, version: int) -> bool:
        """Return whether the index has the words of the journal up to a version. Raises RetrievalError."""
        if self._position < version:
            status = await self._dependencies.index.get_status(self._person)
            self._position = max(self._position, status.position)
        return self._position >= version

    async def index_words(self, version: int, fence: Fence, loaded: Sequence[StoredEvent]) -> None:
        """Index the journal at least up to a version. Raises RetrievalError, or SyncError such as Fenced.

        Args:
            loaded: Events of the journal, in order, which need not be read again.
        """
        while self._position < version:
            async with self._lock:
                if not await self.has_reached(version):
                    end = min(version, self._position + _BATCH_EVENTS)
                    await self._index_batch(Advance(fence, self._position, end), loaded)

    async def _index_batch(self, advance: Advance, loaded: Sequence[StoredEvent]) -> None:
        """Add what the next events store or restore, and remove what they retract."""
        journal = self._dependencies.journal
        count = advance.after - advance.before
        events = [stored for stored in loaded if advance.before < stored.version <= advance.after]
        if len(events) < count:
            events = await journal.read(advance.fence.address, after=advance.before, limit=count)
        events = [*await load_restored(events, journal), *events]

        retracted = set(list_retracted_ids(events))
        current = [stored for stored in events if str(stored.id) not in retracted]
        memories = await asyncio.to_thread(build_memories, self._person, current)
        await self._dependencies.index.write(self._person, memories, retracted, advance)
        self._position = advance.after

    async def embed_history(self, version: int) -> None:
        """Embed the indexed history at least up to a journal version. Raises RetrievalError or SyncError."""
        index = self._dependencies.index
        while windows := await index.list_unembedded(self._person, version, _BATCH_WINDOWS):
            with low_priority(True):
                vectors = await self._embed([window.words for window in windows])
            await index.set_vectors(self._person, windows, vectors)

    async def _embed(self, texts: Sequence[str]) -> Sequence[list[float] | None]:
        """Return the texts' vectors, with None for one that the embedder refuses, so that it holds up no other."""
        embedder = self._dependencies.embedder
        try:
            return await embedder.embed(texts)
        except Exception as error:
            if is_outage(error):
                raise
            await embedder.embed([new_transaction()])  # By its error alone, a wrong key looks like a bad text.
            if len(texts) == 1:
                log.error("a text cannot be embedded", extra={"error": type(error).__name__})
                return [None]

        middle = len(texts) // 2
        return [*await self._embed(texts[:middle]), *await self._embed(texts[middle:])]
