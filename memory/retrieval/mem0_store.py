"""Memory storage in Mem0 on pgvector, with one namespace (`user_id`) per person.

Texts are stored verbatim (`infer=False`), so replaying the journal gives the same memories. Their metadata holds:

    domain, source, importance, session_id, turn, whose, speaker, journal_id, transaction_id
                        As in `NewMemory`.
    created_at          ISO time. `created_epoch` is the same in seconds, for filters.
    expiration_date     ISO date, absent if it never expires. `expires_epoch` is the end of that UTC day.
    original_text       The memory's text, if Mem0 was given its `embedded_text` to store and index instead.
    other keys          From `NewMemory.extra`.

Imported messages, mail and posts are not here, but in the search index.
"""

import asyncio
import logging
import threading
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from contextvars import ContextVar, copy_context
from datetime import UTC, datetime
from functools import partial
from typing import Any, Self, override
from weakref import WeakValueDictionary

from psycopg.errors import UniqueViolation
from psycopg_pool import ConnectionPool

from memory.postgres import PostgresSource, ping
from memory.retrieval.vector_collection import CONNECTIONS, PgVector, VectorCollection
from parley.errors import RetrievalError, translate_errors
from parley.identity import derive_id
from parley.llm.cause import is_interactive
from parley.ports import NO_EVENT, Clock, Embedder, NewMemory
from parley.records import Memory, MemoryHit, SavedVector
from parley.settings import configure_vendors
from parley.system.compat import disable_mem0_history, disable_mem0_spacy
from parley.system.concurrency import LivenessMonitor, PeerUnresponsive

_NO_LIMIT = 1_000_000_000
_ORIGINAL_TEXT = "original_text"
_MEM0_KEYS = {"user_id", "agent_id", "run_id", "actor_id", "role", "data", "hash", "updated_at", "text_lemmatized"}

_THREADS = ThreadPoolExecutor(16, "mem0")  # If Postgres hangs, asyncio's default threads stay free.
_OTHER_THREADS = ThreadPoolExecutor(CONNECTIONS - 2, "mem0")  # Debates and imports leave two connections to requests.
_VECTORS = ContextVar[Mapping[str, list[float]]]("vectors")
"""The vectors that the current call of Mem0 will ask for, by text. They are computed beforehand, in one batch."""

type _Row = dict[str, Any]


def _build_embedder_config() -> dict[str, Any]:
    """Return the `embedder` section of Mem0's configuration. Mem0 takes a custom model through LangChain."""
    from langchain.embeddings import Embeddings  # This import takes seconds.

    class ParleyEmbeddings(Embeddings):
        @override
        def embed_query(self, text: str) -> list[float]:
            """Return the text's precomputed vector from `_VECTORS`."""
            return PgVector(_VECTORS.get()[text])

        @override
        def embed_documents(self, texts: list[str]) -> list[list[float]]:
            """Return the texts' precomputed vectors from `_VECTORS`."""
            return [self.embed_query(text) for text in texts]

    return {"provider": "langchain", "config": {"model": ParleyEmbeddings()}}


