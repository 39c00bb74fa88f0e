"""Take, approve and vacate the seats of a room."""

from contextlib import suppress
from typing import NamedTuple

from memory.accounts.links import InvitationLink
from memory.accounts.seats import SeatRequest
from negotiation.journal import build_submission_events
from negotiation.messages import build_message_events
from negotiation.people.participation import can_leave
from negotiation.people.submissions import BallotPaper
from negotiation.state import RoomHistory
from parley.errors import ClosingConflict, RequestError
from parley.journal import NewEvent
from parley.messages import Message
from parley.rooms.config import RoomConfig
from parley.rooms.submissions import Joined, Left, Removed, RoomCancelled, Vote
from serving.auth.access import Access
from serving.replica import Services
from serving.schemas.invitations import JoinOut
from serving.schemas.rooms import VoteIn
from serving.services.projects import require_member
from serving.services.room_submissions import (
    build_twin_events,
    check_submission_limit,
    name_submission,
    parse_posted_reason,
    parse_vote,
    submit,
)
from serving.services.rooms import load_history, load_room_events
from serving.services.seating import SeatsTaken, append_join, name_newcomers, request_seat, seat_member
from serving.views.room_view import RoomView


class _Ballot(NamedTuple):
    vote: Vote
    paper: BallotPaper
    why: str
    comment: Message | None


async def name_waiting(room: str, services: Services) -> dict[str, str]:
    """Return who waits for a seat, oldest first, with the name that each would have in the room."""
    waiting = [each.person for each in await services.seats.list_requests(room) if not each.is_declined]
    if not waiting:
        return {}
    config, names = (await load_history(room, services)).get_config(), {}
    for person in waiting:
        if person not in config.proposal.participants:
            names[person] = (await services.adapters.registry.get_person(person)).name
    return {person: name for person, name in name_newcomers(names, config).items() if person in names}


async def take_seat(
    person: str, history: RoomHistory, services: Services, link: InvitationLink, body: VoteIn | None
) -> JoinOut:
    """Seat the holder of a room's link together with their vote, or keep both for the organiser's approval.

    Raises:
        RequestError: The vote does not fit the ballot (409, 422), or the room takes nobody (409). Nothing is stored.
    """
    config, registry = history.get_config(), services.adapters.registry
    join = Joined(person=person, name=(await registry.get_person(person)).name, link=link.id)
    ballot = _read_ballot(body, person, history) if body else None
    if person in config.proposal.participants or not link.needs_approval:
        with suppress(SeatsTaken):
            vote_counts = await _join_and_vote(join, ballot, history, services, is_approved=False)
            is_member = link.project in await registry.get_memberships(person)
            return JoinOut(role="member" if is_member else "guest", vote_counts=vote_counts)
    await request_seat(join, body, history, services)
    return JoinOut(role="waiting", vote_counts=False)


async def give_seat(person: str, config: RoomConfig, services: Services, access: Access, *, optional: bool) -> None:
    """Seat a member or, if the caller manages the room, somebody who asked for it. Raises RequestError (403, 409).

    Args:
        optional: The member need not attend. Somebody who asked for their seat decides that themselves.
    """
    room = config.proposal.room
    is_approved, request = await access.manages_room(room), await services.seats.find_request(room, person)
    if is_approved and request:
        await _approve(room, request, services)
    else:
        await require_member(services, person, config.proposal.project)
        await seat_member(person, room, services, is_approved=is_approved, optional=optional)


async def _approve(room: str, request: SeatRequest, services: Services) -> None:
    """The vote is about the options that its person saw. The room asks them again about any that were edited."""
    view = RoomView(await load_room_events(room, services))
    person, ballot = await services.adapters.registry.get_person(request.person), None
    if request.vote:
        seen = view.rewind_to(request.seen_version).history
        with suppress(RequestError):  # An option has been withdrawn. Their inbox says that the room lacks their vote.
            ballot = _read_ballot(VoteIn.model_validate_json(request.vote), person.uid, seen, is_delayed=True)
    join = Joined(person=person.uid, name=person.name, link=request.link)
    await _join_and_vote(join, ballot, view.history, services, is_approved=True)


def _read_ballot(body: VoteIn, person: str, history: RoomHistory, *, is_delayed: bool = False) -> _Ballot:
    vote, paper = parse_vote(history, person, body)
    return _Ballot(
        vote.replace(is_delayed=is_delayed), paper, body.why or "", parse_posted_reason(history, person, body)
    )


async def _join_and_vote(
    join: Joined, ballot: _Ballot | None, history: RoomHistory, services: Services, *, is_approved: bool
) -> bool:
    """Return whether the room has the vote. If it no longer takes votes, only the twin learns it."""
    cast, learned, posted = list[NewEvent](), list[NewEvent](), list[NewEvent]()
    if ballot:
        vote, paper, why, comment = ballot
        if comment:
            posted = build_message_events(history, comment, services.adapters.clock)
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
    """End whatever part a person has in a room. An open room that cannot do without them is cancelled."""
    config = history.get_config()
    has_seat = departure.person in config.proposal.participants
    ends_vetoes = departure.person in config.removed and (isinstance(departure, Left) or departure.discards_vetoes)
    if history.is_cancelled or not (has_seat or ends_vetoes):
        return
    if has_seat and history.status != "closed" and _is_needed(departure.person, history):
        await submit(RoomCancelled(), history, services)
    else:
        await submit(departure, history, services)


def _is_needed(person: str, history: RoomHistory) -> bool:
    """A room that is back to the people it opened with goes on, or any guest could cancel it by coming and going."""
    assert history.opening is not None
    config = history.get_config()
    others = set(config.proposal.participants) - {person}
    return others != set(history.opening.proposal.participants) and not can_leave(config, person)
