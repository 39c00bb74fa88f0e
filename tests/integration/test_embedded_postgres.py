"""The embedded Postgres and the pool: shared start-up, crash recovery and permissions."""

import asyncio
import os
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

import psycopg
import pytest
from psycopg.conninfo import conninfo_to_dict, make_conninfo

from memory import embedded_postgres
from memory.postgres import Connection, Postgres
from parley.errors import SyncError
from parley.system.processes import ProcessId, ServerFailed
from parley.testing.waiting import PATIENCE_S
from tests.stores_fixtures import new_database

pytestmark = [pytest.mark.own_process("Starting, stopping and killing Postgres is the subject."), pytest.mark.core]

REPOSITORY = Path(__file__).resolve().parents[2]
START_SCRIPT = """
import sys
from pathlib import Path
from memory import embedded_postgres
print(embedded_postgres.start_or_join(Path(sys.argv[1])), flush=True)
"""


@pytest.fixture
def folder(isolated_postgres: Path) -> Path:
    """A folder with an initialised cluster."""
    return isolated_postgres


@pytest.fixture
def empty_folder(tmp_path: Path) -> Iterator[Path]:
    """A folder without a cluster."""
    folder = tmp_path / "postgres"
    yield folder
    embedded_postgres.stop(folder)


def start_in_subprocess(folder: Path, then: str = "") -> subprocess.Popen[str]:
    """Launch a process that starts or joins the folder's Postgres."""
    return subprocess.Popen(
        [sys.executable, "-c", START_SCRIPT + then, str(folder)], cwd=REPOSITORY, stdout=subprocess.PIPE, text=True
    )


def read_postmaster(folder: Path) -> ProcessId:
    process = ProcessId.read(folder / "postgres.pid")
    assert process is not None
    return process


def kill(folder: Path) -> None:
    process = read_postmaster(folder)
    os.kill(process.pid, signal.SIGKILL)
    while process.running:
        time.sleep(0.01)


def query(conninfo: str, statement: bytes) -> object:
    with psycopg.connect(conninfo) as connection:
        cursor = connection.execute(statement)
        row = cursor.fetchone() if cursor.description else None
        return row[0] if row else None


def test_server_version_and_settings(awkward_folder: Path) -> None:
    conninfo = embedded_postgres.start_or_join(awkward_folder)
    assert str(query(conninfo, b"SHOW server_version")).startswith("18.")
    assert query(conninfo, b"SHOW server_encoding") == "UTF8"
    assert query(conninfo, b"SHOW listen_addresses") == ""
    assert query(conninfo, b"SHOW fsync") == "on"
    assert query(conninfo, b"SELECT datlocale FROM pg_database WHERE datname = current_database()") == "C.UTF-8"
    query(conninfo, b"CREATE EXTENSION vector")
    assert query(conninfo, b"SELECT '[1,2]'::vector <-> '[1,4]'::vector") == 2.0


def test_concurrent_starts_share_one_server(empty_folder: Path) -> None:
    starters = [start_in_subprocess(empty_folder) for _ in range(4)]
    outputs = {process.communicate(timeout=PATIENCE_S)[0] for process in starters}
    assert len(outputs) == 1
    conninfo = outputs.pop().strip()
    assert query(conninfo, b"SELECT pg_postmaster_start_time() IS NOT NULL") is True
    assert embedded_postgres.start_or_join(empty_folder) == conninfo
    served = (empty_folder / "data" / "postmaster.pid").read_text().split("\n")[0]
    assert int(served) == read_postmaster(empty_folder).pid


def test_server_outlives_its_starter(folder: Path) -> None:
    starter = start_in_subprocess(folder, "import time; time.sleep(300)")
    assert starter.stdout is not None
    conninfo = starter.stdout.readline().strip()
    started = read_postmaster(folder)
    starter.kill()
    starter.communicate()
    assert started.running
    assert query(conninfo, b"SELECT 1") == 1


def test_killed_server_keeps_committed_data(folder: Path) -> None:
    conninfo = embedded_postgres.start_or_join(folder)
    query(conninfo, b"CREATE TABLE kept AS SELECT generate_series(1, 1000) AS n")
    kill(folder)
    assert not embedded_postgres.is_alive(folder)
    assert embedded_postgres.start_or_join(folder) == conninfo
    assert query(conninfo, b"SELECT count(*) FROM kept") == 1000


