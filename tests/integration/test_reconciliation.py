"""Reconciliation removes projection entries that no journal event accounts for."""

from pathlib import Path

import psycopg
import pytest
import redis

from tests.integration.twin_fixtures import open_harness

pytestmark = pytest.mark.core

FOREIGN_MEMORY = "INSERT INTO memory SELECT gen_random_uuid(), vector, payload - 'journal_id' FROM memory LIMIT 1"
DAMAGE = (
    "MATCH (s)-[:LIKES]->(t) CREATE (s)-[:RELATES_TO {uuid: 'foreign'}]->(t), (s)-[:RELATES_TO {episodes: ['x']}]->(t)",
    "MATCH ()-[e {name: 'LIKES'}]->() SET e.episodes = NULL",
    "MATCH ()-[e {name: 'DISLIKES'}]->() SET e.episodes = ['stray']",
)
EDGES = """MATCH ({group_id: $group})-[e]->()
           RETURN type(e) AS type, e.uuid AS id, e.episodes AS episodes ORDER BY type, id"""


async def test_repair_removes_entries_without_event_id(
    tmp_path: Path, fresh_database: str, falkordb_socket: str
) -> None:
    async with open_harness(tmp_path, fresh_database, falkordb_socket) as harness:
        twin = await harness.activate(uid := await harness.person("strayed"))
        await harness.upload(uid, "notes.md", "I love rowing.\n\nI hate golf.\n")
        await harness.project_everything()

        async def read_projections() -> object:
            memories = sorted(memory.id for memory in await harness.memory_store.list_memories(uid))
            return memories, await harness.graph.cypher(f"person-{uid}", EDGES)

        intact = await read_projections()
        with psycopg.connect(fresh_database) as postgres:
            postgres.execute(FOREIGN_MEMORY)
        with redis.Redis(unix_socket_path=falkordb_socket) as graph:
            for damage in DAMAGE:
                graph.execute_command("GRAPH.QUERY", f"person-{uid}", damage)
        assert await read_projections() != intact
        assert await twin.memory.repair_projections()
        assert await read_projections() == intact
