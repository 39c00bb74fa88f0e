"""Fits the gate before the tagger of wishes, in seconds and without torch: python -m tools.encoders.gate"""

import random
from collections.abc import Sequence
from pathlib import Path

import numpy as np

from ingestion.statements.tagger import GATE
from ingestion.tagging.gate import BUCKETS, buckets
from scenarios.benchmarks.preferences.marked_sentences import Line, read_lines
from tools.encoders.stories import Stories

FOLDER = Path(__file__).parent.parent / "preference_sentences"
RATE, EPOCHS, STORIES = 0.12, 3, 2_000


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


def main() -> None:
    lines, chance = read_lines(FOLDER), random.Random(1)
    stories = Stories(FOLDER / "stories.grammar", lines)
    np.save(GATE, fitted([*lines, *(stories.told(chance) for _ in range(STORIES))], chance).astype(np.float16))


if __name__ == "__main__":
    main()
