"""What people submit to a room: votes, answers, corrections, closing and reopening. Each starts a new count."""

from collections.abc import Sequence
from typing import Annotated, Literal, Self

from pydantic import AwareDatetime, ConfigDict, Field, model_validator

from actors.profile_editor import ProfileEditor
from actors.twin_memory import TwinMemory
from memory.accounts.links import SeatRequest
from memory.journal.events import EventQuery
from negotiation.corrections import read_correction
from negotiation.goals import apply_goal
from negotiation.journal import build_submission_events
from negotiation.messages import build_comment_events, write_comment
from negotiation.names import distinguish_names, quote_unsafe_name
from negotiation.parsing.given import MAX_ISSUES
from negotiation.parsing.offline.completion import complete_proposal
from negotiation.people.ballot_form import BallotAnswer, BallotForm, CardAnswer, mark_mediated
from negotiation.people.own_vote import OwnVote
from negotiation.people.submissions import (
    NO,
    SKIP_CARD,
    YES,
    BallotPaper,
    apply_submissions,
    check_can_join,
    has_expected_size,
)
from negotiation.questions import parse_ratings, read_ratings
from negotiation.state import RoomHistory
from negotiation.understanding import Understanding, describe_understanding
from negotiation.visibility import Reader, Visibility
from parley.clock import next_timestamp
from parley.errors import ClosingConflict, RequestError
from parley.events.room import ActionRecorded, RoomOpened, Submitted
from parley.identity import Title, derive_id, new_transaction, room_address
from parley.issues.assignment import MAX_TASKS
from parley.issues.request import IssueRequest
from parley.journal import NewEvent, select_events
from parley.options import Goal
from parley.profile.entries import Change
from parley.rooms.config import MAX_PARTICIPANTS, RoomConfig, check_deadline
from parley.rooms.context_checks import fill_shortlists
from parley.rooms.debate import Message
from parley.rooms.outcomes import Question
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
    RoomCancelled,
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
from serving.api.operation import operation, route
from serving.api.room_view import ActionIn, ActionOut, list_actions
from serving.api.rooms import GOAL_DESCRIPTION, load_history, load_own_room, load_room_events, require_may_reopen
from serving.api.schema import FreeText, Schema, Uid
from serving.auth.access import Access
from serving.auth.rules import in_room, is_self, manages_room
from serving.services import Services

_ISSUES = "The complete corrected list. After the first vote, options can be added and removed, but not edited."

_MAX_RETURNS = 50

STALE_NOTICE = "You wrote that over a year ago. “Yes” ends what is quoted here for good, and “no” confirms it."

_CHANGES: dict[str, Change] = {YES: "not_any_more", NO: "confirm"}

MAX_SUBMISSIONS = 50
"""The limit per kind, person and room."""
_MAX_ACTIONS = 100


class VoteIn(Schema):
    """A person's own vote: a filled ballot, or a favourite and scores by option ID or label.

    Omitted options keep the twin's scores.
    """

    model_config = ConfigDict(json_schema_extra={"examples": [{"option": "Pizza", "why": "I had sushi all week."}]})
    option: FreeText | None = Field(None, max_length=3_000, description="Gets 5 points; its rivals get at most 2.5.")
    scores: dict[str, Annotated[float, Field(ge=0, le=5)]] = Field({}, max_length=512)
    answers: dict[str, dict[str, BallotAnswer]] = Field(
        {}, description="The ballot, by issue name and option ID. They score 5, 3 and 0."
    )
    ideas: dict[str, Annotated[Title, Field(max_length=100)]] = Field({}, description="A new option by issue name.")
    proposal: CardAnswer | None = Field(None, description="On the mediator's proposal. `cannot` is a veto.")
    proposal_id: str | None = Field(None, max_length=128, description="That of the ballot. If it was replaced: 409.")
    version: int | None = Field(None, description="That of the ballot. If the options have been edited since: 409.")
    why: FreeText | None = Field(None, max_length=2_000, description="For your twin only, unless you set `post_why`.")
    post_why: bool = Field(default=False, description="Also post `why` as a comment, with your name.")
    reopen: bool = Field(default=False, description="If the room is closed, reopen it. See `may_reopen`.")

    @model_validator(mode="after")
    def _require_one_form(self) -> Self:
        forms = bool(self.answers or self.ideas) + bool(self.option is not None or self.scores)
        if forms > 1 or not (forms or self.proposal):
            raise ValueError("give an option or scores, or else a ballot's answers, ideas or proposal")
        return self


