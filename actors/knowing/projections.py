"""Copy a twin's journal to its projections: the search index, Mem0 and the graph."""

import asyncio
from bisect import bisect_right
from collections.abc import Awaitable, Callable, Sequence
from datetime import datetime

from actors.hosting.dependencies import Principal, TwinDependencies
from actors.knowing.indexing import Indexer
from actors.knowing.profile.fold import ProfileFold
from actors.knowing.profile.memories import (
    as_stored,
    build_profile_memory,
    list_retracted_ids,
    make_style_memory_id,
    make_value_summary_id,
)
from actors.knowing.reconciliation import repair_projections, write_projections
from actors.knowing.retraction import load_restored
from graph.ontology import twin
from memory.retrieval.namespace import Namespace
from memory.retrieval.nearest import EntryVectors
from parley.errors import RetrievalError, SyncError
from parley.events.imports import TextImported
from parley.events.twin import ChoiceMade, PreferenceStated
from parley.identity import person_group, twin_address
from parley.iterables import batch_by_size
from parley.journal import StoredEvent, select
from parley.profile.caching import cache_per_profile
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.history import find_linked_ends
from parley.profile.value_summary import describe_value_summary
from parley.records import Fence
from parley.text.style import describe_style

_BATCH_SIZE = 1000
_BATCH_CHARS = 150_000  # a few seconds of embedding, after which an import's progress moves


def _count_chars(stored: StoredEvent) -> int:
    return len(stored.event.text) if isinstance(stored.event, TextImported) else 0


@cache_per_profile
def _list_linked(profile: Profile) -> list[tuple[ProfileEntry, datetime]]:
    """Return each linked entry with its end. A correction changes the result, as the graph then loses that end."""
    return [(profile.by_id[id], end) for id, end in find_linked_ends(profile).items()]