class Mem0Store:
    """A `MemoryStore` on Mem0's open-source library. It connects on first use.

    Args:
        source: A Postgres connection string, or a function that starts the server and returns one.
        embedder: Embeds memories and queries.
        clock: Decides which memories have expired.
        deadline_s: How long an operation keeps retrying an unavailable server.
    """

    def __init__(self, source: PostgresSource, embedder: Embedder, clock: Clock, *, deadline_s: float = 10.0) -> None:
        self._embedder = embedder
        self._clock = clock
        self._collection = VectorCollection(source, embedder.model, embedder.dimension, deadline_s)
        self._liveness = LivenessMonitor(lambda: ping(self._collection.conninfo))
        self._client: tuple[ConnectionPool, Any] | None = None
        # By person, so that an erasure waits for a write that is still being embedded.
        self._write_locks: WeakValueDictionary[str, asyncio.Lock] = WeakValueDictionary()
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
        ids = [memory.derive_id(person) for memory in memories]
        keys = {memory.journal_id for memory in memories}

        async with self._write_locks.setdefault(person, asyncio.Lock()):
            rows = await self._list_rows(user_id=person, journal_id={"in": list(keys)})
            stored = {memory.id for memory in map(_parse_memory, rows)}
            missing = [memory for id, memory in dict(zip(ids, memories, strict=True)).items() if id not in stored]
            await self._add(person, missing)
        return ids

    async def _add(self, person: str, memories: Sequence[NewMemory]) -> None:
        """Embed memories in one batch, and add a row for each to Mem0. Duplicates are ignored."""
        if not memories:
            return
        texts = [memory.embedded_text or memory.text for memory in memories]
        vectors = {text: memory.vector for memory, text in zip(memories, texts, strict=True) if memory.vector}
        new = [text for text in texts if text not in vectors]
        vectors |= zip(new, await self._embedder.embed(new), strict=True)

        def add(client: Any) -> None:
            """Add each memory to Mem0 verbatim, with its precomputed vector, skipping duplicates."""
            _VECTORS.set(vectors)
            for memory, text in zip(memories, texts, strict=True):
                metadata = build_metadata(memory)
                if text != memory.text:
                    metadata[_ORIGINAL_TEXT] = memory.text
                with suppress(UniqueViolation):
                    client.add(text, user_id=person, metadata=metadata, infer=False)

        await self._run(add)

    async def search(self, person: str, query: str, *, limit: int = 60) -> list[Memory]:
        """Return the most similar unexpired memories, best first, with the cosine (>= 0) as `score`.

        Mem0 selects them by meaning and keywords. Only the cosine is passed on: our ranking weighs keywords itself,
        since Mem0's keyword score on pgvector is 0 unless every word of the query matches.
        """
        query = query.strip()
        if not query or limit < 1:
            return []

        [vector] = await self._embedder.embed([query])
        now = self._clock.now().timestamp()  # Mem0's own expiry would use the system clock

        def search(filters: _Row, client: Any) -> list[_Row]:
            """Return Mem0's best rows for the query under these filters, with the details of their scores."""
            _VECTORS.set({query: vector})
            response = client.search(
                query, top_k=limit, filters=filters, threshold=0.0, show_expired=True, explain=True
            )
            return response["results"]

        # The expiry filter slows the scan of every row, and is rarely needed: expired rows are deleted each night.
        rows = await self._run(partial(search, {"user_id": person}))
        if any((row["metadata"] or {}).get("expires_epoch", now) <= now for row in rows):
            rows = await self._run(partial(search, {"user_id": person, "expires_epoch": {"gt": now}}))

        found = [_parse_memory(row, row["score_details"]["semantic_score"]) for row in rows]
        return sorted(found, key=lambda memory: (-memory.score, memory.id))

    async def find_nearest(self, person: str, query: str, *, limit: int) -> list[MemoryHit]:
        """Return the nearest memories that are no entries, best first.

        Mem0 would fetch four times as many rows with their payloads, so this reads its table directly.
        """
        [vector] = await self._embedder.embed([query])
        return await self._run_in_thread(lambda: self._collection.find_nearest(person, vector, limit))

    async def load_entry_vectors(self, person: str, journal_ids: Sequence[str] | None) -> dict[str, list[bytes]]:
        """Return the vectors of these entries, or of all, as native float32 by journal ID."""
        return await self._run_in_thread(partial(self._collection.load_entry_vectors, person, journal_ids))

    async def list_vectors(self, person: str) -> list[SavedVector]:
        """Return the vectors of all of a person's memories."""
        return await self._run_in_thread(partial(self._collection.list_vectors, person))

    async def check_health(self) -> bool:
        """Return True once Mem0 has answered a query."""
        return await self.list_memories("healthz?") == []  # Not a valid ID, so it matches nobody.

    async def list_memories(self, person: str) -> list[Memory]:
        """Return all of a person's memories, including expired ones, in any order."""
        return [_parse_memory(row) for row in await self._list_rows(user_id=person)]

    async def forget(self, person: str, journal_ids: Sequence[str]) -> int:
        """Delete the memories of these journal events and return their number."""
        selected = set(journal_ids)
        filters = {} if NO_EVENT in selected else {"journal_id": {"in": list(selected)}}  # none finds a missing key

        async with self._write_locks.setdefault(person, asyncio.Lock()):
            rows = await self._list_rows(user_id=person, **filters)
            events = {row["id"]: _parse_memory(row).metadata.get("journal_id") or NO_EVENT for row in rows}
            return await self._delete([row for row in rows if events[row["id"]] in selected])

    async def delete_expired(self, at: datetime) -> int:
        """Delete everyone's memories that have expired by `at` and return their number."""
        return await self._delete(await self._list_rows(user_id="*", expires_epoch={"lte": at.timestamp()}))

    async def clear(self, person: str) -> int:
        """Delete all of a person's memories and return their number."""
        async with self._write_locks.setdefault(person, asyncio.Lock()):
            rows = await self._list_rows(user_id=person)
            await self._delete(rows)
        return len(rows)

    async def drop(self) -> None:
        """Drop all namespaces and the record of their embedding model, before a rebuild."""
        await self.close()
        await self._run_in_thread(self._collection.drop)

    async def _list_rows(self, **filters: object) -> list[_Row]:
        """List all of Mem0's rows that match the filters, including expired ones."""
        response = await self._run(lambda client: client.get_all(filters=filters, top_k=_NO_LIMIT, show_expired=True))
        return response["results"]

    async def _delete(self, rows: Sequence[_Row]) -> int:
        """Delete these rows from Mem0, and return their number."""

        def delete(client: Any) -> None:
            for row in rows:
                with suppress(ValueError):  # already deleted, by another writer or before a retry
                    client.delete(row["id"])

        await self._run(delete)
        return len(rows)

    async def _run[T](self, operation: Callable[[Any], T]) -> T:
        """Call `operation` with Mem0's client in a thread, repeating it if the connection is lost."""

        def call_with_client(pool: ConnectionPool) -> T:
            return operation(self._get_client(pool))

        return await self._run_in_thread(lambda: self._collection.run(call_with_client))

    async def _run_in_thread[T](self, operation: Callable[[], T]) -> T:
        """Run a blocking operation in a thread, for as long as Postgres responds.

        If the server hangs, the caller gets an error and the thread is left to finish on its own.
        """
        with translate_errors(RetrievalError, "Memory store not responding", PeerUnresponsive, retryable=True):
            return await self._liveness.run(_run_blocking(operation))

    def _get_client(self, pool: ConnectionPool) -> Any:
        """Return Mem0's client for this pool, creating a new one if the pool has changed."""
        with self._client_lock:
            if self._client is None or self._client[0] is not pool:
                self._client = (pool, _create_client(pool, self._embedder.dimension))
            return self._client[1]

    def _disconnect(self) -> None:
        """Close Mem0's client and the connection pool. Blocks."""
        with self._client_lock:
            connected = self._client
            self._client = None
        if connected is not None:
            connected[1].close()
        self._collection.close()


