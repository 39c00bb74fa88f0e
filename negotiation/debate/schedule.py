"""When a debate holds another pass, and who pays. That follows from the room's events, so a restart loses nothing."""

from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from negotiation.debate.phases import Phase
from negotiation.debate.queue import Ticket
from negotiation.debate.state import Debate
from negotiation.room_state.deadline import find_deadline, may_propose
from negotiation.room_state.state import RoomHistory
from parley.events.room import Submitted
from parley.journal import StoredEvent, select_events
from parley.rooms.budgets import find_broken_budget
from parley.rooms.debate import Message, Withdrawal
from parley.rooms.submissions import (
    ContextChanged,
    CountRetried,
    GuessAnswered,
    GuestsAdmitted,
    LimitAnswered,
    ListsReviewed,
    NoteCorrected,
    PassRequested,
    PauseEnded,
    ProfileChanged,
    ProposalSubmitted,
    QuestionAnswered,
    Reopened,
    WordsConfided,
)

PAUSE = timedelta(seconds=30)
"""A pass follows so long after the latest words, so that a quick exchange costs only one.

For each person, the pause doubles with every pass that they have caused.
"""
_MAX_DOUBLINGS = 20  # a year, and within what a date can hold
_BACKGROUND = ProfileChanged | ContextChanged | CountRetried


class _Cause(NamedTuple):
    """An event that calls for a pass. The `person` pays for that, or else whoever opened the room."""

    stored: StoredEvent
    person: str | None = None
    is_urgent: bool = False


def is_pass_due(debate: Debate) -> bool:
    """Return whether a pass is to be held now. A room that has to close counts the proposal that people have seen."""
    if not may_propose(debate.history):
        return False
    if debate.phase is Phase.NEW:
        return True

    pauses = [stored for stored in debate.history.submissions if isinstance(stored.event.submission, PauseEnded)]
    ended = pauses[-1].version if pauses else 0
    if debate.phase is Phase.ASKING and ended > debate.progress.heard_version:
        return True
    return any(cause.is_urgent or cause.stored.version < ended for cause in _list_causes(debate))


def request_turn(history: RoomHistory, now: datetime) -> Ticket | None:
    """Return a room's ticket for the queue of passes, or None if no pass is due.

    Somebody waits for a first proposal, and for the answer to what they did in the room. A pass that follows only from
    a twin's or the project's news, or from an outage, is background work.
    """
    debate = Debate(history) if history.status == "open" and history.get_config().has_debate else None
    if debate is None or not is_pass_due(debate):
        return None

    causes = select_events((cause.stored for cause in _list_causes(debate)), Submitted)
    acts = [event.submission for event in causes]
    acts += [submission for submission in history.list_new_submissions() if submission.person]  # such as an agreement
    has_acted = any(not isinstance(act, _BACKGROUND) for act in acts)
    return Ticket(debate.config.question.project, debate.proposal is None or has_acted, history.queued_since or now)


def find_payer(debate: Debate) -> str | None:
    """Return who pays for the next pass: whoever asked for it, or else the one of its causers who has paid least.

    None stands for whoever opened the room, who pays for the first.
    """
    causes = _list_causes(debate)
    if debate.phase is Phase.NEW or not causes:
        return None
    return min(causes, key=lambda cause: (not cause.is_urgent, debate.progress.passes_paid[cause.person])).person


def find_next_pass(debate: Debate) -> datetime | None:
    """Return when the pause before the next pass ends, or None if none is waiting."""
    if debate.history.status != "open" or not may_propose(debate.history) or is_pass_due(debate):
        return None
    if awaits_answers(debate):
        return find_halfway(debate)

    causes = _list_causes(debate)
    if not causes:
        return debate.history.open_since if debate.phase is Phase.ASKING else None  # Whoever was asked has left.
    return _end_pause(debate, causes)


def announce_next_pass(debate: Debate, reader: str | None) -> datetime | None:
    """Return the time of the next pass as the person `reader` may know it: without others' private causes."""
    next_pass = find_next_pass(debate)
    if next_pass is None or debate.phase is Phase.ASKING:
        return next_pass
    posted = {message.version for message in debate.history.conversation.messages}
    known = [
        cause for cause in _list_causes(debate) if cause.person in (None, reader) or cause.stored.version in posted
    ]
    return _end_pause(debate, known) if known else None


