"""A twin host's own clients of Mem0 and Graphiti, and its embedder."""

import gc
from collections.abc import Awaitable, Callable
from datetime import UTC, datetime
from typing import Any, Literal

from actors.hosting.remote import Invocation
from actors.hosting.runtime import log_unexpected_errors
from memory.encoders.priority import low_priority
from parley.errors import RequestError, RetrievalError, ServerError
from parley.ports import Embedder, FactGraph, MemoryStore
from parley.settings import Settings
from parley.system.concurrency import AsyncLazy

BuildStores = Callable[[Settings], Awaitable[tuple[MemoryStore, FactGraph, Embedder]]]
"""Opens the stores. It runs in a twin host, so that no other process imports their libraries."""

type StoreName = Literal["memory_store", "graph", "embedder"]

_PROJECTIONS = {method.__name__ for method in (MemoryStore.write, FactGraph.put_facts, FactGraph.put_entities)}
"""These run at a lower priority than reads."""


class LocalStores:
    """Executes store calls in the twin host named `host`. They are all idempotent, so callers may retry them."""

    def __init__(self, settings: Settings, host: str, build: BuildStores) -> None:
        self.host = host
        self._settings = settings
        self._build = build
        self._stores = AsyncLazy(self._open)

    async def invoke(self, store: StoreName, invocation: Invocation) -> Any:
        """Call a method of a store, opening the stores if necessary. An unexpected error becomes a `RetrievalError`."""
        name = f"{store}.{invocation.method}"
        try:
            with log_unexpected_errors(name), low_priority(invocation.method in _PROJECTIONS):
                stores = await self._stores()
                return await invocation.run(stores[store])
        except ServerError, RequestError:
            raise
        except Exception as error:  # Only the type: the message may quote personal data.
            raise RetrievalError(f"{name} failed: {type(error).__name__}") from error

    async def warm_up(self) -> None:
        """Send each store a first query, so that its client loads before a user needs it."""
        long_ago = datetime(2000, 1, 1, tzinfo=UTC)
        await self.invoke("embedder", Invocation.of(Embedder.embed, ["hello"]))
        await self.invoke("memory_store", Invocation.of(MemoryStore.list_memories, "nobody?"))  # not a valid ID
        await self.invoke("graph", Invocation.of(FactGraph.list_facts, "person-nobody", long_ago))

    async def _open(self) -> dict[StoreName, object]:
        """Open the memory store, the graph and the embedder, and return them by name."""
        memory_store, graph, embedder = await self._build(self._settings)
        gc.freeze()  # otherwise every full collection walks the imported libraries
        return {"memory_store": memory_store, "graph": graph, "embedder": embedder}
