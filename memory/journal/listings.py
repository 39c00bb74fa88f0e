"""Lists of a person's chat sessions and uploads, and of a project's invitees."""

from datetime import datetime

from memory.postgres import Postgres
from parley.records import Value


class ChatSessionPreview(Value):
    """A person's chat session with their own twin.

    Attributes:
        session_id: The session's ID.
        opening: The start of their first message.
        at: The time of their last message.
    """

    session_id: str
    opening: str
    at: datetime


class Listings:
    """Reads one page of a list. All methods raise `SyncError` if Postgres fails."""

    def __init__(self, postgres: Postgres, limit: int, offset: int) -> None:
        self._postgres = postgres
        self._window = {"limit": limit, "offset": offset}

    async def list_sessions(self, person: str) -> list[ChatSessionPreview]:
        """List a person's chat sessions, most recently used first."""
        return await self._postgres.fetch_records(ChatSessionPreview, "list_sessions", person=person, **self._window)

    async def list_uploads(self, person: str) -> list[str]:
        """List the IDs of a person's uploads, newest first."""
        return [id for (id,) in await self._postgres.fetch_all("list_uploads", person=person, **self._window)]

    async def list_unread_uploads(self, person: str) -> dict[str, str]:
        """Return those of a page of uploads that are private and not wholly read: a file's name, by upload ID."""
        return dict(await self._postgres.fetch_all("list_unread_uploads", person=person, **self._window))


async def list_invitees(postgres: Postgres, project: str) -> list[str]:
    """List the IDs of the people with an open invitation to a project, sorted."""
    return [person for (person,) in await postgres.fetch_all("list_invited", project=project)]
