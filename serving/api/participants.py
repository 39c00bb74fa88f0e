"""Who takes part in a room: their seats, and the ballot that each of them is shown."""

from contextlib import suppress
from typing import Literal, NamedTuple

from pydantic import Field

from memory.accounts.links import InvitationLink, SeatRequest
from negotiation.context.supersession import write_ballot_notice
from negotiation.journal import build_submission_events
from negotiation.messages import build_comment_events
from negotiation.outcomes.turnout import has_answered_in_person, list_answered
from negotiation.people.ballot_form import (
    BallotForm,
    BallotProposal,
    BallotSection,
    Ratings,
    find_mediated_answer,
    list_standing_marks,
)
from negotiation.people.ballot_paper import BallotPaper
from negotiation.people.config_changes import can_leave, check_can_remove
from negotiation.people.own_vote import OwnVote
from negotiation.state import RoomHistory
from parley.errors import ClosingConflict, RequestError
from parley.journal import NewEvent
from parley.rooms.ballots import Ballot
from parley.rooms.config import RoomConfig
from parley.rooms.debate import Message
from parley.rooms.question import format_option
from parley.rooms.submissions import AttendanceChanged, BallotAccepted, Joined, Left, Removed, RoomCancelled, Vote
from serving.api.choices import predict_ratings
from serving.api.operation import operation, route
from serving.api.privacy import OwnRating, OwnVeto, list_own_ratings, list_own_vetoes
from serving.api.projects import require_member
from serving.api.room_view import RoomView
from serving.api.rooms import load_history, load_own_room, load_room_events
from serving.api.schema import Schema, Uid
from serving.api.submissions.ballots import (
    VoteIn,
    build_ballot_form,
    build_ballot_paper,
    check_version,
    parse_posted_reason,
    parse_vote,
)
from serving.api.submissions.recording import (
    SubmissionOut,
    build_twin_events,
    check_submission_limit,
    name_submission,
    submit,
)
from serving.api.submissions.seats import ApprovalNeeded, append_join, name_newcomers, request_seat, seat_member
from serving.auth.access import Access
from serving.auth.rules import in_room, is_self, manages_room
from serving.services import Services


class OwnBallot(Schema):
    """One person's ballot. Nobody else can read it."""

    sections: list[BallotSection]
    proposal: BallotProposal | None = Field(None, description="The mediator's proposal, if one stands.")
    version: int = Field(description="How often the options have been edited. Send it back with the vote.")
    answered_by: Literal["you", "twin"] | None = Field(
        None,
        description="`you` have voted or accepted this ballot, or your `twin` knows enough. Null: you are awaited.",
    )
    secret: bool
    notice: str = Field(description="Who will see the vote. Always show it.")
    ratings: list[OwnRating] | None = Field(None, description="With `reasons`: the twin's score for each candidate.")
    vetoes: list[OwnVeto] | None = Field(None, description="With `reasons`: the person's vetoes in the latest result.")


class JoinOut(Schema):
    """What somebody is after following an invitation."""

    role: Literal["member", "guest", "waiting"] = Field(description="`waiting`: the organiser must approve the seat.")
    vote_counts: bool = Field(description="False without a vote, while you wait, and if the room has closed.")


class _Ballot(NamedTuple):
    """A newcomer's parsed vote, with the options that it refers to, its reason, and any comment to post."""

    vote: Vote
    paper: BallotPaper
    why: str
    comment: Message | None


async def name_waiting(room: str, services: Services) -> dict[str, str]:
    """Return who waits for a seat, oldest first, with the name that each would have in the room."""
    waiting = [request.person for request in await services.seats.list_requests(room) if not request.is_declined]
    if not waiting:
        return {}

    config = (await load_history(room, services)).get_config()
    names = {}
    for person in waiting:
        if person not in config.proposal.participants:
            names[person] = (await services.adapters.registry.get_person(person)).name
    return {person: name for person, name in name_newcomers(names, config).items() if person in names}


