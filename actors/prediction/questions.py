"""Active learning: choose the questions whose answers would most affect open decisions."""

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from actors.prediction.crowd import Proposition, lacks_evidence
from parley.ballots import Stance
from parley.identity import derive_id
from parley.profile.entries import Profile
from parley.records import Value

MAX_QUESTIONS = 3


class Question(Value):
    """A question from a twin to its person.

    Attributes:
        about: The proposition to agree or disagree with, or None if the answer is free text.
        decisions: The number of open decisions that offer this option.
    """

    id: str
    text: str
    about: Proposition | None = None
    decisions: int = 0


# An onboarding question's ID is the kind of profile entry that answers it.
_LIMIT_QUESTIONS = (
    Question(id="dealbreaker", text="Is there anything you cannot eat, do or accept?"),
    Question(id="availability", text="Which days or times never work for you?"),
)
_TASTE_QUESTION = Question(id="like", text="What do you most like to eat and to do?")


class OpenDecision(NamedTuple):
    """An open decision, and the twin's stance on each option by its label."""

    question: str
    stances: Mapping[str, Stance]


def estimate_stakes(pending: Sequence[OpenDecision]) -> dict[Proposition, float]:
    """Estimate from 0 to 1 how likely an answer on each uncertain option changes the twin's favourite."""
    stakes: dict[Proposition, float] = {}
    for question, stances in pending:
        top = max((each.score for each in stances.values()), default=0.0)
        for label, stance in stances.items():
            if lacks_evidence(stance) or (stance.unknowns and stance.veto is None):
                stakes[Proposition(question, label)] = (1 - stance.confidence) * (1 - (top - stance.score) / 5)
    return stakes


def rank_questions(
    pending: Sequence[OpenDecision], stakes: Mapping[Proposition, float], information: Mapping[Proposition, float]
) -> list[Question]:
    """Build one question per distinct option, best first, alternating between decisions.

    Args:
        pending: The open decisions.
        stakes: The direct value of each answer, from `estimate_stakes`.
        information: Its value for predicting other votes, from 0 to 1.
    """
    offered = Counter(_make_option_key(Proposition(each.question, label)) for each in pending for label in each.stances)
    value = {
        each: stakes.get(each, 0.0) * offered[_make_option_key(each)] + information.get(each, 0.0)
        for each in {*stakes, *information}
    }
    turns, found = Counter[str](), dict[str, tuple[int, Question]]()
    for each in sorted(value, key=lambda each: (-round(value[each], 6), each)):
        if (key := _make_option_key(each)) not in found and each.label.casefold() != "no":
            text = (
                each.question if each.label.casefold() == "yes" else f'"{each.question}": are you for "{each.label}"?'
            )
            question = Question(id=derive_id("question", *each).hex, text=text, about=each, decisions=offered[key])
            found[key] = (turns[each.question], question)
            turns[each.question] += 1
    return [question for _, question in sorted(found.values(), key=lambda each: each[0])]


def add_onboarding_questions(questions: Sequence[Question], profile: Profile) -> list[Question]:
    """Add the onboarding questions that the profile does not answer.

    Limits come first: they decide most rooms.
    """
    answered: set[str] = {entry.value.to_edge().kind for entry in profile.current}
    if profile.calendars:
        answered.add("availability")
    return [each for each in (*_LIMIT_QUESTIONS, *questions, _TASTE_QUESTION) if each.id not in answered]


def _make_option_key(statement: Proposition) -> str:
    """Identify an option across decisions. A "yes" is identified by its question."""
    return (statement.text if statement.label.casefold() == "yes" else statement.label).casefold()
