"""A room's journal stream: fenced writes, replay, its alarm, and the events for submissions."""

import asyncio
import logging
import sys
from collections.abc import Callable, Collection, Coroutine, Mapping, Sequence
from copy import replace
from datetime import datetime
from typing import Any

from negotiation.room_state.comments import build_copy_events
from negotiation.room_state.lifecycle import admit_submission
from negotiation.room_state.state import RoomHistory, apply_event
from parley.clock import backdate, next_timestamp
from parley.errors import Fenced, ServerError, SyncError
from parley.events.room import RoomEvent, RoomOpened, RoundStarted, Submitted
from parley.identity import derive_id, new_transaction, room_address
from parley.journal import NewEvent, StoredEvent, select
from parley.ledger import Ledger
from parley.ports import Clock, Journal, Leases
from parley.records import Fence
from parley.rooms.config import RoomConfig
from parley.rooms.debate import Withdrawal
from parley.rooms.submissions import Joined, Left, Submission
from parley.system.processes import ServerFailed

log = logging.getLogger(__name__)

HEARTBEAT_INTERVAL_S = 5.0
POLL_INTERVAL_S = 1.0


class RoundSuperseded(Exception):
    """A new submission arrived, so the current round is abandoned for a new one."""


class RoomSuspended(Exception):
    """The room is a draft, so it has no result. It has released its lease, and its confirmation resumes it."""


def is_transient(error: Exception) -> bool:
    """Return whether an error is an outage or a lost lease, which does not count against the room."""
    return isinstance(error, (Fenced, ServerFailed)) or (isinstance(error, ServerError) and error.retryable)


def build_opening(config: RoomConfig) -> NewEvent:
    """Build a room's first event. Its key is fixed, so both the API and the room may append it."""
    question = config.question
    event = RoomOpened(config=config)
    return NewEvent(stream=room_address(question.room), key=event.kind, occurred_at=question.asked_at, event=event)


def build_guest_seats(config: RoomConfig, guests: Mapping[str, str]) -> list[NewEvent]:
    """Build the events that give guests access to a room that opens with them. `guests` has their links' IDs."""
    question = config.question
    events: list[NewEvent] = []
    for person in sorted(guests.keys() & question.participants):
        join = Joined(person=person, name=config.names[person], link=guests[person])
        key = f"submission:{derive_id('guest', question.room, person).hex}"
        seat = Submitted(submission=join, checked_version=1)
        events.append(NewEvent(stream=room_address(question.room), key=key, occurred_at=question.asked_at, event=seat))
    return events


def build_submission_events(history: RoomHistory, submission: Submission, name: str, clock: Clock) -> list[NewEvent]:
    """Build the events to append together for a submission, its own last. There are none if it has no effect.

    The journal refuses them with `ClosingConflict` if the room has closed since `history` was read.

    Args:
        name: The submission's idempotency key.

    Raises:
        RequestError: The room does not accept the submission in its present state (409).
    """
    admitted = admit_submission(history, submission)

    events: list[NewEvent] = []
    if isinstance(submission, Left) and (history.conversation.contributions or not history.is_up_to_date):
        withdrawal = Withdrawal(person=submission.person, by_twin=True)
        events.append(build_submission_event(withdrawal, f"{name}:withdrawal", history, clock))

    for step in admitted:
        key = name if step is submission else f"{name}:{step.kind}"
        submitted = build_submission_event(step, key, history, clock)
        events += [*build_copy_events(history, step, backdate(submitted.occurred_at)), submitted]
    return events


def build_submission_event(submission: Submission, name: str, history: RoomHistory, clock: Clock) -> NewEvent:
    """Build the event of a submission that has been admitted, with `name` as its idempotency key."""
    assert history.last is not None
    return NewEvent(
        stream=history.last.stream,
        key=f"submission:{name}",
        occurred_at=next_timestamp(clock, history.last.occurred_at),
        event=Submitted(submission=submission, checked_version=history.version),
    )


async def find_opening(journal: Journal, stream: str) -> StoredEvent[RoomOpened] | None:
    """Return the event that opened the room at this address, or None if there is no such room."""
    return next(iter(select(await journal.read(stream, limit=1), RoomOpened)), None)


