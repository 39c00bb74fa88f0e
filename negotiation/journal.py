"""A room's access to its journal stream: fenced writes, replay after a restart, and durable waits."""

import asyncio
import logging
from collections.abc import Sequence
from datetime import timedelta
from typing import Any

from negotiation.history import BALLOT_KEYS, RoomHistory, Waiting, WaitKind, parse_payload
from parley.batching import Batcher
from parley.clock import next_timestamp
from parley.errors import Fenced, SyncError
from parley.identity import new_transaction, room_address
from parley.journal import Draft, Episode, EpisodeKind
from parley.outcomes import Question
from parley.ports import Clock, Journal, Leases
from parley.records import Fence, Value
from parley.resilience.backoff import Backoff
from parley.rooms.config import RoomConfig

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
    return Draft(
        stream=room_address(config.proposal.room),
        kind=EpisodeKind.CHARTER,
        key="charter",
        occurred_at=config.proposal.asked_at,
        payload={**config.model_dump(mode="json"), "hash": config.hash},
    )


class RoomJournal:
    """One room's stream, written under its lease. `journal[key]` is a payload of the current round."""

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
        self._batches = Batcher(self._write_new)

    async def open(self) -> None:
        """Claim the lease, which fences any previous owner, and replay the stream."""
        epoch, self._position = await self._leases.claim(self._address, self._owner)
        self._fence = Fence(address=self._address, epoch=epoch)
        await self.catch_up()

    async def catch_up(self) -> None:
        """Read the events appended since the last read, such as submissions from the API."""
        while batch := await self._journal.read(self._address, after=self.history.version):
            for episode in batch:
                self.history.add(episode)

    async def close(self) -> None:
        """Save the position and release the lease, so that only a later submission or alarm wakes the room."""
        if self._fence is not None:
            try:
                await self._leases.advance(self._fence, self._position, self.history.version)
                await self._leases.release(self._fence)
            except SyncError as cause:
                log.warning("the room could not be released: %s", cause, extra={"room": self._address})

    def __getitem__(self, key: str) -> dict[str, Any]:
        return self.history.current.events[key].payload

    def __contains__(self, key: str) -> bool:
        return key in self.history.current.events

    def keys(self, prefix: str = "") -> list[str]:
        """Return the current round's event keys that start with `prefix`, oldest first."""
        return [key for key in self.history.current.events if key.startswith(prefix)]

    async def write(self, kind: EpisodeKind, key: str, payload: dict[str, Any], *related: Draft) -> None:
        """Append an event to the current round, unless the round already has its key.

        Args:
            kind: The event type.
            key: The key without the round prefix. A room's first verdict is never prefixed, because queries find
                decided rooms by that key.
            payload: The event's JSON data.
            *related: Events of other streams to append in the same transaction.

        Raises:
            SyncError: The lease was lost (`Fenced`), or the journal stayed unavailable.
        """
        async with self._write_lock:
            if key in self:
                return
            event = self._build_draft(kind, key, payload)
            others = [draft.model_copy(update={"occurred_at": event.occurred_at}) for draft in related]
            await self._apply((await self._append([event, *others]))[0])

    async def write_all(self, events: Sequence[tuple[EpisodeKind, str, Value]]) -> None:
        """Append new events, each a kind, a key and a payload, in one transaction. Raises like `write`."""
        await self._write_new([(kind, key, value.model_dump(mode="json")) for kind, key, value in events])

    async def write_batched(self, kind: EpisodeKind, key: str, payload: dict[str, Any]) -> None:
        """Append a new event, in one transaction with those of concurrent callers. Raises like `write`."""
        await self._batches((kind, key, payload))

    async def _write_new(self, events: Sequence[tuple[EpisodeKind, str, dict[str, Any]]]) -> list[Episode]:
        async with self._write_lock:
            drafts: list[Draft] = []
            for kind, key, payload in events:
                drafts.append(self._build_draft(kind, key, payload, *drafts[-1:]))
            for each in (written := await self._append(drafts)):
                await self._apply(each)
            return written

    def _build_draft(self, kind: EpisodeKind, key: str, payload: dict[str, Any], after: Draft | None = None) -> Draft:
        history, after = self.history, after or self.history.last
        if history.current.version > 1 and key.startswith(BALLOT_KEYS):
            key = f"v{history.current.version}/{key}"
        unprefixed = history.current.number == 1 or (kind is EpisodeKind.VERDICT and not history.completed_rounds)
        key = key if unprefixed else f"{history.current.number}/{key}"
        at = next_timestamp(self.clock, after.occurred_at if after else None)
        return Draft(stream=self._address, kind=kind, key=key, occurred_at=at, payload=payload)

    async def write_config(self, draft: Draft) -> None:
        """Append the room's configuration event if the stream is still empty."""
        if self.history.last is None:
            await self._apply((await self._append([draft]))[0])

    async def begin_round(self, *, incremental: bool = False) -> None:
        """Start a new round that includes all submissions so far. An `incremental` one keeps the other answers."""
        payload = {"number": self.history.current.number + 1, "heard": self.history.version}
        if incremental:
            payload["incremental"] = True
        await self.write(EpisodeKind.COUNT, "recount", payload)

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
        events = {key: event for record in self.history.rounds for key, event in record.events.items()}
        if "verdict" in events or f"waited:{what}" in events:
            return
        now, started = self.clock.now(), events.get(f"waiting:{what}")
        until = parse_payload(Waiting, started.payload).until if started else now + timedelta(seconds=wait_s)
        waiting = Waiting(what=what, people=tuple(sorted({each.person for each in questions})), until=until)
        payload = waiting.model_dump(mode="json") | {"questions": [each.model_dump(mode="json") for each in questions]}
        await self.write(EpisodeKind.WAITING, f"waiting:{what}", payload)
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
        await self.write(EpisodeKind.WAITED, f"waited:{what}", {"what": what})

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
            self.history.add(written)
        elif written.version > self.history.version:
            await self.catch_up()