class RoomChangeIn(Schema):
    """One change to a room."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"expected": 4}, {"confirmed": True}]})
    issues: list[IssueRequest] | None = Field(None, max_length=MAX_ISSUES + MAX_TASKS, description=_ISSUES)
    goal: Goal | None = Field(None, description=GOAL_DESCRIPTION)
    confirmed: Literal[True] | None = Field(None, description="The question was understood correctly.")
    expected: int | None = Field(
        None, ge=2, le=MAX_PARTICIPANTS, description="The size of the group, with those who have yet to join."
    )
    closes_at: AwareDatetime | None = Field(None, description="The new deadline.")
    cancelled: Literal[True] | None = Field(None, description="Ends the room permanently, even if it has closed.")

    @model_validator(mode="after")
    def _require_one(self) -> Self:
        if len(self.model_dump(exclude_none=True)) != 1:
            raise ValueError("give exactly one of issues, goal, confirmed, expected, closes_at and cancelled")
        return self


class CloseIn(Schema):
    """How to close a room."""

    model_config = ConfigDict(json_schema_extra={"examples": [{}]})
    accept: str | None = Field(
        default=None, max_length=128, description="If no time suits everybody: the ID of a best attended option."
    )


class ReopenIn(Schema):
    """How to reopen a room."""

    model_config = ConfigDict(json_schema_extra={"examples": [{}]})
    closes_at: AwareDatetime | None = Field(
        default=None, description="Wait for people until then. Only the organiser may set it."
    )


class AnswerIn(Schema):
    """An answer to a question."""

    model_config = ConfigDict(
        json_schema_extra={"examples": [{"question": "4f2a9c0e7b1d3a58:5d41402abc4b2a76", "answer": "yes"}]}
    )
    question: str = Field(pattern=r"^[a-z0-9_:-]{1,200}$", description="Its ID in GET /people/{uid}/questions.")
    answer: FreeText = Field(
        "",
        max_length=300,
        description="One of the question's `answers` or, if it has none, a comma-separated list. "
        "A `rating` question also takes one rating for each part, in their order: `yes, no, 3`.",
    )
    ratings: dict[str, CardAnswer | Annotated[float, Field(ge=0, le=5)]] = Field(
        {},
        description="Instead, for a `rating` question: by the label of each part. They count as a vote by hand. "
        "`cannot` rules an option out as impossible for the person.",
    )

    @model_validator(mode="after")
    def _check_one_is_given(self) -> Self:
        if bool(self.answer) == bool(self.ratings):
            raise ValueError("give either an answer or ratings")
        return self


class SubmissionOut(Schema):
    """An accepted submission."""

    id: str | None = Field(
        description="Its event ID, or null if it had no effect. It has been counted once the room's phase is `done`."
    )


class SeatsTaken(Exception):
    """The room has its expected size, and the organiser has not approved another seat."""


async def append_join(
    join: Joined, history: RoomHistory, services: Services, *, is_approved: bool, related: Sequence[NewEvent] = ()
) -> None:
    """Seat a person unless they have a seat. The seats and names are checked with the room's stream locked.

    Args:
        join: If somebody else has its name, a number is added.
        history: The room's events so far.
        is_approved: The organiser gives the seat, so the expected number grows if need be.
        related: Events to append in the same transaction, such as the person's vote.

    Raises:
        SeatsTaken: The seat needs approval.
        ClosingConflict: The room has closed since `history` was read.
        RequestError: The room is full or cancelled, or the person was removed from it (409).
    """

    async def decide(query: EventQuery) -> list[NewEvent]:
        kinds = [RoomOpened.get_kind(), Submitted.get_kind()]
        stored_events = await query("events_of_kinds", stream=room_address(room), kinds=kinds, after=0)
        submissions = [each.submission for each in select_events(stored_events, Submitted)]
        config = apply_submissions(stored_events[0].narrow(RoomOpened).event.config, submissions)
        if join.person in config.proposal.participants:
            return [*related]
        if join.person in (*config.removed, *config.discarded) and not is_approved:
            raise RequestError("You were removed from this room.", 409, "Only its organiser can let you in again.")
        check_can_join(config)
        if has_expected_size(config) and not is_approved:
            raise SeatsTaken
        earlier = sum(isinstance(each, Joined) and each.person == join.person for each in submissions)
        if earlier >= _MAX_RETURNS:
            raise RequestError("This person has left the room too often.", 409, "Open a new one: POST /rooms.")
        named = join.replace(name=name_newcomers({join.person: join.name}, config)[join.person])
        key = derive_id("seat", join.person, str(earlier)).hex
        events = build_submission_events(history, named, key, services.adapters.clock)
        if config.expected == len(
            config.proposal.participants
        ):  # The newcomer's answer must not stand in for somebody else's.
            growth = GroupSizeChanged(expected=len(config.proposal.participants) + 1)
            events += build_submission_events(history, growth, f"{key}:size", services.adapters.clock)
        return [*events, *related]

    room = history.get_config().proposal.room
    await services.adapters.journal.transact(room_address(room), decide, new_transaction())
    await services.hosts.start_room(room)


async def seat_member(
    person: str, room: str, services: Services, *, is_approved: bool, optional: bool = False, vote: VoteIn | None = None
) -> None:
    """Seat a member of a room's project.

    Args:
        room: The room's ID.
        is_approved: The organiser gives the seat, so the expected number grows if need be.
        optional: The person need not attend.
        vote: Kept with their request, if they have to wait.

    Raises:
        RequestError: The room is full or cancelled, or the seat now awaits approval (409).
    """
    history = await load_history(room, services)
    join = Joined(person=person, name=(await services.adapters.registry.get_person(person)).name, optional=optional)
    try:
        await append_join(join, history, services, is_approved=is_approved)
    except ClosingConflict:
        await seat_member(person, room, services, is_approved=is_approved, optional=optional, vote=vote)
    except SeatsTaken:
        await request_seat(join, vote, history, services)
        raise RequestError("All seats are taken.", 409, "The organiser has been asked to let you in.") from None


async def request_seat(join: Joined, vote: VoteIn | None, history: RoomHistory, services: Services) -> None:
    """Keep a person's wish to join, with their vote, and tell the room's opener or else the project's owner."""
    config = history.get_config()
    kept = vote.model_dump_json() if vote else None
    project = await services.adapters.registry.get_project(config.proposal.project)
    organiser = project.find_organiser(config.opened_by)
    request = SeatRequest(person=join.person, seen_version=history.version, link=join.link, vote=kept)
    await services.seats.put_request(project.id, config.proposal.room, request, organiser)


