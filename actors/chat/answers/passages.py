"""Answers by retrieval, whatever the question's form: the place that answers, or what comes nearest as such (pure)."""

import re
from collections.abc import Sequence
from functools import cache
from pathlib import Path
from typing import NamedTuple

import numpy as np

from actors.card.attribution import is_told_as_own, told
from actors.chat.answers.plain_facts import LONGEST
from actors.chat.answers.shortlist import Listed, Place
from actors.chat.question_context import Reply
from actors.matching.judgements import Vector
from parley.language.quotation import quoted
from parley.ports import Answering

WEIGHTS = Path(__file__).parents[2] / "knowledge" / "signs.npy"
"""Of `sign_features`; fitted together with the reader's head, by tools/train_reader.py."""

SURE = 0.68
"""Likelihood from which a place is told as the answer (`bench answers`)."""

BEYOND_DOUBT = 9.0
"""Margin from which the reader's word is enough: the head has seen hard questions only, and doubts the easy ones."""

WORTH = 0.1
"""Likelihood from which a place that may not answer is worth showing."""

PLAIN, NEAR = 0.6, 0.3
"""Unread: the mix of nearness and shared words from which a place is told, and the cosine from which it is shown."""

_LEANS_BACK = re.compile(r"\W*(?:it|he|she|they|that|this|those|there|so|but|and|er|sie|es|das|da)\b", re.IGNORECASE)
_HALF_SENTENCE = 3  # words


class Found(NamedTuple):
    """A place with as much around it as is told, and how likely it answers, 0..1."""

    place: Place
    text: str
    likely: float


def sign_features(listed: Sequence[Listed]) -> Vector:
    """A row for each place: its signs, the best of each among all places, and 1."""
    signs = np.array([each.signs for each in listed], np.float32)
    return np.hstack([signs, np.broadcast_to(signs.max(axis=0), signs.shape), np.ones_like(signs[:, :1])])


def as_read(listed: Sequence[Listed], read: Sequence[Answering]) -> list[Found]:
    """The likeliest first, by a softmax over the places and "none answers". `read`: the reader's word on each."""
    odds = np.exp(np.array([each.score for each in read]) + sign_features(listed) @ _weights())
    likely = {each.place.sentence: float(own / (1 + odds.sum())) for each, own in zip(listed, odds, strict=True)}
    best, margin = listed[int(odds.argmax())], read[int(odds.argmax())].margin
    if _is_plain(best) if margin is None else margin >= BEYOND_DOUBT:
        likely[best.place.sentence] = max(SURE, *likely.values())
    elif best.signs.near_text < NEAR and (margin is None or margin < 0):
        return []
    return [_widened(each, likely) for each in sorted(listed, key=lambda each: -likely[each.place.sentence])]


def unread(listed: Sequence[Listed]) -> list[Found]:
    """Without a reader: the nearest place, sure only where it nearly repeats the question."""
    best = max(listed, key=lambda each: each.signs.relevance, default=None)
    if best is None or best.signs.near < NEAR:
        return []
    return [_widened(best, {best.place.sentence: SURE if _is_plain(best) else WORTH})]


def _is_plain(listed: Listed) -> bool:
    return listed.signs.typed * (0.55 * listed.signs.near + 0.4 * listed.signs.shared) >= PLAIN


def passage(found: Sequence[Found]) -> Reply | None:
    """What stands there, as its owner's or under the name of who wrote it; None when nothing answers surely."""
    if not found or found[0].likely < SURE:
        return None
    evidence = found[0].place.evidence
    return Reply(answer=told(found[0].text, evidence), evidence=(evidence,))


def nearest(found: Sequence[Found]) -> Reply | None:
    """What may answer, shown as just that: the likeliest place, and a second that is not far behind."""
    if not found or found[0].likely < WORTH:
        return None
    best = found[0]
    apart = [each for each in found if each.place.sentence not in best.text and best.place.sentence not in each.text]
    shown = [best, *(each for each in apart[:1] if each.likely >= max(WORTH, best.likely / 4))]
    texts = (quoted(text) if is_told_as_own(at.evidence) else told(text, at.evidence) for at, text, _ in shown)
    evidence = {each.place.evidence.id: each.place.evidence for each in shown}
    answer = f"I'm not sure. What comes nearest is this: {' Or this: '.join(texts)}"
    return Reply(answer=answer, evidence=tuple(evidence.values()), known=False)


def _widened(listed: Listed, likely: dict[str, float]) -> Found:
    """With each neighbour that may hold the answer instead, or without which the sentence is not understood.

    What is only shown comes with both: whoever asked has to judge it.
    """
    place = listed.place
    text = place.sentence
    unsure = likely[text] < SURE
    leans = _LEANS_BACK.match(text) is not None or len(text.split()) <= _HALF_SENTENCE
    goes_on = "?" in text or not listed.signs.typed
    for other, needed, joined in ((place.after, goes_on, "{0} {1}"), (place.before, leans, "{1} {0}")):
        chance = likely.get(other, 0.0)
        if other not in text and (needed or unsure or chance >= WORTH) and len(text) + len(other) <= 1.25 * LONGEST:
            text = joined.format(_ended(text), _ended(other))
    return Found(place, text, likely[place.sentence])


def _ended(line: str) -> str:
    return f"{line}." if line[-1].isalnum() else line


@cache
def _weights() -> Vector:
    return np.load(WEIGHTS)
