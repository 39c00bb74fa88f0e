"""FalkorDB and Neo4j behind one interface, on Graphiti's stock drivers.

On FalkorDB each group is its own graph. Neo4j Community has one database, so a group is the `group_id` property.

Drivers are constructed in a worker thread. On the event loop they would start building Graphiti's default indices in
the background; see `queries.FALKORDB_SCHEMA` and `queries.NEO4J_SCHEMA` for why ours differ.
"""

import asyncio
import logging
import re
import socket
from collections.abc import Mapping
from typing import Any, LiteralString, Protocol, cast, override

import parley.settings  # isort: skip  # telemetry is off before graphiti_core is imported

import neo4j.exceptions
import redis.asyncio
import redis.exceptions
from falkordb.asyncio import FalkorDB
from graphiti_core.cross_encoder.client import CrossEncoderClient
from graphiti_core.driver.driver import GraphDriver
from graphiti_core.driver.falkordb_driver import FalkorDriver
from graphiti_core.driver.neo4j_driver import Neo4jDriver
from graphiti_core.embedder.client import EmbedderClient
from graphiti_core.llm_client import LLMClient, LLMConfig, LLMRuntime, LLMTransport
from graphiti_core.utils.datetime_utils import convert_datetimes_to_strings

from graph import queries
from parley.ports import Embedder

assert parley.settings.VENDOR_ENVIRONMENT["GRAPHITI_TELEMETRY_ENABLED"] == "false"

# Their error logs quote queries and errors, which may hold people's texts. Callers get the exception anyway.
for _name in ("graphiti_core.driver.falkordb_driver", "graphiti_core.driver.neo4j_driver"):
    logging.getLogger(_name).setLevel(logging.CRITICAL)
logging.getLogger("neo4j.notifications").setLevel(logging.ERROR)  # "property key does not exist" on every search

CONNECTION_ERRORS: tuple[type[Exception], ...] = (
    redis.exceptions.ConnectionError,
    redis.exceptions.TimeoutError,
    neo4j.exceptions.ServiceUnavailable,
    neo4j.exceptions.SessionExpired,
    neo4j.exceptions.TransientError,
    OSError,
)
"""The server is unreachable, starting or overloaded, so a retry may succeed."""

QUERY_ERRORS: tuple[type[Exception], ...] = (redis.exceptions.RedisError, neo4j.exceptions.Neo4jError)
"""The server rejected the query."""

_KEEPALIVE = {"TCP_KEEPIDLE": 15, "TCP_KEEPINTVL": 5, "TCP_KEEPCNT": 3, "TCP_USER_TIMEOUT": 30_000}
"""Socket options that detect a dropped connection within a minute. macOS lacks some of them."""

Rows = list[dict[str, Any]]


class GraphBackend(Protocol):
    """A database of groups. Methods raise `CONNECTION_ERRORS` and `QUERY_ERRORS`, and queries get `$group`."""

    requires_vectors: bool
    """Whether Graphiti can only save nodes and edges that have an embedding."""

    async def get_driver(self, group: str) -> GraphDriver:
        """Return Graphiti's driver for the group, connecting on first use."""

    async def read(self, group: str, query: str, params: Mapping[str, Any]) -> Rows:
        """Run a query in read-only mode and return its rows. An unknown group has none.

        Args:
            group: The graph partition of a person or project, such as "person-ana".
        """

    async def write(self, group: str, query: str, params: Mapping[str, Any]) -> Rows:
        """Run a query that may write and return its rows.

        Args:
            group: The graph partition of a person or project, such as "person-ana".
        """

    async def build_indices(self, group: str) -> None:
        """Create the group's missing indices."""

    async def drop(self, group: str) -> None:
        """Delete the group's nodes and edges."""

    async def reconnect(self) -> None:
        """Forget all that is known about the database, after it was replaced by an empty one."""

    async def compact(self) -> bool:
        """Rewrite the database's files without deleted data. Return False if that is not possible."""

    async def ping(self) -> object:
        """Wait for any response from the server, even while all query connections are busy."""

    async def close(self) -> None:
        """Close all connections."""


