"""A person in a few sentences, for who asks what they are like (pure)."""

import re

from actors.chat.answers.card_sentences import listed
from actors.chat.question_context import QuestionContext, Reply
from actors.matching.preference_match import sign_of
from memory.recall.query import first_person
from parley.language.detect import language_of
from parley.preferences import KnownPreference, PreferenceKind

_ASKING = {
    "en": (0.38, ("Describe me.", "Who am I?", "What kind of person am I?", "Tell me about myself.")),
    "de": (
        0.6,
        (
            *("Beschreib mich.", "Wer bin ich?", "Was für ein Mensch bin ich?", "Erzähl mir etwas über mich."),
            *("Was weißt du über mich?", "Wie würdest du mich beschreiben?"),
        ),
    ),
}
"""By language: mean nearness to the two closest from which a portrait is asked for."""

NAMED = 0.55
"""Mean nearness to `_NAMING` from which only the name is asked for."""

_NAMING = ("What's my name?", "What am I called?")
_LONGEST = 120  # characters of a statement: what is longer tells a story, not a trait
_PARTS = (
    ((PreferenceKind.FACT,), 1, 2),
    ((PreferenceKind.SKILL,), 1, 2),
    ((PreferenceKind.LIKE, PreferenceKind.INTEREST), 1, 4),
    ((PreferenceKind.DISLIKE,), -1, 2),
)
"""Kinds of statement, their sign, and how many of them a portrait has."""


def portrait(context: QuestionContext) -> Reply | None:
    """What the card says of the person, the strongest first; None when something else is asked or nothing is known."""
    asked = first_person(context.question, [context.card.name])
    least, asking = _ASKING.get(language_of(context.question), _ASKING["en"])
    near = sum(sorted(context.similarity(asked, each) for each in asking)[-2:]) / 2
    name = sum(context.similarity(asked, each) for each in _NAMING) / len(_NAMING)
    if name >= max(NAMED, near):
        return Reply(answer=f"I'm {context.card.name}.")
    if near < least:
        return None
    told: list[str] = []
    used: list[KnownPreference] = []
    for kinds, sign, most in _PARTS:
        found = _strongest(context, kinds, sign)[:most]
        if found:
            told.append(_sentence(context, kinds[0], found))
            used += found
    return context.told(" ".join(told), used) if used else None


def _strongest(context: QuestionContext, kinds: tuple[PreferenceKind, ...], sign: int) -> list[KnownPreference]:
    held = [known for known in context.card.current if known.preference.kind in kinds and not known.preference.private]
    held = [known for known in held if len(context.words.told([known])) <= _LONGEST]
    if kinds == (PreferenceKind.FACT,):  # "we take one" is of a moment, and of others too
        held = [known for known in held if re.match(r"(?:I|I'm|I've|My)\b", context.words.told([known]))]
    else:
        held = [known for known in held if sign_of(known.preference) == sign]
    return sorted(held, key=lambda known: (-known.preference.strength, known.evidence_id))


def _sentence(context: QuestionContext, kind: PreferenceKind, found: list[KnownPreference]) -> str:
    if kind in (PreferenceKind.FACT, PreferenceKind.SKILL):
        return context.words.told(found)
    things = listed([known.preference.object.split(" (")[0] for known in found])
    return f"I like {things}." if kind is PreferenceKind.LIKE else f"I don't like {things}."
