"""The conflicts between a person's limits and their decisions that they were told about, stored as hashes."""

from collections.abc import Collection

from memory.postgres import Postgres
from parley.identity import room_address
from parley.rooms.question import RoomQuestion


class ConflictStore:
    """Keeps one `conflict` notification per person and room. All methods raise `SyncError` if Postgres fails."""

    def __init__(self, postgres: Postgres, mail_delay_s: float = 0) -> None:
        self._postgres = postgres
        self._mail_delay_s = mail_delay_s

    async def put(self, person: str, question: RoomQuestion, causes: Collection[str], *, is_read: bool = False) -> None:
        """Notify a person of a conflict in a room, unless they have been told of all these `causes`, which are hashes.

        With `is_read`, the notification is stored as already read, and is not mailed.
        """
        await self._postgres.execute(
            "put_conflict",
            person=person,
            project=question.project,
            stream=room_address(question.room),
            causes=list(causes),
            read=is_read,
            delay_s=self._mail_delay_s,
        )

    async def list_notified(self, stream: str) -> dict[str, list[str]]:
        """Return the causes that each person has been notified of, in the room at this address."""
        return dict(await self._postgres.fetch_all("people_with_conflict", stream=stream))

    async def remove(self, person: str, stream: str) -> None:
        """Remove the notification of a conflict that has ended."""
        await self._postgres.execute("drop_conflict", person=person, stream=stream)

    async def get_checked(self, person: str) -> str:
        """Return the hash of the limits against which all of a person's decisions were last checked, or ""."""
        return await self._postgres.fetch_value("checked_limits", person=person) or ""

    async def put_checked(self, person: str, limits_hash: str) -> None:
        """Record that all of a person's decisions have been checked against the limits with this hash."""
        await self._postgres.execute("put_checked_limits", person=person, digest=limits_hash)