async def take_seat(
    person: str, history: RoomHistory, services: Services, link: InvitationLink, body: VoteIn | None
) -> JoinOut:
    """Seat the holder of a room's link together with their vote, or keep both for the organiser's approval.

    Approval is needed if the link requires it, or if the room has its expected size.

    Raises:
        RequestError: The vote does not fit the ballot (409, 422), or the room takes nobody (409). Nothing is stored.
    """
    registry = services.adapters.registry
    join = Joined(person=person, name=(await registry.get_person(person)).name, link=link.id)
    ballot = _read_ballot(body, person, history) if body else None

    try:
        vote_counts = await _join_and_vote(join, ballot, history, services, is_approved=False)
    except ApprovalNeeded:
        await request_seat(join, body, history, services)
        return JoinOut(role="waiting", vote_counts=False)
    is_member = link.project in await registry.get_memberships(person)
    return JoinOut(role="member" if is_member else "guest", vote_counts=vote_counts)


async def give_seat(person: str, config: RoomConfig, services: Services, access: Access, *, optional: bool) -> None:
    """Seat a member or, if the caller manages the room, somebody who asked for it. Raises RequestError (403, 409).

    Args:
        optional: The member need not attend. Somebody who asked for their seat decides that themselves.
    """
    room = config.proposal.room
    is_approved = await access.manages_room(room)
    request = await services.seats.find_request(room, person)
    if is_approved and request:
        await _approve(room, request, services)
    else:
        await require_member(services, person, config.proposal.project)
        await seat_member(person, room, services, is_approved=is_approved, optional=optional)


async def _approve(room: str, request: SeatRequest, services: Services) -> None:
    """Seat somebody who asked for it, and cast the vote that was kept with their request.

    The vote is about the options that its person saw. The room asks them again about any that were edited.
    """
    view = RoomView(await load_room_events(room, services))
    person = await services.adapters.registry.get_person(request.person)
    ballot = None
    if request.vote:
        seen = view.rewind_to(request.seen_version).history
        with suppress(RequestError):  # An option has been withdrawn. Their inbox says that the room lacks their vote.
            ballot = _read_ballot(VoteIn.model_validate_json(request.vote), person.uid, seen, is_delayed=True)

    join = Joined(person=person.uid, name=person.name, link=request.link)
    await _join_and_vote(join, ballot, view.history, services, is_approved=True)


def _read_ballot(body: VoteIn, person: str, history: RoomHistory, *, is_delayed: bool = False) -> _Ballot:
    """Parse a person's vote with its reason and comment. `is_delayed` marks one that waited for a seat."""
    vote, paper = parse_vote(history, person, body)
    vote = vote.replace(is_delayed=is_delayed)
    comment = parse_posted_reason(history, person, body)
    return _Ballot(vote, paper, body.why or "", comment)


async def _join_and_vote(
    join: Joined, ballot: _Ballot | None, history: RoomHistory, services: Services, *, is_approved: bool
) -> bool:
    """Seat a person and cast their vote in one transaction, and return whether the room has the vote.

    If the room no longer takes votes, only the twin learns it. Raises ApprovalNeeded as `append_join` does,
    unless the organiser has given the seat (`is_approved`).
    """
    cast: list[NewEvent] = []
    learned: list[NewEvent] = []
    posted: list[NewEvent] = []
    if ballot:
        vote, paper, why, comment = ballot
        if comment:
            posted = build_comment_events(history, comment, services.adapters.clock)
        earlier = history.get_submissions().list_votes(join.person)
        if join.person in history.get_config().proposal.participants and vote in earlier[-1:] and not posted:
            return True
        learned = await build_twin_events(vote, history, paper, services, why)
        with suppress(RequestError):
            check_submission_limit(len(earlier))
            cast = build_submission_events(history, vote, name_submission(vote, len(earlier)), services.adapters.clock)

    try:
        await append_join(join, history, services, is_approved=is_approved, related=[*posted, *cast, *learned])
    except ClosingConflict:
        closed = await load_history(history.get_config().proposal.room, services)
        return await _join_and_vote(join, ballot, closed, services, is_approved=is_approved)
    return bool(cast)


