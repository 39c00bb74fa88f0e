"""A twin as a Ray actor of its own, named like its journal stream: "twin/ana".

The actor has the twin's state and calls the LLM. Its host starts and ends it, and lends it the stores and the embedder.
"""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from typing import Any, Self
from uuid import UUID

from actors.hosting.dependencies import Principal, TwinDependencies
from actors.hosting.remote import AbandonedCalls, Invocation
from actors.hosting.runtime import ActorUnavailable, RayActor, log_unexpected_errors, place_on_this_node
from actors.hosting.tracing import continue_trace, get_traceparent
from actors.twin import Twin
from parley.errors import Fenced
from parley.identity import twin_address
from parley.llm.cause import end_llm_time_on
from parley.ports import Leases
from parley.records import Fence
from parley.system.log import bind_scope

type Connect = Callable[[], TwinDependencies]
"""Builds a twin's dependencies in its actor's process. It is pickled, and may block."""

_PROCESS_MB = 160  # without the libraries that it shares with other processes


class TwinActor:
    """The Ray actor that holds one person's twin. Its host calls it through a `TwinInActor`."""

    def __init__(self) -> None:
        self._twin: Twin | None = None
        self._abandoned = AbandonedCalls()

    async def activate(self, principal: Principal, host: str, connect: Connect) -> Fence:
        """Restore the twin from the journal, and return its lease, which names `host`."""
        with bind_scope(twin=principal.uid), log_unexpected_errors("twin"):
            dependencies = await asyncio.to_thread(connect)
            self._twin = await Twin(principal, dependencies).activate(host)
        return self._twin.memory.fence

    async def ask(self, invocation: Invocation, traceparent: str) -> tuple[Any, float]:
        """Call a method of the twin, and return its result and the twin's size in megabytes.

        Raises `Fenced` if this process has replaced the one that was activated.
        """
        if self._twin is None:
            raise Fenced("the twin's actor has restarted")

        with (
            bind_scope(twin=self._twin.principal.uid),
            log_unexpected_errors("twin"),
            continue_trace(traceparent),
            end_llm_time_on(self._abandoned.watch(invocation.id)),
        ):
            return await invocation.run(self._twin), self._twin.memory.estimate_size_mb()

    async def abandon(self, call: UUID) -> None:
        """Have a call finish without the LLM, because its caller no longer waits for it."""
        self._abandoned.add(call)


class TwinInActor:
    """A host's handle to a `TwinActor`. It implements `HostedTwin`.

    If the actor dies or hangs, calls raise `Fenced`, and the caller's retry starts a new actor.
    """

    def __init__(self, actor: RayActor[TwinActor], fence: Fence, leases: Leases) -> None:
        self._actor = actor
        self._fence = fence
        self._leases = leases
        self.size_mb: float = _PROCESS_MB

    @classmethod
    async def start(cls, principal: Principal, host: str, connect: Connect, leases: Leases) -> Self:
        """Start the actor beside its host, and activate the twin. Ray ends the actor if the host dies."""
        options = place_on_this_node() | {"lifetime": "non_detached"}
        actor = RayActor(twin_address(principal.uid), TwinActor, (), options)

        try:
            fence = await actor.call(TwinActor.activate, principal, host, connect)
        except Exception as error:
            await actor.kill()
            if isinstance(error, ActorUnavailable):
                raise Fenced(f"the twin's actor did not start: {error}") from error
            raise
        return cls(actor, fence, leases)

    async def run(self, invocation: Invocation, caller_left: asyncio.Event) -> Any:
        """Call a method of the twin in its actor. It stops waiting for the LLM once `caller_left` is set."""
        watcher = asyncio.create_task(self._abandon_after(caller_left, invocation.id))
        try:
            result, twin_mb = await self._actor.call(TwinActor.ask, invocation, get_traceparent())
        except ActorUnavailable as error:
            raise Fenced(f"the twin's actor is lost: {error}") from error
        finally:
            watcher.cancel()

        self.size_mb = _PROCESS_MB + twin_mb
        return result

    async def release(self) -> None:
        """End the actor, and give up its lease."""
        await self._actor.kill()
        await self._leases.release(self._fence)

    async def _abandon_after(self, caller_left: asyncio.Event, call: UUID) -> None:
        """Wait until the caller has left, then tell the actor to finish the call without the LLM."""
        await caller_left.wait()
        with suppress(ActorUnavailable):
            await self._actor.call(TwinActor.abandon, call)