def name_newcomers(names: dict[str, str], config: RoomConfig) -> dict[str, str]:
    """Return the names, by UID, under which people would appear in a room.

    Somebody who returns keeps their earlier name, so that erasure finds every mention.
    """
    safe = {person: quote_unsafe_name(name) for person, name in names.items()}
    return distinguish_names(safe, taken=config.names.values()) | dict(config.names)


async def find_stale_limits(question: Question, services: Services) -> list[str]:
    """Return the IDs of the entries behind a room's question, if it is asked only because of old limits."""
    ids = {id for part in question.parts for id in part.evidence}
    if question.kind != "unknown" or not ids or "absent" in ids:
        return []
    profile = await services.twin(question.person).call(TwinMemory.profile, ids)
    now = services.adapters.clock.now()
    return sorted(ids) if ids <= {entry.id for entry in profile.entries if entry.is_stale(now)} else []


async def settle_stale_limits(question: Question, answer: str, services: Services) -> None:
    """End or confirm the old limits behind a question that was answered with yes or no. Safe to retry."""
    if change := _CHANGES.get(answer.strip().casefold()):
        for id in await find_stale_limits(question, services):
            await services.twin(question.person).call(ProfileEditor.correct, id, change, new_transaction())


@route("PATCH /rooms/{id}", status=202, errors=[400, 404, 409])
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
    config = history.get_config()
    issues = ()
    if corrected:
        issues = apply_goal((await read_correction(history, corrected, services.parser)).issues, goal=None)
    await submit(IssuesReviewed(issues=issues), history, services)
    return describe_understanding(config.apply_review(issues))


@route("PUT /rooms/{id}/votes/{uid}", status=202, errors=[404, 409], core=True)
@operation(is_self("uid") & in_room("id"))
async def cast_vote(services: Services, access: Access, id: Uid, uid: Uid, body: VoteIn) -> SubmissionOut:
    """Vote in person, while the room is open. The vote replaces your twin's and any earlier one of yours.

    Unless the poll is `secret`, everybody in the room sees it, with your name.
    """
    history = await load_room_to_vote(uid, id, services, body)
    vote, paper = parse_vote(history, uid, body)
    reopener = access if body.reopen else None
    comment = parse_posted_reason(history, uid, body)
    return await submit(vote, history, services, body.why or "", paper, reopener, comment)


