"""Thread priorities in the stores host."""

import os
from typing import Any

from actors.remote import Invocation
from actors.stores_host import StoresHost
from memory.encoders.priority import run_in_thread
from parley.settings import Settings


class Store:
    """Each call returns the niceness of the thread that it runs in."""

    async def search(self) -> int:
        return await run_in_thread(lambda: os.nice(0))

    write = put_facts = search


async def test_writes_run_at_a_lower_priority_than_reads() -> None:
    async def build(_: Settings) -> Any:
        return [Store()] * 3

    host, usual = StoresHost(Settings(), build), os.nice(0)
    calls = (("recall", "write"), ("recall", "search"), ("graph", "put_facts"), ("graph", "search"))
    lowered = min(usual + 6, 19)
    assert [await host.invoke(store, Invocation(method, (), {})) for store, method in calls] == [
        lowered,
        usual,
        lowered,
        usual,
    ]
