"""Where the tagger is taken at its word, and where not: its odds, weighed against the sentence that they are of."""

import re
from collections.abc import Sequence
from dataclasses import replace

from ingestion.statements.denials import before_doubt, is_meant
from ingestion.statements.grammar.availability import wording
from ingestion.statements.grammar.passage import Passage
from ingestion.statements.grammar.speakers import KIN
from ingestion.statements.privacy import only_asks
from ingestion.statements.spans import SOFTER, TaggedSpan
from ingestion.statements.tagger import SentenceInContext
from parley.language.temporal.phrases import time_spans

LEAST: dict[str, float] = {
    "like": 0.5, "dislike": 0.55, "refuse": 0.4, "require": 0.45, "interest": 0.45, "skill": 0.45, "unskilled": 0.4,
    "relation": 0.45, "available": 0.6, "unavailable": 0.4, "over": 0.4, "fact": 0.55,
}  # fmt: skip
"""How sure the tagger has to be of the side; below, under half were right in the held-out `sets/running`."""
CONVINCED = 0.8
_ABILITIES = ("skill", "unskilled")
_SIDES = {kind: pair for pair in (("like", "dislike"), ("available", "unavailable")) for kind in pair}
_MARKS = dict.fromkeys("✅✓✔👍❤💚😍", 0) | dict.fromkeys("❌✗✘👎🚫⛔🤮", 1)
_HATED_NOT = re.compile(r"\bi (?:\w+ly )?(?:hate|dislike|detest) (?:[\w-]+ ){0,3}[\w-]+, not $", re.IGNORECASE)
_NO_LONGER = re.compile(r"\b(?:no longer|nicht mehr) (?:\w+ ){0,3}\w+,? (?P<but>but|sondern) ", re.IGNORECASE)
_I_LIKE = re.compile(
    r"(?:^|[,:;] |and |but )(?:i (?:really |also )?(?:love|like|enjoy|don't mind)|ich liebe) "
    r"(?:(?:[\w-]+,? ){1,3}and )?$",
    re.IGNORECASE,
)
_UNREAL = re.compile(r"\b(?:wish|not sure) i\b", re.IGNORECASE)
_NOT_TOLD = re.compile(
    r"(?:n't|\b(?:dont|not|never)) (?:tell(?:ing)?|(?:say|mention|breathe) (?:\w+ ){1,2}to) "
    r"(?:[\w-]+(?:,| or| and) ){0,3}$|\btell(?:ing)? (?:nobody|no one)\b[^.;:]*\bnot $",
    re.IGNORECASE,
)
"""What stands before those from whom something is kept."""
_NOR = re.compile(
    rf"(?:[au]nd )?(?:not|nicht) (?:even |mal |to )?(?:(?:my |mein\w* )?{KIN}\b|the \w+[,.!]|(?-i:[A-Z]))",
    re.IGNORECASE,
)
"""A sentence that goes on with whom else not to tell."""


def believed(asked: SentenceInContext, wishes: Sequence[TaggedSpan]) -> list[TaggedSpan]:
    """The wishes of a sentence that are noted."""
    sentence = asked.sentence
    if wishes and not (asked.topic or is_meant(sentence)):
        stated = before_doubt(sentence)
        early, late = ([wish for wish in wishes if (wish.end <= stated) is side] for side in (True, False))
        wishes = early + ([] if _UNREAL.search(sentence.text) else _despite_a_guess(late))
    literal = (_literal(sentence, wish) for wish in wishes if not _is_set_against(sentence, wish))
    return [wish for wish in literal if wish.score >= LEAST[wish.kind] and not _is_kept_from(asked, wish)]


def _despite_a_guess(wishes: Sequence[TaggedSpan]) -> list[TaggedSpan]:
    """An "if" or a "maybe" is seldom about all of its sentence: skills stay, and tastes that the tagger is sure of."""
    sure = (
        replace(wish, kind=SOFTER.get(wish.kind, wish.kind))
        for wish in wishes
        if wish.score >= CONVINCED or wish.kind in _ABILITIES
    )
    return [wish for wish in sure if wish.kind in ("like", "dislike", "interest", "skill", "unskilled")]


def _literal(sentence: Passage, wish: TaggedSpan) -> TaggedSpan:
    """A bare "I love fado" is believed: the tagger has learned irony, and suspects it of any odd taste."""
    bare = not sentence.part(wish.end).text.strip(" .!")
    mark = sentence.part(sentence.start, wish.start).text.strip(" \ufe0f")
    if bare and wish.kind in _SIDES and mark in _MARKS and not _is_an_errand(sentence, wish):  # "✅ sushi"
        return replace(wish, kind=_SIDES[wish.kind][_MARKS[mark]])
    doubted = wish.kind == "like" or (wish.kind == "dislike" and bare and not wish.mocked)
    if doubted and _I_LIKE.search(sentence.part(sentence.start, wish.start).text):
        return replace(wish, kind="like", score=max(wish.score, LEAST["like"]))
    return wish


def _is_an_errand(sentence: Passage, wish: TaggedSpan) -> bool:
    """A tick before "Monday" says that the day is good; before "dentist on Monday", that it is booked."""
    named = sentence.flat[wish.start : wish.end]
    return wish.kind == "unavailable" and time_spans(named) != [(0, len(named))]


def _is_set_against(sentence: Passage, wish: TaggedSpan) -> bool:
    """The tagger takes both sides of a contrast alike: "I hate sushi, not figs", "no longer free at 5 but at 6"."""
    if wish.kind == "unavailable" and (moved := _NO_LONGER.search(sentence.flat, sentence.start, sentence.end)):
        was = sentence.part(sentence.start, moved.start("but")).norm
        was_free = any(wording(key, sentence.language).search(was) for key in ("free", "cannot"))
        return moved.start() < wish.start and was_free is (wish.start > moved.start("but"))
    return wish.kind in ("dislike", "refuse") and bool(_HATED_NOT.search(sentence.flat, sentence.start, wish.start))


def _is_kept_from(asked: SentenceInContext, wish: TaggedSpan) -> bool:
    """Who writes "don't tell Mia" refuses nobody; nor does who goes on with "Not even the office."."""
    before = asked.sentence.part(asked.sentence.start, wish.start).text
    goes_on = _NOR.match(asked.sentence.text) and only_asks(asked.before)
    return wish.kind in ("dislike", "refuse") and bool(goes_on or _NOT_TOLD.search(before))
