"""Follows what twins learn: open rooms are recounted, and conflicts are reported to their people."""

import logging
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property

from negotiation.withdrawal.permissions import load_taken_back

from actors.directory import TwinHandle
from actors.twin import Twin
from memory.journal.events import PostgresJournal
from memory.journal.rows import InvalidEventError
from negotiation.journal import build_submission_draft, build_submission_drafts
from negotiation.outcomes.changes import affects_terms, needs_recount
from negotiation.state import RoomHistory
from parley.batching import Batcher, share_calls
from parley.errors import ClosingConflict, VoteError
from parley.events.base import Event
from parley.events.imports import AppointmentImported, CalendarCovered
from parley.events.room import BallotCast, ResultReached, Submitted
from parley.events.twin import (
    ChoiceMade,
    ConsentChanged,
    Corrected,
    Forgotten,
    PreferenceStated,
    Retracted,
    TimeBooked,
    UnreadDismissed,
    ValueRejected,
    ValueStated,
)
from parley.identity import new_transaction, parse_owner, room_address
from parley.journal import Draft, Episode
from parley.llm.cause import Cause, Priority, bind_cause
from parley.llm.deadline import limit_llm_time
from parley.ports import Clock, Journal
from parley.rooms.submissions import ContextChanged, ProfileChanged
from serving.auth.payers import build_room_cause
from serving.projection.conflicts import CHECK_S, ConflictNotifier

log = logging.getLogger(__name__)

_EVENTS_PER_READ = 1000
MAX_RECENT_ROOMS = 50
"""The rooms per person that are followed."""

_AFFECTS_ROOMS = (
    PreferenceStated
    | AppointmentImported
    | CalendarCovered
    | TimeBooked
    | Corrected
    | Forgotten
    | ConsentChanged
    | UnreadDismissed
)


async def read_stream(journal: Journal, stream: str) -> list[Episode]:
    """Read all events of a journal stream, oldest first.

    Args:
        stream: The address of a journal stream, such as "twin/ana".
    """
    episodes: list[Episode] = []
    while page := await journal.read(stream, after=episodes[-1].version if episodes else 0, limit=_EVENTS_PER_READ):
        episodes += page
        if len(page) < _EVENTS_PER_READ:
            break
    return episodes


async def read_listed_room(journal: Journal, stream: str) -> list[Episode]:
    """Read one of many rooms. It has no events if it was deleted meanwhile, or if one is invalid, which is logged."""
    try:
        return await read_stream(journal, stream)
    except InvalidEventError as error:
        log.warning("%s; its room is left out", error)
        return []


async def read_rooms(journal: Journal, streams: Iterable[str]) -> AsyncIterator[list[Episode]]:
    """Yield the events of each of these rooms that can be read."""
    for stream in streams:
        episodes = await read_listed_room(journal, stream)
        if episodes:
            yield episodes


async def list_open_rooms(journal: PostgresJournal, person: str) -> dict[str, str]:
    """Return the project of each recent room that is open and that the person takes part in, by room ID."""
    rooms = dict[str, str]()
    async for episodes in read_rooms(journal, await journal.list_person_rooms(person, MAX_RECENT_ROOMS)):
        history = RoomHistory(episodes)
        proposal = history.get_config().proposal
        if history.status == "open" and person in proposal.participants:
            rooms[proposal.room] = proposal.project
    return rooms


async def build_context_recounts(rooms: Sequence[str], change_id: str, journal: Journal, clock: Clock) -> list[Draft]:
    """Build the submissions that tell those of these rooms that are open that their project's context changed.

    Args:
        rooms: The rooms' stream addresses, such as "room/4f2a".
        change_id: Identifies the change. It is the submissions' idempotency key.
    """
    histories = [RoomHistory(episodes) async for episodes in read_rooms(journal, rooms)]
    return [
        build_submission_draft(ContextChanged(), change_id, history, clock)
        for history in histories
        if history.status == "open"
    ]


