"""Links with which anybody can join a project or one of its rooms."""

import secrets
from datetime import datetime, timedelta

from memory.postgres import Postgres, parse_row
from parley.errors import RequestError
from parley.ports import Clock
from parley.records import Value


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
    """All methods raise `SyncError` if Postgres fails."""

    def __init__(self, postgres: Postgres, clock: Clock) -> None:
        self._postgres, self._clock = postgres, clock

    async def create(self, project: str, room: str | None, person: str | None, lifetime: timedelta) -> InvitationLink:
        """Create an invitation link to a project, with a random 128-bit secret.

        Args:
            room: The ID of the room that the link is for, if any.
            person: Who creates the link. None for the local owner.
        """
        id, secret, expires_at = secrets.token_hex(8), secrets.token_hex(16), self._clock.now() + lifetime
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

    async def list_arrivals(self, project: str, id: str) -> list[str]:
        """List the UIDs of those who have a seat or a membership through a link, even a revoked one."""
        return [person for (person,) in await self._postgres.fetch_all("link_arrivals", project=project, id=id)]

    async def restrict(self, project: str) -> None:
        """Revoke all links to a project, and make those to its rooms need approval."""
        await self._postgres.execute("restrict_invitation_links", project=project)

    async def revoke(self, project: str, id: str) -> None:
        """Delete a link. Who has joined stays."""
        await self._postgres.execute("drop_invitation_link", project=project, id=id)

    async def drop_seats(self, project: str, id: str) -> None:
        """End a link's requests for seats, and its guests' access even to a room that is cancelled."""
        await self._postgres.execute("drop_link_seats", project=project, link=id)