def check_version(history: RoomHistory, version: int | None) -> None:
    """Raise RequestError (409) if a ballot of this `version` no longer has the room's options."""
    if version not in (None, history.get_submissions().version):
        raise RequestError("The options have changed since you opened the ballot.", 409, "Reload it, and vote again.")


def parse_vote(history: RoomHistory, uid: str, body: VoteIn) -> tuple[Vote, BallotPaper]:
    """Return the vote, and the issues and options that it refers to."""
    paper = build_ballot_paper(history)
    version = history.get_submissions().version
    check_version(history, body.version)
    if body.answers or body.ideas:
        form = build_ballot_form(history, uid)
        vote = form.parse(body.answers, body.ideas)
        paper = BallotPaper(form.issues, paper.options)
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
    config = history.get_config()
    registry = services.adapters.registry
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
        case Vote(person=person):  # it may cover a newer limit, or replace a later answer
            *_, last = history.get_submissions().list_input(person)
            return last != submission or any(each.is_binding for each in history.list_open_questions(person))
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
    posted = build_comment_events(history, comment, services.adapters.clock) if comment else []
    if earlier and earlier[-1][1] == submission and not (posted or _is_renewal(submission, history)):
        return SubmissionOut(id=earlier[-1][0])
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


_PLAIN_CLOSING = CloseIn()
_PLAIN_REOPENING = ReopenIn()


@route("POST /rooms/{id}/close", status=202, errors=[404, 409])
@operation(manages_room("id"), limit="rooms")
async def close_room(services: Services, access: Access, id: Uid, body: CloseIn = _PLAIN_CLOSING) -> SubmissionOut:
    """Stop waiting: those who have answered decide, and the time is booked.

    This is also how a plan is accepted. Closing a closed room again has no effect.
    """
    history = await load_history(id, services)
    return await submit(CloseRequested(accept=body.accept), history, services)


@route("POST /rooms/{id}/reopen", status=202, errors=[404, 409])
@operation(in_room("id"), limit="rooms")
async def reopen_room(services: Services, access: Access, id: Uid, body: ReopenIn = _PLAIN_REOPENING) -> SubmissionOut:
    """Count a closed room again, with what the twins know now. Its decision holds until it closes again.

    Its organiser may, and so may a participant who has a hard conflict with the decision. If the twins closed it
    without waiting, any member with a seat may. Reopening an open room has no effect.
    """
    history = await load_history(id, services)
    is_organiser = await access.manages_room(id)
    if body.closes_at and not is_organiser:
        raise RequestError("Only the organiser sets a room's deadline.", 403, "Leave out `closes_at`.")
    check_deadline(body.closes_at, services.adapters.clock.now())
    waits = history.get_config().wait_for_people or body.closes_at is not None
    reopening = Reopened(person=access.caller.person, closes_at=body.closes_at, stays_open=is_organiser and waits)
    return await submit(reopening, history, services, reopener=access)


@route("POST /rooms/{id}/actions", status=201, errors=[404, 409])
@operation(manages_room("id"))
async def record_action(services: Services, access: Access, id: Uid, body: ActionIn) -> ActionOut:
    """Record what was done about a decision. It changes nothing else, and repeating it has no effect."""
    events = await load_room_events(id, services)
    if RoomHistory(events).status != "closed":
        raise RequestError("The room is not closed.", 409, "Record an action once it has a decision.")
    last = events[-1]
    action = ActionRecorded(status=body.status, note=body.note, person=access.caller.person)
    if last.event == action:
        return list_actions([last])[0]
    if len(list_actions(events)) >= _MAX_ACTIONS:
        raise RequestError(f"A room keeps at most {_MAX_ACTIONS} actions.", 409, "Add a project note instead.")
    new = NewEvent(
        stream=room_address(id),
        key=f"action:{derive_id('action', last.version, action.model_dump_json()).hex}",
        occurred_at=next_timestamp(services.adapters.clock, last.occurred_at),
        event=action,
    )
    return list_actions(await services.adapters.journal.append([new], new_transaction()))[0]
