"""The decision log: read from the graph, and completed with what the projector has yet to write there."""

import logging
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from zoneinfo import ZoneInfo

from actors.chat.decisions import FoundDecision, find_decisions
from graph.decisions import DecisionGraph, LogPage, ProjectLog, join_pages
from memory.journal.events import PostgresJournal
from memory.journal.rows import InvalidEventError
from negotiation.context.supersession import list_effects
from negotiation.record import label_winner
from negotiation.state import RoomHistory, RoundRecord
from parley.context import ProjectDecision
from parley.decisions import LogEntry, LoggedDecision, Supersession
from parley.errors import RetrievalError
from parley.events.project import NoteAdded
from parley.events.room import RoomOpened
from parley.identity import project_address, room_address
from parley.journal import Episode
from parley.ports import Embedder, FactGraph
from parley.proposals import Proposal
from parley.questions import Issue
from parley.results import Result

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

    async def find_for_chat(self, project: str, query: str, at: datetime) -> list[FoundDecision]:
        """Return the decisions that held at a time and may answer a question, best first."""
        return await find_decisions(await self.load(project), query, at)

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
        return _list_context_entries(await journal.read_kinds(stream, [NoteAdded]))
    try:
        episodes = await journal.read(stream, limit=version)
    except InvalidEventError as error:  # It must not stop the project's other rooms.
        log.warning("%s; its room is left out", error)
        return []
    if not episodes:  # It was deleted meanwhile.
        return []
    proposal = episodes[0].narrow(RoomOpened).event.config.proposal
    return list_room_entries(episodes, proposal.first_version)


def list_room_entries(episodes: Sequence[Episode], first_version: str | None) -> list[LogEntry]:
    """Return an entry for each closing of a room that decided something. It holds until the next closing.

    Args:
        episodes: The room's whole stream.
        first_version: If the room reviews a plan, the room of that plan's first version.
    """
    history, entries = RoomHistory(episodes), list[LogEntry]()
    for record in history.closings:
        closing = record.result_episode
        assert closing is not None
        replaced = []
        if entries and entries[-1].decision.invalid_at is None:
            entries[-1] = _end(entries[-1], closing)
            replaced = [Supersession(decision=entries[-1].decision.id, at=_get_time(closing))]
        if _is_decision(history.get_config(record).proposal, closing.event.verdict):
            entry = _build_entry(history, record)
            replaces = (*replaced, *entry.replaces)
            entries.append(entry.replace(replaces=replaces, first_version=first_version))
    return entries


def _list_context_entries(notes: Sequence[Episode[NoteAdded]]) -> list[LogEntry]:
    """Return an entry for each typed `decision` among a project's notes. It holds until any note replaces it."""
    entries: dict[str, LogEntry] = {}
    for note in notes:
        id, value, at = str(note.id), note.event.value, _get_time(note)
        replaces = [Supersession(decision=each, at=at) for each in note.event.replaces if each in entries]
        for each in replaces:
            entries[each.decision] = _end(entries[each.decision], note)
        if isinstance(value, ProjectDecision):
            decision = LoggedDecision(id=id, question=value.topic, result=value.choice, valid_at=at)
            entries[id] = LogEntry(decision=decision, replaces=tuple(replaces))
    return list(entries.values())


def _is_decision(asked: Proposal, result: Result) -> bool:
    """A plan is one only if it is accepted."""
    if result.winner is None or asked.plan is None:
        return result.winner is not None
    return result.winner.label == "yes" and result.outcome != "tied" and not result.provisional


def _get_time(episode: Episode) -> datetime:
    """A room's events run ahead of a stopped clock, by which its decision would never have been made."""
    return min(episode.occurred_at, episode.recorded_at)


def _end(entry: LogEntry, successor: Episode) -> LogEntry:
    return entry.replace(decision=entry.decision.replace(invalid_at=_get_time(successor)))


def _build_entry(history: RoomHistory, record: RoundRecord) -> LogEntry:
    closing, config = record.result_episode, history.get_config(record)
    assert closing is not None
    result, proposal = closing.event.verdict, config.proposal
    effects, replaces = list_effects(proposal.project_context, result), list[Supersession]()
    for precedent, effect in effects.items():
        if effect == "replaced":
            for id in (precedent.decision, *precedent.predecessors):
                replaces.append(Supersession(decision=id, item=precedent.item, at=_get_time(closing)))
    assert result.winner is not None
    parts = proposal.list_parts(result.winner)
    decision = LoggedDecision(
        id=str(closing.id),
        room_id=proposal.room,
        question=proposal.question,
        result=label_winner(result.winner, proposal),
        items=_list_items(proposal, result),
        binding=result.is_firm and "too_few" not in effects.values(),
        valid_at=_get_time(closing),
    )
    if proposal.plan:
        decision = decision.replace(question=proposal.issues[0].name, result="the plan is accepted")
    return LogEntry(
        decision=decision,
        headline=closing.event.summary.decision if closing.event.summary else "",
        replaces=tuple(replaces),
        related=tuple(each.decision for each, effect in effects.items() if effect == "undetermined"),
        options=tuple(proposal.list_labels()),
        over_at=max(filter(None, (issue.find_booked(each).end for issue, each in parts)), default=None),
        is_unchecked=not proposal.project_context.checked or proposal.project_context.lacks_decisions,
        voters=config.proposal.participants,
        is_by_few=result.outcome == "decided_by_few",
    )


def _list_items(proposal: Proposal, result: Result) -> tuple[str, ...]:
    """Return the parts of a result, each of which can be overturned alone."""
    if result.winner is None:
        return ()
    choices, items = {choice.issue: choice for choice in result.winner.choices}, list[str]()
    for issue in _name_owners(proposal):
        if issue.name in choices:
            items += issue.list_decided(choices[issue.name], ZoneInfo(proposal.timezone))
    return tuple(items) if len(items) > 1 or proposal.plan else ()


def _name_owners(proposal: Proposal) -> Sequence[Issue]:
    if proposal.plan is None:
        return proposal.issues
    items = [each.replace(owner=each.owner and proposal.get_name(each.owner)) for each in proposal.plan.items]
    return [proposal.issues[0].replace(plan=proposal.plan.replace(items=items))]
