"""Keep one row per decision, so that a change or a read touches only the decisions concerned.

The rows derive from the journal. A trigger puts each room that has changed into a backlog.
"""

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from typing import Any

from psycopg.types.multirange import TimestamptzMultirange
from psycopg.types.range import Range

from memory.journal.rows import parse_valid_events
from memory.postgres import SQL, Connection, Postgres
from parley.decisions import LinkedDecision, LogEntry
from parley.identity import new_transaction
from parley.journal import StoredEvent


@dataclass(frozen=True)
class DecisionStore:
    """The decisions of all projects. All methods raise `SyncError` if Postgres fails.

    Attributes:
        derive: Returns the entries of a room's events.
    """

    postgres: Postgres
    derive: Callable[[Sequence[StoredEvent]], list[LogEntry]]

    async def catch_up(self, project: str) -> tuple[int, dict[int, LinkedDecision]]:
        """Derive and store the decisions of a project's rooms that have changed.

        Returns:
            The log's latest revision, and the decisions that the graph lacks, by their revision.
        """
        while True:
            [(has_backlog, latest, unprojected)] = await self.postgres.fetch_all("decision_status", project=project)
            if not has_backlog:
                return latest, {int(key): LinkedDecision.model_validate_json(text) for key, text in unprojected.items()}
            await self.postgres.run(partial(self._index_next, project))

    async def mark_projected(self, project: str, revisions: list[int]) -> None:
        """Record that the graph has the decisions with these revisions."""
        await self.postgres.execute("mark_decisions_projected", project=project, revisions=revisions)

    async def mark_unprojected(
        self, project: str | None, ids: list[str] | None = None, but: Sequence[str] = ()
    ) -> None:
        """Record that the graph lacks some decisions, so that searches still find them and they are written again.

        Without `ids`, that is all of the project's decisions except those in `but`. A `project` of None means all
        projects.
        """
        await self.postgres.execute("mark_decisions_unprojected", project=project, ids=ids, but=list(but))

    async def _index_next(self, project: str, connection: Connection) -> None:
        """Take the next room off a project's backlog, and derive its decisions again.

        The journal is read under the project's lock, so older words never overwrite newer or erased ones.
        """
        await _run(connection, "lock_decisions", project=project)
        for (source,) in await _run(connection, "take_decision_source", project=project):
            rows = await _run(connection, "events_of_decision_source", source=source)
            events = list(parse_valid_events(rows))  # An invalid event must not stop the project's other rooms.
            entries = self.derive(events) if rows and len(events) == len(rows) else []
            await _replace_entries(connection, project, source, entries)


@dataclass(frozen=True)
class DecisionRows:
    """Reads one project's decisions, after `DecisionStore.catch_up`. Methods raise `SyncError` if Postgres fails."""

    postgres: Postgres
    project: str

    async def find(self, ids: Collection[str]) -> list[LinkedDecision]:
        """Return those of the project's decisions that have these IDs."""
        return await self._read("decisions_of_project_by_id", ids=list(ids)) if ids else []

    async def list_held(self, at: datetime, limit: int, offset: int = 0) -> list[LinkedDecision]:
        """List a page of the decisions that held at a time, newest first."""
        return await self._read("decisions_held", at=at, limit=limit, offset=offset)

    async def list_made(self, at: datetime, limit: int, offset: int) -> list[LinkedDecision]:
        """List a page of all decisions that had been made by a time, newest first."""
        return await self._read("decisions_made", at=at, limit=limit, offset=offset)

    async def list_from(self, stream: str) -> list[LinkedDecision]:
        """List the decisions of the room with this address, oldest first."""
        return await self._read("decisions_of_source", source=stream)

    async def count_standing(self) -> int:
        """Count the decisions that still hold."""
        return await self.postgres.fetch_value("count_standing_decisions", project=self.project)

    async def follow_matches(
        self, ids: list[str], holds: list[bool], at: datetime | None, limit: int
    ) -> dict[LinkedDecision, list[int]]:
        """Return the decisions that a search's facts lead to, best first, each with the positions of those facts.

        Args:
            ids: The ID of each fact's decision, best match first.
            holds: Whether each fact held `at` that time. One that did not leads to the decision in its place.
        """
        rows = await self.postgres.fetch_all("decisions_matched", ids=ids, holds=holds, at=at, limit=limit)
        return {LinkedDecision.model_validate_json(linked): places for linked, places in rows}

    async def _read(self, name: str, **parameters: object) -> list[LinkedDecision]:
        """Run a named statement that selects decisions of this project."""
        return _parse(await self.postgres.fetch_all(name, project=self.project, **parameters))


async def _replace_entries(connection: Connection, project: str, source: str, entries: Sequence[LogEntry]) -> None:
    """Replace the decisions of one room, and update their links and periods."""
    old = _parse(await _run(connection, "decisions_of_source", source=source))
    stored = [entry.model_dump_json() for entry in entries]
    await _run(connection, "replace_decisions", project=project, source=source, entries=stored)
    await _update_periods(connection, [entry.decision.id for linked in old for entry in linked.earlier])

    for id in (entry.decision.id for entry in entries):
        replaced = [earlier for (earlier,) in await _run(connection, "link_decision", id=id)]
        await _update_periods(connection, [id, *replaced])
        if replaced or any(linked.later for linked in old):
            await _run(connection, "join_threads", id=id)


async def _update_periods(connection: Connection, ids: list[str]) -> None:
    """Store anew the periods in which the decisions with these IDs held."""
    if not ids:
        return

    for decision in _parse(await _run(connection, "decisions_by_id", ids=ids)):
        periods = decision.list_periods()
        held = TimestamptzMultirange(Range(start, end) for start, end in periods)
        await _run(connection, "set_decision_periods", id=decision.id, held=held, ends_at=periods[-1][1])


async def _run(connection: Connection, name: str, **parameters: object) -> list[tuple[Any, ...]]:
    """Run a named statement in the caller's transaction, and return its rows, if it has any."""
    cursor = await connection.execute(SQL[name], parameters | {"transaction_id": new_transaction()})
    return await cursor.fetchall() if cursor.description else []


def _parse(rows: Sequence[tuple[Any, ...]]) -> list[LinkedDecision]:
    """Parse rows whose only column is a `LinkedDecision` as JSON."""
    return [LinkedDecision.model_validate_json(linked) for (linked,) in rows]
