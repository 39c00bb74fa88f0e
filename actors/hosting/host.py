"""The actor that hosts many twins, each loaded on demand (the virtual actor pattern), and their stores' clients.

A twin's lease names its host, and the lease's epoch fences off any stale instance.
"""

import asyncio
import math
from collections import OrderedDict
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from typing import Any, Protocol
from uuid import UUID

from actors.hosting.batched_calls import BatchItem, BatchServer
from actors.hosting.local_stores import BuildStores, LocalStores, StoreName
from actors.hosting.remote import AbandonedCalls, Invocation
from actors.hosting.runtime import log_unexpected_errors
from actors.hosting.tracing import continue_trace, span, start_tracing
from parley.errors import Fenced, ServerError
from parley.settings import Settings
from parley.system.concurrency import AsyncLazy
from parley.system.log import LogScope, bind_scope
from parley.text.caches import clear_caches


class HostedTwin(Protocol):
    """An active twin, in its host's process or in an actor of its own."""

    @property
    def size_mb(self) -> float:
        """An estimate of the memory that it takes."""
        ...

    async def run(self, invocation: Invocation, caller_left: asyncio.Event) -> Any:
        """Call a method of the twin, which stops waiting for the LLM once the event is set."""

    async def release(self) -> None:
        """Give up the twin's lease, so that any host may activate it. Raises `SyncError` if that fails."""


class TwinFactory(Protocol):
    """Creates twins that share one process's connections, stores and LLM client."""

    async def refresh(self) -> bool:
        """Return whether the LLM has changed since the last call, so that loaded twins are outdated."""

    async def activate(self, person: str) -> HostedTwin:
        """Restore a person's twin from the journal and take its lease.

        Raises:
            RequestError: The person is unknown (404).
            Fenced: The twin belongs to another host.
        """


OpenFactory = Callable[[Settings, LocalStores], Awaitable[TwinFactory]]
"""Takes the settings and the host's stores, and opens the factory. It runs in the actor's process."""


@dataclass
class _Slot:
    """A twin that is loaded or loading, its number of calls in progress, and its size after the last one."""

    twin: AsyncLazy[HostedTwin]
    active_calls: int = 0
    is_outdated: bool = False
    size_mb: float = 0


