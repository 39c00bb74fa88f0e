"""Mem0 on Postgres: outages, schema creation and privacy."""

import asyncio
import os
import signal
import socket
import sys
from pathlib import Path
from typing import Any

import psycopg
import pytest

from memory import embedded_postgres
from memory.retrieval.mem0_store import Mem0Store
from parley.clock import FixedClock
from parley.errors import RetrievalError
from tests.contracts.memories import NOW, ConstantEmbedder, make_memory, texts
from tests.encoders import remembering_embedder
from tests.stores_fixtures import new_database

pytestmark = pytest.mark.usefixtures("mem0_folder")


async def test_unavailable_server_is_retryable(tmp_path: Path) -> None:
    memory_store = Mem0Store(
        f"host={tmp_path} dbname=postgres user=nobody", ConstantEmbedder("any", 8), FixedClock(NOW), deadline_s=0.1
    )

    with pytest.raises(RetrievalError) as gone:
        await memory_store.search("ana", "anything")

    assert gone.value.retryable


@pytest.mark.own_process("It kills Postgres.")
async def test_killed_server_restarts_without_loss(isolated_postgres: Path) -> None:
    def source() -> str:
        return embedded_postgres.start_or_join(isolated_postgres)

    async with Mem0Store(source, remembering_embedder(), FixedClock(NOW), deadline_s=30) as memory_store:
        await memory_store.write("ana", [make_memory("j1", "I like camping.")])
        os.kill(int((isolated_postgres / "data" / "postmaster.pid").read_text().splitlines()[0]), signal.SIGKILL)

        assert texts(await memory_store.search("ana", "camping")) == ["I like camping."]
        await memory_store.write("ana", [make_memory("j1", "I like camping."), make_memory("j2", "I own a tent.")])
        assert sorted(texts(await memory_store.list_memories("ana"))) == ["I like camping.", "I own a tent."]


@pytest.mark.own_process("It stops Postgres.")
async def test_stopped_server_restarts_although_mem0_hid_the_lost_connection(isolated_postgres: Path) -> None:
    """Mem0's keyword search returns None on any error, so its caller never learns of a lost connection."""

    def source() -> str:
        return embedded_postgres.start_or_join(isolated_postgres)

    async with Mem0Store(source, ConstantEmbedder("any", 8), FixedClock(NOW), deadline_s=30) as memory_store:
        await memory_store.write("ana", [make_memory("j1", "I like camping.")])
        assert embedded_postgres.stop(isolated_postgres)

        def lose_connections(client: Any) -> None:
            for _ in range(client.vector_store.connection_pool.get_stats()["pool_available"]):
                client.vector_store.keyword_search("camping")

        await memory_store._run(lose_connections)
        assert texts(await memory_store.list_memories("ana")) == ["I like camping."]


FIRST_USE = """
import asyncio, sys
from tests.contracts.memories import ConstantEmbedder, NOW, make_memory
from memory.retrieval.mem0_store import Mem0Store
from parley.clock import FixedClock

async def main():
    recall = Mem0Store(sys.argv[1], ConstantEmbedder("constant", 8), FixedClock(NOW))
    print("ready", flush=True)
    sys.stdin.readline()
    async with recall:
        print(*await recall.write("ana", [make_memory("j1", "I like camping.")]))

asyncio.run(main())
"""


@pytest.mark.own_process("Only the database can order two processes that share no lock.")
@pytest.mark.slow
async def test_two_processes_may_create_the_collection_at_once(postgres_folder: Path) -> None:
    server = embedded_postgres.start_or_join(postgres_folder)
    with new_database(server) as database:
        conninfo = database.build_conninfo(server)
        processes = [
            await asyncio.create_subprocess_exec(
                *(sys.executable, "-c", FIRST_USE, conninfo),
                stdin=asyncio.subprocess.PIPE,
                stdout=asyncio.subprocess.PIPE,
            )
            for _ in range(2)
        ]
        for process in processes:
            assert process.stdout
            assert await process.stdout.readline() == b"ready\n"
        answers = await asyncio.gather(*(process.communicate(b"go\n") for process in processes))

        assert [process.returncode for process in processes] == [0, 0]
        assert answers[0][0] == answers[1][0] != b""
        with psycopg.connect(conninfo) as connection:
            assert connection.execute("SELECT count(*) FROM memory").fetchone() == (1,)


async def test_drop_allows_different_embedder(postgres_folder: Path) -> None:
    server = embedded_postgres.start_or_join(postgres_folder)
    with new_database(server) as database:
        async with Mem0Store(database.build_conninfo(server), ConstantEmbedder("old", 8), FixedClock(NOW)) as old:
            await old.write("ana", [make_memory("j1", "I like camping.")])
        newer = Mem0Store(database.build_conninfo(server), ConstantEmbedder("new", 16), FixedClock(NOW))

        await newer.drop()

        async with newer:
            assert await newer.list_memories("ana") == []
            await newer.write("ana", [make_memory("j1", "I like camping.")])
            assert texts(await newer.search("ana", "camping")) == ["I like camping."]


async def test_open_client_survives_drop_by_another(postgres_folder: Path) -> None:
    server = embedded_postgres.start_or_join(postgres_folder)
    with new_database(server) as database:
        source = database.build_conninfo(server)
        embedder = ConstantEmbedder("same", 8)
        async with (
            Mem0Store(source, embedder, FixedClock(NOW)) as one,
            Mem0Store(source, embedder, FixedClock(NOW)) as two,
        ):
            await one.write("ana", [make_memory("j1", "I like camping.")])

            await two.drop()

            assert await one.search("ana", "camping") == []
            await one.write("ana", [make_memory("j2", "I own a tent.")])
            assert texts(await two.list_memories("ana")) == ["I own a tent."]


async def test_mem0_keeps_no_history_and_contacts_no_host(fresh_database: str, monkeypatch: pytest.MonkeyPatch) -> None:
    hosts: list[str] = []

    def refuse(host: str, *_: object, **__: object) -> None:
        hosts.append(host)
        raise socket.gaierror

    monkeypatch.setattr(socket, "getaddrinfo", refuse)
    async with Mem0Store(fresh_database, ConstantEmbedder("any", 2), FixedClock(NOW)) as memory_store:
        await memory_store.write("ana", [make_memory("j1", "I was treated in Zanzibar.")])
        assert texts(await memory_store.search("ana", "Zanzibar")) == ["I was treated in Zanzibar."]
        assert await memory_store.clear("ana") == 1
        history: bytes = await memory_store._run(lambda client: client.db.connection.serialize())
    assert b"history" in history
    assert b"Zanzibar" not in history
    assert hosts == []