async def vacate_seat(departure: Left | Removed, history: RoomHistory, services: Services) -> None:
    """Submit a person's leaving or removal to a room, or cancel the room if it has not closed and needs them.

    For somebody who was removed earlier, this can still end their vetoes. It does nothing for anybody else without a
    seat. In a cancelled room, it only ends a guest's access.
    """
    config = history.get_config()
    has_seat = departure.person in config.proposal.participants
    ends_vetoes = departure.person in config.removed and (isinstance(departure, Left) or departure.discards_vetoes)
    if not (has_seat or ends_vetoes):
        return

    is_needed = has_seat and history.status != "closed" and _is_needed(departure.person, history)
    if history.is_cancelled or is_needed:
        await submit(RoomCancelled(), history, services)
        is_removed = isinstance(departure, Removed)
        await services.seats.drop_guest(config.proposal.room, departure.person, is_removed=is_removed)
    else:
        await submit(departure, history, services)


def _is_needed(person: str, history: RoomHistory) -> bool:
    """Return whether a room would lack voters without this person, or keep only one, whose views it would reveal.

    A room that is back to the people it opened with goes on, or any guest could cancel it by coming and going.
    """
    assert history.opening is not None
    config = history.get_config()
    others = set(config.proposal.participants) - {person}
    return others != set(history.opening.proposal.participants) and not can_leave(config, person)


@route("PUT /rooms/{id}/participants/{uid}", status=204, errors=[404, 409])
@operation((is_self("uid") & in_room("id")) | manages_room("id"), limit="rooms")
async def add_participant(services: Services, access: Access, id: Uid, uid: Uid, optional: bool | None = None) -> None:
    """Give a seat to a member or to somebody who asked for one, or change whether they are `optional`.

    New members may add themselves if the room was opened for all members.
    Once the room is open, only a participant can make themselves optional, and only its organiser required again.
    """
    history = await load_history(id, services)
    config = history.get_config()
    becomes_required = optional is False and uid in config.optional
    may_seat_self = access.may_speak_as(uid) and (config.admits(uid) or uid in config.proposal.participants)
    if becomes_required or not may_seat_self:
        await access.require(manages_room("id"), id=id)

    if uid not in config.proposal.participants:
        await give_seat(uid, config, services, access, optional=bool(optional))
    elif optional not in (None, uid in config.optional):
        if optional and history.status != "draft" and not access.may_speak_as(uid):
            raise RequestError(
                "Only they can make themselves optional, because it ends their vetoes of times.",
                403,
                "Ask them. If no time suits everybody, you can accept the best attended one.",
            )
        await submit(AttendanceChanged(kind="optional" if optional else "required", person=uid), history, services)


@route("DELETE /rooms/{id}/participants/{uid}", status=204, errors=[404, 409])
@operation((is_self("uid") & in_room("id")) | manages_room("id"))
async def remove_participant(
    services: Services, access: Access, id: Uid, uid: Uid, discard_vetoes: bool = False, voluntary: bool = False
) -> None:
    """Leave a room with your scores and vetoes or, if you manage it, remove somebody or decline their request.

    A removed person's vetoes still count. `discard_vetoes` drops them, which the result and the person are told.
    Without sign-in, `voluntary` says that the person leaves of their own accord.
    """
    history = await load_history(id, services)
    config = history.get_config()
    if voluntary or access.caller.person == uid:
        await access.require(is_self("uid"), uid=uid)
        departure = Left(person=uid)
    else:
        await access.spend("rooms")
        if uid in config.proposal.participants and history.status in ("draft", "open"):
            check_can_remove(config, uid)
        departure = Removed(person=uid, discards_vetoes=discard_vetoes)

    await services.seats.decline_request(id, uid)
    await vacate_seat(departure, history, services)


@route("GET /rooms/{id}/ballots/{uid}", errors=[404, 409], core=True)
@operation(is_self("uid") & in_room("id"))
async def get_ballot(services: Services, access: Access, id: Uid, uid: Uid, reasons: bool = False) -> OwnBallot:
    """Get your ballot, with your last answers and those that your twin suggests.

    `reasons` adds your twin's scores and vetoes, explained and with evidence. Vote with PUT /rooms/{id}/votes/{uid}.
    """
    view = await load_own_room(uid, id, services)
    config = view.history.get_config()
    sections = await fill_ballot(view.history, uid, services)
    version = view.history.get_submissions().version
    ballot = OwnBallot(sections=sections, version=version, secret=config.is_secret, notice=write_ballot_notice(config))
    ballot.proposal = fill_proposal(view.history, uid)
    ballot.answered_by = _find_who_answered(view.history, uid)
    if reasons:
        ballot.ratings = await list_own_ratings(view, uid, services)
        ballot.vetoes = await list_own_vetoes(view, uid, services)
    return ballot


