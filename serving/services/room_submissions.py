"""Operations to submit votes, answers and corrections to a room. Each starts a new round."""

from negotiation.config import apply_goal
from negotiation.corrections import read_correction
from negotiation.journal import build_submission_events
from negotiation.messages import build_message_events, write_comment
from negotiation.parsing.offline.completion import complete_proposal
from negotiation.people.ballot_form import BallotForm, mark_mediated
from negotiation.people.own_vote import OwnVote
from negotiation.people.submissions import SKIP_CARD, BallotPaper
from negotiation.questions import parse_ratings, read_ratings
from negotiation.state import RoomHistory
from negotiation.understanding import Understanding, describe_understanding
from negotiation.visibility import Reader, Visibility
from parley.context_checks import fill_shortlists
from parley.errors import ClosingConflict, RequestError
from parley.identity import derive_id, new_transaction
from parley.journal import NewEvent
from parley.messages import Message
from parley.options import Goal
from parley.outcomes import Question
from parley.questions.request import IssueRequest
from parley.rooms.config import check_deadline
from parley.rooms.submissions import (
    AttendanceChanged,
    CandidateAnswer,
    CloseRequested,
    DeadlineChanged,
    GroupSizeChanged,
    IssuesReviewed,
    Joined,
    Left,
    Removed,
    Reopened,
    RoomCancelled,
    Submission,
    Vote,
)
from serving.auth.access import Access
from serving.auth.rules import in_room, is_self, manages_room
from serving.replica import Services
from serving.schemas.base import Uid
from serving.schemas.rooms import AnswerIn, RoomChangeIn, SubmissionOut, VoteIn
from serving.services.choices import (
    build_answer_events,
    build_plan_answer_events,
    build_reversal_events,
    build_vote_events,
    build_withdrawal_events,
    predict_ratings,
)
from serving.services.operation import operation
from serving.services.reopening import require_may_reopen
from serving.services.rooms import load_history, load_own_room, load_room_events
from serving.services.seating import seat_member
from serving.services.stale_limits import settle_stale_limits

MAX_SUBMISSIONS = 50
"""The limit per kind, person and room."""


@operation(manages_room("id"))
async def change_room(services: Services, access: Access, id: Uid, body: RoomChangeIn) -> Understanding:
    """Confirm, correct or reverse a room's issues, change its deadline or its expected size, or cancel it.

    Returns how the room now understands its question.
    """
    history = await load_history(id, services)
    if body.confirmed or body.goal or body.issues is not None:
        await access.spend("rooms")
        return await (_reverse(history, body.goal, services) if body.goal else _review(history, body.issues, services))
    config = history.get_config()
    if body.cancelled:
        await cancel_room(services, access, id)
    elif body.closes_at:
        check_deadline(body.closes_at, services.adapters.clock.now())
        await access.spend("rooms")
        await submit(DeadlineChanged(closes_at=body.closes_at), history, services)
    elif body.expected and body.expected != config.expected:
        await access.spend("rooms")
        await submit(GroupSizeChanged(expected=body.expected), history, services)
    return describe_understanding(config)


async def _review(history: RoomHistory, corrected: list[IssueRequest] | None, services: Services) -> Understanding:
    """Replace a room's issues or, without any, confirm them."""
    config, issues = history.get_config(), ()
    if corrected:
        issues = apply_goal((await read_correction(history, corrected, services.parser)).issues, goal=None)
    await submit(IssuesReviewed(issues=issues), history, services)
    return describe_understanding(config.apply_review(issues))


@operation(is_self("uid") & in_room("id"))
async def cast_vote(services: Services, access: Access, id: Uid, uid: Uid, body: VoteIn) -> SubmissionOut:
    """Vote in person, while the room is open. The vote replaces your twin's and any earlier one of yours.

    Unless the poll is `secret`, everybody in the room sees it, with your name.
    """
    history = await load_room_to_vote(uid, id, services, body)
    vote, paper = parse_vote(history, uid, body)
    reopener, comment = access if body.reopen else None, parse_posted_reason(history, uid, body)
    return await submit(vote, history, services, body.why or "", paper, reopener, comment)


def parse_vote(history: RoomHistory, uid: str, body: VoteIn) -> tuple[Vote, BallotPaper]:
    """Return the vote, and the issues and options that it refers to."""
    paper, version = build_ballot_paper(history), history.get_submissions().version
    if body.version not in (None, version):
        raise RequestError("The options have changed since you opened the ballot.", 409, "Reload it, and vote again.")
    if body.answers or body.ideas:
        form = build_ballot_form(history, uid)
        vote, paper = form.parse(body.answers, body.ideas), BallotPaper(form.issues, paper.options)
    else:
        vote = paper.parse_vote(uid, body.option, body.scores)
    if body.proposal:
        if paper.mediated is None or body.proposal_id not in (None, paper.mediated.id):
            raise RequestError("That proposal is not on the ballot.", 409, "Reload the ballot, and vote again.")
        vote = vote.replace(marks=[*vote.marks, *mark_mediated(paper.mediated.id, body.proposal)])
    return vote.replace(version=version), paper


def parse_posted_reason(history: RoomHistory, uid: str, body: VoteIn) -> Message | None:
    """Return a vote's reason as a comment, if its person wants it posted. Raises RequestError (409, 422)."""
    reason = (body.why or "").strip()
    return write_comment(history, uid, reason) if body.post_why and reason else None


