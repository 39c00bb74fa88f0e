"""Follows what twins learn: open rooms are recounted, and conflicts are reported to their people."""

import logging
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property

from actors.directory import TwinHandle
from actors.twin import Twin
from memory.journal.events import PostgresJournal
from negotiation.journal import build_submission_events
from negotiation.state import RoomHistory
from negotiation.turns import list_heard
from parley.ballots import Ballot, Rating
from parley.batching import Batcher, share_calls
from parley.context_checks import fill_shortlists
from parley.errors import ClosingConflict, VoteError
from parley.events.base import Event
from parley.events.imports import AppointmentImported, CalendarCovered
from parley.events.room import ResultReached, Submitted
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
from parley.journal import StoredEvent
from parley.llm.cause import Cause, Priority, bind_cause
from parley.llm.deadline import limit_llm_time
from parley.ports import Clock
from parley.rooms.submissions import Joined, Left, ProfileChanged, Removed
from serving.projection.conflicts import CHECK_S, ConflictNotifier
from serving.room_index import read_listed_room

log = logging.getLogger(__name__)

_MIN_SCORE_CHANGE = 0.25  # points of 5. An LLM does not repeat its scores exactly.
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


@dataclass(frozen=True)
class RecountScheduler:
    """Requests a new round in the open rooms that a change to a profile affects, and has it checked for `conflicts`.

    Its methods are idempotent, and raise transient errors for the caller to retry.
    """

    journal: PostgresJournal
    clock: Clock
    twin: Callable[[str], TwinHandle]
    conflicts: ConflictNotifier

    @cached_property
    def _load_room(self) -> Batcher[str, RoomHistory]:
        """One result books all of its people, who mostly share their other rooms too."""

        async def load(room: str) -> RoomHistory:
            return RoomHistory(await read_listed_room(self.journal, room))

        return share_calls(load)

    async def handle_events(self, learned: Sequence[StoredEvent]) -> None:
        """Review the rooms that these new events of one twin or room may affect."""
        relevant = [each.event for each in learned if may_affect_rooms(each.event)]
        if not relevant:
            return
        stream = learned[-1].stream
        if stream.startswith("room/"):
            await self.conflicts.follow_room(learned)
            return
        origins = {_find_origin(event) for event in relevant}
        informed = origins.pop() if len(origins) == 1 else None
        person = parse_owner(stream)
        with bind_cause(Cause(person, Priority.ROOM)):
            for room in await self.journal.find_rooms("open_rooms", projects=[], person=person):
                if room != informed:
                    await self._review(room, person, learned[-1])
            await self.conflicts.follow_twin(person, relevant, informed)

    async def _review(self, room: str, person: str, change: StoredEvent) -> None:
        history = await self._load_room(room)
        try:
            with limit_llm_time(CHECK_S):
                if history.status == "open" and await self._is_affected(history, person, change.recorded_at):
                    await self._request_recount(history, person, change.id.hex)
        except VoteError as error:
            if error.retryable:
                raise
            log.warning("cannot determine whether a room needs a recount", extra={"room": room}, exc_info=error)

    async def follow_imports(self, is_importing: Callable[[str], Awaitable[bool]]) -> None:
        """Recount the open rooms that were counted while text was waiting which has now been read. Safe to repeat.

        Args:
            is_importing: Takes a person's ID and returns whether any of their text still waits.
        """
        for cast in await self.journal.list_ballots_awaiting_import():
            person = cast.event.ballot.person
            if not await is_importing(person):
                await self._request_recount(await self._load_room(cast.stream), person, cast.id.hex)

    async def _request_recount(self, history: RoomHistory, person: str, key: str) -> None:
        events = build_submission_events(history, ProfileChanged(person=person), key, self.clock)
        with suppress(ClosingConflict):  # that closing is checked for conflicts
            await self.journal.append(events, new_transaction())

    async def _is_affected(self, history: RoomHistory, person: str, at: datetime) -> bool:
        """Whether the twin missed the last count, or would now tell the room something else than it last did."""
        record, twin = history.current, self.twin(person)
        if person not in record.ballots:
            # Its first ballot may be on its way, without the change. A room that then closes is checked for conflicts.
            config = history.get_config()
            is_racing = at > config.proposal.asked_at and not history.completed_rounds
            return person in record.absences or (is_racing and config.wait_for_people)
        heard = history.debate.select_for_ballot(person, list_heard(history))
        ballot = await twin.call(Twin.preview_ballot, history.build_proposal(record).replace(messages=heard))
        if has_changed(record.ballots[person], ballot):
            return True
        asked = fill_shortlists(history.get_config(record).proposal)
        if not any(issue.subject_kind == "time" for issue in asked.open_issues):
            return False
        return await twin.call(Twin.propose_days, asked) != record.days.get(person, {})


def has_changed(before: Ballot, now: Ballot) -> bool:
    """Return whether the ballot that a twin would cast `now` differs enough from the one that a room has."""
    if _list_limits(before) != _list_limits(now):
        return True
    if before.mediated and now.mediated and _has_moved(before.mediated, now.mediated):
        return True
    old, new = before.index_ratings(), now.index_ratings()
    return any(_has_moved(old[key], new[key]) for key in old.keys() & new.keys())


def _list_limits(ballot: Ballot) -> list[object]:
    objections = {(each.candidate, each.evidence_id) for each in ballot.objections}
    clashes = {(each.parts, each.constraints, each.is_certain) for each in ballot.clashes}
    return [
        ballot.hours,
        ballot.max_tasks,
        ballot.working_hours,
        ballot.sum_limits,
        ballot.has_unread,
        objections,
        clashes,
    ]


def _has_moved(old: Rating, new: Rating) -> bool:
    if old.obstacles != new.obstacles or (not old.struck and old.violations != new.violations):
        return True
    if old.is_opinion and new.is_opinion:
        return abs(old.score - new.score) >= _MIN_SCORE_CHANGE or old.basis != new.basis
    return old.is_opinion != new.is_opinion


def may_affect_rooms(event: Event) -> bool:
    """Return whether an event calls for a check of rooms. A vote in one room does not cause a recount in others."""
    match event:
        case ChoiceMade(decision=decision):
            return not decision.subject.startswith("room/")
        case Retracted() | ValueStated() | ValueRejected():
            return True
        case ResultReached() | Submitted(submission=Joined() | Left() | Removed()):
            return True
        case _:
            return isinstance(event, _AFFECTS_ROOMS)


def _find_origin(event: Event) -> str | None:
    """Return the address of the room that made a booking, or that asked the question which an event answers."""
    if isinstance(event, TimeBooked):
        return room_address(event.booking.room)
    if isinstance(event, ChoiceMade) and event.decision.answer:
        return room_address(event.decision.answer.room)
    return None
