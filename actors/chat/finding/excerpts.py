"""The likeliest place as an answer: with as much around it as it needs, and as sure as it is (pure)."""

import re
from collections.abc import Iterable
from typing import NamedTuple

from actors.card.attribution import is_told_as_own, told
from actors.chat.finding.aboutness import is_of_something_else
from actors.chat.finding.answer_types import STRICT, AnswerType, expected, offered
from actors.chat.finding.candidates import LEANS_BACK, Place
from actors.chat.finding.cascade import Ranking
from actors.chat.finding.features import VERBATIM, YES_OR_NO
from actors.chat.finding.outline import APPOINTMENT
from actors.chat.question_context import Reply
from memory.encoders.foreign import is_foreign
from parley.language.quotation import FIRST_PERSON, quoted
from parley.records import Evidence

SURE, SURE_UNREAD = 0.85, 0.65
"""Likelihood that an excerpt holds the answer, from which it is told as the answer. Unread, hardly any gets so far."""

WORTH = 0.05
"""The same, from which it is shown as what comes nearest."""

ALONE = 0.75
"""Likelihood from which a sentence needs none of its paragraph."""

LONGEST = 260
"""Characters up to which a sentence is added to: a place, not a page."""

SHOWN = 3
"""Excerpts at most, of a twin that is not sure."""

_RIVAL, _RUNNER_UP = 0.35, 0.07  # of the best one's likelihood
_MOST_WORDS = 0.6
_POSSIBLE = 0.03
_STANDS_ALONE = re.compile(r"(?:I|My|We|Our)\b")
_OF_THEM = re.compile(r"(?:\S+ ){1,2}(?:it|them|him)\b")
_HALF_SENTENCE = 3  # words


class AnswerSpan(NamedTuple):
    """The sentences `among` those of a place's section, and how likely one of them answers."""

    place: Place
    among: range
    text: str
    likely: float


def telling(ranking: Ranking) -> Reply | None:
    """As its owner's or under the name of who wrote it; not `known` where it only comes near. None: nothing does."""
    found = _excerpts(ranking)
    if (likely := _confidence(found, ranking)) < WORTH:
        return None
    sure = likely >= (SURE if ranking.was_read else SURE_UNREAD)
    found = found if sure else _nearest(found, ranking)
    evidence = tuple({each.place.evidence.id: each.place.evidence for each in found}.values())
    if sure:
        return Reply(answer=" Also: ".join(map(_attributed, found)), evidence=evidence)
    shown = (quoted(each.text) if is_told_as_own(each.place.evidence) else _attributed(each) for each in found)
    return not_sure(shown, evidence)


def not_sure(shown: Iterable[str], evidence: tuple[Evidence, ...]) -> Reply:
    answer = f"I'm not sure. What comes nearest is this: {' Or this: '.join(shown)}"
    return Reply(answer=answer, evidence=evidence, known=False)


def _confidence(found: list[AnswerSpan], ranking: Ranking) -> float:
    """The likelihood that one of them answers, held against their words."""
    likely, question, place = sum(each.likely for each in found), ranking.question, found[0].place
    english = not (place.sentence.foreign or is_foreign(question))
    if english and is_of_something_else(question, f"{place.labelled} {found[0].text}"):
        return 0.0
    inside = [each.section is place.section and each.at in found[0].among for each in ranking.places]
    verbatim = float(ranking.signs[inside, VERBATIM].max())
    if verbatim > 0.99 and (likely >= SURE_UNREAD or YES_OR_NO.match(question)):
        return max(likely, SURE)
    return max(likely, WORTH) if verbatim >= _MOST_WORDS else likely  # "I haven't said anything" would be untrue


