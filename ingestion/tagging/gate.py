"""Whether a sentence is worth a tagger's time: logistic regression over its words, a hundred times as fast.

The weights are fitted by tools/encoders/gate.py on the tagger's own sentences.
"""

import re
from itertools import pairwise
from pathlib import Path
from zlib import crc32

import numpy as np

BUCKETS = 1 << 17
_WORD = re.compile(r"[^\W\d_]+|\d+|[^\w\s]")


def buckets(sentence: str) -> list[int]:
    """Its words, their beginnings, their pairs and its length, hashed; all numbers are alike."""
    words = ["0" if word.isdigit() else word for word in _WORD.findall(sentence.lower().replace("'", ""))]
    pairs = map(" ".join, pairwise(["^", *words, "$"]))
    features = {"", f"#{len(words) // 4}", *words, *pairs, *(f"{word[:4]}-" for word in words if len(word) > 3)}
    return sorted(crc32(each.encode(errors="replace")) % BUCKETS for each in features)


class SentenceGate:
    def __init__(self, file: Path) -> None:
        self._weights = np.load(file).astype(np.float32)

    def log_odds(self, sentence: str) -> float:
        """That a word of it would be tagged."""
        return float(self._weights[buckets(sentence)].sum())
