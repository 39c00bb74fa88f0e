"""What a room accepts in each state. Nothing here reads a store or a clock.

draft --confirm--> open --close--> closed        any state --cancel--> cancelled
                     ^----reopen-----'
"""

from datetime import datetime

from negotiation.shared.deadline import find_deadline
from negotiation.shared.state import RoomHistory
from parley.errors import RequestError
from parley.rooms.config import CloseReason
from parley.rooms.debate import Withdrawal
from parley.rooms.outcomes import Question
from parley.rooms.results import Result
from parley.rooms.submissions import (
    Agreed,
    CloseRequested,
    ContextChanged,
    DeadlineChanged,
    GuestsAdmitted,
    LeftToTwin,
    ListsReviewed,
    Objected,
    PassRequested,
    PlanSubmitted,
    ProfileChanged,
    Reopened,
    RoomAnswer,
    Submission,
    Vote,
)

_HOW_TO_REOPEN = "Reopen it first, or ask its organiser to. If its result is not possible for you, tell your twin why."


def list_lasting_questions(result: Result, closed_by: CloseReason) -> list[Question]:
    """Return the questions that stay open when a result closes its room. An answer to one reopens the room.

    All are about limits. Where people had their chance to answer, they are only those on which the outcome rests.
    """
    about_limits = [question for question in result.questions if question.is_about_limit]
    if closed_by == "twins" or not result.adopted:
        return about_limits
    return [question for question in about_limits if result.provisional and not question.is_veto]


def admit_submission(history: RoomHistory, submission: Submission, now: datetime) -> list[Submission]:
    """Return what to append for a submission: itself, itself after a reopening, or nothing if it has no effect.

    The caller checks who may submit it.

    Raises:
        RequestError: The room does not accept it in its present state (409).
    """
    if isinstance(submission, GuestsAdmitted):
        _check_guests(history)
    if isinstance(submission, Withdrawal | GuestsAdmitted):
        return [submission]
    if isinstance(submission, ProfileChanged | ContextChanged) and history.status != "open":
        return []

    if isinstance(submission, CloseRequested) and submission.accept is not None:
        _check_acceptable(history, submission.accept)
    if _is_mark(submission) and history.get_config().has_debate:
        raise RequestError("A debate has no ballot to mark.", 409, "Agree or object to its proposal.")
    if isinstance(submission, PassRequested):
        _check_pass(history)
    if submission.kind == "note" and not _takes_note(history, now):
        raise RequestError("The room takes no note from you now.", 409, "Send it while the room is open.")

    match history.status:
        case "draft":
            if isinstance(submission, Vote | Agreed | Objected | RoomAnswer | CloseRequested | Reopened):
                raise RequestError("The room is still a draft.", 409, "Its organiser has to confirm the question.")
            return [submission]
        case "open":
            return _admit_while_open(history, submission, now)
        case "closed":
            return _admit_while_closed(history, submission, now)
        case "cancelled":
            raise RequestError("The room was cancelled.", 409, "Open a new one.")


def _is_mark(submission: Submission) -> bool:
    """Return whether a submission marks options, or accepts a twin's marks."""
    return isinstance(submission, Vote) or (isinstance(submission, LeftToTwin) and submission.options is not None)


def _check_guests(history: RoomHistory) -> None:
    """Raise RequestError (409) if guests cannot join, because the room has adopted a proposal of the mediator.

    An adopted wording is never hidden, and may rest on what only members know.
    """
    if history.get_config().has_debate and history.list_adopted():
        raise RequestError(
            "This room's decision was written for the project's members, so guests cannot join it.",
            409,
            "Invite them to the project, send them the record, or open a new room that admits guests.",
        )


def _check_pass(history: RoomHistory) -> None:
    """Raise RequestError (409) unless the room is an open debate."""
    if not history.get_config().has_debate:
        raise RequestError("A poll has no debate.", 409, "Vote, or write a comment.")
    if history.status != "open":
        raise RequestError("The twins debate only while the room is open.", 409, "Confirm or reopen it first.")


def _check_acceptable(history: RoomHistory, option: str) -> None:
    """Raise RequestError (409) unless the option is among the best attended, which the organiser may accept.

    An open secret poll refuses every option alike, so that trying them reveals nothing.
    """
    result = history.last_count.result
    is_hidden = history.status == "open" and history.is_secret
    offered = (*result.best_attended, history.find_accepted(history.current)) if result and not is_hidden else ()
    if not any(offer and offer.option == option for offer in offered):
        raise RequestError("That is not one of the best attended options.", 409, "Choose one that the result offers.")


