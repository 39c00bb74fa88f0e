"""Redis messages and locks, and their behaviour when Redis is unavailable."""

import asyncio
import os
import signal
import time
from collections.abc import AsyncIterator, Iterator
from pathlib import Path
from unittest.mock import AsyncMock

import pytest
import redis.asyncio

from graph import embedded_falkordb
from memory.redis_streams import RedisStreams
from parley.system.processes import ProcessId, ServerFailed
from parley.testing.waiting import PATIENCE_S

pytestmark = pytest.mark.core


@pytest.fixture
async def streams(falkordb_socket: str) -> AsyncIterator[RedisStreams]:
    streams = RedisStreams(falkordb_socket)
    yield streams
    await streams.close()


@pytest.fixture
def folder(tmp_path: Path) -> Iterator[Path]:
    folder = tmp_path / "falkordb"
    yield folder
    embedded_falkordb.stop(folder)


def kill(folder: Path) -> None:
    process = ProcessId.read(folder / "falkordb.pid")
    assert process is not None
    os.kill(process.pid, signal.SIGKILL)
    while process.running:
        time.sleep(0.01)


async def test_a_connection_that_cannot_even_be_closed_fails_no_caller(
    streams: RedisStreams, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert await streams.is_alive()
    close = redis.asyncio.Redis.aclose

    async def close_late(client: redis.asyncio.Redis) -> None:
        await close(client)
        raise redis.TimeoutError

    with monkeypatch.context() as busy:
        busy.setattr(redis.asyncio.Redis, "execute_command", AsyncMock(side_effect=[redis.TimeoutError, True, True]))
        busy.setattr(redis.asyncio.Redis, "aclose", close_late)
        assert await streams.is_alive()


async def test_subscriber_receives_later_messages(streams: RedisStreams) -> None:
    await streams.publish("answer:1", "too early")
    async with streams.subscribe("answer:1") as pieces:
        for piece in ("Satur", "day ", "— wie schön"):
            assert await streams.publish("answer:1", piece)
        await streams.publish("answer:2", "for others")
        assert [await anext(pieces) for _ in range(3)] == ["Satur", "day ", "— wie schön"]


async def test_lock_is_exclusive_and_needs_its_token(streams: RedisStreams) -> None:
    token = await streams.acquire("twin/ana", ttl_s=60)
    assert token is not None
    assert await streams.acquire("twin/ana", ttl_s=60) is None
    assert not await streams.release("twin/ana", "another's token")
    assert await streams.acquire("twin/ana", ttl_s=60) is None
    assert await streams.release("twin/ana", token)
    assert not await streams.release("twin/ana", token)
    assert await streams.acquire("twin/ana", ttl_s=60) is not None


async def test_unavailable_redis_raises_nothing(tmp_path: Path) -> None:
    streams = RedisStreams(str(tmp_path / "nobody.sock"))
    assert await streams.publish("c", "m") is False
    assert await streams.acquire("lock", ttl_s=1) is None
    assert await streams.release("lock", "t") is False
    assert await streams.is_alive() is False
    async with streams.subscribe("c") as pieces:
        assert [piece async for piece in pieces] == []


async def test_failed_start_raises_nothing() -> None:
    def fail() -> str:
        raise ServerFailed("no binaries")

    assert await RedisStreams(fail).publish("c", "m") is False


@pytest.mark.own_process("It kills Redis.")
async def test_publish_restarts_killed_redis(folder: Path) -> None:
    streams = RedisStreams(lambda: embedded_falkordb.start_or_join(folder))
    assert await streams.publish("c", "m")
    kill(folder)
    assert await streams.publish("c", "m")
    async with streams.subscribe("c") as pieces:
        assert await streams.publish("c", "again")
        assert await anext(pieces) == "again"
    await streams.close()


@pytest.mark.own_process("It kills Redis.")
async def test_subscription_ends_when_redis_is_lost(folder: Path) -> None:
    streams = RedisStreams(lambda: embedded_falkordb.start_or_join(folder))
    async with streams.subscribe("c") as pieces:
        await streams.publish("c", "before")
        assert await anext(pieces) == "before"
        kill(folder)
        async with asyncio.timeout(PATIENCE_S):
            assert [piece async for piece in pieces] == []
    await streams.close()


@pytest.mark.own_process("It kills Redis.")
async def test_subscribe_restarts_killed_redis(folder: Path) -> None:
    streams = RedisStreams(lambda: embedded_falkordb.start_or_join(folder))
    assert await streams.is_alive()
    kill(folder)
    async with streams.subscribe("c") as pieces:
        assert await streams.publish("c", "m")
        async with asyncio.timeout(PATIENCE_S):
            assert await anext(pieces) == "m"
    await streams.close()
