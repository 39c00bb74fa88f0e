"""The few recalled sentences that are worth reading with a question, and what speaks for each (pure)."""

import math
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from actors.card.attribution import sentences
from actors.chat.answers.plain_facts import LONGEST, fit, has_what_is_asked, quotable, unmarked
from actors.chat.question_context import QuestionContext
from actors.chat.reported_speech import speaks
from memory.recall.keyword_index import terms, words
from parley.language.quotation import unquoted
from parley.records import Evidence

NEAREST, SURROUNDED = 8, 3
"""Sentences that are read; and of those, how many with their neighbours, which often hold the answer."""

READ = 1_100
"""Characters that are read at most: a fifth of a second."""

_WRAPPED = re.compile(r"^(.{60,79}[\w,]) ?\r?\n(?=[a-z])", re.MULTILINE)


class Place(NamedTuple):
    """A sentence between its neighbours; "" where there is none that may be told."""

    evidence: Evidence
    before: str
    sentence: str
    after: str


class Signs(NamedTuple):
    """What speaks for a place unread. `near`: cosines with the question. `shared`: 0..1 of its words, the rare ones
    weighing more. `typed`: 1 where it has the time, name, place or number that is asked for.
    """

    near: float
    near_before: float
    near_after: float
    near_text: float
    shared: float
    shared_around: float
    typed: float

    @property
    def relevance(self) -> float:
        around = max(self.near_before, self.near_after)
        return self.near + 0.2 * around + 0.2 * self.near_text + 0.2 * (self.shared + self.shared_around)


class Listed(NamedTuple):
    place: Place
    signs: Signs


def shortlist(context: QuestionContext) -> list[Listed]:
    """In the order in which they stand in their texts."""
    places = _places(context)
    weights = _weights(context.own_question, places)
    by_nearness = sorted(places, key=lambda place: context.similarity(context.own_question, place.sentence))
    nearest = {place.evidence.id: place.sentence for place in by_nearness}
    listed = [Listed(place, _signs(context, place, nearest[place.evidence.id], weights)) for place in places]
    ranked = sorted(range(len(listed)), key=lambda at: -round(listed[at].signs.relevance, 5))
    around = [
        other
        for at in ranked[:SURROUNDED]
        for other in (at, at + 1, at - 1)
        if 0 <= other < len(places) and places[other].evidence is places[at].evidence
    ]
    chosen, room = list[int](), READ
    for at in dict.fromkeys([*ranked[:SURROUNDED], *around, *ranked[:NEAREST]]):
        if (room := room - len(places[at].sentence)) >= 0:
            chosen.append(at)
    return [listed[at] for at in sorted(chosen)]


def _places(context: QuestionContext) -> list[Place]:
    """Every sentence that may answer, once: where it has most around it."""
    known: dict[str, Place] = {}
    for evidence in sorted(quotable(context), key=lambda each: -len(each.quote)):
        said = ["", *(", ".join(fit(context, part, evidence)) for part in _parts(evidence)), ""]
        for before, sentence, after in zip(said, said[1:], said[2:], strict=False):
            if sentence and speaks(sentence):
                known.setdefault(" ".join(words(sentence)), Place(evidence, before, sentence, after))
    return list(known.values())


def _parts(evidence: Evidence) -> Iterator[str]:
    """Its sentences, also where a mail program broke their lines or nobody typed capitals. No quotation is cut."""
    for sentence in sentences(evidence.model_copy(update={"quote": _WRAPPED.sub(r"\1 ", evidence.quote)})):
        plain = " ".join(sentence.split())
        plain = unmarked(plain.lstrip("> ") if evidence.whose == "other" else plain)
        long = len(plain) > LONGEST and unquoted(plain) == plain
        for part in re.split(r"(?<=[.!?])\s+", plain) if long else [plain]:
            if re.search(r"\w", part) and len(part) <= 2 * LONGEST:
                yield part


def _weights(question: str, places: Sequence[Place]) -> dict[str, float]:
    """What each word of the question weighs, together 1: the rarer it is in what was recalled, the more."""
    held = Counter(term for place in places for term in set(terms(place.sentence)))
    rarity = {term: math.log(2 + len(places) / max(1, held[term])) for term in terms(question)}
    return {term: weight / sum(rarity.values()) for term, weight in rarity.items()}


def _signs(context: QuestionContext, place: Place, nearest_of_text: str, weights: dict[str, float]) -> Signs:
    def near(text: str) -> float:
        return context.similarity(context.own_question, text or place.sentence)

    def shared(text: str) -> float:
        return math.fsum(weights.get(term, 0.0) for term in set(terms(text)))

    return Signs(
        near=near(place.sentence),
        near_before=near(place.before),
        near_after=near(place.after),
        near_text=near(nearest_of_text),
        shared=shared(place.sentence),
        shared_around=shared(f"{place.before} {place.sentence} {place.after}"),
        typed=float(has_what_is_asked(context.question, _beyond(context.question, place.sentence))),
    )


def _beyond(question: str, text: str) -> str:
    """The text without the question's own words: a name that was asked about is no answer."""
    asked = set(words(question))
    return re.sub(r"\w+", lambda word: "_" if asked.intersection(words(word[0])) else word[0], text)
