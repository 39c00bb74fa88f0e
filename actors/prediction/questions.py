"""Active learning: the questions to a person whose answers would change most of what is open (pure)."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from actors.prediction.crowd import Proposition, is_open
from parley.ballots import Stance
from parley.identity import derived_id
from parley.preferences import PreferenceCard, PreferenceKind
from parley.records import Value

AT_A_TIME = 3
_FIRST = {
    PreferenceKind.DEALBREAKER: "Is there anything you cannot eat, do or accept?",
    PreferenceKind.AVAILABILITY: "Which days or times never work for you?",
    PreferenceKind.LIKE: "What do you most like to eat and to do?",
}
"""Asked of somebody whose card has nothing of the kind: vetoes and times decide most rooms."""


class Question(Value):
    """`about` None: it is answered in words. `decisions`: how many open ones have that very option."""

    id: str
    text: str
    about: Proposition | None = None
    decisions: int = 0


class OpenDecision(NamedTuple):
    """An open decision, and the twin's stance on each option by its label."""

    question: str
    stances: Mapping[str, Stance]


def stakes_of(pending: Sequence[OpenDecision]) -> dict[Proposition, float]:
    """Roughly how likely an answer changes what the twin puts first: unsure, and near the top."""
    stakes: dict[Proposition, float] = {}
    for question, stances in pending:
        top = max((each.score for each in stances.values()), default=0.0)
        for label, stance in stances.items():
            if is_open(stance) or (stance.unknowns and stance.veto is None):
                stakes[Proposition(question, label)] = (1 - stance.confidence) * (1 - (top - stance.score) / 5)
    return stakes


def ranked(
    pending: Sequence[OpenDecision], stakes: Mapping[Proposition, float], worth: Mapping[Proposition, float]
) -> list[Question]:
    """Best first: by what an answer settles itself, and by its `worth` for the rest. Decisions take turns."""
    offered = Counter(_matter(Proposition(each.question, label)) for each in pending for label in each.stances)
    value = {each: stakes.get(each, 0.0) * offered[_matter(each)] + worth.get(each, 0.0) for each in {*stakes, *worth}}
    turns, found = Counter[str](), dict[str, tuple[int, Question]]()
    for each in sorted(value, key=lambda each: (-round(value[each], 6), each)):
        if (matter := _matter(each)) not in found and each.label.casefold() != "no":
            text = (
                each.question if each.label.casefold() == "yes" else f'"{each.question}": are you for "{each.label}"?'
            )
            question = Question(id=derived_id("question", *each).hex, text=text, about=each, decisions=offered[matter])
            found[matter] = (turns[each.question], question)
            turns[each.question] += 1
    return [question for _, question in sorted(found.values(), key=lambda each: each[0])]


def first_questions(card: PreferenceCard) -> Iterator[Question]:
    known = {each.preference.kind for each in card.current} | (
        {PreferenceKind.AVAILABILITY} if card.calendars else set[PreferenceKind]()
    )
    return (Question(id=kind.value, text=text) for kind, text in _FIRST.items() if kind not in known)


def _matter(statement: Proposition) -> str:
    """An option is the same in every decision that has it; a yes is not."""
    return (statement.text if statement.label.casefold() == "yes" else statement.label).casefold()
