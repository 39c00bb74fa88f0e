"""Reads parts of a project's conversation, without loading the rest of it."""

from collections.abc import Sequence
from uuid import UUID

from memory.journal.rows import parse_episode
from memory.postgres import Postgres
from parley.events.project import MessagePosted
from parley.identity import project_address
from parley.journal import Episode, select

type StoredMessage = Episode[MessagePosted]


class MessageStore:
    """One project's messages, withdrawn ones included. All methods raise `SyncError` if Postgres fails."""

    def __init__(self, postgres: Postgres, project: str) -> None:
        self._postgres, self._stream = postgres, project_address(project)

    async def list_latest(self, limit: int, before: int | None = None, offset: int = 0) -> list[StoredMessage]:
        """Return the last messages, or those `before` a stream version, oldest first, less the newest `offset`."""
        return select(
            reversed(await self._read("latest_messages", limit=limit, before=before, offset=offset)), MessagePosted
        )

    async def find(self, id: str) -> StoredMessage | None:
        """Return the message with this journal ID. None if the project has none, or if `id` is no UUID."""
        try:
            parsed = UUID(id)
        except ValueError:
            return None
        found = select(await self._read("event_by_id", id=parsed), MessagePosted)
        return found[0] if found and found[0].stream == self._stream else None

    async def list_updates(self, messages: Sequence[StoredMessage]) -> list[Episode]:
        """Return the withdrawals of these messages and the questions raised from them, oldest first."""
        after = min((each.version for each in messages), default=0)
        return await self._read("message_updates", after=after, ids=[str(each.id) for each in messages])

    async def _read(self, query: str, **parameters: object) -> list[Episode]:
        return list(map(parse_episode, await self._postgres.fetch_all(query, stream=self._stream, **parameters)))
