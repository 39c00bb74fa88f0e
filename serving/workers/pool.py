"""Runs the steps of jobs that need a CPU: as Ray tasks, or in threads on a server without Ray."""

import asyncio
import atexit
import os
import sys
import threading
from collections.abc import Awaitable, Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import nullcontext
from functools import cache
from typing import Any

from actors.hosting.runtime import ActorUnavailable
from parley.llm.cause import Cause, bind_cause, current_cause
from parley.settings import Settings
from serving.composition import Adapters, open_adapters

type WorkerStep[T] = Callable[..., Awaitable[T]]
"""A module-level function that takes the worker's `Adapters` first. Its arguments and result are pickled."""

_RECOUNT_S = 2.0
_HANDOVER_S = 0.5
_THREADS = ThreadPoolExecutor(thread_name_prefix="job")
_LOW_PRIORITY_THREAD = ThreadPoolExecutor(1, "job", os.nice, (6 if sys.platform == "linux" else 0,))
"""Gives chats priority over jobs. Only a thread is niced, because Ray may reuse the worker for an actor."""


class WorkerPool:
    """Runs one step per CPU that the cluster has at the moment, unless the `workers` setting fixes their number."""

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._running: set[asyncio.Task[Any]] = set()
        self._line = asyncio.Lock()
        self._slow_line = asyncio.Lock()

    async def run[T](self, step: WorkerStep[T], *args: object, cpus: int = 1, can_wait: bool = False) -> T:
        """Wait in line for a free slot, then run a step in a worker that reserves `cpus`, and return its result.

        Args:
            can_wait: Only one such step stands in line at a time, so that many of them do not delay the others.
        """
        if self._running and self._settings.on_ray:  # A job is often queued by one that is about to free its worker.
            await asyncio.wait(self._running, timeout=_HANDOVER_S, return_when=asyncio.FIRST_COMPLETED)

        slow_line = self._slow_line if can_wait else nullcontext()
        async with slow_line, self._line:
            slots = await self._count_slots()
            while len(self._running) >= slots:
                await asyncio.wait(self._running, timeout=_RECOUNT_S, return_when=asyncio.FIRST_COMPLETED)
                slots = await self._count_slots()
            task = asyncio.create_task(run_in_worker(self._settings, step, *args, cpus=cpus))
            self._running.add(task)
            task.add_done_callback(self._running.remove)

        try:
            return await asyncio.shield(task)
        finally:
            await asyncio.wait([task])  # A worker cannot be interrupted, and must not overlap with the job's retry.

    async def _count_slots(self) -> int:
        """Return how many steps may run at once: the `workers` setting, or else the number of CPUs."""
        settings = self._settings
        if settings.ingestion.workers or not settings.on_ray:
            return settings.ingestion.workers or settings.ray.cpus

        import ray

        resources = await asyncio.to_thread(ray.cluster_resources)
        return max(1, int(resources.get("CPU", 0)))


async def run_in_worker[T](settings: Settings, step: WorkerStep[T], *args: object, cpus: int) -> T:
    """Run a step as a Ray task that reserves `cpus`, or in a thread without Ray, and return its result.

    A lost worker raises `ActorUnavailable`.
    """
    call = (settings, current_cause(), step, args)
    if not settings.on_ray:
        return await asyncio.get_running_loop().run_in_executor(_THREADS, run_task, *call)

    from ray.exceptions import RayError, RayTaskError

    try:
        return await _make_remote(cpus).remote(*call)
    except RayTaskError as error:
        raise error.cause from error
    except RayError as error:
        raise ActorUnavailable(type(error).__name__) from error


@cache
def _make_remote(cpus: int) -> Any:
    """Return `run_task` as a Ray remote function that reserves this many CPUs."""
    import ray

    return ray.remote(num_cpus=cpus, max_retries=0)(run_task)


def run_task[T](settings: Settings, cause: Cause, step: WorkerStep[T], args: tuple[object, ...]) -> T:
    """Run `step(adapters, *args)` in this process, blocking, and return its result.

    Its LLM calls are charged to `cause`. On Ray it runs at a low CPU priority.
    """

    def run() -> T:
        """Run the step on this thread's event loop, with the current LLM and the caller's cause."""
        loop, adapters = _connect(settings, threading.get_ident())
        loop.run_until_complete(adapters.llm.refresh())
        with bind_cause(cause):
            return loop.run_until_complete(step(adapters, *args))

    return _LOW_PRIORITY_THREAD.submit(run).result() if settings.on_ray else run()


@cache
def _connect(settings: Settings, thread: int) -> tuple[asyncio.AbstractEventLoop, Adapters]:
    """Return a thread's own event loop and adapters. They are kept, because connecting outlasts a small job."""
    loop = asyncio.new_event_loop()
    adapters = loop.run_until_complete(open_adapters(settings, connections=2))
    atexit.register(_disconnect, loop, adapters)  # Ray ends idle workers while the server runs.
    return loop, adapters


def _disconnect(loop: asyncio.AbstractEventLoop, adapters: Adapters) -> None:
    """Close the adapters and the event loop of a thread that has ended."""
    loop.run_until_complete(adapters.close())
    loop.close()
