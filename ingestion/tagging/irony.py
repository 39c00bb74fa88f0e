"""Whether praise is ironic: logistic regression over its words and those that follow it.

The tagger seldom sees what follows, which is where irony shows: "I adore camping. Nothing like a wet field at three."
The weights are fitted by tools/encoders/irony.py.
"""

from pathlib import Path

import numpy as np

from ingestion.tagging.gate import BUCKETS, buckets

IRONIC = 0.15
"""The log odds that one in seventy sincere likings reaches."""
PLAINLY_IRONIC = 0.75
"""Those that outweigh a tagger without doubts, and from which the opposite is taken to be meant."""


def features(praise: str, after: str) -> list[int]:
    """Places among `BUCKETS` weights: of all the words, and counted from the other end, of the praise's alone."""
    return sorted({*buckets(f"{praise} {after}"), *(BUCKETS - 1 - each for each in buckets(praise))})


class IronyDetector:
    def __init__(self, file: Path) -> None:
        self._weights = np.load(file).astype(np.float32)

    def log_odds(self, praise: str, after: str) -> float:
        """`after`: the writer's next sentence or two, if any."""
        return float(self._weights[features(praise, after)].sum())