@dataclass(frozen=True)
class RecountScheduler:
    """Requests a new round in the open rooms that a change to a profile affects, and has all checked for `conflicts`.

    Its methods are idempotent, and raise transient errors for the caller to retry.
    """

    journal: PostgresJournal
    clock: Clock
    twin: Callable[[str], TwinHandle]
    conflicts: ConflictNotifier

    @cached_property
    def _load_room(self) -> Batcher[str, RoomHistory]:
        """One verdict books all of its people, who mostly share their other rooms too."""

        async def load(room: str) -> RoomHistory:
            return RoomHistory(await read_listed_room(self.journal, room))

        return share_calls(load)

    async def handle_events(self, learned: Sequence[Episode]) -> None:
        """Review the rooms that these new events of one twin or room may affect."""
        relevant = [each.event for each in learned if may_affect_rooms(each.event)]
        if not relevant:
            return
        stream = learned[-1].stream
        if stream.startswith("room/"):
            history = RoomHistory(await read_stream(self.journal, stream))
            with bind_cause(build_room_cause(history.get_config())):
                await self.conflicts.follow_room(history, learned)
            return
        origins = {_find_origin(event) for event in relevant}
        informed = origins.pop() if len(origins) == 1 else None
        with bind_cause(Cause(parse_owner(stream), Priority.ROOM)):
            await self.review(parse_owner(stream), learned[-1].id.hex, informed)

    async def review(self, person: str, change_id: str, informed: str | None = None) -> None:
        """Review a person's rooms after a change, whose ID is the idempotency key.

        Args:
            informed: The address of the room that caused the change, and so knows of it.
        """
        for room in await self.journal.list_person_rooms(person, MAX_RECENT_ROOMS):
            if room == informed:
                continue
            history = await self._load_room(room)
            if history.last is None:
                continue
            await self.conflicts.check(history, [person])
            try:
                with limit_llm_time(CHECK_S):
                    if history.status == "open" and await self._is_affected(history, person):
                        await self._request_recount(history, person, change_id)
            except VoteError as error:
                if error.retryable:
                    raise
                log.warning("cannot determine whether a room needs a recount", extra={"room": room}, exc_info=error)

    async def follow_imports(self, is_importing: Callable[[str], Awaitable[bool]]) -> None:
        """Recount the open rooms that were counted while text was waiting which has now been read. Safe to repeat.

        Args:
            is_importing: Takes a person's ID and returns whether any of their text still waits.
        """
        for position in await self.journal.list_positions_awaiting_import():
            event = position.event
            person = event.position.person if isinstance(event, BallotCast) else event.proposed.person
            if not await is_importing(person):
                history = await self._load_room(position.stream)
                if not history.has_new_submissions:
                    await self._request_recount(history, person, position.id.hex)

    async def _request_recount(self, history: RoomHistory, person: str, key: str) -> None:
        drafts = build_submission_drafts(history, ProfileChanged(person=person), key, self.clock)
        with suppress(ClosingConflict):  # that closing is checked for conflicts
            await self.journal.append(drafts, new_transaction())

    async def _is_affected(self, history: RoomHistory, person: str) -> bool:
        """Whether the twin would now tell the room something else than it last did, or missed the last count."""
        if ("positions", person) in history.current.absences:
            return True
        record = next((each for each in reversed(history.rounds) if each.list_answers(person)), None)
        if record is None:
            return False
        twin = self.twin(person)
        taken_back = await load_taken_back(history, lambda _: twin.resolve_permissions, [person])
        if taken_back.needs_fresh_debate:
            return True
        if record.moves and affects_terms(history, record, await twin.call(Twin.profile)):
            return True
        if person in record.positions:
            position = await twin.call(Twin.preview_position, history.build_proposal(record))
            if needs_recount(history, record, position):
                return True
        if person not in record.candidates:
            return False
        proposed = await twin.call(Twin.preview_candidates, history.get_config(record).proposal)
        return proposed.candidates != record.candidates[person].candidates


def may_affect_rooms(event: Event) -> bool:
    """Return whether an event calls for a check of rooms. A vote in one room does not cause a recount in others."""
    match event:
        case ChoiceMade(decision=decision):
            return not decision.subject.startswith("room/")
        case ValueStated() | ValueRejected() | ResultReached() | Submitted():
            return True
        case Retracted(room=room):
            return room is None
        case _:
            return isinstance(event, _AFFECTS_ROOMS)


def _find_origin(event: Event) -> str | None:
    """Return the address of the room that made a booking, or that asked the question which an event answers."""
    if isinstance(event, TimeBooked):
        return room_address(event.booking.room)
    if isinstance(event, ChoiceMade) and event.decision.answer:
        return room_address(event.decision.answer.room)
    return None