def _admit_while_open(history: RoomHistory, submission: Submission, now: datetime) -> list[Submission]:
    """Return what an open room appends: anything but a reopening.

    After a comment, its author's twin judges again, so that the room counts what it has learned before closing.

    Raises:
        RequestError: Voting has ended (409).
    """
    if submission.kind in ("comment", "position", "confidence") and not _has_voting_ended(history, now):
        return [ProfileChanged(person=submission.person), submission]
    if not isinstance(submission, Vote | Agreed | Objected | Reopened):
        return [submission]
    if _has_voting_ended(history, now):
        raise RequestError("Voting has ended.", 409, "Wait for the result. The room can then be reopened.")
    return [] if isinstance(submission, Reopened) else [submission]


def _has_voting_ended(history: RoomHistory, now: datetime) -> bool:
    """Return whether the deadline has passed, or the room is working on a request to close."""
    deadline = find_deadline(history)
    is_overdue = deadline is not None and deadline <= now
    is_closing = bool(history.list_since_closing(CloseRequested)) and not history.is_settled
    return is_overdue or is_closing


def has_begun(history: RoomHistory, now: datetime) -> bool:
    """Return whether a time that a closed room decided has begun or is over. False without a winner.

    It is then too late to count again, since that time could not win any more.
    """
    result = history.current.result
    assert result is not None
    zone = history.get_config().question.zone
    return any(option.has_begun(now, zone) for option in result.adopted)


def _admit_while_closed(history: RoomHistory, submission: Submission, now: datetime) -> list[Submission]:
    """Return what a closed room appends: the submission, the submission after a reopening, or nothing.

    Only an answer about a limit reopens it without being asked to. When the organiser accepts the best attended time,
    it is counted once more and closes at once.

    Raises:
        RequestError: The submission needs an open room (409).
    """
    reopened = [Reopened(person=submission.person), submission]
    match submission:
        case Vote() | RoomAnswer() if has_begun(history, now):
            raise RequestError("What this room decided has begun, or is over.", 409, "Open a new room.")
        case RoomAnswer() if _is_repeated(history, submission):
            return []
        case RoomAnswer() if _is_about_limit(history, submission):
            return reopened
        case CloseRequested(accept=accept):
            accepts_time = accept is not None and history.find_accepted(history.current) is None
            return reopened if accepts_time else []
        case ListsReviewed() if not _needs_recount(history, submission, now):
            return []
        case ListsReviewed():
            raise RequestError("The room is closed.", 409, "Send `reopen` with your change to have it counted again.")
        case Vote() | Agreed() | Objected() | RoomAnswer() | DeadlineChanged() | PlanSubmitted():
            raise RequestError("The room is closed.", 409, _HOW_TO_REOPEN)
        case _:
            return [submission]


def admit_with_reopening(history: RoomHistory, submission: Submission, now: datetime) -> list[Submission]:
    """Like `admit_submission`, for a person who asks to reopen the room if it is closed. The caller checks they may.

    After a change of its options, a room that waits for people stays open for their votes.
    """
    if history.status != "closed" or isinstance(submission, Reopened):
        return admit_submission(history, submission, now)
    if not isinstance(submission, ListsReviewed):
        return [Reopened(person=submission.person), submission]

    stays_open = bool(submission.lists) and history.get_config().wait_for_people
    return [Reopened(stays_open=stays_open), submission] if _needs_recount(history, submission, now) else []


def _needs_recount(history: RoomHistory, review: ListsReviewed, now: datetime) -> bool:
    """Return whether a review changes a closed room's lists, or confirms what keeps its result provisional."""
    if review.lists and review.lists != history.get_config().question.lists:
        return True

    result = history.current.result
    assert result is not None
    return any(pending.kind == "unused" for pending in result.pending) and not has_begun(history, now)


def _takes_note(history: RoomHistory, now: datetime) -> bool:
    """Return whether participants may correct their note."""
    return history.status == "open" and not _has_voting_ended(history, now)


def _is_about_limit(history: RoomHistory, answer: RoomAnswer) -> bool:
    """Return whether an answer says what is possible for its person: to an open question, or as a correction.

    Where the twins closed the room, a quicker answer of somebody else must not shut theirs out.
    """
    question = history.find_question(answer.question)
    if question is None or not question.is_about_limit:
        return False
    is_correction = answer.question in history.get_submissions().answered_questions
    return is_correction or history.closed_by == "twins" or question in history.list_open_questions()


def _is_repeated(history: RoomHistory, answer: RoomAnswer) -> bool:
    """Return whether the person has given this answer, and has not changed it, voted or left since."""
    for earlier in reversed(history.get_submissions().list_input(answer.person)):
        if not isinstance(earlier, RoomAnswer) or earlier.question == answer.question:
            return earlier == answer
    return False


def list_unconfirmed(history: RoomHistory, now: datetime) -> list[str]:
    """List the people whose unread text keeps a closed room's result provisional, unless it is too late to recount."""
    result = history.current.result
    if history.status != "closed" or result is None or has_begun(history, now):
        return []
    waiting = {check.person for check in result.pending if check.kind == "unread"}
    return [person for person in history.get_config().question.participants if person in waiting]
