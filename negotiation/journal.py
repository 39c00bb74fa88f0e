"""A room's access to its journal stream: fenced writes, replay after a restart, and durable waits."""

import asyncio
import logging
from collections.abc import Sequence
from datetime import timedelta

from negotiation.state import RoomHistory, apply_event
from parley.batching import Batcher
from parley.clock import next_timestamp
from parley.errors import Fenced, SyncError
from parley.events.room import RoomEvent, RoomOpened, RoundStarted, WaitExpired, WaitStarted
from parley.identity import new_transaction, room_address
from parley.journal import Draft, Episode, select
from parley.outcomes import Question
from parley.ports import Clock, Journal, Leases
from parley.records import Fence
from parley.resilience.backoff import Backoff
from parley.rooms.config import RoomConfig
from parley.rooms.waiting import WaitKind

log = logging.getLogger(__name__)

HEARTBEAT_INTERVAL_S = 5.0
_BACKOFF = Backoff(retries=3, initial_s=0.2)  # covers a short database restart

_MAX_SLEEP_S = 1.0  # A longer wait suspends the room.


class RoundSuperseded(Exception):
    """A new submission arrived, so the current round is abandoned for a new one."""


class RoomSuspended(Exception):
    """The room released its lease to wait for people. A submission or its alarm resumes it."""


def build_opening(config: RoomConfig) -> Draft:
    """Build a room's first event. Its key is fixed, so both the API and the room may append it."""
    proposal, event = config.proposal, RoomOpened(config=config)
    return Draft(stream=room_address(proposal.room), key=event.kind, occurred_at=proposal.asked_at, event=event)


async def find_opening(journal: Journal, stream: str) -> Episode[RoomOpened] | None:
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
        self._transaction = new_transaction()
        self._batches = Batcher(self._write)

    async def open(self) -> None:
        """Claim the lease, which fences any previous owner, and replay the stream."""
        epoch, self._position = await self._leases.claim(self._address, self._owner)
        self._fence = Fence(address=self._address, epoch=epoch)
        await self.catch_up()

    async def catch_up(self) -> None:
        """Read the events appended since the last read, such as submissions from the API."""
        while batch := await self._journal.read(self._address, after=self.history.version):
            for episode in batch:
                apply_event(self.history, episode)

    async def close(self) -> None:
        """Save the position and release the lease, so that only a later submission or alarm wakes the room."""
        if self._fence is not None:
            try:
                await self._leases.advance(self._fence, self._position, self.history.version)
                await self._leases.release(self._fence)
            except SyncError as cause:
                log.warning("the room could not be released: %s", cause, extra={"room": self._address})

    async def write(self, *events: RoomEvent, related: Sequence[Draft] = ()) -> None:
        """Append events in one transaction, together with `related` events of other streams.

        Raises:
            SyncError: The lease was lost (`Fenced`), or the journal stayed unavailable.
        """
        await self._write(events, related)

    async def write_batched(self, event: RoomEvent) -> None:
        """Append an event, in one transaction with those of concurrent callers. Raises like `write`."""
        await self._batches(event)

    async def write_config(self, config: RoomConfig) -> None:
        """Append the room's configuration event if the stream is still empty."""
        if self.history.last is None:
            await self._apply((await self._append([build_opening(config)]))[0])

    async def begin_round(self, *, incremental: bool = False) -> None:
        """Start a new round that includes all submissions so far. An `incremental` one keeps the other answers."""
        number = self.history.current.number + 1
        await self.write(RoundStarted(number=number, input_version=self.history.version, incremental=incremental))

    async def wait(self, what: WaitKind, wait_s: float, questions: Sequence[Question] = ()) -> None:
        """Wait for people, and return only if the wait has timed out or is not needed.

        A room waits once for each kind of input, across rounds and restarts, and never after its first verdict.

        Args:
            what: The kind of input.
            wait_s: The timeout in seconds, counted from the first call.
            questions: What people are asked.

        Raises:
            RoundSuperseded: A submission has arrived.
            RoomSuspended: Time remains. The lease is released and an alarm is set.
        """
        if self.history.completed_rounds or what in self.history.expired_waits:
            return
        now, first = self.clock.now(), self.history.first_waits.get(what)
        until = first.event.until if first else now + timedelta(seconds=wait_s)
        if self.history.current.waiting is None:
            await self.write(WaitStarted(what=what, until=until, questions=tuple(questions)))
        assert self._fence is not None
        left_s = (until - now).total_seconds()
        left_s = min(left_s, await self._leases.alarm(self._fence, what, left_s))  # The clock may be fixed.
        if left_s <= _MAX_SLEEP_S:
            await asyncio.sleep(left_s)
        await self.catch_up()
        if self.history.has_new_submissions:
            raise RoundSuperseded
        if left_s > _MAX_SLEEP_S:
            await self.close()
            raise RoomSuspended
        await self.write(WaitExpired(what=what))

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

    async def _write(self, events: Sequence[RoomEvent], related: Sequence[Draft] = ()) -> list[Episode]:
        """A key is the event's expected place in the stream, so repeating an unconfirmed append adds nothing."""
        async with self._write_lock:
            at = self.history.last.occurred_at if self.history.last else None
            drafts: list[Draft] = []
            for place, event in enumerate(events, self.history.version + 1):
                at = next_timestamp(self.clock, at)
                drafts.append(Draft(stream=self._address, key=f"{event.kind}:{place}", occurred_at=at, event=event))
            drafts += [draft.replace(occurred_at=at) for draft in related]
            written = (await self._append(drafts))[: len(events)]
            for episode in written:
                await self._apply(episode)
            return written

    async def _append(self, drafts: Sequence[Draft]) -> list[Episode]:
        for attempt in range(_BACKOFF.retries + 1):
            try:
                return await self._journal.append(drafts, self._transaction, fence=self._fence)
            except SyncError as cause:
                if isinstance(cause, Fenced) or not cause.retryable or attempt == _BACKOFF.retries:
                    raise
                log.warning("journal unavailable, retrying: %s", cause, extra={"room": self._address})
                await asyncio.sleep(_BACKOFF.compute_delay(attempt))
        raise AssertionError("unreachable")

    async def _apply(self, written: Episode) -> None:
        if written.version == self.history.version + 1:
            apply_event(self.history, written)
        elif written.version > self.history.version:
            await self.catch_up()
