"""The decision log's rows in Postgres, and its facts on FalkorDB and Neo4j."""

from collections.abc import Sequence
from datetime import timedelta
from unittest.mock import Mock, patch

import pytest

from graph.graphiti_graph import GraphitiGraph
from memory.journal.decisions import DecisionStore
from memory.journal.events import PostgresJournal
from memory.postgres import Postgres
from parley.clock import FixedClock
from parley.decisions import END_OF_TIME, LogEntry, LoggedDecision
from parley.errors import RetrievalError
from parley.events.room import ResultReached, RoomOpened
from parley.identity import new_transaction, parse_owner
from parley.journal import NewEvent, StoredEvent
from parley.ports import Embedder
from parley.rooms.results import Result
from serving.decision_log import DecisionLog, ProjectLog
from serving.project_context import ProjectContextService
from tests.contracts.facts import day
from tests.fakes.room_people import make_config, make_list
from tests.graph_fixtures import WordsEmbedder

ON_FALKORDB = pytest.mark.parametrize("graph", ["falkordb"], indirect=True)
CLOSING = ResultReached(result=Result(outcome="cancelled"), closed_by="organiser")


class Trip:
    """A project whose rooms give the entries that a test sets."""

    def __init__(self, postgres: Postgres, graph: GraphitiGraph, embedder: Embedder) -> None:
        self.journal = PostgresJournal(postgres, FixedClock(day(1)))
        self.rooms = dict[str, list[LogEntry]]()
        self.log = DecisionLog(DecisionStore(postgres, self.derive), graph, embedder)
        config = make_config(["ana", "ben"], {"lists": [make_list("film", "up", "heat")]})
        self.opening = RoomOpened(config=config.replace(question=config.question.replace(project="trip")))

    def derive(self, events: Sequence[StoredEvent]) -> list[LogEntry]:
        return self.rooms[parse_owner(events[0].stream)]

    async def change(self, room: str, *entries: LogEntry) -> None:
        self.rooms[room] = list(entries)
        events = {"opened": self.opening, new_transaction(): CLOSING}
        new_events = [
            NewEvent(stream=f"room/{room}", key=key, occurred_at=day(1), event=x) for key, x in events.items()
        ]
        await self.journal.append(new_events, "t")

    async def decide(self, *entries: LogEntry) -> ProjectLog:
        for entry in entries:
            await self.change(entry.decision.id, entry)
        await self.log.write_facts("trip")
        return await self.log.open("trip")


@pytest.fixture
async def trip(postgres: Postgres, graph: GraphitiGraph) -> Trip:
    await postgres.run(lambda connection: connection.execute("DELETE FROM decision"))
    return Trip(postgres, graph, WordsEmbedder())


def make_entry(id: str, question: str, on: int, replaces: str = "", **fields: object) -> LogEntry:
    at = day(1) + timedelta(days=on - 1)
    decision = LoggedDecision(id=id, room_id=id, question=question, result="yes", valid_at=at, **fields)
    return LogEntry(decision=decision, replaces=[replaces] if replaces else [])


async def test_decisions_and_supersessions_are_temporal_facts(trip: Trip, graph: GraphitiGraph) -> None:
    async def list_facts(on: int) -> set[str]:
        return {f"{fact.relation} {fact.target.key}" for fact in await graph.list_facts("project-trip", day(on))}

    log = await trip.decide(make_entry("a", "Require a photo?", 1))
    for end in (None, day(3)):
        await trip.decide(make_entry("b", "Keep pictures optional?", 2, "a", invalid_at=end))
    assert await list_facts(1) == await list_facts(3) == {"DECIDED a"}
    assert await list_facts(2) == {"DECIDED b", "SUPERSEDES a"}
    assert [hit.id for hit in await log.search("photo", day(2), 1)] == ["b"]
    assert [decision.id for on in (1, 2, 3) for decision in await log.list_held(day(on), 9)] == ["a", "b", "a"]

    await trip.decide(make_entry("b", "Keep pictures optional?", 2))
    assert await list_facts(2) == {"DECIDED a", "DECIDED b"}


@ON_FALKORDB
async def test_a_closing_changes_only_what_it_replaces_and_is_found_at_once(trip: Trip) -> None:
    lunches = [make_entry(str(n), "Lunch?" if n else "Which canteen?", n + 1, str(n - 1)) for n in range(31)]
    await trip.decide(make_entry("other", "Who pays?", 1), *lunches[:30])
    await trip.change("30", lunches[30])
    log = await trip.log.open("trip")
    assert [entry.id for entry in log.unprojected] == ["29", "30"]
    assert [hit.id for hit in await log.search("canteen", END_OF_TIME, 1)] == ["30"]
    assert [hit.id for hit in await log.search("lunch", END_OF_TIME, 2)] == ["30", "other"]


@ON_FALKORDB
async def test_a_decision_is_found_by_its_adopted_wording(trip: Trip, graph: GraphitiGraph) -> None:
    wording = "Profiles show no surname."
    log = await trip.decide(make_entry("a", "Which fields?", 1, wording=wording), make_entry("b", "Who pays?", 2))
    assert [hit.id for hit in await log.search("surname", END_OF_TIME, 1)] == ["a"]
    assert f"Which fields? {wording}" in [fact.text for fact in await graph.list_facts("project-trip", day(2))]


@ON_FALKORDB
async def test_a_long_log_gives_a_room_the_nearest_decisions_or_else_the_newest(
    trip: Trip, graph: GraphitiGraph
) -> None:
    await trip.decide(*(make_entry(str(n), f"Should we leave feature{n}x out of the app?", n) for n in range(1, 30)))
    service = ProjectContextService(Mock(decisions=trip.log))

    async def find(topic: str) -> list[str]:
        return [entry.decision.id for entry in await service.find_decisions("trip", topic, named=["2"])]

    nearest = await find("Build feature3x")
    assert nearest[:2] == ["2", "3"]
    assert len(nearest) <= 13
    with patch.object(graph, "search", side_effect=RetrievalError("The graph is down.")):
        assert (await find("Build feature4x"))[:3] == ["2", "29", "28"]


@ON_FALKORDB
async def test_a_room_searches_again_only_after_a_change(trip: Trip, graph: GraphitiGraph) -> None:
    await trip.decide(make_entry("a", "Who pays?", 1), make_entry("b", "Require a photo?", 1))
    with patch.object(graph, "search", wraps=graph.search) as search:
        for _ in range(2):
            assert [hit.id for hit in await (await trip.decide()).search_standing("photo", 2)] == ["b", "a"]
        assert search.call_count == 1
    log = await trip.decide(make_entry("c", "Keep pictures optional?", 2, "b"))
    assert [hit.id for hit in await log.search_standing("photo", 2)] == ["c", "a"]
