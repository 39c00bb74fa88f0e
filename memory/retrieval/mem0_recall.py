"""Memory storage in Mem0 on pgvector, with one namespace (`user_id`) per person.

Texts are stored verbatim (`infer=False`), so replaying the journal gives the same memories. Their metadata holds:

    domain, source, importance, session_id, turn, whose, speaker, journal_id, transaction_id
                        As in `NewMemory`. Rows from early versions have no `whose`.
    created_at          ISO time. `created_epoch` is the same in seconds, for filters.
    expiration_date     ISO date, absent if it never expires. `expires_epoch` is the end of that UTC day.
    other keys          From `NewMemory.extra`.
"""

import asyncio
import logging
import threading
from collections.abc import Callable, Sequence
from contextlib import suppress
from contextvars import ContextVar
from datetime import UTC, date, datetime, time, timedelta
from typing import Any, Self, override

from psycopg.errors import UniqueViolation
from psycopg_pool import ConnectionPool

from memory.postgres import PostgresSource, ping
from memory.retrieval.vector_collection import CollectionSpec, VectorCollection
from parley.compat import disable_mem0_history, disable_mem0_spacy
from parley.errors import RetrievalError, translate_errors
from parley.identity import derive_id
from parley.liveness import LivenessMonitor, PeerUnresponsive
from parley.ports import NO_EVENT, Clock, Embedder, NewMemory
from parley.records import Memory
from parley.settings import configure_vendors

_COLLECTION = "memory"
_NO_LIMIT = 1_000_000_000
_RESERVED_KEYS = frozenset({"user_id", "agent_id", "run_id", "actor_id", "role", "data", "hash", "updated_at"})

_next_vector: ContextVar[list[float]] = ContextVar("next_vector")
"""The embedding for this thread's next Mem0 call.

Mem0 embeds synchronously, one text at a time. Our embedders are asynchronous and faster in batches, so they run first.
"""

type _Row = dict[str, Any]


class Mem0Recall:
    """A `Recall` on Mem0's open-source library. It connects on first use.

    Args:
        source: A Postgres connection string, or a function that starts the server and returns one.
        embedder: Embeds memories and queries.
        clock: Decides which memories have expired.
        connections: The maximum pool size.
        deadline_s: How long an operation keeps retrying an unavailable server.
    """

    def __init__(
        self,
        source: PostgresSource,
        embedder: Embedder,
        clock: Clock,
        *,
        connections: int = 4,
        deadline_s: float = 10.0,
    ) -> None:
        self._embedder, self._clock = embedder, clock
        spec = CollectionSpec(collection=_COLLECTION, model=embedder.model, dimension=embedder.dimension)
        self._collection = VectorCollection(source, spec, connections=connections, deadline_s=deadline_s)
        self._liveness = LivenessMonitor(lambda: ping(self._collection.conninfo))
        self._client: tuple[ConnectionPool, Any] | None = None
        self._client_lock = threading.Lock()  # a second client would close the shared pool when it is collected

    async def open(self) -> Self:
        """Connect and create the table. Raise `RetrievalError` if it holds another model's vectors."""
        await self._run(lambda client: None)
        return self

    async def close(self) -> None:
        """Close the client and its connections."""
        await asyncio.to_thread(self._disconnect)

    async def __aenter__(self) -> Self:
        return await self.open()

    async def __aexit__(self, *_: object) -> None:
        await self.close()

    async def write(self, person: str, memories: Sequence[NewMemory]) -> list[str]:
        """Add the memories that are not stored yet, and return all IDs in order.

        Mem0 assigns random row IDs, so stored memories are looked up by journal ID. Each `add` is one commit, and a
        unique index rejects the duplicates of concurrent or retried writes.
        """
        ids = [derive_memory_id(person, memory) for memory in memories]
        rows = await self._list_rows(user_id=person, journal_id={"in": [memory.journal_id for memory in memories]})
        stored = {_parse_memory(row).id for row in rows}
        missing = [memory for id, memory in dict(zip(ids, memories, strict=True)).items() if id not in stored]
        if not missing:
            return ids
        vectors = await self._embedder.embed([memory.embedded_text or memory.text for memory in missing])

        def add(client: Any) -> None:
            for memory, vector in zip(missing, vectors, strict=True):
                _next_vector.set(vector)
                with suppress(UniqueViolation):
                    client.add(memory.text, user_id=person, metadata=build_metadata(memory), infer=False)

        await self._run(add)
        return ids

    async def search(self, person: str, query: str, *, limit: int = 60) -> list[Memory]:
        """Return the most similar unexpired memories, best first, with the cosine (>= 0) as `score`."""
        if not query.strip() or limit < 1:
            return []
        [vector] = await self._embedder.embed([query])
        # Mem0's own expiry uses the system clock, so it is replaced by a filter on ours.
        filters = {"user_id": person, "expires_epoch": {"gt": self._clock.now().timestamp()}}

        def search(client: Any) -> _Row:
            _next_vector.set(vector)
            return client.search(query, top_k=limit, filters=filters, threshold=0.0, show_expired=True, explain=True)

        rows = (await self._run(search))["results"]
        found = [_parse_memory(row, row["score_details"]["semantic_score"]) for row in rows]
        return sorted(found, key=lambda memory: (-memory.score, memory.id))

    async def list_memories(self, person: str) -> list[Memory]:
        """Return all of a person's memories, including expired ones, in no particular order."""
        return [_parse_memory(row) for row in await self._list_rows(user_id=person)]

    async def forget(self, person: str, journal_ids: Sequence[str]) -> int:
        """Delete the memories of these journal events and return their number."""
        if NO_EVENT not in journal_ids:
            return await self._delete(await self._list_rows(user_id=person, journal_id={"in": list(journal_ids)}))
        selected = {*journal_ids, None}  # Mem0 has no filter for a missing key
        rows = await self._list_rows(user_id=person)
        return await self._delete([row for row in rows if (row["metadata"] or {}).get("journal_id") in selected])

    async def delete_expired(self, at: datetime) -> int:
        """Delete everyone's memories that have expired by `at` and return their number."""
        return await self._delete(await self._list_rows(user_id="*", expires_epoch={"lte": at.timestamp()}))

    async def clear(self, person: str) -> int:
        """Delete all of a person's memories and return their number."""
        return await self._delete(await self._list_rows(user_id=person))

    async def drop(self) -> None:
        """Drop all namespaces and the record of their embedding model, before a rebuild."""
        await self.close()
        await self._run_in_thread(self._collection.drop)

    async def _list_rows(self, **filters: object) -> list[_Row]:
        response = await self._run(lambda client: client.get_all(filters=filters, top_k=_NO_LIMIT, show_expired=True))
        return response["results"]

    async def _delete(self, rows: Sequence[_Row]) -> int:
        def delete(client: Any) -> None:
            for row in rows:
                with suppress(ValueError):  # already deleted, by another writer or before a retry
                    client.delete(row["id"])

        await self._run(delete)
        return len(rows)

    async def _run[T](self, operation: Callable[[Any], T]) -> T:
        return await self._run_in_thread(lambda: self._collection.run(lambda pool: operation(self._get_client(pool))))

    async def _run_in_thread[T](self, operation: Callable[[], T]) -> T:
        """If the server hangs, the caller gets an error and the thread is left to finish on its own."""
        with translate_errors(RetrievalError, "Memory store not responding", PeerUnresponsive, retryable=True):
            return await self._liveness.run(asyncio.to_thread(operation))

    def _get_client(self, pool: ConnectionPool) -> Any:
        with self._client_lock:
            if self._client is None or self._client[0] is not pool:
                self._client = (pool, _create_client(pool, self._collection.vectors))
            return self._client[1]

    def _disconnect(self) -> None:
        with self._client_lock:
            connected, self._client = self._client, None
        if connected is not None:
            connected[1].close()
        self._collection.close()


