"""One actor that holds the heavy clients for all twins: Mem0, Graphiti and the embedder.

It keeps no state and only forwards calls, so each person's data still has one writer: their twin.
"""

import asyncio
import gc
from collections.abc import Awaitable, Callable, Sequence
from datetime import UTC, datetime
from functools import partial
from typing import Any

from actors.batched_calls import BatchClient, BatchItem, BatchServer
from actors.ray_calls import ActorFailed, ActorUnavailable, ActorUnresponsive, log_unexpected_errors
from actors.runtime import Actor, get_actor
from actors.tracing import call_span
from memory.encoders.priority import low_priority
from parley.errors import RetrievalError
from parley.ports import Embedder, FactGraph, NewMemory, Recall
from parley.records import Entity, Fact, Memory
from parley.resilience.backoff import Backoff
from parley.settings import Settings

HOST_NAME = "stores"
_BACKOFF = Backoff(retries=5, initial_s=0.125)

BuildStores = Callable[[Settings], Awaitable[tuple[Recall, FactGraph, Embedder]]]
"""Opens the stores. It runs in the host's process, so that callers need not import their libraries."""


_UNUSED_UID = "nobody?"  # not a valid id
_WARM_UP_CALLS = (
    ("recall", "list_memories", _UNUSED_UID),
    ("graph", "list_facts", "person-nobody", datetime(2000, 1, 1, tzinfo=UTC)),
    ("embedder", "embed", ["hello"]),
)
_WRITES = frozenset(("write", "put_facts", "put_entities"))  # projections run at a lower priority than reads
_BATCHED_METHODS = ("write", "forget", "list_memories", "search", "search_entities")  # many twins call these at once


class StoresHost:
    """The actor that executes store calls. They are all idempotent, so callers may retry them."""

    def __init__(self, settings: Settings, build: BuildStores) -> None:
        self._settings, self._build = settings, build
        self._stores: dict[str, Any] = {}
        self._opening = asyncio.Lock()
        self._batches = BatchServer(self.invoke)

    async def invoke(self, store: str, method: str, args: tuple[object, ...], options: dict[str, object]) -> object:
        """Call `method(*args, **options)` on the store "recall", "graph" or "embedder", opening it if needed."""
        with log_unexpected_errors(f"{store}.{method}"), low_priority(method in _WRITES):
            stores = await self._open()
            return await getattr(stores[store], method)(*args, **options)

    async def run_batch(self, items: Sequence[BatchItem]) -> list[object]:
        """Run several calls of `invoke` for a `BatchClient`."""
        return await self._batches.run(items)

    async def _open(self) -> dict[str, Any]:
        async with self._opening:
            if not self._stores:
                recall, graph, embedder = await self._build(self._settings)
                self._stores = {"recall": recall, "graph": graph, "embedder": embedder}
                gc.freeze()  # otherwise every full collection walks the imported libraries
        return self._stores


class Stores:
    """Proxies for the stores in the `StoresHost`, which is started on first use.

    Their methods raise `RetrievalError` if the host is unavailable.
    """

    def __init__(self, settings: Settings, build: BuildStores) -> None:
        host = get_actor(settings, HOST_NAME, StoresHost, settings, build)
        self._host = host
        self.recall: Recall = RemoteRecall(host)
        self.graph = RemoteGraph(host)
        self.embedder = RemoteEmbedder(host)

    def warm_up(self) -> None:
        """Send each store a first query without waiting, so that its client loads before a user needs it."""
        for store, method, *arguments in _WARM_UP_CALLS:
            self._host.send("invoke", store, method, tuple(arguments), {})


class _Remote:
    store = ""

    def __init__(self, host: Actor) -> None:
        self._host = host
        self._batches = {method: BatchClient(host) for method in _BATCHED_METHODS}

    async def _call(self, method: str, *args: object, **options: object) -> Any:
        try:
            with call_span(f"{self.store}.{method}"):
                return await self._invoke(method, args, options)
        except ActorUnavailable as error:
            raise RetrievalError(f"The stores host is unavailable: {error}", retryable=True) from error
        except ActorFailed as error:
            raise RetrievalError(f"{self.store}.{error}") from error

    async def _invoke(self, method: str, *arguments: object) -> Any:
        """Retry if the host died, which starts a new one. Ray's own slow restart would look like a hang."""
        call = self._batches[method].call if method in self._batches else partial(self._host.call, "invoke")
        for attempt in range(_BACKOFF.retries):
            try:
                return await call(self.store, method, *arguments)
            except ActorUnresponsive:
                raise
            except ActorUnavailable:
                await asyncio.sleep(_BACKOFF.compute_delay(attempt))
        return await call(self.store, method, *arguments)


