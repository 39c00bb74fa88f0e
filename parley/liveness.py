"""Asyncio helpers for calls that may hang or that many callers share.

A call that has waited for a while pings its peer, to tell a hang from slow work. Work therefore needs no timeout of its
own, while a peer that hangs is given up within seconds.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable, Coroutine
from contextlib import suppress
from math import ceil
from typing import Any

_STEP_S = 0.1
_RECHECK_S = 0.5


class PeerUnresponsive(Exception):
    """The peer accepts requests but answers none. It may or may not still do the work."""


class LivenessMonitor:
    """Detects that a peer hangs. Bound to the event loop it is used in.

    Args:
        ping: Completes when the peer responds in any way; an exception counts as a response. It must not queue behind
            regular work.
        quiet_s: Seconds that work may run before a ping is sent.
        answer_s: Seconds that the ping may take.
    """

    def __init__(self, ping: Callable[[], Awaitable[object]], *, quiet_s: float = 2.0, answer_s: float = 4.0) -> None:
        self._ping, self._quiet_s, self._answer_s = ping, quiet_s, answer_s
        self._ping_task: asyncio.Task[None] | None = None
        self._hangs = False

    async def run[T](self, work: Coroutine[Any, Any, T]) -> T:
        """Await `work` for as long as the peer responds to pings.

        Raises:
            PeerUnresponsive: A ping timed out. `work` is cancelled, or was never started.
        """
        if self._hangs and not await _wait_for_any(_RECHECK_S, self._ensure_ping()):
            work.close()
            raise PeerUnresponsive("still not responding")
        task = asyncio.create_task(work)
        try:
            while not await _wait_for_any(self._quiet_s, task):
                if not await _wait_for_any(self._answer_s, task, self._ensure_ping()):
                    self._hangs = True
                    raise PeerUnresponsive("not responding")
            return task.result()
        finally:
            _abandon(task)

    def _ensure_ping(self) -> "asyncio.Task[None]":
        """Return the ping in flight, or start one. All waiting calls share it."""
        if self._ping_task is None or self._ping_task.done():
            self._ping_task = asyncio.create_task(self._send_ping())
        return self._ping_task

    async def _send_ping(self) -> None:
        with suppress(Exception):
            await self._ping()
        self._hangs = False


class SingleFlight[T]:
    """Runs a blocking function in a thread; concurrent callers share one execution.

    Callers that time out and retry therefore do not pile up threads.
    """

    def __init__(self, call: Callable[[], T]) -> None:
        self._call = call
        self._task: asyncio.Task[T] | None = None

    async def __call__(self) -> T:
        """Return the result of the execution in flight, starting one if there is none."""
        if self._task is None or self._task.done():
            self._task = asyncio.create_task(asyncio.to_thread(self._call))
            self._task.add_done_callback(_consume_exception)
        return await asyncio.shield(self._task)


class CachedCall[T]:
    """Caches the result or exception of an expensive async call for `keep_s` seconds."""

    def __init__(
        self, ask: Callable[[], Coroutine[Any, Any, T]], keep_s: float, clock: Callable[[], float] = time.monotonic
    ) -> None:
        self._ask, self._keep_s, self._clock = ask, keep_s, clock
        self._task: asyncio.Task[T] | None = None
        self._expires_at = 0.0

    async def __call__(self) -> T:
        """Return the cached result, repeating the call first if it has expired."""
        if self._task is None or self._clock() >= self._expires_at:
            self._task, self._expires_at = asyncio.create_task(self._ask()), self._clock() + self._keep_s
            self._task.add_done_callback(_consume_exception)
        return await asyncio.shield(self._task)


class AsyncLazy[T]:
    """A value that is created on first use, by one caller while the others wait.

    Attributes:
        value: The value, or None if it has not been created yet.
    """

    def __init__(self, make: Callable[[], Awaitable[T]]) -> None:
        self._make = make
        self._lock = asyncio.Lock()
        self.value: T | None = None

    async def __call__(self) -> T:
        """Return the value, creating it if necessary. A failure is not cached."""
        async with self._lock:
            if self.value is None:
                self.value = await self._make()
            return self.value


async def _wait_for_any(within_s: float, *tasks: "asyncio.Task[Any]") -> bool:
    """Return whether any task finishes in time.

    Time is counted in small steps, so that a stall of our own event loop is not blamed on the peer.
    """
    for _ in range(ceil(within_s / _STEP_S)):
        done, _ = await asyncio.wait(tasks, timeout=_STEP_S, return_when=asyncio.FIRST_COMPLETED)
        if done:
            return True
    return False


def _abandon(task: "asyncio.Task[Any]") -> None:
    """Cancel a task and ignore its outcome."""
    task.cancel()
    task.add_done_callback(_consume_exception)


def _consume_exception(task: "asyncio.Task[Any]") -> None:
    """Keep asyncio from logging an exception that was never retrieved."""
    if not task.cancelled():
        task.exception()
