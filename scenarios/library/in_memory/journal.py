"""An in-memory journal and leases, for the library, simulations and tests.

They give the same guarantees as Postgres, except durability: gapless versions, one event per key, atomic appends and
rejection of stale epochs, and of a submission that crosses the closing of its room.
"""

import time
from collections.abc import Callable, Sequence
from itertools import chain
from typing import NamedTuple

from parley.errors import ClosingConflict, Fenced, PlanConflict
from parley.events import JournalEvent
from parley.events.chat import ChatTurn, MessageAnswered, MessageSent
from parley.events.project import LedgerEvent
from parley.events.room import ResultReached, Submitted
from parley.events.twin import ChoiceMade, Disclosed, Explained
from parley.identity import new_transaction, project_address, twin_address
from parley.journal import NewEvent, StoredEvent, select
from parley.ledger import LEDGER_EVENTS, Ledger
from parley.ports import Clock
from parley.posts import FoundText, TextQuery
from parley.records import Fence


class InMemoryLeases:
    """An in-memory implementation of `parley.ports.Leases`. Every call with a stale fence raises `Fenced`."""

    def __init__(self) -> None:
        self._held: dict[str, tuple[int, str, int]] = {}  # address -> epoch, owner, position
        self._alarms: dict[tuple[str, str], float] = {}

    async def claim(self, address: str, owner: str) -> tuple[int, int]:
        """Take the lease on an address, so that its previous owner can no longer write.

        Args:
            address: The address of a twin or room, such as "twin/ana".
            owner: Identifies the process that takes the lease.

        Returns:
            The lease's new epoch, and the journal position that is stored with it.
        """
        epoch, _, position = self._held.get(address, (0, "", 0))
        self._held[address] = (epoch + 1, owner, position)
        return epoch + 1, position

    async def advance(self, fence: Fence, before: int, after: int) -> None:
        """Move the journal position to `after`, or raise `Fenced` if it is not at `before`."""
        self.check(fence)
        epoch, owner, position = self._held[fence.address]
        if position != before:
            raise Fenced(f"{fence.address} is at position {position}, not {before}")
        self._held[fence.address] = (epoch, owner, after)

    async def beat(self, fence: Fence) -> None:
        """Check that the lease is still held. In-memory leases do not expire."""
        self.check(fence)

    async def alarm(self, fence: Fence, name: str, in_s: float) -> float:
        """Start a named timer of `in_s` seconds unless it exists. Return the seconds left."""
        self.check(fence)
        return self._alarms.setdefault((fence.address, name), time.monotonic() + in_s) - time.monotonic()

    async def clear_alarm(self, fence: Fence) -> None:
        """Cancel all timers of the fence's address."""
        self.check(fence)
        self._alarms = {key: at for key, at in self._alarms.items() if key[0] != fence.address}

    async def release(self, fence: Fence) -> None:
        """Check that the lease is still held. There is nothing to free."""
        self.check(fence)

    def check(self, fence: Fence) -> None:
        """Raise `Fenced` unless the fence has the address's latest epoch."""
        epoch, owner, _ = self._held.get(fence.address, (0, "nobody", 0))
        if fence.epoch != epoch:
            raise Fenced(f"epoch {fence.epoch} of {fence.address} is stale: {owner} holds {epoch}")


class SharedStream(NamedTuple):
    """A stream that is in several journals, as a library twin's is in those of its rooms. Nothing is copied."""

    address: str
    events: list[StoredEvent]
    by_key: dict[str, StoredEvent]


