"""Calls that share a message to an actor."""

import asyncio
from collections.abc import Sequence

from actors.hosting.batched_calls import BatchClient, BatchItem, BatchServer
from actors.hosting.runtime import ActorFailed, LocalActor
from parley.errors import VoteError


class Host:
    def __init__(self) -> None:
        self.sizes: list[int] = []
        self._server = BatchServer(self._answer)
        self._released = asyncio.Event()

    async def run_batch(self, items: Sequence[BatchItem]) -> list[object]:
        self.sizes.append(len(items))
        return await self._server.run(items)

    async def _answer(self, what: str) -> str:
        match what:
            case "slow":
                await self._released.wait()
            case "release":
                self._released.set()
            case "refuse":
                raise VoteError("no")
            case "crash":
                raise ValueError("personal data")
        return what


async def test_slow_and_failing_calls_do_not_affect_their_batch() -> None:
    client = BatchClient(LocalActor(host := Host()))
    slow = asyncio.create_task(client.call("slow"))
    results = await asyncio.gather(*map(client.call, ("fine", "refuse", "crash")), return_exceptions=True)
    assert [*map(type, results)] == [str, VoteError, ActorFailed]
    assert "personal" not in str(results)
    assert host.sizes[0] == 4
    assert not slow.done()
    await client.call("release")
    assert await slow == "slow"
