"""A plan is read from its ledger in Postgres, and its lines are facts on FalkorDB and Neo4j."""

import asyncio
from datetime import datetime, timedelta
from unittest.mock import Mock, patch

import pytest

from graph.graphiti_graph import GraphitiGraph
from memory.journal.events import PostgresJournal
from memory.postgres import Postgres
from parley.errors import RetrievalError
from parley.events.project import PlanAmended
from parley.plan import ProjectPlan
from serving.projection.projector import Projector
from serving.stores.plan_store import PlanStore
from tests.fakes.room_people import OPENED_AT
from tests.ledgers import make_amendment
from tests.unit.actors.world import ManualClock

ON_FALKORDB = pytest.mark.parametrize("graph", ["falkordb"], indirect=True)


class Trip:
    """A project whose decisions are a day apart."""

    def __init__(self, postgres: Postgres, graph: GraphitiGraph) -> None:
        self.clock = ManualClock(OPENED_AT)
        self.journal = PostgresJournal(postgres, self.clock)
        self.graph = graph
        self.plans = PlanStore(self.journal, self.clock, graph)
        self.projector = Projector(Mock(journal=self.journal, graph=graph, plans=self.plans))

    async def decide(self, id: str, question: str, answer: str, ends: str = "") -> datetime:
        """Adopt an answer, which `ends` the line of the room with that ID, and return a time after that."""
        amendment = make_amendment(id, question, answer, at=self.clock.now(), ends=[f"{ends}-1"] if ends else [])
        await self.plans.append("trip", lambda _: amendment)
        return self.clock.advance(timedelta(days=1)) - timedelta(hours=1)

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


async def test_a_fact_ends_with_its_line(trip: Trip) -> None:
    first = await trip.decide("a", "City?", "Lisbon")
    await trip.project()
    second = await trip.decide("b", "Elsewhere?", "Porto", ends="a")
    await trip.project()
    assert (await trip.list_facts(first), await trip.list_holding(first)) == (["City? Lisbon"], ["Lisbon"])
    assert (await trip.list_facts(second), await trip.list_holding()) == (["Elsewhere? Porto"], ["Porto"])
    assert await trip.plans.compare_graph("trip") == ([], [])


@ON_FALKORDB
async def test_an_erased_project_has_no_plan_and_no_facts(trip: Trip, postgres: Postgres) -> None:
    at = await trip.decide("a", "City?", "Lisbon")
    await trip.project()
    await postgres.run(lambda connection: connection.execute("TRUNCATE stream CASCADE"))
    await trip.project()
    assert (await trip.list_holding(), await trip.list_facts(at)) == ([], [])


@ON_FALKORDB
async def test_only_new_and_redacted_entries_are_fetched(trip: Trip, postgres: Postgres) -> None:
    await trip.decide("a", "City?", "Lisbon")
    first = (await trip.journal.read_ledger("trip")).entries[0]
    await trip.decide("b", "Month?", "May")
    assert (await trip.journal.read_ledger("trip")).entries[0] is first

    redact = "UPDATE event SET payload = replace(payload::text, 'Lisbon', 'erased')::jsonb WHERE version = 1"
    await postgres.run(lambda connection: connection.execute(redact))
    await trip.decide("c", "Hotel?", "Ritz")
    assert await trip.list_holding() == ["Ritz", "May", "erased"]


@ON_FALKORDB
async def test_each_of_several_writers_writes_against_the_entries_before_it(trip: Trip) -> None:
    def add_next(plan: ProjectPlan) -> PlanAmended:
        number = str(len(plan.decisions))
        return make_amendment(f"r{number}", "Next?", number, at=OPENED_AT)

    await asyncio.gather(*(trip.plans.append("trip", add_next) for _ in range(4)))
    assert await trip.list_holding() == ["3", "2", "1", "0"]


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
