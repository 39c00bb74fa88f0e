"""Find a person's nearest entries. An awake twin compares a search with all of them in one matrix product."""

import asyncio
from collections.abc import Iterable, Sequence

import numpy as np

from parley.ports import Embedder, MemoryStore
from parley.records import MemoryHit

_MAX_PARTS = 2


class EntryVectors:
    """The vectors of one person's entries, choices and values: 1.5 kB each, which are loaded at the first search.

    An entry has a second one for what it bears on, and the nearer of the two counts.
    """

    def __init__(self, person: str, store: MemoryStore, embedder: Embedder) -> None:
        self._person = person
        self._store = store
        self._embedder = embedder
        self._ids: list[str] = []  # journal IDs, by row
        self._matrix: np.ndarray | None = None
        self._changed: list[str] = []
        self._lock = asyncio.Lock()

    def mark_changed(self, journal_ids: Iterable[str]) -> None:
        """Note that the store has gained or lost the entries of these events. The next search reads them again."""
        if self._matrix is not None or self._lock.locked():
            self._changed += journal_ids

    async def clear(self) -> None:
        """Drop all vectors, after unknown changes to the store."""
        async with self._lock:
            self._ids = []
            self._matrix = None

    async def search(self, queries: Sequence[str], limit: int) -> list[list[MemoryHit]]:
        """Return for each query the `limit` nearest, best first. No query may be blank. Raises RetrievalError."""
        if not queries:
            return []

        await self.load()
        ids = self._ids  # Both are replaced, and never changed.
        matrix = self._matrix
        rows = _MAX_PARTS * limit
        if matrix is None or not ids:
            return [[] for _ in queries]

        vectors = np.array(await self._embedder.embed(queries), dtype=np.float32)
        return [_merge_parts(_pick_nearest(ids, cosines, rows), limit) for cosines in vectors @ matrix.T]

    async def load(self) -> None:
        """Load all vectors or, if they are here, those that have changed. Raises RetrievalError."""
        async with self._lock:
            changed = list(self._changed)  # More may be added while the store is read.
            if self._matrix is None or changed:
                loaded = await self._store.load_entry_vectors(self._person, None if self._matrix is None else changed)
                self._replace_rows(set(changed), loaded)
                del self._changed[: len(changed)]

    def _replace_rows(self, outdated: set[str], loaded: dict[str, list[bytes]]) -> None:
        """Drop the rows of the `outdated` journal IDs, and append the `loaded` ones."""
        kept = [row for row, id in enumerate(self._ids) if id not in outdated]
        ids = [self._ids[row] for row in kept]
        rows = [] if self._matrix is None else list(self._matrix[kept])
        for id in sorted(loaded):  # Ties are then the same in every store.
            for vector in loaded[id]:
                ids.append(id)
                rows.append(np.frombuffer(vector, np.float32))
        self._ids = ids
        self._matrix = np.array(rows, np.float32)


def _pick_nearest(ids: Sequence[str], cosines: np.ndarray, limit: int) -> list[MemoryHit]:
    """Return the `limit` nearest rows, best first, given their journal IDs and cosines. Ties keep their order."""
    cutoff = np.sort(cosines)[-limit:].min(initial=np.inf)
    candidates = np.flatnonzero(cosines >= cutoff)  # A stable sort of all would take several times as long.
    best = candidates[np.argsort(-cosines[candidates], kind="stable")[:limit]]
    return [MemoryHit(ids[row], cosines.item(row)) for row in best.tolist()]


def _merge_parts(hits: Iterable[MemoryHit], limit: int) -> list[MemoryHit]:
    """Return the first `limit` entries of these hits, each once and with the cosine of its first hit."""
    cosines: dict[str, float] = {}
    for hit in hits:
        cosines.setdefault(hit.journal_id, hit.cosine)
    return [MemoryHit(id, cosine) for id, cosine in cosines.items()][:limit]
