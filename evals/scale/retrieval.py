"""Retrieval latency in large stores, beside a plain Mem0 search followed by a plain Graphiti search.

Half of the memories belong to people with 100 each, and the other half to one person with a long history.

The stores are filled directly, because an import would take far longer than the measurement. Each memory is a document
passage of two generated sentences, out of 1,000, and its vector is the normalised sum of theirs. Its row is copied into
Mem0's table. Only the people who ask questions have a graph, which is written as usual. So the data has a realistic
size, but says nothing about the quality of the results.
"""

import asyncio
import random
import tempfile
import time
import uuid
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import AsyncExitStack, ExitStack
from datetime import UTC, datetime
from functools import partial
from itertools import batched
from pathlib import Path
from typing import Any

import numpy as np
from pydantic_core import to_json

from actors.chat.retrieval import Retrieval, RetrievalRequest
from actors.dependencies import Principal, TwinDependencies
from actors.profile.fold import ProfileFold
from actors.selection import EntrySelector
from evals.prose import ProseGenerator
from evals.scale.plain_mem0 import open_plain_mem0
from graph import embedded_falkordb
from graph.drivers import FalkorBackend
from graph.graphiti_graph import GraphitiGraph
from graph.ontology import Relation, document, named_entity, topic, twin
from memory import embedded_postgres
from memory.encoders.caching import CachingEmbedder
from memory.encoders.embedding import LocalEmbedder
from memory.journal.events import PostgresJournal
from memory.journal.leases import PostgresLeases, PostgresSnapshots
from memory.journal.registry import Registry
from memory.postgres import Connection, Postgres
from memory.retrieval.mem0_store import Mem0Store, build_metadata
from memory.retrieval.namespace import Namespace
from memory.retrieval.postgres_index import PostgresIndex
from negotiation.rooms import Rooms
from parley.clock import SystemClock
from parley.identity import person_group
from parley.ports import Embedder, NewMemory
from parley.records import Fact
from serving.jobs import build_answerer, build_extractor, build_matcher, build_twin_jobs

_TYPICAL_MEMORIES = 100
_TYPICAL_ASKERS = 20
_SENTENCES = 1000
_MEMORIES_PER_FACT = 10
_MAX_FACTS = 500  # each comes with one named entity
_QUESTIONS = 200
_LONG_QUESTIONS = 60
_ROWS_PER_COMMIT = 1000
_LONG = "long"
_WRITTEN_AT = datetime(2025, 1, 1, tzinfo=UTC)

type _Search = Callable[[str, str], Awaitable[None]]
"""Takes a person and a question."""


def measure_retrieval(memories: int, seed: int) -> dict[str, float]:
    """Fill temporary stores, and time both kinds of search in this process, in turns and on the same questions.

    Parley's side is everything that an active twin retrieves for an offline answer. The plain side uses each library's
    default limits, and each library embeds the question itself. No question is repeated.

    Returns:
        P95 in milliseconds: `parley_p95_ms` and `plain_p95_ms` for people with 100 memories, and `parley_long_p95_ms`
        and `plain_long_p95_ms` for the long history.

    Raises:
        ValueError: A search found nothing, so its time would mean nothing.
    """
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="parley-bench-")))
        stack.callback(embedded_postgres.stop, folder / "postgres")
        stack.callback(embedded_falkordb.stop, folder / "graph")
        conninfo = embedded_postgres.start_or_join(folder / "postgres")
        return asyncio.run(_measure(conninfo, embedded_falkordb.start_or_join(folder / "graph"), memories, seed))


