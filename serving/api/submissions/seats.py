"""Gives a newcomer a seat in a room or asks its organiser for one, and takes a seat away."""

from contextlib import suppress
from typing import Literal

from pydantic import Field, ValidationError

from memory.accounts.links import InvitationLink, SeatRequest
from negotiation.commands import TakeSeat, VacateSeat
from negotiation.room_state.seats import ApprovalNeeded, name_newcomers
from negotiation.view import RoomView
from parley.errors import RequestError
from parley.events.twin import ConsentChanged
from parley.identity import new_transaction, parse_owner, twin_address
from parley.journal import NewEvent
from parley.rooms.config import RoomConfig
from parley.rooms.debate import DisclosureChange
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import Agreed, Joined, Left, Removed, RoomCancelled
from serving.api.projects import require_member
from serving.api.schema import Schema
from serving.api.submissions.ballots import VoteIn
from serving.auth.access import Access
from serving.services import Services


class JoinOut(Schema):
    """What somebody is after following an invitation."""

    role: Literal["member", "guest", "waiting"] = Field(description="`waiting`: the organiser must approve the seat.")
    vote_counts: bool = Field(description="False without an answer, while you wait, and if the room has closed.")


async def take_seat(
    person: str, view: RoomView, services: Services, link: InvitationLink, body: VoteIn | None, agree: str | None = None
) -> JoinOut:
    """Seat the holder of a room's link together with their vote, or keep both for the organiser's approval.

    A guest needs approval if the link requires it, or if the room has its expected size.

    Args:
        agree: Instead of a vote, the ID of the proposal to which they agree. It is not kept for an approval.

    Raises:
        RequestError: The answer does not fit the room (409, 422), or that takes nobody (409). Nothing is stored.
    """
    registry = services.adapters.registry
    join = Joined(person=person, name=(await registry.get_person(person)).name, link=link.id)
    is_member = link.project in await registry.get_memberships(person)
    for_guests = "needed_if_full" if await services.links.admits_freely(link.id) else "needed"
    vote = await body.read(person, view.config.question, services) if body else None
    agreement = Agreed(person=person, proposal=agree) if agree else None
    command = TakeSeat(join, "not_needed" if is_member else for_guests, vote or agreement)

    try:
        receipt = await services.rooms.submit(view.id, command)
    except ApprovalNeeded:
        await _request_seat(join, body, view, services)
        return JoinOut(role="waiting", vote_counts=False)
    return JoinOut(role="member" if is_member else "guest", vote_counts=receipt.id is not None)


async def give_seat(person: str, config: RoomConfig, services: Services, access: Access, *, optional: bool) -> None:
    """Seat a member or, if the caller manages the room, somebody who asked for it. Raises RequestError (403, 409).

    Args:
        optional: The member need not attend. Somebody who asked for their seat decides that themselves.
    """
    room = config.question.room
    is_approved = await access.manages_room(room)
    request = await services.seats.find_request(room, person)
    if is_approved and request:
        await _approve(config.question, request, services)
    else:
        await require_member(services, person, config.question.project)
        await seat_member(person, room, services, is_approved=is_approved, optional=optional)


async def _approve(question: RoomQuestion, request: SeatRequest, services: Services) -> None:
    """Seat somebody who asked for it, and cast the vote that was kept with their request.

    The vote is about the options that its person saw. The room asks them again about any that were edited.
    """
    person = await services.adapters.registry.get_person(request.person)
    join = Joined(person=person.uid, name=person.name, link=request.link)
    vote = None
    with suppress(ValidationError):  # They gave none, or in a form that is no longer taken. The room asks them.
        vote = await VoteIn.model_validate_json(request.vote or "").read(person.uid, question, services)
    await services.rooms.submit(question.room, TakeSeat(join, "given", vote, request.seen_version))


async def seat_member(person: str, room: str, services: Services, *, is_approved: bool, optional: bool = False) -> None:
    """Seat a member of a room's project. The expected number grows if need be.

    Args:
        room: The room's ID.
        is_approved: The organiser gives the seat, which somebody who was removed needs.
        optional: The person need not attend.

    Raises:
        RequestError: The room is full or cancelled, or the person was removed from it (409).
    """
    join = Joined(person=person, name=(await services.adapters.registry.get_person(person)).name, optional=optional)
    await services.rooms.submit(room, TakeSeat(join, "given" if is_approved else "not_needed"))


async def seat_members(project: str, services: Services) -> None:
    """Give a project's new members their seats in its open rooms. Safe to repeat."""
    for stream in await services.adapters.journal.find_rooms("open_rooms", projects=[project], person=None):
        await seat_latecomers(parse_owner(stream), services)


async def seat_latecomers(room: str, services: Services) -> None:
    """Seat the members who never had a seat in the room with this ID, if it was put to the whole project."""
    view = await services.rooms.find(room)
    if view is None or view.status != "open":
        return

    project = await services.adapters.registry.get_project(view.config.question.project)
    for member in filter(view.config.admits, project.members):
        with suppress(RequestError):  # A room that is full or has just been cancelled must not fail the request.
            await seat_member(member, room, services, is_approved=False)


async def _request_seat(join: Joined, vote: VoteIn | None, view: RoomView, services: Services) -> None:
    """Keep a person's wish to join, with their vote, and tell the room's opener or else the project's owner."""
    config = view.config
    kept = vote.model_dump_json() if vote else None
    project = await services.adapters.registry.get_project(config.question.project)
    organiser = project.find_organiser(config.opened_by)
    request = SeatRequest(person=join.person, seen_version=view.version, link=join.link, vote=kept)
    await services.seats.put_request(project.id, config.question.room, request, organiser)


async def name_waiting(room: str, services: Services) -> dict[str, str]:
    """Return who waits for a seat, oldest first, with the name that each would have in the room."""
    waiting = [request.person for request in await services.seats.list_requests(room) if not request.is_declined]
    if not waiting:
        return {}

    config = (await services.rooms.view(room)).config
    names = {}
    for person in waiting:
        if person not in config.question.participants:
            names[person] = (await services.adapters.registry.get_person(person)).name
    return {person: name for person, name in name_newcomers(names, config).items() if person in names}


async def vacate_seat(departure: Left | Removed, room: str, services: Services) -> None:
    """Submit a person's leaving or removal to a room. If the room is then cancelled, a guest's access ends too."""
    receipt = await services.rooms.submit(room, VacateSeat(departure))
    if isinstance(receipt.submission, RoomCancelled):
        await services.seats.drop_guest(room, departure.person, is_removed=isinstance(departure, Removed))


async def has_place(person: str, project: str, services: Services) -> bool:
    """Return whether a person is a member of a project, or a guest in one of its rooms."""
    is_member = project in await services.adapters.registry.get_memberships(person)
    return is_member or person in await services.memberships.list_guests(project)


async def end_guest_consent(person: str, project: str, services: Services) -> None:
    """End the consent of a guest who is about to become a member. What they allowed for a seat is not for everybody."""
    if person in await services.memberships.list_guests(project):
        await end_consent(person, project, services)


async def end_consent(person: str, project: str, services: Services) -> None:
    """Journal that what a person allowed their twin to say in a project no longer holds. Safe to repeat."""
    transaction = new_transaction()
    event = ConsentChanged(change=DisclosureChange(project=project, mode=None))
    now = services.adapters.clock.now()
    new = NewEvent(stream=twin_address(person), key=f"consent:{transaction}", occurred_at=now, event=event)
    await services.adapters.journal.append([new], transaction)
