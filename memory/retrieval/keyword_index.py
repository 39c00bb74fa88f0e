"""An in-memory BM25 index for the keyword part of hybrid search."""

import heapq
import math
from collections import Counter
from collections.abc import Iterator, Mapping
from functools import lru_cache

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
    return list(filter(None, map(_make_term, tokenize(text))))


@lru_cache(maxsize=100_000)
def _make_term(word: str) -> str:
    """Return a word's stem, or "" for a stop word or a contraction of one: "we'll" has no term, but "well" has."""
    head, apostrophe, _ = word.partition("'")
    is_contraction = apostrophe != "" and (head in SEARCH_STOP_WORDS or word.endswith("n't"))
    if word in SEARCH_STOP_WORDS or is_contraction:
        return ""
    return stem(word.replace("'", ""))


class KeywordIndex:
    """A mutable BM25 index of texts by ID, with Lucene's IDF: ln(1 + (N - n + .5) / (n + .5))."""

    def __init__(self, *, k1: float = K1, b: float = B) -> None:
        self._k1 = k1
        self._b = b
        self._postings: dict[str, dict[str, int]] = {}
        self._terms: dict[str, list[str]] = {}
        self._total_terms = 0

    def add(self, id: str, text: str) -> None:
        """Index a text; one with the same id is replaced."""
        self.remove(id)
        terms = extract_terms(text)
        self._terms[id] = terms
        self._total_terms += len(terms)
        for term in terms:
            posting = self._postings.setdefault(term, {})
            posting[id] = posting.get(id, 0) + 1

    def remove(self, id: str) -> None:
        """Remove a text. An unknown ID is ignored."""
        terms = self._terms.pop(id, [])
        self._total_terms -= len(terms)
        for term in set(terms):
            posting = self._postings[term]
            del posting[id]
            if not posting:
                del self._postings[term]

    def search(self, query: str, *, limit: int | None = None) -> dict[str, float]:
        """Return the BM25 score of each matching text by ID, best first, with ties ordered by ID.

        Args:
            query: The search text. A repeated word counts repeatedly.
            limit: The maximum number of results, or None for all.
        """
        if not self._total_terms:
            return {}

        scores: dict[str, float] = {}
        terms = self._terms
        base = self._k1 * (1 - self._b)
        per_term = self._k1 * self._b * len(terms) / self._total_terms
        for term, query_count in Counter(extract_terms(query)).items():
            posting = self._postings.get(term, {})
            weight = query_count * self._idf(posting) * (self._k1 + 1)
            for id, count in posting.items():
                scores[id] = scores.get(id, 0.0) + weight * count / (count + base + per_term * len(terms[id]))

        cutoff = heapq.nlargest(limit, scores.values())[-1] if limit and scores else 0.0
        best = sorted((-score, id) for id, score in scores.items() if score >= cutoff)
        return {id: -score for score, id in best[:limit]}

    def find_similar(self, id: str) -> dict[str, float]:
        """Return by ID how much other texts resemble this one, from 0 to about 1. An unknown ID resembles nothing.

        It estimates the TF-IDF cosine from the text's rarest words, which say most and are quickest to look up.
        """
        terms = self._terms.get(id, [])
        postings = [self._postings[term] for term in dict.fromkeys(terms)]
        total = sum(self._idf(posting) ** 2 for posting in postings)

        shares: dict[str, float] = {}
        for posting in heapq.nsmallest(_MAX_SIMILAR_TERMS, postings, key=len):
            weight = self._idf(posting) ** 2 / total
            for other in posting:
                shares[other] = shares.get(other, 0.0) + weight

        shares.pop(id, None)
        return {other: share * math.sqrt(len(terms) / len(self._terms[other])) for other, share in shares.items()}

    def find_containing(self, phrase: str) -> Iterator[str]:
        """Yield the IDs of the texts that contain the stem of every word of the phrase, except stop words."""
        postings = sorted((self._postings.get(term, {}) for term in extract_terms(phrase)), key=len)
        for id in postings[0] if postings else ():
            if all(id in posting for posting in postings):
                yield id

    def weigh_terms(self, query: str) -> list[tuple[float, Mapping[str, int]]]:
        """Return, for each distinct word stem of the query, its share of the total IDF and its counts by text ID."""
        postings = [self._postings.get(term, {}) for term in dict.fromkeys(extract_terms(query))]
        total = sum(map(self._idf, postings))
        return [(self._idf(posting) / total, posting) for posting in postings]

    def _idf(self, posting: Mapping[str, int]) -> float:
        """Return the inverse document frequency of the term with this posting list."""
        return math.log(1 + (len(self._terms) - len(posting) + 0.5) / (len(posting) + 0.5))
