# ruff: noqa: E501  patterns are read as one line, with the marks people write
"""A statement while it is parsed (`Noted`), before it has a quote and a date; and the things a clause names."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from ingestion.statements.grammar.lexicon import Attitude
from ingestion.statements.grammar.objects import field_of, phrase, slot_of, split_list
from ingestion.statements.grammar.passage import Passage
from parley.language.amounts import is_floor
from parley.language.words import Word
from parley.preferences import PreferenceKind


@dataclass(frozen=True, slots=True)
class Noted:
    """What a text says of one thing. It is said in chars [start, end): a sentence, or a line with its key."""

    kind: PreferenceKind
    polarity: int
    strength: float
    object: str
    slot: str
    over: str | None = None
    start: int = 0
    end: int = 0
    ranked: int | None = None


def said_in(passage: Passage, noted: Iterable[Noted]) -> list[Noted]:
    """The same, as said in this passage."""
    return [replace(each, start=passage.start, end=passage.end) for each in noted]


NOT_A_THING = re.compile(
    r"^(?:how|what|why|that|your|you|is|are|was) |\bthen$|^(?:\w+ ){0,3}(?:it|them|you|him|there|this|that|of us)$|\b(?:you|he|she|they) \w"
)


ASIDE = re.compile(
    r"\w+ly$|too (?:much|many) |turn out |wrote |my (?:eyes|head|back|ears|heart|brain|nerves)\b|please |(?:(?:always|not|never|just|right|whatever|whoever|less|don't|do not|send|strange|honestly|huge|sadly|believe|trust|sorry|seriously|even|still|only|ideally|preferably|obviously|apparently|usually|hence|no matter|in (?:that|this|no|any)|at (?:least|last|all)|for (?:once|now|me)|you|he|she|they|there|its?|it's|if|when|where|because|since|but|yes|no to|in for|out for|find|bring|otherwise)\b)"
    r"|.*\b(?:gets?|hurts?|calms?|claims?|says?|makes?|drives?|is|are|will|would|has|had|me(?= )|can't|can not|guess|plans?|judge)\b"
)
"""What stands after a comma and is no further thing: "a brass band, always gets me"."""
_WHICH = re.compile(r" (?:where|which|who) .*")  # "a novel where somebody is found" is a thing
NONE_OF = re.compile(r"no (?P<what>[\w' -]{2,40}?)(?: at all| though| whatsoever| sorry| sry)*$", re.IGNORECASE)
"""One of a list that is not: "Mandarin and some German, no French"."""
ONLY_WHEN = re.compile(r"(?:every|each|all) (?:day|week|weekend|month|year|time|night|morning|summer|winter)s?$")
POINTS_BACK = re.compile(
    r"\b(?:change|fix|do|keep|see|say|know|make) (?:it|that|this)$|^(?:even )?(?:an? )?(?:traces?|hint|drop|crumb)s? in\b"
)


def objects(
    words: Sequence[Word], attitude: Attitude, *, over: str | None = None, whole: bool = False
) -> Iterator[Noted]:
    """One note for each thing named."""
    if words and words[0].norm == "neither" and attitude.polarity > 0:
        attitude, words = Attitude(PreferenceKind.DISLIKE, -1, 0.6), words[1:]
    members = [tuple(words)] if whole else list(split_list(words))
    for number, member in enumerate(map(_without_clause, members)):
        if POINTS_BACK.search(" ".join(word.norm for word in member)):
            continue
        text = field_of(phrase(member))
        if attitude.polarity < 0:
            text = text[3:] if text.lower().startswith("no ") else text
        if (
            not text
            or ONLY_WHEN.match(text.lower())
            or NOT_A_THING.search(text.lower())
            or (number and (re.search(r"\w (?:was|were) \w", text) or ASIDE.match(_WHICH.sub("", text.lower()))))
            or (number and re.match(r"(?:so|then|that|it|i|we|my (?:\w+ )?(?:loves?|hates?|is))\b", text))
        ):
            continue
        if attitude.axis == "allergy":
            text = re.sub(
                r"^(?:(?:severe|mild|bad|serious|slight|strong|life-threatening|known|food) )+| (?:allergy|intolerance|allergies)$",
                "",
                text,
            )
        kind, polarity = attitude.kind, attitude.polarity
        if number and polarity > 0 and (refused := NONE_OF.match(text)) is not None:
            text, polarity = refused["what"], -1
            kind = kind if kind is PreferenceKind.SKILL else PreferenceKind.DISLIKE
        slot = slot_of(text)
        yield Noted(kind, polarity, attitude.strength, text, f"{attitude.axis}:{slot}" if attitude.axis else slot, over)


_GOES_ON = frozenset({"how", "what", "when", "that", "and", "or", "than", "like", "as", "way"})


def _without_clause(member: tuple[Word, ...]) -> tuple[Word, ...]:
    """ "the dress she picked for us": the dress."""
    for number, word in enumerate(member):
        told = number > 0 and number + 1 < len(member) and word.norm in ("i", "he", "she", "they", "we")
        if told and member[number - 1].norm not in _GOES_ON:
            return member[:number]
    return member


def budget(amount: str, said: str = "") -> Noted:
    """The dealbreaker that a limit is: whatever costs more than that; or less, where it is `said` as a floor."""
    if is_floor(amount, said):
        return Noted(PreferenceKind.DEALBREAKER, -1, 1.0, f"less than {amount}", "budget:floor")
    return Noted(PreferenceKind.DEALBREAKER, -1, 1.0, f"more than {amount}", "budget")
