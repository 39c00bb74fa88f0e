"""Search one person's memories: Mem0's cosine, and the stages that gain on it in the PrefEval or LoCoMo benchmark."""

import heapq
from bisect import bisect_left, insort
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import date, datetime, timedelta
from functools import lru_cache
from itertools import islice
from typing import NamedTuple

from memory.retrieval.keyword_index import KeywordIndex, tokenize
from memory.retrieval.query import find_names, find_subjects, strip_names, to_first_person
from memory.retrieval.windows import (
    Session,
    find_session,
    measure_coverage,
    read_day,
    score_in_context,
    select_by_date,
    sort_messages,
)
from parley.ports import MemoryStore
from parley.records import Memory
from parley.text.temporal.dates import TIME_WORD

_MAX_CANDIDATES = 60  # from each of vector and keyword search
_MAX_SESSIONS = 12  # whose messages are ranked in context

# Weights, in units of cosine: for all memories, and for imported messages among themselves.
_WORDS_WEIGHT = 0.8
_ENTITY_WEIGHT = 0.15
_BM25_WEIGHT = 0.25
_SPEAKER_WEIGHT = 0.2
_DATE_WEIGHT = 0.5
_MAX_SMALL_NAMESPACE = 500  # memories; above this, only the hits' own files would fit in a prompt


class MemoryQuery(NamedTuple):
    """A search request.

    Attributes:
        text: The question.
        names: The name and aliases of the owner of the memories.
        at: The current time, for expiry and relative dates.
        allowed: The access filter. Other memories are neither returned nor used as context.
        entities: The names of the graph entities that match the question.
    """

    text: str
    names: Sequence[str]
    at: datetime
    allowed: Callable[[Memory], bool]
    entities: Sequence[str] = ()

    def admits(self, memory: Memory) -> bool:
        """Whether a memory is allowed and has not expired."""
        return self.allowed(memory) and not is_expired(memory, self.at)


