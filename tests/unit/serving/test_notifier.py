"""The journal notifier wakes only the listeners of the changed stream."""

import asyncio
from collections.abc import AsyncGenerator

from serving.services import JournalNotifier


async def emit(address: str) -> AsyncGenerator[str]:
    yield address


async def test_change_wakes_its_listeners_and_reconnect_wakes_all() -> None:
    notifier = JournalNotifier()
    first, second = (notifier.watch(address, max_interval_s=3600) for address in ("room/1", "room/2"))
    await asyncio.gather(anext(first), anext(second))
    waiting = asyncio.ensure_future(anext(second))
    await notifier.dispatch(emit("room/1"))  # while its follower is still reading
    await asyncio.wait_for(asyncio.ensure_future(anext(first)), 60)
    assert not waiting.done()
    await notifier.dispatch(emit(""))
    await asyncio.wait_for(waiting, 60)
