"""Fits a logistic regression over hashed words, as of the gate before the taggers (ingestion/tagging/gate.py)."""

import random
from collections.abc import Iterable

import numpy as np

from ingestion.tagging.gate import BUCKETS

RATE, EPOCHS = 0.12, 3


def fitted(examples: Iterable[tuple[list[int], bool]], chance: random.Random) -> np.ndarray:
    """Weights, (BUCKETS,), by AdaGrad. An example: its buckets, and its label."""
    rows = [(np.array(features), marked) for features, marked in examples]
    weights, squares = np.zeros(BUCKETS), np.full(BUCKETS, 0.3)
    for _ in range(EPOCHS):
        chance.shuffle(rows)
        for features, marked in rows:
            error = marked - 1 / (1 + np.exp(-weights[features].sum()))
            squares[features] += error**2
            weights[features] += RATE * error / np.sqrt(squares[features])
    return weights