class FalkorBackend:
    """A `GraphBackend` with one FalkorDB graph per group."""

    requires_vectors = False

    def __init__(self, socket_or_url: str, connections: int = 16) -> None:
        self._server = redis.asyncio.Redis(connection_pool=_create_pool(socket_or_url, connections))
        self._ping_client = redis.asyncio.Redis(connection_pool=_create_pool(socket_or_url, 1))
        self._client: FalkorDB | None = None
        self._drivers: dict[str, FalkorDriver] = {}
        self._connecting = asyncio.Lock()

    async def _connect(self) -> FalkorDB:
        """Return the client that all groups share, connecting on first use."""
        async with self._connecting:
            if self._client is None:
                await self._server.execute_command("PING")  # unlike FalkorDB's constructor, this can be cancelled
                self._client = await asyncio.to_thread(FalkorDB, connection_pool=self._server.connection_pool)
            return self._client

    async def get_driver(self, group: str) -> GraphDriver:
        """Return the driver for the group's graph, on the shared connection pool."""
        if group not in self._drivers:
            client = await self._connect()
            self._drivers[group] = await asyncio.to_thread(FalkorDriver, falkor_db=client, database=group)
        return self._drivers[group]

    async def read(self, group: str, query: str, params: Mapping[str, Any]) -> Rows:
        """Run a query with GRAPH.RO_QUERY and return its rows. An unknown group has none.

        Args:
            group: The graph partition of a person or project, such as "person-ana".
        """
        prepared: dict[str, Any] = convert_datetimes_to_strings({**params, "group": group})
        try:
            client = await self._connect()
            result = await client.select_graph(group).ro_query(query, prepared)
        except redis.exceptions.ResponseError as cause:
            if "empty key" in str(cause):
                return []
            raise

        names = [column[1] for column in result.header]
        return [dict(zip(names, row, strict=True)) for row in result.result_set]

    async def write(self, group: str, query: str, params: Mapping[str, Any]) -> Rows:
        """Run a query that may write and return its rows. The graph is created if necessary.

        Args:
            group: The graph partition of a person or project, such as "person-ana".
        """
        driver = await self.get_driver(group)
        result = await driver.execute_query(query, **params, group=group)
        return result[0] if result else []  # None for an index that exists

    async def build_indices(self, group: str) -> None:
        """Create the missing indices of the group's graph."""
        for query in queries.FALKORDB_SCHEMA:
            await self.write(group, query, {})

    async def drop(self, group: str) -> None:
        """Delete the group's graph, if it exists."""
        self._drivers.pop(group, None)
        try:
            client = await self._connect()
            await client.select_graph(group).delete()
        except redis.exceptions.ResponseError as cause:
            if "empty key" not in str(cause):
                raise

    async def reconnect(self) -> None:
        """Do nothing: the pool reconnects by itself, and keeps no state."""

    async def compact(self) -> bool:
        """Purge old queries from the append-only file, snapshot and telemetry. Return whether it worked."""
        server = self._server
        try:
            async for key in server.scan_iter("telemetry{*}", count=1000):
                await server.delete(key)

            config = await server.config_get("appendonly", "save")
            await self._wait_for_persistence()
            if config["appendonly"] == "yes":
                await self._rewrite_log()
                await self._wait_for_persistence()
            if config["save"]:
                await server.bgsave()
            return await self._wait_for_persistence()
        except redis.exceptions.ResponseError:  # a managed server may forbid these commands
            return False

    async def _rewrite_log(self) -> None:
        """Start a rewrite of the append-only file, unless one is running."""
        try:
            await self._server.bgrewriteaof()
        except redis.exceptions.ResponseError as cause:
            if "already in progress" not in str(cause):  # an automatic rewrite that has just started is enough
                raise

    async def _wait_for_persistence(self) -> bool:
        """Wait until no file is being written, and return whether the last writes succeeded."""
        while True:
            status = await self._server.info("persistence")
            if not (
                status["aof_rewrite_in_progress"] or status["aof_rewrite_scheduled"] or status["rdb_bgsave_in_progress"]
            ):
                return status["aof_last_bgrewrite_status"] == status["rdb_last_bgsave_status"] == "ok"
            await asyncio.sleep(0.05)

    async def ping(self) -> object:
        """Ping the server on a connection that no query uses."""
        return await self._ping_client.execute_command("PING")

    async def close(self) -> None:
        """Close both connection pools."""
        await self._server.aclose(close_connection_pool=True)
        await self._ping_client.aclose(close_connection_pool=True)


def _create_pool(socket_or_url: str, connections: int) -> redis.asyncio.ConnectionPool:
    """Create a blocking pool of Redis connections to a Unix socket or a `falkor://` URL."""
    common: dict[str, Any] = {
        "decode_responses": True,
        "max_connections": connections,
        # By default, redis-py 8 sends a command again after 5 s without an answer, so a slow write would be repeated.
        "socket_timeout": None,  # `LivenessMonitor` detects a hung server
    }
    if socket_or_url.startswith("/"):
        unix = redis.asyncio.UnixDomainSocketConnection
        return redis.asyncio.BlockingConnectionPool(connection_class=unix, path=socket_or_url, **common)

    url = re.sub(r"^falkor(s?)://", r"redis\1://", socket_or_url)
    keepalive = {getattr(socket, name): value for name, value in _KEEPALIVE.items() if hasattr(socket, name)}
    return redis.asyncio.BlockingConnectionPool.from_url(
        url, **common, socket_keepalive=True, socket_keepalive_options=keepalive
    )


