"""Gives a newcomer a seat in a room, or asks its organiser for one."""

from collections.abc import Sequence

from memory.accounts.links import SeatRequest
from memory.journal.events import EventQuery
from negotiation.journal import build_submission_events
from negotiation.names import distinguish_names, quote_unsafe_name
from negotiation.people.config_changes import apply_submissions, check_can_join, has_expected_size, was_removed
from negotiation.state import RoomHistory
from parley.errors import ClosingConflict, RequestError
from parley.events.room import RoomOpened, Submitted
from parley.identity import derive_id, new_transaction, room_address
from parley.journal import NewEvent, select_events
from parley.rooms.config import RoomConfig
from parley.rooms.submissions import GroupSizeChanged, Joined
from serving.api.rooms import load_history
from serving.api.submissions.ballots import VoteIn
from serving.services import Services

_MAX_RETURNS = 50


class ApprovalNeeded(Exception):
    """The organiser must approve a seat, because the room has its expected size or the link requires it."""


async def append_join(
    join: Joined, history: RoomHistory, services: Services, *, is_approved: bool, related: Sequence[NewEvent] = ()
) -> None:
    """Seat a person unless they have a seat, and start the room. Seats and names are checked with its stream locked.

    Args:
        join: If somebody else has its name, a number is added.
        history: The room's events so far.
        is_approved: The organiser gives the seat, so the expected number grows if need be.
        related: Events to append in the same transaction, such as the person's vote.

    Raises:
        ApprovalNeeded: The seat needs approval.
        ClosingConflict: The room has closed since `history` was read.
        RequestError: The room is full or cancelled, or the person was removed from it (409).
    """
    room = history.get_config().proposal.room
    is_restricted = join.link is not None and not await services.links.admits_freely(join.link)

    async def decide(query: EventQuery) -> list[NewEvent]:
        """Return the events that seat the person, and then `related`. Raises as `append_join` does, under the lock."""
        kinds = [RoomOpened.get_kind(), Submitted.get_kind()]
        stored_events = await query("events_of_kinds", stream=room_address(room), kinds=kinds, after=0)
        submissions = [event.submission for event in select_events(stored_events, Submitted)]
        config = apply_submissions(stored_events[0].narrow(RoomOpened).event.config, submissions)
        if join.person in config.proposal.participants:
            return [*related]

        if was_removed(join.person, submissions) and not is_approved:
            raise RequestError("You were removed from this room.", 409, "Only its organiser can let you in again.")
        check_can_join(config)
        if (is_restricted or has_expected_size(config)) and not is_approved:
            raise ApprovalNeeded
        earlier = sum(isinstance(submission, Joined) and submission.person == join.person for submission in submissions)
        if earlier >= _MAX_RETURNS:
            raise RequestError("This person has left the room too often.", 409, "Open a new one: POST /rooms.")

        named = join.replace(name=name_newcomers({join.person: join.name}, config)[join.person])
        key = derive_id("seat", join.person, str(earlier)).hex
        events = build_submission_events(history, named, key, services.adapters.clock)
        seated = len(config.proposal.participants)
        if config.expected == seated:  # The newcomer's answer must not stand in for somebody else's.
            growth = GroupSizeChanged(expected=seated + 1)
            events += build_submission_events(history, growth, f"{key}:size", services.adapters.clock)
        return [*events, *related]

    await services.adapters.journal.transact(room_address(room), decide, new_transaction())
    await services.hosts.start_room(room)


async def seat_member(
    person: str, room: str, services: Services, *, is_approved: bool, optional: bool = False, vote: VoteIn | None = None
) -> None:
    """Seat a member of a room's project or, if the room has its expected size, ask its organiser for a seat.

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
    except ApprovalNeeded:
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
    """Return the names that these people would have in a room, made safe and distinct, and its existing ones, by UID.

    Somebody who returns keeps their earlier name, so that erasure finds every mention.
    """
    safe = {person: quote_unsafe_name(name) for person, name in names.items()}
    return distinguish_names(safe, taken=config.names.values()) | dict(config.names)