class Namespace:
    """An index of one person's memories by ID, event, keyword, chat session and place in a file.

    Earlier questions resemble a new one more than its answer does, so they are indexed apart.

    Attributes:
        known: All memories by ID.
    """

    def __init__(self, person: str, memory_store: MemoryStore, memories: Iterable[Memory]) -> None:
        self._person = person
        self._memory_store = memory_store
        self.known: dict[str, Memory] = {}
        self._index = KeywordIndex()
        self._question_index = KeywordIndex()
        self._questions: dict[str, Memory] = {}
        self._events: dict[str, list[str]] = {}
        self._files: dict[str, list[tuple[int, str]]] = {}  # the start and ID of each passage, in order
        self._sessions: dict[Session, dict[str, Memory]] = {}
        self._speakers: set[str] = set()
        for memory in memories:
            self.add(memory)

    def add(self, memory: Memory) -> None:
        """Index a memory, replacing one with the same ID. The store is not changed."""
        self._remove(memory.id)
        self.known[memory.id] = memory
        self._events.setdefault(memory.metadata.get("journal_id", ""), []).append(memory.id)

        if memory.metadata.get("is_question"):
            self._questions[memory.id] = memory
            self._question_index.add(memory.id, memory.text)
        else:
            self._index.add(memory.id, memory.text)

        if _is_passage(memory):
            insort(self._files.setdefault(memory.metadata["sha256"], []), (memory.metadata["start"], memory.id))
        if (session := find_session(memory)) is not None:
            self._sessions.setdefault(session, {})[memory.id] = memory
            if speaker := memory.metadata.get("speaker"):
                self._speakers.add(speaker)

    def forget(self, journal_ids: Iterable[str]) -> None:
        """Remove the memories of these journal events from the index. The store is not changed."""
        for journal_id in journal_ids:
            for id in self._events.pop(journal_id, ()):
                self._remove(id)

    def _remove(self, id: str) -> None:
        """Take a memory out of the indexes. An unknown ID is ignored."""
        if (memory := self.known.pop(id, None)) is None:
            return

        index = self._question_index if self._questions.pop(id, None) else self._index
        index.remove(id)
        if _is_passage(memory):
            places = self._files[memory.metadata["sha256"]]
            del places[bisect_left(places, (memory.metadata["start"], id))]
        if (session := find_session(memory)) is not None:
            del self._sessions[session][id]

    def find_question(self, reply: Memory, allowed: Callable[[Memory], bool]) -> Memory | None:
        """Find the other person's message that directly precedes an own message, on the same day or the day before.

        It is looked up instead of stored with the reply, so that erasing or hiding it leaves no copy.

        Args:
            allowed: Returns whether the caller may see a message. If it rejects the one found, the result is None.
        """
        session = find_session(reply)
        if session is None or reply.metadata.get("sender") != self._person:
            return None

        thread, day = session
        day_before = self._sessions.get((thread, day - timedelta(days=1)), {})
        same_day = self._sessions.get(session, {})

        previous = None
        for message in sort_messages([*day_before.values(), *same_day.values()]):
            if message.id == reply.id:
                return previous if previous is not None and allowed(previous) else None
            if message.metadata.get("sender") != self._person:
                previous = message
            elif message.metadata["journal_id"] != reply.metadata["journal_id"]:
                previous = None
        return None

    def search_questions(self, words: str) -> list[Memory]:
        """Return the 60 earlier questions that best match the words, or all if there are no more."""
        if len(self._questions) <= _MAX_CANDIDATES:
            return list(self._questions.values())
        return [self.known[id] for id in self._question_index.search(words, limit=_MAX_CANDIDATES)]

    def find_surrounding(self, hits: Sequence[Memory]) -> Iterator[Memory]:
        """Yield the other passages of the hits' files, nearest to a hit first (parent-document retrieval).

        If the person has at most 500 memories, the passages of other files follow, newest first.

        Args:
            hits: Search results, best first. Distances to a better hit count less.
        """
        placed = [(rank, hit) for rank, hit in enumerate(hits) if hit.metadata.get("sha256") in self._files]
        walks = [self._walk_file(hit, step, weight=5 + rank) for rank, hit in placed for step in (-1, 1)]
        seen = {hit.id for hit in hits}
        for _, id in heapq.merge(*walks):
            if id not in seen:
                seen.add(id)
                yield self.known[id]

        if len(self.known) <= _MAX_SMALL_NAMESPACE:
            rest = [memory for memory in self.known.values() if _is_passage(memory) and memory.id not in seen]
            yield from sorted(rest, key=lambda memory: (memory.metadata["created_at"], memory.id), reverse=True)

    def _walk_file(self, hit: Memory, step: int, weight: int) -> Iterator[tuple[int, str]]:
        """Yield the weighted distance and ID of each passage after a hit, or with a `step` of -1, before it.

        The distance is the gap between their offsets in the file, times `weight`.
        """
        places = self._files[hit.metadata["sha256"]]
        at = hit.metadata["start"]
        index = bisect_left(places, (at, "")) + min(step, 0)
        while 0 <= index < len(places):
            start, id = places[index]
            yield weight * max(0, start - at, at - self.known[id].metadata["end"]), id
            index += step

    async def search(self, search: MemoryQuery) -> list[Memory]:
        """Return the matching memories, best first, and each wording once.

        Imported messages are ordered by context within the places that messages get, so they crowd out no note.

        Raises:
            RetrievalError: The store is unavailable.
        """
        question = to_first_person(search.text, search.names)
        nearest = await self._memory_store.search(self._person, question, limit=_MAX_CANDIDATES, questions=False)
        ranked = self._rank_memories(search, nearest)

        messages = iter(self._rank_messages(search, nearest) if self._sessions else ())
        for place, memory in enumerate(ranked):
            if find_session(memory):
                ranked[place] = next(messages, memory).with_score(memory.score)
        return deduplicate(ranked)

    def search_messages(self, words: str) -> list[Memory]:
        """Return the 60 imported messages that best match the words, or all if there are no more."""
        messages = (message for session in self._sessions.values() for message in session.values())
        first = list(islice(messages, _MAX_CANDIDATES + 1))
        if len(first) <= _MAX_CANDIDATES:
            return first

        matches = (self.known[id] for id in self._index.search(words))
        return list(islice(filter(find_session, matches), _MAX_CANDIDATES))

    def _rank_memories(self, search: MemoryQuery, nearest: Sequence[Memory]) -> list[Memory]:
        """Rank the allowed, unexpired memories that the vector search (`nearest`), keywords or entities find.

        The score adds the cosine, the coverage of the question's words, and a bonus for named entities.

        Coverage is squared: one word in common is chance, but all of them are a lookup of a name or a code.
        """
        words = strip_names(search.text, search.names)
        cosines = _read_cosines(nearest)
        terms = self._index.weigh_terms(words)
        entities = self._score_entities(search)

        candidates = {id: self.known[id] for id in (*self._index.search(words, limit=_MAX_CANDIDATES), *entities)}
        candidates |= {memory.id: memory for memory in nearest}
        scored = []
        for id, memory in candidates.items():
            if search.admits(memory):
                score = cosines[id] + _WORDS_WEIGHT * measure_coverage(terms, [id]) ** 2 + entities.get(id, 0.0)
                scored.append(memory.with_score(score))
        return sorted(scored, key=lambda memory: (-memory.score, memory.id))

    def _rank_messages(self, search: MemoryQuery, nearest: Sequence[Memory]) -> list[Memory]:
        """Rank the imported chat messages of the days and threads that best match the question, best first.

        Each is scored with its neighbours, its date and its writer. A speaker's name in the question says who wrote the
        answer, not what is in it.
        """
        speakers = find_names(search.text, self._speakers)
        words = strip_names(search.text, [*search.names, *speakers])

        matches = _read_cosines(nearest)
        terms = self._index.weigh_terms(words)
        entities = self._score_entities(search)
        bm25 = self._index.search(words, limit=3 * _MAX_CANDIDATES)
        best_bm25 = max(bm25.values(), default=1.0)
        for id, score in bm25.items():
            matches[id] += _BM25_WEIGHT * score / best_bm25

        dated = select_by_date(search.text, self._sessions, search.at.date())
        subjects = find_subjects(search.text, search.names, speakers)
        hits = {id: matches[id] + entities.get(id, 0.0) for id in (*matches, *entities)}

        scores: dict[str, float] = {}
        for session in self._select_sessions(search, hits, dated):
            messages = sort_messages(filter(search.admits, self._sessions[session].values()))
            in_context = score_in_context(messages, [matches[message.id] for message in messages], terms, search.text)
            for message, score in zip(messages, in_context, strict=True):
                scores[message.id] = score + entities.get(message.id, 0.0) + _DATE_WEIGHT * (session in dated)
                data = message.metadata
                writers = search.names if data.get("sender") == self._person else [data.get("speaker")]
                if subjects.intersection(writers):
                    scores[message.id] += _SPEAKER_WEIGHT

        return [self.known[id] for id in sorted(scores, key=lambda id: (-scores[id], id))]

    def _select_sessions(self, search: MemoryQuery, hits: Mapping[str, float], dated: set[Session]) -> list[Session]:
        """Return up to `_MAX_SESSIONS` days of chat threads, ranked by the score of their best allowed message.

        `hits` has the scores by memory ID. The sessions in `dated`, from the time that was asked about, get a bonus.
        """
        best = dict.fromkeys(dated, 0.0)
        for id, score in hits.items():
            memory = self.known.get(id)
            if memory and (session := find_session(memory)) and search.admits(memory):
                best[session] = max(best.get(session, 0.0), score)

        scores = {session: score + _DATE_WEIGHT * (session in dated) for session, score in best.items()}
        return heapq.nlargest(_MAX_SESSIONS, scores, key=lambda session: (scores[session], session))

    def _score_entities(self, search: MemoryQuery) -> dict[str, float]:
        """Return a bonus by memory ID for naming one of `search.entities`. It is smaller for a frequent name.

        Names are looked up in the current texts, so they also lead to chat turns, and never to a deleted memory.
        """
        scores: dict[str, float] = {}
        for name in search.entities:
            ids = list(islice(self._index.find_containing(name), _MAX_CANDIDATES + 1))
            if len(ids) <= _MAX_CANDIDATES:
                scores |= {id: max(scores.get(id, 0.0), _ENTITY_WEIGHT / len(ids) ** 0.5) for id in ids}
        return scores


