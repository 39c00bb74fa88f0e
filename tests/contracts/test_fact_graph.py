"""The `FactGraph` contract, on FalkorDB and Neo4j."""

import asyncio
from copy import replace
from datetime import timedelta

import pytest
from graphiti_core.prompts.models import Message

from graph.graphiti_graph import GraphitiGraph
from graph.ontology import document, proposal, topic, twin, user
from parley.errors import RequestError, RetrievalError
from parley.records import Fact
from tests.contracts.facts import ANA, day, list_texts, make_fact, make_vote_facts
from tests.graph_fixtures import NOW, WordsEmbedder


async def test_fact_round_trip(graph: GraphitiGraph) -> None:
    put = make_fact(
        "LIKES", "camping", day(3), attributes={"strength": 0.8, "polarity": 1, "private": False, "quote": "mm"}
    )
    await graph.put_facts([put])
    assert await graph.list_facts("person-ana", day(4)) == [put]


async def test_later_fact_supersedes_earlier_in_slot(graph: GraphitiGraph) -> None:
    await graph.put_facts(
        [make_fact("CHOSE", "camping", day(3)), make_fact("CHOSE", "hotel", day(5), slot="camping", evidence="e2")]
    )
    assert await list_texts(graph, day(4)) == ["Ana chose camping"]
    assert await list_texts(graph, day(6)) == ["Ana chose hotel"]
    [earlier] = await graph.list_facts("person-ana", day(4))
    assert earlier.invalid_at == day(5)


async def test_late_fact_is_inserted_in_time_order(graph: GraphitiGraph) -> None:
    for number, evidence in ((1, "a"), (9, "c"), (5, "b")):
        await graph.put_facts(
            [make_fact("CHOSE", "camping", day(number), evidence=evidence, text=f"from day {number}")]
        )
    assert [await list_texts(graph, day(number)) for number in (2, 6, 10)] == [
        ["from day 1"],
        ["from day 5"],
        ["from day 9"],
    ]


async def test_an_older_fact_never_supersedes_a_newer_one(graph: GraphitiGraph) -> None:
    await graph.put_facts([make_fact("CHOSE", "hotel", day(5), slot="camping")])
    await graph.put_facts([make_fact("CHOSE", "camping", day(3))])
    assert await list_texts(graph, day(6)) == ["Ana chose hotel"]
    [now] = await graph.list_facts("person-ana", day(6))
    assert now.invalid_at is None


async def test_other_slots_are_unaffected(graph: GraphitiGraph) -> None:
    await graph.put_facts([make_fact("CHOSE", "camping", day(3)), make_fact("CHOSE", "opera", day(5))])
    await graph.put_facts([make_fact("SKILLED_IN", "camping", day(6))])
    assert await list_texts(graph, day(7)) == ["Ana chose camping", "Ana chose opera", "Ana skilled_in camping"]


async def test_a_replay_changes_nothing_and_embeds_nothing(graph: GraphitiGraph) -> None:
    facts = [
        make_fact("CHOSE", "camping", day(3)),
        make_fact("CHOSE", "hotel", day(5), slot="camping"),
        make_fact("CHOSE", "opera", day(4)),
    ]
    await graph.put_facts(facts)
    before = await graph.cypher("person-ana", _EVERYTHING)
    embedder = graph._embedder
    assert isinstance(embedder, WordsEmbedder)
    calls = len(embedder.calls)
    for replayed in (facts, facts[:1], facts[::-1]):
        await graph.put_facts(replayed)
    assert await graph.cypher("person-ana", _EVERYTHING) == before
    assert len(embedder.calls) == calls


_EVERYTHING = """
MATCH (s:Entity {group_id: $group})-[r]->(t) RETURN s.uuid AS source, type(r) AS type, r.uuid AS id, t.uuid AS target,
r.fact AS fact, r.valid_at AS valid_at, r.invalid_at AS invalid_at, r.created_at AS created_at,
r.expired_at AS expired_at, r.ts AS ts, r.until AS until ORDER BY type, id
"""


