"""Search one person's memories: by Mem0's cosine, by words and titles, and by when and with whom they were written."""

import heapq
from bisect import bisect_left
from collections import ChainMap, defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from datetime import date, datetime, timedelta
from functools import lru_cache
from itertools import chain, islice
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from memory.retrieval.catalogue import UNDATED, Catalogue, read_title
from memory.retrieval.keyword_index import KeywordIndex, Scores, take_best, tokenize
from memory.retrieval.periods import TIME_WORD, find_periods
from memory.retrieval.query import find_names, find_people, find_subjects, strip_names, to_first_person
from memory.retrieval.ranking import (
    Terms,
    match_words,
    rank_with_feedback,
    score_in_context,
    score_nearness,
    score_resemblance,
)
from memory.retrieval.windows import Session, find_session, read_day, sort_messages
from parley.ports import MemoryStore
from parley.records import Memory
from parley.schedule import DateRange

type _Mask = NDArray[np.bool_]

_MAX_CANDIDATES = 60
_MAX_NEAREST = 200  # The vector search knows no period, so most of its results are from other times.
_MAX_PLAIN_HITS = 5  # that are scored even if many others fit the period or the person
_LEADING_HITS = 5
_CLOSEST_HITS = 3
_MAX_SESSIONS = 80
_MIN_SESSIONS = 16
_ENOUGH_MEMORIES = 330  # Long sessions take time to score, so fewer of them are taken.
_MAX_DELAY = timedelta(days=4)  # between an event and a text about it

# Weights, in units of cosine.
_ENTITY_WEIGHT = 0.15
_PERSON_WEIGHT = 0.3
_SPEAKER_WEIGHT = 0.2
_PERIOD_WEIGHT = 0.4
_AFTER_PERIOD_WEIGHT = 0.3

_MAX_SMALL_NAMESPACE = 500  # memories; above this, only the hits' own files would fit in a prompt


class MemoryQuery(NamedTuple):
    """A search request.

    Attributes:
        text: The question. It may be empty if there is a period or a person.
        names: The name and aliases of the owner of the memories.
        at: The current time, for expiry and relative dates. Days are counted in its zone.
        allowed: The access filter. Other memories are neither returned nor used as context.
        entities: The names of the graph entities that match the question.
        period: Search only what is from these days.
        person: Search only what names this person, or is from a conversation with them.
        is_topic: The days and people in the text are options to choose from, and do not say where to look.
    """

    text: str
    names: Sequence[str]
    at: datetime
    allowed: Callable[[Memory], bool]
    entities: Sequence[str] = ()
    period: DateRange | None = None
    person: str = ""
    is_topic: bool = False

    def admits(self, memory: Memory) -> bool:
        """Whether a memory is allowed and has not expired."""
        return self.allowed(memory) and not is_expired(memory, self.at)


class _Pool:
    """The memories of one search, by number: those of the index, and then any that only the store knows yet."""

    def __init__(self, index: KeywordIndex, known: dict[str, Memory], nearest: Iterable[Memory]) -> None:
        ahead = {memory.id: memory for memory in nearest if memory.id not in index.numbers}
        self._memories = ChainMap(known, ahead)
        self._numbers = ChainMap(index.numbers, {id: number for number, id in enumerate(ahead, len(index.ids))})
        self._ids = [*index.ids, *ahead]

    def __len__(self) -> int:
        return len(self._ids)

    def list_numbers(self, memories: Iterable[Memory]) -> list[int]:
        """Return the numbers of some memories, in order."""
        return [self._numbers[memory.id] for memory in memories]

    def pad[T: np.generic](self, values: NDArray[T], filler: int = 0) -> NDArray[T]:
        """Extend an array over the indexed memories to all of the pool."""
        return np.pad(values, (0, len(self) - len(values)), constant_values=filler)

    def look_up(self, scores: Scores, memories: Iterable[Memory]) -> dict[str, float]:
        """Return the scores of some memories, by ID."""
        return {memory.id: scores.item(self._numbers[memory.id]) for memory in memories}

    def take_best(self, scores: Scores, among: _Mask) -> Iterator[Memory]:
        """Yield the marked memories, highest score first."""
        return (self._memories[id] for id in take_best(scores, np.flatnonzero(among), self._ids))


class _Signals(NamedTuple):
    """What speaks for the memories in one search.

    Attributes:
        pool: The memories, in the order of the arrays.
        is_match: Whether each was found by the question's meaning or words.
        matches: How well each fits them.
        bonuses: What each gains from the period, the people and the entities that were asked about.
        terms: The question's weighted words.
        subjects: The names of those whom the question is about.
    """

    pool: _Pool
    is_match: _Mask
    matches: Scores
    bonuses: Scores
    terms: Terms
    subjects: set[str]


