"""Is the writer for or against a word of their sentence? Targeted sentiment by logistic regression (pure).

The target itself is masked, so that nothing is held for "chocolate" as such; the words around it count by side and
distance (Vo and Zhang 2015), hashed into one table. tools/encoders/train_sentiment.py fits it.
"""

import re
from collections.abc import Sequence
from functools import cache
from itertools import pairwise
from pathlib import Path
from typing import Literal, NamedTuple
from zlib import crc32

import numpy as np
from numpy.typing import NDArray

from parley.language.words import WORD, folded

FILE = Path(__file__).parents[2] / "knowledge" / "sentiment.npz"
ROWS = 2**18
_TOKEN = re.compile(rf"{WORD.pattern}|[^\w\s]")
_NEGATION = re.compile(r"\w+n't|not?|never|cannot|cant|dont|wont|nothing|without|nichts?|nix|nie\w*|kein\w*|ohne")
_BREAKS = frozenset([*",;.!?", "but", "aber", "sondern"])
_REACH, _STEM = 25, 6  # tokens to each side; letters of a word

type Aspect = Literal["thing", "time"]


class SentimentTarget(NamedTuple):
    """The tokens to its left and right, those of the neighbouring sentences too."""

    left: Sequence[str]
    right: Sequence[str]
    aspect: Aspect


class Sentiment(NamedTuple):
    """Chances; the rest is that of neither. Of a time, `against` is that it is taken."""

    against: float
    wanted: float


def tokens(text: str) -> list[str]:
    return _TOKEN.findall(folded(text))


def sentiment(target: SentimentTarget) -> Sentiment:
    rows = features(target)
    odds = np.exp(_weights()[rows].sum(axis=0, dtype=np.float64) / len(rows) ** 0.25)
    return Sentiment(*(odds / odds.sum())[::2].tolist())


def features(target: SentimentTarget) -> list[int]:
    """Rows of the table. A time has each feature twice, shared and as its own (Daumé 2007)."""
    left, right = ["^", *target.left][-_REACH:], [*target.right, "$"][:_REACH]
    named = ["bias", f"{left[-1]}_{right[0]}", *_of_side("<", left[::-1]), *_of_side(">", right)]
    clause = [*_clause(left[::-1]), *_clause(right)]
    negated = any(map(_NEGATION.fullmatch, clause))
    named += [f"{negated}:{word[:_STEM]}" for word in ("", *clause)]
    named += [f"time {each}" for each in named if target.aspect == "time"]
    return sorted({crc32(each.encode()) % ROWS for each in named})


def _of_side(side: str, outwards: Sequence[str]) -> list[str]:
    cut = ["0" if word[0].isdigit() else word[:_STEM] for word in outwards]
    near = len(_clause(outwards))
    return [
        *cut,
        *(f"{side}={' '.join(cut[:length])}" for length in (1, 2, 3)),
        *(f"{side}{at < near}{word}" for at, word in enumerate(cut)),
        *(f"{side}{at < near}negated" for at, word in enumerate(outwards) if _NEGATION.fullmatch(word)),
        *(f"{side}{a} {b}" for a, b in pairwise(cut[:6])),
        *(f"{a} {b}" for a, b in pairwise(cut if side == ">" else cut[::-1])),
    ]


def _clause(outwards: Sequence[str]) -> Sequence[str]:
    return outwards[: next((at for at, word in enumerate(outwards) if word in _BREAKS), None)]


@cache
def _weights() -> NDArray[np.float16]:
    with np.load(FILE) as stored:
        return stored["weights"]
