"""`python -m evals hosting`: one host's memory while 1,000 twins, some of them large, wake and chat. It needs Linux.

The host and its twins are the product's, and run in this process. The stores, the embedder and the LLM are stand-ins
that hold next to nothing, so the process grows by what a server's host would hold for its twins.
"""

import asyncio
import random
import resource
import time
from collections.abc import AsyncGenerator, Sequence
from copy import replace
from datetime import datetime, timedelta
from hashlib import sha256
from statistics import median
from typing import Any, cast, override

import numpy as np
import psutil

from actors.chatting.replier import Replier
from actors.hosting.host import TwinHost
from actors.hosting.remote import Invocation
from evals.bench import Bench
from evals.prose import ProseGenerator
from evals.temporary_server import NOW
from memory.retrieval.index import Advance
from parley.clock import FixedClock
from parley.events.imports import Revision
from parley.events.twin import PreferenceStated
from parley.identity import new_transaction, twin_address
from parley.journal import NewEvent, StoredEvent
from parley.profile.entries import Statement
from parley.profile.extraction import Author
from parley.profile.tastes import Preference
from parley.records import Span
from parley.settings import Settings
from parley.system.processes import tune_interpreter
from scenarios.library.in_memory.index import InMemoryIndex
from scenarios.library.in_memory.twin import InMemoryStore, InMemoryTwin
from scenarios.reporting import Figures, Progress

_TWINS = 1000
_TWINS_PER_LARGE = 25
_LARGE_ENTRIES = 4000  # from about 50,000 messages
_SMALL_ENTRIES = 40
_MB = 2**20
_CLOCK = FixedClock(datetime.fromisoformat(NOW))


class _Models:
    """An embedder with random vectors, and an LLM with one answer."""

    model = "random"
    dimension = 384

    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        """Return a random vector for each text."""
        return np.random.default_rng(0).random((len(texts), self.dimension)).tolist()

    async def stream(self, _messages: object) -> AsyncGenerator[str]:
        """Yield the answer."""
        yield "Let me think about that. [no statement]"


class _RandomVectors(InMemoryStore):
    """Hands out a new vector for each of the events with these IDs."""

    def __init__(self, ids: Sequence[str]) -> None:
        super().__init__(_Models())
        self._ids = ids

    @override
    async def load_entry_vectors(self, person: str, journal_ids: Sequence[str] | None) -> dict[str, list[bytes]]:
        vectors = np.random.default_rng(0).random((len(self._ids), _Models.dimension), np.float32)
        return {id: [vector.tobytes()] for id, vector in zip(self._ids, vectors, strict=True)}


class _Guest:
    """A `HostedTwin` on stores in memory."""

    def __init__(self, owner: InMemoryTwin) -> None:
        self._owner = owner

    @property
    def size_mb(self) -> float:
        """An estimate of the memory that it takes."""
        return self._owner.twin.memory.estimate_size_mb()

    async def run(self, invocation: Invocation, _caller_left: asyncio.Event) -> Any:
        """Call a method of the twin, or else have its person chat."""
        return await invocation.run(self._owner if invocation.method == "chat" else self._owner.twin)

    async def release(self) -> None:
        """Part the twin from its stand-in stores, which refer back to it as a server's do not."""
        del self._owner.twin


class _Factory:
    """A `TwinFactory` whose twins have as many entries as `sizes` says for their person."""

    def __init__(self, sizes: dict[str, int], prose: ProseGenerator) -> None:
        self._sizes = sizes
        self._payloads = [_write_entry(number, prose).model_dump_json() for number in range(max(sizes.values()))]

    async def open(self, *_: object) -> _Factory:
        """Return this factory."""
        return self

    async def refresh(self) -> bool:
        """Return False, since the LLM stays the same."""
        return False

    async def activate(self, person: str) -> _Guest:
        """Restore a twin whose entries are all projected. It parses their JSON, and so shares nothing with others."""
        stream = twin_address(person)
        events: list[StoredEvent] = []
        for version, payload in enumerate(self._payloads[: self._sizes[person]], 1):
            event = PreferenceStated.model_validate_json(payload)
            new = NewEvent(stream=stream, key=str(version), occurred_at=_CLOCK.now(), event=event)
            events.append(new.to_stored(version=version, recorded_at=_CLOCK.now(), transaction_id=new_transaction()))

        models = cast(Any, _Models())
        store = cast(Any, _RandomVectors([str(stored.id) for stored in events]))
        index = InMemoryIndex()
        owner = InMemoryTwin(Author(uid=person, name=person), models, _CLOCK, models, memory_store=store, index=index)
        journal = owner.journal.share(stream).events
        journal += events

        await owner.activate()
        memory = owner.twin.memory
        await index.write(person, [], advance=Advance(memory.fence, 0, len(events)))
        memory.projections.unprojected.clear()
        journal[:] = events[-1:] * len(events)  # On a server, the events stay in Postgres.
        return _Guest(owner)


