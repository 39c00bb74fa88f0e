"""Twins, the ingestion pipeline and the projector in one process, on real stores."""

import logging
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from copy import replace
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from unittest.mock import patch

from actors.hosting.dependencies import Principal, TwinDependencies
from actors.twin import Twin
from graph.graphiti_graph import GraphitiGraph
from ingestion.events.chat import ChatTurnInput, build_message_event
from ingestion.pipeline import IngestionPipeline
from ingestion.reading.queue import QueueReader
from memory.journal.leases import PostgresSnapshots
from memory.journal.uploads import FileKey, FileRecord, NewFile, NewUpload
from memory.retrieval.mem0_store import Mem0Store
from negotiation.rooms import Rooms
from offline import fallback
from parley.identity import new_transaction
from parley.journal import StoredEvent
from parley.people import Person as Registered
from parley.people import Project
from parley.ports import Embedder, FactGraph, MemoryStore
from parley.profile.extraction import Author
from parley.settings import Settings, StoreSettings
from serving.composition import Adapters, build_stores, open_adapters
from serving.projection.projector import Projector, ProjectorDependencies
from serving.stores.plan_store import PlanStore
from serving.workers.ingestion_composition import build_ingestion_stores
from tests.encoders import RememberingEmbedder

NOW = "2026-06-01T09:00:00+00:00"


@dataclass
class TwinHarness:
    """Drives twins on real stores. The projector delivers events to those in `twins`."""

    adapters: Adapters
    memory_store: MemoryStore
    graph: FactGraph
    embedder: Embedder
    twins: dict[str, Twin] = field(default_factory=dict[str, Twin])

    def build_dependencies(self, **overrides: Any) -> TwinDependencies:
        """Build a twin's dependencies.

        Args:
            **overrides: Dependencies to replace, by field name.
        """
        adapters = self.adapters

        async def discard(*_: str) -> None:
            pass

        dependencies = TwinDependencies(
            journal=adapters.journal,
            leases=adapters.leases,
            snapshots=PostgresSnapshots(adapters.postgres),
            memory_store=self.memory_store,
            index=adapters.index,
            graph=self.graph,
            embedder=self.embedder,
            people=adapters.registry,
            rooms=Rooms(adapters.journal, adapters.clock),
            clock=adapters.clock,
            publish=discard,
            extractor=fallback.build_extractor(),
            matcher=fallback.build_matcher(),
            jobs=fallback.build_twin_jobs(),
            answerer=fallback.build_answerer(self.embedder),
        )
        return replace(dependencies, **overrides)

    async def person(self, uid: str) -> str:
        await self.adapters.registry.put_person(
            Registered(uid=uid, name=uid.title(), timezone="UTC"), new_transaction()
        )
        return uid

    async def project(self, id: str, *members: str) -> str:
        await self.adapters.registry.put_project(Project(id=id, title=id, members=members), new_transaction())
        return id

    async def activate(self, uid: str, **overrides: object) -> Twin:
        """Activate a new instance of the person's twin and register it with the projector."""
        self.twins[uid] = await Twin(
            Principal(uid, uid.title(), (), "UTC"), self.build_dependencies(**overrides)
        ).activate("test")
        return self.twins[uid]

    async def upload(
        self, uid: str, name: str, content: str | bytes, project: str | None = None, own: bool | None = None
    ) -> FileRecord:
        """Import a file and read it without an LLM, without projecting it, and return its status."""
        data = content.encode() if isinstance(content, str) else content
        file = NewFile(name=name, media_type="text/markdown", data=data, own=own)
        upload = await self.adapters.documents.create_upload(NewUpload(uid, project, [file], new_transaction()))
        assert not (
            await IngestionPipeline(build_ingestion_stores(self.adapters)).import_file(FileKey(upload=upload, place=0))
        ).again
        await self.read_offline(uid)
        return (await self.adapters.documents.get_upload(upload)).files[0]

    async def read_offline(self, uid: str) -> None:
        """Read a person's queued files without an LLM."""
        twin = Twin(Principal(uid, uid.title(), (), "UTC"), self.build_dependencies())  # It only reads: no lease.
        reader = QueueReader(build_ingestion_stores(self.adapters), uid, fallback.build_extractor())
        while await reader.read_files(twin.memory):
            pass

    async def say(
        self, uid: str, text: str, session: str, message: str, sender: str | None = None
    ) -> list[StoredEvent]:
        """Journal a chat message as the API does."""
        last = await self.adapters.journal.read_turns(uid, session, 1)
        turn = ChatTurnInput(
            person=Author(uid=uid, name=uid.title(), aliases=()),
            role="guest" if sender else "person",
            sender=sender or uid,
            session_id=session,
            message_id=message,
            turn=last[-1].event.turn + 1 if last else 1,
            content=text,
            said_at=self.adapters.clock.now(),
        )
        return await self.adapters.journal.append([build_message_event(turn)], new_transaction())

    @property
    def plans(self) -> PlanStore:
        return PlanStore(self.adapters.journal, self.adapters.clock, self.graph)

    def projector(self) -> Projector:
        adapters = self.adapters
        return Projector(
            ProjectorDependencies(
                outbox=adapters.outbox,
                journal=adapters.journal,
                registry=adapters.registry,
                documents=adapters.documents,
                leases=adapters.leases,
                graph=self.graph,
                plans=self.plans,
                observer=lambda uid: self.twins[uid].memory,
            )
        )

    async def project_everything(self) -> None:
        """Run the projector until the outbox is empty."""
        adapters = self.adapters
        projector = self.projector()
        while (await adapters.outbox.measure_lag()).rows:
            assert await projector.step(), (await adapters.outbox.measure_lag()).last_error


@asynccontextmanager
async def open_harness(folder: Path, postgres: str, falkordb: str) -> AsyncIterator[TwinHarness]:
    """Open a harness on these servers with `folder` as its state. Log handlers are restored on exit."""
    root = logging.getLogger()
    handlers = list(root.handlers)
    level = root.level
    stores = StoreSettings(postgres_url=postgres, graph_url=falkordb, redis_url=falkordb)
    settings = Settings(state=folder, now=NOW, stores=stores)
    adapters = await open_adapters(settings)
    with patch("memory.encoders.embedding.LocalEmbedder", RememberingEmbedder):  # Erasures empty the usual cache.
        memory_store, graph, embedder = await build_stores(settings)
    assert isinstance(memory_store, Mem0Store)
    assert isinstance(graph, GraphitiGraph)
    try:
        with patch("ingestion.reading.queue._MAX_GATHER_S", 0):  # Each reading would first wait for further files.
            yield TwinHarness(adapters, memory_store, graph, embedder)
    finally:
        await memory_store.close()
        await graph.close()
        await adapters.close()
        for handler in set(root.handlers) - set(handlers):
            handler.close()
        root.handlers[:] = handlers
        root.level = level
