"""The thread that all twins of a process share for CPU-bound scoring, and the binding of context variables."""

import asyncio
from collections.abc import Callable, Generator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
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


@contextmanager
def bind_variable[T](variable: ContextVar[T], value: T) -> Generator[None]:
    """Set a context variable inside the block, and in the tasks that it starts."""
    token = variable.set(value)
    try:
        yield
    finally:
        variable.reset(token)