class Namespace:
    """An index of one person's memories by ID, keyword, time, person, chat session and place in a file.

    Attributes:
        known: All memories by ID.
    """

    def __init__(self, person: str, memory_store: MemoryStore, memories: Iterable[Memory]) -> None:
        self._person = person
        self._memory_store = memory_store
        self.known: dict[str, Memory] = {}
        self._index = KeywordIndex()
        self._files: defaultdict[str, dict[str, int]] = defaultdict(dict)  # the start of each passage, by ID
        self._places: dict[str, list[tuple[int, str]]] = {}  # the same in order, for the files that were walked
        self._sessions: defaultdict[Session, dict[str, Memory]] = defaultdict(dict)
        self._catalogue = Catalogue()
        for memory in memories:
            self.add(memory)

    def add(self, memory: Memory) -> None:
        """Index a memory, replacing one with the same ID. The store is not changed."""
        self._remove(memory.id)
        self.known[memory.id] = memory

        self._index.add(memory.id, f"{read_title(memory)}\n{memory.text}")
        self._catalogue.add(memory)

        if _is_passage(memory):
            self._files[memory.metadata["sha256"]][memory.id] = memory.metadata["start"]
            self._places.pop(memory.metadata["sha256"], None)
        if (session := find_session(memory)) is not None:
            self._sessions[session][memory.id] = memory

    def forget(self, journal_ids: Iterable[str]) -> None:
        """Remove the memories of these journal events from the index. The store is not changed."""
        if events := set(journal_ids):
            ids = [id for id, memory in self.known.items() if memory.metadata.get("journal_id", "") in events]
            for id in ids:
                self._remove(id)

    def _remove(self, id: str) -> None:
        """Take a memory out of the indexes. An unknown ID is ignored."""
        if (memory := self.known.pop(id, None)) is None:
            return

        self._catalogue.remove(self._index.numbers[id], memory)
        self._index.remove(id)

        if _is_passage(memory):
            del self._files[memory.metadata["sha256"]][id]
            self._places.pop(memory.metadata["sha256"], None)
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
        file = hit.metadata["sha256"]
        if file not in self._places:
            self._places[file] = sorted((start, id) for id, start in self._files[file].items())

        places = self._places[file]
        at = hit.metadata["start"]
        index = bisect_left(places, (at, "")) + min(step, 0)
        while 0 <= index < len(places):
            start, id = places[index]
            yield weight * max(0, start - at, at - self.known[id].metadata["end"]), id
            index += step

    async def search(self, search: MemoryQuery) -> list[Memory]:
        """Return the matching memories, best first, and each wording once.

        A period or person in the question's words only raises the memories that fit, because code may misread them.

        Raises:
            RetrievalError: The store is unavailable.
        """
        hints = "" if search.is_topic else search.text
        periods = [search.period] if search.period else find_periods(hints, search.at.date())
        nearest = await self._find_nearest(search, _MAX_CANDIDATES if search.is_topic else _MAX_NEAREST)

        speakers = find_names(hints, self._catalogue.list_speakers(search.admits))
        words = strip_names(search.text, [*search.names, *speakers])
        by_words, terms = match_words(self._index, words, self.known, search.admits)
        pool = _Pool(self._index, self.known, nearest)
        matches = _read_cosines(pool, nearest) + pool.pad(by_words)
        is_match = pool.pad(by_words) > 0
        is_match[pool.list_numbers(nearest)] = True

        people = [search.person] if search.person else find_people(hints, search.names, speakers)
        by_period = self._score_periods(periods, search)
        bonuses = pool.pad(self._score_entities(search) + by_period)
        bonuses[list(self._find_with(people, search))] += _PERSON_WEIGHT

        subjects = find_subjects(search.text, search.names, speakers)
        signals = _Signals(pool, is_match, matches, bonuses, terms, subjects)
        if search.is_topic:
            return deduplicate(_sort_hits(self._score_sessions(self._restrict(search), signals)))

        dated = {self._index.ids[number] for number in np.flatnonzero(by_period)}
        return self._rank_twice(self._restrict(search), signals, dated)

    def _rank_twice(self, search: MemoryQuery, signals: _Signals, dated: Collection[str]) -> list[Memory]:
        """Return the best hits, and then a ranking that favours their words and days (pseudo-relevance feedback).

        One event leaves several texts, and many of them share no word with a question about it.

        Args:
            dated: As for `deduplicate`.
        """
        pool = signals.pool
        scored = _sort_hits(self._score_sessions(search, signals))
        hits = deduplicate(scored, dated)

        resemblance = pool.pad(score_resemblance(self._index, hits))
        days = pool.pad(self._catalogue.find_days(search.at.tzinfo), UNDATED)
        nearness = score_nearness(days, pool.list_numbers(hits))

        # Its day alone does not make a memory related.
        is_related = signals.is_match | (signals.bonuses > 0) | (resemblance > 0)
        is_related[pool.list_numbers(scored)] = True
        feedback = np.where(is_related, nearness + resemblance, 0.0)

        sessions = self._score_sessions(search, signals, feedback)
        leading = _select_leading(hits, pool.look_up(signals.matches, hits))
        following = rank_with_feedback(sessions, pool.look_up(feedback, chain.from_iterable(sessions)))
        return deduplicate(leading + following, dated)

    def search_messages(self, words: str) -> list[Memory]:
        """Return the 60 imported messages that best match the words, or all if there are no more."""
        messages = (message for session in self._sessions.values() for message in session.values())
        first = list(islice(messages, _MAX_CANDIDATES + 1))
        if len(first) <= _MAX_CANDIDATES:
            return first

        matches = (self.known[id] for id in self._index.search(words))
        return list(islice(filter(find_session, matches), _MAX_CANDIDATES))

    async def _find_nearest(self, search: MemoryQuery, limit: int) -> list[Memory]:
        """Return the memories that are closest to the question in meaning, each with its cosine as `score`."""
        if not search.text.strip():
            return []
        question = to_first_person(search.text, search.names)
        return await self._memory_store.search(self._person, question, limit=limit)

    def _restrict(self, search: MemoryQuery) -> MemoryQuery:
        """Return a query whose access filter also requires its period and its person, if it has any."""
        required: list[set[int]] = []
        if search.period:
            required.append(set(self._catalogue.find_during(search.period, search.at.tzinfo)))
        if search.person:
            required.append(self._find_with([search.person], search))
        if not required:
            return search

        fitting = {self._index.ids[number] for number in set.intersection(*required)}
        return search._replace(allowed=lambda memory: memory.id in fitting and search.allowed(memory))

    def _find_with(self, people: Iterable[str], search: MemoryQuery) -> set[int]:
        """Return the numbers of the memories that name any of these people, or are from a conversation with them."""
        found: set[int] = set()
        for name in people:
            found.update(self._index.find_containing(name), self._catalogue.find_with(name, search.admits))
        return found

    def _score_periods(self, periods: Iterable[DateRange], search: MemoryQuery) -> Scores:
        """Return every memory's bonus for being from one of the periods, or a smaller one for the days after it."""
        during: list[int] = []
        after: list[int] = []
        for period in periods:
            during += self._catalogue.find_during(period, search.at.tzinfo)
            if period.last < search.at.date():
                after += self._catalogue.find_during(DateRange(period.last, period.last + _MAX_DELAY), search.at.tzinfo)

        scores = np.zeros(len(self._index.ids))
        scores[after] = _AFTER_PERIOD_WEIGHT
        scores[during] = _PERIOD_WEIGHT
        return scores

    def _score_sessions(
        self, search: MemoryQuery, signals: _Signals, feedback: Scores | float = 0.0
    ) -> list[list[Memory]]:
        """Score the most promising allowed memories: a message with its day of the conversation, any other alone.

        Args:
            feedback: What makes a memory more promising. It is not part of the score.
        """
        gains = signals.bonuses + feedback
        is_candidate = signals.is_match | (gains > 0)
        plain = filter(search.admits, signals.pool.take_best(signals.matches, signals.is_match))
        promising = filter(search.admits, signals.pool.take_best(signals.matches + gains, is_candidate))

        sessions: list[list[Memory]] = []
        taken: set[str] = set()
        for candidate in chain(islice(plain, _MAX_PLAIN_HITS), promising):
            if candidate.id not in taken:
                session = self._list_session(candidate, search)
                sessions.append(self._score_session(session, search, signals))
                taken.update(memory.id for memory in session)
            if len(sessions) >= (_MAX_SESSIONS if len(taken) < _ENOUGH_MEMORIES else _MIN_SESSIONS):
                break
        return sessions

    def _list_session(self, memory: Memory, search: MemoryQuery) -> list[Memory]:
        """Return the allowed messages of an indexed message's thread and day, in order, or any other memory alone."""
        session = find_session(memory)
        if session is None or memory.id not in self.known:
            return [memory]
        return sort_messages(filter(search.admits, self._sessions[session].values()))

    def _score_session(self, session: Sequence[Memory], search: MemoryQuery, signals: _Signals) -> list[Memory]:
        """Score a session's memories. If the person asked about writes in it, what others write there counts less."""
        by_subject: set[str] = set()
        for memory in session:
            data = memory.metadata
            writers = search.names if data.get("sender") == self._person else [data.get("speaker")]
            if signals.subjects.intersection(writers):
                by_subject.add(memory.id)

        matches = signals.matches[signals.pool.list_numbers(session)].tolist()
        bonuses = signals.pool.look_up(signals.bonuses, session)
        scores: dict[str, float] = {}
        for memory, score in zip(session, score_in_context(session, matches, signals.terms, search.text), strict=True):
            scores[memory.id] = score + bonuses[memory.id]
            if by_subject and memory.id not in by_subject:
                scores[memory.id] -= _SPEAKER_WEIGHT
        return [memory.with_score(scores[memory.id]) for memory in session]

    def _score_entities(self, search: MemoryQuery) -> Scores:
        """Return every memory's bonus for naming one of `search.entities`. It is smaller for a frequent name.

        Names are looked up in the current texts, so they also lead to chat turns, and never to a deleted memory.
        """
        scores = np.zeros(len(self._index.ids))
        for name in search.entities:
            numbers = self._index.find_containing(name)
            if 0 < len(numbers) <= _MAX_CANDIDATES:
                scores[numbers] = np.maximum(scores[numbers], _ENTITY_WEIGHT / len(numbers) ** 0.5)
        return scores