async def test_arrival_order_does_not_matter(graph: GraphitiGraph) -> None:
    facts = [
        make_fact("CHOSE", "camping", day(3), evidence="a"),
        make_fact("CHOSE", "camping", day(5), evidence="b", attributes={"precedence": 7}),
        make_fact("CHOSE", "hotel", day(5), slot="camping", evidence="c"),
        make_fact("CHOSE", "camping", day(8), evidence="d"),
        make_fact("CHOSE", "camping", day(8), evidence="e", text="the same day, another document"),
    ]
    await graph.put_facts(facts)
    together = await graph.cypher("person-ana", _EVERYTHING)
    await graph.clear("person-ana")
    for fact in reversed(facts):
        await graph.put_facts([fact])
    assert await graph.cypher("person-ana", _EVERYTHING) == together
    assert await list_texts(graph, day(6)) == ["Ana chose camping"]
    assert await list_texts(graph, day(9)) == ["the same day, another document"]


async def test_concurrent_writers_leave_one_consistent_timeline(graph: GraphitiGraph) -> None:
    others = [GraphitiGraph(graph._database, WordsEmbedder(), graph._clock) for _ in range(3)]
    facts = [make_fact("CHOSE", "camping", day(number), evidence=f"e{number}") for number in range(1, 7)]
    await asyncio.gather(
        *(writer.put_facts(facts[start::2]) for start, writer in enumerate([graph, others[0]])),
        *(writer.put_facts(facts) for writer in others[1:]),
    )
    found = await graph.cypher("person-ana", _EVERYTHING)
    assert sorted(row["type"] for row in found) == ["CHOSE"] * 6 + ["RELATES_TO"] * 6
    held = [await graph.list_facts("person-ana", day(number)) for number in range(1, 9)]
    assert [[fact.evidence_id for fact in facts] for facts in held] == [[f"e{min(n, 6)}"] for n in range(1, 9)]


async def test_higher_precedence_replaces_target(graph: GraphitiGraph) -> None:
    near = make_fact("LIKES", "sea", day(3), slot="where to")
    far = make_fact("LIKES", "hills", day(3), slot="where to", attributes={"precedence": 1})
    await graph.put_facts([near])
    await graph.put_facts([far])
    await graph.put_facts([near])
    assert await graph.list_facts("person-ana", day(4)) == [far]
    assert [row["type"] for row in await graph.cypher("person-ana", _EVERYTHING)] == ["LIKES", "RELATES_TO"]


async def test_a_statement_that_ends_as_it_begins_is_never_valid(graph: GraphitiGraph) -> None:
    hard = make_fact("DEALBREAKER", "peanuts", day(3), evidence="e2")
    await graph.put_facts([make_fact("LIKES", "peanuts", day(3)), hard])
    await graph.set_linked_ends("person-ana", ANA, {"e1": day(3)})
    assert await graph.list_facts("person-ana", day(3)) == [hard]
    found = await graph.search("person-ana", "peanuts", anchor=ANA, at=day(4))
    assert [fact.relation for fact in found] == ["DEALBREAKER"]


async def test_reference_by_id_keeps_stored_name(graph: GraphitiGraph) -> None:
    await graph.put_facts([make_fact("LIKES", "sea", day(3))])
    await graph.put_facts([make_fact("LIKES", "hills", day(4), owner=twin("ana", "ana"))])
    assert {fact.source.name for fact in await graph.list_facts("person-ana", NOW)} == {"Ana"}


async def test_fact_ends_at_stated_end(graph: GraphitiGraph) -> None:
    busy = make_fact("AVAILABLE", "availability", day(3), slot="3 May", invalid_at=day(4))
    await graph.put_facts([busy])
    assert [await list_texts(graph, day(number)) for number in (2, 3, 4)] == [[], ["Ana available availability"], []]