class RoomJournal:
    """One room's stream, written under its lease. `history` is its state after the events read so far."""

    def __init__(self, room: str, journal: Journal, leases: Leases, clock: Clock, owner: str) -> None:
        self._address = room_address(room)
        self._journal = journal
        self._leases = leases
        self.clock = clock
        self._owner = owner
        self._fence: Fence | None = None
        self._position = 0
        self.history = RoomHistory()
        self._write_lock = asyncio.Lock()
        self._answers: dict[int, RoomEvent] = {}  # those that wait for the next commit
        self._transaction = new_transaction()

    async def open(self) -> None:
        """Claim the lease, which fences any previous owner, and replay the stream."""
        epoch, self._position = await self._leases.claim(self._address, self._owner)
        self._fence = Fence(address=self._address, epoch=epoch)
        self._apply_new(await self._journal.read_room(self._address))

    async def catch_up(self) -> None:
        """Read the events appended since the last read, such as submissions from the API."""
        self._apply_new(await self._journal.read(self._address, after=self.history.version, limit=sys.maxsize))

    async def read_ledger(self) -> Ledger:
        """Read the plan of the room's project."""
        return await self._journal.read_ledger(self.history.get_config().question.project)

    def _apply_new(self, events: Sequence[StoredEvent]) -> None:
        """Apply to the history those events that it does not have yet."""
        for stored in events:
            if stored.version > self.history.version:  # or a concurrent call has read it
                apply_event(self.history, stored)

    async def close(self) -> None:
        """Save the position and release the lease, so that only a later submission or alarm activates the room."""
        if self._fence is not None:
            try:
                await self._leases.advance(self._fence, self._position, self.history.version)
                await self._leases.release(self._fence)
            except SyncError as cause:
                log.warning("the room could not be released: %s", cause, extra={"room": self._address})

    async def write(self, *events: RoomEvent, related: Sequence[NewEvent] = ()) -> None:
        """Append events in one transaction, together with `related` events of other streams.

        A key is the event's expected place in the stream, so repeating an unconfirmed append adds nothing.

        Raises:
            SyncError: The lease was lost (`Fenced`), or the journal stayed unavailable.
        """
        async with self._write_lock:
            await self._write(events, related)

    async def write_answer(self, event: RoomEvent) -> None:
        """Append a twin's answer to the room's stream. Simultaneous answers share a transaction (group commit)."""
        key = id(event)
        self._answers[key] = event
        try:
            await asyncio.sleep(0)
            async with self._write_lock:
                if key in self._answers:
                    batch = dict(self._answers)
                    await self._write(batch.values())
                    self._answers = {other: answer for other, answer in self._answers.items() if other not in batch}
        finally:
            self._answers.pop(key, None)

    async def _write(self, events: Collection[RoomEvent], related: Sequence[NewEvent] = ()) -> None:
        """Give events their keys and timestamps, and append them. The caller holds the write lock."""
        at = self.history.last.occurred_at if self.history.last else None
        new_events: list[NewEvent] = []
        for place, event in enumerate(events, self.history.version + 1):
            at = next_timestamp(self.clock, at)
            new_events.append(NewEvent(stream=self._address, key=f"{event.kind}:{place}", occurred_at=at, event=event))
        await self._append(new_events, [replace(new, occurred_at=at) for new in related])

    async def write_config(self, config: RoomConfig) -> None:
        """Append the room's configuration event if the stream is still empty."""
        if self.history.last is None:
            await self._append([build_opening(config)])

    async def begin_round(self) -> None:
        """Start a new round that includes all submissions so far."""
        await self.write(RoundStarted(number=self.history.current.number + 1, input_version=self.history.version))

    async def set_alarm(self, due: datetime, in_s: float | None = None) -> bool:
        """Have the room activated at `due`, and return whether that time has already come.

        With `in_s`, an alarm that has rung is set to ring again in so many seconds.
        """
        assert self._fence is not None
        if in_s is None:
            in_s = (due - self.clock.now()).total_seconds()
        else:
            await self.clear_alarm()
        alarm_s = await self._leases.alarm(self._fence, due.isoformat(), in_s)
        return min(in_s, alarm_s) <= 0  # the alarm runs down even if the clock is fixed

    async def clear_alarm(self) -> None:
        """Remove the room's alarm, so that only a submission activates it."""
        assert self._fence is not None
        await self._leases.clear_alarm(self._fence)

    async def run_unless[T](self, work: Coroutine[Any, Any, T], is_obsolete: Callable[[], bool]) -> T:
        """Await slow `work` while reading new submissions.

        Raises:
            RoundSuperseded: They have made it obsolete, so it was cancelled between two writes.
        """
        task = asyncio.create_task(work)
        try:
            while True:
                await asyncio.wait([task], timeout=POLL_INTERVAL_S)
                async with self._write_lock:
                    if task.done():
                        return task.result()
                    await self.catch_up()
                    if is_obsolete():
                        await _cancel(task)
                        raise RoundSuperseded
        finally:
            await _cancel(task)

    async def send_heartbeats(self) -> None:
        """Renew the lease until cancelled or fenced. Failures are only logged, as appends are fenced anyway."""
        while self._fence is not None:
            await asyncio.sleep(HEARTBEAT_INTERVAL_S)
            try:
                await self._leases.beat(self._fence)
            except Fenced:
                return
            except SyncError as cause:
                log.warning("the room's heartbeat is late: %s", cause, extra={"room": self._address})

    async def _append(self, events: Sequence[NewEvent], related: Sequence[NewEvent] = ()) -> None:
        """Append events under the room's fence, and bring the history up to date with them."""
        written = await self._journal.append([*events, *related], self._transaction, fence=self._fence)
        for stored in written[: len(events)]:
            if stored.version == self.history.version + 1:
                apply_event(self.history, stored)
            elif stored.version > self.history.version:
                await self.catch_up()


async def _cancel(task: asyncio.Task[Any]) -> None:
    """Cancel a task and wait for it to end, ignoring its outcome."""
    task.cancel()
    await asyncio.gather(task, return_exceptions=True)
