"""A twin policy and a metric for plugins.yaml."""

from collections.abc import Sequence
from copy import replace
from dataclasses import dataclass
from itertools import product
from statistics import fmean
from typing import override

from parley.rooms.verdicts import Verdict
from scenarios.simulation.policy import get_score
from scenarios.studies import Trial, TwinPolicy


@dataclass
class Demanding(TwinPolicy):
    """Overstates by a `factor` how much worse than its favourite everything else is."""

    factor: float

    @override
    def report(self, verdicts: Sequence[Verdict]) -> list[Verdict]:
        """Stretch the ratings away from the best one."""
        best = max(map(get_score, verdicts))
        return [
            replace(verdict, rating=max(0, best - self.factor * (best - get_score(verdict)))) for verdict in verdicts
        ]


def gini(trial: Trial) -> float | None:
    """Return the inequality of the utilities, from 0 (all equal) towards 1, or None if nobody gained."""
    mean = fmean(trial.utilities)
    return fmean(abs(a - b) for a, b in product(trial.utilities, repeat=2)) / (2 * mean) if mean else None
