"""When a real store hangs, its adapter fails within seconds and recovers when the store does."""

import asyncio
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from unittest.mock import patch

import pytest
from psycopg import AsyncConnection, waiting

from graph import embedded_falkordb
from graph.drivers import FalkorBackend
from graph.graphiti_graph import GraphitiGraph
from memory import embedded_postgres
from memory.postgres import Postgres
from memory.redis_streams import RedisStreams
from memory.retrieval.mem0_store import Mem0Store
from parley.clock import FixedClock
from parley.errors import RetrievalError, SyncError
from parley.system import concurrency
from tests.fakes.hanging import hanging, read_pid
from tests.graph_fixtures import NOW, WordsEmbedder

pytestmark = [pytest.mark.own_process("It suspends the store's server."), pytest.mark.core]

TIMEOUT_S = 60
"""Were there no deadline, nothing below would ever end; how long it takes on a busy machine is not tested."""


@contextmanager
def hanging_briefly(pid_file: Path) -> Iterator[None]:
    """Suspend a server, and shorten all timeouts to a tenth meanwhile."""
    wait_for_any = concurrency._wait_for_any

    async def sooner(within_s: float, *tasks: asyncio.Task[object]) -> bool:
        assert within_s < TIMEOUT_S / 6
        return await wait_for_any(within_s / 10, *tasks)

    with (
        hanging(read_pid(pid_file)),
        patch.object(concurrency, "_wait_for_any", sooner),
        patch.object(AsyncConnection, "cancel_safe", shorten_timeout(AsyncConnection.cancel_safe)),
        patch.object(waiting, "wait_async", shorten_timeout(waiting.wait_async)),
    ):
        yield


def shorten_timeout(wait: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap `wait` so that its timeout is a tenth as long.

    psycopg waits twice five seconds for a statement to be cancelled.
    """
    return lambda *given, timeout=None, **named: wait(*given, timeout=timeout and timeout / 10, **named)


@pytest.fixture
def falkordb_of_its_own(tmp_path: Path) -> Iterator[Path]:
    folder = tmp_path / "falkordb"
    embedded_falkordb.start_or_join(folder)
    yield folder
    embedded_falkordb.stop(folder)


async def test_hanging_postgres_raises_retryable_errors(isolated_postgres: Path) -> None:
    folder = isolated_postgres
    async with Postgres(lambda: embedded_postgres.start_or_join(folder), connections=2) as postgres:
        notifications = postgres.listen("journal")
        assert await anext(notifications) == ""
        async with postgres.hold_lock("a lock") as lock, asyncio.timeout(TIMEOUT_S):
            with hanging_briefly(folder / "postgres.pid"):
                asked = [postgres.fetch_all("people", uids=None) for _ in range(5)]  # more than there are connections
                failures = await asyncio.gather(*asked, return_exceptions=True)
                assert [type(failure) for failure in failures] == [SyncError] * 5
                assert all(isinstance(failure, SyncError) and failure.retryable for failure in failures)
                assert not await lock.is_held()
        async with asyncio.timeout(TIMEOUT_S):
            while True:
                try:
                    assert await postgres.fetch_all("people", uids=None) == []
                    break
                except SyncError:  # it has only just gone on
                    await asyncio.sleep(0.1)
            async with postgres.hold_lock("a lock") as lock:
                assert await lock.is_held()
        await notifications.aclose()


async def test_listener_reconnects_after_a_hang(
    isolated_postgres: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr("memory.postgres._LISTEN_CHECK_S", 0.1)
    folder = isolated_postgres
    async with Postgres(embedded_postgres.start_or_join(folder)) as postgres, asyncio.timeout(TIMEOUT_S):
        notifications = postgres.listen("journal")
        assert await anext(notifications) == ""
        again = asyncio.ensure_future(anext(notifications))
        with hanging_briefly(folder / "postgres.pid"):
            while "stopped listening" not in caplog.text:
                await asyncio.sleep(0.1)
        assert await again == ""
        await notifications.aclose()


async def test_hanging_memory_store_raises_a_retryable_error(isolated_postgres: Path) -> None:
    folder = isolated_postgres
    async with Mem0Store(embedded_postgres.start_or_join(folder), WordsEmbedder(), FixedClock(NOW)) as memory_store:
        async with asyncio.timeout(TIMEOUT_S):
            with hanging_briefly(folder / "postgres.pid"):
                with pytest.raises(RetrievalError, match="not responding") as hung:
                    await memory_store.list_memories("ana")
                assert hung.value.retryable
            while True:
                try:
                    assert await memory_store.list_memories("ana") == []
                    break
                except RetrievalError:
                    await asyncio.sleep(0.1)


async def test_hanging_graph_raises_a_retryable_error(falkordb_of_its_own: Path) -> None:
    folder = falkordb_of_its_own
    socket = embedded_falkordb.start_or_join(folder)
    revived: list[str] = []
    graph = GraphitiGraph(
        FalkorBackend(socket), WordsEmbedder(), FixedClock(NOW), restart=lambda: revived.append("again")
    )
    async with asyncio.timeout(TIMEOUT_S):
        assert await graph.list_facts("person-ana", NOW) == []
        with hanging_briefly(folder / "falkordb.pid"):
            for _ in range(3):
                with pytest.raises(RetrievalError, match="unavailable") as hung:
                    await graph.list_facts("person-ana", NOW)
                assert hung.value.retryable
        while True:
            try:
                assert await graph.list_facts("person-ana", NOW) == []
                break
            except RetrievalError:
                await asyncio.sleep(0.1)
    assert revived == []
    await graph.close()


async def test_hanging_redis_drops_messages_without_blocking(falkordb_of_its_own: Path) -> None:
    folder = falkordb_of_its_own
    streams = RedisStreams(lambda: embedded_falkordb.start_or_join(folder))
    assert await streams.publish("c", "m")
    async with asyncio.timeout(TIMEOUT_S):
        with hanging_briefly(folder / "falkordb.pid"):
            assert [await streams.publish("c", "word") for _ in range(100)] == [False] * 100
            async with streams.subscribe("c") as pieces:
                assert [piece async for piece in pieces] == []
        while not await streams.publish("c", "m"):
            await asyncio.sleep(0.1)
    await streams.close()