class InMemoryJournal:
    """An in-memory implementation of `actors.hosting.dependencies.ChatJournal`."""

    def __init__(self, clock: Clock, leases: InMemoryLeases) -> None:
        self._clock = clock
        self._leases = leases
        self._streams: dict[str, list[StoredEvent]] = {}
        self._by_key: dict[str, dict[str, StoredEvent]] = {}  # by stream

    def share(self, stream: str) -> SharedStream:
        """Return one of the streams, for another journal to `attach`."""
        return SharedStream(stream, self._streams.setdefault(stream, []), self._by_key.setdefault(stream, {}))

    def attach(self, shared: SharedStream) -> None:
        """From now on, read and append to another journal's stream as if it were this one's."""
        self._streams[shared.address] = shared.events
        self._by_key[shared.address] = shared.by_key

    def restore(self, events: Sequence[StoredEvent]) -> None:
        """Fill an empty journal with the events of another, each with its version, time and transaction."""
        for stored in events:
            self._streams.setdefault(stored.stream, []).append(stored)
            self._by_key.setdefault(stored.stream, {})[stored.key] = stored

    async def append(
        self, events: Sequence[NewEvent], transaction_id: str, *, fence: Fence | None = None
    ) -> list[StoredEvent]:
        """Store events and return them as stored, in order. A known key returns the existing event.

        Raises `Fenced` for a stale `fence`, `ClosingConflict` if a submission and its room's closing raced, and
        `PlanConflict` if two entries of a plan did.
        """
        if fence is not None:
            self._leases.check(fence)
        if any(map(self._crosses_closing, events)):
            raise ClosingConflict("The question has changed in the meantime.")
        if any(map(self._has_stale_plan, events)):
            raise PlanConflict("The plan has changed in the meantime.")
        return [self._write(new, transaction_id) for new in events]

    async def append_batched(self, new: NewEvent, fence: Fence) -> None:
        """Store one event. In memory there is nothing to gain from a batch."""
        await self.append([new], new_transaction(), fence=fence)

    async def append_locked(
        self,
        stream: str,
        kinds: Sequence[type[JournalEvent]],
        decide: Callable[[Sequence[StoredEvent]], Sequence[NewEvent]],
        transaction_id: str,
    ) -> list[StoredEvent]:
        """Append what `decide` makes of a stream's events of these `kinds`. No other task can run in between."""
        return await self.append(decide(select(self._streams.get(stream, []), *kinds)), transaction_id)

    def _crosses_closing(self, new: NewEvent) -> bool:
        """Return whether an event conflicts with one that was stored after its `checked_version`.

        A submission conflicts with the room's closing, and a result with any submission.
        """
        if new.key in self._by_key.get(new.stream, {}):
            return False

        stream = self._streams.get(new.stream, [])
        match new.event:
            case Submitted(checked_version=int(version)):
                return any(result.event.closed_by for result in select(stream[version:], ResultReached))
            case ResultReached(checked_version=int(version)):
                return bool(select(stream[version:], Submitted))
            case _:
                return False

    def _has_stale_plan(self, new: NewEvent) -> bool:
        """Return whether an event is a new entry of a ledger that has had another since its `checked_version`."""
        if not isinstance(new.event, LedgerEvent) or new.key in self._by_key.get(new.stream, {}):
            return False
        version = new.event.checked_version
        return version is not None and bool(select(self._streams.get(new.stream, [])[version:], *LEDGER_EVENTS))

    def _write(self, new: NewEvent, transaction_id: str) -> StoredEvent:
        """Store an event unless its key is known, and return the stored one."""
        known = self._by_key.get(new.stream, {}).get(new.key)
        if known is not None:
            return known

        stream = self._streams.setdefault(new.stream, [])
        stored = new.to_stored(version=len(stream) + 1, recorded_at=self._clock.now(), transaction_id=transaction_id)
        stream.append(stored)
        self._by_key.setdefault(new.stream, {})[new.key] = stored
        return stored

    async def read(self, stream: str, *, after: int = 0, limit: int = 1000) -> list[StoredEvent]:
        """Return up to `limit` events with a version above `after`, oldest first.

        Args:
            stream: The address of a journal stream, such as "twin/ana".
        """
        return self._streams.get(stream, [])[after : after + limit]

    async def read_all(self, stream: str) -> list[StoredEvent]:
        """Return all events of a stream, oldest first."""
        return list(self._streams.get(stream, []))

    read_room = read_all

    async def read_ledger(self, project: str) -> Ledger:
        """Return the ledger of a project's plan."""
        return Ledger(project, await self.read_kinds(project_address(project), LEDGER_EVENTS))

    async def read_kinds[E: JournalEvent](self, stream: str, kinds: Sequence[type[E]]) -> list[StoredEvent[E]]:
        """Return the events of these classes in a stream, oldest first."""
        return select(self._streams.get(stream, []), *kinds)

    async def read_briefings(self, stream: str, line: str) -> list[StoredEvent]:
        """Return a twin's disclosures whose `room` is this line of its log, oldest first."""
        disclosures = select(await self.read_all(stream), Disclosed)
        return [stored for stored in disclosures if stored.event.record.room == line]

    async def read_disclosures(self, stream: str, ids: Sequence[str]) -> list[StoredEvent]:
        """Return the whole stream, which includes the disclosures of these entries."""
        return await self.read_all(stream)

    async def read_about[E: Explained | ChoiceMade](
        self, stream: str, kind: type[E], subject: str
    ) -> list[StoredEvent[E]]:
        """Return a twin's explanations for a room ID, or its choices on a subject without "#list", oldest first."""
        found = select(await self.read_all(stream), kind)
        return [stored for stored in found if _get_subject(stored.event) == subject]

    async def read_turns(self, person: str, session_id: str, last: int = 6) -> list[StoredEvent[ChatTurn]]:
        """Return the `last` turns of a chat session, oldest first."""
        turns = select(await self.read_all(twin_address(person)), MessageSent, MessageAnswered)
        return [turn for turn in turns if turn.event.session_id == session_id][-last:]

    async def hide_withdrawn(self, turns: Sequence[StoredEvent]) -> list[StoredEvent]:
        """Hide nothing: only on a server does a chat read other people's words."""
        return list(turns)

    async def search_texts(self, query: TextQuery) -> list[FoundText]:
        """Find nothing: only a server shares texts with a project."""
        return []

    async def head(self, stream: str) -> int:
        """Return a stream's latest version, or 0 if it is empty."""
        return len(self._streams.get(stream, []))

    async def read_trail(self, id: str) -> list[StoredEvent]:
        """Return the whole stream of the event with this ID, which includes its corrections."""
        found = await self.find_by_id(id)
        return await self.read_all(found.stream) if found else []

    async def find_by_id(self, id: str) -> StoredEvent | None:
        """Return the event with this ID from any stream, or None."""
        events = chain.from_iterable(self._streams.values())
        return next((stored for stored in events if str(stored.id) == id), None)

    async def find(self, stream: str, key: str) -> StoredEvent | None:
        """Return the stream's event with this natural key, or None.

        Args:
            stream: The address of a journal stream, such as "twin/ana".
        """
        return self._by_key.get(stream, {}).get(key)


def _get_subject(event: Explained | ChoiceMade) -> str:
    return event.room if isinstance(event, Explained) else event.decision.subject.partition("#")[0]
