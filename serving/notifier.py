"""Wakes the requests that are waiting for new events in a journal stream."""

import asyncio
from collections.abc import AsyncGenerator, AsyncIterable
from contextlib import suppress
from weakref import WeakValueDictionary


class JournalNotifier:
    """Signals that a stream has changed. Listeners reread the journal, so a lost signal only delays."""

    def __init__(self) -> None:
        self._next: WeakValueDictionary[str, asyncio.Event] = WeakValueDictionary()

    async def dispatch(self, addresses: AsyncIterable[str]) -> None:
        """Wake the listeners of each stream address as it arrives. An empty address wakes all."""
        async for address in addresses:
            for each in [address] if address else list(self._next):
                if changed := self._next.pop(each, None):
                    changed.set()

    async def watch(self, address: str, max_interval_s: float = 10.0) -> AsyncGenerator[None]:
        """Yield at once, then after each change to the stream, and at least every `max_interval_s`."""
        while True:
            changed = self._next.setdefault(address, asyncio.Event())
            yield
            with suppress(TimeoutError):
                await asyncio.wait_for(changed.wait(), max_interval_s)