class RemoteRecall(_Remote):
    """A `Recall` that forwards to the stores host."""

    store = "recall"

    async def write(self, person: str, memories: Sequence[NewMemory]) -> list[str]:
        """Store memories and return their IDs in order. Idempotent by journal ID and part."""
        return await self._call("write", person, memories) if memories else []

    async def search(self, person: str, query: str, *, limit: int = 60) -> list[Memory]:
        """Return the most similar unexpired memories, best first, with the cosine as `score`."""
        return await self._call("search", person, query, limit=limit)

    async def list_memories(self, person: str) -> list[Memory]:
        """Return all of a person's memories, including expired ones, in no particular order."""
        return await self._call("list_memories", person)

    async def forget(self, person: str, journal_ids: Sequence[str]) -> int:
        """Delete the memories of these journal events and return their number."""
        return await self._call("forget", person, journal_ids)

    async def delete_expired(self, at: datetime) -> int:
        """Delete everyone's memories that have expired by `at` and return their number."""
        return await self._call("delete_expired", at)

    async def clear(self, person: str) -> int:
        """Delete all of a person's memories and return their number."""
        return await self._call("clear", person)


class RemoteGraph(_Remote):
    """A `FactGraph` that forwards to the stores host."""

    store = "graph"

    async def put_facts(self, facts: Sequence[Fact]) -> None:
        """Store facts. Each ends the one before it in its slot, in any order of arrival. Idempotent."""
        if facts:
            await self._call("put_facts", facts)

    async def put_entities(self, group: str, entities: Sequence[Entity]) -> None:
        """Store entities, merging their attributes with stored ones. Idempotent.

        Args:
            group: The graph partition of a person or project, such as "person-ana".
        """
        if entities:
            await self._call("put_entities", group, entities)

    async def retract(self, group: str, evidence_ids: Sequence[str]) -> int:
        """Delete the facts of these events and return their number. Facts they superseded hold again.

        Args:
            group: The graph partition of a person or project, such as "person-ana".
            evidence_ids: The journal IDs of the events.
        """
        return await self._call("retract", group, evidence_ids)

    async def cypher(self, group: str, query: str) -> list[dict[str, Any]]:
        """Run a read-only Cypher query, which must filter by `$group`, and return its rows.

        Args:
            group: The graph partition of a person or project, such as "person-ana".
        """
        return await self._call("cypher", group, query)

    async def list_facts(
        self, group: str, at: datetime, *, source: Entity | None = None, relation: str | None = None
    ) -> list[Fact]:
        """List the facts with `valid_at <= at < invalid_at`, ordered by `valid_at`, then ID.

        Args:
            group: The graph partition of a person or project, such as "person-ana".
            source: Keep only the facts that start at this node.
            relation: Keep only the facts with this relation, such as "MENTIONS".
        """
        return await self._call("list_facts", group, at, source=source, relation=relation)

    async def search(
        self, group: str, query: str, *, anchor: Entity | None, at: datetime, grace_days: int = 90, limit: int = 5
    ) -> list[Fact]:
        """Search statements, votes and authored documents by meaning and keywords, best first.

        Args:
            group: The graph partition of a person or project, such as "person-ana".
            anchor: The node at which facts must start, or None for any.
            at: The time at which facts must be valid.
            grace_days: Also return facts that ended within this many days before `at`.
        """
        return await self._call("search", group, query, anchor=anchor, at=at, grace_days=grace_days, limit=limit)

    async def search_entities(self, group: str, text: str, *, by_name: bool = False, limit: int = 10) -> list[Entity]:
        """Search the named entities that texts mention, such as people and places, best first.

        Args:
            group: The graph partition of a person or project, such as "person-ana".
            by_name: Match the words of `text` against the entities' names. If False, search by similarity of meaning.
        """
        return await self._call("search_entities", group, text, by_name=by_name, limit=limit)

    async def clear(self, group: str) -> int:
        """Delete a group and return the number of its facts."""
        return await self._call("clear", group)

    async def compact(self) -> bool:
        """Rewrite the database's files without deleted data. Return False if that is not possible."""
        return await self._call("compact")


class RemoteEmbedder(_Remote):
    """An `Embedder` that forwards to the stores host."""

    store = "embedder"
    model = "remote"
    dimension = 0

    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        """Unit vectors, one a text, each of `dimension` floats. Raises RetrievalError."""
        return await self._call("embed", list(texts))

    async def clear(self) -> None:
        """Drop the vectors of recent texts."""
        await self._call("clear")