def _excerpts(ranking: Ranking) -> list[AnswerSpan]:
    """The likeliest, and the reply to it, or a second that is not far behind and says something else."""
    ranked = [ranking.places[at] for at in ranking.order[:4]]
    rivals = ranked[: (ranking.likely >= _RIVAL * ranking.likely.max()).sum()]
    best = max((_widened(ranking, each, LONGEST) for each in rivals), key=lambda each: round(each.likely, 2))
    last = best.place.section[best.among[-1]]
    for place in ranking.places:
        if place.prompt and place.prompt.text == last.text and is_told_as_own(place.evidence):
            return [best, _widened(ranking, place, LONGEST // 2)]
    for place in ranked:
        other = _widened(ranking, place, LONGEST // 2)
        if _repeats(best, other):
            best = best._replace(likely=best.likely + other.likely * (place.section is not best.place.section))
        elif other.likely >= _RIVAL * best.likely and len(best.text + other.text) <= 1.5 * LONGEST:
            return [best, other]
    return [best]


def _nearest(found: list[AnswerSpan], ranking: Ranking) -> list[AnswerSpan]:
    """Who is not sure shows the runners-up too: a person sees at a glance what no network here does."""
    shown = list(found)
    for at in ranking.order[: 3 * SHOWN]:
        other = _widened(ranking, ranking.places[at], 2 * LONGEST // 3)
        fits = len(shown) < SHOWN and sum(len(each.text) for each in (*shown, other)) <= 2 * LONGEST
        if fits and other.likely >= _RUNNER_UP * found[0].likely and not any(_repeats(each, other) for each in shown):
            shown.append(other)
    return shown


def _repeats(best: AnswerSpan, other: AnswerSpan) -> bool:
    if other.place.section is best.place.section:
        return not set(best.among).isdisjoint(other.among)
    said, again = {word for at in best.among for word in best.place.section[at].words}, other.place.sentence.words
    return best.text in other.text or len(said.intersection(again)) > 0.65 * len(again)


def _widened(ranking: Ranking, place: Place, room: int) -> AnswerSpan:
    """With each neighbour that may hold the answer instead, or without which the sentence is not understood."""
    both = zip(ranking.places, ranking.likely.tolist(), strict=True)
    likely = {each.at: own for each, own in both if each.section is place.section}
    section, kind, among = place.section, expected(ranking.question), range(place.at, place.at + 1)

    def belongs(at: int) -> bool:
        other, first = section[at], section[among.start]
        if likely.get(at, 0) >= _RIVAL * likely[place.at] or (at == among.start - 1 and other.asks):
            return True
        if other.heading == first.text:  # a title alone tells little
            return True
        leans = (
            bool(LEANS_BACK.match(first.text) or _OF_THEM.match(first.text))
            or len(first.text.split()) <= _HALF_SENTENCE
        )
        lacking = kind in other.offers and not any(kind in section[each].offers for each in among)
        needed = leans if at < place.at else LEANS_BACK.match(other.text) is not None or "?" in section[at - 1].text
        goes_on = not _STANDS_ALONE.match(other.text) and (at > place.at or not _STANDS_ALONE.match(first.text))
        may = likely[place.at] < ALONE and (likely.get(at, 0) >= _POSSIBLE or goes_on)
        return other.block == first.block and (needed or lacking or may)

    while beside := [
        at
        for at in (among.stop, among.start - 1)
        if 0 <= at < len(section) and abs(at - place.at) <= 3 and belongs(at)
        if sum(len(section[each].text) + 1 for each in (at, *among)) <= room
    ]:
        added = max(beside, key=lambda at: (likely.get(at, 0) + 0.02) / abs(at - place.at))
        among = range(min(added, among.start), max(added + 1, among.stop))
    if among.start < place.at and among.start and section[among.start - 1].asks:
        among = among[1:]  # a "Yes" whose question found no room
    dated = place.sentence.dated if kind == "date" else ""
    untyped = kind in STRICT and not dated and not any(kind in section[at].offers for at in among)
    held = sum(likely.get(at, 0) for at in among)
    return AnswerSpan(place, among, _written(place, among, dated, kind), held / 3 if untyped else held)


def _written(place: Place, among: range, dated: str, kind: AnswerType | None) -> str:
    """An item of a list stands behind its heading: "olives" alone says nothing."""
    *first, last = (place.section[at].text for at in among)
    text = " ".join([*(f"{each}." if each[-1].isalnum() else each for each in first), last])
    listed = text[-1] not in ".!" and ": " not in text and not FIRST_PERSON.search(text)
    heading = place.sentence.heading if listed or (kind in ("name", "place") and kind not in offered(text)) else ""
    return ": ".join(filter(None, ("" if dated in heading + text else dated, heading, text)))


def _attributed(excerpt: AnswerSpan) -> str:
    evidence = excerpt.place.evidence
    if evidence.speaker is None and evidence.source == "document" and APPOINTMENT.search(evidence.quote):
        return f"My calendar says: {quoted(excerpt.text)}"
    return told(excerpt.text, evidence)
