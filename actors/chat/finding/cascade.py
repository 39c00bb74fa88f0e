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
from actors.chat.finding.answer_types import expected
from actors.chat.finding.candidates import LEANS_BACK, Place, places
from actors.chat.finding.features import VERBATIM, signs
from actors.chat.question_context import QuestionContext
from actors.matching.judgements import Vector
from memory.encoders.foreign import is_foreign
from parley.language.temporal.told_days import told_later
from parley.language.temporal.written_dates import WRITTEN

WEIGHTS = Path(__file__).parents[2] / "knowledge" / "cascade.npz"

SHORTLIST, ACROSS = 32, 48
"""Places that are embedded; and more in or for another language, of which the word vectors know nothing."""

READ, CHARACTERS = 12, 700
"""Places that are read at most, and their length: about 0.1 ms a character."""

HOPELESS, SETTLED, SETTLED_VERBATIM = 0.02, 0.8, 0.65
"""Likelihoods of the best place beyond which nothing is read; the last, if it has every word of the question."""

_OF_ONESELF = re.compile(r"\b(?:i|my|me|ich|mein\w*|mir|mich)\b", re.IGNORECASE)
_ANOTHERS = 1.5  # log odds
_BEHIND = 0.01  # of the best one's likelihood: what has less is not read
_LOST = 7.0  # log odds behind the best one by words: not embedded
_USUAL = 0.3  # the cosine of two places, for one that is alone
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
    was_read: bool = False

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
        others = [not each.author and each.evidence.speaker not in (None, PROJECT) for each in self.places]
        behind = np.where(others, _ANOTHERS, 0).astype(np.float32)
        return self._replace(scores=scores - behind if _OF_ONESELF.search(self.question) else scores)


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
    """`scores`: the reader's, of the places that were `read`. What it cannot read stays as likely as it was."""
    foreign = [place.sentence.foreign for place in ranking.places]
    thought = scorer("reading")(reading_features(ranking, read, scores))
    return ranking._replace(scores=np.where(foreign, ranking.scores, thought), was_read=True)


def shortlist(ranking: Ranking) -> Ranking:
    order, foreign = ranking.order, is_foreign(ranking.question)
    near = [at for at in order[:SHORTLIST] if ranking.scores[at] >= ranking.scores[order[0]] - _LOST]
    across = [at for at in order[len(near) :] if foreign or ranking.places[at].sentence.foreign]
    kept = sorted(near + across[:ACROSS])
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
        rows[-1] += [own * (place.in_context != place.labelled), own * (len(place.sentence.words) < 3)]
        rows[-1] += [own - sum(near) / len(near), place.sentence.foreign != foreign]
    hubness = _hubness(np.array([vectors[place.in_context] for place in ranking.places]))
    return np.column_stack([ranking.signs, np.array(rows, np.float32), hubness])


def _hubness(vectors: Vector) -> Vector:
    """Each one's mean cosine with the others. A title is near everything, and so near the question too."""
    return ((vectors @ vectors.sum(axis=0) - 1 + _USUAL) / len(vectors)).astype(np.float32)


def worth_reading(ranking: Ranking) -> list[int]:
    """In the order in which they stand. None where the matter is decided, or asked in another language."""
    settled = SETTLED_VERBATIM if ranking.signs[ranking.order[0], VERBATIM] > 0.99 else SETTLED
    is_open = HOPELESS <= ranking.likely.max() <= settled
    return sorted(contenders(ranking)) if is_open and not is_foreign(ranking.question) else []


def contenders(ranking: Ranking) -> list[int]:
    """The likeliest first, of those in English."""
    chosen, room, likely = list[int](), CHARACTERS, ranking.likely
    for at in [at for at in ranking.order if not ranking.places[at].sentence.foreign][:READ]:
        length = len(ranking.places[at].labelled)
        if (not chosen or length <= room) and likely[at] >= _BEHIND * likely.max():
            chosen.append(at)
            room -= length
    return chosen


def as_read(ranking: Ranking, read: Sequence[int]) -> list[str]:
    """As one text: a dash where it jumps, and an entry's date where one is asked for."""
    some, when = [ranking.places[at] for at in read], expected(ranking.question) == "date"
    texts: list[str] = []
    for before, place in zip([None, *some], some, strict=False):
        if before is not None and before.section is place.section and before.at == place.at - 1:
            texts.append(place.sentence.text)
        else:
            dated = f"{place.sentence.dated}: " if when and place.sentence.dated else ""
            texts.append(f"- {dated}{place.in_context}")
    return texts


def reading_features(ranking: Ranking, read: Sequence[int], scores: Sequence[float]) -> Vector:
    """What was thought of each place before, and what the reader thinks."""
    was_read, own = np.zeros((2, len(ranking.places)))
    was_read[list(read)], own[list(read)] = 1, scores
    columns = [ranking.scores, np.log(ranking.likely), was_read, was_read * ranking.scores]
    return np.array([*columns, own, was_read * (own - max(scores))], np.float32).T
