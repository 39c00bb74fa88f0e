"""`Rooms`: the only way to open a room (one group decision), to send it input, or to read it.

The API (`serving/api/`), the library and simulations all call it. It validates input and appends it to the *journal*,
the event log, and calls no twin and no LLM. `Room.run` in `negotiation/room.py` then does the slow work: it holds the
debate or poll, and counts the result. Read that file next.

The injected `start` connects the two. On a server it is `start_room` in `serving/workers/hosts.py`, which has
`RoomHost.run_room` in `negotiation/room_actor.py` call `Room.run` in the background. The library has no `start`, and
runs the room itself, in `scenarios/library/host.py`.

A debate's mediator gets `PROPOSE_PROMPT` in `negotiation/debate/prompts.py`: see `negotiation/debate/mediator.py`.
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
"""Appends the given events in a transaction that also holds the caller's own writes. A retry may call it again."""


@dataclass(frozen=True)
class SubmissionReceipt:
    """The result of `Rooms.submit`: what was stored for a command, such as a vote or a comment.

    Attributes:
        submission: The validated input that the command was turned into. For `TakeSeat`, it is the vote or agreement
            that came with it, if the room accepted one.
        id: The ID of the stored event. A retry gets the same ID. None if no event was needed.
        at: The time of that event.
    """

    submission: Submission | None = None
    id: str | None = None
    at: datetime | None = None


async def _start_nothing(room: str) -> None:
    """Do nothing. This is the default `start` of `Rooms`, for callers that leave running the room to other code."""


