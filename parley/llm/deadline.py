"""How long the current task waits for the LLM. After that, its language jobs raise `LlmUnavailable`.

Tasks inherit the deadline, and calls to twins carry the time that is left to other processes.
"""

import asyncio
import time
from collections.abc import Awaitable
from contextlib import AbstractContextManager
from contextvars import ContextVar

from parley.errors import LlmUnavailable
from parley.threads import bind_variable

_DEADLINE = ContextVar[float | None]("llm_deadline", default=None)
_CALLER_LEFT = ContextVar[asyncio.Event | None]("caller_left", default=None)


def get_llm_time() -> float | None:
    """Return the seconds until the deadline: 0 once it has passed, and None if there is none."""
    deadline, caller_left = _DEADLINE.get(), _CALLER_LEFT.get()
    if caller_left and caller_left.is_set():
        return 0.0
    return None if deadline is None else max(0.0, deadline - time.monotonic())


def limit_llm_time(seconds: float | None) -> AbstractContextManager[None]:
    """Give all language jobs in the block one deadline, in place of any other. With None, they have none."""
    return bind_variable(_DEADLINE, None if seconds is None else time.monotonic() + seconds)


def end_llm_time_on(caller_left: asyncio.Event) -> AbstractContextManager[None]:
    """Let the deadline of all language jobs in the block pass as soon as the event is set."""
    return bind_variable(_CALLER_LEFT, caller_left)


async def wait_for_llm[R](work: Awaitable[R]) -> R:
    """Await `work`. At the deadline, cancel it and raise `LlmUnavailable`."""
    caller_left, timer = _CALLER_LEFT.get() or asyncio.Event(), asyncio.timeout(None)

    async def expire_early() -> None:
        await caller_left.wait()
        timer.reschedule(0)

    watcher = asyncio.create_task(expire_early())
    try:
        async with timer:
            return await asyncio.wait_for(work, get_llm_time())
    except TimeoutError as cause:
        raise LlmUnavailable("The model did not answer in time.") from cause
    finally:
        watcher.cancel()