class Projections:
    """Writes one person's events to the projections, and tracks which events they still lack.

    Writes must not overlap, so `TwinMemory` holds a lock around them.

    Attributes:
        unprojected: The events that are folded into the profile, but not yet projected.
        projected_to: The last journal version in Mem0 and the graph.
        skipped_to: Events up to this version came in a snapshot, so `unprojected` lacks them until `load_backlog`.
    """

    def __init__(
        self,
        principal: Principal,
        dependencies: TwinDependencies,
        fold: ProfileFold,
        indexer: Indexer,
        namespace: Namespace,
        vectors: EntryVectors,
    ) -> None:
        self._principal = principal
        self._dependencies = dependencies
        self._stream = twin_address(principal.uid)
        self._fold = fold
        self._indexer = indexer
        self._namespace = namespace
        self._vectors = vectors

        self.unprojected: list[StoredEvent] = []
        self.projected_to = 0
        self.skipped_to = 0
        self._profile_texts: dict[str, str] = {}  # of the stored memories of style and values, by their IDs
        self._linked: list[tuple[ProfileEntry, datetime]] | None = None  # as the graph has them, if that is known
        self._backlog_lock = asyncio.Lock()

    def enqueue(self, events: Sequence[StoredEvent]) -> None:
        """Add newly folded events to `unprojected`, except those that the projections already have."""
        self.unprojected += [stored for stored in events if stored.version > self.projected_to]

    def list_unprojected(self) -> list[str]:
        """Return the journal IDs of the entries and choices that Mem0 and the graph have yet to get, oldest first."""
        return [str(stored.id) for stored in select(self.unprojected, PreferenceStated, ChoiceMade)]

    async def write_events(self, fence: Fence, save_snapshot: Callable[[], Awaitable[None]]) -> None:
        """Write all unprojected events to Mem0 and the graph, in batches. A long backlog gets a snapshot first."""
        await self.load_backlog()
        if not self.unprojected:  # Check the lease even if nothing is new: only its owner may acknowledge.
            await self._dependencies.leases.advance(fence, self.projected_to, self.projected_to)
        if len(self.unprojected) > _BATCH_SIZE:  # A restart need not fold a long backlog again.
            await save_snapshot()

        await self._index_history(self.projected_to, fence)  # An upgrade or an erasure leaves work without a new event.
        while events := next(batch_by_size(self.unprojected, _count_chars, _BATCH_CHARS, _BATCH_SIZE), None):
            await self._index_history(events[-1].version, fence)
            await self._project(events, fence)

    async def _index_history(self, version: int, fence: Fence) -> None:
        """Index the words of all events, and embed the history up to a journal version. Raises SyncError."""
        try:
            await self._indexer.index_words(self._fold.position, fence, self.unprojected)
            await self._indexer.embed_history(version)
        except RetrievalError as error:
            raise SyncError(f"the index of {self._stream} cannot be written: {error}", retryable=True) from error

    async def _project(self, events: list[StoredEvent], fence: Fence) -> None:
        """Write events to both projections, then acknowledge them. This is idempotent."""
        restored = await load_restored(events, self._dependencies.journal)
        events = [*restored, *events]
        retracted_ids = list_retracted_ids(events)

        try:
            memories = await write_projections(self._principal, self._dependencies, events)
            if retracted_ids:
                await self._dependencies.memory_store.forget(self._principal.uid, retracted_ids)
                await self._dependencies.graph.retract(person_group(self._principal.uid), retracted_ids)
        except RetrievalError as error:
            raise SyncError(f"a projection of {self._stream} cannot be written: {error}", retryable=True) from error
        self._vectors.mark_changed(memory.journal_id for memory in memories if memory.source == "preference")
        self._vectors.mark_changed(retracted_ids)

        reached = events[-1].version
        await self._dependencies.leases.advance(fence, self.projected_to, reached)
        self.projected_to = reached
        del self.unprojected[: bisect_right(self.unprojected, reached, key=lambda stored: stored.version)]

    async def write_links(self) -> None:
        """Write the end times of linked entries to the graph, if any has changed. All events must have been projected.

        A link's effect also depends on later events, so it is read from the profile and not from the link's event.
        """
        linked = _list_linked(self._fold.profile)
        if linked == self._linked:
            return

        uid = self._principal.uid
        source = twin(uid, self._principal.name)
        ends = {entry.id: end for entry, end in linked}
        self._linked = None
        try:
            await self._dependencies.graph.set_linked_ends(person_group(uid), source, ends)
        except RetrievalError as error:
            raise SyncError(f"the graph of {self._stream} cannot be written: {error}", retryable=True) from error
        self._linked = linked

    async def rewrite_links(self) -> None:
        """Write the end times of linked entries even if they are unchanged, because the graph has lost them."""
        self._linked = None
        if self.projected_to >= self._fold.position:  # Otherwise the next `write_links` does it.
            await self.write_links()

    async def repair(self, fence: Fence) -> bool:
        """Repair the stores from the journal, and return whether they now agree with it. Links are not restored."""
        await self._indexer.index_words(self._fold.position, fence, self.unprojected)
        is_consistent = await repair_projections(
            self._principal.uid, self._principal.name, self._dependencies, fence, self.projected_to
        )
        await self._indexer.embed_history(self.projected_to)
        await self._vectors.clear()
        return is_consistent

    async def write_profile_memories(self) -> None:
        """Bring the memories of the person's writing style and of their values up to date."""
        uid = self._principal.uid
        style = describe_style(self._fold.writing.measure(), self._principal.name)
        if style:
            await self._replace_memory(make_style_memory_id(uid), style)

        if self._fold.state.value_summary.has_begun:
            summary = describe_value_summary(self._fold.profile.value_summary)
            await self._replace_memory(make_value_summary_id(uid), summary)

    async def _replace_memory(self, journal_id: str, text: str) -> None:
        """Replace a memory's text in Mem0 and in the index, unless it is unchanged. An empty text removes it."""
        if journal_id not in self._profile_texts:  # The index is written last, so Mem0 has what it has.
            for stored in await self._namespace.load_events([journal_id]):
                self._profile_texts[journal_id] = stored.text
        if text == self._profile_texts.get(journal_id):
            return

        uid = self._principal.uid
        memories = [build_profile_memory(journal_id, text, self._dependencies.clock.now())] if text else []
        try:
            await self._dependencies.memory_store.forget(uid, [journal_id])
            await self._dependencies.memory_store.write(uid, memories)
        except RetrievalError as error:
            raise SyncError(f"the profile of {self._stream} cannot be written: {error}", retryable=True) from error

        await self._dependencies.index.write(uid, [as_stored(uid, new) for new in memories], [journal_id])
        self._profile_texts[journal_id] = text

    async def load_backlog(self) -> None:
        """Read the unprojected events that the snapshot skipped. The profile and rooms do not need them."""
        async with self._backlog_lock:
            skipped: list[StoredEvent] = []
            after = self.projected_to
            while after < self.skipped_to:
                limit = min(_BATCH_SIZE, self.skipped_to - after)
                skipped += await self._dependencies.journal.read(self._stream, after=after, limit=limit)
                after += limit

            self.unprojected[:0] = skipped
            self.skipped_to = 0
