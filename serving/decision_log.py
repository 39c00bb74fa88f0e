"""The decision log: read from the graph, and completed with what the projector has yet to write there."""

import logging
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime

from graph.decisions import DecisionGraph, LogPage, ProjectLog, join_pages
from memory.journal.events import PostgresJournal
from memory.journal.rows import InvalidEventError
from parley.decisions import LogEntry, LoggedDecision
from parley.errors import RetrievalError
from parley.events.project import NoteAdded
from parley.events.room import RoomOpened
from parley.identity import project_address, room_address
from parley.ports import Embedder, FactGraph
from parley.proposals import Proposal
from serving.decision_entries import list_context_entries, list_room_entries

log = logging.getLogger(__name__)


@dataclass(frozen=True)
class GraphDecisionLog:
    """The decisions of projects. Methods raise `RetrievalError` if the graph fails, `SyncError` if Postgres does."""

    journal: PostgresJournal
    graph: FactGraph
    embedder: Embedder

    async def list_decisions(self, project: str, at: datetime | None) -> list[LoggedDecision]:
        """List the decisions that held at a time, oldest first. With None, list all that were ever made."""
        return (await self.load(project)).succession.list_decisions(at)

    async def search_decisions(
        self, project: str, query: str, at: datetime | None, *, limit: int = 8
    ) -> list[LoggedDecision]:
        """Search the decisions that held at a time, or all, best first. A match stands for its whole succession."""
        return await (await self.load(project)).search(query, at, limit)

    async def describe_sequel(self, proposal: Proposal, *, with_quotes: bool = False) -> str:
        """Say what later decisions have done to a closed room's result. Empty if nothing, or if the graph is down.

        Args:
            with_quotes: Name those decisions. Not for guests, nor for text that is stored.
        """
        versions = await self.journal.list_deciding_streams(proposal.project)
        if len(versions) < 2:
            return ""
        try:
            succession = (await self._load_versions(proposal.project, versions)).succession
        except RetrievalError as error:
            log.warning("a room is shown without what has superseded it", exc_info=error)
            return ""
        return succession.describe_sequel(proposal.room, with_quotes=with_quotes)

    async def load(self, project: str, without_room: str = "") -> ProjectLog:
        """Load a project's log for several reads, as it would be without the room with this ID."""
        versions = await self.journal.list_deciding_streams(project)
        versions.pop(room_address(without_room), None)
        return await self._load_versions(project, versions)

    async def _load_versions(self, project: str, versions: Mapping[str, int]) -> ProjectLog:
        graph = DecisionGraph(self.graph, project)
        stored = await graph.read_pages() if versions else {}
        pages = await _update_pages(self.journal, project, versions, stored)
        unprojected = list[LogEntry]()
        for stream, page in pages.items():
            if page is not stored.get(stream):
                unprojected += page.entries
        return ProjectLog(join_pages(pages.values()), unprojected, graph, self.embedder)


async def project_decisions(journal: PostgresJournal, graph: DecisionGraph) -> None:
    """Bring a project's decisions in the graph up to date. Only one call per project may run at a time."""
    versions = await journal.list_deciding_streams(graph.project)
    stored = await graph.read_pages() if versions else {}
    pages = await _update_pages(journal, graph.project, versions, stored)
    if pages != stored:
        await graph.write_pages(stored, pages)


async def _update_pages(
    journal: PostgresJournal, project: str, versions: Mapping[str, int], stored: Mapping[str, LogPage]
) -> dict[str, LogPage]:
    pages = {}
    for stream, version in versions.items():
        page = stored.get(stream)
        if page is None or page.version != version:
            page = LogPage(version=version, entries=tuple(await _read_entries(journal, project, stream, version)))
        pages[stream] = page
    return pages


async def _read_entries(journal: PostgresJournal, project: str, stream: str, version: int) -> list[LogEntry]:
    if stream == project_address(project):
        return list_context_entries(await journal.read_kinds(stream, [NoteAdded]))
    try:
        episodes = await journal.read(stream, limit=version)
    except InvalidEventError as error:  # It must not stop the project's other rooms.
        log.warning("%s; its room is left out", error)
        return []
    if not episodes:  # It was deleted meanwhile.
        return []
    proposal = episodes[0].narrow(RoomOpened).event.config.proposal
    return list_room_entries(episodes, proposal.first_version)
