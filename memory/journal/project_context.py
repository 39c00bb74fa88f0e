"""Reads a project's context entries and parts of its conversation from the journal."""

from collections.abc import Sequence
from uuid import UUID

from pydantic import Field

from memory.journal.events import EventQuery
from memory.journal.rows import parse_stored_event
from memory.postgres import Postgres, PostgresStore
from parley.context import ProjectBudget
from parley.events.project import MessagePosted, NoteAdded
from parley.identity import project_address
from parley.journal import StoredEvent, select
from parley.records import Value

type StoredMessage = StoredEvent[MessagePosted]

DESCRIPTION = "description"  # the slot of a project's description


class ProjectNote(Value):
    """An entry of a project's context, which all members can read."""

    id: str
    text: str
    value: ProjectBudget | None = Field(default=None, description="Null for free text.")
    superseded_by: str | None = Field(default=None, description="The ID of the entry that replaced it.")
    is_description: bool = Field(default=False, description="It is the project's description, which binds nothing.")
    by: str | None = Field(default=None, description="Its author's ID. Null if it was added without sign-in.")
    author: str | None = Field(default=None, description="Their name, in GET /projects/{id}/context.")


async def has_other_author(query: EventQuery, stream: str, ids: list[str], author: str | None) -> bool:
    """Return whether somebody else wrote one of these entries of a project's stream, or an earlier version."""
    return bool(await query("note_by_another", stream=stream, ids=ids, author=author))


class ContextStore(PostgresStore):
    """Reads the context entries of projects. All methods raise `SyncError` if Postgres fails."""

    async def list_entries(
        self, project: str, limit: int | None = None, offset: int = 0, *, superseded: bool = False
    ) -> list[ProjectNote]:
        """List the current entries, and optionally the superseded ones, oldest first. Pages start at the newest."""
        page = {"stream": project_address(project), "limit": limit, "offset": offset, "superseded": superseded}
        newest_first = await self._postgres.fetch_records(ProjectNote, "list_notes", **page)
        return newest_first[::-1]

    async def list_descriptions(self, project: str) -> list[StoredEvent[NoteAdded]]:
        """List the current entry that describes the project, if there is one."""
        rows = await self._postgres.fetch_all("current_notes", stream=project_address(project), slot=DESCRIPTION, id="")
        return select(map(parse_stored_event, rows), NoteAdded)

    async def get_description(self, project: str) -> str:
        """Return what the project is about, or "" if nobody has said."""
        descriptions = await self.list_descriptions(project)
        return descriptions[-1].event.text if descriptions else ""


class MessageStore:
    """One project's messages, withdrawn ones included. All methods raise `SyncError` if Postgres fails."""

    def __init__(self, postgres: Postgres, project: str) -> None:
        self._postgres = postgres
        self._stream = project_address(project)

    async def list_latest(self, limit: int, before: int | None = None, offset: int = 0) -> list[StoredMessage]:
        """Return the last messages, or those `before` a stream version, oldest first, less the newest `offset`."""
        newest_first = await self._read("latest_messages", limit=limit, before=before, offset=offset)
        return select(reversed(newest_first), MessagePosted)

    async def find(self, id: str) -> StoredMessage | None:
        """Return the message with this journal ID. None if the project has none, or if `id` is no UUID."""
        try:
            parsed = UUID(id)
        except ValueError:
            return None
        found = select(await self._read("events_by_id", ids=[parsed]), MessagePosted)
        return found[0] if found and found[0].stream == self._stream else None

    async def list_updates(self, messages: Sequence[StoredMessage]) -> list[StoredEvent]:
        """Return the withdrawals of these messages and the questions raised from them, oldest first."""
        return await self._read("message_updates", ids=[str(message.id) for message in messages])

    async def _read(self, query: str, **parameters: object) -> list[StoredEvent]:
        """Run a named statement that selects events, with this project's stream as a parameter."""
        return list(map(parse_stored_event, await self._postgres.fetch_all(query, stream=self._stream, **parameters)))
