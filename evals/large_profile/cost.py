"""What a room costs a warm twin whose memories are in Mem0, on a temporary Postgres."""

import tempfile
import time
from collections.abc import Sequence
from contextlib import AsyncExitStack
from pathlib import Path

import psutil

from evals.faithfulness.bench_twin import NOW
from evals.large_profile.cases import Question
from evals.large_profile.life import Said
from evals.large_profile.models import StoredEmbedder
from evals.large_profile.probe import ProbedTwin
from evals.large_profile.scoring import CHARS_PER_TOKEN
from memory import embedded_postgres
from memory.encoders.caching import CachingEmbedder
from memory.retrieval.mem0_store import Mem0Store
from parley.clock import FixedClock


async def measure_rooms(life: Sequence[Said], questions: Sequence[Question], stored: StoredEmbedder) -> dict[str, int]:
    """Return a twin's mean `tokens` and `cpu_ms` for one pass. The first question only warms it up."""
    first, *others = questions
    embedder = CachingEmbedder(stored)
    async with AsyncExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="parley-bench-"))) / "postgres"
        stack.callback(embedded_postgres.stop, folder)
        conninfo = embedded_postgres.start_or_join(folder)
        memory_store = await stack.enter_async_context(Mem0Store(conninfo, embedder, FixedClock(NOW)))
        postgres = psutil.Process(int(next(folder.rglob("postmaster.pid")).read_text().split()[0]))

        twin = ProbedTwin(life, embedder, memory_store)
        await twin.import_life()
        await twin.probe_room(first)

        stored.is_bypassed = True
        started = _read_cpu_seconds(postgres)
        rooms = [await twin.probe_room(question) for question in others]
        seconds = _read_cpu_seconds(postgres) - started
        stored.is_bypassed = False

    characters = sum(len(text) for prompts, _ in rooms for text in prompts.values())
    return {"tokens": characters // CHARS_PER_TOKEN // len(rooms), "cpu_ms": round(1000 * seconds / len(rooms))}


def _read_cpu_seconds(postgres: psutil.Process) -> float:
    """Return the CPU time so far of this process, and of the database's running and finished processes."""
    seconds = time.process_time()
    for process in (postgres, *postgres.children()):
        times = process.cpu_times()
        seconds += times.user + times.system + times.children_user + times.children_system
    return seconds
