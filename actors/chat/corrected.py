"""A question's evidence after its person's corrections: the words still stand in files, messages and answers (pure)."""

from collections.abc import Sequence

from actors.card.card import CardFold
from actors.card.corrections import fingerprints, without
from actors.chat.question_context import Asked
from parley.language.words import words
from parley.preferences import KnownPreference
from parley.records import Evidence


def as_corrected(asked: Asked, fold: CardFold) -> Asked:
    """Without what was disowned or ended, and for a guest what was made private.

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
    return fold.silenced | fingerprints(each for each in touched if each.valid_until or (guest and each.private))
