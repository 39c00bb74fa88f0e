"""The one way into rooms: open one, submit something to it, or view it.

The API, the library and simulations share it. It only stores input; `negotiation.room.Room` then counts.
"""

import logging
import sys
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import partial

from negotiation.admission import build_follow_up, build_input_events, build_withdrawal, find_original
from negotiation.commands import AnswerQuestion, Command, TakeSeat, VoteInput, read_command
from negotiation.debate.commands import Object
from negotiation.debate.lessons import check_prediction
from negotiation.plan.challenges import build_challenge
from negotiation.poll.lessons import find_lesson
from negotiation.room_state.inputs import RoomInput
from negotiation.room_state.journal import build_guest_seats, build_opening
from negotiation.room_state.reader import Reader
from negotiation.room_state.seats import SEATING_EVENTS, build_seat_events
from negotiation.room_state.state import RoomHistory
from negotiation.view import RoomView
from parley.errors import ClosingConflict, InvalidEventError, PlanConflict, RequestError
from parley.events.project import MemberLeft
from parley.events.room import ActionRecorded, RoomOpened, Submitted
from parley.identity import new_transaction, room_address
from parley.journal import NewEvent, StoredEvent
from parley.ports import Clock, Learner, LockingJournal
from parley.posts import build_question_events
from parley.records import Fence
from parley.rooms.config import RoomConfig
from parley.rooms.debate import Withdrawal
from parley.rooms.submissions import Agreed, GuessAnswered, Left, Objected, PlanSubmitted, Removed, Submission

log = logging.getLogger(__name__)

type Commit = Callable[[Sequence[NewEvent]], Awaitable[list[StoredEvent]]]
"""Appends events in a transaction of the caller's, which holds other writes too. It may be called again."""


@dataclass(frozen=True)
class SubmissionReceipt:
    """What became of a command.

    Attributes:
        submission: What the room read it as. For `TakeSeat`, that is the vote or agreement, if the room has it.
        id: The ID of its event, which a retry gets again. None if it had no effect.
        at: The time of that event.
    """

    submission: Submission | None = None
    id: str | None = None
    at: datetime | None = None


async def _start_nothing(room: str) -> None:
    pass


