"""Rank imported chat messages in context: by speaker, neighbouring messages and date.

The score is linear in `MessageFeatures`. The weights are a rounded listwise logistic fit on the five LoCoMo
conversations of the dev split. That of `entity` was chosen afterwards, on the same data.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date, datetime, timedelta
from typing import NamedTuple

from memory.retrieval.query import RewrittenQuery, refers_to
from parley.records import Memory
from parley.text.temporal.dates import TIME_WORD, take_dates

type Session = tuple[str, date]
"""One day of one thread."""

_MAX_REPORT_DELAY = timedelta(days=4)  # between an event and a message about it
_SHORT_PERIOD = timedelta(days=14)
_SPEAKER, _LISTENER = re.compile(r"\b(?:I|[Mm]y|[Ww]e|me)\b"), re.compile(r"\b[Yy]our?\b")


class MessageFeatures(NamedTuple):
    """The features of one message, each from 0 to 1. For "match", see `SearchScores.match`."""

    dense: float
    keyword: float
    coverage: float  # the IDF-weighted share of the query terms in it and its neighbours
    answers: float  # the match of the previous message, if that is a question
    neighbours: float  # the mean match of the two before and the two after
    session: float  # the best match of its session
    subject: float  # the question's subject wrote it or is mentioned in it
    date_match: float  # it is from the time that the question names
    has_time: float  # it names a time; higher if the question asks for one
    earliness: float  # news comes early in a session
    is_question: float
    about_listener: float  # it has more "you" than "I"
    entity: float  # it names an entity that matches the question


WEIGHTS = MessageFeatures(
    dense=1.8,
    keyword=1.4,
    coverage=2.7,
    answers=1.7,
    neighbours=2.0,
    session=2.4,
    subject=2.4,
    date_match=6.0,
    has_time=2.1,
    earliness=0.9,
    is_question=-0.6,
    about_listener=-0.5,
    entity=3.0,
)


class SearchScores(NamedTuple):
    """The first-stage results for one query.

    Attributes:
        dense: Vector scores by memory ID, from 0 to 1.
        keyword: Keyword scores by memory ID, from 0 to 1.
        terms: The result of `KeywordIndex.weigh_terms`.
        entities: Entity scores by memory ID, from 0 to 1.
    """

    dense: Mapping[str, float]
    keyword: Mapping[str, float]
    terms: Sequence[tuple[float, Mapping[str, int]]]
    entities: Mapping[str, float]

    def match(self, id: str) -> float:
        """Return the mean of a memory's vector and keyword scores. A missing score is 0."""
        return (self.dense.get(id, 0.0) + self.keyword.get(id, 0.0)) / 2


def find_session(memory: Memory) -> Session | None:
    """Return the thread and day of an imported chat message, or None for any other memory."""
    data = memory.metadata
    if data.get("domain") != "message":
        return None
    return (data.get("thread") or data.get("source_file") or "", datetime.fromisoformat(data["created_at"]).date())


def sort_messages(messages: Iterable[Memory]) -> list[Memory]:
    """Sort messages by time to the second, then by position in their file."""
    return sorted(messages, key=lambda each: (each.metadata["created_at"][:19], each.metadata.get("start", 0), each.id))


def match_dates(question: RewrittenQuery, days: Iterable[date], today: date) -> dict[date, float]:
    """Score days by how well they match a period that the question names.

    Returns:
        1 for a day in a period of under two weeks and 0.5 near it, 0.55 in a month or season, and 0.15 in a longer
        period. Other days are omitted.
    """
    periods, _ = take_dates(question.text.lower(), today, "latest")
    date_match: dict[date, float] = {}
    for day in days if periods else ():
        for first, last in periods:
            if first <= day + timedelta(days=1) and day - _MAX_REPORT_DELAY <= last:
                date_match[day] = 1.0 if last - first < _SHORT_PERIOD else 0.55 if (last - first).days < 100 else 0.15
            elif last - first < _SHORT_PERIOD and abs(day - first) <= _SHORT_PERIOD:
                date_match.setdefault(day, 0.5)
    return date_match


def score_messages(
    session: Sequence[Memory], scores: SearchScores, question: RewrittenQuery, date_match: float
) -> Iterator[tuple[float, Memory]]:
    """Yield (score, message) for each message that search found or that is within two of one.

    Args:
        session: The messages of one session, in order.
        scores: The first-stage results.
        question: The rewritten question.
        date_match: The session's result of `match_dates`. At 1, every message is scored.
    """
    matches = [scores.match(each.id) for each in session]
    best = max(matches, default=0.0)
    for index, message in enumerate(session):
        start, text = max(0, index - 2), message.text
        was_found = message.id in scores.dense or message.id in scores.entities
        if not (around := sum(matches[start : index + 3])) and date_match < 1 and not was_found:
            continue
        near = [each.id for each in session[start : index + 2]]
        features = MessageFeatures(
            dense=scores.dense.get(message.id, 0.0),
            keyword=scores.keyword.get(message.id, 0.0),
            coverage=sum(share for share, posting in scores.terms if not posting.keys().isdisjoint(near)),
            answers=matches[index - 1] if index and "?" in session[index - 1].text else 0.0,
            neighbours=(around - matches[index]) / 4,
            session=best,
            subject=_concerns_subject(message, question),
            date_match=date_match,
            has_time=(1.0 if question.asks_when else 0.15) if TIME_WORD.search(text) else 0.0,
            earliness=1 / (1 + index // 2),
            is_question=text.rstrip().endswith("?"),
            about_listener=len(_LISTENER.findall(text)) > len(_SPEAKER.findall(text)),
            entity=scores.entities.get(message.id, 0.0),
        )
        yield sum(weight * sign for weight, sign in zip(WEIGHTS, features, strict=True)), message


def _concerns_subject(message: Memory, question: RewrittenQuery) -> bool:
    own = message.metadata.get("sender") == message.person
    wrote = question.about_self if own else message.metadata.get("speaker") in question.about
    return wrote or refers_to(message.text, question.named)