def _write_entry(number: int, prose: ProseGenerator) -> PreferenceStated:
    """Return an entry as an LLM imports it from a chat."""
    at = _CLOCK.now() - timedelta(hours=number)
    quote = prose.make_sentence()
    content_hash = sha256(quote.encode()).hexdigest()
    statement = Statement(
        value=Preference(subject=f"{prose.make_word()} {prose.make_word()} {prose.make_word()}", score=0.6),
        quote=quote,
        origin="llm",
        stated_at=at,
        valid_from=at,
        source_file="WhatsApp Chat with Sam.txt",
        span=Span(document="0" * 64, start=200 * number, end=200 * number + len(quote)),
        sentences=(content_hash[:32],),
        audience="group",
        wording=prose.make_sentence(),
        filed_under="food",
    )
    return PreferenceStated(
        statement=statement, revision=Revision(item=content_hash[:32], digest=content_hash, read_at=at)
    )


def run(bench: Bench, _: Progress) -> tuple[dict[str, Figures], dict[str, dict[str, Figures]]]:
    """Return the host's memory against its limit, and the memory and CPU time of a small and a large twin."""
    return asyncio.run(_measure(bench)), {}


async def _measure(bench: Bench) -> dict[str, Figures]:
    """Open the page of each person and chat: the small twins and some large ones to weigh them, then all at random."""
    sizes = {}
    for number in range(bench.limit or _TWINS):
        sizes[f"p{number}"] = _SMALL_ENTRIES if number % _TWINS_PER_LARGE else _LARGE_ENTRIES
    small = [person for person in sizes if sizes[person] == _SMALL_ENTRIES]
    large = [person for person in sizes if sizes[person] == _LARGE_ENTRIES]

    prose = ProseGenerator(bench.seed)
    factory = _Factory(sizes, prose)
    limit_mb = bench.options["memory_mb"]
    settings = Settings.model_validate({"ray": {"twin_memory_mb": limit_mb}})
    host = TwinHost(settings, "host", cast(Any, factory.open), cast(Any, None))
    await _visit(host, small[:1], prose)  # It loads what all twins share.
    tune_interpreter()

    empty_mb = _read_rss_mb()
    report: dict[str, Figures] = {}
    for name, people in {"small": small[1:], "large": large[:3]}.items():
        before_mb = _read_rss_mb()
        times = await _visit(host, people, prose)
        estimate_mb = (await factory.activate(people[0])).size_mb
        report[name] = {"MB": (_read_rss_mb() - before_mb) / len(people), "estimated_MB": estimate_mb, **times}

    await _visit(host, random.Random(bench.seed).sample(list(sizes), len(sizes)), prose)
    peak_mb = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
    report["host"] = {
        "MB": round(peak_mb - empty_mb),
        "limit_MB": limit_mb,
        "empty_MB": round(empty_mb),
        "twins": len(sizes),
        "large_twins": len(large),
        "awake_at_end": await host.count_active(),
    }
    return report


async def _visit(host: TwinHost, people: Sequence[str], prose: ProseGenerator) -> dict[str, float]:
    """Wake each twin as the page does, and chat twice. Return the median CPU time of each step."""
    times_ms: dict[str, list[float]] = {"waking_ms": [], "first_chat_ms": [], "second_chat_ms": []}
    for person in people:
        chats = [Invocation.of(InMemoryTwin.chat, prose.make_question()) for _ in range(2)]
        warm_up = replace(Invocation.of(Replier.warm_up), part="replier")
        for times, invocation in zip(times_ms.values(), [warm_up, *chats], strict=True):
            started = time.process_time()
            await host.ask(person, invocation)
            times.append(1000 * (time.process_time() - started))
    return {step: round(median(times)) for step, times in times_ms.items()}


def _read_rss_mb() -> float:
    """Return this process's resident memory."""
    return psutil.Process().memory_info().rss / _MB
