"""Asyncio helpers: calls that may hang, shared and batched calls, backoff and a circuit breaker.

A call that has waited for a while pings its peer, to tell a hang from slow work. Work therefore needs no timeout of its
own, while a peer that hangs is given up within seconds.
"""

import asyncio
import random
import time
from collections.abc import Awaitable, Callable, Coroutine, Generator, Hashable, Iterable, Sequence
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass
from math import ceil
from typing import Any

from parley.errors import ServerError

_STEP_S = 0.1
_RECHECK_S = 0.5

BATCH_SIZE = 128
_LINGER_S = 0.02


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
        self._ping = ping
        self._quiet_s = quiet_s
        self._answer_s = answer_s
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

    def _ensure_ping(self) -> asyncio.Task[None]:
        """Return the ping in flight, or start one. All waiting calls share it."""
        if self._ping_task is None or self._ping_task.done():
            self._ping_task = asyncio.create_task(self._send_ping())
        return self._ping_task

    async def _send_ping(self) -> None:
        """Wait until the peer responds to a ping in any way, and then note that it does not hang."""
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
            self._task.add_done_callback(consume_exception)
        return await asyncio.shield(self._task)


class CachedCall[T]:
    """Caches the result or exception of an expensive async call for `keep_s` seconds."""

    def __init__(
        self, ask: Callable[[], Coroutine[Any, Any, T]], keep_s: float, clock: Callable[[], float] = time.monotonic
    ) -> None:
        self._ask = ask
        self._keep_s = keep_s
        self._clock = clock
        self._task: asyncio.Task[T] | None = None
        self._expires_at = 0.0

    async def __call__(self) -> T:
        """Return the cached result, repeating the call first if it has expired."""
        if self._task is None or self._clock() >= self._expires_at:
            self._task = asyncio.create_task(self._ask())
            self._expires_at = self._clock() + self._keep_s
            self._task.add_done_callback(consume_exception)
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


async def _wait_for_any(within_s: float, *tasks: asyncio.Task[Any]) -> bool:
    """Return whether any task finishes in time.

    Time is counted in small steps, so that a stall of our own event loop is not blamed on the peer.
    """
    for _ in range(ceil(within_s / _STEP_S)):
        done, _ = await asyncio.wait(tasks, timeout=_STEP_S, return_when=asyncio.FIRST_COMPLETED)
        if done:
            return True
    return False


def _abandon(task: asyncio.Task[Any]) -> None:
    """Cancel a task and ignore its outcome."""
    task.cancel()
    task.add_done_callback(consume_exception)


def consume_exception(task: asyncio.Task[Any]) -> None:
    """Keep asyncio from logging an exception that was never retrieved."""
    if not task.cancelled():
        task.exception()


class Batcher[Item, Result]:
    """Passes the items of concurrent callers to one call of `run`. Use it from one event loop.

    A lone call starts at once. While a batch runs, the next one grows for up to 20 ms. Nothing is cached: a batch
    starts after all of its calls were made, so each caller sees its own earlier writes.

    Args:
        run: Returns one result per item, in order. An exception among them is raised to that item's caller alone.
    """

    def __init__(self, run: Callable[[Sequence[Item]], Awaitable[Sequence[Result | BaseException]]]) -> None:
        self._run = run
        self._next: list[tuple[Item, asyncio.Future[Result]]] = []
        self._tasks: list[asyncio.Task[None]] = []

    async def __call__(self, item: Item) -> Result:
        """Return the result for one item. Cancelling the call does not affect the rest of its batch."""
        if not 0 < len(self._next) < BATCH_SIZE:
            self._next = []
            task = asyncio.create_task(self._flush(self._next, self._tasks[-1:]))
            self._tasks.append(task)
            task.add_done_callback(self._tasks.remove)

        result: asyncio.Future[Result] = asyncio.get_running_loop().create_future()
        self._next.append((item, result))
        return await result

    async def _flush(self, batch: list[tuple[Item, asyncio.Future[Result]]], ahead: list[asyncio.Task[None]]) -> None:
        """Wait briefly for the batch `ahead`, then run this one and give each caller its result or exception."""
        if ahead:
            await asyncio.wait(ahead, timeout=_LINGER_S)
        if self._next is batch:
            self._next = []

        try:
            results = await self._run([item for item, _ in batch])
            for (_, future), result in zip(batch, results, strict=True):
                _resolve_future(future, result)
        except Exception as error:  # noqa: BLE001  It is raised to the callers.
            for _, future in batch:
                _resolve_future(future, error)
        finally:
            for _, future in batch:
                future.cancel()


