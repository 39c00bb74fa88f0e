"""How long it takes to erase somebody with many memories, beside a neighbour with a tenth as many who stays.

They are written past the readers, with random vectors: each is an event and a row of Mem0, every 50th a wish with its
facts in the graph. What is timed is the HTTP call, until the stores' files are written anew.
"""

import asyncio
import hashlib
import time
from collections.abc import Mapping, Sequence
from datetime import datetime
from itertools import batched

import numpy as np

from actors.card.memories import memories_of
from graph import embedded_falkordb
from graph.projection import personal_facts
from memory.encoders.embedding import ShippedEmbedder
from memory.journal.events import PostgresJournal
from memory.journal.leases import PostgresLeases
from memory.postgres import Postgres
from memory.recall.mem0_recall import Mem0Recall
from parley.clock import SetClock
from parley.identity import new_transaction, twin_address
from parley.records import Draft, EpisodeKind, Fence
from scenarios.benchmarks.bench_house import NOW, BenchHouse, bench_house
from scenarios.benchmarks.table import Bench, Figures, Progress

MEMORIES, _BATCH, _WISH_EVERY = 100_000, 1000, 50
_CLOCK = SetClock(datetime.fromisoformat(NOW))


class _RandomVectors(ShippedEmbedder):
    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        return np.random.default_rng(len(texts)).integers(-99, 100, (len(texts), self.dimension)).astype(float).tolist()


def run(bench: Bench, progress: Progress) -> tuple[Mapping[str, Figures], Mapping[str, Mapping[str, Figures]]]:
    many = bench.limit or MEMORIES
    sizes = {"leaver": many, "neighbour": many // 10}
    progress.begin(sum(-(-size // _BATCH) for size in sizes.values()))
    with bench_house({"INGESTION__ENTITIES": "false"}) as house:
        uploads = {uid: house.upload(house.person(uid), {"notes.md": _notes(uid)}) for uid in sizes}
        for upload in uploads.values():
            house.ingested(upload)
        house.stop()
        asyncio.run(_fill(house, sizes, progress))
        house.start()
        house.call("GET", f"/twin/{house.person('newcomer')}/memories")  # the stores are open
        paths = {
            "one memory": f"/twin/leaver/memories/{_draft('leaver', 0).id}",
            "the person": "/people/leaver",
            "an upload": f"/uploads/{uploads['neighbour']}",
            "nearly nothing": "/people/newcomer",
        }
        return {name: _timed(house, path) for name, path in paths.items()}, {}


def _timed(house: BenchHouse, path: str) -> Figures:
    began = time.perf_counter()
    removed = house.call("DELETE", path)["removed"]
    return {"memories": removed["mem0"], "seconds": time.perf_counter() - began}


async def _fill(house: BenchHouse, sizes: Mapping[str, int], progress: Progress) -> None:
    from graph.graphiti_graph import open_graph  # seconds, which other benchmarks need not pay

    embedder = _RandomVectors()
    graph = open_graph(embedded_falkordb.start_or_join(house.state / "graph"), embedder, _CLOCK)
    async with Postgres(house.conninfo) as postgres, Mem0Recall(house.conninfo, embedder, _CLOCK) as recall:
        journal, leases = PostgresJournal(postgres, _CLOCK), PostgresLeases(postgres)
        for uid, size in sizes.items():
            for numbers in batched(range(size), _BATCH):
                episodes = await journal.append([_draft(uid, number) for number in numbers], new_transaction())
                await recall.write(uid, memories_of(uid, episodes))
                await graph.put_facts(personal_facts(uid, uid, episodes))
                progress.step(f"{uid}'s memories")
            epoch, position = await leases.claim(stream := twin_address(uid), "bench")
            await leases.advance(Fence(address=stream, epoch=epoch), position, await journal.head(stream))
        await postgres.execute("outbox_clear", prefix="")
    await graph.close()


def _notes(uid: str) -> bytes:
    return f"These are the notes of {uid}.".encode()


def _draft(uid: str, number: int) -> Draft:
    file, thing = hashlib.sha256(_notes(uid)).hexdigest(), f"specimen{number:06}"
    text = f"I love the {thing} that we found at the lake last summer, when the water was so low."
    place = {"start": 100 * number, "end": 100 * number + len(text)}
    passages = [{"text": text, "own": True, **place}]
    chunk = {"sha256": file, "name": "notes.md", "chunk": number, "text": text, "passages": passages, **place}
    wish = {"kind": "like", "object": thing, "slot": thing, "polarity": 1, "strength": 0.9, "quote": text}
    wish = {**wish, "valid_from": NOW, "dated_by": "upload", "span": {"document": file, **place}}
    kind, payload = (EpisodeKind.CHUNK, chunk) if number % _WISH_EVERY else (EpisodeKind.PREFERENCE, wish)
    return Draft(stream=twin_address(uid), kind=kind, key=f"{kind}:{number}", occurred_at=_CLOCK.now(), payload=payload)
