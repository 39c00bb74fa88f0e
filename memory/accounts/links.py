"""Links with which anybody can join a project or a room, who has access to a room, and who waits for a seat."""

import secrets
from datetime import datetime, timedelta

from memory.postgres import SQL, Connection, Postgres, PostgresStore, parse_row
from parley.errors import RequestError
from parley.identity import new_transaction, room_address
from parley.ports import Clock
from parley.records import Value

LINK_DAYS = 14
"""How long an invitation link works by default."""


class InvitationLink(Value):
    """A link that makes a member of a project or, with `room`, a guest of that room.

    Attributes:
        person: Who created it. None for the local owner.
        needs_approval: Somebody who may know it has been removed, so the organiser approves each further seat.
    """

    id: str
    secret: str
    project: str
    room: str | None
    person: str | None
    expires_at: datetime
    needs_approval: bool = False


class LinkTarget(Value):
    """The ID of the room to which a link leads, or None for its project."""

    room: str | None


class LinkStore:
    """Stores invitation links. All methods raise `SyncError` if Postgres fails."""

    def __init__(self, postgres: Postgres, clock: Clock) -> None:
        self._postgres = postgres
        self._clock = clock

    async def create(self, project: str, room: str | None, person: str | None, lifetime: timedelta) -> InvitationLink:
        """Create an invitation link to a project, with a random 128-bit secret.

        Args:
            room: The ID of the room that the link is for, if any.
            person: Who creates the link. None for the local owner.
        """
        id = secrets.token_hex(8)
        secret = secrets.token_hex(16)
        expires_at = self._clock.now() + lifetime
        link = InvitationLink(id=id, secret=secret, project=project, room=room, person=person, expires_at=expires_at)
        await self._postgres.execute("put_invitation_link", **link.model_dump())
        return link

    async def get(self, secret: str) -> InvitationLink:
        """Return the working link with this secret. Raises RequestError (404)."""
        row = await self._postgres.fetch_one("invitation_links", secret=secret, project=None, now=self._clock.now())
        if row is None:
            raise RequestError("This invitation has expired or was revoked.", 404, "Ask its sender for a new link.")
        return parse_row(InvitationLink, row)

    async def list_working(self, project: str) -> list[InvitationLink]:
        """List a project's working links, the one that lasts longest first."""
        return await self._postgres.fetch_records(
            InvitationLink, "invitation_links", secret=None, project=project, now=self._clock.now()
        )

    async def find_target(self, project: str, id: str) -> LinkTarget | None:
        """Return where a link leads or led, or None if the project has neither it nor anybody who came through it."""
        return await self._postgres.fetch_record(LinkTarget, "link_target", project=project, id=id)

    async def list_arrivals(self, project: str, id: str) -> list[tuple[str, str | None]]:
        """List who came through a link, even a revoked one: their UID, and their room's ID or None for a member."""
        rows = await self._postgres.fetch_all("link_arrivals", project=project, id=id)
        return [(person, room) for person, room in rows]

    async def list_shared(self, room: str) -> list[str]:
        """List the IDs of a room's links and of those by which its people came, wherever they lead now."""
        return [id for (id,) in await self._postgres.fetch_all("shared_links", stream=room_address(room))]

    async def move(self, room: str, to: str) -> None:
        """Redirect a room's links, and those by which its people came, to the room with the ID `to`.

        All of them, also expired ones, then work for at least `LINK_DAYS`.
        """
        ids = await self.list_shared(room)
        until = self._clock.now() + timedelta(days=LINK_DAYS)
        await self._postgres.execute("move_invitation_links", ids=ids, to=room_address(to), until=until)

    async def restrict(self, project: str) -> None:
        """Revoke all links to a project, and make those to its rooms need approval."""
        await self._postgres.execute("restrict_invitation_links", project=project)

    async def revoke(self, project: str, id: str) -> None:
        """Delete a link. Who has joined stays."""
        await self._postgres.execute("drop_invitation_link", project=project, id=id)

    async def drop_seats(self, project: str, id: str) -> None:
        """Delete the seat requests made through a link, and end its guests' access, even to a cancelled room."""
        await self._postgres.execute("drop_link_seats", project=project, link=id)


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
    """Lists who may read a room, and stores requests for seats.

    Rooms and projects are given by ID. All methods raise `SyncError` if Postgres fails.
    """

    async def list_readers(self, project: str, room: str) -> set[str]:
        """Return the UIDs of a project's members and of the guests of one of its rooms."""
        rows = await self._postgres.fetch_all("room_readers", project=project, stream=room_address(room))
        return {person for (person,) in rows}

    async def list_guests(self, room: str) -> dict[str, str]:
        """Return the ID of the link by which each guest of a room came, by their UID."""
        return dict(await self._postgres.fetch_all("room_guests", stream=room_address(room)))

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
