"""Rank the memories that a search has found: each within its conversation, and then around the best ones.

The weights are in units of cosine. They were chosen with `python -m evals locomo`, `lifebench` and `prefeval`.
"""

import heapq
import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from datetime import tzinfo
from functools import lru_cache

import numpy as np

from memory.retrieval.catalogue import find_day, is_message, read_day, read_titled
from memory.retrieval.keyword_index import Posting, Scores, score_bm25, tokenize
from memory.retrieval.periods import TIME_WORD
from memory.retrieval.pool import Mask, MemoryPool
from parley.records import Memory

type Terms = Sequence[tuple[float, Mask]]
"""For each word of a query, its weight and which memories have it."""

_LEADING_HITS = 5
_CLOSEST_HITS = 3

_BM25_WEIGHT = 0.25
_COVERAGE_WEIGHT = 0.4
_TRUSTED_COVERAGE = 0.4
_TRUSTED_MESSAGE_COVERAGE = 0.3  # Messages share vectors, so their cosine says less.

_NEIGHBOURS = 2  # on each side
_NEIGHBOUR_WEIGHT = 0.3
_SESSION_WEIGHT = 0.1
_TIME_WEIGHT = 0.1
_QUESTION_PENALTY = 0.05  # A question is rarely the answer.
_OPENING_WEIGHT = 0.1  # News comes first.
_ASKS_WHEN = re.compile(r"\b(when|how long|(?:what|which) (?:time|date|day|week|month|year))\b", re.IGNORECASE)

_MAX_SIMILAR_TERMS = 25
_RESEMBLANCE_WEIGHT = 1.0
_DAY_EXAMPLES = 10
_NEARNESS_WEIGHT = 0.4
_HALF_NEARNESS_DAYS = 3
_UNDATED_NEARNESS = 0.5

_SESSION_PULL = 0.9  # of the gap to the session's best score
_SHORT_SESSION = 6  # messages; a longer one gains less, so that a busy day does not fill the results
_COST_PER_CHAR = 0.0002  # A long text takes the room of several short ones.


async def match_words(pool: MemoryPool, postings: Sequence[Posting]) -> tuple[Scores, Terms]:
    """Return what a query's words add to the cosine of every memory, and their weights for `score_in_context`.

    Both fade if even the best text has few of the words: one in common is chance, but all of them are a lookup.
    Only an allowed text counts as the best, or the order of the results would show what a hidden one says.
    """
    bm25 = score_bm25(postings, pool.size, pool.texts)
    best = await pool.take_best(bm25, bm25 > 0, 1)
    if not best:
        return np.zeros_like(bm25), ()

    total = sum(posting.measure_rarity(pool.texts) for posting in postings)
    terms = [(posting.measure_rarity(pool.texts) / total, pool.mark([posting.numbers])) for posting in postings]
    number = pool.numbers[best[0].id]
    coverage = sum(share for share, has_term in terms if has_term[number])

    enough = _TRUSTED_MESSAGE_COVERAGE if is_message(best[0]) else _TRUSTED_COVERAGE
    trust = min(1.0, coverage / enough) ** 2
    scale = trust * _BM25_WEIGHT / bm25[number]
    return scale * bm25, [(trust * share, has_term) for share, has_term in terms]


