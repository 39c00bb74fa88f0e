"""How far a twin's guesses may be off, as a one-way random effects model.

A person's real score is the guess plus a normal error. A part of that error belongs to the option, and is the same for
all twins, so equal guesses do not confirm each other (Gelman and Hill, "Data Analysis Using Regression and
Multilevel/Hierarchical Models", 2007, chapter 12).
"""

from collections.abc import Sequence
from dataclasses import dataclass
from math import sqrt

import numpy as np
from numpy.typing import NDArray

from parley.ballots import Rating
from parley.options import EVEN_ODDS, NO_OPINION
from parley.rooms.submissions import MAX_SCORE

FloatArray = NDArray[np.float64]

_MAX_SPREAD = 2.0
"""The standard deviation, in points, of a score about which nothing is known. Votes on Polis have 2.1."""

_PARTLY_STATED_SPREAD = 0.1
"""Options that share parts share their errors. At this spread, a stated difference between two is a whole vote,
and a faint guess is not."""

_SHARED_VARIANCE = 0.3
"""The part of an error's variance that all twins share. On Polis, it is 0.2 before any bias of a matcher."""

_LOGISTIC_SCALE = 1.702  # makes the logistic function match the normal distribution to within 0.01


@dataclass(frozen=True)
class Beliefs:
    """What a room expects people's scores to be. It is never shown as anybody's score.

    Attributes:
        scores: From 0 to 5, with shape (people, options).
        spreads: Their standard deviations, in the same shape. 0 for what a person stated.
        reliability: How much of the shared error the stated scores have removed, from 0 to 1. Shape (options,).
    """

    scores: FloatArray
    spreads: FloatArray
    reliability: FloatArray

    def draw_scores(self, count: int, rng: np.random.Generator) -> FloatArray:
        """Return plausible real scores, with shape (count, people, options)."""
        people, options = self.scores.shape
        shared = rng.standard_normal((count, 1, options)) * np.sqrt(_SHARED_VARIANCE * (1 - self.reliability))
        own = rng.standard_normal((count, people, options)) * sqrt(1 - _SHARED_VARIANCE)
        return np.clip(self.scores + self.spreads * (shared + own), 0, MAX_SCORE)


def form_beliefs(ratings: Sequence[Sequence[Rating]], options: int) -> Beliefs:
    """Move the guesses about each option towards what people stated about it, by partial pooling.

    Stated scores stay as they are. A guess moves further the less sure it is, and the more people stated a score.

    Args:
        ratings: One row for each person.
        options: The length of a row.
    """
    cells = []
    for row in ratings:
        cells += [(each.score, _measure_spread(each), each.is_opinion) for each in row]
    scores, spreads, opinions = np.array(cells, dtype=np.float64).T.reshape(3, len(ratings), options)

    is_guessed = spreads > _PARTLY_STATED_SPREAD
    is_stated = (spreads == 0) & (opinions > 0)
    stated = is_stated.sum(axis=0)
    reliability = stated / (stated + (1 - _SHARED_VARIANCE) / _SHARED_VARIANCE)
    shared_error = reliability * (_average(scores, is_stated) - _average(scores, is_guessed))
    pooled = scores + shared_error * is_guessed * spreads / _MAX_SPREAD
    return Beliefs(np.clip(pooled, 0, MAX_SCORE), spreads, reliability)


def expect_sign(leads: FloatArray, spreads: FloatArray) -> FloatArray:
    """Return the chance that each lead is really positive, minus the chance that it is negative.

    Args:
        leads: Differences in points.
        spreads: Their standard deviations, in the same shape. Where one is 0, the result is -1, 0 or 1.
    """
    signs, is_guessed = np.sign(leads).astype(np.float64), spreads > 0
    signs[is_guessed] = np.tanh(_LOGISTIC_SCALE / 2 * leads[is_guessed] / spreads[is_guessed])
    return signs


def _measure_spread(rating: Rating) -> float:
    """A guess varies like a coin that falls on its side with the probability `confidence`."""
    if rating.basis == "stated" or rating.veto:
        return 0.0
    if rating.has_stated_part:
        return _PARTLY_STATED_SPREAD
    confidence = max(EVEN_ODDS, rating.confidence)
    return _MAX_SPREAD * 2 * sqrt(confidence * (1 - confidence))


def _average(scores: FloatArray, selected: NDArray[np.bool_]) -> FloatArray:
    """Return the mean of the selected scores in each column, or 2.5 if there are none."""
    return NO_OPINION + ((scores - NO_OPINION) * selected).sum(axis=0) / np.maximum(1, selected.sum(axis=0))
