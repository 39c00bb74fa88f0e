"""Poll live calendars: write decisions back, and record when a calendar no longer shows free time."""

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from datetime import datetime
from uuid import uuid4

from ingestion.connectors.kinds import Connectors
from ingestion.parsers.base import RejectedInputError
from memory.journal.connections import ConnectionKey, ConnectionStore, SourceConnection
from parley.events.imports import CalendarCovered
from parley.identity import new_transaction, twin_address
from parley.journal import NewEvent
from parley.ports import Clock, Journal
from parley.profile.calendars import derive_live_id

_STALE_S = 6 * 3600  # since the last successful read, after which a failing calendar is stale


@dataclass(frozen=True)
class LiveCalendars:
    """The steps that a calendar adds to a poll.

    Attributes:
        load_decisions: Returns a person's current decisions as iCalendar texts by UID.
    """

    connections: ConnectionStore
    journal: Journal
    clock: Clock
    load_decisions: Callable[[str], Awaitable[Mapping[str, str]]]

    async def sync[T](self, source: SourceConnection, connectors: Connectors, read: Callable[[], Awaitable[T]]) -> T:
        """Write the person's decisions to their calendar if they opted in, and then return the result of `read`.

        `read` runs even if writing raises. If it fails for good, or has failed for hours, the calendar is marked stale.
        """
        try:
            if source.wanted.get("write_back") is True:
                decisions = await self.load_decisions(source.person)
                await connectors.write(source.kind, source.wanted | source.secret, source.person, decisions)
        finally:
            result = await self._read(source, read)
        return result

    async def _read[T](self, source: SourceConnection, read: Callable[[], Awaitable[T]]) -> T:
        """Call `read`. If it fails for good, or has not succeeded for hours, mark the calendar stale before raising."""
        try:
            return await read()
        except Exception as error:
            now = self.clock.now()
            read_at = source.cursor.get("read_at")
            is_recent = read_at and (now - datetime.fromisoformat(read_at)).total_seconds() < _STALE_S
            if isinstance(error, RejectedInputError) or not is_recent:
                await mark_stale(self.connections, self.journal, source, now)
            raise


def is_live_calendar(source: SourceConnection, connectors: Connectors) -> bool:
    """Return whether a connection is a calendar. If its plug-in is gone, that shows in the cursor of its last read."""
    declared = connectors.kinds.get(source.kind)
    return declared.is_calendar if declared else "read_at" in source.cursor


async def mark_stale(connections: ConnectionStore, journal: Journal, source: SourceConnection, now: datetime) -> None:
    """Stop trusting a calendar's free times until its next read, which imports it again. Safe to repeat."""
    outage = source.cursor.get("outage", uuid4().hex)
    if await connections.advance(source, {"outage": outage}):
        await end_coverage(journal, source, now, outage)


async def end_coverage(journal: Journal, source: ConnectionKey, now: datetime, outage: str | None = None) -> None:
    """Replace the period that a live calendar covers with an empty one. Its appointments stay.

    Args:
        outage: The ID of the outage that made it stale, which is recorded once. None if it was disconnected.
    """
    live_id = derive_live_id(source.kind, source.name)
    new = NewEvent(
        stream=twin_address(source.person),
        key=f"calendar-ended:{outage or uuid4().hex}",
        occurred_at=now,
        event=CalendarCovered(start=now, end=now, live_id=live_id, is_stale=outage is not None),
    )
    await journal.append([new], new_transaction())
