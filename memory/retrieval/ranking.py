"""Rank the memories that a search has found: each within its conversation, and then around the best ones.

The weights are in units of cosine. They were chosen with `python -m evals locomo`, `lifebench` and `prefeval`.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from statistics import fmean

import numpy as np

from memory.retrieval.catalogue import UNDATED, Days
from memory.retrieval.keyword_index import KeywordIndex, Scores, take_best
from memory.retrieval.periods import TIME_WORD
from memory.retrieval.windows import find_session
from parley.records import Memory

type Terms = Sequence[tuple[float, set[str]]]
"""For each word of a query, its weight and the IDs of the memories that have it."""

_BM25_WEIGHT = 0.25
_COVERAGE_WEIGHT = 0.4
_TRUSTED_COVERAGE = 0.4
_TRUSTED_MESSAGE_COVERAGE = 0.3  # Messages share vectors, so their cosine says less.

_NEIGHBOUR_WEIGHT = 0.3
_SESSION_WEIGHT = 0.1
_TIME_WEIGHT = 0.1
_QUESTION_PENALTY = 0.05  # A question is rarely the answer.
_OPENING_WEIGHT = 0.1  # News comes first.
_ASKS_WHEN = re.compile(r"\b(when|how long|(?:what|which) (?:time|date|day|week|month|year))\b", re.IGNORECASE)

_WORD_EXAMPLES = 5
_RESEMBLANCE_WEIGHT = 1.0
_DAY_EXAMPLES = 10
_NEARNESS_WEIGHT = 0.4
_HALF_NEARNESS_DAYS = 3
_UNDATED_NEARNESS = 0.5

_SESSION_PULL = 0.9  # of the gap to the session's best score
_SHORT_SESSION = 6  # messages; a longer one gains less, so that a busy day does not fill the results
_COST_PER_CHAR = 0.0002  # A long text takes the room of several short ones.


def match_words(
    index: KeywordIndex, words: str, known: Mapping[str, Memory], allowed: Callable[[Memory], bool]
) -> tuple[Scores, Terms]:
    """Return what a query's words add to the cosine of every memory, and their weights for `score_in_context`.

    Both fade if even the best text has few of the words: one in common is chance, but all of them are a lookup.
    Only an allowed text counts as the best, or the order of the results would show what a hidden one says.
    """
    bm25 = index.score(words)
    ranked = take_best(bm25, np.flatnonzero(bm25), index.ids)
    best = next((id for id in ranked if allowed(known[id])), None)
    if best is None:
        return np.zeros_like(bm25), ()

    terms = index.weigh_terms(words)
    enough = _TRUSTED_MESSAGE_COVERAGE if find_session(known[best]) else _TRUSTED_COVERAGE
    trust = min(1.0, _measure_coverage(terms, [best]) / enough) ** 2
    scale = trust * _BM25_WEIGHT / bm25[index.numbers[best]]
    return scale * bm25, [(trust * share, texts) for share, texts in terms]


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


def score_resemblance(index: KeywordIndex, hits: Sequence[Memory]) -> Scores:
    """Return every memory's bonus for sharing rare words with the best hits. The nth hit counts 1/n."""
    examples = {hit.id: _RESEMBLANCE_WEIGHT / rank for rank, hit in enumerate(hits[:_WORD_EXAMPLES], 1)}
    return index.score_similarity(examples)


def score_nearness(days: Days, hits: Sequence[int]) -> Scores:
    """Return every memory's bonus for being written near the days of the best hits, which are given by number."""
    examples = [days[hit] for hit in hits[:_DAY_EXAMPLES] if days[hit] != UNDATED]

    nearness = np.zeros(len(days))
    for rank, example in enumerate(examples, 1):
        distances = np.abs(days - example) / _HALF_NEARNESS_DAYS
        nearness += 1 / (1 + distances) / (1 + rank)

    nearness[days == UNDATED] = _UNDATED_NEARNESS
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


def _measure_coverage(terms: Terms, ids: Sequence[str]) -> float:
    """Return the total weight, from 0 to 1, of the query's words that occur in any of the texts with these IDs."""
    return sum(share for share, texts in terms if not texts.isdisjoint(ids))
