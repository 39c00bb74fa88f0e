"""Static word vectors: "plane" is near "flight" without any network. Built by tools/encoders/word_vectors.py."""

import math
from collections.abc import Sequence
from functools import cache, lru_cache
from pathlib import Path
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from memory.recall.keyword_index import terms, words

TABLE = Path(__file__).with_name("word_vectors.npz")
_ENDINGS = ("", "s", "es", "d", "ed", "ing", "ly")


class StemmedWord(NamedTuple):
    """`row`: in the table, the commonest words first; -1 for one that is not there."""

    stem: str
    row: int

    @property
    def rarity(self) -> float:
        """0..1, by Zipf's law."""
        return 1.0 if self.row < 0 else math.log(2 + self.row / 30) / 7


@lru_cache(maxsize=20_000)
def content(text: str) -> tuple[StemmedWord, ...]:
    """Its words that are no stop words, each once."""
    return tuple(each for word in dict.fromkeys(words(text)) for each in _word(word))


@lru_cache(maxsize=50_000)
def _word(word: str) -> tuple[StemmedWord, ...]:
    return tuple(StemmedWord(stem, _row(word)) for stem in terms(word))


def vectors(some: Sequence[StemmedWord]) -> NDArray[np.float32]:
    """Unit vectors, (words, axes); zeros for a word that the table lacks."""
    rows = np.array([each.row for each in some], np.intp)
    found = _table()[1][rows].astype(np.float32)
    return found * ((rows >= 0) / np.sqrt(np.einsum("ij,ij->i", found, found)))[:, None]


def _row(word: str) -> int:
    rows = _table()[0]
    return next((rows[bare] for ending in _ENDINGS if (bare := word.removesuffix(ending)) in rows), -1)


@cache
def _table() -> tuple[dict[str, int], NDArray[np.int8]]:
    with np.load(TABLE) as stored:
        return {word: row for row, word in enumerate(stored["words"].tobytes().decode().split())}, stored["vectors"]
