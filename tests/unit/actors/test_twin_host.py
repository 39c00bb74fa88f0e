"""Waking, evicting and locating twins in their hosts."""

import asyncio
from dataclasses import dataclass, field
from queue import SimpleQueue
from typing import Any
from unittest.mock import AsyncMock

import pytest

from actors.hosting.directory import Directory
from actors.hosting.host import TwinHost
from actors.hosting.remote import Invocation
from actors.hosting.runtime import LocalActor
from parley.errors import Fenced, LlmUnavailable, RequestError
from parley.llm.cause import end_llm_time_on, limit_llm_time
from parley.llm.job import Job
from parley.settings import Settings


@dataclass
class FakeTwin:
    person: str
    host: str
    released: asyncio.Queue[str]
    size_mb: float = 1

    async def run(self, invocation: Invocation, caller_left: asyncio.Event) -> Any:
        with end_llm_time_on(caller_left):
            return await invocation.run(self)

    async def release(self) -> None:
        self.released.put_nowait(self.person)

    async def where(self, after: asyncio.Event | None = None) -> str:
        if after:
            await after.wait()
        return self.host

    async def grow(self, size_mb: float) -> None:
        self.size_mb = size_mb

    async def vote(self, steps: SimpleQueue[str]) -> None:
        async def queue_for_ever(_: object) -> None:
            steps.put("queued")
            await asyncio.Future()

        with pytest.raises(LlmUnavailable):
            await Job("match", llm=queue_for_ever).run(AsyncMock())
        steps.put("finished")

    async def fenced(self) -> None:
        raise Fenced("a newer one is active")


@dataclass
class Factory:
    name: str = "a"
    places: dict[str, str] = field(default_factory=dict)
    activated: list[str] = field(default_factory=list)
    released: asyncio.Queue[str] = field(default_factory=asyncio.Queue)
    has_changed: bool = False

    async def refresh(self) -> bool:
        has_changed = self.has_changed
        self.has_changed = False
        return has_changed

    def host(self, **ray: float) -> TwinHost:
        async def opened(*_: object) -> Any:
            return self

        return TwinHost(Settings.model_validate({"ray": ray}), self.name, opened, AsyncMock())

    async def activate(self, person: str) -> FakeTwin:
        await asyncio.sleep(0)
        if person == "nobody":
            raise RequestError("There is no such person.", 404, "Create them.")
        if self.places.get(person, self.name) != self.name:
            raise Fenced("it lives elsewhere")
        self.activated.append(person)
        return FakeTwin(person, self.name, self.released)


async def test_concurrent_calls_wake_a_twin_once() -> None:
    host = (factory := Factory()).host()
    await asyncio.gather(*(host.ask("ana", Invocation.of(FakeTwin.where)) for _ in range(5)))
    assert factory.activated == ["ana"]


async def test_full_host_evicts_the_least_recently_used_idle_twin() -> None:
    host = (factory := Factory()).host(twins_per_actor=3)
    done = asyncio.Event()
    working = asyncio.create_task(host.ask("ana", Invocation.of(FakeTwin.where, after=done)))
    for person in ("ben", "cleo", "ben", "dev"):
        await host.ask(person, Invocation.of(FakeTwin.where))
    assert (await factory.released.get(), await host.count_active()) == ("cleo", 3)
    done.set()
    await working


async def test_a_host_with_the_memory_keeps_the_twins_of_a_lost_node_awake() -> None:
    host = Factory().host(twin_memory_mb=2000)
    for number in range(2000):
        await host.ask(f"person{number}", Invocation.of(FakeTwin.where))
    assert await host.count_active() == 2000


async def test_a_large_twin_evicts_as_many_idle_ones_as_it_needs() -> None:
    host = (factory := Factory()).host(twin_memory_mb=4)
    for person in ("ana", "ben", "cleo", "dev", "ana"):
        await host.ask(person, Invocation.of(FakeTwin.where))
    assert await host.count_active() == 4

    await host.ask("dev", Invocation.of(FakeTwin.grow, 3))
    assert await host.count_active() == 2
    assert [await factory.released.get(), await factory.released.get()] == ["ben", "cleo"]


async def test_a_twin_above_the_limit_stays_until_another_is_called() -> None:
    host = (factory := Factory()).host(twin_memory_mb=4)
    await host.ask("ana", Invocation.of(FakeTwin.grow, 5))
    for person in ("ana", "ben", "ana"):
        await host.ask(person, Invocation.of(FakeTwin.where))
    assert factory.activated == ["ana", "ben", "ana"]


@pytest.mark.parametrize(("person", "error"), [("ana", Fenced), ("nobody", RequestError)])
async def test_fenced_or_unknown_twin_takes_no_slot(person: str, error: type[Exception]) -> None:
    host = Factory().host()
    await host.ask("ben", Invocation.of(FakeTwin.where))
    with pytest.raises(error):
        await host.ask(person, Invocation.of(FakeTwin.fenced))
    assert await host.count_active() == 1


async def test_directory_finds_a_moved_twin() -> None:
    places = {"ana": "a"}

    async def place(person: str, _: object) -> str:
        return places[person]

    hosts = {name: LocalActor(Factory(name, places).host()) for name in "ab"}
    list_hosts = AsyncMock(return_value=hosts)
    one = Directory(list_hosts, place)
    other = Directory(list_hosts, place)
    assert await one.call("ana", FakeTwin.where) == "a"
    await other.sleep("ana")
    places["ana"] = "b"
    assert (await one.call("ana", FakeTwin.where), await one.count_active()) == ("b", 1)


async def test_a_new_llm_reloads_each_twin_once_it_is_idle() -> None:
    host = (factory := Factory()).host()
    done = asyncio.Event()
    working = asyncio.create_task(host.ask("ana", Invocation.of(FakeTwin.where, after=done)))
    while "ana" not in factory.activated:
        await host.ask("ben", Invocation.of(FakeTwin.where))
        await asyncio.sleep(0)
    factory.has_changed = True
    await host.ask("ben", Invocation.of(FakeTwin.where))
    assert (await factory.released.get(), factory.activated.count("ben"), await host.count_active()) == ("ben", 2, 2)
    done.set()
    await working
    assert await factory.released.get() == "ana"


async def test_a_cancelled_room_takes_its_twins_out_of_the_llm_queue() -> None:
    directory = Directory(AsyncMock(return_value={"a": LocalActor(Factory().host())}), AsyncMock(return_value="a"))
    steps = SimpleQueue[str]()
    with limit_llm_time(3600):
        voting = asyncio.create_task(directory.call("ana", FakeTwin.vote, steps))
    assert await asyncio.to_thread(steps.get, timeout=60) == "queued"
    voting.cancel()
    assert await asyncio.to_thread(steps.get, timeout=60) == "finished"


async def test_a_call_that_was_abandoned_on_its_way_never_asks_the_llm() -> None:
    host = Factory().host()
    steps = SimpleQueue[str]()
    invocation = Invocation.of(FakeTwin.vote, steps)
    await host.abandon(invocation.id)
    await asyncio.wait_for(host.ask("ana", invocation), 60)
    assert steps.get_nowait() == "finished"
