"""Run CPU-bound scoring outside the event loop."""

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextvars import ContextVar, copy_context

from parley.llm.cause import is_interactive

_SHARED_THREAD = ThreadPoolExecutor(1, "scoring")
scores_inline = ContextVar("scores_inline", default=False)
"""Set it where no request waits for the event loop, as in a study."""


async def run_scoring[*A, T](work: Callable[[*A], T], *args: *A) -> T:
    """Run `work` in a thread. All rooms share one, so that they cannot starve a request, which gets another."""
    if scores_inline.get():
        return work(*args)
    threads = None if is_interactive() else _SHARED_THREAD
    return await asyncio.get_running_loop().run_in_executor(threads, copy_context().run, lambda: work(*args))