def _is_passage(memory: Memory) -> bool:
    """Return whether a memory is a piece of a file's text, rather than an entry extracted from it or a chat turn."""
    return "sha256" in memory.metadata and memory.metadata["source"] != "preference"


def _read_cosines(nearest: Sequence[Memory]) -> defaultdict[str, float]:
    """Return the cosines of a vector search by memory ID.

    A memory that the store did not return counts as much as the last one that it did.
    """
    lowest = min((memory.score for memory in nearest), default=0.0)
    return defaultdict(lambda: lowest, {memory.id: memory.score for memory in nearest})


def is_expired(memory: Memory, at: datetime) -> bool:
    """Return whether the memory's `expiration_date`, a UTC day, has ended by `at`."""
    last_day = memory.metadata.get("expiration_date")
    return last_day is not None and date.fromisoformat(last_day) < at.date()


def deduplicate(ranked: Iterable[Memory]) -> list[Memory]:
    """Merge memories with the same author and words, keeping the latest at the best rank.

    A message is preferred to the preference that was extracted from it. "I ran today" is kept once for each day.
    """
    copies: defaultdict[tuple[object, ...], list[Memory]] = defaultdict(list)
    for memory in ranked:
        words, names_time = _read_wording(memory.text)
        data = memory.metadata
        day = read_day(memory) if names_time else None
        copies[data.get("whose"), data.get("speaker"), day, "?" in memory.text, words].append(memory)
    return [max(group, key=_recency_key).with_score(group[0].score) for group in copies.values()]


@lru_cache(maxsize=20_000)
def _read_wording(text: str) -> tuple[str, bool]:
    """Return a text's normalised words, and whether it names a time, such as "today"."""
    return " ".join(tokenize(text)), TIME_WORD.search(text) is not None


def _recency_key(memory: Memory) -> tuple[str, bool]:
    """Return a sort key that puts later memories last and, within one second, a message after its entry."""
    return memory.metadata["created_at"][:19], memory.metadata.get("source") != "preference"
