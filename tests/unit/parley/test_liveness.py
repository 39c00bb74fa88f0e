"""Hang detection, and calls that several callers share."""

import asyncio

import pytest

from parley.system.concurrency import CachedCall, LivenessMonitor, PeerUnresponsive, SingleFlight


async def test_slow_work_continues_while_pings_succeed() -> None:
    finished = asyncio.Event()
    pings: list[int] = []

    async def ping() -> None:
        pings.append(len(pings))
        if len(pings) == 4:
            finished.set()

    async def work() -> str:
        await finished.wait()
        return "done"

    assert await LivenessMonitor(ping, quiet_s=0.1).run(work()) == "done"
    assert pings == [0, 1, 2, 3]


async def test_unresponsive_peer_fails_fast_until_it_recovers() -> None:
    resumed = asyncio.Event()
    started: list[str] = []

    async def work(name: str) -> str:
        started.append(name)
        await resumed.wait()
        return name

    monitor = LivenessMonitor(resumed.wait, quiet_s=0.1, answer_s=0.1)
    with pytest.raises(PeerUnresponsive):
        await monitor.run(work("first"))
    with pytest.raises(PeerUnresponsive):
        await monitor.run(work("while it hangs"))
    resumed.set()
    assert await monitor.run(work("after")) == "after"
    assert started == ["first", "after"]


async def test_ping_error_counts_as_a_response() -> None:
    refused = asyncio.Event()

    async def ping() -> None:
        refused.set()
        raise ConnectionRefusedError

    async def work() -> None:
        await refused.wait()
        raise ConnectionResetError

    with pytest.raises(ConnectionResetError):
        await LivenessMonitor(ping, quiet_s=0.1, answer_s=3600).run(work())


async def test_single_flight_shares_one_execution() -> None:
    calls: list[int] = []
    shared = SingleFlight(lambda: calls.append(1) or len(calls))
    assert await asyncio.gather(shared(), shared(), shared()) == [1, 1, 1]
    assert await shared() == 2


async def test_cached_call_expires() -> None:
    now = 0.0
    answers = iter("abc")
    cached = CachedCall(lambda: asyncio.sleep(0, next(answers)), 60, lambda: now)
    assert [*await asyncio.gather(cached(), cached())] == ["a", "a"]
    now = 59.0
    assert await cached() == "a"
    now = 60.0
    assert [await cached(), await cached()] == ["b", "b"]
