"""Put a twin's advice and ratings into words for its own person."""

from parley.chat import GroupQuestion
from parley.options import NO_OPINION
from parley.profile.description import capitalise
from parley.profile.estimates import MIN_CLEAR_CONFIDENCE
from parley.rooms.ballots import BaseRating
from parley.rooms.recommendations import Advice, RecommendationRecord

_SURE = 0.8
_BASES = {"stated": "I go by what you told me", "inferred": "I infer this from what I know of you"}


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
    """Say in the twin's voice what it recommends or why it recommends nothing, and what information it lacks."""
    lacking = "; ".join(record.request.suggested.lacking)
    return f"{_state_result(record)} What I lack: {lacking}." if lacking else _state_result(record)


def _state_result(record: RecommendationRecord) -> str:
    """Say in the twin's voice which option it recommends and how firmly, or why it recommends none."""
    best = record.recommended
    if not record.advice and record.request.suggested.candidates:
        return "Your limits, your calendar or the project rule out all my ideas. Name some options, and I'll rank them."
    if not record.advice:
        return "I have nothing to propose yet, but I can rank options that you name."
    if record.needs_rating:
        return "I don't know which you would prefer. Tell me, and I'll learn from it."
    if best is None:
        return "All of these are ruled out."

    drops = record.request.goal == "give_up"
    name = best.label if drops else f"“{best.label}”"  # What is dropped is quoted within its label.
    if best.rating.unknown_limits:
        return f"I would choose {name}, but please check first that it works for you."
    if record.request.options and (best.rating.score <= NO_OPINION or best.rating.basis == "unknown"):
        wish = "like to drop" if drops else "like"
        return f"I know of nothing here that you would {wish}. {capitalise(name)} has the least against it."
    if not best.rating.is_clear or best.rating.score <= NO_OPINION:
        return f"My best guess is {name}."
    return f"I recommend {name}."


def word_for_group(record: RecommendationRecord) -> GroupQuestion | None:
    """Word a recommendation as a question with its possible options. None if there are none, or only yes and no.

    The person's own question stays out, like every reason and score, because it often says why they ask.
    """
    request = record.request
    labels = [advice.label for advice in record.advice if advice.status != "violated"]
    if not labels or request.plan:
        return None

    if request.goal == "give_up":
        return GroupQuestion(project=request.project, question="Which shall we drop?", options=request.options or ())
    if len(labels) == 1:
        return GroupQuestion(project=request.project, question=f"Shall we choose “{labels[0]}”?")
    question = request.suggested.group_question or "Which shall we choose?"
    return GroupQuestion(project=request.project, question=question, options=tuple(labels))


def describe_advice(advice: Advice) -> str:
    """Describe one option for the chat: its score if the twin has any, its reasons and what is left to check."""
    rating = advice.rating
    if advice.status == "violated":
        return f"{advice.label}: ruled out. {explain_advice(advice)}".strip()

    is_unknown = rating.basis == "unknown" and rating.score == NO_OPINION
    score = "" if is_unknown else f"{rating.score:.2g} of 5."
    parts = [f"{advice.label}:", score, advice.proposal, explain_advice(advice), describe_certainty(rating)]
    if advice.status == "unknown":
        parts += ["To check:", *advice.unknowns]
    return " ".join(filter(None, parts))


def explain_advice(advice: Advice) -> str:
    """Return the LLM's explanation of a rating, or else its reasons as one sentence. Empty if it has neither."""
    reasons = "; ".join(advice.rating.reasons)
    return advice.rating.explanation or (f"{capitalise(reasons)}." if reasons else "")