class TwinHost:
    """Activates a twin on its first call, and keeps it until others need its memory."""

    def __init__(self, settings: Settings, name: str, open_factory: OpenFactory, build_stores: BuildStores) -> None:
        start_tracing(settings)
        self._max_mb = settings.ray.twin_memory_mb
        self._max_twins = math.inf if settings.ray.twins_per_actor == 1 else settings.ray.twins_per_actor
        self._stores = LocalStores(settings, name, build_stores)
        self._factory = AsyncLazy(partial(open_factory, settings, self._stores))
        self._slots: OrderedDict[str, _Slot] = OrderedDict()  # least recently used first
        self._used_mb = 0.0  # by the twins in the slots
        self._releasing: set[asyncio.Task[None]] = set()
        self._batches = BatchServer(self.ask)
        self._abandoned = AbandonedCalls()

    async def prepare(self) -> None:
        """Open connections before the first twin needs them."""
        await self._factory()
        await self._stores.warm_up()

    async def call_store(self, store: StoreName, invocation: Invocation) -> Any:
        """Call a method of one of this host's stores for another process."""
        return await self._stores.invoke(store, invocation)

    async def call_factory(self, invocation: Invocation, scope: LogScope, traceparent: str) -> Any:
        """Call a method of this host's twin factory, so that a twin in its own actor can use its connections."""
        with bind_scope(*scope), continue_trace(traceparent), log_unexpected_errors(invocation.method):
            return await invocation.run(await self._factory())

    async def ask(self, person: str, invocation: Invocation, traceparent: str = "") -> Any:
        """Call a method of a person's twin, as a child of the W3C trace context `traceparent`.

        Raises:
            Fenced: The twin has moved to another host, or its actor is lost, so the caller must look it up again.
        """
        caller_left = self._abandoned.watch(invocation.id)
        with bind_scope(twin=person), log_unexpected_errors("twin"):
            factory = await self._factory()
            if await factory.refresh():
                self._retire_twins()

        slot = self._enter(person)
        try:
            with bind_scope(twin=person), log_unexpected_errors("twin"), span(f"twin.{invocation.method}", traceparent):
                twin = await slot.twin()
                return await twin.run(invocation, caller_left)
        except Fenced:
            self._evict(person, slot)
            raise
        finally:
            self._leave(person, slot)

    async def abandon(self, call: UUID) -> None:
        """Have a call finish without the LLM, because nobody waits for it. Cancelling it could interrupt a write."""
        self._abandoned.add(call)

    async def run_batch(self, items: Sequence[BatchItem]) -> list[object]:
        """Run several calls of `ask` for a `BatchClient`."""
        return await self._batches.run(items)

    async def sleep(self, person: str) -> None:
        """Drop a person's twin and all cached text from memory. Calls in progress run to their end."""
        if slot := self._slots.get(person):
            self._evict(person, slot)
        clear_caches()
        await asyncio.gather(*self._releasing)

    async def count_active(self) -> int:
        """Count the twins in this host."""
        return len(self._slots)

    def _retire_twins(self) -> None:
        """Evict each twin as soon as it is idle. Replacing a busy one would fence off its calls."""
        for person, slot in list(self._slots.items()):
            slot.is_outdated = True
            if not slot.active_calls:
                self._evict(person, slot)

    def _enter(self, person: str) -> _Slot:
        """Count a new call to a person's twin. Return its slot, which may be new."""
        if person not in self._slots:
            self._slots[person] = _Slot(AsyncLazy(partial(self._activate, person)))
        self._slots.move_to_end(person)
        slot = self._slots[person]
        slot.active_calls += 1
        return slot

    async def _activate(self, person: str) -> HostedTwin:
        """Load a person's twin, once all evicted twins have been released."""
        await asyncio.gather(*self._releasing)  # An actor that is being ended may still have the name.
        factory = await self._factory()
        return await factory.activate(person)

    def _leave(self, person: str, slot: _Slot) -> None:
        """Count a call as ended. Evict the twin if it is unusable, or else others if it needs their memory."""
        slot.active_calls -= 1
        twin = slot.twin.value
        if twin is not None and not slot.is_outdated and self._slots.get(person) is slot:
            self._used_mb += twin.size_mb - slot.size_mb
            slot.size_mb = twin.size_mb
            self._make_room_for(slot)
        elif not slot.active_calls:
            self._evict(person, slot)

    def _make_room_for(self, kept: _Slot) -> None:
        """Evict idle twins, least recently used first, until the others are within the host's limits.

        The `kept` one stays even if it is too large by itself, or it would have to wake for every call.
        """
        while self._is_overfull():
            idle = (person for person, slot in self._slots.items() if not slot.active_calls and slot is not kept)
            oldest = next(idle, None)
            if oldest is None:
                return
            self._evict(oldest, self._slots[oldest])

    def _is_overfull(self) -> bool:
        """Return whether the twins are too many or too large.

        Their sizes are estimates, because the process's own size does not fall when Python frees objects.
        """
        return self._used_mb > self._max_mb or len(self._slots) > self._max_twins

    def _evict(self, person: str, slot: _Slot) -> None:
        """Send the twin no new calls, and release it unless some are in progress."""
        if self._slots.get(person) is slot:
            del self._slots[person]
            self._used_mb -= slot.size_mb
        if slot.twin.value is not None and not slot.active_calls:
            task = asyncio.create_task(self._release(slot.twin.value))
            self._releasing.add(task)
            task.add_done_callback(self._releasing.discard)

    async def _release(self, twin: HostedTwin) -> None:
        """Give up a twin's lease, ignoring a failure."""
        with suppress(ServerError):  # the twin then stays assigned to this host
            await twin.release()
