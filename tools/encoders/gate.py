"""Fits the gate before the taggers of wishes (ingestion/tagging/gate.py), in seconds."""

import random
from collections.abc import Sequence

import numpy as np

from ingestion.tagging.gate import BUCKETS, buckets
from scenarios.benchmarks.preferences.marked_sentences import Line

RATE, EPOCHS = 0.12, 3


def fitted(lines: Sequence[Line], chance: random.Random) -> np.ndarray:
    """Weights, (BUCKETS,), by AdaGrad."""
    rows = [(np.array(buckets(line.text)), bool(line.spans)) for line in lines]
    weights, squares = np.zeros(BUCKETS), np.full(BUCKETS, 0.3)
    for _ in range(EPOCHS):
        chance.shuffle(rows)
        for features, marked in rows:
            error = marked - 1 / (1 + np.exp(-weights[features].sum()))
            squares[features] += error**2
            weights[features] += RATE * error / np.sqrt(squares[features])
    return weights