def score_in_context(
    session: Sequence[Memory], numbers: list[int], all_matches: Scores, terms: Terms, question: str
) -> Iterator[float]:
    """Yield a score for each message of a session. A reply matches at least as well as the question before it.

    Args:
        session: The messages, in order, or any other memory by itself.
        numbers: Their numbers.
        all_matches: How well every memory matches by itself.
        terms: From `match_words`.
        question: If it asks when, messages that name a time score higher.
    """
    matches = all_matches[numbers].tolist()
    coverage = _measure_coverage(terms, numbers)
    best = max(matches, default=0.0)
    asks_when = _ASKS_WHEN.search(question)
    for index, message in enumerate(session):
        is_reply = index > 0 and "?" in session[index - 1].text
        own = max(matches[index], matches[index - 1]) if is_reply else matches[index]

        near = matches[max(0, index - _NEIGHBOURS) : index + _NEIGHBOURS + 1]
        score = own + _NEIGHBOUR_WEIGHT * (sum(near) / len(near) - own) + _SESSION_WEIGHT * (best - own)
        score += _COVERAGE_WEIGHT * coverage[index]

        if asks_when and TIME_WORD.search(message.text):
            score += _TIME_WEIGHT
        if message.text.endswith("?"):
            score -= _QUESTION_PENALTY
        yield score + _OPENING_WEIGHT / (1 + index // 2)


def _measure_coverage(terms: Terms, numbers: list[int]) -> list[float]:
    """Return, for each message of a session, the weight of the query's words in it and its neighbours, up to 1."""
    coverage = [0.0] * len(numbers)
    for share, has_term in terms:
        covered: set[int] = set()
        for place, number in enumerate(numbers):  # Most sessions are too short for NumPy to pay off.
            if has_term[number]:
                covered.update(range(max(0, place - _NEIGHBOURS), min(len(numbers), place + _NEIGHBOURS + 1)))
        for place in covered:
            coverage[place] += share
    return coverage


def score_shared_words(pool: MemoryPool, hits: Sequence[Memory], postings: Sequence[Sequence[Posting]]) -> Scores:
    """Return every memory's bonus for sharing the rarest words of the best hits. The nth hit counts 1/n.

    Divided by the square root of the memory's length in characters, it estimates a sum of TF-IDF cosines.

    Args:
        postings: Those of each hit's terms.
    """
    scores = np.zeros(pool.size)
    for rank, (hit, terms) in enumerate(zip(hits, postings, strict=True), 1):
        total = sum(term.measure_rarity(pool.texts) ** 2 for term in terms)
        shares = np.zeros(pool.size)
        for term in heapq.nsmallest(_MAX_SIMILAR_TERMS, terms, key=lambda term: len(term.numbers)):
            shares[pool.keep_known(term.numbers)] += term.measure_rarity(pool.texts) ** 2 / total

        shares[pool.numbers[hit.id]] = 0.0
        scores += _RESEMBLANCE_WEIGHT / rank * len(read_titled(hit)) ** 0.5 * shares
    return scores


def score_nearness(memories: Sequence[Memory], hits: Sequence[Memory], zone: tzinfo | None) -> Scores:
    """Return the bonus of each of these memories for being written near the days of the best hits."""
    days = [find_day(memory, zone) for memory in memories]
    ordinals = np.array([day.toordinal() if day else 0 for day in days])
    examples = filter(None, (find_day(hit, zone) for hit in hits[:_DAY_EXAMPLES]))

    nearness = np.zeros(len(days))
    for rank, example in enumerate(examples, 1):
        distances = np.abs(ordinals - example.toordinal()) / _HALF_NEARNESS_DAYS
        nearness += 1 / (1 + distances) / (1 + rank)

    nearness[ordinals == 0] = _UNDATED_NEARNESS
    return _NEARNESS_WEIGHT * nearness


def rank_with_feedback(sessions: Iterable[Sequence[Memory]], feedback: Mapping[str, float]) -> list[Memory]:
    """Rank scored memories again, each raised towards the best of its session, so that an exchange stays together.

    Args:
        feedback: What the memories gain from being related to the best hits, by ID.
    """
    raised: list[tuple[float, Memory]] = []
    for session in sessions:
        best = max(hit.score for hit in session)
        share = min(1.0, _SHORT_SESSION / len(session))
        for hit in session:
            gain = _SESSION_PULL * (best - hit.score) + feedback[hit.id] - _COST_PER_CHAR * len(hit.text)
            raised.append((hit.score + share * gain, hit))
    return [hit for _, hit in sorted(raised, key=lambda pair: -pair[0])]


def select_leading(hits: Sequence[Memory], closest: Sequence[Memory]) -> list[Memory]:
    """Return the best hits, and then those that are `closest` in words and meaning alone.

    The day or name in a question may be beside the point ("What shall I cook today?"). For the same reason, a note
    that is the closest of all goes before a leading message.
    """
    leading = [*hits[:_LEADING_HITS], *closest[:_CLOSEST_HITS]]
    if is_message(hits[0]) and not is_message(closest[0]):
        return [closest[0], *leading]
    return leading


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
