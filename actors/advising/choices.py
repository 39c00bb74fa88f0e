"""Record what a person chose after their twin's advice."""

from collections.abc import Iterable, Mapping
from datetime import datetime

from parley.profile.decisions import CHOSEN_SCORE, NOT_CHOSEN_SCORE, OwnChoice, RatedOption
from parley.rooms.recommendations import RecommendationRecord
from parley.rooms.verdicts import Verdict


def clean_labels(labels: Iterable[str]) -> list[str]:
    """Return the distinct labels that are not blank, each on one line."""
    return list(dict.fromkeys(" ".join(label.split()) for label in labels if label.strip()))


def record_choice(record: RecommendationRecord, chosen: str, why: str, at: datetime) -> OwnChoice:
    """Build the decision that one option was chosen over the others.

    Args:
        record: The recommendation that the person responds to.
        chosen: The label of the chosen option. It may be one that was not shown.
        why: The person's reason. May be empty.
    """
    scores = {advice.option.label: NOT_CHOSEN_SCORE for advice in record.advice if not advice.broken_budget}
    return record_scores(record, scores | {chosen: CHOSEN_SCORE}, why, at)


def record_scores(record: RecommendationRecord, scores: Mapping[str, float], why: str, at: datetime) -> OwnChoice:
    """Build the decision in which the person scores options themselves.

    Args:
        record: The recommendation that the person responds to.
        scores: Scores from 0 to 5, by option label.
        why: The person's reason. May be empty.
    """
    verdicts = {advice.option.label: advice.verdict for advice in record.advice}
    rated = tuple(rate_option(label, score, verdicts.get(label)) for label, score in scores.items())
    return OwnChoice(subject=record.subject, question=record.request.context, options=rated, at=at, why=why)


def rate_option(label: str, score: float, verdict: Verdict | None) -> RatedOption:
    """Pair the person's own score for an option with what their twin had predicted, if it gave a `verdict`."""
    return RatedOption(label=label, score=score, expected=verdict.expected_score if verdict else None)
