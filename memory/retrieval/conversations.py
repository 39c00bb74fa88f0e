"""Score imported chat messages in context: "The oboe." means little without its question, speaker and day.

Weights are in units of cosine. What each gains is in docs/decisions/retrieval.md.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from datetime import date, datetime
from statistics import fmean

from parley.records import Memory
from parley.text.temporal.dates import TIME_WORD, take_dates

type Session = tuple[str, date]
"""One day of one thread."""

_NEIGHBOUR_WEIGHT, _SESSION_WEIGHT, _COVERAGE_WEIGHT, _TIME_WEIGHT = 0.25, 0.15, 0.3, 0.2
_QUESTION_PENALTY, _OPENING_WEIGHT = 0.05, 0.06  # A question is rarely the answer, and news comes first.
_MAX_DELAY_DAYS = 4  # between an event and a message about it
_ASKS_WHEN = re.compile(r"\b(when|how long|(?:what|which) (?:time|date|day|week|month|year))\b", re.IGNORECASE)


def read_day(memory: Memory) -> date:
    """Return the day on which a memory was written."""
    return datetime.fromisoformat(memory.metadata["created_at"]).date()


def find_session(memory: Memory) -> Session | None:
    """Return the thread and day of an imported chat message, or None for any other memory."""
    data = memory.metadata
    if data.get("domain") != "message":
        return None
    return data.get("thread") or data.get("source_file") or "", read_day(memory)


def sort_messages(messages: Iterable[Memory]) -> list[Memory]:
    """Sort messages by time to the second, then by position in their file."""
    return sorted(messages, key=lambda each: (each.metadata["created_at"][:19], each.metadata.get("start", 0), each.id))


def select_by_date(question: str, sessions: Collection[Session], today: date) -> set[Session]:
    """Return the sessions during, or just after, a period that the question names."""
    periods, _ = take_dates(question.lower(), today, "latest")
    selected = set[Session]()
    for first, last in periods:
        selected |= {(thread, day) for thread, day in sessions if first <= day and (day - last).days <= _MAX_DELAY_DAYS}
    return selected


def score_in_context(
    session: Sequence[Memory], matches: Sequence[float], terms: Sequence[tuple[float, Mapping[str, int]]], question: str
) -> Iterator[float]:
    """Yield a score for each message of a session. A reply matches at least as well as the question before it.

    Args:
        session: The messages, in order.
        matches: How well each matches by itself.
        terms: The result of `KeywordIndex.weigh_terms`.
        question: If it asks when, messages that name a time score higher.
    """
    best, asks_when = max(matches, default=0.0), _ASKS_WHEN.search(question)
    for index, message in enumerate(session):
        is_reply = index > 0 and "?" in session[index - 1].text
        own = max(matches[index], matches[index - 1]) if is_reply else matches[index]
        near = slice(max(0, index - 2), index + 3)
        score = own + _NEIGHBOUR_WEIGHT * (fmean(matches[near]) - own) + _SESSION_WEIGHT * (best - own)
        score += _COVERAGE_WEIGHT * measure_coverage(terms, [each.id for each in session[near]])
        if asks_when and TIME_WORD.search(message.text):
            score += _TIME_WEIGHT
        if message.text.endswith("?"):
            score -= _QUESTION_PENALTY
        yield score + _OPENING_WEIGHT / (1 + index // 2)


def measure_coverage(terms: Sequence[tuple[float, Mapping[str, int]]], ids: Sequence[str]) -> float:
    """Return the share, from 0 to 1, of the terms of `KeywordIndex.weigh_terms` that these texts have between them."""
    return sum(share for share, counts in terms if not counts.keys().isdisjoint(ids))
