"""Detects text that is not English from its spelling, even for a single word.

The model is a logistic regression over hashed character n-grams: see `models/cross_lingual/README.md`.
"""

import re
from functools import cache, lru_cache
from zlib import crc32

import numpy as np

from memory.encoders.batching import FloatArray
from parley.inference.loader import BUNDLED_MODELS

SPELLING_FILE = BUNDLED_MODELS / "cross_lingual" / "spelling.npy"
HASH_BUCKETS = 1 << 17

_WORD = re.compile(r"[a-zß-öø-\u024f\u1e00-\u1eff]{2,30}")
_ELISION = re.compile(r"\b(?:[jlnc]|qu)['\u2019][aeiouéh]", re.IGNORECASE)  # j'ai, l'acqua
_MAX_CHARACTERS = 600
_MAX_WORD_LOG_ODDS = 5.0  # one name or dish must not make a sentence foreign
_WORD_BIAS = 1.0  # English is full of unmistakable function words, so ambiguous words count against it
_THRESHOLD = 3.0


def is_foreign(text: str) -> bool:
    """Return whether the text starts in a Latin-script language other than English.

    Doubtful cases and other scripts return False.
    """
    words = split_words(text[:_MAX_CHARACTERS])
    elisions = _MAX_WORD_LOG_ODDS * len(_ELISION.findall(text[:_MAX_CHARACTERS]))
    return sum(map(_score_word, words)) + elisions + _WORD_BIAS * max(0, len(words) - 2) > _THRESHOLD


def split_words(text: str) -> list[str]:
    """Return the runs of 2 to 30 Latin letters, in lower case."""
    return _WORD.findall(text.lower())


def hash_features(word: str) -> list[int]:
    """Hash the word and its character 2- to 4-grams to indices below `HASH_BUCKETS`."""
    padded = f"<{word}>"
    ngrams = [padded[start : start + size] for size in (2, 3, 4) for start in range(len(padded) - size + 1)]
    return [crc32(feature.encode()) % HASH_BUCKETS for feature in (f"={word}", f"=={word}", *ngrams)]


@lru_cache(maxsize=20_000)
def _score_word(word: str) -> float:
    log_odds = float(_load_weights()[hash_features(word)].sum())
    return max(-_MAX_WORD_LOG_ODDS, min(_MAX_WORD_LOG_ODDS, log_odds))


@cache
def _load_weights() -> FloatArray:
    return np.load(SPELLING_FILE).astype(np.float32)