def _find_who_answered(history: RoomHistory, person: str) -> Literal["you", "twin"] | None:
    """Return whether the person or their twin has answered the room, or None if they are still awaited."""
    count = history.last_count
    if has_answered_in_person(history, person):
        return "you"
    return "twin" if count.result and person in list_answered(history, count, count.result) else None


@route("POST /rooms/{id}/ballots/{uid}/accept", status=202, errors=[404, 409])
@operation(is_self("uid") & in_room("id"))
async def accept_ballot(
    services: Services, access: Access, id: Uid, uid: Uid, version: int | None = None
) -> SubmissionOut:
    """Let your twin's ballot stand as your answer, until the options are changed.

    The ballot stays sealed, and its vetoes and doubts hold. You can still vote afterwards. Give the ballot's `version`
    to get 409 if the options have changed since you read it. An empty ballot, or one with blank rows, gets 409 too.
    It has no effect on a closed room.
    """
    history = (await load_own_room(uid, id, services)).history
    check_version(history, version)
    if history.status != "open":
        return SubmissionOut(id=None)

    await require_filled_ballot(history, uid, services)
    return await submit(BallotAccepted(person=uid), history, services)


async def require_filled_ballot(history: RoomHistory, person: str, services: Services) -> None:
    """Raise RequestError (409) if a person's ballot has a blank row, or no answer at all.

    A twin that has yet to cast its ballot is asked for the one that a newcomer saw in their invitation.
    """
    form = build_ballot_form(history, person)
    question = history.get_config().proposal.with_issues(form.issues)
    ratings = await _load_ratings(history, form, person, services) or await predict_ratings(services, person, question)
    marks = list_standing_marks(person, history.get_submissions(), ratings)
    rows = [row for section in form.list_sections(marks, ratings) for row in section.rows]

    if blank := [row.option.label for row in rows if row.is_blank]:
        raise RequestError(f"Your twin does not know your view on: {', '.join(blank)}.", 409, "Vote yourself.")
    if not any(row.answer or row.suggested for row in rows):
        raise RequestError("Your twin has filled in nothing that you could accept.", 409, "Vote yourself.")


async def fill_ballot(history: RoomHistory, person: str | None, services: Services) -> list[BallotSection]:
    """Return a room's ballot with a person's own answers and their twin's suggestions, or blank if `person` is None."""
    form = build_ballot_form(history, person or "")
    if not person:
        return form.list_sections((), {})
    ratings = await _load_ratings(history, form, person, services)
    submissions = history.get_submissions()
    marks = list_standing_marks(person, submissions, ratings)
    own = OwnVote(person, submissions)
    return form.list_sections(marks, {target: own.drop_confirmed(target, rating) for target, rating in ratings.items()})


def fill_proposal(history: RoomHistory, person: str | None) -> BallotProposal | None:
    """Return the mediator's proposal with any answer of the person's, or None if no proposal is on the ballot."""
    paper = build_ballot_paper(history)
    option = paper.mediated
    if option is None:
        return None

    answer = None
    in_doubt = False
    counted = history.last_count.counted.get(person or "")
    if counted and (rating := counted.find_rating(option.id)):
        answer = find_mediated_answer(OwnVote(counted.person, history.get_submissions()), rating)
        in_doubt = rating.status == "unknown"
    return BallotProposal(
        id=option.id,
        label=format_option(option, paper.issues),
        wording=option.wording,
        answer=answer,
        in_doubt=in_doubt,
    )


async def _load_ratings(history: RoomHistory, form: BallotForm, person: str, services: Services) -> Ratings:
    """Return the ratings of a person's twin, from its latest ballot in the room.

    The twin itself is asked, which may cost an LLM call, only if the person has no seat yet.
    """
    proposal = history.get_config().proposal
    if person not in proposal.participants:
        return await predict_ratings(services, person, proposal.with_issues(form.issues))
    ballots = (record.ballots.get(person) for record in reversed(history.rounds))
    return next(filter(None, ballots), Ballot(person=person)).index_ratings()
