"""Which conflicts each person has been told about. Only opaque keys are stored, never words."""

from collections.abc import Collection

from memory.postgres import Postgres
from parley.identity import room_address
from parley.proposals import Proposal


class ConflictStore:
    """Keeps one `conflict` notification per person and room. All methods raise `SyncError` if Postgres fails."""

    def __init__(self, postgres: Postgres, mail_delay_s: float = 0) -> None:
        self._postgres, self._mail_delay_s = postgres, mail_delay_s

    async def put(self, person: str, proposal: Proposal, causes: Collection[str], *, is_read: bool = False) -> None:
        """Notify a person, unless they have been told of all these causes. What `is_read` is not mailed."""
        await self._postgres.execute(
            "put_conflict",
            person=person,
            project=proposal.project,
            stream=room_address(proposal.room),
            causes=list(causes),
            read=is_read,
            delay_s=self._mail_delay_s,
        )

    async def list_notified(self, stream: str) -> dict[str, list[str]]:
        """Return the causes that each person has been notified of, in the room at this address."""
        return {row[0]: row[1] for row in await self._postgres.fetch_all("people_with_conflict", stream=stream)}

    async def remove(self, person: str, stream: str) -> None:
        """Remove the notification of a conflict that has ended."""
        await self._postgres.execute("drop_conflict", person=person, stream=stream)
