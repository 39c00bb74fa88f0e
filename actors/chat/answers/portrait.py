"""A person in a few sentences, for who asks what they are like (pure)."""

import re
from collections.abc import Sequence

from actors.chat.answers.biography import OwnSentence, own_sentences
from actors.chat.answers.card_sentences import listed
from actors.chat.question import read
from actors.chat.question_context import DONT_KNOW, QuestionContext, Reply, unknown
from actors.matching.preference_match import sign_of
from actors.matching.similarity import Similarity
from memory.recall.query import first_person
from memory.recall.word_vectors import content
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
_NAME_ALONE = ({"name"}, {"call"}, {"full", "name"}, {"know", "name"}, {"rememb", "name"}, {"tell", "name"})
_MUCH = 25  # sentences: of who wrote so many, a portrait without a stated trade is none, and says so
_ONLY_PIECES = "I'm not sure how to sum myself up, but I know this much:"
_LONGEST = 120  # characters of a statement: what is longer tells a story, not a trait
_PARTS = (
    ((PreferenceKind.FACT,), 1, 2),
    ((PreferenceKind.SKILL,), 1, 2),
    ((PreferenceKind.LIKE, PreferenceKind.INTEREST), 1, 4),
    ((PreferenceKind.DISLIKE,), -1, 2),
    ((PreferenceKind.DEALBREAKER,), None, 4),
)
"""Kinds of statement, their sign where it matters, and how many of them a portrait has."""


ABOUT_ONESELF = "I am, I work as, my job and profession, I live in, I'm from, my hobby. Beruf, ich bin, arbeite, wohne."
"""What is recalled for a portrait or a trade: the question's own words find nothing."""

_PLAINLY = re.compile(
    r"\b(?:describe|introduce|summari[sz]e|characteri[sz]e) (?:me|myself|I)\b|\bsum (?:me|myself|I) up\b|"
    r"\bwhat am I like\b|\bwho am I(?:\W*$|,)|\b(?:kind|sort) of (?:an? )?\w+ (?:am I|I am)(?:\W*$|[,?]| at all)|"
    r"\bmich\b.*\b(?:beschreiben|vorstellen)\b|^stell mich\b.*\bvor\b|\bwer bin ich\b",
    re.IGNORECASE,
)


def asks_for_portrait(question: str, name: str, similarity: Similarity) -> bool:
    asked = first_person(question, [name])
    least, asking = _ASKING.get(language_of(question), _ASKING["en"])
    if _PLAINLY.search(asked):
        return True
    narrower = read(question, own=True).kind in ("skills", "likes", "dislikes", "dealbreakers")
    return not narrower and sum(sorted(similarity(asked, each) for each in asking)[-2:]) / 2 >= least


def portrait(context: QuestionContext, life: Sequence[OwnSentence]) -> Reply | None:
    """Their `life` (trade, home) and the card's strongest; None when something else is or may be asked."""
    name = sum(context.similarity(context.own_question, each) for each in _NAMING) / len(_NAMING)
    if name >= NAMED and {word.stem for word in content(context.own_question)} in _NAME_ALONE:
        return Reply(answer=f"I'm {context.card.name}.")
    if not asks_for_portrait(context.question, context.card.name, context.similarity):
        return None
    told: list[str] = []
    used: list[KnownPreference] = []
    for kinds, sign, most in _PARTS:
        new = (known for known in _strongest(context, kinds, sign) if context.words.told([known]) not in " ".join(told))
        if found := list(new)[:most]:
            told.append(_sentence(context, kinds[0], found))
            used += found
    stated = any(each.states_work for each in life)
    doubt = [_ONLY_PIECES] if len(own_sentences(context)) >= _MUCH and not stated else []
    traits = {each.told: each.evidence for each in life if each.told not in " ".join(told)}
    cited = (*traits.values(), *context.words.evidence(known.evidence_id for known in used))
    evidence = tuple({each.id: each for each in cited}.values())
    if not evidence:  # no sentence comes near "Describe me"
        return unknown(DONT_KNOW) if _PLAINLY.search(context.own_question) else None
    return Reply(answer=" ".join([*doubt, *traits, *told]), evidence=evidence)


def _strongest(context: QuestionContext, kinds: tuple[PreferenceKind, ...], sign: int | None) -> list[KnownPreference]:
    held = [known for known in context.card.current if known.preference.kind in kinds and not known.preference.private]
    held = [known for known in held if len(context.words.told([known])) <= _LONGEST]
    if kinds == (PreferenceKind.FACT,):  # "we take one" is of a moment, and of others too
        held = [
            known
            for known in held
            if re.match(
                r"(?:I(?:'m| (?!said|had|was)\w+)|I've (?:been|got|lived|worked)|My)\b", context.words.told([known])
            )
        ]
    elif sign is not None:
        held = [known for known in held if sign_of(known.preference) == sign]
    return sorted(held, key=lambda known: (-known.preference.strength, known.evidence_id))


def _sentence(context: QuestionContext, kind: PreferenceKind, found: list[KnownPreference]) -> str:
    if kind in (PreferenceKind.FACT, PreferenceKind.SKILL, PreferenceKind.DEALBREAKER):
        return context.words.told(found)
    things = listed([known.preference.object.split(" (")[0] for known in found])
    return f"I like {things}." if kind is PreferenceKind.LIKE else f"I don't like {things}."
