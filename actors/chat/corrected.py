"""A question's evidence after its person's corrections: the words still stand in files, messages and answers (pure)."""

import re
from collections.abc import Sequence
from datetime import datetime, timedelta
from itertools import pairwise

from actors.card.card import CardFold
from actors.card.corrections import fingerprints, without
from actors.chat.question_context import Asked
from memory.recall.keyword_index import terms
from parley.language.locale import WEEKDAY
from parley.language.temporal.written_dates import WRITTEN
from parley.language.words import words
from parley.preferences import KnownPreference
from parley.records import Evidence

_CORRECTS = re.compile(r"(?:(?:sorry|oops|no|wait|actually|correction|I meant?|make that)\b\W*)+", re.IGNORECASE)
_VALUES = (WRITTEN, re.compile(rf"\b{WEEKDAY}\b", re.IGNORECASE), re.compile(r"\b\d+(?:[:.,]\d+)?(?: ?[ap]m)?\b"))
_AT_ONCE = timedelta(minutes=5)


def amended(asked: Asked) -> tuple[Asked, dict[str, datetime]]:
    """ "Sorry, it's on 5 July" as the message before it with that day; and that message -> when it was corrected."""
    said = [(each.valid_from, each) for each in asked.evidence if each.valid_from and each.source == "chat"]
    own = sorted((each for each in said if each[1].whose == "own"), key=lambda each: each[0])
    whole, ended = dict[str, Evidence](), dict[str, datetime]()
    for (then, old), (at, new) in pairwise(own):
        before = whole.get(old.id, old).quote
        if at - then <= _AT_ONCE and (text := _with_value(before, new.quote)) != before:
            whole[new.id], ended[before] = new.model_copy(update={"quote": text}), at
    return asked._replace(evidence=[whole.get(each.id, each) for each in asked.evidence]), ended


def _with_value(said: str, correction: str) -> str:
    """Unchanged unless the correction says nothing new but one day or number, and one such was said."""
    if (opening := _CORRECTS.match(correction)) is None or "?" in said + correction:
        return said
    rest = correction[opening.end() :].partition(", not ")[0]
    for value in _VALUES:
        if new := value.search(rest):
            bare = set(terms(rest.replace(new[0], ""))) <= set(terms(said)) and not re.search(r"\bnot\b|n't", rest)
            return value.sub(new[0], said) if bare and len(value.findall(said)) == 1 else said
    return said


def as_corrected(asked: Asked, fold: CardFold) -> Asked:
    """Without what was disowned or ended, and for a guest what is private.

    Another entry of the same sentence still holds, and is told by its object alone.
    """
    if not (withheld := _withheld(fold, asked.asker)):
        return asked

    def narrowed(known: KnownPreference) -> KnownPreference:
        said = known.preference
        if withheld.isdisjoint(fingerprints([said])):
            return known
        return known.model_copy(update={"preference": said.model_copy(update={"quote": said.object})})

    evidence = (each.model_copy(update={"quote": without(each.quote, withheld)}) for each in asked.evidence)
    turns = (each.model_copy(update={"content": without(each.content, withheld)}) for each in asked.turns)
    return asked._replace(
        card=asked.card.model_copy(update={"preferences": tuple(map(narrowed, asked.card.preferences))}),
        evidence=[each for each in evidence if words(each.quote)],
        facts=[
            each for each in asked.facts if without(quote := str(each.attributes.get("quote", "")), withheld) == quote
        ],
        turns=[each for each in turns if each.content],
    )


def as_cited(
    verbatim: Sequence[Evidence], used: Sequence[Evidence], fold: CardFold, asker: str
) -> tuple[Evidence, ...]:
    """Each piece as it was said; as it was used, where that would show what is withheld."""
    withheld = _withheld(fold, asker)
    return tuple(
        whole if without(whole.quote, withheld) == whole.quote else told
        for whole, told in zip(verbatim, used, strict=True)
    )


def _withheld(fold: CardFold, asker: str) -> frozenset[str]:
    card, guest = fold.card, asker != fold.person
    touched = (each.preference for each in card.preferences if each.evidence_id in card.corrected)
    private = (each.preference for each in card.preferences if guest and each.preference.private)
    return fold.silenced | fingerprints([*private, *(each for each in touched if each.valid_until)])