def _end_pause(debate: Debate, causes: Sequence[_Cause]) -> datetime:
    """Return when the pause after these causes ends. It is that of whichever causer has paid for the fewest passes."""
    paid = min(debate.progress.passes_paid[cause.person] for cause in causes)
    return max(cause.stored.occurred_at for cause in causes) + PAUSE * 2 ** min(paid, _MAX_DOUBLINGS)


def find_renewal(debate: Debate) -> datetime | None:
    """Return when a spent budget renews for which somebody's words wait. Unlike a pause, that holds up no closing."""
    return debate.progress.renews_at if debate.history.status == "open" and may_propose(debate.history) else None


def has_failed(debate: Debate) -> bool:
    """Return whether the debate has come to rest after a failure of the mediator, or without a proposal.

    Everybody may know that, so a pass with a private cause changes nothing until it begins.
    """
    history = debate.history
    if history.status != "open" or history.waiting_for or is_pass_due(debate) or announce_next_pass(debate, None):
        return False
    return debate.phase in (Phase.FAILED, Phase.OVER_BUDGET, Phase.BLOCKED)


def awaits_answers(debate: Debate) -> bool:
    """Return whether the mediator has asked people instead of proposing, and some have yet to answer."""
    return debate.phase is Phase.ASKING and bool(debate.list_open_questions())


def find_halfway(debate: Debate) -> datetime | None:
    """Return the time halfway to the deadline, after which no answer is awaited. None without a deadline."""
    opened = debate.history.open_since
    deadline = find_deadline(debate.history)
    return opened + (deadline - opened + debate.history.queue_time) / 2 if opened and deadline else None


def list_words(debate: Debate) -> list[StoredEvent[Submitted]]:
    """Return the events in which people have told the mediator something, without those that are hidden."""
    hidden = debate.history.conversation.list_hidden_versions()
    answers = debate.history.get_submissions().select(GuessAnswered)
    confirmed = {answer.words for answer in answers if answer.is_right}  # The mediator has read those as guesses.
    words = []
    for stored in debate.history.submissions:
        said = stored.event.submission
        if isinstance(said, Message | WordsConfided | NoteCorrected) and said.id not in confirmed:
            words.append(stored)
    return [stored for stored in words if stored.version not in hidden]


def _list_causes(debate: Debate) -> list[_Cause]:
    """Return all that the last pass did not know and another should, unless its person could not pay for that."""
    causes = [_Cause(stored, stored.event.submission.person) for stored in list_words(debate)]
    causes += _list_other_causes(debate)
    for person in debate.config.question.participants:
        if change := debate.find_change(person):
            causes.append(_Cause(change, person))

    new = [cause for cause in causes if cause.stored.version > debate.progress.heard_version]
    return [cause for cause in new if cause.stored.version > debate.progress.spent_at.get(cause.person, 0)]


def _list_other_causes(debate: Debate) -> Iterator[_Cause]:
    """Yield a cause for each submission that has no words, but calls for a pass."""
    question = debate.config.question
    hidings = {words.hidden_at for words in debate.history.conversation.contributions if words.is_generated}
    for stored in debate.history.submissions:
        match stored.event.submission:
            case QuestionAnswered(person=person) | LimitAnswered(person=person, is_possible=False):
                yield _Cause(stored, person)
            case Withdrawal(person=person, by_organiser=by_organiser) if stored.version in hidings:
                is_urgent = debate.proposal is None or debate.config.is_plan  # An older proposal may be back.
                yield _Cause(stored, None if by_organiser else person, is_urgent)
            case PassRequested(person=person):
                yield _Cause(stored, person, is_urgent=True)
            case ListsReviewed() | ProposalSubmitted():
                yield _Cause(stored, is_urgent=True)
            case GuestsAdmitted() if stored.version in hidings:
                yield _Cause(stored, is_urgent=True)
            case ContextChanged() if debate.proposal and find_broken_budget(question, debate.proposal.resolution):
                yield _Cause(stored, is_urgent=True)
            case CountRetried() if debate.phase in (Phase.OUTAGE, Phase.OVER_BUDGET):
                yield _Cause(stored, is_urgent=True)
            case ProfileChanged() if debate.phase is Phase.READING:
                yield _Cause(stored, is_urgent=True)
            case Reopened() if debate.checked is None or _closed_outdated(debate):
                yield _Cause(stored, is_urgent=True)


def _closed_outdated(debate: Debate) -> bool:
    """Return whether the room last closed on a proposal that was too late, or had been overtaken."""
    closing = debate.history.decision
    return bool(closing and closing.result and closing.result.outcome == "outdated")
