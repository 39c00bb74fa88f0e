"""Fact and entity search, on FalkorDB and Neo4j."""

from datetime import timedelta

import pytest

from graph.graphiti_graph import GraphitiGraph
from graph.ontology import document, named_entity, twin
from tests.contracts.facts import ANA, day, make_fact, make_vote_facts
from tests.graph_fixtures import NOW


async def test_anchored_search_finds_own_fact_among_many(graph: GraphitiGraph) -> None:
    crowd = [twin(f"guest-{number}", f"Guest {number}") for number in range(60)]
    noise = [
        make_fact("LIKES", f"quiet beach number {n}", day(3), owner=who, group="project-trip")
        for who in crowd
        for n in range(5)
    ]
    own = make_fact("LIKES", "quiet beach at dusk", day(3), group="project-trip")
    await graph.put_facts([*noise, own, make_fact("LIKES", "opera", day(3), group="project-trip")])
    found = await graph.search("project-trip", "a quiet beach", anchor=ANA, at=NOW, limit=1)
    assert [fact.text for fact in found] == ["Ana likes quiet beach at dusk"]


async def test_the_name_of_a_file_takes_no_place_among_the_results(graph: GraphitiGraph) -> None:
    authored = make_fact("AUTHORED", "camping.md", day(3), target=document("ab", "camping.md"))
    await graph.put_facts([authored, make_fact("LIKES", "tents", day(3))])
    found = await graph.search("person-ana", "camping", anchor=ANA, at=NOW)
    assert [fact.relation for fact in found] == ["LIKES"]


async def test_search_ranks_and_limits(graph: GraphitiGraph) -> None:
    await graph.put_facts([make_fact("LIKES", about, day(3)) for about in ("opera", "tent camping", "jazz", "camping")])
    found = await graph.search("person-ana", "camping in a tent", anchor=ANA, at=NOW, limit=2)
    assert [fact.target.name for fact in found] == ["tent camping", "camping"]
    assert 2 >= found[0].score > found[1].score > 0


async def test_search_matches_plural(graph: GraphitiGraph) -> None:
    await graph.put_facts([make_fact("LIKES", about, day(3)) for about in ("opera", "jazz", "mushroom risotto")])
    [found] = await graph.search("person-ana", "mushrooms?", anchor=ANA, at=NOW, limit=1)
    assert found.target.name == "mushroom risotto"


async def test_search_respects_validity_and_grace_period(graph: GraphitiGraph) -> None:
    for about, start, end in (("old", 200, 100), ("recent", 200, 30), ("standing", 200, None)):
        ended = NOW - timedelta(days=end) if end else None
        await graph.put_facts([make_fact("LIKES", f"{about} tea", NOW - timedelta(days=start), invalid_at=ended)])
    await graph.put_facts([make_fact("LIKES", "future tea", NOW + timedelta(days=1))])
    found = await graph.search("person-ana", "tea", anchor=ANA, at=NOW, grace_days=90)
    assert sorted(fact.target.name for fact in found) == ["recent tea", "standing tea"]


async def test_unanchored_search_covers_group(graph: GraphitiGraph) -> None:
    await graph.put_facts([*make_vote_facts("sea", NOW, 1), make_fact("LIKES", "sea", NOW, owner=twin("ben", "Ben"))])
    found = await graph.search("project-trip", "who voted for the sea", anchor=None, at=NOW)
    assert [fact.text for fact in found] == ["Ana voted for sea"]


@pytest.mark.parametrize(
    "query",
    ["tea", "Do you?", '"(tea* OR @x:{', "茶 ☕ _ 1e9 ½", "tea " + " ".join(map(str, range(500)))],
    ids=range(5),
)
async def test_search_accepts_any_text_and_returns_complete_facts(graph: GraphitiGraph, query: str) -> None:
    fact = make_fact("LIKES", "tea", day(3), attributes={"private": True, "quote": "mm"})
    await graph.put_facts([fact])
    [found] = await graph.search("person-ana", query, anchor=ANA, at=NOW)
    assert found.model_copy(update={"score": 0.0}) == fact


async def test_entities_are_found_by_type_and_name_in_their_group_until_retracted(graph: GraphitiGraph) -> None:
    porto = named_entity("Porto", "GPE")
    marta = named_entity("Marta Reis", "PERSON")
    notes = document("ab", "notes")
    await graph.put_facts(
        [
            make_fact("MENTIONS", "porto", day(3), source=notes, target=porto),
            make_fact("MENTIONS", "marta", day(3), source=notes, target=marta, evidence="e2"),
            make_fact("LIKES", "marta", day(3)),
            make_fact("LIKES", "tea", day(3), group="person-ben"),
        ]
    )
    assert await graph.search_entities("person-ana", "state or country", limit=1) == [porto]
    assert await graph.search_entities("person-ana", "I met Marta.", limit=1) == [marta]
    assert await graph.search_entities("person-ben", "state or country") == []
    await graph.retract("person-ana", ["e2"])
    assert marta not in await graph.search_entities("person-ana", "I met Marta.")


async def test_ranking_does_not_depend_on_write_order(graph: GraphitiGraph) -> None:
    facts = [make_fact("LIKES", f"tea number {number}", day(3)) for number in range(10, 35)]
    rankings: list[list[tuple[str, float]]] = []
    for ordered in (facts, facts[::-1]):
        await graph.clear("person-ana")
        await graph.put_facts(ordered)
        rankings.append([(hit.text, hit.score) for hit in await graph.search("person-ana", "tea", anchor=ANA, at=NOW)])
    assert len(rankings[0]) == 5
    assert rankings[0] == rankings[1]