class Neo4jBackend:
    """A `GraphBackend` with all groups in one Neo4j database."""

    requires_vectors = True

    def __init__(self, url: str, user: str, password: str) -> None:
        self._login = (url, user, password)
        self._driver: Neo4jDriver | None = None
        self._connecting = asyncio.Lock()
        self._indexing = asyncio.Lock()
        self._indexed = False

    async def get_driver(self, group: str = "") -> Neo4jDriver:
        """Return the driver that all groups share."""
        async with self._connecting:
            if self._driver is None:
                self._driver = await asyncio.to_thread(Neo4jDriver, *self._login)
            return self._driver

    async def read(self, group: str, query: str, params: Mapping[str, Any]) -> Rows:
        """Run a query in a read transaction and return its rows.

        Args:
            group: The graph partition of a person or project, such as "person-ana".
        """
        return await self._execute(query, {**params, "group": group}, routing="r")

    async def write(self, group: str, query: str, params: Mapping[str, Any]) -> Rows:
        """Run a query in a write transaction and return its rows.

        Args:
            group: The graph partition of a person or project, such as "person-ana".
        """
        return await self._execute(query, {**params, "group": group}, routing="w")

    async def _execute(self, query: str, params: Mapping[str, Any], routing: str) -> Rows:
        """Run a query and return its rows. `routing` is "r" to read and "w" to write."""
        driver = await self.get_driver()
        result = await driver.execute_query(cast(LiteralString, query), params=params, routing_=routing)
        return [record.data() for record in result.records]

    async def build_indices(self, group: str) -> None:
        """Create the indices that all groups share, on the first call only."""
        async with self._indexing:
            if self._indexed:
                return

            for query in queries.NEO4J_SCHEMA:
                try:
                    await self.write(group, query, {})
                except neo4j.exceptions.ClientError as cause:
                    if "EquivalentSchemaRuleAlreadyExists" not in str(cause):  # another process was first
                        raise
            self._indexed = True

    async def drop(self, group: str) -> None:
        """Delete the group's nodes and edges in batches."""
        while (await self.write(group, queries.DELETE_BATCH, {}))[0]["deleted"]:
            pass

    async def reconnect(self) -> None:
        """Discard the driver, whose bookmarks would make it wait for transactions that no longer exist."""
        outdated = self._driver
        self._driver = None
        self._indexed = False
        if outdated is not None:
            await outdated.close()

    async def compact(self) -> bool:
        """Return False, because Neo4j cannot compact its files."""
        return False

    async def ping(self) -> object:
        """Wait until the server responds.

        A refused connection counts as no response, because the client would retry a query for 30 seconds.
        """
        while True:
            try:
                driver = await self.get_driver()
                return await driver.client.get_server_info()
            except neo4j.exceptions.ServiceUnavailable:
                await asyncio.sleep(0.2)

    async def close(self) -> None:
        """Close the driver, if it was opened."""
        if self._driver is not None:
            await self._driver.close()


class GraphitiEmbedder(EmbedderClient):
    """Adapts an `Embedder` to Graphiti's interface."""

    def __init__(self, embedder: Embedder) -> None:
        self._embedder = embedder

    async def create(self, input_data: Any) -> list[float]:
        """Embed a string, or the first item of a list, as Graphiti's own embedders do."""
        text = input_data if isinstance(input_data, str) else str(next(iter(input_data)))
        return (await self._embedder.embed([text]))[0]

    @override
    async def create_batch(self, input_data_list: list[str]) -> list[list[float]]:
        return await self._embedder.embed(input_data_list)


class DisabledLlm(LLMClient):
    """The LLM client that Graphiti requires. Any call is a bug and fails."""

    def __init__(self) -> None:
        super().__init__(LLMConfig(model="none", small_model="none"))

    @override
    async def _generate_response(self, *args: object, **options: object) -> dict[str, Any]:
        """Raise `AssertionError`, because Graphiti must never call an LLM."""
        raise AssertionError("Graphiti called an LLM, but Parley only writes structured facts")


DISABLED_LLM = LLMRuntime(LLMTransport(DisabledLlm()).model("none"))
"""Without it, Graphiti would create a client of OpenAI."""


class DisabledReranker(CrossEncoderClient):
    """The cross-encoder that Graphiti requires. Our searches use reciprocal rank fusion instead."""

    async def rank(self, query: str, passages: list[str]) -> list[tuple[str, float]]:
        """Raise `AssertionError`, because no search may use a cross-encoder."""
        raise AssertionError("Graphiti asked for a cross encoder; use its RRF recipes")
