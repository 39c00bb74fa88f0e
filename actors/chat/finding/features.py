"""Features of candidate sentences for ranking: late interaction of static word vectors, and form (pure)."""

import math
import re
from collections.abc import Sequence

import numpy as np

from actors.chat.finding.answer_types import STRICT, expected
from actors.chat.finding.candidates import LEANS_BACK, Place
from actors.matching.judgements import Vector
from memory.encoders.foreign import is_foreign
from memory.recall.word_vectors import StemmedWord, content, vectors
from parley.language.quotation import FIRST_PERSON

YES_OR_NO = re.compile(
    r"(?!.*\b(?:wh(?:at|en|ere|ich|o|y)|how)\b)(?:do|did|does|am|is|are|have|has|can|would|will|bin|habe?|ist|kann)\b",
    re.IGNORECASE,
)
_FOCUS = re.compile(r"\b(?:which|what|what(?:'s| is| are) (?:my|the|our)|welche\w?) (?:\w+ of |fav\w+ |\w+'s )?(\w+)")
_ASKING = content(
    "much many called name long often actually exactly still ever kind sort thing tell remind say said please "
    "wie wann wo wer wem warum welche welcher welchen welches viel ich mein meine meinen meiner mir mich der die das "
    "den dem ein eine einen ist war hat hab habe bin noch nochmal eigentlich für mit von zu im und heißt hieß"
)
_UNRELATED, _ALIKE = 0.2, 0.8  # cosines of two words
_STEM = 5  # letters from which a word inside another is the same: "Zahnarzt", "Zahnarzttermin"
VERBATIM = 1
"""The feature that tells how much of the question, 0..1, a sentence has word for word."""

_LAST = 4  # rank: the weights were fitted on people of about five notes
_MOST = 24  # words of a question


def signs(question: str, places: Sequence[Place]) -> Vector:
    """(places, features). Each word of the question counts by its best match, as in ColBERT."""
    asked = [word for word in content(question) if word not in _ASKING][-_MOST:] or [StemmedWord("?", -1)]
    own, before, after, above, section = _matches(asked, places)
    weights = np.array([word.rarity for word in asked]) / np.log2(2 + (own == 1).sum(axis=0)).clip(1.5)
    weights /= weights.sum()
    around = np.maximum.reduce([own, before, after, above])
    wide = np.maximum(around, section)
    reaches = (own, own == 1, np.maximum(own, before), np.maximum(own, after), np.maximum(own, above), around, wide)
    held = [each @ weights for each in reaches]
    focus = _among(asked, _FOCUS.findall(question.lower()))
    names = _among(asked, [] if is_foreign(question) else re.findall(r"(?<=[\w,] )[A-Z]\w+", question))
    lacking = [((1 - each) * some).max(axis=1) for each in (own, around, wide) for some in (focus, names, 1)]
    crowding = max(1, max(each.rank for each in places) / (2 * _LAST))
    recalled = np.array([1 / (1 + min(_LAST, each.rank / crowding) / 2) for each in places])
    news = np.log1p((np.array([len(each.words) for each in places]) - (own >= 0.9).sum(axis=1)).clip(0, 3))
    overall = [wide.max(axis=0) @ weights, wide.max(axis=0).min(), 1 / len(asked), focus.any(), names.any()]
    overall += [bool(YES_OR_NO.match(question)), is_foreign(question)]
    columns = [*held, *(each.max() - each for each in held), *lacking, own.max(axis=1), recalled, news]
    rows = np.hstack([np.array(columns).T, _forms(question, places), np.tile(np.array(overall), (len(places), 1))])
    return rows.astype(np.float32)


def _among(asked: Sequence[StemmedWord], some: Sequence[str]) -> Vector:
    found = content(" ".join(some))
    return np.array([word in found for word in asked], np.float32)


def _matches(asked: Sequence[StemmedWord], places: Sequence[Place]) -> Vector:
    """(5, places, asked): each word's best match in the sentence, before it, after it, above it, in its section."""
    texts: dict[tuple[StemmedWord, ...], int] = {(): 0}
    sections = {id(place.section): place.section for place in places}
    parts = {key: [texts.setdefault(each.words, len(texts)) for each in said] for key, said in sections.items()}
    rows: list[tuple[int, ...]] = []
    for place in places:
        row = [0, *parts[id(place.section)], 0]
        above = place.sentence.above + (place.prompt.words if place.prompt else ())
        own = texts.setdefault(place.words, len(texts))
        rows.append((own, row[place.at], row[place.at + 2], texts.setdefault(above, len(texts))))
    known: dict[StemmedWord, int] = {}
    said = [known.setdefault(word, len(known)) for text in texts for word in (StemmedWord("", -1), *text)]
    starts = np.cumsum([0, *(len(text) + 1 for text in texts)])[:-1]
    best = np.maximum.reduceat(alike(list(known), asked)[said], starts)
    whole = {key: best[numbers].max(axis=0) for key, numbers in parts.items()}
    return np.array([*best[np.array(rows).T], [whole[id(place.section)] for place in places]])


def alike(said: Sequence[StemmedWord], asked: Sequence[StemmedWord]) -> Vector:
    """(said, asked), 0..1; 1 is the same stem."""
    found = ((vectors(said) @ vectors(asked).T - _UNRELATED) / (_ALIKE - _UNRELATED)).clip(0, 0.9)
    for column, (stem, _) in enumerate(asked):
        for row in [row for row, (other, _) in enumerate(said) if stem in other or other in stem]:
            if said[row].stem == stem or min(len(stem), len(said[row].stem)) >= _STEM:
                found[row, column] = 1 if said[row].stem == stem else 0.9
    return found


def _forms(question: str, places: Sequence[Place]) -> list[list[float]]:
    kind, of_self = expected(question), FIRST_PERSON.search(question) is not None
    strict, other = kind in STRICT, kind is not None and kind not in STRICT
    rows: list[list[float]] = []
    for place in places:
        said, near = place.sentence, place.section[max(0, place.at - 1) : place.at + 2]
        typed = (
            kind in said.offers or (kind == "date" and bool(said.dated)) or (kind == "name" and said.heading.istitle())
        )
        beside = typed or any(kind in each.offers for each in near)
        rows.append(
            [
                *(wanted and has for wanted in (strict, other) for has in (typed, not typed, not beside)),
                *(kind == each for each in ("price", "name", "reason")),
                math.log1p(len(said.words)),
                LEANS_BACK.match(said.text) is not None,
                of_self and FIRST_PERSON.search(said.text) is not None,
                not near[0].states,
            ]
        )
    return rows