def _resolve_future[Result](future: asyncio.Future[Result], result: Result | BaseException) -> None:
    """Complete a future with a result or an exception, unless it is done already."""
    if future.done():
        return
    if isinstance(result, BaseException):
        future.set_exception(result)
    else:
        future.set_result(result)


def share_calls[Key: Hashable, Result](load: Callable[[Key], Awaitable[Result]]) -> Batcher[Key, Result]:
    """Wrap `load` so that concurrent callers with equal keys get the same result, which they must not modify."""

    async def run(keys: Sequence[Key]) -> list[Result | BaseException]:
        """Load each distinct key once, concurrently, and return a result or an exception for every key."""
        unique = list(dict.fromkeys(keys))
        loaded = await asyncio.gather(*map(load, unique), return_exceptions=True)
        results = dict(zip(unique, loaded, strict=True))
        return [results[key] for key in keys]

    return Batcher(run)


async def finish_all[T](work: Iterable[Awaitable[T]]) -> list[T]:
    """Await work concurrently, and return its results in order. The first error is raised once all of it has ended.

    A task group would cancel the rest, and so lose answers that are paid for.
    """
    results: list[T] = []
    for result in await asyncio.gather(*work, return_exceptions=True):
        if isinstance(result, BaseException):
            raise result
        results.append(result)
    return results


@contextmanager
def bind_variable[T](variable: ContextVar[T], value: T) -> Generator[None]:
    """Set a context variable inside the block, and in the tasks that it starts."""
    with variable.set(value):
        yield


class CircuitBreaker:
    """Opens after `failures` consecutive failures, then allows one trial call every `cooldown_s` seconds."""

    def __init__(self, failures: int, cooldown_s: float, monotonic: Callable[[], float]) -> None:
        self._limit = failures
        self._cooldown_s = cooldown_s
        self._monotonic = monotonic
        self._failures = 0
        self._opened_at: float | None = None

    @property
    def remaining_cooldown_s(self) -> float:
        """Seconds until the next call is allowed, or 0."""
        if self._opened_at is None:
            return 0.0
        return max(0.0, self._opened_at + self._cooldown_s - self._monotonic())

    def allow_request(self) -> bool:
        """Return whether a call may be made. Allowing a trial call restarts the cooldown for others."""
        if self._opened_at is None:
            return True
        if self.remaining_cooldown_s > 0:
            return False
        self._opened_at = self._monotonic()
        return True

    def record_success(self) -> None:
        """Close the breaker and reset the failure count."""
        self._failures = 0
        self._opened_at = None

    def record_failure(self) -> None:
        """Count a failure, and open the breaker at the limit."""
        self._failures += 1
        if self._failures >= self._limit:
            self._opened_at = self._monotonic()

    def record_error(self, error: ServerError) -> None:
        """Count a retryable error as a failure, and any other as a success: the service did respond."""
        if error.retryable:
            self.record_failure()
        else:
            self.record_success()


@dataclass(frozen=True)
class Backoff:
    """Delays that grow from `initial_s` to `max_s` seconds. `retries` counts attempts after the first."""

    retries: int = 0
    initial_s: float = 0.5
    max_s: float = 8.0
    growth: float = 2.0

    def compute_delay(self, retry: int, retry_after_s: float | None = None, rng: random.Random | None = None) -> float:
        """Return the seconds to wait before a retry, at most `max_s`.

        Args:
            retry: The number of the retry, from 0.
            retry_after_s: The delay requested by the server, which takes precedence.
            rng: If given, shortens the delay by up to half so that clients do not retry together.
        """
        if retry_after_s is not None:
            return min(max(retry_after_s, 0.0), self.max_s)
        exponent = min(retry, 64)  # avoids an overflow
        delay = min(self.initial_s * self.growth**exponent, self.max_s)
        return delay * (1 - rng.random() / 2) if rng else delay
