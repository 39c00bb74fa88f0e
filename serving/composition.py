"""The composition root: builds the adapters that the server's processes use.

Ingestion is wired in `ingestion_composition`, so that twin and room hosts start without importing the file parsers.
"""

import asyncio
from dataclasses import dataclass
from functools import cached_property, partial
from importlib import import_module
from typing import TYPE_CHECKING

from actors.directory import Directory
from actors.host_pool import TwinHosts
from actors.local_stores import LocalStores
from actors.stores import Stores
from actors.tracing import start_tracing
from graph import embedded_falkordb
from memory.encoders.caching import CachingEmbedder
from memory.files.bucket import S3Store
from memory.files.originals import FolderStore, ObjectStore, OriginalStore, iter_originals
from memory.journal.connections import ConnectionStore
from memory.journal.decisions import DecisionStore
from memory.journal.documents import DocumentStore
from memory.journal.entity_progress import EntityProgress
from memory.journal.events import PostgresJournal
from memory.journal.leases import PostgresLeases
from memory.journal.outbox import Outbox
from memory.journal.registry import Registry
from memory.llm import ModelLedger, RedisTrafficStore
from memory.postgres import POOL_SIZE, Postgres
from memory.redis_streams import RedisStreams
from negotiation.rules.registry import load_server_rules
from parley.ports import ChatModel, Clock, Embedder
from parley.settings import Settings, set_mem0_folder
from parley.system.log import configure
from parley.text.caches import start_cache_sweeper
from serving.decision_log import DecisionLog, derive_entries
from serving.llm_connection import ActiveLlm
from serving.runtime.embedded_servers import graph_folder, postgres_source, redis_source
from serving.runtime.twin_hosts import build_twin_hosts

if TYPE_CHECKING:  # These imports take about 5 s, and only twin hosts need them.
    from graph.graphiti_graph import GraphitiGraph
    from memory.retrieval.mem0_cloud import Mem0Cloud
    from memory.retrieval.mem0_store import Mem0Store


@dataclass(frozen=True)
class Adapters:
    """One process's connections to Postgres, Redis and the file store, and the repositories on them."""

    settings: Settings
    clock: Clock
    postgres: Postgres
    journal: PostgresJournal
    leases: PostgresLeases
    registry: Registry
    originals: OriginalStore
    documents: DocumentStore
    connections: ConnectionStore
    names: EntityProgress
    outbox: Outbox
    streams: RedisStreams
    ledger: ModelLedger
    local_stores: LocalStores | None = None  # only in a twin host

    @cached_property
    def llm(self) -> ActiveLlm:
        """The LLM in use, which can change while the server runs."""
        return ActiveLlm(self.settings, self.postgres, RedisTrafficStore(self.streams))

    @cached_property
    def twin_hosts(self) -> TwinHosts:
        """The actors that hold the twins, and the clients behind `stores`."""
        return build_twin_hosts(self.settings)

    @cached_property
    def stores(self) -> Stores:
        """Mem0, the graph and the embedder."""
        return Stores(self.twin_hosts.list_current, self.local_stores)

    @cached_property
    def decisions(self) -> DecisionLog:
        """The decision log, which is listed from Postgres and searched in the graph."""
        return DecisionLog(DecisionStore(self.postgres, derive_entries), self.stores.graph, self.stores.embedder)

    @property
    def model(self) -> ChatModel | None:
        """The model to pass to `Job.run`, or None offline."""
        return self.llm.model

    async def close(self) -> None:
        """Close the connections to the LLM, Redis and Postgres."""
        await self.llm.close()
        await self.streams.close()
        await self.postgres.close()


async def resolve_conninfo(settings: Settings) -> str:
    """Return the Postgres connection string, starting the embedded server if it is needed.

    Raises:
        ServerFailed: The embedded server did not start.
    """
    source = postgres_source(settings)
    return source if isinstance(source, str) else await asyncio.to_thread(source)


def build_object_store(settings: Settings) -> ObjectStore:
    """Return the store for uploaded files: the configured S3 bucket, or else a local folder."""
    return S3Store(settings.s3) if settings.s3.bucket else FolderStore(settings.folder / "originals")


def move_originals(settings: Settings) -> None:
    """Move locally stored uploads into the S3 bucket, if one is configured. Safe to repeat.

    Erasure looks only in the configured store, so no file may stay behind.

    Raises:
        SyncError: The bucket is unavailable.
    """
    if settings.s3.bucket:
        folder = FolderStore(settings.folder / "originals")
        bucket = S3Store(settings.s3)
        for key, data in iter_originals(folder):
            bucket.put(key, data)
            folder.delete(key)


async def open_adapters(settings: Settings, connections: int = POOL_SIZE) -> Adapters:
    """Connect this process to the stores, using embedded servers where no URL is configured.

    Args:
        connections: Maximum size of the Postgres pool.

    Raises:
        SyncError: Postgres is unavailable.
        ServerFailed: An embedded server did not start.
    """
    configure(settings)
    start_tracing(settings)
    start_cache_sweeper()
    load_server_rules(settings.room.voting_rules)
    clock = settings.clock
    postgres = await Postgres(postgres_source(settings), connections=connections).open()
    return Adapters(
        settings=settings,
        clock=clock,
        postgres=postgres,
        journal=PostgresJournal(postgres, clock),
        leases=PostgresLeases(postgres),
        registry=Registry(postgres),
        originals=(originals := OriginalStore(build_object_store(settings))),
        documents=DocumentStore(postgres, originals, clock),
        connections=ConnectionStore(postgres, clock),
        names=EntityProgress(postgres),
        outbox=Outbox(postgres),
        streams=RedisStreams(redis_source(settings)),
        ledger=ModelLedger(postgres, clock, settings.model),
    )


def _build_memory_store(settings: Settings, embedder: Embedder) -> "Mem0Store | Mem0Cloud":
    from memory.retrieval.mem0_cloud import COOLDOWN_S, Mem0Cloud
    from memory.retrieval.mem0_store import Mem0Store

    set_mem0_folder(settings)
    if settings.mem0_api_key is not None:
        return Mem0Cloud(
            settings.mem0_api_key.get_secret_value(), settings.mem0, settings.clock, COOLDOWN_S * settings.pause_scale
        )
    return Mem0Store(postgres_source(settings), embedder, settings.clock)


async def build_stores(settings: Settings) -> "tuple[Mem0Store | Mem0Cloud, GraphitiGraph, Embedder]":
    """Build the memory store, the graph and the embedder. Of a server's processes, only twin hosts call this."""
    await asyncio.to_thread(import_module, "graph.graphiti_graph")  # so that the twins keep answering
    from graph.graphiti_graph import open_graph
    from memory.encoders.embedding import make_embedder

    configure(settings)
    traffic = RedisTrafficStore(RedisStreams(redis_source(settings)))  # It connects only if it is used.
    embedder = CachingEmbedder(make_embedder(settings, traffic, threads=settings.ray.cpus))
    stores = settings.stores
    memory_store = _build_memory_store(settings, embedder)
    login = (stores.graph_user, stores.graph_password.get_secret_value())
    start_graph = partial(embedded_falkordb.start_or_join, graph_folder(settings))
    place = stores.graph_url or await asyncio.to_thread(start_graph)
    revive = None if stores.graph_url else start_graph
    graph = open_graph(place, embedder, settings.clock, login=login, restart=revive)
    return memory_store, graph, embedder


def build_directory(adapters: Adapters) -> Directory:
    """Build the directory that routes calls to each person's twin."""
    return Directory(adapters.twin_hosts.list_current, adapters.leases.assign_host)