async def test_sealed_vote_is_valid_until_revision(graph: GraphitiGraph) -> None:
    sealed = NOW
    revised = NOW + timedelta(milliseconds=1)
    await graph.put_facts([*make_vote_facts("sea", sealed, 1), *make_vote_facts("hills", revised, 2)])
    slot = (ANA, "VOTED", make_vote_facts("sea", sealed, 1)[0].slot)
    between = await graph.list_facts("project-trip", sealed, slot=slot)
    after = await graph.list_facts("project-trip", revised, slot=slot)
    assert [fact.target.attributes["choice"] for fact in between] == ["sea"]
    assert [fact.target.attributes["choice"] for fact in after] == ["hills"]
    assert after[0].target.attributes["scores"] == (4.0, 2.5)


async def test_votes_are_found_by_plain_cypher(graph: GraphitiGraph) -> None:
    sealed = NOW
    revised = NOW + timedelta(milliseconds=1)
    await graph.put_facts(make_vote_facts("hills", revised, 2))
    await graph.put_facts(make_vote_facts("sea", sealed, 1))
    found = await graph.cypher(
        "project-trip",
        "MATCH (t:DigitalTwin {group_id: $group})-[r:VOTED]->(v:Vote)-[:ON]->(p:Proposal) "
        "RETURN t.key AS twin, v.choice AS choice, v.scores AS scores, p.name AS question, "
        "r.ts AS ts, r.until AS until ORDER BY ts",
    )
    question = {"twin": "ana", "scores": [4.0, 2.5], "question": "Where do we go?"}
    assert found == [
        {**question, "choice": "sea", "ts": sealed.isoformat(), "until": revised.isoformat()},
        {**question, "choice": "hills", "ts": revised.isoformat(), "until": None},
    ]


async def test_cypher_is_read_only(graph: GraphitiGraph) -> None:
    await graph.put_facts([make_fact("LIKES", "camping", day(3))])
    with pytest.raises(RetrievalError):
        await graph.cypher("person-ana", "MATCH (n {group_id: $group}) SET n.name = 'gone' RETURN n.name")


async def test_cypher_requires_group(graph: GraphitiGraph) -> None:
    with pytest.raises(RequestError):
        await graph.cypher("person-ana", "MATCH (n) RETURN n.name")


async def test_typed_relations_join_people_and_their_twins(graph: GraphitiGraph) -> None:
    has_twin = Fact(
        group="person-ana",
        source=user("ana", "Ana"),
        relation="HAS_TWIN",
        target=ANA,
        text="Ana has a twin",
        slot="",
        valid_at=day(1),
        evidence_id="twin/ana",
    )
    await graph.put_facts([has_twin, make_fact("LIKES", "opera", day(2))])
    found = await graph.cypher(
        "person-ana",
        "MATCH (u:User {group_id: $group})-[:HAS_TWIN]->(:DigitalTwin)-[:LIKES]->(p:PolicyTopic) "
        "RETURN u.name AS user, p.name AS topic",
    )
    assert found == [{"user": "Ana", "topic": "opera"}]


async def test_groups_are_isolated(graph: GraphitiGraph) -> None:
    await graph.put_facts(
        [make_fact("LIKES", "opera", day(3)), make_fact("LIKES", "jazz", day(3), owner=twin("ben", "Ben"))]
    )
    assert await list_texts(graph, NOW) == ["Ana likes opera"]
    assert await list_texts(graph, NOW, "person-ben") == ["Ben likes jazz"]
    assert await graph.search("person-ana", "jazz", anchor=twin("ben", "Ben"), at=NOW) == []


async def test_clear_affects_one_group_and_allows_reuse(graph: GraphitiGraph) -> None:
    await graph.put_facts(
        [make_fact("LIKES", "opera", day(3)), make_fact("LIKES", "jazz", day(3), owner=twin("ben", "Ben"))]
    )
    await graph.clear("person-ana")
    assert await list_texts(graph, NOW) == []
    assert await list_texts(graph, NOW, "person-ben") == ["Ben likes jazz"]
    await graph.put_facts([make_fact("LIKES", "tea", day(3))])
    assert await list_texts(graph, NOW) == ["Ana likes tea"]


