"""The decision log's facts, on FalkorDB and Neo4j."""

import pytest

from graph.decisions import DecisionGraph, LogPage, ProjectLog, join_pages
from graph.graphiti_graph import GraphitiGraph
from parley.decisions import LogEntry, LoggedDecision, Supersession
from serving.decision_sources import DecisionQuery, select_sources
from tests.contracts.test_fact_graph import day
from tests.graph_fixtures import WordsEmbedder


def make_page(id: str, question: str, month: int, replaces: str = "", **fields: object) -> LogPage:
    decision = LoggedDecision(id=id, room_id=id, question=question, result="yes", valid_at=day(month), **fields)
    replaced = [Supersession(decision=replaces, at=day(month))] if replaces else []
    return LogPage(version=1, entries=[LogEntry(decision=decision, replaces=replaced)])


async def test_decisions_and_supersessions_are_temporal_facts(graph: GraphitiGraph) -> None:
    async def list_facts(month: int) -> set[str]:
        return {f"{each.relation} {each.target.key}" for each in await graph.list_facts("project-trip", day(month))}

    stored, pages = DecisionGraph(graph, "trip"), {"room/a": make_page("a", "Require a photo?", 1)}
    await stored.write_pages({}, pages)
    for end in (None, day(3)):
        pages["room/b"] = make_page("b", "Keep pictures optional?", 2, "a", invalid_at=end)
        await stored.write_pages(await stored.read_pages(), pages)
    assert await list_facts(1) == await list_facts(3) == {"DECIDED a"}
    assert await list_facts(2) == {"DECIDED b", "SUPERSEDES a"}
    log = ProjectLog(join_pages((await stored.read_pages()).values()), [], stored, WordsEmbedder())
    assert [each.id for each in await log.search("photo", day(2), 1)] == ["b"]

    pages["room/b"] = make_page("b", "Keep pictures optional?", 2)
    await stored.write_pages(await stored.read_pages(), pages)
    assert await list_facts(2) == {"DECIDED a", "DECIDED b"}
    assert await stored.read_pages() == pages


@pytest.mark.parametrize("graph", ["falkordb"], indirect=True)
async def test_each_item_of_a_plan_meets_its_decision(graph: GraphitiGraph) -> None:
    pages = {f"room/{n}": make_page(str(n), f"Should we leave feature{n}x out of the app?", 1) for n in range(200)}
    stored, wanted = DecisionGraph(graph, "trip"), [str(n) for n in range(0, 192, 12)]
    await stored.write_pages({}, pages)
    log = ProjectLog(join_pages(pages.values()), [], stored, WordsEmbedder())
    sources = await select_sources(log, DecisionQuery([f"Build feature{n}x" for n in wanted]))
    assert {each.source for each in sources} >= set(wanted) and len(sources) < len(pages)
