"""The composition root: builds the adapters that the server's processes use.

Ingestion is wired in `ingestion_composition`, so that twin and room hosts start without importing the file parsers.
"""

import asyncio
from dataclasses import dataclass
from functools import cached_property, partial
from importlib import import_module
from typing import TYPE_CHECKING

from actors.chat.job import build_answerer
from actors.chat.workspace import Workspace
from actors.dependencies import Principal, TwinDependencies
from actors.directory import Directory, get_twin_hosts, list_host_names
from actors.matching.job import build_matcher
from actors.moves.job import build_policy
from actors.stores_host import Stores
from actors.tracing import start_tracing
from actors.twin import Twin
from graph import embedded_falkordb
from ingestion.extraction.job import build_extractor
from memory.encoders.caching import CachingEmbedder
from memory.feedback import FeedbackStore
from memory.files.bucket import S3Store
from memory.files.folder import FolderStore
from memory.files.originals import ObjectStore, OriginalStore, iter_originals
from memory.journal.connections import ConnectionStore
from memory.journal.documents import DocumentStore
from memory.journal.entity_progress import EntityProgress
from memory.journal.events import PostgresJournal
from memory.journal.leases import PostgresLeases
from memory.journal.outbox import Outbox
from memory.journal.registry import Registry
from memory.journal.snapshots import PostgresSnapshots
from memory.model_abilities import ModelAbilities
from memory.model_ledger import ModelLedger
from memory.postgres import Postgres
from memory.streams import RedisStreams
from negotiation.voting.registry import load_server_rules
from parley.errors import Fenced
from parley.liveness import AsyncLazy
from parley.llm.gate import GatedModel
from parley.llm.metered import CachedModel
from parley.log import configure
from parley.ports import ChatModel, Clock, Embedder
from parley.settings import Settings
from parley.text.caches import start_cache_sweeper
from serving.llm_connection import ActiveLlm
from serving.runtime.embedded_servers import graph_folder, postgres_source

if TYPE_CHECKING:  # These imports take about 5 s, and only the store host needs them.
    from graph.graphiti_graph import GraphitiGraph
    from memory.retrieval.mem0_cloud import Mem0Cloud
    from memory.retrieval.mem0_recall import Mem0Recall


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

    @cached_property
    def llm(self) -> ActiveLlm:
        """The LLM in use, which can change while the server runs."""
        return ActiveLlm(self.settings, self.postgres)

    @property
    def abilities(self) -> ModelAbilities:
        """The stored results of the LLM's ability tests."""
        return ModelAbilities(self.postgres, self.llm.settings)

    @property
    def model(self) -> ChatModel | None:
        """The model to pass to `Job.run`, or None offline."""
        model = self.llm.model
        if model is None:
            return None
        return GatedModel(model, CachedModel(model, self.ledger, self.llm.settings.model.name), self.abilities.load)

    async def close(self) -> None:
        """Close the connections to Redis and Postgres."""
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
        folder, bucket = FolderStore(settings.folder / "originals"), S3Store(settings.s3)
        for key, data in iter_originals(folder):
            bucket.put(key, data)
            folder.delete(key)


async def open_adapters(settings: Settings, connections: int | None = None) -> Adapters:
    """Connect this process to the stores, using embedded servers where no URL is configured.

    Args:
        connections: Maximum size of the Postgres pool. None uses the configured size.

    Raises:
        SyncError: Postgres is unavailable.
        ServerFailed: An embedded server did not start.
    """
    configure(settings)
    start_tracing(settings)
    start_cache_sweeper()
    load_server_rules(settings.room.voting_rules)
    stores, clock = settings.stores, settings.clock
    postgres = await Postgres(postgres_source(settings), connections=connections or stores.connections).open()
    redis = stores.redis_url or partial(embedded_falkordb.start_or_join, graph_folder(settings))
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
        streams=RedisStreams(redis),
        ledger=ModelLedger(postgres, clock),
    )


def _build_memory_store(settings: Settings, embedder: Embedder) -> "Mem0Recall | Mem0Cloud":
    from memory.encoders.embedding import QuantisedEmbedder
    from memory.retrieval.mem0_cloud import Mem0Cloud
    from memory.retrieval.mem0_recall import Mem0Recall

    if settings.mem0_api_key is not None:
        return Mem0Cloud(settings.mem0_api_key.get_secret_value(), settings.mem0, settings.clock)
    faster = None if settings.embedding.base_url else QuantisedEmbedder(threads=settings.ray.cpus)
    return Mem0Recall(postgres_source(settings), embedder, settings.clock, window_embedder=faster)


