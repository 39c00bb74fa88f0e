"""When a debate holds another pass. That follows from the room's events alone, so a restart loses nothing."""

from collections.abc import Iterator
from datetime import datetime, timedelta
from typing import NamedTuple

from negotiation.debate.state import Debate
from negotiation.shared.deadline import find_deadline, is_closing
from parley.rooms.budgets import find_broken_budget
from parley.rooms.debate import Message
from parley.rooms.submissions import (
    ContextChanged,
    CountRetried,
    GuessAnswered,
    LimitAnswered,
    ListsReviewed,
    NoteCorrected,
    PassRequested,
    PauseEnded,
    PlanSubmitted,
    ProfileChanged,
    QuestionAnswered,
    Reopened,
    WordsConfided,
)

MAX_PASSES = 3
"""How many passes one person can cause. Their answers to questions, and the organiser's requests, are not counted."""

PAUSE = timedelta(seconds=30)
"""A pass follows so long after the latest words, so that a quick exchange costs only one."""


class _Cause(NamedTuple):
    """A reason for a pass. It counts against a `person`, if any, and waits for the pause if it was `said_at` a time."""

    person: str | None = None
    said_at: datetime | None = None


def count_passes_left(debate: Debate, person: str) -> int:
    """Return how many more passes a person can cause."""
    return max(0, MAX_PASSES - debate.passes_caused[person])


def list_causers(debate: Debate) -> list[str]:
    """Return against whom the next pass counts."""
    return sorted({cause.person for cause in _list_causes(debate) if cause.person})


def is_pass_due(debate: Debate) -> bool:
    """Return whether a pass is to be held now.

    A room that has to close counts its proposal as people have seen it, whatever they have written since.
    """
    is_urgent = any(cause.said_at is None for cause in _list_causes(debate))
    if is_closing(debate.history):
        return is_urgent or (debate.proposal is None and debate.outcome != "done")

    since = [stored for stored in debate.history.submissions if stored.version > debate.heard_version]
    has_pause_ended = any(isinstance(stored.event.submission, PauseEnded) for stored in since)
    return debate.outcome is None or is_urgent or has_pause_ended


def find_next_pass(debate: Debate) -> datetime | None:
    """Return when the pause before the next pass ends, or None if none is waiting."""
    if debate.history.status != "open" or is_closing(debate.history) or is_pass_due(debate):
        return None
    if awaits_answers(debate):
        return find_halfway(debate)
    times = [cause.said_at for cause in _list_causes(debate) if cause.said_at]
    if debate.outcome == "awaits_answers" and not times:  # Whoever was asked has left.
        return debate.history.open_since
    return max(times) + PAUSE if times else None


def has_failed(debate: Debate) -> bool:
    """Return whether the debate has come to rest after a failure of the mediator, or without a proposal."""
    if debate.history.status != "open" or is_pass_due(debate) or find_next_pass(debate):
        return False
    return debate.outcome == "failed" or (debate.outcome == "done" and debate.proposal is None)


def awaits_answers(debate: Debate) -> bool:
    """Return whether the mediator has asked people instead of proposing, and some have yet to answer."""
    return debate.outcome == "awaits_answers" and bool(debate.list_open_questions())


def find_halfway(debate: Debate) -> datetime | None:
    """Return the time halfway to the deadline, after which no answer is awaited. None without a deadline."""
    opened = debate.history.open_since
    deadline = find_deadline(debate.history)
    return opened + (deadline - opened) / 2 if opened and deadline else None


def _list_causes(debate: Debate) -> list[_Cause]:
    """Return all that calls for another pass, unless its person has used up theirs."""
    causes = [*_list_submitted_causes(debate), *_list_changes(debate)]
    return [cause for cause in causes if cause.person is None or count_passes_left(debate, cause.person)]


def _list_changes(debate: Debate) -> Iterator[_Cause]:
    """Yield a cause for each twin that has turned against the proposal or knows new limits, and for hidden words."""
    for person in debate.config.question.participants:
        if debate.turned.get(person, 0) > debate.heard_version or debate.has_outdated_note(person):
            yield _Cause(person)

    for words in debate.history.conversation.contributions:
        if words.is_generated and (words.hidden_at or 0) > debate.heard_version:
            yield _Cause()


def _list_submitted_causes(debate: Debate) -> Iterator[_Cause]:
    """Yield a cause for each submission that the last pass did not know, and that another should."""
    hidden = debate.history.conversation.list_hidden_versions()
    question = debate.config.question
    answers = {reply.words for reply in debate.replies.values()}
    confirmed = debate.history.get_submissions().select(GuessAnswered)
    answers.update(reply.words for reply in confirmed if reply.is_right)  # The mediator has read those as guesses.
    for stored in debate.history.submissions:
        if stored.version <= debate.heard_version or stored.version in hidden:
            continue
        match stored.event.submission:
            case Message() | WordsConfided() | NoteCorrected() as said if said.id not in answers:
                yield _Cause(said.person, stored.occurred_at)
            case QuestionAnswered() | LimitAnswered(is_possible=False):
                yield _Cause(said_at=stored.occurred_at)
            case PassRequested(person=person):
                yield _Cause(person)
            case ListsReviewed() | PlanSubmitted():
                yield _Cause()
            case ContextChanged() if debate.proposal and find_broken_budget(question, debate.proposal.resolution):
                yield _Cause()
            case CountRetried() if debate.outcome == "unavailable":
                yield _Cause()
            case ProfileChanged() if debate.outcome == "awaits_text":
                yield _Cause()
            case Reopened() if debate.checked is None:
                yield _Cause()
