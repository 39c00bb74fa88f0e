"""Pytest plugin with one Postgres and one FalkorDB per session, and a fresh database per module."""

import os
import subprocess
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from unittest.mock import patch
from uuid import uuid4

import psycopg
import pytest
import pytest_asyncio
import redis
from psycopg.conninfo import conninfo_to_dict, make_conninfo

from graph import embedded_falkordb
from memory import embedded_postgres
from memory.journal.events import PostgresJournal
from memory.postgres import Connection, Postgres
from parley.clock import FixedClock


@dataclass(frozen=True)
class Database:
    """One database of the embedded server."""

    name: str
    host: str
    user: str

    def build_conninfo(self, server: str) -> str:
        """The conninfo of this database, given the server's."""
        return make_conninfo(server, dbname=self.name)


@contextmanager
def new_database(server: str, template: str = "template1") -> Iterator[Database]:
    """A database that is dropped at the end. Without a `template`, it is empty."""
    parts = conninfo_to_dict(server)
    database = Database(f"test_{uuid4().hex[:12]}", str(parts["host"]), str(parts["user"]))
    with psycopg.connect(server, autocommit=True) as connection:
        connection.execute(f"CREATE DATABASE {database.name} TEMPLATE {template}".encode())
    try:
        yield database
    finally:
        with psycopg.connect(server, autocommit=True) as connection:
            connection.execute(f"DROP DATABASE {database.name} WITH (FORCE)".encode())


@pytest.fixture(scope="session")
def new_cluster(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """An initialised, stopped Postgres data folder. Copying it is ten times faster than initdb."""
    folder = tmp_path_factory.mktemp("cluster")
    embedded_postgres.start_or_join(folder)
    embedded_postgres.stop(folder)
    return folder / "data"


@contextmanager
def copy_cluster(cluster: Path, folder: Path) -> Iterator[Path]:
    subprocess.run(["cp", "--archive", cluster, cluster.with_name("format"), folder], check=True)
    yield folder
    embedded_postgres.stop(folder)


@pytest.fixture
def isolated_postgres(new_cluster: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """The folder of a separate, unstarted Postgres that a test may damage."""
    with copy_cluster(new_cluster, tmp_path_factory.mktemp("own")) as folder:
        yield folder


@pytest.fixture(scope="session")
def postgres_folder(new_cluster: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """A folder whose Postgres runs; stopped at the end of the session.

    It does not wait for the disk, which matters only in a power cut and would take most of a test's time.
    """
    with copy_cluster(new_cluster, tmp_path_factory.mktemp("postgres")) as folder:
        with patch.dict(embedded_postgres._SETTINGS, fsync="off"):
            embedded_postgres.start_or_join(folder)
        yield folder


@pytest.fixture(scope="session")
def falkordb_folder(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """A folder whose FalkorDB runs; stopped at the end of the session. It does not wait for the disk either."""
    folder = tmp_path_factory.mktemp("falkordb")
    with redis.Redis(unix_socket_path=embedded_falkordb.start_or_join(folder)) as client:
        client.config_set("appendfsync", "no")
    yield folder
    embedded_falkordb.stop(folder)


@pytest.fixture(scope="session")
def falkordb_socket(falkordb_folder: Path) -> str:
    """The unix socket of a FalkorDB, which is a Redis too."""
    return embedded_falkordb.start_or_join(falkordb_folder)


@pytest_asyncio.fixture(scope="session", loop_scope="session")
async def migrated_database(postgres_folder: Path) -> AsyncIterator[Callable[[], AbstractContextManager[str]]]:
    """Call it to enter a new database with all tables, as a conninfo. Copying is four times faster than migrating."""
    server = embedded_postgres.start_or_join(postgres_folder)

    @contextmanager
    def copy() -> Iterator[str]:
        with new_database(server, template.name) as database:
            yield database.build_conninfo(server)

    with new_database(server) as template:
        async with Postgres(template.build_conninfo(server)):
            pass
        yield copy


@pytest.fixture(scope="module")
def fresh_database(postgres_folder: Path) -> Iterator[str]:
    """Conninfo of an empty database of this module's own, in the session's server."""
    server = embedded_postgres.start_or_join(postgres_folder)
    with new_database(server) as database:
        yield database.build_conninfo(server)


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def postgres(fresh_database: str) -> AsyncIterator[Postgres]:
    """The module's database, migrated and open."""
    async with Postgres(fresh_database, connections=10) as postgres:
        yield postgres


@pytest.fixture(scope="module")
def clock() -> FixedClock:
    return FixedClock(datetime(2026, 6, 1, 9, 0, tzinfo=UTC))


@pytest.fixture(scope="module")
def journal(postgres: Postgres, clock: FixedClock) -> PostgresJournal:
    return PostgresJournal(postgres, clock)


@pytest.fixture(scope="module")
def mem0_folder(tmp_path_factory: pytest.TempPathFactory) -> None:
    """Where Mem0 writes when it is first imported."""
    os.environ["MEM0_DIR"] = str(tmp_path_factory.mktemp("mem0"))


async def get_conninfo(postgres: Postgres) -> str:
    async def work(connection: Connection) -> str:
        return connection.info.dsn

    return await postgres.run(work)
