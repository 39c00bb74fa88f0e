"""Query expansion for advice: a question about restaurants should also find a peanut allergy (pure).

The question's vector is moved towards what people wish on such an occasion (query expansion), and a memory that is near
to every question is held back (hubness, by the inverted softmax of Smith et al. 2017). Neither embeds anything.
The weights are made by tools/advice/train.py; what each part is worth: docs/decisions/recalling-conversations.md.
"""

import re
from collections.abc import Sequence
from functools import cache
from pathlib import Path
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

type Vectors = NDArray[np.float32]

FILE = Path(__file__).with_name("occasions.npz")
USUAL_HUBNESS = 0.08
"""Of a memory that was stored without one; and the least, or small talk would gain by being near to nothing."""
_FOCUS, _SOFTNESS, _HELD_BACK = 15.0, 11.0, 0.8
_ADVICE = re.compile(
    r"\b(?:(?<!did )you (?:\w+ )?(?:recommend|suggest|advise)|recommendations|suggestions|should (?:I|we)|I should|"
    r"what(?:'s| is| are| would be) (?:some|the best|a good)|(?:how|where) can I|would be a good|your advice|"
    r"any (?:tips|ideas|advice)|help me (?:pick|choose|select|plan|find an?)|"
    r"empfiehlst|empfehlen|vorschlagen|soll(?:te)? ich|soll(?:t)?en wir)\b",
    re.I,
)


def asks_advice(question: str) -> bool:
    return _ADVICE.search(question) is not None


class Occasions(NamedTuple):
    """Of n occasions of everyday life, in an embedder's d dimensions.

    `asked` (n, d): the mean question of each. `bearing` (n, d): the way from there to the wishes that bear on it.
    `phrasing` (k, d): directions in which texts differ that say the same, each as long as it is to be damped.
    """

    asked: Vectors
    bearing: Vectors
    phrasing: Vectors

    def matter(self, vectors: Vectors, usual: Vectors) -> Vectors:
        """Unit vectors of what texts are about, apart from the `usual` text of their kind and how they are put."""
        centred = vectors - usual
        return _unit(centred - centred @ self.phrasing.T @ self.phrasing)


class Expansion:
    """A memory's score for advice is its cosine to the `expanded` question less its `hubness`."""

    def __init__(self, occasions: Occasions) -> None:
        self._occasions, self._usual = occasions, occasions.asked.mean(axis=0)
        self._matters = occasions.matter(occasions.asked, self._usual)
        self._questions = np.array([self.expanded(each) for each in occasions.asked], dtype=np.float32)

    def expanded(self, question: Sequence[float] | Vectors) -> list[float]:
        matter = self._occasions.matter(np.asarray(question, dtype=np.float32), self._usual)
        odds = np.exp(_FOCUS * (self._matters @ matter))
        return _unit(matter + odds / odds.sum() @ self._occasions.bearing).tolist()

    def hubness(self, memories: Sequence[Sequence[float]] | Vectors) -> list[float]:
        odds = np.exp(_SOFTNESS * np.asarray(memories, dtype=np.float32) @ self._questions.T)
        return (_HELD_BACK / _SOFTNESS * np.log(odds.mean(axis=1))).clip(USUAL_HUBNESS).tolist()


@cache
def expansion_for(model: str) -> Expansion | None:
    """None for any embedder but the one whose vectors the weights are of."""
    with np.load(FILE) as stored:
        if str(stored["model"]) != model:
            return None
        return Expansion(Occasions(*(stored[name].astype(np.float32) for name in Occasions._fields)))


def _unit(vectors: NDArray[np.floating]) -> Vectors:
    return (vectors / np.linalg.norm(vectors, axis=-1, keepdims=True)).astype(np.float32)
