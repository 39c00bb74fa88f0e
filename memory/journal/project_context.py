"""Reads a project's context entries and open rooms from the journal."""

from collections.abc import Iterable

from pydantic import Field

from memory.journal.rows import parse_episode
from memory.postgres import Postgres
from parley.context import ContextValue
from parley.events.project import NoteAdded
from parley.journal import Episode, select
from parley.records import Value


class ProjectNote(Value):
    """An entry of a project's context, which all members can read."""

    id: str
    text: str
    value: ContextValue | None = Field(default=None, description="Null for free text.")
    superseded_by: str | None = Field(default=None, description="The ID of the entry that replaced it.")
    is_description: bool = Field(default=False, description="It is the project's description, which binds nothing.")
    by: str | None = Field(default=None, description="Its author's ID. Null if it was added without sign-in.")
    author: str | None = Field(default=None, description="Their name, in GET /projects/{id}/context.")


def build_history(episodes: Iterable[Episode]) -> list[ProjectNote]:
    """Return the current and the superseded entries among a project's events, in their order."""
    notes = {str(each.id): each.event for each in select(episodes, NoteAdded)}
    successors = {old: id for id, note in notes.items() for old in note.replaces}
    entries = []
    for id, note in notes.items():
        entry = ProjectNote(id=id, text=note.text, value=note.value, is_description=note.is_description, by=note.by)
        entries.append(entry.replace(superseded_by=successors.get(id)))
    return entries


class ContextStore:
    """All methods raise `SyncError` if Postgres fails."""

    def __init__(self, postgres: Postgres) -> None:
        self._postgres = postgres

    async def list_entries(self, project: str, *, superseded: bool = False) -> list[ProjectNote]:
        """List the current entries, and optionally the superseded ones, oldest first."""
        rows = await self._postgres.fetch_all("list_notes", project=project)
        return [each for each in build_history(map(parse_episode, rows)) if superseded or not each.superseded_by]

    async def get_description(self, project: str) -> str:
        """Return what the project is about, or "" if nobody has said."""
        entries = await self.list_entries(project)
        return next((each.text for each in reversed(entries) if each.is_description), "")

    async def list_open_rooms(self, project: str, limit: int) -> list[str]:
        """List the addresses of the rooms that are running or have no firm result, newest first."""
        return [room for (room,) in await self._postgres.fetch_all("list_open_rooms", project=project, limit=limit)]