class Rooms:
    """Opens rooms (group decisions), stores people's input to them, and reads their state.

    It checks whether a room accepts an input in its current state. Checking who may send it is the caller's job.

    Args:
        journal: The event log that holds the rooms.
        start: Called with a room's ID after new input is stored, to have `Room.run` process it. A server passes
            `start_room` from `serving/workers/hosts.py`. By default, nothing is started.
        learner: Builds the events from which twins learn of their people's votes and answers. They are stored in the
            same transaction as that input. See `ChoiceLearner` in `actors/advising/learning.py`.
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
        """Store a new room, start its debate or poll, and return the stored configuration.

        If a room with this ID exists, its original configuration is kept and returned, so a retry is safe.

        Args:
            guests: For each participant who is not a member of the project, the ID of their invitation link.
            plan: The first proposal, if a planner (an outside program) writes it instead of the mediator. It is
                required if `config.is_plan`.
            commit: Stores the room's events in one transaction with the caller's own writes.
        """
        events = [build_opening(config), *build_guest_seats(config, guests or {}), *build_question_events(config)]
        if plan:
            events.append(events[0].replace(key="submission:plan", event=Submitted(submission=plan)))
        stored = await (commit or self._append)(events)
        await self._start(config.question.room)
        return stored[0].narrow(RoomOpened).event.config

    async def challenge(self, config: RoomConfig, objection: Object) -> None:
        """Contest an adopted decision, for a member who did not answer in person when it was made. Safe to retry.

        This opens a new room, whose first proposal is to keep the decision, and submits the member's `objection` to
        that proposal. If the room already exists, only the objection is added.

        Raises:
            RequestError: The decision can no longer be challenged, or the room refuses the objection (409, 422).
        """

        async def open_room() -> None:
            await self._append(build_challenge(config, await self._journal.read_ledger(config.question.project)))

        await _retry_after_closing(open_room)
        await self.submit(config.question.room, objection)

    async def submit(
        self, room: str, command: Command | TakeSeat | ActionRecorded, *, key: str | None = None
    ) -> SubmissionReceipt:
        """Validate and store one input to a room, such as a vote or a comment, and have the room process it.

        It returns without waiting for the new result, and is safe to retry.

        Args:
            room: The room's ID.
            command: A command from `negotiation/commands.py` or `negotiation/debate/commands.py`, or a ready
                `Submission`. An `ActionRecorded` only notes what was done about the decision.
            key: An idempotency key, for input that the server generates. Such input is exempt from the limit on
                submissions per person. Without a key, a command equal to its person's last one counts as a retry.

        Raises:
            ApprovalNeeded: The person can join only after the organiser approves.
            RequestError: The room is missing (404), it does not accept the command in its current state (409), or the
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
        """Store one submission, such as "the project's context has changed", in several rooms in one transaction.

        Missing and unreadable rooms are skipped, and each room that got an event is started.

        Args:
            commit: Stores the events in one transaction with the caller's own writes.

        Returns:
            The stored events, as `commit` returns them.
        """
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
        """Hide in several rooms what a twin said there from information that its person has since taken back.

        Args:
            withdrawals: What to hide, by room ID. Deleted rooms are skipped.
            cause: The event that records the withdrawal in the twin's own stream. It is stored in the same transaction,
                so the twin and the rooms cannot disagree after a crash.
            fence: Proof that the calling process still holds the twin's lease, its sole right to write.

        Raises:
            Fenced: The twin has lost its lease, for example because its person is being erased. Nothing is stored.
        """
        rooms = [room for room in withdrawals if await self._journal.head(room_address(room))]  # Some may be deleted.
        events = [build_withdrawal(room, withdrawals[room], cause.key, cause.occurred_at) for room in rooms]
        await self._journal.append([cause, *events], new_transaction(), fence=fence)
        for room in rooms:
            await self._start(room)

    async def view(self, room: str, reader: Reader | None = None, *, with_past: bool = False) -> RoomView:
        """Return a room's current state, limited to what `reader` may see. It only reads stored events.

        Args:
            reader: Who is looking. By default, a member of the project who does not take part in the room.
            with_past: Also load the details of earlier results that later ones have replaced.

        Raises:
            RequestError: There is no such room (404).
        """
        return RoomView(await self._read(room, with_past=with_past), reader)

    async def find(self, room: str, reader: Reader | None = None, *, with_past: bool = False) -> RoomView | None:
        """Return a room's state as `view` does, or None if the room is missing or has an invalid event."""
        events = await self._read_if_valid(room, with_past=with_past)
        return RoomView(events, reader) if events else None

    async def _admit(self, room: str, command: Command, key: str | None) -> SubmissionReceipt:
        """Make one attempt to validate a command against the room's current state, store it, and start the room.

        A retry of the person's last command stores nothing, and gets the original receipt.

        Raises:
            ClosingConflict: The room closed between the read and the write, so the caller must try again.
        """
        history = RoomHistory(await self._read(room))
        if isinstance(command, AnswerQuestion) and history.find_question(command.question) is None:
            history = RoomHistory(await self._read(room, with_past=True))  # An earlier result may have asked it.

        given = read_command(history, command)
        if given is None:
            return SubmissionReceipt()

        submission = given.submission
        posted = self._build_posted_reason(history, given)
        original = None if key or posted else find_original(history, submission)
        if original:
            return _build_receipt(original, submission)

        events = build_input_events(history, submission, self._clock, key=key)
        if not events:
            return SubmissionReceipt(submission)

        learned = await self._learn(history, given)
        released = await self._build_departure_events(history, submission, events[-1])
        # The twin learns the vote after its posted reason. The order keeps it from overruling a limit stated there.
        ordered = [*events, *posted, *learned, *released]
        await self._append(ordered)
        await self._start(room)
        return _build_receipt(events[-1], submission)

    async def _seat(self, room: str, command: TakeSeat) -> SubmissionReceipt:
        """Add a person to a room's participants, and store any vote or agreement of theirs in the same transaction.

        If the room refuses the vote, as when voting has ended, they still join, and only their twin learns of the vote.
        If it refuses the agreement, the error is raised and nothing is stored, so that they can first read the current
        proposal.
        """
        events = await self._read(room)
        history = RoomHistory(events)
        given = command.read_vote(history, events)
        receipt = SubmissionReceipt()
        related: list[NewEvent] = []

        if given:
            posted = self._build_posted_reason(history, given)
            if not posted and (original := command.find_cast(history, given)):
                return _build_receipt(original, given.submission)
            try:
                related += build_input_events(history, given.submission, self._clock)
                receipt = _build_receipt(related[-1], given.submission)
            except RequestError:
                if isinstance(given.submission, Agreed):
                    raise
            related += posted
            related += await self._learn(history, given)

        def decide(latest: Sequence[StoredEvent]) -> list[NewEvent]:
            """Return the events to append, given who has joined by now. It runs under the room's lock."""
            return [*build_seat_events(history, latest, command.join, command.approval, self._clock), *related]

        await self._journal.append_locked(room_address(room), SEATING_EVENTS, decide, new_transaction())
        await self._start(room)
        return receipt

    async def _follow_up(self, room: str, event: ActionRecorded) -> SubmissionReceipt:
        """Store a note on what was done about a closed room's decision. Nothing is counted again."""
        new = build_follow_up(await self._read(room), event, self._clock)
        [stored] = await self._append([new])
        return _build_receipt(stored)

    def _build_posted_reason(self, history: RoomHistory, given: RoomInput) -> list[NewEvent]:
        """Build the events that post the reason for a vote as a comment. Empty unless the voter asked for that."""
        return build_input_events(history, given.comment, self._clock) if given.comment else []

    async def _build_departure_events(
        self, history: RoomHistory, submission: Submission, event: NewEvent
    ) -> list[NewEvent]:
        """Build the events that free a person who leaves a closed room from the meetings and tasks that it adopted.

        Empty unless `submission` says that somebody left or was removed, and the room is closed. `event` is the event
        of that submission.
        """
        if not (isinstance(submission, Left | Removed) and history.status == "closed"):
            return []
        question = history.get_config().question
        ledger = await self._journal.read_ledger(question.project)
        departure = MemberLeft(member=submission.person, room=question.room)
        return ledger.build_events(departure, f"left:{event.id}", self._clock.now())

    async def _learn(self, history: RoomHistory, given: RoomInput) -> list[NewEvent]:
        """Build the events that teach a person's twin about their vote, agreement, objection or answer.

        Empty if there is no `learner`, or nothing to learn. No twin and no LLM is called.
        """
        if isinstance(given.submission, Agreed | Objected | GuessAnswered):
            lesson = check_prediction(history, given.submission)
        else:
            lesson = find_lesson(history, given.submission, given.why if isinstance(given, VoteInput) else "")
        return await self._learner.build_events(lesson) if self._learner and lesson else []

    async def _append(self, events: Sequence[NewEvent]) -> list[StoredEvent]:
        """Append events to the journal in a new transaction, and return them as stored."""
        return await self._journal.append(events, new_transaction())

    async def _read(self, room: str, *, with_past: bool = False) -> list[StoredEvent]:
        """Return a room's events, oldest first, or raise RequestError (404) if there is no such room.

        Results that later ones have replaced come with all their details only if `with_past` is set.
        """
        address = room_address(room)
        if with_past:
            events = await self._journal.read(address, limit=sys.maxsize)
        else:
            events = await self._journal.read_room(address)
        if not events:
            raise RequestError(f"There is no room {room!r}.", 404, "Check its link or ID. It may have been deleted.")
        return events

    async def _read_if_valid(self, room: str, *, with_past: bool = False) -> list[StoredEvent]:
        """Return a room's events, or an empty list if the room is missing or one of its events cannot be parsed.

        It is for work on many rooms, which one broken room must not stop.
        """
        try:
            return await self._read(room, with_past=with_past)
        except InvalidEventError as error:
            log.warning("%s; its room is left out", error)
            return []
        except RequestError:
            return []


async def _retry_after_closing[T](attempt: Callable[[], Awaitable[T]]) -> T:
    """Call `attempt` again and again until its write does not collide with a room's closing or a change of the plan.

    This is optimistic concurrency: the journal refuses the write if the room closed, or the project's decisions
    changed, after `attempt` read them. So `attempt` must read them anew each time, since a closed room may refuse what
    an open one accepted.
    """
    while True:
        with suppress(ClosingConflict, PlanConflict):
            return await attempt()


def _build_receipt(event: NewEvent, submission: Submission | None = None) -> SubmissionReceipt:
    """Build the result of `Rooms.submit` from the event that stores a submission."""
    return SubmissionReceipt(submission, str(event.id), event.occurred_at)
