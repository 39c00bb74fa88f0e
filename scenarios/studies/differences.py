"""Means and paired differences between the arms of a study, with confidence intervals."""

from functools import cache
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray


class PairedDifference(NamedTuple):
    """The mean difference over `pairs` rooms, and its 95 % confidence interval. The interval needs two pairs."""

    pairs: int
    difference: float | None = None
    low: float | None = None
    high: float | None = None


def compare_pairs(values: NDArray[np.float64], reference: NDArray[np.float64]) -> PairedDifference:
    """Return the paired t interval (Student 1908) for two arrays of shape (rooms,). Pairs with a NaN are left out."""
    changes = values - reference
    changes = changes[~np.isnan(changes)]
    pairs = len(changes)
    if pairs < 2:
        return PairedDifference(pairs, average(changes))

    mean = float(changes.mean())
    margin = _find_critical_t(pairs - 1) * float(changes.std(ddof=1)) / pairs**0.5
    return PairedDifference(pairs, mean, mean - margin, mean + margin)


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
