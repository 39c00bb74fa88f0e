"""The embedded Postgres and FalkorDB, which are used where no store URL is set."""

from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Protocol

from graph import embedded_falkordb
from memory import embedded_postgres
from memory.postgres import add_keepalives
from parley.settings import Settings


class EmbeddedServer(Protocol):
    """The interface of the modules `memory.embedded_postgres` and `graph.embedded_falkordb`."""

    def start_or_join(self, folder: Path) -> str:
        """Start the server of this data folder unless it is running, and return its address."""

    def stop(self, folder: Path) -> bool:
        """Stop the server of this data folder, and return whether it was running."""

    def is_alive(self, folder: Path) -> bool:
        """Return whether the server of this data folder runs and responds."""


def postgres_folder(settings: Settings) -> Path:
    """Return the data folder of the embedded Postgres."""
    return settings.folder / "postgres"


def graph_folder(settings: Settings) -> Path:
    """Return the data folder of the embedded FalkorDB."""
    return settings.folder / "graph"


def list_embedded_servers(settings: Settings) -> list[tuple[EmbeddedServer, Path]]:
    """Return the embedded servers that these settings use, each with its data folder."""
    stores = settings.stores
    servers: list[tuple[EmbeddedServer, Path]] = []
    if stores.postgres_url is None:
        servers.append((embedded_postgres, postgres_folder(settings)))
    if stores.graph_url is None or stores.redis_url is None:
        servers.append((embedded_falkordb, graph_folder(settings)))
    return servers


def redis_source(settings: Settings) -> str | Callable[[], str]:
    """Return the configured URL, or a function that starts Redis and returns one."""
    return settings.stores.redis_url or partial(embedded_falkordb.start_or_join, graph_folder(settings))


def postgres_source(settings: Settings) -> str | Callable[[], str]:
    """Return the configured connection string, or a function that starts Postgres and returns one."""
    if settings.stores.postgres_url:
        return add_keepalives(settings.stores.postgres_url)
    return partial(embedded_postgres.start_or_join, postgres_folder(settings))