def _is_passage(memory: Memory) -> bool:
    """Return whether a memory is a piece of a file's text, rather than an entry extracted from it or a chat turn."""
    return "sha256" in memory.metadata and memory.metadata["source"] != "preference"


def _sort_hits(sessions: Iterable[Sequence[Memory]]) -> list[Memory]:
    """Return the scored memories of all sessions, best first."""
    return sorted(chain.from_iterable(sessions), key=lambda hit: -hit.score)


def _select_leading(hits: Sequence[Memory], matches: Mapping[str, float]) -> list[Memory]:
    """Return the best hits, and then those that are closest in words and meaning alone.

    The day or name in a question may be beside the point ("What shall I cook today?"). For the same reason, a note
    that is the closest of all goes before a leading message.
    """
    closest = heapq.nlargest(_CLOSEST_HITS, hits, key=lambda hit: matches[hit.id])
    leading = [*hits[:_LEADING_HITS], *closest]
    if hits and find_session(hits[0]) and not find_session(closest[0]):
        return [closest[0], *leading]
    return leading


def _read_cosines(pool: _Pool, nearest: Sequence[Memory]) -> Scores:
    """Return every memory's cosine from the results of a vector search.

    A memory that the store did not return counts as much as the last one that it did.
    """
    lowest = min((memory.score for memory in nearest), default=0.0)
    cosines = np.full(len(pool), lowest, dtype=float)
    cosines[pool.list_numbers(nearest)] = [memory.score for memory in nearest]
    return cosines


