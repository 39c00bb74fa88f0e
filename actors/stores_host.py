"""One actor that holds the heavy clients for all twins: Mem0, Graphiti and the embedder.

It keeps no state and only forwards calls, so each person's data still has one writer: their twin.
"""

import asyncio
import gc
from collections.abc import Awaitable, Callable, Sequence
from datetime import UTC, datetime
from typing import Any, Literal

from actors.batched_calls import BatchClient, BatchItem, BatchServer
from actors.ray_calls import ActorFailed, ActorUnavailable, ActorUnresponsive, log_unexpected_errors
from actors.remote import Forwarded, Invocation, Method
from actors.runtime import Actor, get_actor
from actors.tracing import call_span
from memory.encoders.caching import CachingEmbedder
from memory.encoders.priority import low_priority
from parley.errors import RetrievalError
from parley.ports import Embedder, FactGraph, NewMemory, Recall
from parley.records import Entity, Fact
from parley.resilience.backoff import Backoff
from parley.settings import Settings

HOST_NAME = "stores"
_BACKOFF = Backoff(retries=5, initial_s=0.125)

BuildStores = Callable[[Settings], Awaitable[tuple[Recall, FactGraph, Embedder]]]
"""Opens the stores. It runs in the host's process, so that callers need not import their libraries."""

type StoreName = Literal["recall", "graph", "embedder"]

_WRITES = {method.__name__ for method in (Recall.write, FactGraph.put_facts, FactGraph.put_entities)}
"""Projections, which run at a lower priority than reads."""
_BATCHED_METHODS = (
    Recall.write,
    Recall.forget,
    Recall.list_memories,
    Recall.search,
    FactGraph.search,
    FactGraph.search_entities,
)
"""What many twins call at once."""


class StoresHost:
    """The actor that executes store calls. They are all idempotent, so callers may retry them."""

    def __init__(self, settings: Settings, build: BuildStores) -> None:
        self._settings, self._build = settings, build
        self._stores: dict[StoreName, object] = {}
        self._opening = asyncio.Lock()
        self._batches = BatchServer(self.invoke)

    async def invoke(self, store: StoreName, invocation: Invocation) -> object:
        """Call a method of a store, opening the stores if necessary."""
        with log_unexpected_errors(f"{store}.{invocation.method}"), low_priority(invocation.method in _WRITES):
            stores = await self._open()
            return await invocation.run(stores[store])

    async def run_batch(self, items: Sequence[BatchItem]) -> list[object]:
        """Run several calls of `invoke` for a `BatchClient`."""
        return await self._batches.run(items)

    async def _open(self) -> dict[StoreName, object]:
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
        self.recall: Recall = RemoteRecall(host, "recall")
        self.graph: FactGraph = RemoteGraph(host, "graph")
        self.embedder = RemoteEmbedder(host, "embedder")

    def warm_up(self) -> None:
        """Send each store a first query without waiting, so that its client loads before a user needs it."""
        first_queries: dict[StoreName, Invocation] = {
            "recall": Invocation.of(Recall.list_memories, "nobody?"),  # not a valid ID
            "graph": Invocation.of(FactGraph.list_facts, "person-nobody", datetime(2000, 1, 1, tzinfo=UTC)),
            "embedder": Invocation.of(Embedder.embed, ["hello"]),
        }
        for store, query in first_queries.items():
            self._host.send(StoresHost.invoke, store, query)


class _RemoteStore[T]:
    """A handle to one store, of type `T`, in the stores host."""

    def __init__(self, host: Actor[StoresHost], store: StoreName) -> None:
        self._host = host
        self._store: StoreName = store
        self._batches = {method.__name__: BatchClient(host) for method in _BATCHED_METHODS}

    async def call[**P, R](self, method: Method[T, P, R], /, *args: P.args, **kwargs: P.kwargs) -> R:
        try:
            with call_span(f"{self._store}.{method.__name__}"):
                return await self._invoke_with_retries(Invocation.of(method, *args, **kwargs))
        except ActorUnavailable as error:
            raise RetrievalError(f"The stores host is unavailable: {error}", retryable=True) from error
        except ActorFailed as error:
            raise RetrievalError(f"{self._store}.{error}") from error

    async def _invoke_with_retries(self, invocation: Invocation) -> Any:
        """Retry if the host died, which starts a new one. Ray's own slow restart would look like a hang."""
        for attempt in range(_BACKOFF.retries):
            try:
                return await self._invoke(invocation)
            except ActorUnresponsive:
                raise
            except ActorUnavailable:
                await asyncio.sleep(_BACKOFF.compute_delay(attempt))
        return await self._invoke(invocation)

    async def _invoke(self, invocation: Invocation) -> Any:
        if invocation.method in self._batches:
            return await self._batches[invocation.method].call(self._store, invocation)
        return await self._host.call(StoresHost.invoke, self._store, invocation)


class RemoteRecall(_RemoteStore[Recall]):
    """A `Recall` that forwards to the stores host."""

    search = Forwarded(Recall.search)
    list_memories = Forwarded(Recall.list_memories)
    forget = Forwarded(Recall.forget)
    delete_expired = Forwarded(Recall.delete_expired)
    clear = Forwarded(Recall.clear)

    async def write(self, person: str, memories: Sequence[NewMemory]) -> list[str]:
        """Store memories and return their IDs in order. Without any, the host is not called."""
        if not memories:
            return []
        return await self.call(Recall.write, person, memories)


class RemoteGraph(_RemoteStore[FactGraph]):
    """A `FactGraph` that forwards to the stores host."""

    retract = Forwarded(FactGraph.retract)
    cypher = Forwarded(FactGraph.cypher)
    list_facts = Forwarded(FactGraph.list_facts)
    search = Forwarded(FactGraph.search)
    search_entities = Forwarded(FactGraph.search_entities)
    clear = Forwarded(FactGraph.clear)
    compact = Forwarded(FactGraph.compact)

    async def put_facts(self, facts: Sequence[Fact]) -> None:
        """Store facts. Without any, the host is not called."""
        if facts:
            await self.call(FactGraph.put_facts, facts)

    async def put_entities(self, group: str, entities: Sequence[Entity]) -> None:
        """Store entities in a graph partition, such as "person-ana". Without any, the host is not called."""
        if entities:
            await self.call(FactGraph.put_entities, group, entities)


class RemoteEmbedder(_RemoteStore[CachingEmbedder]):
    """An `Embedder` that forwards to the stores host."""

    model = "remote"
    dimension = 0
    embed = Forwarded(CachingEmbedder.embed)
    clear = Forwarded(CachingEmbedder.clear)
