"""Retracting an event removes all of it from both projections, and nothing else."""

from datetime import UTC, datetime, timedelta

import pytest

from graph.graphiti_graph import GraphitiGraph
from graph.queries import FACT_IDS
from memory.retrieval.mem0_store import Mem0Store
from parley.ports import NO_EVENT
from tests.contracts.facts import day, list_texts
from tests.contracts.facts import make_fact as fact
from tests.contracts.memories import NOW, make_memory

pytestmark = pytest.mark.usefixtures("mem0_folder")


async def test_forget_deletes_all_parts_in_one_namespace(memory_store: Mem0Store) -> None:
    parts = [make_memory("j1", f"Part {n}.", extra={"part": n}) for n in range(3)]
    await memory_store.write("ana", [*parts, make_memory("j2", "I like camping.")])
    await memory_store.write("ben", [make_memory("j1", "I hate camping.")])
    assert await memory_store.forget("ana", ["j1", "unknown"]) == 3
    assert await memory_store.forget("ana", ["j1"]) == 0
    assert [memory.text for memory in await memory_store.list_memories("ana")] == ["I like camping."]
    assert [memory.text for memory in await memory_store.list_memories("ben")] == ["I hate camping."]


async def test_forgotten_memory_can_be_rewritten(memory_store: Mem0Store) -> None:
    await memory_store.write("ana", [make_memory("j1", "I like camping.")])
    await memory_store.forget("ana", ["j1"])
    await memory_store.write("ana", [make_memory("j1", "I like camping.")])
    assert [memory.text for memory in await memory_store.list_memories("ana")] == ["I like camping."]


async def test_delete_expired_keeps_other_memories(memory_store: Mem0Store) -> None:
    last_day = NOW.date().isoformat()
    await memory_store.write(
        "ana", [make_memory("j1", "small talk", expiration_date=last_day), make_memory("j2", "I like camping.")]
    )
    assert await memory_store.delete_expired(NOW) == 0
    midnight = datetime.combine(NOW.date() + timedelta(days=1), datetime.min.time(), UTC)
    assert await memory_store.delete_expired(midnight) == 1
    assert [memory.text for memory in await memory_store.list_memories("ana")] == ["I like camping."]


async def test_retract_restores_superseded_facts(
    graph: GraphitiGraph,
) -> None:
    await graph.put_facts(
        [
            fact("CHOSE", "camping", day(3)),
            fact("CHOSE", "hotel", day(5), slot="camping", evidence="e2"),
            fact("LIKES", "tea", day(3), evidence="e3"),
        ]
    )
    assert await list_texts(graph, day(6)) == ["Ana likes tea", "Ana chose hotel"]
    assert await graph.retract("person-ana", ["e2", "unknown"]) == 1
    assert sorted(await list_texts(graph, day(6))) == ["Ana chose camping", "Ana likes tea"]
    assert await graph.retract("person-ana", ["e2"]) == 0
    typed = await graph.cypher("person-ana", "MATCH ({group_id: $group})-[r:CHOSE]->() RETURN r.evidence_id AS id")
    assert typed == [{"id": "e1"}]


async def test_foreign_fact_is_listed_and_retracted(graph: GraphitiGraph) -> None:
    async def evidence() -> set[str | None]:
        return {pair[1] for row in await graph.cypher("person-ana", FACT_IDS) for pair in row["facts"]}

    await graph.put_facts([fact("LIKES", "tea", day(3)), fact("DISLIKES", "golf", day(3), evidence="e2")])
    damage = "MATCH ({group_id: $group})-[e {name: 'DISLIKES'}]->() SET e.episodes = NULL"
    await graph._database.write("person-ana", damage, {})
    assert await evidence() == {"e1", None}
    await graph.retract("person-ana", [NO_EVENT])
    assert await evidence() == {"e1"}
    assert await graph.cypher("person-ana", "MATCH ({group_id: $group})-[r:DISLIKES]->() RETURN r.uuid AS id") == []


async def test_retract_from_unknown_group(graph: GraphitiGraph) -> None:
    assert await graph.retract("person-nobody", ["e1"]) == 0