async def _run_blocking[T](operation: Callable[[], T]) -> T:
    """Run an operation in one of Mem0's own threads, with a copy of the caller's context variables."""
    threads = _THREADS if is_interactive() else _OTHER_THREADS
    return await asyncio.get_running_loop().run_in_executor(threads, copy_context().run, operation)


def build_metadata(memory: NewMemory) -> dict[str, Any]:
    """Build the metadata that is stored with a memory's text.

    Raises:
        ValueError: `memory.extra` uses a standard key or one of Mem0's.
    """
    created = memory.created_at.astimezone(UTC)
    metadata = memory.model_dump(exclude={"text", "embedded_text", "extra", "expiration_date"}) | {
        "created_at": created.isoformat(),
        "created_epoch": created.timestamp(),
        "expires_epoch": memory.expires_at.timestamp(),
    }
    if memory.expiration_date is not None:
        metadata["expiration_date"] = memory.expiration_date

    if reserved := (metadata.keys() | _MEM0_KEYS | {_ORIGINAL_TEXT}) & memory.extra.keys():
        raise ValueError(f"NewMemory.extra uses reserved keys: {sorted(reserved)}")
    return {**memory.extra, **metadata}


def _parse_memory(row: _Row, score: float = 0.0) -> Memory:
    """Restore a memory from one of Mem0's rows.

    A row that Parley did not write may have no metadata, and keeps Mem0's ID.
    """
    dates = {key: row[key] for key in ("created_at", "expiration_date") if row.get(key) is not None}
    metadata: _Row = {**(row.get("metadata") or {}), **dates}
    text = metadata.pop(_ORIGINAL_TEXT, row["memory"])
    person = row["user_id"]
    event = metadata.get("journal_id")
    id = derive_id("memory", person, event, metadata.get("part", 0)) if event else row["id"]
    return Memory(id=str(id), person=person, text=text, metadata=metadata, score=score)


def _create_client(pool: ConnectionPool, dimension: int) -> Any:
    """Create a `mem0.Memory` that connects only to Postgres. It closes `pool` when it is collected."""
    configure_vendors()
    # This import takes seconds, and Mem0 reads MEM0_DIR and MEM0_TELEMETRY during it.
    import mem0

    logging.getLogger("mem0").setLevel(logging.CRITICAL)  # its log lines quote memories
    disable_mem0_spacy()

    store = {"connection_pool": pool, "collection_name": "memory", "embedding_model_dims": dimension, "hnsw": False}
    client = mem0.Memory.from_config(
        {
            "vector_store": {"provider": "pgvector", "config": store},
            "embedder": _build_embedder_config(),
            # Mem0 requires an LLM, but never calls it with `infer=False`.
            "llm": {"provider": "openai", "config": {"api_key": "unused", "openai_base_url": "http://llm.invalid"}},
            "history_db_path": ":memory:",
        }
    )
    disable_mem0_history(client)
    return client