def is_expired(memory: Memory, at: datetime) -> bool:
    """Return whether the memory's `expiration_date`, a UTC day, has ended by `at`."""
    last_day = memory.metadata.get("expiration_date")
    return last_day is not None and date.fromisoformat(last_day) < at.date()


def deduplicate(ranked: Iterable[Memory], dated: Collection[str] = ()) -> list[Memory]:
    """Merge memories with the same author and words, keeping the latest at the best rank.

    A message is preferred to the preference that was extracted from it. "I ran today" is kept once for each day,
    and so are the memories whose IDs are in `dated`, because their time was asked about.
    """
    copies: defaultdict[tuple[object, ...], list[Memory]] = defaultdict(list)
    for memory in ranked:
        words, names_time = _read_wording(memory.text)
        data = memory.metadata
        day = read_day(memory) if names_time or memory.id in dated else None
        copies[data.get("whose"), data.get("speaker"), day, "?" in memory.text, words].append(memory)
    return [max(group, key=_recency_key).with_score(group[0].score) for group in copies.values()]


@lru_cache(maxsize=20_000)
def _read_wording(text: str) -> tuple[str, bool]:
    """Return a text's normalised words, and whether it names a time, such as "today"."""
    return " ".join(tokenize(text)), TIME_WORD.search(text) is not None


def _recency_key(memory: Memory) -> tuple[str, bool]:
    """Return a sort key that puts later memories last and, within one second, a message after its entry."""
    return memory.metadata["created_at"][:19], memory.metadata.get("source") != "preference"