def derive_memory_id(person: str, memory: NewMemory) -> str:
    """Derive a memory's stable ID from its owner, its journal event and its part of that event."""
    return str(derive_id("memory", person, memory.journal_id, memory.extra.get("part", 0)))


def build_metadata(memory: NewMemory) -> dict[str, Any]:
    """Build the metadata that is stored with a memory's text.

    Raises:
        ValueError: `memory.extra` uses a standard key or one of Mem0's.
    """
    created = memory.created_at.astimezone(UTC)
    metadata = memory.model_dump(exclude={"text", "embedded_text", "extra", "expiration_date"}) | {
        "created_at": created.isoformat(),
        "created_epoch": created.timestamp(),
        "expires_epoch": compute_expiry(memory.expiration_date).timestamp(),
    }
    if memory.expiration_date is not None:
        metadata["expiration_date"] = memory.expiration_date
    if reserved := (metadata.keys() | _RESERVED_KEYS) & memory.extra.keys():
        raise ValueError(f"NewMemory.extra uses reserved keys: {sorted(reserved)}")
    return {**memory.extra, **metadata}


def compute_expiry(day: str | None) -> datetime:
    """Return the first instant after a UTC day (ISO date), or the maximum time for None."""
    if day is None:
        return datetime.max.replace(tzinfo=UTC)
    return datetime.combine(date.fromisoformat(day), time.min, UTC) + timedelta(days=1)


def _parse_memory(row: _Row, score: float = 0.0) -> Memory:
    """A row that Parley did not write may have no metadata, and keeps Mem0's ID."""
    dates = {key: row[key] for key in ("created_at", "expiration_date") if row.get(key) is not None}
    metadata: _Row = {**(row["metadata"] or {}), **dates}
    metadata.pop("hubness", None)  # written by earlier versions
    person, event = row["user_id"], metadata.get("journal_id")
    id = derive_id("memory", person, event, metadata.get("part", 0)) if event else row["id"]
    return Memory(id=str(id), person=person, text=row["memory"], metadata=metadata, score=score)


def _create_client(pool: ConnectionPool, spec: CollectionSpec) -> Any:
    """Create a `mem0.Memory` that connects only to Postgres. It closes `pool` when it is collected."""
    configure_vendors()
    # These imports take seconds, and Mem0 reads MEM0_DIR and MEM0_TELEMETRY during them.
    import mem0
    from langchain.embeddings import Embeddings

    class PrecomputedEmbeddings(Embeddings):
        @override
        def embed_query(self, text: str) -> list[float]:
            return _next_vector.get()

        @override
        def embed_documents(self, texts: list[str]) -> list[list[float]]:
            raise NotImplementedError("Mem0 embeds one text at a time")

    logging.getLogger("mem0").setLevel(logging.CRITICAL)  # its log lines quote memories
    disable_mem0_spacy()
    store = {
        "connection_pool": pool,
        "collection_name": spec.collection,
        "embedding_model_dims": spec.dimension,
        "hnsw": False,
    }
    client = mem0.Memory.from_config(
        {
            "vector_store": {"provider": "pgvector", "config": store},
            "embedder": {"provider": "langchain", "config": {"model": PrecomputedEmbeddings()}},
            # Mem0 requires an LLM, but never calls it with `infer=False`.
            "llm": {"provider": "openai", "config": {"api_key": "unused", "openai_base_url": "http://llm.invalid"}},
            "history_db_path": ":memory:",
        }
    )
    disable_mem0_history(client)
    return client