async def test_different_embedder_is_rejected(graph: GraphitiGraph) -> None:
    await graph.put_facts([make_fact("LIKES", "opera", day(3))])
    other = GraphitiGraph(graph._database, WordsEmbedder("longer", 96), graph._clock)
    for attempt in (
        other.put_facts([make_fact("LIKES", "tea", day(3))]),
        other.search("person-ana", "tea", anchor=ANA, at=NOW),
    ):
        with pytest.raises(RetrievalError, match=r"words \(64 dimensions\).*longer \(96\).*parley rebuild") as error:
            await attempt
        assert not error.value.retryable


async def test_newer_entity_attributes_win_in_any_order(graph: GraphitiGraph) -> None:
    opened = proposal("trip-1", "Where do we go?", status="open", as_of="2026-05-01T00:00:00+00:00")
    decided = proposal("trip-1", "Where do we go?", status="decided", winner="sea", as_of="2026-05-02T00:00:00+00:00")
    for order in ([opened, decided], [decided, opened], [decided, proposal("trip-1")]):
        await graph.clear("project-trip")
        for entity in order:
            await graph.put_entities("project-trip", [entity])
        found = await graph.cypher(
            "project-trip", "MATCH (p:Proposal {group_id: $group}) RETURN p.name AS name, p.status AS status"
        )
        assert found == [{"name": "Where do we go?", "status": "decided"}]


async def test_invalid_endpoints_are_rejected(graph: GraphitiGraph) -> None:
    with pytest.raises(ValueError, match="VOTED cannot lead to 'PolicyTopic': use Vote"):
        await graph.put_facts([make_fact("VOTED", "camping", day(3))])


async def test_invalid_group_name_is_rejected(graph: GraphitiGraph) -> None:
    with pytest.raises(ValueError, match="person-<id> or project-<id>"):
        await graph.put_facts([make_fact("LIKES", "camping", day(3), group="ana@home.org")])


async def test_default_graphiti_search_works_without_llm(graph: GraphitiGraph) -> None:
    await graph.put_facts([make_fact("LIKES", about, day(3)) for about in ("opera", "tent camping", "jazz")])
    found = await (await graph.open_graphiti("person-ana")).search("tent camping", group_ids=["person-ana"])
    assert found.edges[0].fact == "Ana likes tent camping"


async def test_llm_call_by_graphiti_fails(graph: GraphitiGraph) -> None:
    with pytest.raises(AssertionError, match="called an LLM"):
        await (await graph.open_graphiti("person-ana")).llm_client.generate_response(
            [Message(role="user", content="hello")]
        )


async def test_document_links_to_mentions(graph: GraphitiGraph) -> None:
    notes = document("ab" * 32, "notes.md")
    common = {"group": "person-ana", "slot": "", "valid_at": day(2), "evidence_id": "e"}
    await graph.put_facts(
        [
            Fact(source=ANA, relation="AUTHORED", target=notes, text="Ana wrote notes.md", **common),
            Fact(source=notes, relation="MENTIONS", target=topic("opera"), text="notes.md mentions opera", **common),
        ]
    )
    found = await graph.cypher(
        "person-ana",
        "MATCH (:DigitalTwin {group_id: $group})-[:AUTHORED]->(d:Document)-[:MENTIONS]->(t:PolicyTopic) "
        "RETURN d.name AS document, t.name AS topic",
    )
    assert found == [{"document": "notes.md", "topic": "opera"}]


async def test_a_retraction_leaves_no_node_for_the_next_to_check(graph: GraphitiGraph) -> None:
    tea, jazz = (replace(make_fact("LIKES", name, day(3), slot=name), evidence_id=name) for name in ("tea", "jazz"))
    await graph.put_facts([tea, jazz])
    await graph.retract("person-ana", ["tea"])
    nodes = await graph.cypher(
        "person-ana", "MATCH (n:Entity {group_id: $group}) RETURN n.key AS key, n.loose_in AS mark"
    )
    assert {node["key"]: node["mark"] for node in nodes} == {"ana": None, "jazz": None}
