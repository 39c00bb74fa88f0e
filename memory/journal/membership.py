"""Access checks and project membership.

Members can call each other's twins into rooms, which reveals preferences. People therefore join only by accepting an
invitation.
"""

from collections.abc import Collection, Sequence
from typing import Literal, LiteralString

from memory.journal.registry import Project
from memory.postgres import SQL, Connection, Postgres
from parley.errors import RequestError
from parley.identity import new_transaction
from parley.records import Value

type ResourceType = Literal[
    "project", "membership", "invitation", "person", "room", "proposal", "upload", "dead_letter", "recommendation"
]

_MEMBER_OF = "SELECT project FROM project_member WHERE person = %(person)s"
_PROJECTS = f"{_MEMBER_OF} UNION SELECT unnest(%(plans)s::text[])"
_ROOM_CONFIGS = (
    f"SELECT FROM event WHERE kind = 'opened' AND payload -> 'config' -> 'proposal' ->> 'project' IN ({_PROJECTS})"
)
_ACCESS_CONDITIONS: dict[ResourceType, LiteralString] = {
    "project": f"resource_id IN ({_PROJECTS})",
    "membership": f"resource_id IN ({_MEMBER_OF})",
    "invitation": "resource_id IN (SELECT project FROM invitation WHERE person = %(person)s)",
    "person": f"resource_id IN (SELECT person FROM project_member WHERE project IN ({_PROJECTS}))",
    "room": f"EXISTS ({_ROOM_CONFIGS} AND stream = 'room/' || resource_id)",
    "proposal": f"EXISTS ({_ROOM_CONFIGS} AND payload -> 'config' -> 'proposal' ->> 'id' = resource_id)",
    "recommendation": (
        "EXISTS (SELECT FROM event WHERE stream = 'twin/' || %(person)s "
        "AND kind = 'recommended' AND key = 'recommendation:' || resource_id)"
    ),
    "upload": "EXISTS (SELECT FROM upload WHERE person = %(person)s AND id = resource_id) "
    "OR EXISTS (SELECT FROM erasure WHERE person = %(person)s AND target = mark_of('upload//' || resource_id))",
    "dead_letter": "EXISTS (SELECT FROM dead_letter WHERE person = %(person)s AND id = resource_id)",
}


class Invitation(Value):
    """An invitation to the project `id`, with its current members."""

    id: str
    title: str
    members: tuple[str, ...]


class MembershipStore:
    """Manages members and invitations. All methods raise `SyncError` if Postgres fails."""

    def __init__(self, postgres: Postgres) -> None:
        self._postgres = postgres

    async def can_access(
        self, person: str | None, plans: Collection[str], resource: ResourceType, ids: Sequence[str]
    ) -> bool:
        """Return whether all the resources belong to the caller or to the caller's projects.

        Args:
            person: The calling person; None for a program.
            plans: The projects for which the caller is a planner.
            resource: The type of the resources.
            ids: Their IDs. An empty list gives False.
        """
        statement = f"SELECT bool_and({_ACCESS_CONDITIONS[resource]}) FROM unnest(%(ids)s::text[]) AS resource_id"

        async def work(connection: Connection) -> bool:
            result = await connection.execute(statement, {"person": person, "plans": list(plans), "ids": list(ids)})
            return await result.fetchone() == (True,)

        return all(id.isprintable() for id in ids) and await self._postgres.run(work)

    async def put_project(self, project: Project, by: str) -> list[str]:
        """Create or update a project on behalf of the person `by`. New members are only invited.

        Returns:
            The actual members.

        Raises:
            RequestError: 403 if `by` is not a member, or removes members without being the first one.
        """
        values = {"id": project.id, "title": project.title, "transaction_id": new_transaction()}

        async def work(connection: Connection) -> list[str]:
            await connection.execute(SQL["lock_project"], values)
            result = await (await connection.execute(SQL["project"], {"id": project.id})).fetchone()
            current: list[str] = result[2] if result else [by]
            if by not in current:
                raise RequestError("This project ID is taken.", 403, "Choose another, or ask a member to invite you.")
            members = [each for each in current if each == by or each in project.members]
            if members != current and by != current[0]:
                raise RequestError(f"Only {current[0]} may remove members.", 403, "Include all current members.")
            people = {"members": members, "invited": sorted(set(project.members) - set(members))}
            for statement in ("put_project", "clear_members", "put_members", "clear_invitations", "put_invitations"):
                await connection.execute(SQL[statement], values | people)
            return members

        return await self._postgres.run(work)

    async def list_invitations(self, person: str) -> list[Invitation]:
        """List a person's open invitations, ordered by project ID."""
        rows = await self._postgres.fetch_all("invitations", person=person)
        return [Invitation(id=id, title=title, members=members) for id, title, members in rows]

    async def join(self, project: str, person: str, limit: int | None = None) -> None:
        """Add a person to a project and delete their invitation.

        Raises:
            RequestError: 404 for an unknown person or project, 409 if it has `limit` other members.
        """
        await self._update_membership("join_project", project, person, limit)

    async def leave(self, project: str, person: str) -> None:
        """Remove a person's membership or invitation, and the project's use of their confidential entries."""
        await self._update_membership("leave_project", project, person)

    async def _update_membership(self, statement: str, project: str, person: str, limit: int | None = None) -> None:
        async def work(connection: Connection) -> None:
            values = {"id": project, "person": person, "transaction_id": new_transaction()}
            for each in ("lock_project", "drop_invitation", statement):
                await connection.execute(SQL[each], values)
            row = limit and await (await connection.execute(SQL["project"], values)).fetchone()
            if limit and row and len(row[2]) > limit:
                raise RequestError(f"This project is full: it takes {limit} people.", 409, "Ask one of its members.")

        await self._postgres.run(work)
