"""Builds the twins of a host actor.

A twin's chat tools call the services, and the services call twins. So this module lies above the services, and the
layers below only name `open_twin_factory` as the entry point of a host.
"""

import asyncio
from dataclasses import replace
from functools import partial
from importlib import import_module

from actors.chat.job import build_answerer
from actors.chat.workspace import Workspace
from actors.dependencies import Principal, TwinDependencies
from actors.local_stores import LocalStores
from actors.matching.job import build_matcher
from actors.twin import Twin
from ingestion.extraction.job import build_extractor
from memory.journal.leases import PostgresSnapshots
from memory.text_queue.store import TextQueue
from parley.errors import Fenced
from parley.liveness import AsyncLazy
from parley.settings import Settings
from serving.composition import Adapters, open_adapters
from serving.workers.values import schedule_values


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

    async def activate(self, person: str) -> Twin:
        """Load a person's twin and acquire its lease.

        Raises:
            RequestError: The person does not exist (404).
            Fenced: The twin is assigned to another host.
        """
        known = await self.adapters.registry.get_person(person)
        hosts = await self.adapters.twin_hosts.list_current()
        if await self.adapters.leases.assign_host(person, list(hosts)) != self.host:
            raise Fenced(f"{person}'s twin lives in another host")
        principal = Principal(known.uid, known.name, known.aliases, known.timezone)
        return await Twin(principal, self.shared).activate(self.host)

    async def release(self, twin: Twin) -> None:
        """Release the twin's lease, so that another host can load it."""
        await self.adapters.leases.release(twin.memory.fence)


async def open_twin_factory(settings: Settings, stores: LocalStores) -> HostedTwinFactory:
    """Connect to Postgres and Redis and build the twin factory, inside the host actor that owns `stores`.

    Raises:
        SyncError: Postgres is unavailable.
        ServerFailed: An embedded server did not start.
    """
    adapters = replace(await open_adapters(settings), local_stores=stores)
    return HostedTwinFactory(stores.host, adapters)


def _build_twin_dependencies(adapters: Adapters) -> TwinDependencies:
    settings = adapters.settings
    stores = adapters.stores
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
        matcher=build_matcher(adapters.model),
        default_mode="speak_for_me" if settings.auth.issuer is None else "show_me_first",
        find_decisions=adapters.decisions.find_for_chat,
        is_importing=adapters.documents.has_unfinished_import,
        queue_messages=lambda person, ids: TextQueue(adapters.postgres, person).add_messages(ids),
        schedule_values=partial(schedule_values, adapters),
        model=adapters.model,
        answerer=build_answerer(adapters.model, stores.embedder, settings.model.evidence_tokens),
        open_workspace=AsyncLazy(partial(_open_workspace, adapters)),
    )


async def _open_workspace(adapters: Adapters) -> Workspace:
    """Import the services on first use and in a thread, so that a twin host starts fast and keeps answering."""
    await asyncio.to_thread(import_module, "serving.chat_workspace")
    from serving.chat_workspace import ChatWorkspace

    return ChatWorkspace(adapters)
