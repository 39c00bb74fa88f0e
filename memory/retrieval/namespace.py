"""Read one person's memories. Their words and their history are in the search index, and other vectors in Mem0."""

import asyncio
import heapq
from collections.abc import Callable, Collection, Sequence
from itertools import batched
from math import ceil, sumprod
from typing import NamedTuple

import numpy as np

from memory.retrieval.catalogue import BEARING, OWN, WITH, is_history, is_message, is_passage, label_session
from memory.retrieval.index import SearchIndex
from memory.retrieval.keyword_index import score_bm25
from memory.retrieval.pool import MemoryPool
from memory.retrieval.query import to_first_person
from memory.retrieval.search import MemoryQuery, MemorySearch
from memory.retrieval.windows import read_embedded_text
from parley.identity import derive_id
from parley.ports import Embedder, MemoryStore
from parley.records import Memory, MemoryHit
from parley.text.words import normalise_text

type _Filter = Callable[[Memory], bool]

_MAX_SIMILAR = 60
_MAX_PASSAGES = 10  # that one search embeds
_MAX_NEAREST = 200  # The vector search knows no period, so most of its results are from other times.
_PAGE = 1_000  # memories. The host's other twins wait while these are parsed.
_MAX_SMALL_NAMESPACE = 500  # memories; above this, only the hits' own files would fit in a prompt


class Related(NamedTuple):
    """What is nearest to a question in meaning.

    Attributes:
        entries: From `EntryVectors`. Only their words find other memories.
        entities: Names in the graph.
    """

    entries: Sequence[MemoryHit] = ()
    entities: Sequence[str] = ()


