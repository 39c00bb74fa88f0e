"""An in-memory BM25 index for the keyword part of hybrid search."""

import heapq
import math
from bisect import bisect_left, bisect_right
from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from functools import lru_cache
from itertools import chain

import numpy as np
from numpy.typing import NDArray

from parley.text import words as language
from parley.text.words import SEARCH_STOP_WORDS, stem

# BM25's parameters, tuned on short chat messages.
K1 = 0.9  # term saturation
B = 0.3  # length normalisation

_MAX_SIMILAR_TERMS = 25


def tokenize(text: str) -> list[str]:
    """Split text into lower-case words. Han and kana have no spaces, so each character is a word."""
    return language.split_words(language.space_characters(text))


def extract_terms(text: str) -> list[str]:
    """Return the stems of all words except English stop words, in order."""
    return list(chain.from_iterable(map(_read_terms, text.split())))


@lru_cache(maxsize=100_000)
def _read_terms(piece: str) -> tuple[str, ...]:
    """Return the terms in a piece of text without spaces. Most pieces recur, so few are ever tokenised."""
    return tuple(filter(None, map(_make_term, tokenize(piece))))


def _make_term(word: str) -> str:
    """Return a word's stem, or "" for a stop word or a contraction of one: "we'll" has no term, but "well" has."""
    head, apostrophe, _ = word.partition("'")
    is_contraction = apostrophe != "" and (head in SEARCH_STOP_WORDS or word.endswith("n't"))
    if word in SEARCH_STOP_WORDS or is_contraction:
        return ""
    return stem(word.replace("'", ""))


class KeywordIndex:
    """A mutable BM25 index of texts by ID, with Lucene's IDF: ln(1 + (N - n + .5) / (n + .5)).

    Texts are numbered as they arrive. Adding one only notes its number under its terms, and a search counts just the
    terms that it needs.
    """

    def __init__(self, *, k1: float = K1, b: float = B) -> None:
        self._k1 = k1
        self._b = b
        self._numbers: dict[str, int] = {}  # by ID
        self._ids: list[str] = []  # by number
        self._terms: list[Sequence[str]] = []  # by number; empty for a removed text
        self._occurrences: defaultdict[str, list[int]] = defaultdict(list)  # ascending numbers, by term
        self._total_terms = 0

    def add(self, id: str, text: str) -> None:
        """Index a text; one with the same id is replaced."""
        if id in self._numbers:
            self.remove(id)

        number = len(self._ids)
        terms = tuple(extract_terms(text))
        self._numbers[id] = number
        self._ids.append(id)
        self._terms.append(terms)
        self._total_terms += len(terms)
        for term in terms:
            self._occurrences[term].append(number)

    def remove(self, id: str) -> None:
        """Remove a text. An unknown ID is ignored."""
        number = self._numbers.pop(id, None)
        if number is None:
            return

        for term in set(self._terms[number]):
            numbers = self._occurrences[term]
            del numbers[bisect_left(numbers, number) : bisect_right(numbers, number)]
            if not numbers:
                del self._occurrences[term]
        self._total_terms -= len(self._terms[number])
        self._terms[number] = ()

    def search(self, query: str, *, limit: int | None = None) -> dict[str, float]:
        """Return the BM25 score of each matching text by ID, best first, with ties ordered by ID.

        Args:
            query: The search text. A repeated word counts repeatedly.
            limit: The maximum number of results, or None for all.
        """
        if not self._total_terms:
            return {}

        scores: dict[str, float] = {}
        base = self._k1 * (1 - self._b)
        per_term = self._k1 * self._b * len(self._numbers) / self._total_terms
        for term, query_count in Counter(extract_terms(query)).items():
            counts = Counter(self._occurrences.get(term, ()))
            weight = query_count * self._idf(len(counts)) * (self._k1 + 1)
            for number, count in counts.items():
                id = self._ids[number]
                length = len(self._terms[number])
                scores[id] = scores.get(id, 0.0) + weight * count / (count + base + per_term * length)

        cutoff = heapq.nlargest(limit, scores.values())[-1] if limit and scores else 0.0
        best = sorted((-score, id) for id, score in scores.items() if score >= cutoff)
        return {id: -score for score, id in best[:limit]}

    def find_similar(self, examples: Mapping[str, float]) -> dict[str, float]:
        """Return by ID how much texts resemble the examples, which are weights by ID. Unknown ones are ignored.

        It sums estimates of the TF-IDF cosine, from each example's rarest words, which say most.
        """
        weights = {self._numbers[id]: weight for id, weight in examples.items() if id in self._numbers}
        terms = {term for number in weights for term in self._terms[number]}
        postings = {term: np.flatnonzero(np.bincount(self._occurrences[term])) for term in terms}
        lengths = np.maximum(1, list(map(len, self._terms)))

        scores = np.zeros(len(self._ids))
        for number, weight in weights.items():
            shares = self._measure_shares([postings[term] for term in dict.fromkeys(self._terms[number])])
            shares[number] = 0.0
            scores += weight * shares * np.sqrt(lengths[number] / lengths)
        return {id: score for id, score in zip(self._ids, scores.tolist(), strict=True) if score}

    def _measure_shares(self, postings: Sequence[NDArray[np.intp]]) -> NDArray[np.float64]:
        """Return by number each text's share of some terms' squared IDF. A posting lists the texts with one term."""
        total = sum(self._idf(len(posting)) ** 2 for posting in postings)
        shares = np.zeros(len(self._ids))
        for posting in heapq.nsmallest(_MAX_SIMILAR_TERMS, postings, key=len):
            shares[posting] += self._idf(len(posting)) ** 2 / total
        return shares

    def find_containing(self, phrase: str) -> set[str]:
        """Return the IDs of the texts that contain the stem of every word of the phrase, except stop words."""
        postings = [self._find_texts(term) for term in extract_terms(phrase)]
        return set.intersection(*postings) if postings else set()

    def weigh_terms(self, query: str) -> list[tuple[float, set[str]]]:
        """Return, for each distinct word stem of the query, its share of the total IDF and the IDs of its texts."""
        postings = [self._find_texts(term) for term in dict.fromkeys(extract_terms(query))]
        total = sum(self._idf(len(posting)) for posting in postings)
        return [(self._idf(len(posting)) / total, posting) for posting in postings]

    def _find_texts(self, term: str) -> set[str]:
        """Return the IDs of the texts that have a term."""
        return {self._ids[number] for number in self._occurrences.get(term, ())}

    def _idf(self, texts: int) -> float:
        """Return the inverse document frequency of a term that so many texts have."""
        return math.log(1 + (len(self._numbers) - texts + 0.5) / (texts + 0.5))
