"""Time the erasure of a person with many memories, next to another with a tenth as many.

The data bypasses ingestion and has random vectors. Each memory is a journal event and a Mem0 row, and every 200th is a
preference with graph facts. The timed HTTP call includes rewriting the stores' files.
"""

import asyncio
import hashlib
import shutil
import subprocess
import tempfile
import time
from collections.abc import Mapping, Sequence
from datetime import datetime
from functools import partial
from itertools import batched
from pathlib import Path
from typing import override

import numpy as np

from actors.profile.memories import build_memories
from graph import embedded_falkordb
from graph.projection import build_personal_facts
from memory.encoders.embedding import LocalEmbedder
from memory.journal.events import PostgresJournal
from memory.journal.leases import PostgresLeases
from memory.postgres import Connection, Postgres
from memory.retrieval.mem0_recall import Mem0Recall
from parley.clock import FixedClock
from parley.identity import new_transaction, twin_address
from parley.records import Draft, EpisodeKind, Fence
from scenarios.benchmarks.ingestion.footprint import measure_cpu_seconds
from scenarios.benchmarks.server import NOW, BenchServer, bench_server
from scenarios.benchmarks.table import Bench, Figures, Progress

MEMORIES, _BATCH, _PREFERENCE_INTERVAL = 100_000, 10_000, 200
_CLOCK = FixedClock(datetime.fromisoformat(NOW))
# Copies the first passage inside Postgres. Inserting through Mem0 would take minutes.
_COPIES = """
WITH events AS (
    INSERT INTO event (stream, version, id, kind, key, occurred_at, recorded_at, transaction_id, payload)
    SELECT e.stream, s.head + place, gen_random_uuid(), kind, 'chunk:' || n, occurred_at, recorded_at, e.transaction_id,
           replace(payload::text, 'specimen000001', 'specimen' || lpad(n::text, 6, '0'))::jsonb
    FROM event e JOIN stream s ON s.address = e.stream, unnest(%(numbers)s::int[]) WITH ORDINALITY AS copy (n, place)
    WHERE e.id = %(first)s::text::uuid
    RETURNING id, version, payload ->> 'text' AS text),
moved AS (UPDATE stream SET head = greatest(head, (SELECT max(version) FROM events)) WHERE address = 'twin/' || %(uid)s)
INSERT INTO memory (id, vector, payload)
SELECT gen_random_uuid(), vector, payload || jsonb_build_object('journal_id', events.id, 'data', events.text)
FROM events, (SELECT * FROM memory WHERE payload ->> 'journal_id' = %(first)s::text LIMIT 1) AS first
"""


class _RandomVectors(LocalEmbedder):
    @override
    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        return np.random.default_rng(len(texts)).integers(-99, 100, (len(texts), self.dimension)).astype(float).tolist()


