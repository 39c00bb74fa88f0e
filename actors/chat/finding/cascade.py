"""How likely each place answers: a ranking cascade, each stage dearer and on fewer places than the one before (pure).

Words for all places, sentence vectors for a shortlist, the reader for a few while the matter is open. Each stage is a
softmax over its places and "none answers", fitted by tools/train_reader.py. docs/decisions/answers-without-a-model.md.
"""

import re
from collections.abc import Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import Literal, NamedTuple

import numpy as np

from actors.card.attribution import PROJECT
from actors.chat.finding.places import LEANS_BACK, Place, places
from actors.chat.finding.signs import YES_OR_NO, signs
from actors.chat.question_context import QuestionContext
from actors.matching.judgements import Vector
from memory.encoders.foreign import is_foreign
from parley.language.temporal.told_days import told_later
from parley.language.temporal.written_dates import WRITTEN

WEIGHTS = Path(__file__).parents[2] / "knowledge" / "cascade.npz"

SHORTLIST, ACROSS = 14, 48
"""Places that are embedded; and more in or for another language, of which the word vectors know nothing."""

READ, CHARACTERS = 4, 320
"""Places that are read at most, and their length: about 0.15 ms a character."""

HOPELESS, SETTLED = 0.08, 0.7
"""Likelihoods of the best place beyond which nothing is read."""

_OF_ONESELF = re.compile(r"\b(?:i|my|me|ich|mein\w*|mir|mich)\b", re.IGNORECASE)
_ANOTHERS = 1.5  # log odds
_FAR = 0.1  # the cosine of a neighbour that was not embedded


class Scorer(NamedTuple):
    """A linear map beside one hidden layer: (places, features) -> log odds against "none answers"."""

    linear: Vector
    bias: Vector
    hidden: Vector
    thresholds: Vector
    out: Vector

    def __call__(self, rows: Vector) -> Vector:
        return rows @ self.linear + self.bias + np.maximum(0, rows @ self.hidden + self.thresholds) @ self.out


@cache
def scorer(stage: Literal["words", "meaning", "reading"]) -> Scorer:
    with np.load(WEIGHTS) as stored:
        return Scorer(*(stored[f"{stage}.{name}"] for name in Scorer._fields))


class Ranking(NamedTuple):
    """`question`: in the first person. `signs` and `scores` (log odds) have a row for each place."""

    question: str
    places: Sequence[Place]
    signs: Vector
    scores: Vector

    @property
    def likely(self) -> Vector:
        odds = np.exp(self.scores.clip(-30, 30))
        return odds / (1 + odds.sum())

    @property
    def order(self) -> list[int]:
        return np.argsort(-self.scores.round(4), kind="stable").tolist()

    @property
    def texts(self) -> list[str]:
        return [self.question, *(place.in_context for place in self.places)]

    def scored(self, scores: Vector) -> "Ranking":
        """The words of somebody whom it does not name seldom answer a question about oneself."""
        others = np.array([not each.author and each.evidence.speaker not in (None, PROJECT) for each in self.places])
        return self._replace(scores=scores - _ANOTHERS * others if _OF_ONESELF.search(self.question) else scores)


def by_words(context: QuestionContext) -> Ranking | None:
    """None where nothing was recalled."""
    if not (found := places(context)):
        return None
    question, found = _of_the_day(context, found)
    rows = signs(question, found)
    return Ranking(question, found, rows, rows[:, 0]).scored(scorer("words")(rows))


def _of_the_day(context: QuestionContext, found: list[Place]) -> tuple[str, list[Place]]:
    """Where something bears the date that is asked about: "tomorrow" as that date, and no places of other days."""
    dated = told_later(context.own_question, context.said)
    day = WRITTEN.search(dated)
    if day is None or not any(f" {day[0]}" in each.sentence.text for each in found):
        return context.own_question, found
    return dated, [
        each for each in found if f" {day[0]}" in each.sentence.text or not WRITTEN.search(each.sentence.text)
    ]


def by_meaning(ranking: Ranking, vectors: Mapping[str, Vector]) -> Ranking:
    return ranking.scored(scorer("meaning")(meaning_features(ranking, vectors)))


def by_reading(ranking: Ranking, read: Sequence[int], scores: Sequence[float]) -> Ranking:
    """`scores`: the reader's, of the places that were `read`."""
    together = scorer("reading")(reading_features(ranking, read))
    together[list(read)] += scores
    return ranking._replace(scores=together)


def shortlist(ranking: Ranking) -> Ranking:
    order, foreign = ranking.order, is_foreign(ranking.question)
    across = [at for at in order[SHORTLIST:] if foreign or ranking.places[at].sentence.foreign]
    kept = sorted(order[:SHORTLIST] + across[:ACROSS])
    return Ranking(ranking.question, [ranking.places[at] for at in kept], ranking.signs[kept], ranking.scores[kept])


def meaning_features(ranking: Ranking, vectors: Mapping[str, Vector]) -> Vector:
    """The signs, and the cosines with the question: of each place, its neighbours and the best of its section."""
    near = [float(vectors[ranking.question] @ vectors[place.in_context]) for place in ranking.places]
    sections: dict[int, dict[int, float]] = {}
    for place, own in zip(ranking.places, near, strict=True):
        sections.setdefault(id(place.section), {})[place.at] = own
    rows: list[list[float]] = []
    foreign, best = is_foreign(ranking.question), max(near)
    for place, own in zip(ranking.places, near, strict=True):
        section, leans = sections[id(place.section)], LEANS_BACK.match(place.sentence.text) is not None
        before, after = (section.get(place.at + step, min(_FAR, own)) for step in (-1, 1))
        rows.append([own, best - own, before, after, max(section.values()), before * leans, own * foreign])
    return np.hstack([ranking.signs, np.array(rows, np.float32)])


def worth_reading(ranking: Ranking) -> list[int]:
    """In the order in which they stand. None where the matter is decided, or is not English, as the reader is."""
    likely, order = ranking.likely, ranking.order
    if is_foreign(ranking.question) or ranking.places[order[0]].sentence.foreign:
        return []
    if not HOPELESS <= likely.max() <= SETTLED or YES_OR_NO.match(ranking.question):  # no span answers those
        return []
    chosen, room = list[int](), CHARACTERS
    for at in order[:READ]:
        room -= len(ranking.places[at].labelled)
        if not chosen or (room >= 0 and likely[at] >= likely.max() / 12):
            chosen.append(at)
    return sorted(chosen)


def reading_features(ranking: Ranking, read: Sequence[int]) -> Vector:
    """What is weighed beside the reader's own scores."""
    was_read = np.isin(np.arange(len(ranking.places)), read)
    columns = [ranking.scores, np.log(ranking.likely), was_read, was_read * ranking.scores]
    return np.array(columns, np.float32).T
