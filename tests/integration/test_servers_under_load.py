"""The embedded stores survive kills under load, and the death of the Ray worker that started them."""

import asyncio
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

import pytest

from graph import embedded_falkordb
from memory import embedded_postgres
from memory.journal.events import PostgresJournal
from memory.journal.leases import PostgresLeases
from memory.journal.outbox import Outbox
from memory.postgres import Postgres
from parley.clock import FixedClock
from parley.journal import NewEvent
from parley.records import Fence
from parley.system.processes import ProcessId
from tests.fakes.events import make_chunk

REPOSITORY = Path(__file__).resolve().parents[2]
NOW = datetime(2026, 6, 1, 9, 0, tzinfo=UTC)
START_FROM_RAY_WORKER = """
import atexit, os, sys, time
from pathlib import Path

from graph import embedded_falkordb
from memory import embedded_postgres
from parley.system.processes import ProcessId
from parley.settings import load_settings
from serving.supervision.driver import connect
from serving.runtime.ray_node import RayHead, configure_ray, remove_local_ray

postgres, falkordb = Path(sys.argv[1]), Path(sys.argv[2])
settings = load_settings(state=postgres.parent, ray={"address": "local", "cpus": 1})
configure_ray(settings)
atexit.register(remove_local_ray, settings)
connect(RayHead(settings).address)
import ray

@ray.remote
class Worker:
    def start(self):
        embedded_postgres.start_or_join(postgres)
        embedded_falkordb.start_or_join(falkordb)
        return os.getpid()

worker = Worker.remote()
process = ProcessId.find(ray.get(worker.start.remote()))
ray.kill(worker)
while process.running:
    time.sleep(0.05)
ray.shutdown()
"""


@pytest.fixture
def folders(tmp_path: Path) -> Iterator[tuple[Path, Path]]:
    postgres = tmp_path / "postgres"
    falkordb = tmp_path / "falkordb"
    yield postgres, falkordb
    embedded_postgres.stop(postgres)
    embedded_falkordb.stop(falkordb)


def read_process(pid_file: Path) -> ProcessId:
    process = ProcessId.read(pid_file)
    assert process is not None
    return process


@pytest.mark.own_process("It kills Postgres.")
@pytest.mark.core
async def test_repeated_postgres_kills_lose_and_double_nothing(
    isolated_postgres: Path,
) -> None:
    folder = isolated_postgres
    async with Postgres(lambda: embedded_postgres.start_or_join(folder)) as postgres:
        journal = PostgresJournal(postgres, FixedClock(NOW))
        leases = PostgresLeases(postgres)

        async def live(person: str) -> None:
            address = f"twin/{person}"
            epoch, position = await leases.claim(address, person)
            fence = Fence(address=address, epoch=epoch)
            for n in range(30):
                new = NewEvent(stream=address, key=f"k{n}", occurred_at=NOW, event=make_chunk(str(n)))
                (written,) = await journal.append([new], f"t{n}", fence=fence)
                await leases.advance(fence, position, written.version)
                position = written.version

        async def kill_thrice() -> None:
            for at in (10, 40, 80):
                while sum([await journal.head(f"twin/p{n}") for n in range(4)]) < at:
                    await asyncio.sleep(0.01)
                os.kill(read_process(folder / "postgres.pid").pid, signal.SIGKILL)

        await asyncio.gather(kill_thrice(), *(live(f"p{n}") for n in range(4)))
        for n in range(4):
            events = await journal.read(f"twin/p{n}")
            assert [(event.version, event.key) for event in events] == [(v + 1, f"k{v}") for v in range(30)]
            assert await leases.get_position(f"twin/p{n}") == 30
        assert (await Outbox(postgres).measure_lag()).rows == 120


@pytest.mark.own_process("It kills a Ray worker that has started both stores.")
def test_stores_outlive_the_ray_worker_that_started_them(folders: tuple[Path, Path]) -> None:
    result = subprocess.run(
        [sys.executable, "-c", START_FROM_RAY_WORKER, *map(str, folders)],
        cwd=REPOSITORY,
        capture_output=True,
        text=True,
        timeout=300,
        start_new_session=True,
        check=False,
    )
    assert result.returncode == 0, result.stderr
    for folder, server in zip(folders, (embedded_postgres, embedded_falkordb), strict=True):
        assert server.is_alive(folder)