def test_pid_file_with_reused_pid_is_ignored(folder: Path) -> None:
    conninfo = embedded_postgres.start_or_join(folder)
    kill(folder)
    for stale in (folder / "data" / "postmaster.pid", folder / "postgres.pid"):
        text = stale.read_text()
        separator = "\n" if stale.name == "postmaster.pid" else " "
        stale.write_text(separator.join([str(os.getpid()), *text.split(separator)[1:]]))
    host = Path(str(conninfo_to_dict(conninfo)["host"]))
    (host / ".s.PGSQL.5432.lock").write_text(f"{os.getpid()}\n")
    embedded_postgres.start_or_join(folder)
    assert embedded_postgres.is_alive(folder)
    assert read_postmaster(folder).pid != os.getpid()


def test_stop_keeps_data(folder: Path) -> None:
    conninfo = embedded_postgres.start_or_join(folder)
    query(conninfo, b"CREATE TABLE kept AS SELECT 7 AS n")
    sockets = Path(str(conninfo_to_dict(conninfo)["host"]))
    assert embedded_postgres.stop(folder) is True
    assert not embedded_postgres.is_alive(folder)
    assert not sockets.exists()
    assert embedded_postgres.stop(folder) is False
    assert query(embedded_postgres.start_or_join(folder), b"SELECT n FROM kept") == 7


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Path:
    closed = tmp_path_factory.mktemp("home")
    closed.chmod(0o700)
    return closed


@pytest.fixture(scope="module")
def awkward_folder(home: Path) -> Iterator[Path]:
    """A running server below a private folder, whose path is too long for a socket, after an interrupted initdb."""
    folder = home / ("long-" * 30) / ("longer-" * 20)
    (folder / "data.new").mkdir(parents=True)
    (folder / "data.new" / "PG_VERSION").write_text("18\n")
    try:
        embedded_postgres.start_or_join(folder)
        yield folder
    finally:
        embedded_postgres.stop(folder)


def test_interrupted_initdb_is_repeated_in_a_long_state_path(awkward_folder: Path) -> None:
    assert query(embedded_postgres.start_or_join(awkward_folder), b"SELECT 1") == 1


def test_folders_are_private_and_parents_unchanged(home: Path, awkward_folder: Path) -> None:
    conninfo = embedded_postgres.start_or_join(awkward_folder)
    assert home.stat().st_mode & 0o777 == 0o700
    assert (awkward_folder / "data").stat().st_mode & 0o777 == 0o700
    assert Path(str(conninfo_to_dict(conninfo)["host"])).stat().st_mode & 0o777 == 0o700