class Namespace:
    """One person's memories. It holds none of them. All methods raise `RetrievalError` if a store is unavailable."""

    def __init__(self, person: str, index: SearchIndex, memory_store: MemoryStore, embedder: Embedder) -> None:
        self._person = person
        self._index = index
        self._memory_store = memory_store
        self._embedder = embedder

    async def _open_pool(self, allowed: _Filter) -> MemoryPool:
        return MemoryPool(self._person, self._index, await self._index.get_status(self._person), allowed)

    async def search(self, query: MemoryQuery, related: asyncio.Future[Related] | None = None) -> list[Memory]:
        """Return the matching memories, best first, and each wording once.

        Args:
            related: What other stores are finding for the question. Its words are looked up meanwhile.
        """

        async def read_words() -> MemorySearch:
            search = MemorySearch(self._person, self._index, await self._open_pool(query.admits), query)
            await search.read_question()
            await search.raise_entities((await related).entities if related else ())
            return search

        question = to_first_person(query.text, query.names)
        limit = query.enlarge(_MAX_SIMILAR if query.is_topic else _MAX_NEAREST)
        cosines, search = await asyncio.gather(self._find_nearest(question, related, limit), read_words())
        return await search.rank(cosines)

    async def _find_nearest(self, text: str, related: asyncio.Future[Related] | None, limit: int) -> dict[int, float]:
        """Return the cosines of the memories with the `limit` vectors that are nearest to a text, by number."""
        if not text.strip():
            return {}

        [vector] = await self._embedder.embed([text])
        found, in_mem0 = await asyncio.gather(
            self._index.find_nearest(self._person, vector, limit),
            self._memory_store.find_nearest(self._person, text, limit=limit),
        )
        entries = (await related).entries if related else ()
        hits = [*in_mem0, *entries[:limit]]
        best = heapq.nlargest(limit, [*(cosine for _, cosine in found), *(hit.cosine for hit in hits)])
        hits = [hit for hit in hits if hit.cosine >= best[-1]]  # The others are not worth looking up.

        # The index is ahead of Mem0, so what it lacks has been retracted.
        indexed = await self._index.find_events(self._person, {hit.journal_id for hit in hits})
        for hit in hits:
            id = str(derive_id("memory", self._person, hit.journal_id, hit.part))
            if id in indexed:
                found.append(([indexed[id]], hit.cosine))

        found.sort(key=lambda hit: -hit[1])
        return {number: max(0.0, cosine) for numbers, cosine in found[:limit] for number in numbers}

    async def find_similar(self, text: str, limit: int) -> list[Memory]:
        """Return the memories that contain a text, and then the closest ones. Each has its own cosine as `score`.

        People choose from these what to forget. A vector that a message shares with its neighbours cannot tell them
        apart, so a candidate without a stored vector of its own is embedded here.
        """
        if not text.strip():
            return []

        phrase = normalise_text(text)

        def has_phrase(memory: Memory) -> bool:
            return phrase in normalise_text(memory.text)

        pool = await self._open_pool(lambda memory: is_history(memory) or (is_passage(memory) and has_phrase(memory)))
        [postings] = await self._index.match(self._person, [text])
        by_words = score_bm25(postings, pool.size, pool.texts)
        matching = await pool.take_best(by_words, (by_words > 0) | (pool.texts <= _MAX_SIMILAR), _MAX_SIMILAR)
        # Mem0 would miss these passages: a rare word hardly moves their vector, which may also be yet to come.
        passages = [memory for memory in matching if not is_history(memory)][:_MAX_PASSAGES]
        texts = [*filter(is_history, matching), *passages]

        [query] = await self._embedder.embed([text])
        windows = await self._index.find_nearest(self._person, query, limit)
        members = np.array([number for numbers, _ in windows for number in numbers], dtype=np.intp)
        texts += await pool.take(members, max(2 * limit, _MAX_SIMILAR))

        candidates = {pool.numbers[memory.id]: memory for memory in texts}
        cosines = await self._index.compare(self._person, query, candidates)
        missing = [number for number in candidates if number not in cosines]
        vectors = await self._embedder.embed([read_embedded_text(candidates[number]) for number in missing])
        for number, vector in zip(missing, vectors, strict=True):
            cosines[number] = sumprod(query, vector)

        in_mem0 = await self._memory_store.search(self._person, text, limit=2 * limit)
        found = {memory.id: memory for memory in in_mem0 if memory.metadata.get("domain") != BEARING}
        for number, memory in candidates.items():
            found[memory.id] = memory.with_score(max(0.0, cosines[number]))
        return sorted(found.values(), key=lambda memory: (not has_phrase(memory), -memory.score, memory.id))[:limit]

    async def list_all(self) -> list[Memory]:
        """Return all memories, oldest first. That loads the whole history."""
        return (await self._index.list_memories(self._person))[::-1]

    async def list_own(self, allowed: _Filter, limit: int) -> list[Memory]:
        """Return up to `limit` allowed texts that the person may have written, except entries and calendars."""
        pool = await self._open_pool(allowed)
        labelled = await self._index.find_labelled(self._person, [OWN])
        return await pool.take(labelled[OWN], limit)

    async def count_texts(self, query: MemoryQuery) -> int:
        """Return about how many texts a search's period and person leave. Nothing is loaded, or checked for access."""
        pool = await self._open_scope(query)
        labels = [OWN, *await self._index.list_labels(self._person, WITH)]
        labelled = await self._index.find_labelled(self._person, labels)
        return int(np.count_nonzero(pool.scope & pool.mark(labelled.values())))

    async def list_scope(self, query: MemoryQuery) -> list[Memory]:
        """Return all allowed memories of a search's period and person."""
        pool = await self._open_scope(query)
        pages = batched(np.flatnonzero(pool.scope).tolist(), _PAGE)
        return [memory for page in pages for memory in await pool.load(page)]

    async def _open_scope(self, query: MemoryQuery) -> MemoryPool:
        """Return a pool whose scope is a search's period and person."""
        pool = await self._open_pool(query.admits)
        await MemorySearch(self._person, self._index, pool, query._replace(text="")).read_question()
        return pool

    async def list_written(self, query: MemoryQuery, limit: int) -> list[Memory]:
        """Return the last `limit` allowed texts that the owner may have written, to the query's person, if any."""
        own = (await self._index.find_labelled(self._person, [OWN]))[OWN]
        if query.person:
            names = [label.removeprefix(WITH) for label in await self._index.list_labels(self._person, WITH)]
            search = MemorySearch(self._person, self._index, await self._open_pool(bool), query)
            own = np.intersect1d(own, np.flatnonzero(await search.find_conversations(query.person, names)))
        pool = await self._open_pool(query.admits)
        return await pool.take(own[::-1], limit)

    async def load_events(self, journal_ids: Collection[str]) -> list[Memory]:
        """Return the memories of these journal events."""
        numbers = await self._index.find_events(self._person, journal_ids)
        return list((await self._index.load(self._person, list(numbers.values()))).values())

    async def find_questions(self, replies: Sequence[Memory], allowed: _Filter) -> dict[str, Memory]:
        """Find the other person's message that directly precedes each own one, on the same day or the day before.

        It is looked up instead of stored with the reply, so that erasing or hiding it leaves no copy.

        Returns:
            Those that exist and are `allowed`, by the ID of their reply.
        """
        own = [reply for reply in replies if is_message(reply) and reply.metadata.get("sender") == self._person]
        if not own:
            return {}

        pool = await self._open_pool(is_message)
        labels = {label_session(reply, days_before) for reply in own for days_before in (1, 0)}
        labelled = await self._index.find_labelled(self._person, labels)
        loaded = await pool.load_sessions([pool.narrow(numbers) for numbers in labelled.values()])
        sessions = dict(zip(labelled, loaded, strict=True))

        questions: dict[str, Memory] = {}
        for reply in own:
            previous = None
            for message in sessions[label_session(reply, 1)] + sessions[label_session(reply)]:
                if message.id == reply.id and previous and allowed(previous):
                    questions[reply.id] = previous
                elif message.metadata.get("sender") != self._person:
                    previous = message
                elif message.metadata["journal_id"] != reply.metadata["journal_id"]:
                    previous = None
        return questions

    async def find_surrounding(self, hits: Sequence[Memory], limit: int, allowed: _Filter = bool) -> list[Memory]:
        """Return up to `limit` other allowed passages of the hits' files, nearest first (parent-document retrieval).

        Args:
            hits: Search results, best first. Distances to a better hit count less.
        """
        ids = {hit.id for hit in hits}
        pool = await self._open_pool(lambda memory: memory.id not in ids and is_passage(memory) and allowed(memory))
        placed = [hit for hit in hits if "sha256" in hit.metadata]
        count = ceil(2 * limit / max(1, len(placed)))  # more than its share, since hits are often neighbours

        neighbours = await self._index.find_around(self._person, placed, count)
        neighbours.sort(key=lambda near: ((5 + near.hit) * near.gap, near.number))
        numbers = list(dict.fromkeys(near.number for near in neighbours))
        return await pool.take(np.array(numbers, dtype=np.intp), limit)

    async def list_few_passages(self, query: MemoryQuery) -> list[Memory]:
        """Return all allowed passages, newest first, unless the person has far more memories than fit a prompt."""
        pool = await self._open_pool(lambda memory: is_passage(memory) and query.allowed(memory))
        passages = await pool.load(range(pool.size)) if pool.texts <= query.enlarge(_MAX_SMALL_NAMESPACE) else []
        return sorted(passages, key=lambda memory: (memory.metadata["created_at"], memory.id), reverse=True)