class Rooms:
    """All rooms of one journal. Its callers check who may do what, and it checks what a room accepts.

    Args:
        start: Takes the ID of a room with new input, and has it counted. By default, the caller runs the `Room`.
        learner: Lets twins learn from their people's input, in the transaction that stores it.
    """

    def __init__(
        self,
        journal: LockingJournal,
        clock: Clock,
        *,
        start: Callable[[str], Awaitable[object]] = _start_nothing,
        learner: Learner | None = None,
    ) -> None:
        self._journal = journal
        self._clock = clock
        self._start = start
        self._learner = learner

    async def open(
        self,
        config: RoomConfig,
        *,
        guests: Mapping[str, str] | None = None,
        plan: PlanSubmitted | None = None,
        commit: Commit | None = None,
    ) -> RoomConfig:
        """Store and start a room, and return its configuration. Of several with one ID, the first holds.

        Args:
            guests: For each participant who is no member, the ID of the link that gives them access.
            plan: The planner's first text, which a room that `is_plan` needs.
            commit: Stores the room together with the caller's own writes.
        """
        events = [build_opening(config), *build_guest_seats(config, guests or {}), *build_question_events(config)]
        if plan:
            events.append(events[0].replace(key="submission:plan", event=Submitted(submission=plan)))
        stored = await (commit or self._append)(events)
        await self._start(config.question.room)
        return stored[0].narrow(RoomOpened).event.config

    async def challenge(self, config: RoomConfig, objection: Object) -> None:
        """Open the room that challenges a decision, unless it is open, and object to its proposal. Safe to retry.

        Raises:
            RequestError: The decision can no longer be challenged, or the room does not take the objection (409, 422).
        """

        async def open_room() -> None:
            await self._append(build_challenge(config, await self._journal.read_ledger(config.question.project)))

        await _retry_after_closing(open_room)
        await self.submit(config.question.room, objection)

    async def submit(
        self, room: str, command: Command | TakeSeat | ActionRecorded, *, key: str | None = None
    ) -> SubmissionReceipt:
        """Store a command with what twins learn from it, and start the room with the ID `room`. Safe to retry.

        Args:
            command: One from `negotiation.commands`, or a finished submission.
            key: The idempotency key of the server's own input, which has no limit. Without one, a command that
                repeats its person's last is taken for a retry.

        Raises:
            ApprovalNeeded: The organiser has to approve the seat.
            RequestError: The room is missing (404), it does not take the command in its present state (409), or the
                command does not fit its options (422).
        """
        if isinstance(command, ActionRecorded):
            return await self._follow_up(room, command)
        if isinstance(command, TakeSeat):
            return await _retry_after_closing(partial(self._seat, room, command))
        return await _retry_after_closing(partial(self._admit, room, command, key))

    async def submit_to_all(
        self, rooms: Sequence[str], submission: Submission, commit: Commit | None = None
    ) -> list[StoredEvent]:
        """Submit the same news to several rooms in one transaction, and return what `commit` has stored."""
        key = new_transaction()

        async def attempt() -> list[StoredEvent]:
            events: list[NewEvent] = []
            for room in rooms:
                if found := await self._read_if_valid(room):
                    events += build_input_events(RoomHistory(found), submission, self._clock, key=key)
            return await (commit or self._append)(events)

        stored = await _retry_after_closing(attempt)
        changed = {event.stream for event in stored}
        for room in rooms:
            if room_address(room) in changed:
                await self._start(room)
        return stored

    async def withdraw(self, withdrawals: Mapping[str, Withdrawal], cause: NewEvent, fence: Fence | None) -> None:
        """Take a twin's words out of rooms, given by ID, in one transaction with the twin's own event, the `cause`.

        Raises:
            Fenced: The twin has lost its lease, for example to an erasure. Nothing is stored.
        """
        rooms = [room for room in withdrawals if await self._journal.head(room_address(room))]  # Some may be deleted.
        events = [build_withdrawal(room, withdrawals[room], cause.key, cause.occurred_at) for room in rooms]
        await self._journal.append([cause, *events], new_transaction(), fence=fence)
        for room in rooms:
            await self._start(room)

    async def view(self, room: str, reader: Reader | None = None, *, with_past: bool = False) -> RoomView:
        """Return a room as a reader may see it. It calls no twin. Raises RequestError (404).

        Args:
            reader: By default, a member of its project who does not take part.
            with_past: Also load superseded counts in full, to show the room as it was.
        """
        return RoomView(await self._read(room, with_past=with_past), reader)

    async def find(self, room: str, reader: Reader | None = None, *, with_past: bool = False) -> RoomView | None:
        """Return a room as `view` does, or None if it is missing or has an invalid event."""
        events = await self._read_if_valid(room, with_past=with_past)
        return RoomView(events, reader) if events else None

    async def _admit(self, room: str, command: Command, key: str | None) -> SubmissionReceipt:
        """Read a command against the room as it is now, and store it. Raises ClosingConflict if that closes first."""
        history = RoomHistory(await self._read(room))
        if isinstance(command, AnswerQuestion) and history.find_question(command.question) is None:
            history = RoomHistory(await self._read(room, with_past=True))  # A superseded count may have asked it.

        given = read_command(history, command)
        if given is None:
            return SubmissionReceipt()

        submission = given.submission
        posted = self._build_posted_reason(history, given)
        original = None if key or posted else find_original(history, submission)
        if original:
            return _write_receipt(original, submission)

        events = build_input_events(history, submission, self._clock, key=key)
        if not events:
            return SubmissionReceipt(submission)

        learned = await self._learn(history, given)
        released = await self._release(history, submission, events[-1])
        ordered = [*events, *posted, *learned, *released]  # So a vote overrules no limit that its own reason states.
        await self._append(ordered)
        await self._start(room)
        return _write_receipt(events[-1], submission)

    async def _seat(self, room: str, command: TakeSeat) -> SubmissionReceipt:
        """Seat a person and store their vote or agreement in one transaction.

        If voting has ended, they get their seat, and only their twin learns the vote. A refused agreement stores
        nothing, so that they can read what leads now.
        """
        events = await self._read(room)
        history = RoomHistory(events)
        given = command.read_vote(history, events)
        receipt = SubmissionReceipt()
        related: list[NewEvent] = []

        if given:
            posted = self._build_posted_reason(history, given)
            if not posted and (original := command.find_cast(history, given)):
                return _write_receipt(original, given.submission)
            try:
                related += build_input_events(history, given.submission, self._clock)
                receipt = _write_receipt(related[-1], given.submission)
            except RequestError:
                if isinstance(given.submission, Agreed):
                    raise
            related += posted
            related += await self._learn(history, given)

        def decide(latest: Sequence[StoredEvent]) -> list[NewEvent]:
            return [*build_seat_events(history, latest, command.join, command.approval, self._clock), *related]

        await self._journal.append_locked(room_address(room), SEATING_EVENTS, decide, new_transaction())
        await self._start(room)
        return receipt

    async def _follow_up(self, room: str, event: ActionRecorded) -> SubmissionReceipt:
        """Store what has become of a room's decision. Nothing is counted again."""
        new = build_follow_up(await self._read(room), event, self._clock)
        [stored] = await self._append([new])
        return _write_receipt(stored)

    def _build_posted_reason(self, history: RoomHistory, given: RoomInput) -> list[NewEvent]:
        """Build the events that post a vote's reason as a comment, if its person asked for that."""
        return build_input_events(history, given.comment, self._clock) if given.comment else []

    async def _release(self, history: RoomHistory, submission: Submission, event: NewEvent) -> list[NewEvent]:
        """Build the events that free somebody who gives up their seat in a closed room from what that has adopted."""
        if not (isinstance(submission, Left | Removed) and history.status == "closed"):
            return []
        question = history.get_config().question
        ledger = await self._journal.read_ledger(question.project)
        departure = MemberLeft(member=submission.person, room=question.room)
        return ledger.build_events(departure, f"left:{event.id}", self._clock.now())

    async def _learn(self, history: RoomHistory, given: RoomInput) -> list[NewEvent]:
        """Build the events from which twins learn of this input. No twin and no LLM is called."""
        if isinstance(given.submission, Agreed | Objected | GuessAnswered):
            lesson = check_prediction(history, given.submission)
        else:
            lesson = find_lesson(history, given.submission, given.why if isinstance(given, VoteInput) else "")
        return await self._learner.build_events(lesson) if self._learner and lesson else []

    async def _append(self, events: Sequence[NewEvent]) -> list[StoredEvent]:
        return await self._journal.append(events, new_transaction())

    async def _read(self, room: str, *, with_past: bool = False) -> list[StoredEvent]:
        """Return a room's events, or raise RequestError (404). Superseded counts are complete only `with_past`."""
        address = room_address(room)
        if with_past:
            events = await self._journal.read(address, limit=sys.maxsize)
        else:
            events = await self._journal.read_room(address)
        if not events:
            raise RequestError(f"There is no room {room!r}.", 404, "Check its link or ID. It may have been deleted.")
        return events

    async def _read_if_valid(self, room: str, *, with_past: bool = False) -> list[StoredEvent]:
        """Return a room's events, or none if it is missing or invalid, so that one room cannot stop work on many."""
        try:
            return await self._read(room, with_past=with_past)
        except InvalidEventError as error:
            log.warning("%s; its room is left out", error)
            return []
        except RequestError:
            return []


async def _retry_after_closing[T](attempt: Callable[[], Awaitable[T]]) -> T:
    """Repeat an attempt until no room has closed, and no plan has changed, between its reading and its writing.

    What an open room has admitted, a closed one may refuse, so each attempt reads the room again.
    """
    while True:
        with suppress(ClosingConflict, PlanConflict):
            return await attempt()


def _write_receipt(event: NewEvent, submission: Submission | None = None) -> SubmissionReceipt:
    return SubmissionReceipt(submission, str(event.id), event.occurred_at)