@pytest.fixture
def without_namespaces(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    """A system that refuses `unshare`, as seccomp does in many containers."""
    refusing = tmp_path / "bin" / "unshare"
    refusing.parent.mkdir()
    refusing.write_text("#!/bin/sh\necho 'unshare failed: Operation not permitted' >&2; exit 1\n")
    refusing.chmod(0o755)
    monkeypatch.setenv("PATH", f"{refusing.parent}:{os.environ['PATH']}")


@pytest.mark.usefixtures("without_namespaces")
def test_dedicated_uid_without_namespaces() -> None:
    """As root in a folder everybody may pass through."""
    with tempfile.TemporaryDirectory(prefix="parley-test-", dir="/tmp") as parent:
        Path(parent).chmod(0o755)
        folder = Path(parent) / "postgres"
        try:
            assert query(embedded_postgres.start_or_join(folder), b"SELECT 1") == 1
            runs_as = Path(f"/proc/{read_postmaster(folder).pid}").stat().st_uid
            assert runs_as == (embedded_postgres.DEDICATED_UID if os.geteuid() == 0 else os.geteuid())
            kill(folder)
            assert query(embedded_postgres.start_or_join(folder), b"SELECT 1") == 1
            assert Path(parent).stat().st_uid == os.geteuid()
        finally:
            embedded_postgres.stop(folder)


@pytest.mark.usefixtures("without_namespaces")
def test_root_without_any_account_gets_advice(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os, "geteuid", lambda: 0)
    closed = tmp_path / "closed"
    closed.mkdir(mode=0o700)
    monkeypatch.setattr(embedded_postgres, "_is_accessible", lambda *_: False)
    with pytest.raises(ServerFailed, match=r"ordinary user.*PARLEY_STATE.*PARLEY_STORES__POSTGRES_URL"):
        embedded_postgres.start_or_join(closed / "postgres")
    assert closed.stat().st_mode & 0o777 == 0o700


def test_failed_download_gets_advice(empty_folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("parley.system.downloads.INSTALL_ROOTS", (empty_folder,))
    monkeypatch.setattr(sys, "executable", "false")
    with pytest.raises(ServerFailed, match=r"Cannot install postgresql.*conda-forge.*PARLEY_STORES__POSTGRES_URL"):
        embedded_postgres.start_or_join(empty_folder)


async def add(connection: Connection) -> None:
    await connection.execute("INSERT INTO counted VALUES ('once') ON CONFLICT DO NOTHING")


async def test_pool_restarts_killed_server(folder: Path) -> None:
    async with Postgres(lambda: embedded_postgres.start_or_join(folder)) as postgres:

        async def count(connection: Connection) -> int:
            row = await (await connection.execute("SELECT count(*) FROM counted")).fetchone()
            assert row is not None
            return row[0]

        async def create(connection: Connection) -> None:
            await connection.execute("CREATE TABLE counted (name text PRIMARY KEY)")

        await postgres.run(create)
        await asyncio.gather(*(postgres.run(count) for _ in range(6)))  # six connections to lose
        for _ in range(2):
            kill(folder)
            await asyncio.gather(*(postgres.run(add) for _ in range(6)))
        assert await postgres.run(count) == 1


async def test_interrupted_transaction_is_retried_whole(folder: Path) -> None:
    async with Postgres(lambda: embedded_postgres.start_or_join(folder)) as postgres:
        tries = 0

        async def work(connection: Connection) -> int:
            nonlocal tries
            tries += 1
            await connection.execute("CREATE TABLE counted (name text PRIMARY KEY)")
            if tries == 1:
                kill(folder)
            await add(connection)
            return tries

        assert await postgres.run(work) == 2


async def test_listener_reconnects_after_kill(folder: Path) -> None:
    async with Postgres(lambda: embedded_postgres.start_or_join(folder)) as postgres:
        notifications = postgres.listen("journal")
        assert await anext(notifications) == ""
        kill(folder)
        async with asyncio.timeout(PATIENCE_S):
            assert await anext(notifications) == ""
            await postgres.run(lambda connection: connection.execute("NOTIFY journal, 'twin/ana'"))
            assert await anext(notifications) == "twin/ana"
        await notifications.aclose()


async def test_unreachable_server_is_retryable(tmp_path: Path) -> None:
    postgres = Postgres(f"postgresql:///postgres?host={tmp_path}", deadline_s=0.3)
    with pytest.raises(SyncError, match="not reachable") as error:
        await postgres.open()
    assert error.value.retryable


async def test_rejected_connection_is_not_retried(postgres_folder: Path) -> None:
    conninfo = make_conninfo(embedded_postgres.start_or_join(postgres_folder), dbname="nothing")
    postgres = Postgres(conninfo, deadline_s=3600)  # were it retried, this would not end
    with pytest.raises(SyncError, match=r'database "nothing" does not exist.*PARLEY_STORES__POSTGRES_URL') as error:
        await postgres.open()
    assert not error.value.retryable


async def test_concurrent_migrations_apply_once(postgres_folder: Path) -> None:
    server = embedded_postgres.start_or_join(postgres_folder)
    with new_database(server) as database:
        conninfo = database.build_conninfo(server)
        several = [Postgres(conninfo, connections=2) for _ in range(4)]
        await asyncio.gather(*(postgres.open() for postgres in several))
        await several[0].open()  # and again: nothing to do
        assert query(conninfo, b"SELECT count(*) FROM migration WHERE name = '0002_baseline.sql'") == 1
        await asyncio.gather(*(postgres.close() for postgres in several))
