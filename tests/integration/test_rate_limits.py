"""Rate limits are shared between replicas, and enforced locally without Redis."""

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from graph import embedded_falkordb
from memory.quotas import Quotas
from memory.redis_streams import RedisStreams
from serving.auth.rate_limits import RateLimiter, RateLimitError
from tests.raw_files import search_files

pytestmark = pytest.mark.core

SCALE = 1 / 32  # two rooms an hour, and one stream


@pytest.fixture
async def shared(tmp_path: Path) -> AsyncIterator[Quotas]:
    """Quotas on a new server in `tmp_path`. A shared one would log the expiry of other tests' keys at any time."""
    yield Quotas(redis := RedisStreams(embedded_falkordb.start_or_join(tmp_path)))
    await redis.close()
    embedded_falkordb.stop(tmp_path)


async def assert_one_stream_per_caller(one: RateLimiter, other: RateLimiter) -> None:
    for _ in range(2):
        async with one.hold_stream("ana"), other.hold_stream("ben"):
            with pytest.raises(RateLimitError):
                await other.hold_stream("ana").__aenter__()


@pytest.mark.own_process("It searches the files of a Redis that no other test writes to.")
async def test_replicas_share_limits_without_writing_to_disk(shared: Quotas, tmp_path: Path) -> None:
    one = RateLimiter(SCALE, shared)
    other = RateLimiter(SCALE, shared)
    for limiter, caller in ((one, "ana"), (other, "ana"), (one, "ben")):
        await limiter.spend(caller, "rooms")
    for limiter in (one, other):
        with pytest.raises(RateLimitError) as raised:
            await limiter.spend("ana", "rooms")
        assert 900 < int(raised.value.headers["Retry-After"]) <= 1800
    await assert_one_stream_per_caller(one, other)
    assert not search_files(tmp_path, "quota:")


async def test_stream_slot_of_a_dead_replica_expires(falkordb_socket: str, monkeypatch: pytest.MonkeyPatch) -> None:
    shared = Quotas(redis := RedisStreams(falkordb_socket))
    assert [await shared.acquire_slot("cleo", holder, 1) for holder in ("dead", "next", "dead")] == [True, False, True]
    monkeypatch.setattr("memory.quotas.SLOT_TTL_S", 0)
    assert await shared.acquire_slot("cleo", "next", 1)
    await redis.close()


async def test_local_limits_apply_per_caller_and_refill(tmp_path: Path) -> None:
    now = [0.0]
    limiter = RateLimiter(SCALE, Quotas(RedisStreams(str(tmp_path / "no.sock"))), lambda: now[0])
    for caller in ("ana", "ana", "ben"):
        await limiter.spend(caller, "rooms")
    with pytest.raises(RateLimitError) as raised:
        await limiter.spend("ana", "rooms")
    assert raised.value.headers == {"Retry-After": "1800"}
    now[0] += 1800
    await limiter.spend("ana", "rooms")
    await assert_one_stream_per_caller(limiter, limiter)
