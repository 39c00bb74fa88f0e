"""Memory per twin and retrieval latency, with many twins of 100 memories each."""

import asyncio
import json
import random
import uuid
from collections.abc import Sequence
from datetime import UTC, datetime

import numpy as np

from memory.encoders.caching import CachingEmbedder
from memory.encoders.embedding import LocalEmbedder
from memory.retrieval.mem0_recall import Mem0Recall
from parley.clock import SystemClock
from parley.ports import NewMemory
from scenarios.benchmarks.ingestion.footprint import measure_pss
from scenarios.benchmarks.ingestion.prose import ProseGenerator
from scenarios.benchmarks.scale.group import ScaleResults, make_chat_job
from scenarios.benchmarks.scale.load import run_load
from scenarios.benchmarks.server import BenchServer

MEMORIES = 100
_SENTENCES = 1000  # memories are sampled from this many; embedding 100,000 would dominate the run
_ACTIVE_USERS, _EVERY_S, _ROUNDS = 50, 5.0, 3


def measure_crowd(server: BenchServer, size: int, seed: int, results: ScaleResults) -> None:
    """Wake `size` twins with one question each, and add their memory use in MB to `results`.

    With at least 50 twins, also add the P95 retrieval time in milliseconds at ten messages per second.
    """
    people, prose = [server.create_person(f"c{number}") for number in range(size)], ProseGenerator(seed + 1)
    asyncio.run(_seed_memories(server.conninfo, people, prose, random.Random(seed)))
    curve = [(0.0, measure_pss(server.pid) / 1e6)]
    for quarter in range(1, 5):
        woken = people[(quarter - 1) * size // 4 : quarter * size // 4]
        run_load(server.url, make_chat_job(woken, prose), len(woken), at_once=4)
        server.wait_for_projections()
        curve.append((quarter * size // 4, measure_pss(server.pid) / 1e6))
    results.curves["memory"] = curve
    results.figures |= {"crowd": size, "twin": (curve[-1][1] - curve[0][1]) / size}
    if size >= _ACTIVE_USERS:
        count = _ACTIVE_USERS * _ROUNDS
        run_load(
            server.url,
            make_chat_job(people[:_ACTIVE_USERS], prose),
            count,
            at_once=_ACTIVE_USERS,
            every_s=_EVERY_S / _ACTIVE_USERS,
        )
        results.figures["retrieval"] = float(np.percentile(_read_retrieval_times(server)[-count:], 95))


def _read_retrieval_times(server: BenchServer) -> list[float]:
    """Return the retrieval times in the server's log, in milliseconds."""
    lines = (server.state / "parley.log").read_text().splitlines()
    return [json.loads(line)["retrieval_ms"] for line in lines if '"retrieval_ms"' in line]


async def _seed_memories(conninfo: str, people: Sequence[str], prose: ProseGenerator, rng: random.Random) -> None:
    """Write memories directly to Mem0, bypassing ingestion and the graph."""
    sentences = [prose.make_sentence() for _ in range(_SENTENCES)]
    async with Mem0Recall(conninfo, CachingEmbedder(LocalEmbedder()), SystemClock()) as recall:
        for person in people:
            await recall.write(person, [_make_memory(text, rng) for text in rng.sample(sentences, MEMORIES)])


def _make_memory(text: str, rng: random.Random) -> NewMemory:
    id = str(uuid.UUID(int=rng.getrandbits(128)))
    at = datetime(2026, 1, 1, tzinfo=UTC)
    return NewMemory(
        text=text,
        journal_id=id,
        transaction_id=id,
        created_at=at,
        source="document",
        domain="general",
        whose="own",
        importance=0.5,
    )