@operation(is_self("uid") & in_room("id"))
async def answer_room(services: Services, access: Access, id: Uid, uid: Uid, body: AnswerIn) -> SubmissionOut:
    """Answer a room's question, or change an answer. This reopens a closed room."""
    history = (await load_own_room(uid, id, services)).history
    asked = body.question.removeprefix(f"{id}:")
    if history.find_question(asked) is None:  # It may be the card of a superseded count.
        history = RoomHistory(await load_room_events(id, services, with_past=True))
    question = history.find_question(asked)
    if question is None or question.person != uid:
        raise RequestError(f"{uid} was asked no such question.", 404, f"See GET /people/{uid}/questions.")
    submitted = await submit(_parse_answer(history, question, body), history, services)
    await settle_stale_limits(question, body.answer, services)
    return submitted


def _parse_answer(history: RoomHistory, question: Question, body: AnswerIn) -> Submission:
    """Return the submission for an answer: a vote, if it rates the parts of a card. Raises RequestError (409, 422)."""
    if body.ratings or (question.kind == "rating" and body.answer.strip().casefold() != SKIP_CARD):
        return parse_ratings(history, question, body.ratings or read_ratings(question, body.answer))
    return build_ballot_paper(history).parse_answer(question, body.answer)


@operation(manages_room("id"))
async def cancel_room(services: Services, access: Access, id: Uid) -> SubmissionOut:
    """Cancel a room permanently, even if it has closed."""
    history = await load_history(id, services)
    return await submit(RoomCancelled(), history, services)


async def load_room_to_vote(person: str, id: str, services: Services, vote: VoteIn) -> RoomHistory:
    """Return a room as a voter sees it. Raises RequestError (404, 409).

    A new member first gets a seat. If they have to wait for one, their `vote` is kept.
    """
    history = await load_history(id, services)
    config, registry = history.get_config(), services.adapters.registry
    if config.admits(person) and config.proposal.project in await registry.get_memberships(person):
        await seat_member(person, id, services, is_approved=False, vote=vote)
    if person not in config.proposal.participants:
        history = (await load_own_room(person, id, services)).history
    if person in history.get_config().removed:
        raise RequestError(f"{person} is not a voter in this room.", 409, "Ask its organiser for another room.")
    return history


def check_submission_limit(earlier: int) -> None:
    """Raise RequestError (409) if a person may add nothing to this many `earlier` submissions of one kind."""
    if earlier >= MAX_SUBMISSIONS:
        raise RequestError(
            f"The limit of {MAX_SUBMISSIONS} submissions is reached.", 409, "Open a new one: POST /rooms."
        )


def name_submission(submission: Submission, earlier: int) -> str:
    """Return an idempotency key that differs if the person returns to one of their `earlier` submissions."""
    return derive_id("submission", str(earlier), submission.model_dump_json()).hex


async def _reverse(history: RoomHistory, goal: Goal, services: Services) -> Understanding:
    config = history.get_config()
    listed = complete_proposal(fill_shortlists(config.proposal), config.proposal.issues).issues
    issues = apply_goal(listed, goal)
    if issues != listed:
        config = config.replace(proposal=config.proposal.with_issues(issues))
        await submit(IssuesReviewed(issues=issues, is_reversal=True), history, services)
    return describe_understanding(config)


def _is_renewal(submission: Submission, history: RoomHistory) -> bool:
    """Return whether a submission has an effect even if it repeats the last one of its kind."""
    match submission:
        case Vote(card=str(card)):
            return card not in history.get_submissions().answered_questions
        case Vote(person=person):  # it may cover a newer constraint, or replace a later answer
            *_, last = history.get_submissions().list_input(person)
            return last != submission or any(each.is_binding for each in history.list_open_questions(person))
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


def build_ballot_paper(history: RoomHistory) -> BallotPaper:
    """Use the latest count with options for the current issues, or else the issues alone."""
    proposal = history.get_config().proposal
    for record in reversed(history.completed_rounds):
        if record.options and history.get_config(record).proposal.issues == proposal.issues:
            options = () if history.is_withheld(record) else record.options  # combinations follow from the votes
            shown = Visibility(history, Reader(insider=True))
            issues = [shown.restrict_issue(each) for each in history.build_proposal(record).issues]
            return BallotPaper(issues, list(filter(shown.publish_option, options)))
    return BallotPaper(proposal.issues, ())


def build_ballot_form(history: RoomHistory, person: str) -> BallotForm:
    """Return the form on which a person marks the room's current options."""
    return BallotForm(history.get_config().proposal, build_ballot_paper(history).issues, person)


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
    earlier = [(id, each) for id, each in own.items() if each.kind == submission.kind]
    posted = build_message_events(history, comment, services.adapters.clock) if comment else []
    if earlier and earlier[-1][1] == submission and not (posted or _is_renewal(submission, history)):
        return SubmissionOut(id=earlier[-1][0])
    if not isinstance(submission, Left | Removed):  # Nobody can use up their own removal.
        check_submission_limit(len(earlier))
    if reopener:
        await require_may_reopen(history, reopener, services)
    key, room = name_submission(submission, len(earlier)), history.get_config().proposal.room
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


async def build_twin_events(
    given: Vote | CandidateAnswer, history: RoomHistory, paper: BallotPaper, services: Services, why: str
) -> list[NewEvent]:
    """Build the events from which a twin learns its person's vote or answer."""
    proposal = history.get_config().proposal.replace(issues=paper.issues)
    submissions = history.get_submissions()
    standing = tuple(each.mark for each in OwnVote(given.person, submissions).marks.values())
    cast = history.current.ballots.get(given.person)  # a newcomer has none yet
    expected = cast.index_ratings() if cast else {}
    if cast is None and given.person not in history.current.absences:
        expected = await predict_ratings(services, given.person, proposal)
    if isinstance(given, Vote) and given.card:
        if given.version != submissions.version:  # an ID may now stand for another option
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
