"""Rank the memories that a search has found: each within its conversation, and then by the days of the best ones.

The weights are in units of cosine. They were chosen with `python -m evals locomo`, `lifebench` and `prefeval`.
"""

import heapq
import re
from collections import Counter, defaultdict
from collections.abc import Collection, Sequence
from datetime import tzinfo

import numpy as np
from numpy.typing import NDArray

from memory.retrieval.catalogue import find_day, is_message, read_day, read_titled
from memory.retrieval.keyword_index import Numbers, Posting, Scores, score_bm25
from memory.retrieval.periods import names_time
from memory.retrieval.pool import Mask, MemoryPool
from parley.records import Memory
from parley.text.words import normalise_text

type Terms = Sequence[tuple[float, Mask]]
"""For each word of a query, its weight and which memories have it."""

_LEADING_HITS = 5
_SURE_HITS = 3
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
    memories: Sequence[Memory], sizes: Numbers, matches: Scores, terms: Terms, question: str
) -> Scores:
    """Score memories within their sessions. A reply matches at least as well as the question before it.

    Args:
        memories: One session after another: some messages of a day in order, or any other memory by itself.
        sizes: The number of memories in each session.
        matches: How well each matches by itself.
        terms: From `match_words`, for these memories.
        question: If it asks when, messages that name a time score higher.
    """
    rows = np.arange(len(memories))
    places = rows - np.repeat(sizes.cumsum() - sizes, sizes)  # within the session
    first = rows - np.minimum(places, _NEIGHBOURS)
    end = rows + np.minimum(np.repeat(sizes, sizes) - places, _NEIGHBOURS + 1)

    def sum_nearby(values: Scores | Mask) -> Scores:
        """Add to each memory's value those of its neighbours."""
        totals = np.concatenate([[0.0], values.cumsum()])
        return totals[end] - totals[first]

    is_reply = (places > 0) & np.roll(["?" in memory.text for memory in memories], 1)
    own = np.where(is_reply, np.maximum(matches, np.roll(matches, 1)), matches)
    scores = own + _NEIGHBOUR_WEIGHT * (sum_nearby(matches) / (end - first) - own)
    scores += _SESSION_WEIGHT * (spread_maximum(matches, sizes) - own)
    for share, has_term in terms:
        scores += _COVERAGE_WEIGHT * share * (sum_nearby(has_term) > 0)

    if _ASKS_WHEN.search(question):
        scores += _TIME_WEIGHT * np.array([names_time(memory.text) for memory in memories])
    scores -= _QUESTION_PENALTY * np.array([memory.text.endswith("?") for memory in memories])
    return scores + _OPENING_WEIGHT / (1 + places // 2)


def spread_maximum[T: np.number | np.bool](values: NDArray[T], sizes: Numbers) -> NDArray[T]:
    """Return for each memory the greatest value in its session, given the sizes of the consecutive sessions."""
    return np.repeat(np.maximum.reduceat(values, sizes.cumsum() - sizes), sizes)


def score_shared_words(pool: MemoryPool, hits: Sequence[Memory], postings: Sequence[Sequence[Posting]]) -> Scores:
    """Return every memory's bonus for sharing the rarest words of some hits. The nth hit counts 1/n.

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
        scores += len(read_titled(hit)) ** 0.5 * shares / rank
    return scores


def raise_related(memories: Sequence[Memory], sizes: Numbers, scores: Scores, feedback: Scores) -> Scores:
    """Raise each score towards the best of its session, and by the `feedback` that it gets from the best hits.

    An exchange then stays together. One event leaves several texts, and many share no word with a question about it.
    """
    gains = _SESSION_PULL * (spread_maximum(scores, sizes) - scores) + feedback
    gains -= _COST_PER_CHAR * np.array([len(memory.text) for memory in memories])
    return scores + gains * np.repeat(np.minimum(1.0, _SHORT_SESSION / sizes), sizes)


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


def select_leading(hits: Sequence[Memory], closest: Sequence[Memory], nearest: Sequence[Memory]) -> list[Memory]:
    """Return the best hits, and then those that are `closest` in words and meaning alone.

    The day or name in a question may be beside the point ("What shall I cook today?"). For the same reason, a note
    that is the closest of all goes before a leading message. So may its words: "recommend" is rare in a person's
    texts, and says nothing. The texts that are `nearest` in meaning alone therefore follow the best three.
    """
    leading = [*hits[:_LEADING_HITS], *closest[:_CLOSEST_HITS]]
    if is_message(hits[0]) and not is_message(closest[0]):
        leading.insert(0, closest[0])
    by_meaning = [memory for memory in nearest if not is_message(memory)]  # Messages share their vectors.
    return [*leading[:_SURE_HITS], *by_meaning, *leading[_SURE_HITS:]]


def deduplicate(ranked: Sequence[Memory], dated: Collection[str] = ()) -> list[Memory]:
    """Merge memories with the same author and words, keeping the latest at the best rank.

    A message is preferred to the preference that was extracted from it. "I ran today" is kept once for each day,
    and so are the memories whose IDs are in `dated`, because their time was asked about.
    """
    wordings = [normalise_text(memory.text) for memory in ranked]
    uses = Counter(wordings)

    copies: defaultdict[tuple[object, ...], list[Memory]] = defaultdict(list)
    for memory, words in zip(ranked, wordings, strict=True):
        data = memory.metadata
        is_daily = uses[words] > 1 and (memory.id in dated or names_time(memory.text))  # That is slow to find out.
        day = read_day(memory) if is_daily else None
        copies[data.get("whose"), data.get("speaker"), day, "?" in memory.text, words].append(memory)
    return [max(group, key=_recency_key).with_score(group[0].score) for group in copies.values()]


def _recency_key(memory: Memory) -> tuple[str, bool]:
    """Return a sort key that puts later memories last and, within one second, a message after its entry."""
    return memory.metadata["created_at"][:19], memory.metadata.get("source") != "preference"