async def _measure(conninfo: str, socket: str, memories: int, seed: int) -> dict[str, float]:
    """Fill the given Postgres and FalkorDB, and return the latencies that `measure_retrieval` describes."""
    prose = ProseGenerator(seed)
    clock = SystemClock()
    embedder = CachingEmbedder(LocalEmbedder())
    typical = [f"p{number}" for number in range(max(1, memories // 2 // _TYPICAL_MEMORIES))]
    sizes = dict.fromkeys(typical, _TYPICAL_MEMORIES) | {_LONG: max(_TYPICAL_MEMORIES, memories // 2)}
    askers = typical[:_TYPICAL_ASKERS]

    async with AsyncExitStack() as stack:
        postgres = await stack.enter_async_context(Postgres(conninfo))
        memory_store = await stack.enter_async_context(Mem0Store(conninfo, embedder, clock))
        graph = GraphitiGraph(FalkorBackend(socket), embedder, clock)
        plain_graph = GraphitiGraph(FalkorBackend(socket), LocalEmbedder(), clock)
        stack.push_async_callback(graph.close)
        stack.push_async_callback(plain_graph.close)

        await _copy_memories(postgres, sizes, prose, random.Random(seed))
        dependencies = _build_dependencies(postgres, memory_store, graph, embedder)
        twins = {uid: await _index_memories(uid, dependencies) for uid in (*askers, _LONG)}
        for uid in twins:
            await graph.put_facts(_make_facts(uid, min(sizes[uid] // _MEMORIES_PER_FACT, _MAX_FACTS), prose))

        mem0 = open_plain_mem0(conninfo, LocalEmbedder())
        stack.callback(mem0.vector_store.connection_pool.close)
        stack.callback(mem0.close)
        graphs = {uid: await plain_graph.open_graphiti(person_group(uid)) for uid in twins}

        searches = {"parley": partial(_search_parley, twins), "plain": partial(_search_plain, mem0, graphs)}
        questions = list(dict.fromkeys(prose.make_question() for _ in range(5 * _QUESTIONS)))
        short = await _time_searches(searches, askers, questions[:_QUESTIONS])
        long = await _time_searches(searches, [_LONG], questions[_QUESTIONS:][:_LONG_QUESTIONS])
    return {f"{name}_p95_ms": short[name] for name in short} | {f"{name}_long_p95_ms": long[name] for name in long}


async def _index_memories(person: str, dependencies: TwinDependencies) -> Retrieval:
    """Give the search index what Mem0 has of a person, and return their twin's retrieval."""
    for memories in batched(await dependencies.memory_store.list_memories(person), _ROWS_PER_COMMIT):
        await dependencies.index.write(person, memories)

    async def load_namespace() -> Namespace:
        return Namespace(person, dependencies.index, dependencies.memory_store, dependencies.embedder)

    selector = EntrySelector(ProfileFold(person, "Sam", "UTC"), dependencies.memory_store)
    return Retrieval(Principal(person, "Sam", (), "UTC"), dependencies, load_namespace, selector)


async def _time_searches(
    searches: Mapping[str, _Search], people: Sequence[str], questions: Sequence[str]
) -> dict[str, float]:
    """Return each search's P95 in milliseconds. They take turns at going first, which warms the database's cache."""
    for search in searches.values():
        for person in people:
            await search(person, "What do I like?")

    durations: dict[str, list[float]] = {name: [] for name in searches}
    for number, question in enumerate(questions):
        for name in sorted(searches, reverse=bool(number % 2)):
            started = time.perf_counter()
            await searches[name](people[number % len(people)], question)
            durations[name].append(time.perf_counter() - started)
    return {name: 1000 * float(np.percentile(seconds, 95)) for name, seconds in durations.items()}


async def _search_parley(twins: Mapping[str, Retrieval], person: str, question: str) -> None:
    """Run a twin's retrieval for a question. Raise `ValueError` unless it finds both memories and facts."""
    found = await twins[person].gather(RetrievalRequest(question, "bench", "", person))
    if not (found.evidence and found.facts):
        raise ValueError(f"Parley found no memories or no facts for {question!r}")


async def _search_plain(mem0: Any, graphs: Mapping[str, Any], person: str, question: str) -> None:
    """Search plain Mem0 and then plain Graphiti. Raise `ValueError` if Mem0 finds nothing."""
    if not mem0.search(question, filters={"user_id": person}, threshold=0.0)["results"]:
        raise ValueError(f"Mem0 found no memories for {question!r}")
    await graphs[person].search(question)  # without `group_ids`, which is faster on a graph of one group


def _build_dependencies(
    postgres: Postgres, memory_store: Mem0Store, graph: GraphitiGraph, embedder: Embedder
) -> TwinDependencies:
    """Build the dependencies of an offline twin on these stores."""
    journal = PostgresJournal(postgres, SystemClock())
    return TwinDependencies(
        journal=journal,
        leases=PostgresLeases(postgres),
        snapshots=PostgresSnapshots(postgres),
        memory_store=memory_store,
        index=PostgresIndex(postgres),
        graph=graph,
        embedder=embedder,
        people=Registry(postgres),
        rooms=Rooms(journal, SystemClock()),
        clock=SystemClock(),
        publish=lambda *_: asyncio.sleep(0),
        extractor=build_extractor(None),
        matcher=build_matcher(None),
        jobs=build_twin_jobs(None),
        answerer=build_answerer(None, embedder),
    )


async def _copy_memories(
    postgres: Postgres, sizes: Mapping[str, int], prose: ProseGenerator, rng: random.Random
) -> None:
    """Copy generated memories straight into Mem0's table. `sizes` gives their number by person."""
    sentences = [prose.make_sentence() for _ in range(_SENTENCES)]
    vectors = LocalEmbedder().embed_sync(sentences)

    async def copy_rows(owners: Sequence[str], connection: Connection) -> None:
        """Write one generated memory for each person ID in `owners`, which may repeat."""
        async with connection.cursor().copy("COPY memory (id, vector, payload) FROM STDIN") as copy:
            for person in owners:
                id = str(uuid.UUID(int=rng.getrandbits(128)))
                pair = rng.sample(range(_SENTENCES), 2)
                total = vectors[pair].sum(axis=0)
                vector = (total / np.linalg.norm(total)).astype(float).round(5).tolist()
                payload = _build_payload(person, id, " ".join(sentences[index] for index in pair))
                await copy.write_row((id, to_json(vector).decode(), to_json(payload).decode()))

    for owners in batched((person for person, size in sizes.items() for _ in range(size)), _ROWS_PER_COMMIT):
        await postgres.run(partial(copy_rows, owners))
    await postgres.run_autocommit(lambda connection: connection.execute("VACUUM ANALYZE memory"))


def _build_payload(person: str, id: str, text: str) -> dict[str, Any]:
    """Return the payload that Mem0 would store for a passage of a person's document."""
    memory = NewMemory(
        text=text,
        journal_id=id,
        transaction_id=id,
        created_at=_WRITTEN_AT,
        source="document",
        domain="passage",
        whose="own",
        importance=0.5,
    )
    return build_metadata(memory) | {"user_id": person, "data": text, "text_lemmatized": text}


def _make_facts(person: str, count: int, prose: ProseGenerator) -> list[Fact]:
    """Return `count` preferences and as many mentions of names."""
    make = partial(Fact, group=person_group(person), slot="", valid_at=_WRITTEN_AT, evidence_id="bench")
    owner = twin(person, "Sam")
    notes = document("0" * 64, "notes.md")

    facts: list[Fact] = []
    for _ in range(count):
        name = prose.make_word().title()
        dish = topic(f"{name} {prose.pick_dishes(1)[0]}")
        entity = named_entity(name, "PERSON")
        facts.append(make(source=owner, relation=Relation.LIKES, target=dish, text=f"Sam likes {dish.name}"))
        facts.append(make(source=notes, relation=Relation.MENTIONS, target=entity, text=f"notes.md mentions {name}"))
    return facts
