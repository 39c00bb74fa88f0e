"""Builds the twins of a host actor.

A twin's chat tools call the services, and the services call twins. So this module lies above the services, and the
layers below only name `open_twin_factory` as the entry point of a host.
"""

import asyncio
from copy import replace
from dataclasses import dataclass
from functools import partial
from importlib import import_module
from typing import Any

from actors.chatting.workspace import Workspace
from actors.hosting.dependencies import Principal, TwinDependencies
from actors.hosting.host import HostedTwin
from actors.hosting.local_stores import LocalStores
from actors.hosting.remote import Invocation
from actors.hosting.twin_actor import TwinInActor
from actors.twin import Twin
from memory.journal.leases import PostgresSnapshots
from memory.journal.text_queue import TextQueue
from memory.metrics import MetricsStore
from memory.notifications.inbox import InboxStore
from negotiation.questions.advice import AdviceReader
from negotiation.rooms import Rooms
from parley.errors import Fenced
from parley.llm.cause import end_llm_time_on
from parley.ports import Leases
from parley.settings import Settings
from parley.system.concurrency import AsyncLazy
from serving.composition import Adapters, open_adapters
from serving.runtime.request_counter import RETRIEVAL, RequestCounter
from serving.twins.actor import build_local_dependencies, connect_to_host
from serving.workers.periodic import schedule_values


async def open_twin_factory(settings: Settings, stores: LocalStores) -> HostedTwinFactory:
    """Connect to Postgres and Redis and build the twin factory, inside the host actor that owns `stores`.

    Raises:
        SyncError: Postgres is unavailable.
        ServerFailed: An embedded server did not start.
    """
    adapters = replace(await open_adapters(settings), local_stores=stores)
    await adapters.llm.refresh()  # An LLM that was connected on the page is there from the start.
    return HostedTwinFactory(stores.host, adapters)


class HostedTwinFactory:
    """Loads the twins of one host actor. Implements `TwinFactory`.

    A twin that is its own actor reaches the attributes by their names: see `twin_actor`.

    Attributes:
        host: The host actor's name.
        workspace: What the chat tools work on, once `open_workspace` has been called.
        shared: The dependencies that all of the host's twins share.
    """

    def __init__(self, host: str, adapters: Adapters) -> None:
        self.host = host
        self.adapters = adapters
        self.workspace: Workspace | None = None
        self.shared = _build_twin_dependencies(adapters)
        self._llm_settings = adapters.llm.settings

    async def refresh(self) -> bool:
        """Rebuild the shared dependencies if the server's LLM has changed, and return whether it has."""
        llm = self.adapters.llm
        await llm.refresh()
        if llm.settings is self._llm_settings:
            return False

        self.shared = _build_twin_dependencies(self.adapters)
        self._llm_settings = llm.settings
        return True

    async def activate(self, person: str) -> HostedTwin:
        """Load a person's twin and acquire its lease.

        Raises:
            RequestError: The person does not exist (404).
            Fenced: The twin is assigned to another host.
        """
        details = await self.adapters.registry.get_person(person)
        principal = Principal(details.uid, details.name, details.aliases, details.timezone)

        leases = self.adapters.leases
        hosts = await self.adapters.twin_hosts.list_current()
        assigned_host = await leases.assign_host(person, list(hosts))
        if assigned_host != self.host:
            raise Fenced(f"{person}'s twin lives in another host")

        if self.adapters.settings.has_twin_actors:
            connect = partial(connect_to_host, self._llm_settings, self.host)
            return await TwinInActor.start(principal, self.host, connect, leases)

        twin = await Twin(principal, self.shared).activate(self.host)
        return _TwinInHost(twin, leases)

    async def open_workspace(self) -> None:
        """Open the chat tools' workspace and keep it in `workspace`, where a twin's own actor can call it."""
        self.workspace = await self.shared.open_workspace()


@dataclass(frozen=True)
class _TwinInHost:
    """A twin that runs in its host's process. Implements `HostedTwin`."""

    twin: Twin
    leases: Leases

    @property
    def size_mb(self) -> float:
        """An estimate of the memory that it takes."""
        return self.twin.memory.estimate_size_mb()

    async def run(self, invocation: Invocation, caller_left: asyncio.Event) -> Any:
        """Call a method of the twin. Its time for LLM requests ends once `caller_left` is set."""
        with end_llm_time_on(caller_left):
            return await invocation.run(self.twin)

    async def release(self) -> None:
        """Give up the twin's lease."""
        await self.leases.release(self.twin.memory.fence)


def _build_twin_dependencies(adapters: Adapters) -> TwinDependencies:
    """Connect a twin's ports to this process's adapters, and its language jobs to the current LLM."""
    stores = adapters.stores
    return TwinDependencies(
        journal=adapters.journal,
        leases=adapters.leases,
        snapshots=PostgresSnapshots(adapters.postgres),
        memory_store=stores.memory_store,
        index=adapters.index,
        graph=stores.graph,
        embedder=stores.embedder,
        people=adapters.registry,
        rooms=Rooms(adapters.journal, adapters.clock),
        publish=adapters.streams.publish,
        request_reader=AdviceReader(adapters.parser),
        find_decisions=adapters.plans.find_for_chat,
        check_imports=adapters.documents.check_imports,
        is_importing=adapters.documents.has_unfinished_import,
        has_unread_digest=InboxStore(adapters.postgres).has_unread_digest,
        queue_messages=lambda person, ids: TextQueue(adapters.postgres, person).add_messages(ids),
        open_workspace=AsyncLazy(partial(_open_workspace, adapters)),
        schedule_consolidation=lambda person: TextQueue(adapters.postgres, person).schedule(),
        schedule_values=partial(schedule_values, adapters),
        count_retrieval=partial(_count_retrieval, RequestCounter(), MetricsStore(adapters.postgres)),
        **build_local_dependencies(adapters.settings, adapters.model, stores.embedder),
    )


async def _count_retrieval(counter: RequestCounter, store: MetricsStore, seconds: float) -> None:
    """Add a retrieval time to the server's histogram. Those that arrive during a write share the next one."""
    counter.count(RETRIEVAL, seconds)
    await counter.flush(store)


async def _open_workspace(adapters: Adapters) -> Workspace:
    """Build the workspace through which a twin's chat tools call operations.

    The operations are imported only now, and in a thread, so that a twin host starts fast and keeps answering.
    """
    await asyncio.to_thread(import_module, "serving.twins.chat_workspace")
    from serving.twins.chat_workspace import ChatWorkspace

    return ChatWorkspace(adapters)
