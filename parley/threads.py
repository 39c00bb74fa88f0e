"""The thread that all twins of a process share for CPU-bound scoring."""

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextvars import ContextVar, copy_context

_SCORING_THREAD = ThreadPoolExecutor(1, "scoring")
scores_inline = ContextVar("scores_inline", default=False)
"""Set it where no request waits for the event loop, as in a study."""


async def run_scoring[*A, T](work: Callable[[*A], T], *args: *A) -> T:
    """Run CPU-bound scoring in one shared thread, so that many rooms cannot starve a chat."""
    if scores_inline.get():
        return work(*args)
    context = copy_context()
    return await asyncio.get_running_loop().run_in_executor(_SCORING_THREAD, lambda: context.run(work, *args))
