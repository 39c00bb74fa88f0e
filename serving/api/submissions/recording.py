"""Stores a submission once, with what its person's twin learns from it, and starts a new count."""

from pydantic import Field

from negotiation.journal import build_submission_events
from negotiation.messages import build_comment_events
from negotiation.people.ballot_paper import BallotPaper
from negotiation.people.own_vote import OwnVote
from negotiation.state import RoomHistory
from parley.errors import ClosingConflict, RequestError
from parley.identity import derive_id, new_transaction
from parley.journal import NewEvent
from parley.rooms.debate import Message
from parley.rooms.submissions import (
    AttendanceChanged,
    BallotAccepted,
    CandidateAnswer,
    CloseRequested,
    DeadlineChanged,
    GroupSizeChanged,
    IssuesReviewed,
    Joined,
    Left,
    Removed,
    Reopened,
    Submission,
    Vote,
)
from serving.api.choices import (
    build_answer_events,
    build_plan_answer_events,
    build_reversal_events,
    build_vote_events,
    build_withdrawal_events,
    predict_ratings,
)
from serving.api.rooms import load_history, require_may_reopen
from serving.api.schema import Schema
from serving.api.submissions.ballots import build_ballot_paper
from serving.auth.access import Access
from serving.services import Services

MAX_SUBMISSIONS = 50
"""The limit per kind, person and room."""


class SubmissionOut(Schema):
    """An accepted submission."""

    id: str | None = Field(
        description="Its event ID, or null if it had no effect. It has been counted once the room's phase is `done`."
    )


async def submit(
    submission: Submission,
    history: RoomHistory,
    services: Services,
    why: str = "",
    paper: BallotPaper | None = None,
    reopener: Access | None = None,
    comment: Message | None = None,
) -> SubmissionOut:
    """Store a submission and what the twin learns from it, then start the room. Safe to retry.

    Args:
        submission: A vote, an answer or another input to the room.
        history: The room's events so far.
        why: The person's reason for a vote.
        paper: The issues and options that the submission refers to. By default it is built from `history`.
        reopener: The caller, if they want a closed room reopened for it.
        comment: Posted in the same transaction.

    Raises:
        RequestError: The room does not accept it in its present state (409), or the caller may not reopen it (403).
    """
    own = history.get_submissions().get_own(submission.person)
    earlier = [(id, given) for id, given in own.items() if given.kind == submission.kind]
    posted = build_comment_events(history, comment, services.adapters.clock) if comment else []
    if earlier and not posted:
        last_id, last = earlier[-1]
        if last == submission and not _is_renewal(submission, history):
            return SubmissionOut(id=last_id)

    if not isinstance(submission, Left | Removed):  # Nobody can use up their own removal.
        check_submission_limit(len(earlier))
    if reopener:
        await require_may_reopen(history, reopener, services)

    key = name_submission(submission, len(earlier))
    room = history.get_config().proposal.room
    events = build_submission_events(history, submission, key, services.adapters.clock, reopen=reopener is not None)
    if not events:
        return SubmissionOut(id=None)

    learned: list[NewEvent] = []
    if isinstance(submission, Vote | CandidateAnswer):
        learned = await build_twin_events(submission, history, paper or build_ballot_paper(history), services, why)
    elif isinstance(submission, IssuesReviewed):
        learned = await build_reversal_events(services, history, submission.issues)

    try:
        await services.adapters.journal.append([*posted, *events, *learned], new_transaction())
    except ClosingConflict:
        closed = await load_history(room, services)
        return await submit(submission, closed, services, why, paper, reopener, comment)
    await services.hosts.start_room(room)
    return SubmissionOut(id=str(events[-1].id))


def _is_renewal(submission: Submission, history: RoomHistory) -> bool:
    """Return whether a submission has an effect even if it repeats its person's last one of that kind.

    It does if the room has moved on since: for example, a question is open again, or a reopened room has closed.
    """
    match submission:
        case Vote(card=str(card)):
            return card not in history.get_submissions().answered_questions
        case Vote(person=person):  # it may cover a newer limit, or replace a later answer
            *_, last = history.get_submissions().list_input(person)
            return last != submission or any(asked.is_binding for asked in history.list_open_questions(person))
        case BallotAccepted(person=person, question=""):
            return person not in history.get_submissions().confirmed_by
        case BallotAccepted(person=person):
            return person not in history.get_submissions().skipped_by
        case CandidateAnswer(question=question):
            return question not in history.get_submissions().answered_questions
        case IssuesReviewed():
            return not history.get_submissions().has_confirmed_context
        case Reopened():
            return history.status != "open"
        case CloseRequested():
            return history.is_settled or not history.list_since_closing(CloseRequested)
        case DeadlineChanged():
            return not history.list_since_closing(DeadlineChanged)
        case _:  # Callers compare a change of the group with the current state.
            return isinstance(submission, Joined | Left | Removed | GroupSizeChanged | AttendanceChanged)


def check_submission_limit(earlier: int) -> None:
    """Raise RequestError (409) if `earlier`, a person's count of one kind of submission, has reached the limit."""
    if earlier >= MAX_SUBMISSIONS:
        raise RequestError(
            f"The limit of {MAX_SUBMISSIONS} submissions is reached.", 409, "Open a new one: POST /rooms."
        )


def name_submission(submission: Submission, earlier: int) -> str:
    """Derive a submission's idempotency key from its content and `earlier`, its person's count of that kind.

    The count tells a retry from a return to an earlier answer.
    """
    return derive_id("submission", str(earlier), submission.model_dump_json()).hex


async def build_twin_events(
    given: Vote | CandidateAnswer, history: RoomHistory, paper: BallotPaper, services: Services, why: str
) -> list[NewEvent]:
    """Build the events from which a twin learns its person's vote or answer, and forgets what that replaces.

    `why` is the person's reason. If the twin has cast no ballot yet, it is asked what it would have predicted.
    """
    proposal = history.get_config().proposal.replace(issues=paper.issues)
    submissions = history.get_submissions()
    standing = tuple(own.mark for own in OwnVote(given.person, submissions).marks.values())
    cast = history.current.ballots.get(given.person)  # a newcomer has none yet
    expected = cast.index_ratings() if cast else {}
    if cast is None and given.person not in history.current.absences:
        expected = await predict_ratings(services, given.person, proposal)

    if isinstance(given, Vote) and given.card:
        if given.version != submissions.version:  # the options that it rates may have changed
            return []
        rated = {mark.issue for mark in given.marks}
        marks = [mark for mark in (*standing, *given.marks) if mark.issue in rated]
        return await build_vote_events(services, given.replace(marks=marks), proposal, paper.options, expected)

    events = await build_vote_events(services, given, proposal, paper.options, expected, why)
    if isinstance(given, CandidateAnswer):
        events += await build_answer_events(services, given, proposal)
        events += await build_plan_answer_events(services, given, history)
    else:
        for last in submissions.list_votes(given.person)[-1:]:
            replaced = last.replace(marks=standing) if last.card else last
            events += await build_withdrawal_events(services, replaced, given, proposal, paper.options)
    return events
