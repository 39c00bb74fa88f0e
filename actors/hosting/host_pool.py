"""Which twin hosts exist: at least one on each live node of the cluster."""

import asyncio
import math
from collections.abc import Awaitable, Callable, Mapping
from functools import partial

from actors.hosting.host import OpenFactory, TwinHost
from actors.hosting.local_stores import BuildStores
from actors.hosting.remote import Method
from actors.hosting.runtime import (
    Actor,
    ActorUnavailable,
    ActorUnreachable,
    ActorUnresponsive,
    get_actor,
    list_nodes,
    place_on_node,
)
from parley.errors import SyncError
from parley.settings import Settings
from parley.system.concurrency import CachedCall

_CPUS_PER_HOST = 8  # A host runs Python on one core, and its embedder on several.
_NODE_LIST_TTL_S = 1.0

type HostsByName = Mapping[str, Actor[TwinHost]]
type ListHosts = Callable[[], Awaitable[HostsByName]]


class TwinHosts:
    """Handles to the twin hosts. A host is started by its first call, and again after it has died.

    On a cluster, a host is named after its node and stays there. So all processes agree on the hosts without
    coordination, a node that joins adds hosts, and the twins of a lost node move to hosts that already run.

    Args:
        open_factory: What each host calls to build its twins.
        build_stores: What each host calls to open its stores.
    """

    def __init__(self, settings: Settings, open_factory: OpenFactory, build_stores: BuildStores) -> None:
        self._settings = settings
        self._open_factory = open_factory
        self._build_stores = build_stores
        self._is_cluster = settings.on_cluster
        self._find_cached = CachedCall(partial(asyncio.to_thread, self.find), _NODE_LIST_TTL_S)

    def start(self) -> None:
        """Start the hosts that are not running. Blocks, but does not wait until they are ready."""
        for host in self.find().values():
            host.send(TwinHost.prepare)

    async def list_current(self) -> HostsByName:
        """Return the hosts as `find` does, without blocking. The result is at most a second old."""
        return await self._find_cached() if self._is_cluster else self.find()

    def find(self) -> HostsByName:
        """Return the hosts by name, such as "twins/local/0". On a cluster, it blocks while Ray lists the nodes."""
        settings = self._settings
        nodes = list_nodes() if self._is_cluster else {"local": settings.ray.cpus}

        hosts: dict[str, Actor[TwinHost]] = {}
        for node, cpus in nodes.items():
            options = place_on_node(node, may_move=False) if self._is_cluster else {}
            for number in range(self._count_hosts(cpus)):
                name = f"twins/{node}/{number}"
                arguments = (settings, name, self._open_factory, self._build_stores)
                hosts[name] = get_actor(settings, name, TwinHost, *arguments, **options)
        return hosts

    def _count_hosts(self, cpus: float) -> int:
        """Return how many hosts a node with this many CPUs gets. Without Ray, there is one."""
        if not self._settings.on_ray:
            return 1
        return max(1, math.ceil(cpus / _CPUS_PER_HOST))


async def broadcast[**P](
    hosts: HostsByName, method: Method[TwinHost, P, object], /, *args: P.args, **kwargs: P.kwargs
) -> None:
    """Call a method that drops something from memory on every host. A dead host holds nothing, and is skipped.

    Raises:
        SyncError: A host hangs or cannot be reached, and may still hold it.
    """
    for name, host in hosts.items():
        try:
            await host.call(method, *args, **kwargs)
        except (ActorUnresponsive, ActorUnreachable) as error:
            raise SyncError(f"{name} does not respond: {error}", retryable=True) from error
        except ActorUnavailable:
            continue
