"""Means, and paired differences with confidence intervals."""

from collections.abc import Sequence
from functools import cache
from typing import NamedTuple

import numpy as np
import pyarrow as pa
from numpy.typing import NDArray

from scenarios.reporting import Figures


class PairedDifference(NamedTuple):
    """The mean difference over `pairs` rooms, and its 95 % confidence interval. The interval needs two pairs."""

    pairs: int
    difference: float | None = None
    low: float | None = None
    high: float | None = None


def compare_pairs(values: NDArray[np.float64], reference: NDArray[np.float64]) -> PairedDifference:
    """Return the paired t interval (Student 1908) for two arrays of shape (rooms,). Pairs with a NaN are left out."""
    changes = (values - reference)[~np.isnan(values - reference)]
    if (pairs := len(changes)) < 2:
        return PairedDifference(pairs, _average(changes))
    mean, margin = float(changes.mean()), _find_critical_t(pairs - 1) * float(changes.std(ddof=1)) / pairs**0.5
    return PairedDifference(pairs, mean, mean - margin, mean + margin)


def summarise_rooms(rooms: pa.Table, reference: pa.Table, metrics: Sequence[str]) -> Figures:
    """Average an arm's rooms. `another_result` is the share of winners that differ from the reference's."""
    winners = rooms["winner"].to_numpy()
    return {
        "with_a_winner": _average(winners != ""),
        "tied": _average(rooms["outcome"].to_numpy() == "tied"),
        "another_result": _average(winners != reference["winner"].to_numpy()),
        **{name: _average(rooms[name].drop_null().to_numpy()) for name in metrics},
    }


def _average(values: NDArray[np.float64]) -> float | None:
    return float(values.mean()) if len(values) else None


@cache
def _find_critical_t(degrees: int) -> float:
    """With t = √degrees · tan θ, the density of θ is proportional to cos θ ** (degrees - 1)."""
    edges = np.linspace(0, np.pi / 2, 50_001)
    mass = np.cumsum(np.cos((edges[:-1] + edges[1:]) / 2) ** (degrees - 1))
    return float(degrees**0.5 * np.tan(np.interp(0.95 * mass[-1], mass, edges[1:])))
