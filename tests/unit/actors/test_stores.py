"""Which twin hosts exist, which of them runs a store call, and at what priority."""

import os
from typing import Any
from unittest.mock import AsyncMock

import pytest

from actors.hosting.host import TwinHost
from actors.hosting.host_pool import TwinHosts, broadcast
from actors.hosting.local_stores import LocalStores
from actors.hosting.remote import Invocation
from actors.hosting.runtime import ActorUnavailable, ActorUnreachable, LocalActor
from actors.hosting.stores import Stores, choose_host
from memory.encoders.priority import low_priority, run_in_thread
from parley.errors import SyncError
from parley.ports import NewMemory
from parley.records import Fact
from parley.settings import Settings


class Store:
    """Each call returns the niceness of the thread that it runs in."""

    async def search(self) -> int:
        return await run_in_thread(lambda: os.nice(0))

    write = put_facts = search


async def test_writes_run_at_a_lower_priority_than_reads() -> None:
    async def build(_: Settings) -> Any:
        return [Store()] * 3

    host = LocalStores(Settings(), "a", build)
    usual = os.nice(0)
    calls = (("memory_store", "write"), ("memory_store", "search"), ("graph", "put_facts"), ("graph", "search"))
    lowered = min(usual + 14, 19)
    assert [await host.invoke(store, Invocation(method, (), {})) for store, method in calls] == [
        lowered,
        usual,
        lowered,
        usual,
    ]

    with low_priority(True):  # as in a consolidation
        assert await host.invoke("memory_store", Invocation("search", (), {})) == lowered


PEOPLE = [f"person-{number}" for number in range(30)]


class TwoHosts:
    """Hosts "a" and "b", whose clients are mocks, and the stores as a twin in "a" and another process see them."""

    def __init__(self) -> None:
        self.clients = {"a": AsyncMock(), "b": AsyncMock()}
        builds = {name: AsyncMock(return_value=[client] * 3) for name, client in self.clients.items()}
        hosts = {name: LocalActor(TwinHost(Settings(), name, AsyncMock(), builds[name])) for name in builds}
        self.outside = Stores(AsyncMock(return_value=hosts))
        self.in_a = Stores(AsyncMock(return_value=hosts), LocalStores(Settings(), "a", builds["a"]))


async def test_a_twin_reads_and_embeds_in_its_own_host() -> None:
    hosts = TwoHosts()
    for person in PEOPLE:
        await hosts.in_a.memory_store.search(person, "tea")
        await hosts.in_a.embedder.embed([person])
    assert [len(client.mock_calls) for client in hosts.clients.values()] == [60, 0]


async def test_all_writes_of_a_partition_meet_in_one_host() -> None:
    hosts = TwoHosts()
    await hosts.in_a.graph.put_facts([Fact.model_construct(group=group) for group in PEOPLE])
    for group in PEOPLE:
        await hosts.outside.graph.retract(group, ["event"])
    for client in hosts.clients.values():
        written = [fact.group for call in client.put_facts.mock_calls for fact in call.args[0]]
        assert written
        assert written == [call.args[0] for call in client.retract.mock_calls]


async def test_a_persons_memories_and_facts_share_an_embedder() -> None:
    hosts = TwoHosts()
    for person in "abcdefgh":
        await hosts.outside.memory_store.write(person, [NewMemory.model_construct()])
        await hosts.outside.graph.put_facts([Fact.model_construct(group=f"person-{person}")])
    for client in hosts.clients.values():
        groups = [call.args[0][0].group for call in client.put_facts.mock_calls]
        assert groups == [f"person-{call.args[0]}" for call in client.write.mock_calls]


async def test_an_erasure_reaches_every_host() -> None:
    hosts = TwoHosts()
    await hosts.outside.embedder.clear()
    await hosts.outside.graph.reconnect()
    for client in hosts.clients.values():
        assert (client.clear.await_count, client.reconnect.await_count) == (1, 1)


def test_a_new_host_moves_no_partition_between_the_others() -> None:
    moved = [person for person in PEOPLE if choose_host(["a", "b"], person) != choose_host(["c", "b", "a"], person)]
    assert {choose_host(["a", "b", "c"], person) for person in moved} == {"c"}


def test_hosts_follow_the_nodes_and_their_cpus(monkeypatch: pytest.MonkeyPatch) -> None:
    nodes = {"head": 2}
    monkeypatch.setattr("actors.hosting.host_pool.list_nodes", lambda: nodes)
    monkeypatch.setattr("actors.hosting.host_pool.place_on_node", lambda node, may_move: {})
    hosts = TwinHosts(Settings.model_validate({"ray": {"address": "auto"}}), AsyncMock(), AsyncMock())
    assert list(hosts.find()) == ["twins/head/0"]
    nodes["large"] = 16
    assert list(hosts.find()) == ["twins/head/0", "twins/large/0", "twins/large/1"]


async def test_only_a_dead_host_is_taken_to_hold_nothing() -> None:
    host = AsyncMock()
    host.call.side_effect = [ActorUnavailable("dead"), ActorUnreachable("connection reset")]
    await broadcast({"a": host}, TwinHost.sleep, "ana")
    with pytest.raises(SyncError):
        await broadcast({"a": host}, TwinHost.sleep, "ana")
