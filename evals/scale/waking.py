"""The CPU time of a woken twin's first search, which has to load and index its memories.

The memories are a generated chat export, packed as an import packs it. Their vectors are random, and there is no graph.
"""

import asyncio
import gc
import re
import tempfile
import time
import uuid
import zlib
from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from datetime import UTC, datetime
from pathlib import Path
from statistics import median

import numpy as np

from evals.growth.chat_export import FILE_NAME, OWNER, generate_export
from memory import embedded_postgres
from memory.retrieval.mem0_store import Mem0Store
from memory.retrieval.namespace import MemoryQuery, Namespace
from parley.clock import SystemClock
from parley.ports import NewMemory
from parley.records import Memory
from parley.system.processes import reduce_garbage_collection, tune_interpreter
from parley.text.caches import clear_caches

_PERSON = "robin"
_NOW = datetime(2026, 1, 1, tzinfo=UTC)
_LINE = re.compile(r"(?P<at>.+?) - (?P<author>.+?): (?P<text>.+)")
_QUESTIONS = (
    "What did I say about the garden in Porto?",
    "Where do I like to have dinner?",
    "What did Sam and I plan in March?",
    "When was the train late?",
    "Which film did Tess recommend?",
)


class _RandomEmbedder:
    """Gives each text a random vector of its own."""

    model = "random"
    dimension = 384

    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        """Return a vector for each text, the same in every run."""
        generators = (np.random.default_rng(zlib.crc32(text.encode())) for text in texts)
        return [generator.normal(size=self.dimension).round(3).tolist() for generator in generators]


def measure_waking(memories: int, seed: int) -> dict[str, float]:
    """Fill a temporary store, and return this process's median CPU seconds for a first search and for its repetition.

    Raises:
        ValueError: A search found nothing, so its time would mean nothing.
    """
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="parley-bench-")))
        stack.callback(embedded_postgres.stop, folder)
        return asyncio.run(_measure(embedded_postgres.start_or_join(folder), memories, seed))


async def _measure(conninfo: str, memories: int, seed: int) -> dict[str, float]:
    """Fill the given Postgres, and wake a twin for each question, with a server's settings of the interpreter."""
    async with Mem0Store(conninfo, _RandomEmbedder(), SystemClock()) as store:
        reduce_garbage_collection()
        tune_interpreter()
        await store.write(_PERSON, list(_generate_messages(memories, seed)))
        first, second = zip(*[await _time_searches(store, question) for question in _QUESTIONS], strict=True)
    return {"first_search_cpu_s": median(first), "second_search_cpu_s": median(second)}


async def _time_searches(store: Mem0Store, question: str) -> tuple[float, float]:
    """Return the CPU seconds of a search with nothing in memory, and of the same search after it."""
    query = MemoryQuery(question, [OWNER], _NOW, _allow_all)
    clear_caches()
    gc.collect()

    started = time.process_time()
    namespace = Namespace(_PERSON, store, reversed(await store.list_memories(_PERSON)))
    if not await namespace.search(query):
        raise ValueError(f"Parley found no memories for {question!r}")

    woken = time.process_time()
    await namespace.search(query)
    return woken - started, time.process_time() - woken


def _allow_all(_: Memory) -> bool:
    return True


def _generate_messages(count: int, seed: int) -> Iterator[NewMemory]:
    """Yield the memories of a chat export with so many messages."""
    for line in _LINE.finditer(generate_export(count, _NOW, seed).decode()):
        is_own = line["author"] == OWNER
        place = {"part": 0, "source_file": FILE_NAME, "sha256": "0" * 64, "start": line.start(), "end": line.end()}
        yield NewMemory(
            text=line["text"],
            journal_id=str(uuid.UUID(int=line.start())),
            transaction_id="0" * 32,
            created_at=datetime.strptime(line["at"], "%d/%m/%Y, %H:%M").replace(tzinfo=UTC),
            source="document" if is_own else "context",
            domain="message",
            whose="own" if is_own else "other",
            speaker=None if is_own else line["author"],
            importance=0.5 if is_own else 0.3,
            extra={**place, "thread": "Old flatmates", **({"sender": _PERSON} if is_own else {})},
        )
