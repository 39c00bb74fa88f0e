"""A plan is read from the rooms in Postgres, and its lines are facts on FalkorDB and Neo4j."""

from contextlib import suppress
from datetime import datetime, timedelta
from unittest.mock import AsyncMock, Mock, patch

import pytest

from graph.graphiti_graph import GraphitiGraph
from memory.journal.events import PostgresJournal
from memory.postgres import Postgres
from negotiation.shared.journal import RoomSuspended
from parley.errors import RequestError, RetrievalError
from parley.rooms.submissions import CloseRequested, Reopened, RoomCancelled
from serving.plan_store import PlanStore
from serving.projection.projector import Projector
from tests.fakes.room_people import OPENED_AT, RoomHarness, ScriptedTwin, make_config, make_list
from tests.unit.actors.world import ManualClock

ON_FALKORDB = pytest.mark.parametrize("graph", ["falkordb"], indirect=True)
PEOPLE = ("ana", "ben")


class Trip:
    """A project whose polls run in memory, a day apart, and are copied to Postgres."""

    def __init__(self, postgres: Postgres, graph: GraphitiGraph) -> None:
        self.clock = ManualClock(OPENED_AT)
        self.journal = PostgresJournal(postgres, self.clock)
        self.graph = graph
        self.rooms = dict[str, RoomHarness]()
        registry = AsyncMock(get_project=AsyncMock(return_value=Mock(members=PEOPLE)))
        self.plans = PlanStore(self.journal, registry, self.clock, graph)
        self.projector = Projector(Mock(journal=self.journal, graph=graph, plans=self.plans))

    def open(self, id: str, question: str, *options: str, **request: object) -> None:
        asked = {"project": "trip", "question": question, "lists": [make_list("Choice", *options, "other")]}
        self.rooms[id] = RoomHarness(make_config(PEOPLE, asked | request, room=id), self.clock)

    async def run(self, id: str, favourite: str = "") -> datetime:
        """Count a room, and return a time after that."""
        with suppress(RoomSuspended):  # a draft
            await self.rooms[id].room(*(ScriptedTwin(person, {favourite: 5, "other": 1}) for person in PEOPLE)).run()
        await self.store(id)
        return self.clock.advance(timedelta(days=1)) - timedelta(hours=1)

    async def store(self, id: str) -> None:
        await self.journal.append(await self.rooms[id].events(), "t")

    async def decide(self, id: str, question: str, answer: str, ends: str = "") -> datetime:
        """Adopt an answer, which `ends` the lines of the room with that ID."""
        lines = (await self.plans.load("trip")).lines.values()
        self.open(id, question, answer, wait_for_people=bool(ends), ends=[x.id for x in lines if x.room_id == ends])
        at = await self.run(id, answer)
        if ends:
            await self.rooms[id].submit(CloseRequested())
            at = await self.run(id, answer)
        return at

    async def project(self) -> None:
        await self.projector.repair_project("trip", {})

    async def list_holding(self, as_of: datetime | None = None) -> list[str]:
        plan = await self.plans.load("trip", as_of)
        return [line.text for decision in plan.decisions for line in decision.holding]

    async def list_facts(self, at: datetime) -> list[str]:
        return [fact.text for fact in await self.graph.list_facts("project-trip", at)]

    async def rank(self, topic: str, as_of: datetime | None = None) -> list[str]:
        ranked = await self.plans.rank("trip", await self.plans.load("trip", as_of), topic)
        return [decision.room_id for decision in ranked]


@pytest.fixture
async def trip(postgres: Postgres, graph: GraphitiGraph) -> Trip:
    await postgres.run(lambda connection: connection.execute("TRUNCATE stream CASCADE"))
    return Trip(postgres, graph)


async def test_a_fact_ends_with_its_line_and_holds_again_if_that_is_cancelled(trip: Trip) -> None:
    first = await trip.decide("a", "City?", "Lisbon")
    await trip.project()
    second = await trip.decide("b", "Elsewhere?", "Porto", ends="a")
    await trip.project()
    assert (await trip.list_facts(first), await trip.list_holding(first)) == (["City? Lisbon"], ["Lisbon"])
    assert (await trip.list_facts(second), await trip.list_holding()) == (["Elsewhere? Porto"], ["Porto"])
    assert await trip.plans.compare_graph("trip") == ([], [])

    await trip.rooms["b"].submit(RoomCancelled())
    third = await trip.run("b")
    await trip.project()
    assert (await trip.list_facts(third), await trip.list_holding()) == (["City? Lisbon"], ["Lisbon"])
    assert await trip.list_holding(second) == ["Porto"]


@ON_FALKORDB
async def test_a_reopened_room_keeps_its_lines_until_it_closes_again(trip: Trip) -> None:
    trip.open("a", "City?", "Lisbon", "Porto")
    first = await trip.run("a", "Lisbon")
    await trip.project()
    await trip.rooms["a"].submit(Reopened())
    await trip.store("a")
    [(_, _, summary, *_)] = await trip.journal.read_summaries(["room/a"])
    assert summary is None, "it lacks the reopening"
    assert await trip.list_holding() == ["Lisbon"]

    second = await trip.run("a", "Porto")
    await trip.project()
    assert await trip.list_holding() == ["Porto"]
    assert [await trip.list_facts(at) for at in (first, second)] == [["City? Lisbon"], ["City? Porto"]]


@ON_FALKORDB
async def test_an_erased_project_has_no_facts(trip: Trip) -> None:
    at = await trip.decide("a", "City?", "Lisbon")
    await trip.project()
    with patch.object(trip.plans.registry, "get_project", side_effect=RequestError("There is no such project.", 404)):
        await trip.project()
    assert await trip.list_facts(at) == []


@ON_FALKORDB
async def test_only_what_has_been_adopted_is_in_the_plan(trip: Trip) -> None:
    for id, request in {"draft": {"confirm": True}, "open": {}, "cancelled": {}}.items():
        trip.open(id, "City?", "Lisbon", wait_for_people=True, **request)
        await trip.run(id, "Lisbon")
    await trip.rooms["cancelled"].submit(RoomCancelled())
    await trip.run("cancelled")
    assert (await trip.plans.load("trip")).decisions == ()


@ON_FALKORDB
async def test_a_long_plan_is_searched_and_its_newest_decisions_need_no_graph(trip: Trip) -> None:
    for number in range(7):
        await trip.decide(f"r{number}", f"Do we build feature{number}x?", f"answer{number}x")
    with patch.object(trip.graph, "search", side_effect=AssertionError("A small plan is not searched.")):
        assert await trip.rank("feature1x") == [f"r{number}" for number in range(6, -1, -1)]

    for number in range(7, 12):
        before = await trip.decide(f"r{number}", f"Do we build feature{number}x?", f"answer{number}x")
    await trip.project()
    await trip.decide("lagging", "And the logo?", "green", ends="r2")

    ranked = await trip.rank("answer1x")
    assert (ranked[0], len(ranked)) == ("r1", 12)
    assert {"lagging", "r11", "r10"} <= set(ranked[:7])
    with patch.object(trip.graph, "search", side_effect=RetrievalError("The graph is down.")):
        assert (await trip.rank("answer1x"))[:3] == ["lagging", "r11", "r10"]

    await trip.project()
    assert (await trip.rank("answer2x"))[0] == "lagging"
    assert (await trip.rank("answer2x", before))[0] == "r2"
