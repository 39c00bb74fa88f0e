"""Grade predictions against people's own ratings. Shares are percentages.

`order`: pairs of options in the person's order. A tie is half, so chance is 50.
`against_popularity`: the same, for the pairs in which the person differs from other people's mean.
`lead`: the twin's `order` minus this predictor's, on the same pairs.
`right`: confident ratings that are on the person's side. `coverage`: ratings that are confident.
"""

from collections.abc import Mapping, Sequence
from statistics import fmean
from typing import NamedTuple

import numpy as np

from evals.opinions.data import Respondent
from evals.opinions.intervals import estimate_ratio
from evals.opinions.people import Prediction
from parley.options import EVEN_ODDS, NO_OPINION
from parley.profile.estimates import Basis, Estimate
from scenarios.reporting import Figures

CONFIDENT = 0.8

_PASS = 0.5  # a rating that takes no side
_SLOPES = np.arange(61) / 20


class Trial(NamedTuple):
    """One person, and what each predictor says of the same options."""

    person: Respondent
    predictions: Mapping[str, Prediction]


def grade_order(trials: Sequence[Trial], predictor: str, twin: str) -> Figures:
    """Return how well a predictor orders pairs, and how far the predictor named `twin` is ahead of it."""
    order = []
    lead = []
    unusual = []
    for person, predictions in trials:
        own = predictions[predictor]
        popularity = person.popularity
        pairs = person.list_preferences(own)
        right = _count_ordered(own, pairs)
        order.append((right, len(pairs)))
        lead.append((_count_ordered(predictions[twin], pairs) - right, len(pairs)))

        against = [(better, worse) for better, worse in pairs if popularity[better] < popularity[worse]]
        unusual.append((_count_ordered(own, against), len(against)))

    return {
        "pairs": sum(count for _, count in order),
        **estimate_ratio("order", order),
        **estimate_ratio("lead", lead),
        **estimate_ratio("against_popularity", unusual),
    }


def grade_confidence(trials: Sequence[Trial], predictor: str) -> Figures:
    """Return how often a predictor is confident, and how often it is then right."""
    right = []
    coverage = []
    for trial in trials:
        graded = _grade_sides(trial, predictor)
        confident = [is_right for estimate, is_right in graded if estimate.confidence >= CONFIDENT]
        right.append((sum(confident), len(confident)))
        coverage.append((len(confident), len(graded)))

    return {
        "ratings": sum(count for _, count in coverage),
        **estimate_ratio("right", right),
        **estimate_ratio("coverage", coverage),
    }


def grade_calibration(trials: Sequence[Trial], predictor: str, basis: Basis) -> Figures:
    """Compare the mean confidence of the estimates that take a side on this basis with how often they are right.

    `slope` is the factor on their log odds with the highest likelihood (Cox 1958). Below 1, they are overconfident.
    """
    confidences: list[float] = []
    hits: list[bool] = []
    for trial in trials:
        for estimate, is_right in _grade_sides(trial, predictor):
            if estimate.basis == basis and EVEN_ODDS < estimate.confidence < 1:
                confidences.append(estimate.confidence)
                hits.append(is_right)
    if not hits:
        return {"ratings": 0, "confidence": None, "right": None, "slope": None}

    chance_of_truth = np.where(hits, confidences, 1 - np.array(confidences))
    log_odds = np.log(chance_of_truth / (1 - chance_of_truth))
    losses = np.logaddexp(0, -np.outer(_SLOPES, log_odds)).sum(axis=1)
    return {
        "ratings": len(hits),
        "confidence": round(100 * fmean(confidences), 1),
        "right": round(100 * fmean(hits), 1),
        "slope": float(_SLOPES[losses.argmin()]),
    }


def _grade_sides(trial: Trial, predictor: str) -> list[tuple[Estimate, bool]]:
    """Return each estimate of an option on which the person took a side, and whether it is on that side."""
    graded = []
    for text, estimate in trial.predictions[predictor].items():
        rating = trial.person.ratings.get(text, _PASS)
        if rating != _PASS:
            graded.append((estimate, (estimate.score - NO_OPINION) * (rating - _PASS) > 0))
    return graded


def _count_ordered(prediction: Prediction, pairs: Sequence[tuple[str, str]]) -> float:
    """Count the (better, worse) pairs that a prediction orders rightly. A tie counts half."""
    margins = [prediction[better].score - prediction[worse].score for better, worse in pairs]
    return sum(margin > 0 for margin in margins) + margins.count(0) / 2
