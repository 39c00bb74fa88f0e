"""An in-memory BM25 index for the keyword part of hybrid search."""

import heapq
import math
from array import array
from bisect import bisect_left, bisect_right
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache, partial, reduce
from itertools import chain, groupby, islice

import numpy as np
from numpy.typing import NDArray

from parley.text import words as language
from parley.text.words import SEARCH_STOP_WORDS, stem

type Numbers = NDArray[np.intp]
"""Some texts, each given by its number in a `KeywordIndex`."""

type Scores = NDArray[np.float64]
"""A score for every text, at the position of its number."""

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


def take_best(scores: Scores, among: Numbers, ids: Sequence[str]) -> Iterator[str]:
    """Yield the IDs of some texts, highest score first, with ties ordered by ID. `ids` has all IDs by number."""
    ranked = among[np.argsort(-scores[among])]
    for _, tied in groupby(ranked, key=scores.item):
        yield from sorted(ids[number] for number in tied)


class KeywordIndex:
    """A mutable BM25 index of texts by ID, with Lucene's IDF: ln(1 + (N - n + .5) / (n + .5)).

    Texts are numbered as they arrive, so that a search can score all of them at once, in an array.

    Attributes:
        numbers: The number of each text, by ID.
        ids: The IDs by number. A removed text keeps its place, and matches nothing.
    """

    def __init__(self, *, k1: float = K1, b: float = B) -> None:
        self._k1 = k1
        self._b = b
        self.numbers: dict[str, int] = {}
        self.ids: list[str] = []
        self._terms: list[Sequence[str]] = []  # by number; empty for a removed text
        self._lengths = array("I")  # of those
        self._occurrences: defaultdict[str, array[int]] = defaultdict(partial(array, "I"))  # ascending numbers, by term

    def add(self, id: str, text: str) -> None:
        """Index a text; one with the same id is replaced."""
        if id in self.numbers:
            self.remove(id)

        number = len(self.ids)
        terms = tuple(extract_terms(text))
        self.numbers[id] = number
        self.ids.append(id)
        self._terms.append(terms)
        self._lengths.append(len(terms))
        for term in terms:
            self._occurrences[term].append(number)

    def remove(self, id: str) -> None:
        """Remove a text. An unknown ID is ignored."""
        number = self.numbers.pop(id, None)
        if number is None:
            return

        for term in set(self._terms[number]):
            numbers = self._occurrences[term]
            del numbers[bisect_left(numbers, number) : bisect_right(numbers, number)]
            if not numbers:
                del self._occurrences[term]
        self._terms[number] = ()
        self._lengths[number] = 0

    def search(self, query: str, *, limit: int | None = None) -> dict[str, float]:
        """Return the BM25 score of each matching text by ID, best first, with ties ordered by ID.

        Args:
            limit: The maximum number of results, or None for all.
        """
        scores = self.score(query)
        best = take_best(scores, np.flatnonzero(scores), self.ids)
        return {id: scores.item(self.numbers[id]) for id in islice(best, limit)}

    def score(self, query: str) -> Scores:
        """Return the BM25 score of every text. A word that the query repeats counts repeatedly."""
        scores = np.zeros(len(self.ids))
        lengths = np.array(self._lengths)
        if not lengths.any():
            return scores

        base = self._k1 * (1 - self._b)
        per_term = self._k1 * self._b * len(self.numbers) / lengths.sum()
        for term, query_count in Counter(extract_terms(query)).items():
            texts, counts = self._count(term)
            weight = query_count * self._idf(len(texts)) * (self._k1 + 1)
            scores[texts] += weight * counts / (counts + base + per_term * lengths[texts])
        return scores

    def score_similarity(self, examples: Mapping[str, float]) -> Scores:
        """Return how much every text resembles the examples, which are weights by ID. Unknown ones are ignored.

        It sums estimates of the TF-IDF cosine, from each example's rarest words, which say most.
        """
        weights = {self.numbers[id]: weight for id, weight in examples.items() if id in self.numbers}
        terms = {term for number in weights for term in self._terms[number]}
        postings = {term: self._find_texts(term) for term in terms}
        lengths = np.maximum(1, self._lengths)

        scores = np.zeros(len(self.ids))
        for number, weight in weights.items():
            shares = self._measure_shares([postings[term] for term in dict.fromkeys(self._terms[number])])
            shares[number] = 0.0
            scores += weight * shares * np.sqrt(lengths[number] / lengths)
        return scores

    def _measure_shares(self, postings: Sequence[Numbers]) -> Scores:
        """Return every text's share of some terms' squared IDF. A posting lists the texts with one term."""
        total = sum(self._idf(len(posting)) ** 2 for posting in postings)
        shares = np.zeros(len(self.ids))
        for posting in heapq.nsmallest(_MAX_SIMILAR_TERMS, postings, key=len):
            shares[posting] += self._idf(len(posting)) ** 2 / total
        return shares

    def find_containing(self, phrase: str) -> list[int]:
        """Return the numbers of the texts that contain the stem of every word of the phrase, except stop words."""
        postings = [self._find_texts(term) for term in extract_terms(phrase)]
        return reduce(np.intersect1d, postings).tolist() if postings else []

    def weigh_terms(self, query: str) -> list[tuple[float, set[str]]]:
        """Return, for each distinct word stem of the query, its share of the total IDF and the IDs of its texts."""
        terms = dict.fromkeys(extract_terms(query))
        postings = [{self.ids[number] for number in self._occurrences.get(term, ())} for term in terms]
        total = sum(self._idf(len(posting)) for posting in postings)
        return [(self._idf(len(posting)) / total, posting) for posting in postings]

    def _find_texts(self, term: str) -> Numbers:
        """Return the texts that have a term."""
        texts, _ = self._count(term)
        return texts

    def _count(self, term: str) -> tuple[Numbers, NDArray[np.intp]]:
        """Return the texts that have a term, and how often each has it."""
        return np.unique_counts(np.array(self._occurrences.get(term, ()), dtype=np.intp))

    def _idf(self, texts: int) -> float:
        """Return the inverse document frequency of a term that so many texts have."""
        return math.log(1 + (len(self.numbers) - texts + 0.5) / (texts + 0.5))
