"""Write the index of rooms, the tables `room` and `room_participant`, in the transaction that writes their events.

The triggers on `event` run before this, and so see a room's rows as they were before their statement.
"""

from collections.abc import Iterable
from typing import Any

from psycopg import AsyncCursor
from psycopg.types.range import Range
from pydantic_core import to_json

from memory.postgres import SQL, Connection
from parley.events.base import Event
from parley.events.room import ResultReached, RoomOpened, RoomSummarised, Submitted, advance_status
from parley.journal import StoredEvent
from parley.rooms.config import RoomConfig, RoomStatus
from parley.rooms.submissions import Joined, Left, Removed
from parley.rooms.summary import Heading


def changes_row(event: Event) -> bool:
    """Return whether the index has to follow this event."""
    if isinstance(event, Submitted):
        return event.submission.kind != "comment"
    return isinstance(event, RoomOpened | ResultReached | RoomSummarised)


async def index_events(connection: Connection, appended: Iterable[StoredEvent]) -> None:
    """Bring the index up to date with new events, oldest first. The transaction must have locked their streams."""
    rows = [RoomRow(connection, stored) for stored in appended if changes_row(stored.event)]
    for row in rows:
        await row.advance()
    for stream in {row.stored.stream for row in rows}:
        await connection.execute(SQL["copy_room_to_seats"], {"stream": stream})


class RoomRow:
    """The row of the room to which the event `stored` belongs."""

    def __init__(self, connection: Connection, stored: StoredEvent) -> None:
        self._connection = connection
        self.stored = stored

    async def advance(self) -> None:
        """Apply the event, which has just been appended."""
        match self.stored.event:
            case RoomOpened(config=config):
                await self._insert(config)
            case Submitted(submission=submission):
                await self._run("set_room_input")
                if isinstance(submission, Joined | Left | Removed):
                    await self._run(
                        "put_room_seat",
                        person=submission.person,
                        is_current=isinstance(submission, Joined),
                        was_removed=isinstance(submission, Removed),
                    )
            case ResultReached(closed_by=str(), result=result):
                stage = result.outcome if result.outcome in ("cancelled", "failed") else "completed"
                await self._run("set_room_stage", stage=stage)

        for (status,) in await (await self._run("room_status")).fetchall():
            await self._advance_status(status)
        await self.copy_content()

    async def copy_content(self) -> None:
        """Copy what lists show of the event, unless a later one has taken its place. An erasure repeats this."""
        event = self.stored.event
        if isinstance(event, RoomOpened):
            await self._run("set_room_heading", asked=Heading.from_config(event.config).model_dump_json())
        if isinstance(event, ResultReached):
            await self._run("set_room_result", questions=to_json(event.result.questions).decode())
        if isinstance(event, ResultReached | RoomSummarised) and (summary := event.summary):
            await self._run(
                "set_room_summary",
                summary_version=summary.version,
                summary=summary.model_dump_json(exclude={"closing", "over_at", "period"}),
                closing=to_json(summary.closing).decode(),
                over_at=summary.over_at,
                period=summary.period and Range(*summary.period),
            )

    async def _insert(self, config: RoomConfig) -> None:
        """Add the room as a draft, with its participants and its opener."""
        question = config.question
        await self._run("insert_room", project=question.project, proposal=question.id, opener=config.opener)
        await self._run("insert_room_seats", participants=list(question.participants), opened_by=question.opened_by)

    async def _advance_status(self, before: RoomStatus) -> None:
        """Store the status to which the event leads."""
        status = advance_status(before, self.stored.event)
        if status == before:
            return

        await self._run("set_room_status", status=status, over_at="-infinity" if status == "cancelled" else "infinity")
        if before == "draft":
            await self._run("set_room_stage", stage="open")

    async def _run(self, name: str, /, **parameters: object) -> AsyncCursor[tuple[Any, ...]]:
        """Run a statement of `queries.sql`, which can also use the event's ID and fields."""
        return await self._connection.execute(SQL[name], {**dict(self.stored), "id": self.stored.id, **parameters})
