"""Means and paired differences between the arms of a study, with confidence intervals."""

from functools import cache
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

_Z = 1.959964

type Values = NDArray[np.float64]
"""One for each room, shape (rooms,). NaN means undefined, and is left out."""


class MeanInterval(NamedTuple):
    """The mean over so many `rooms`, and its 95 % confidence interval, as far as they are defined."""

    rooms: int
    mean: float | None = None
    low: float | None = None
    high: float | None = None


def estimate_mean(values: Values) -> MeanInterval:
    """Return the t interval (Student 1908). It needs two values."""
    values = values[~np.isnan(values)]
    rooms = len(values)
    if rooms < 2:
        return MeanInterval(rooms, average(values))

    mean = float(values.mean())
    margin = _find_critical_t(rooms - 1) * float(values.std(ddof=1)) / rooms**0.5
    return MeanInterval(rooms, mean, mean - margin, mean + margin)


def compare_pairs(values: Values, reference: Values) -> MeanInterval:
    """Return the paired t interval of the difference."""
    return estimate_mean(values - reference)


def estimate_share(values: Values) -> MeanInterval:
    """Return the score interval (Wilson 1927) of zeros and ones. A t interval would call three of three certain."""
    rooms, share, _, _ = estimate_mean(values)
    if share is None:
        return MeanInterval(0)

    centre = (rooms * share + _Z**2 / 2) / (rooms + _Z**2)
    margin = _Z * (rooms * share * (1 - share) + _Z**2 / 4) ** 0.5 / (rooms + _Z**2)
    return MeanInterval(rooms, share, max(0, centre - margin), min(1, centre + margin))


def compare_shares(values: Values, reference: Values) -> MeanInterval:
    """Return the adjusted Wald interval of the difference of paired zeros and ones (Bonett and Price 2012)."""
    pairs, difference, _, _ = compare_pairs(values, reference)
    if difference is None:
        return MeanInterval(0)

    gained = (int(np.sum(np.greater(values, reference))) + 1) / (pairs + 2)
    lost = (int(np.sum(np.less(values, reference))) + 1) / (pairs + 2)
    centre = gained - lost
    margin = _Z * ((gained + lost - centre**2) / (pairs + 2)) ** 0.5
    return MeanInterval(pairs, difference, max(-1, centre - margin), min(1, centre + margin))


def average(values: NDArray[np.float64]) -> float | None:
    """Return the mean, or None if there are no values."""
    return float(values.mean()) if len(values) else None


@cache
def _find_critical_t(degrees: int) -> float:
    """Return Student's t for a two-sided 95 % interval with these degrees of freedom, by numerical integration.

    With t = √degrees · tan θ, the density of θ is proportional to cos θ ** (degrees - 1).
    """
    edges = np.linspace(0, np.pi / 2, 50_001)
    mass = np.cumsum(np.cos((edges[:-1] + edges[1:]) / 2) ** (degrees - 1))
    return float(degrees**0.5 * np.tan(np.interp(0.95 * mass[-1], mass, edges[1:])))
