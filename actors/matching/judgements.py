"""Small classifiers over the embedder's vectors, trained on written examples by tools/train_judgements.py.

The examples are in tools/judgement_sentences, the weights are made of them by tools/train_judgements.py. They are the
shipped embedder's: with another one, nothing is judged, and what was said is taken as it stands.
"""

from functools import lru_cache
from pathlib import Path
from typing import NamedTuple, Self

import numpy as np
from numpy.typing import NDArray

Vector = NDArray[np.float32]

FILE = Path(__file__).parent.parent / "knowledge" / "judgements.npz"
PROBE = "I used to live by the sea."
"""Tells embedders apart, which may be somewhere else and have any name."""
_SAME = 0.98


class Network(NamedTuple):
    """One hidden layer. Which event ends which state is no sum of what each of the two says."""

    hidden: Vector
    out: Vector

    def __call__(self, rows: Vector) -> Vector:
        """Scores from -1 to 1."""
        return np.tanh(np.maximum(rows @ self.hidden, 0) @ self.out / 2)


class Judgements:
    """Each score is above 0 for a yes, around 1 where it is plain. Vectors are the embedder's, of length 1."""

    def __init__(self, passing: Vector, forgetting: Vector, overtaken: Network, trade: Vector, home: Vector) -> None:
        self._passing, self._forgetting, self._overtaken = passing, forgetting, overtaken
        self._trade, self._home = trade, home

    @classmethod
    @lru_cache(maxsize=1)
    def shipped(cls) -> tuple[Self, Vector]:
        """The judgements, and the vector that `PROBE` has where they may be used."""
        with np.load(FILE) as stored:
            overtaken = Network(*(stored[name].astype(np.float32) for name in Network._fields))
            judgements = cls(stored["passing"], stored["forgetting"], overtaken, stored["trade"], stored["home"])
            return judgements, stored["probe"]

    @classmethod
    def for_embedder(cls, probe: Vector) -> Self | None:
        """None where `PROBE` has another vector: they were made for another embedder."""
        judgements, expected = cls.shipped()
        return judgements if probe.shape == expected.shape and float(probe @ expected) > _SAME else None

    def passing(self, wish: Vector) -> float:
        """Whether a wish is a mood of the hour: "I'm tired and don't want to go out"."""
        return float(alone(wish) @ self._passing)

    def forgetting(self, message: Vector) -> float:
        """Whether a message asks to forget something that was told."""
        return float(alone(message) @ self._forgetting)

    def trade(self, sentence: Vector) -> float:
        """Whether it tells what its writer does or did for a living: "Twenty years on the buses teach patience"."""
        return float(alone(sentence) @ self._trade)

    def home(self, sentence: Vector) -> float:
        """Whether it tells where its writer comes from or lives: "Born and bred in Hull"."""
        return float(alone(sentence) @ self._home)

    def overtaken(self, said: Vector, later: Vector) -> float:
        """Whether what was said is no longer so after what was said later: "I live in London", "I moved to Lisbon"."""
        return float(self._overtaken(beside(said, later)))


def alone(text: Vector) -> Vector:
    """A text as the weights take it."""
    return np.append(text, np.float32(1))


def beside(said: Vector, later: Vector) -> Vector:
    """Two texts as the weights take them: what they share, what changed, and each of them."""
    near = float(said @ later)
    shared = said * later * np.sqrt(len(said), dtype=np.float32)
    return np.concatenate([shared, later - said, later, said, np.array([3 * near, 3 * near**2, 1], dtype=np.float32)])
