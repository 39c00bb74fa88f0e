"""Reads a project's context entries and open rooms from the journal."""

from pydantic import Field

from memory.journal.rows import parse_episode
from memory.postgres import Postgres
from parley.context import ContextValue
from parley.events.project import NoteAdded
from parley.journal import select
from parley.records import Value


class ProjectNote(Value):
    """An entry of a project's context, which all members can read."""

    id: str
    text: str
    value: ContextValue | None = Field(default=None, description="Null for free text.")
    superseded_by: str | None = Field(default=None, description="The ID of the entry that replaced it.")
    is_description: bool = Field(default=False, description="It is the project's description, which binds nothing.")


class ContextStore:
    """All methods raise `SyncError` if Postgres fails."""

    def __init__(self, postgres: Postgres) -> None:
        self._postgres = postgres

    async def list_entries(self, project: str, *, superseded: bool = False) -> list[ProjectNote]:
        """List the current entries, and optionally the superseded ones, oldest first."""
        rows = await self._postgres.fetch_all("list_notes", project=project)
        notes = select(map(parse_episode, rows), NoteAdded)
        successors = {old: str(note.id) for note in notes for old in note.event.replaces}
        entries: list[ProjectNote] = []
        for note in notes:
            id, event = str(note.id), note.event
            if superseded or id not in successors:
                entry = ProjectNote(
                    id=id,
                    text=event.text,
                    value=event.value,
                    superseded_by=successors.get(id),
                    is_description=event.is_description,
                )
                entries.append(entry)
        return entries

    async def get_description(self, project: str) -> str:
        """Return what the project is about, or "" if nobody has said."""
        entries = await self.list_entries(project)
        return next((each.text for each in reversed(entries) if each.is_description), "")

    async def list_open_rooms(self, project: str, limit: int) -> list[str]:
        """List the addresses of the rooms that are running or have no firm result, newest first."""
        return [room for (room,) in await self._postgres.fetch_all("list_open_rooms", project=project, limit=limit)]
