"""Rank the memories that a search has found: each within its conversation, and then around the best ones.

The weights are in units of cosine. They were chosen with `python -m evals locomo`, `lifebench` and `prefeval`.
"""

import heapq
import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from statistics import fmean
from typing import NamedTuple

from memory.retrieval.keyword_index import KeywordIndex
from parley.records import Memory
from parley.text.temporal.dates import TIME_WORD

type Terms = Sequence[tuple[float, Mapping[str, int]]]
"""For each word of a query, its weight and its counts by memory ID."""

_BM25_WEIGHT = 0.25
_COVERAGE_WEIGHT = 0.4
_TRUSTED_COVERAGE = 0.3

_NEIGHBOUR_WEIGHT = 0.3
_SESSION_WEIGHT = 0.1
_TIME_WEIGHT = 0.1
_QUESTION_PENALTY = 0.05  # A question is rarely the answer.
_OPENING_WEIGHT = 0.1  # News comes first.
_ASKS_WHEN = re.compile(r"\b(when|how long|(?:what|which) (?:time|date|day|week|month|year))\b", re.IGNORECASE)

_LEADING_HITS = 5
_CLOSEST_HITS = 3
_SESSION_PULL = 0.7  # of the gap to the session's best score
_NEARBY_DAY_WEIGHT = 0.2
_DECAY_PER_DAY = 0.6
_UNDATED_NEARNESS = 0.5
_SHORT_SESSION = 4  # messages; a longer one shares its gain, so that a busy day does not fill the results


class ScoredSession(NamedTuple):
    """The scores, by memory ID, of one day of a conversation, or of any other memory by itself."""

    day: date | None
    scores: Mapping[str, float]


def match_words(index: KeywordIndex, words: str) -> tuple[dict[str, float], Terms]:
    """Return what a query's words add to the cosine of each memory, by ID, and their weights for `score_in_context`.

    Both fade if even the best text has few of the words: one in common is chance, but all of them are a lookup.
    """
    bm25 = index.search(words)
    if not bm25:
        return {}, ()

    best = next(iter(bm25))
    terms = index.weigh_terms(words)
    trust = min(1.0, _measure_coverage(terms, [best]) / _TRUSTED_COVERAGE) ** 2
    scale = trust * _BM25_WEIGHT / bm25[best]
    return {id: scale * score for id, score in bm25.items()}, [(trust * share, counts) for share, counts in terms]


def score_in_context(
    session: Sequence[Memory], matches: Sequence[float], terms: Terms, question: str
) -> Iterator[float]:
    """Yield a score for each message of a session. A reply matches at least as well as the question before it.

    Args:
        session: The messages, in order, or any other memory by itself.
        matches: How well each matches by itself.
        terms: From `match_words`.
        question: If it asks when, messages that name a time score higher.
    """
    best = max(matches, default=0.0)
    asks_when = _ASKS_WHEN.search(question)
    for index, message in enumerate(session):
        is_reply = index > 0 and "?" in session[index - 1].text
        own = max(matches[index], matches[index - 1]) if is_reply else matches[index]

        near = slice(max(0, index - 2), index + 3)
        score = own + _NEIGHBOUR_WEIGHT * (fmean(matches[near]) - own) + _SESSION_WEIGHT * (best - own)
        score += _COVERAGE_WEIGHT * _measure_coverage(terms, [neighbour.id for neighbour in session[near]])

        if asks_when and TIME_WORD.search(message.text):
            score += _TIME_WEIGHT
        if message.text.endswith("?"):
            score -= _QUESTION_PENALTY
        yield score + _OPENING_WEIGHT / (1 + index // 2)


def order_hits(sessions: Sequence[ScoredSession], matches: Mapping[str, float]) -> dict[str, float]:
    """Return all scores by memory ID, in the order of the results.

    The five best lead. The three best `matches` of words and meaning follow, because the day or name in a question may
    be beside the point ("What shall I cook today?"). One event leaves several texts, so the rest gain from a good hit
    in their session, and from being written near the days of the leading ones.
    """
    scores = {id: score for session in sessions for id, score in session.scores.items()}
    days = {id: session.day for session in sessions for id in session.scores}
    leading = heapq.nlargest(_LEADING_HITS, scores, key=scores.__getitem__)
    closest = heapq.nlargest(_CLOSEST_HITS, scores, key=matches.__getitem__)

    raised: dict[str, float] = {}
    for session in sessions:
        best = max(session.scores.values())
        nearness = _measure_nearness(session.day, [days[id] for id in leading])
        share = min(1.0, _SHORT_SESSION / len(session.scores))
        for id, score in session.scores.items():
            raised[id] = score + share * (_SESSION_PULL * (best - score) + _NEARBY_DAY_WEIGHT * nearness)

    rest = sorted(raised, key=raised.__getitem__, reverse=True)
    return {id: scores[id] for id in (*leading, *closest, *rest)}


def _measure_nearness(day: date | None, leading: Sequence[date | None]) -> float:
    """Return how near a day is to those of the leading hits. The day of the nth hit adds 1/n."""
    if day is None:
        return _UNDATED_NEARNESS
    return sum(_DECAY_PER_DAY ** abs((day - other).days) / rank for rank, other in enumerate(leading, 1) if other)


def _measure_coverage(terms: Terms, ids: Sequence[str]) -> float:
    """Return the total weight, from 0 to 1, of the query's words that occur in any of the texts with these IDs."""
    return sum(share for share, counts in terms if not counts.keys().isdisjoint(ids))