def run(bench: Bench, progress: Progress) -> tuple[Mapping[str, Figures], Mapping[str, Mapping[str, Figures]]]:
    """Erase a person, a memory and an upload. Return the memories removed, seconds and CPU seconds of each.

    `bench.limit` sets the number of memories. There are no baselines.
    """
    count = bench.limit or MEMORIES
    sizes = {"leaver": count, "neighbour": count // 10}
    progress.begin(sum(-(-size // _BATCH) for size in sizes.values()))
    with bench_server({"INGESTION__ENTITIES": "false"}) as server, tempfile.TemporaryDirectory() as snapshot:
        uploads = {uid: server.upload(server.create_person(uid), {"notes.md": _build_notes(uid)}) for uid in sizes}
        for upload in uploads.values():
            server.wait_for_upload(upload)
        server.stop()
        asyncio.run(_fill_stores(server, sizes, progress))
        server.stop()
        _copy_state(server.state, snapshot)
        figures = _time_deletions(
            server, person="/people/leaver", sentence=f"/twin/neighbour/memories/{_build_draft('neighbour', 0).id}"
        )
        _copy_state(snapshot, server.state)
        return figures | _time_deletions(server, upload=f"/uploads/{uploads['leaver']}"), {}


def _copy_state(source: Path | str, target: Path | str) -> None:
    """Replace a folder with a copy that keeps file ownership, which Postgres checks."""
    shutil.rmtree(target)
    subprocess.run(["cp", "-a", source, target], check=True)


def _time_deletions(server: BenchServer, **paths: str) -> dict[str, Figures]:
    """Time a DELETE of each path. `cpu` covers the server and its databases and is less sensitive to load."""
    server.start()
    server.api.list_memories(server.create_person("newcomer"), about="The stores are open.")
    figures: dict[str, Figures] = {}
    for name, path in paths.items():
        started, before = time.perf_counter(), sum(measure_cpu_seconds(server.state, server.pid).values())
        removed = server.call("DELETE", path)["removed"]
        cpu = sum(measure_cpu_seconds(server.state, server.pid).values()) - before
        figures[name] = {"memories": removed["mem0"], "seconds": time.perf_counter() - started, "cpu": cpu}
    server.stop()
    return figures


async def _fill_stores(server: BenchServer, sizes: Mapping[str, int], progress: Progress) -> None:
    from graph.graphiti_graph import open_graph  # Slow to import.

    embedder = _RandomVectors()
    graph = open_graph(embedded_falkordb.start_or_join(server.state / "graph"), embedder, _CLOCK)
    async with Postgres(server.conninfo) as postgres, Mem0Recall(server.conninfo, embedder, _CLOCK) as recall:
        journal, leases = PostgresJournal(postgres, _CLOCK), PostgresLeases(postgres)
        for uid, size in sizes.items():
            for numbers in batched(range(size), _BATCH):
                episodes = await journal.append(
                    [
                        _build_draft(uid, number)
                        for number in numbers
                        if number % _PREFERENCE_INTERVAL == 0 or number == 1
                    ],
                    new_transaction(),
                )
                await recall.write(uid, build_memories(uid, episodes))
                await graph.put_facts(build_personal_facts(uid, uid, episodes))
                await postgres.run(
                    partial(_copy_passage, uid, [each for each in numbers if each % _PREFERENCE_INTERVAL and each > 1])
                )
                progress.step(f"{uid}'s memories")
            epoch, position = await leases.claim(stream := twin_address(uid), "bench")
            await leases.advance(Fence(address=stream, epoch=epoch), position, await journal.head(stream))
        await postgres.execute("outbox_clear", prefix="")
    await graph.close()


async def _copy_passage(uid: str, numbers: list[int], connection: Connection) -> None:
    await connection.execute(_COPIES, {"first": str(_build_draft(uid, 1).id), "uid": uid, "numbers": numbers})


def _build_notes(uid: str) -> bytes:
    return f"These are the notes of {uid}.".encode()


def _build_draft(uid: str, number: int) -> Draft:
    file, thing = hashlib.sha256(_build_notes(uid)).hexdigest(), f"specimen{number:06}"
    text = f"I love the {thing} that we found at the lake last summer, when the water was so low."
    span = {"start": 100 * number, "end": 100 * number + len(text)}
    passages = [{"text": text, "own": True, **span}]
    chunk = {"sha256": file, "name": "notes.md", "chunk": number, "text": text, "passages": passages, **span}
    value = {"type": "preference", "subject": thing, "score": 0.9}
    dates = {"stated_at": NOW, "valid_from": NOW, "dated_by": "upload"}
    statement = {"value": value, "quote": text, "origin": "offline", "span": {"document": file, **span}, **dates}
    kind, payload = (EpisodeKind.CHUNK, chunk) if number % _PREFERENCE_INTERVAL else (EpisodeKind.PREFERENCE, statement)
    return Draft(stream=twin_address(uid), kind=kind, key=f"{kind}:{number}", occurred_at=_CLOCK.now(), payload=payload)
