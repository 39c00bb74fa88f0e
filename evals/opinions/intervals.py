"""Percentages with 95 % intervals, from the percentile bootstrap over whole people or rooms."""

from collections.abc import Sequence

import numpy as np

from scenarios.reporting import Figures

_RESAMPLES = 2_000


def estimate_ratio(name: str, clusters: Sequence[tuple[float, float]]) -> Figures:
    """Return 100 times a ratio of sums as the figure `name`, and its interval as `name_low` and `name_high`.

    Args:
        clusters: A numerator and a denominator for each person or room. Without any, the figures are None.
    """
    names = (name, f"{name}_low", f"{name}_high")
    counts = np.array([(numerator, denominator) for numerator, denominator in clusters if denominator], dtype=float)
    if not len(counts):
        return dict.fromkeys(names)

    draws = np.random.default_rng(0).integers(len(counts), size=(_RESAMPLES, len(counts)))
    sums = counts[draws].sum(axis=1)
    low, high = np.quantile(sums[:, 0] / sums[:, 1], [0.025, 0.975])
    ratio = counts[:, 0].sum() / counts[:, 1].sum()
    return {key: round(100 * float(value), 1) for key, value in zip(names, (ratio, low, high), strict=True)}
