"""A voting rule as a plugin. In a study: `rule: nash:nash_product`."""

import numpy as np
from numpy.typing import ArrayLike

from negotiation.poll.rules.methods import BallotMatrix


def nash_product(ballots: BallotMatrix) -> ArrayLike:
    """Maximise the product of everybody's scores, each plus 1 so that a single 0 is not a veto."""
    return np.log1p(ballots.scores).sum(axis=0)
