"""Runs embedding work in threads, at a lower CPU priority when no user is waiting for it."""

import asyncio
import os
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager
from contextvars import ContextVar

from parley.system.concurrency import bind_variable

# An import's worker has niceness 6, so its words come before its vectors. Only Linux sets niceness per thread.
_BACKGROUND_POOL = ThreadPoolExecutor(None, "background", os.nice, (14 if sys.platform == "linux" else 0,))
_is_low_priority = ContextVar("is_low_priority", default=False)


def low_priority(enabled: bool) -> AbstractContextManager[None]:
    """If `enabled`, lower the priority of `run_in_thread` calls in this block and in the tasks it starts."""
    return bind_variable(_is_low_priority, enabled or _is_low_priority.get())


async def run_in_thread[T](work: Callable[[], T], *, long: bool = False) -> T:
    """Run blocking work in a thread and return its result.

    Args:
        work: The function to call.
        long: Use low priority even outside a `low_priority` block.
    """
    pool = _BACKGROUND_POOL if long or _is_low_priority.get() else None
    return await asyncio.get_running_loop().run_in_executor(pool, work)