async def build_stores(settings: Settings) -> "tuple[Mem0Recall | Mem0Cloud, GraphitiGraph, Embedder]":
    """Build the memory store, the graph and the embedder. Only the store host calls this."""
    from graph.graphiti_graph import open_graph
    from memory.encoders.embedding import make_embedder

    configure(settings)
    embedder, stores = CachingEmbedder(make_embedder(settings, threads=settings.ray.cpus)), settings.stores
    recall = _build_memory_store(settings, embedder)
    login = (stores.graph_user, stores.graph_password.get_secret_value())
    start_graph = partial(embedded_falkordb.start_or_join, graph_folder(settings))
    place = stores.graph_url or await asyncio.to_thread(start_graph)
    revive = None if stores.graph_url else start_graph
    graph = open_graph(place, embedder, settings.clock, login=login, restart=revive)
    return recall, graph, embedder


class HostedTwinFactory:
    """Loads and releases the twins of the host actor named `host`. Implements `TwinFactory`."""

    def __init__(self, host: str, adapters: Adapters) -> None:
        self.host, self.adapters = host, adapters
        self.shared, self._llm_settings = _build_twin_dependencies(adapters), adapters.llm.settings

    async def refresh(self) -> bool:
        """Follow a change of the LLM, and return whether there was one."""
        llm = self.adapters.llm
        await llm.refresh()
        if llm.settings is self._llm_settings:
            return False
        self.shared, self._llm_settings = _build_twin_dependencies(self.adapters), llm.settings
        return True

    async def wake(self, person: str) -> Twin:
        """Load a person's twin and acquire its lease.

        Raises:
            RequestError: The person does not exist (404).
            Fenced: The twin is assigned to another host.
        """
        known = await self.adapters.registry.get_person(person)
        if await self.adapters.leases.assign_host(person, list_host_names(self.adapters.settings)) != self.host:
            raise Fenced(f"{person}'s twin lives in another host")
        return await Twin(Principal(known.uid, known.name, known.aliases, known.timezone), self.shared).wake(self.host)

    async def release(self, twin: Twin) -> None:
        """Release the twin's lease, so that another host can load it."""
        await self.adapters.leases.release(twin.fence)


async def open_twin_factory(settings: Settings, host: str) -> HostedTwinFactory:
    """Connect to the stores and build the twin factory, inside the host actor named `host`.

    Raises:
        SyncError: Postgres is unavailable.
        ServerFailed: An embedded server did not start.
    """
    return HostedTwinFactory(host, await open_adapters(settings))


def _build_twin_dependencies(adapters: Adapters) -> TwinDependencies:
    settings = adapters.settings
    stores = Stores(settings, build_stores)
    return TwinDependencies(
        journal=adapters.journal,
        leases=adapters.leases,
        snapshots=PostgresSnapshots(adapters.postgres),
        recall=stores.recall,
        graph=stores.graph,
        embedder=stores.embedder,
        people=adapters.registry,
        clock=adapters.clock,
        publish=adapters.streams.publish,
        extractor=build_extractor(adapters.model),
        matcher=build_matcher(adapters.model, stores.embedder),
        is_importing=adapters.documents.has_unfinished_import,
        shared_votes=FeedbackStore(adapters.postgres).list_shared_votes,
        model=adapters.model,
        move_policy=build_policy(adapters.model),
        answerer=build_answerer(adapters.model, stores.embedder, settings.model.evidence_tokens),
        open_workspace=AsyncLazy(partial(_open_workspace, adapters)),
        match_timeout_s=settings.room.answer_s * 2 / 3,
    )


async def _open_workspace(adapters: Adapters) -> Workspace:
    """Import the API's code on first use and in a thread, so that a twin host starts fast and keeps answering."""
    await asyncio.to_thread(import_module, "serving.chat_workspace")
    from serving.chat_workspace import ChatWorkspace

    return ChatWorkspace(adapters)


def build_directory(adapters: Adapters) -> Directory:
    """Build the directory that routes calls to each person's twin."""
    return Directory(get_twin_hosts(adapters.settings, open_twin_factory), adapters.leases.assign_host)
