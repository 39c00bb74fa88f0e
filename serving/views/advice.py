"""A twin's estimates in plain words, for its own person."""

from parley.ballots import BaseRating
from parley.estimates import MIN_CLEAR_CONFIDENCE
from parley.options import NO_OPINION
from parley.profile.description import capitalise
from parley.recommendations import RecommendationRecord

_SURE = 0.8
_BASES = {"stated": "From what you told me", "inferred": "Inferred from what I know of you"}


def describe_certainty(rating: BaseRating) -> str:
    """Say, as the twin, what a score rests on and how sure it is."""
    if rating.basis == "unknown" and rating.score == NO_OPINION:
        return "I don't know what you think of this."
    if rating.basis == "unknown":
        return "Only a guess: I don't know what you think of this."
    if rating.confidence < MIN_CLEAR_CONFIDENCE or rating.is_disputed:
        return f"{_BASES[rating.basis]}, but I am not sure."
    degree = "confident" if rating.confidence >= _SURE else "fairly sure"
    return f"{_BASES[rating.basis]}, and I am {degree}."


def summarise_advice(record: RecommendationRecord) -> str:
    """Say, as the twin, what it recommends or why it recommends nothing, and what it lacks."""
    lacking = "; ".join(record.request.suggested.lacking)
    return f"{_state_result(record)} What I lack: {lacking}." if lacking else _state_result(record)


def _state_result(record: RecommendationRecord) -> str:
    best = record.recommended
    if not record.advice and record.request.suggested.candidates:
        return "Your limits, your calendar or the project rule out all my ideas. Name some options, and I'll rank them."
    if not record.advice:
        return "I have nothing to propose yet, but I can rank options that you name."
    if record.needs_rating:
        return "I don't know which you would prefer. Please rate the options, and I'll learn from it."
    if best is None:
        return "All of these are ruled out."
    drops = record.request.goal == "give_up"
    name = best.label if drops else f"“{best.label}”"  # What is dropped is quoted within its label.
    if best.rating.unknown_constraints:
        return f"I would choose {name}, but please check first that it works for you."
    if record.request.options and (best.rating.score <= NO_OPINION or best.rating.basis == "unknown"):
        wish = "like to drop" if drops else "like"
        return f"I know of nothing here that you would {wish}. {capitalise(name)} has the least against it."
    if not best.rating.is_clear or best.rating.score <= NO_OPINION:
        return f"My best guess is {name}."
    return f"I recommend {name}."
