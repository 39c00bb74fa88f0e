"""The hourly comparison shares its event loop with rooms."""

import threading
from unittest.mock import AsyncMock, MagicMock

from actors.knowing.reconciliation import ProjectionAuditor


async def test_memories_are_not_read_in_the_event_loop() -> None:
    threads = set[int]()
    memory = MagicMock()
    stores = AsyncMock()
    memory.metadata.get.side_effect = lambda _: threads.add(threading.get_ident())
    stores.list_memories.return_value = [memory]
    stores.read.return_value = []
    stores.cypher.return_value = []
    await ProjectionAuditor(stores, stores, stores, stores, MagicMock()).compare("ana", "Ana", 0)
    assert threads
    assert threading.get_ident() not in threads
