"""Who has access to a room, and who waits for a seat in it. A trigger keeps both in step with the room's events."""

from memory.postgres import SQL, Connection, PostgresStore
from parley.identity import new_transaction, room_address
from parley.records import Value


class SeatRequest(Value):
    """A person's wish to take part in a room.

    Attributes:
        seen_version: The version of the room's stream when they asked, or last voted.
        link: The ID of the invitation link that they followed. None for a member who came without one.
        vote: The vote that they sent with it, as JSON.
    """

    person: str
    seen_version: int
    link: str | None = None
    vote: str | None = None
    is_declined: bool = False


class SeatStore(PostgresStore):
    """Rooms and projects are given by ID. All methods raise `SyncError` if Postgres fails."""

    async def list_readers(self, project: str, room: str) -> set[str]:
        """Return the UIDs of a project's members and of the guests of one of its rooms."""
        rows = await self._postgres.fetch_all("room_readers", project=project, stream=room_address(room))
        return {person for (person,) in rows}

    async def put_request(self, project: str, room: str, request: SeatRequest, organiser: str | None) -> None:
        """Store a request and notify the `organiser`, if there is one. Repeating it only replaces its vote."""
        values = {"project": project, "stream": room_address(room), "transaction_id": new_transaction()}

        async def work(connection: Connection) -> None:
            result = await connection.execute(SQL["put_seat_request"], values | request.model_dump())
            is_new = await result.fetchone() == (True,)
            if is_new and organiser:
                await connection.execute(SQL["notify_person"], values | {"recipient": organiser, "kind": "seat"})

        await self._postgres.run(work)

    async def find_request(self, room: str, person: str) -> SeatRequest | None:
        """Return a person's waiting or declined request, if there is one."""
        return await self._postgres.fetch_record(SeatRequest, "seat_requests", stream=room_address(room), person=person)

    async def list_requests(self, room: str) -> list[SeatRequest]:
        """List a room's waiting and declined requests, oldest first."""
        return await self._postgres.fetch_records(SeatRequest, "seat_requests", stream=room_address(room), person=None)

    async def decline_request(self, room: str, person: str) -> None:
        """Decline a person's request, if there is one, and delete its vote."""
        await self._postgres.execute("decline_seat_request", stream=room_address(room), person=person)
