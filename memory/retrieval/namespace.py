"""Hybrid search over one person's memories: Mem0's vector search and an in-memory keyword index."""

import asyncio
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import datetime, timedelta
from itertools import islice
from typing import NamedTuple

from memory.retrieval.conversations import (
    SearchScores,
    Session,
    find_session,
    match_dates,
    score_messages,
    sort_messages,
)
from memory.retrieval.keyword_index import KeywordIndex
from memory.retrieval.query import RewrittenQuery, rewrite_for_speakers, rewrite_query
from memory.retrieval.ranking import deduplicate, is_expired, merge_hits, normalise_scores, rank_hits
from parley.ports import Recall
from parley.records import Memory

_MAX_CANDIDATES = 60  # from each of vector and keyword search
_MAX_SESSIONS = 15  # whose messages are ranked in context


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


class Namespace:
    """An index of one person's memories by ID, keyword and chat session.

    Attributes:
        known: All memories by ID.
    """

    def __init__(self, person: str, recall: Recall, memories: Iterable[Memory]) -> None:
        self._person, self._recall = person, recall
        self.known: dict[str, Memory] = {}
        self._index = KeywordIndex()
        self._sessions: dict[Session, dict[str, Memory]] = {}
        self._speakers: set[str] = set()
        for memory in memories:
            self.add(memory)

    def add(self, memory: Memory) -> None:
        """Index a memory, replacing one with the same ID. The store is not changed."""
        self.known[memory.id] = memory
        self._index.add(memory.id, memory.text)
        if (session := find_session(memory)) is not None:
            self._sessions.setdefault(session, {})[memory.id] = memory
            self._speakers |= {memory.metadata.get("speaker") or ""} - {""}

    def forget(self, journal_ids: Iterable[str]) -> None:
        """Remove the memories of these journal events from the index. The store is not changed."""
        removed = set(journal_ids)
        for memory in (
            [each for each in self.known.values() if each.metadata["journal_id"] in removed] if removed else ()
        ):
            del self.known[memory.id]
            self._index.remove(memory.id)
            if (session := find_session(memory)) is not None:
                del self._sessions[session][memory.id]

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
        days = (self._sessions.get((thread, each), {}) for each in (day - timedelta(days=1), day))
        previous = None
        for message in sort_messages(message for messages in days for message in messages.values()):
            if message.id == reply.id:
                return previous if previous is not None and allowed(previous) else None
            if message.metadata.get("sender") != self._person:
                previous = message
            elif message.metadata["journal_id"] != reply.metadata["journal_id"]:
                previous = None
        return None

    def search_keywords(self, words: str, allowed: Callable[[Memory], bool]) -> list[Memory]:
        """Return up to 60 allowed memories that match the words, without querying the store.

        If no more than 60 memories are allowed, all are returned. The order is unspecified.
        """
        if len(few := list(islice(filter(allowed, self.known.values()), _MAX_CANDIDATES + 1))) <= _MAX_CANDIDATES:
            return few
        return list(islice(filter(allowed, (self.known[id] for id in self._index.search(words))), _MAX_CANDIDATES))

    def score_entities(self, search: MemoryQuery) -> dict[str, float]:
        """Score the allowed memories that name one of `search.entities`, by memory ID.

        A name that n memories contain gives each 1 / sqrt(n), and one that more than 60 contain is ignored. Names are
        looked up in the current texts, so they also lead to chat turns, and never to a deleted memory.
        """
        scores: dict[str, float] = {}
        for name in search.entities:
            if len(ids := list(islice(self._index.find_containing(name), _MAX_CANDIDATES + 1))) <= _MAX_CANDIDATES:
                ids = [id for id in ids if search.allowed(self.known[id]) and not is_expired(self.known[id], search.at)]
                scores |= {id: max(scores.get(id, 0.0), len(ids) ** -0.5) for id in ids}
        return scores

    def rewrite(self, search: MemoryQuery) -> RewrittenQuery:
        """Rewrite the question from the viewpoint of the chat participant that it is about."""
        return rewrite_for_speakers(search.text, search.names, sorted(self._speakers))

    async def search(self, search: MemoryQuery) -> list[Memory]:
        """Return the matching memories, best first and without near duplicates.

        Raises:
            RetrievalError: The store is unavailable.
        """
        return self.rank(search, await self.search_vectors(search))

    async def search_vectors(self, search: MemoryQuery) -> dict[str, list[Memory]]:
        """Return the nearest memories for each wording of the question that `rank` needs. Raises `RetrievalError`."""
        texts = list({rewrite_query(search.text, search.names).dense, self.rewrite(search).dense})
        found = await asyncio.gather(
            *(self._recall.search(self._person, text, limit=_MAX_CANDIDATES) for text in texts)
        )
        return dict(zip(texts, found, strict=True))

    def rank(self, search: MemoryQuery, nearest: Mapping[str, Sequence[Memory]]) -> list[Memory]:
        """Combine the result of `search_vectors` with keyword and entity matches, best first.

        All memories are ranked by hybrid score. The ranks that chat messages get are then filled with the best messages
        in context, so the two scores, which have different scales, are never compared.
        """
        question = rewrite_query(search.text, search.names)
        dense = nearest[question.dense]
        keyword, entities = self._index.search(question.keywords, limit=_MAX_CANDIDATES), self.score_entities(search)
        found = merge_hits(dense, keyword, self.known, entities=entities, at=search.at)
        ranked = rank_hits([each for each in found if search.allowed(each.memory)], question)
        message_flags = [find_session(each.memory) is not None for each in ranked]
        in_chat = self.rewrite(search)
        dense = nearest.get(in_chat.dense, dense)  # missing if a new speaker was indexed during the search
        messages = iter(self._rank_messages(search, in_chat, dense, entities) if any(message_flags) else ())
        return deduplicate(
            (next(messages, each.memory) if is_message else each.memory).with_score(each.score)
            for each, is_message in zip(ranked, message_flags, strict=True)
        )

    def _rank_messages(
        self, search: MemoryQuery, question: RewrittenQuery, dense: Sequence[Memory], entities: Mapping[str, float]
    ) -> list[Memory]:
        scores = SearchScores(
            normalise_scores({each.id: each.score for each in dense}),
            normalise_scores(self._index.search(question.keywords, limit=3 * _MAX_CANDIDATES), floor=0.0),
            self._index.weigh_terms(question.keywords),
            entities,
        )
        date_matches = match_dates(question, {day for _, day in self._sessions}, search.at.date())
        session_scores = {each: 2 * date_matches[each[1]] for each in self._sessions if each[1] in date_matches}
        for id in (scores.dense.keys() | scores.keyword.keys() | entities.keys()) & self.known.keys():
            if (session := find_session(self.known[id])) is not None and search.allowed(self.known[id]):
                score = scores.match(id) + entities.get(id, 0.0) / 2 + 2 * date_matches.get(session[1], 0.0)
                session_scores[session] = max(session_scores.get(session, 0.0), score)
        ranked: list[tuple[float, Memory]] = []
        for session in sorted(session_scores, key=lambda each: (session_scores[each], each))[-_MAX_SESSIONS:]:
            messages = sort_messages(filter(search.allowed, self._sessions[session].values()))
            ranked += score_messages(messages, scores, question, date_matches.get(session[1], 0.0))
        return [message for _, message in sorted(ranked, key=lambda each: (-each[0], each[1].id))]
