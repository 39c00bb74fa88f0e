"""Read a project's plan from the index of its rooms, and search it in the graph."""

import logging
from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime

from actors.chat.decisions import MAX_DECISIONS, FoundDecision
from graph.ontology import Relation
from graph.plan import build_plan_facts
from graph.queries import PLAN_FACT_IDS
from memory.journal.events import PostgresJournal
from memory.journal.registry import Registry
from parley.errors import RequestError, RetrievalError
from parley.events.project import TaskMarked
from parley.identity import project_address, project_group
from parley.plan import Decision, ProjectPlan, derive_plan
from parley.ports import Clock, FactGraph
from parley.records import Fact
from parley.rooms.public_debate import EndedLine
from serving.room_index import load_decided_rooms

_BEST = 4
_NEWEST = 3
_MAX_MATCHES = 40  # lines
_ALREADY_ENDED = "Another decision has already ended it, so this cannot be adopted as it is"

log = logging.getLogger(__name__)


@dataclass(frozen=True)
class PlanReader:
    """The plans of all projects."""

    journal: PostgresJournal
    registry: Registry
    clock: Clock
    graph: FactGraph

    async def load(self, project: str, as_of: datetime | None = None) -> ProjectPlan:
        """Return a project's plan as it is, or as it was at a time. Raises RequestError (404), or SyncError."""
        members = (await self.registry.get_project(project)).members

        rooms = await load_decided_rooms(self.journal, project)
        if as_of:
            rooms = [room.rewind_to(as_of) for room in rooms]

        marks = await self.journal.read_kinds(project_address(project), [TaskMarked])
        latest = {mark.event.line: mark for mark in marks if as_of is None or mark.occurred_at <= as_of}
        done = {line: mark.occurred_at for line, mark in latest.items() if mark.event.is_done}
        return derive_plan(rooms, done, members, as_of or self.clock.now())

    async def rank(self, project: str, plan: ProjectPlan, topic: str) -> list[Decision]:
        """Return all decisions of a plan that have lines which hold, those that bear most on a topic first.

        The plan may be that of an earlier time. If it is small, or the graph is unavailable, the newest come first.
        """
        return [decision for decision in await self._order(project, plan, topic) if decision.holding]

    async def find_for_chat(self, project: str, query: str, as_of: datetime | None) -> list[FoundDecision]:
        """Return decisions of the plan as it is, or as it was at a time, those that bear most on a question first."""
        today = await self.load(project)
        plan = await self.load(project, as_of) if as_of else today
        ranked = await self._order(project, plan, query)
        return FoundDecision.build_all(ranked[:MAX_DECISIONS], plan, today)

    async def compare_graph(self, project: str) -> tuple[list[Fact], list[str]]:
        """Return the facts of a plan that the graph lacks, and the evidence IDs of those that it should not have.

        A deleted project has an empty plan. Raises RetrievalError or SyncError.
        """
        try:
            facts = build_plan_facts(project, await self.load(project))
        except RequestError:
            facts = {}

        rows = await self.graph.cypher(project_group(project), PLAN_FACT_IDS)
        stored = set(rows[0]["ids"] if rows else ())
        return [fact for id, fact in facts.items() if id not in stored], list(stored.difference(facts))

    async def _order(self, project: str, plan: ProjectPlan, topic: str) -> list[Decision]:
        """Return the decisions that have not been ended altogether: the best matches, and then those that hold.

        The newest are always near the top, because the graph may lack them, and a question about them names no topic.
        """
        standing = [decision for decision in plan.decisions if any(line.state != "ended" for line in decision.lines)]
        by_room = {decision.room_id: decision for decision in sorted(standing, key=lambda found: not found.holding)}
        if len(by_room) <= _BEST + _NEWEST:
            return list(by_room.values())

        matches = [room for room in await self._search_rooms(project, plan, topic) if room in by_room]
        newest = [decision.room_id for decision in standing if decision.holding][:_NEWEST]
        return [by_room[room] for room in dict.fromkeys([*matches[:_BEST], *newest, *matches, *by_room])]

    async def _search_rooms(self, project: str, plan: ProjectPlan, topic: str) -> list[str]:
        """Return the rooms whose lines match a topic, best first. A line that ended lately leads to what ended it."""
        at = plan.decisions[0].decided_at  # No line of this plan has begun or been ended since.
        try:
            facts = await self.graph.search(
                project_group(project), topic, anchor=None, at=at, limit=_MAX_MATCHES, relations=[Relation.DECIDED]
            )
        except RetrievalError as error:
            log.warning("the plan cannot be searched", exc_info=error)
            return []

        lines = plan.lines
        found = [lines[fact.target.key] for fact in facts if fact.target.key in lines]
        return list(dict.fromkeys(line.ended_by or line.room_id for line in found))


def list_ended(plan: ProjectPlan, ids: Collection[str], room: str) -> list[EndedLine]:
    """Return the lines with these IDs, which a `room` ends or has ended. Those of a deleted room are left out."""
    ended = []
    for line in plan.lines.values():
        if line.id in ids:
            note = "" if line.ended_by in (None, room) else _ALREADY_ENDED
            title = plan.get_decision(line).title
            ended.append(EndedLine(id=line.id, text=line.text, room_id=line.room_id, title=title, note=note))
    return ended
