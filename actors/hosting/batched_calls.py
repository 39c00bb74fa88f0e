"""Send concurrent calls to an actor in one message, without letting a slow or failing call affect the others."""

import asyncio
from collections.abc import Callable, Coroutine, Sequence
from typing import Any, NamedTuple, Protocol
from uuid import UUID, uuid4

from actors.hosting.runtime import Actor, ActorFailed, ActorUnavailable
from parley.errors import RequestError, ServerError
from parley.system.concurrency import Batcher

_WAIT_S = 0.5  # for the slowest call of a batch
_KEEP_S = 60.0  # a result whose caller has not come back for it


class PendingCall(NamedTuple):
    """Stands in for the result of a call that is still running. Send it back to get the result."""

    id: UUID


type BatchItem = PendingCall | tuple[object, ...]


class BatchHost(Protocol):
    """An actor that has a `BatchServer`."""

    async def run_batch(self, items: Sequence[BatchItem]) -> list[object]:
        """Pass the items to `BatchServer.run`."""


class BatchClient:
    """Sends calls that are made at the same time to an actor in one message."""

    def __init__(self, actor: Actor[BatchHost]) -> None:
        self._send = Batcher[BatchItem, Any](lambda items: actor.call(BatchHost.run_batch, items))

    async def call(self, *args: object) -> Any:
        """Return the result of one call. Raises like `Actor.call`."""
        result = await self._send(args)
        while isinstance(result, PendingCall):
            result = await self._send(result)
        return result


class BatchServer:
    """Runs each call of a batch as a task of its own, with the call's arguments passed to `handle`."""

    def __init__(self, handle: Callable[..., Coroutine[Any, Any, object]]) -> None:
        self._handle = handle
        self._tasks: dict[PendingCall, asyncio.Task[object]] = {}

    async def run(self, items: Sequence[BatchItem]) -> list[object]:
        """Return a result, an exception or a `PendingCall` for each item, within half a second."""
        calls = [item if isinstance(item, PendingCall) else self._start(item) for item in items]
        if tasks := [self._tasks[call] for call in calls if call in self._tasks]:
            await asyncio.wait(tasks, timeout=_WAIT_S)
        return list(map(self._collect, calls))

    def _start(self, args: tuple[object, ...]) -> PendingCall:
        """Start a call as a task, and return the token with which its result is collected."""
        call = PendingCall(uuid4())
        self._tasks[call] = asyncio.create_task(self._run_call(call, args))
        return call

    async def _run_call(self, call: PendingCall, args: tuple[object, ...]) -> object:
        """Run one call, and return its result or its exception. Either is kept for a minute."""
        try:
            return await self._handle(*args)
        except (ServerError, RequestError) as error:
            return error
        except Exception as error:  # noqa: BLE001  Only the type: the message may quote personal data.
            return ActorFailed(f"call failed: {type(error).__name__}")
        finally:
            asyncio.get_running_loop().call_later(_KEEP_S, self._tasks.pop, call, None)

    def _collect(self, call: PendingCall) -> object:
        """Hand over a call's result, the call itself if it is still running, or `ActorUnavailable` if it was lost."""
        if call not in self._tasks or self._tasks[call].cancelled():
            return ActorUnavailable("the call was lost")
        return self._tasks.pop(call).result() if self._tasks[call].done() else call
