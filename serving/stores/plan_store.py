"""Read a project's plan from its ledger, append to that, and search it in the graph."""

import logging
from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from itertools import takewhile

from actors.chatting.decisions import MAX_DECISIONS, FoundDecision
from graph.ontology import Relation
from graph.plan import build_plan_facts
from graph.queries import PLAN_FACT_IDS
from memory.journal.events import PostgresJournal
from parley.description import format_day
from parley.errors import PlanConflict, RetrievalError
from parley.events.project import LedgerEvent
from parley.identity import new_transaction, project_group
from parley.ledger import Ledger
from parley.plan import Decision, PlanLine, ProjectPlan
from parley.ports import Clock, FactGraph
from parley.records import Fact
from parley.rooms.public_debate import EndedLine

_BEST = 4
_NEWEST = 3
_MAX_MATCHES = 40  # lines
_ALREADY_GONE = "It has been ended or done meanwhile, so this cannot be adopted as it is"

log = logging.getLogger(__name__)


@dataclass(frozen=True)
class PlanStore:
    """The plans of all projects. Its methods raise SyncError if Postgres fails."""

    journal: PostgresJournal
    clock: Clock
    graph: FactGraph

    async def load(self, project: str, as_of: datetime | None = None) -> ProjectPlan:
        """Return a project's plan as it is, or as it was at a time. That of an unknown project is empty."""
        ledger = await self.journal.read_ledger(project)
        if as_of:
            ledger = Ledger(project, list(takewhile(lambda stored: stored.occurred_at <= as_of, ledger.entries)))
        return ledger.read(as_of or self.clock.now())

    async def append(self, project: str, write: Callable[[ProjectPlan], LedgerEvent | None]) -> ProjectPlan:
        """Append the entry, if any, that `write` makes of a project's plan, and return the plan after it.

        `write` is called again if another entry comes first. Its errors are passed on.
        """
        while True:
            now = self.clock.now()
            ledger = await self.journal.read_ledger(project)
            entry = write(ledger.read(now))
            transaction = new_transaction()
            with suppress(PlanConflict):
                await self.journal.append(
                    ledger.build_events(entry, f"plan:{transaction}", now) if entry else [], transaction
                )
                return await self.load(project)

    async def rank(self, project: str, plan: ProjectPlan, topic: str) -> list[Decision]:
        """Return all decisions of a plan that have lines which hold, those that bear most on a topic first.

        The plan may be that of an earlier time. If it is small, or the graph is unavailable, the newest come first.
        """
        return await self._order(project, plan, plan.holding, topic)

    async def find_for_chat(self, project: str, query: str, as_of: datetime | None) -> list[FoundDecision]:
        """Return decisions of the plan as it is, or as it was at a time, those that bear most on a question first."""
        today = await self.load(project)
        plan = await self.load(project, as_of) if as_of else today
        history = [
            one for one in plan.decisions if not one.holding and any(line.state != "ended" for line in one.lines)
        ]
        ranked = await self._order(project, plan, [*plan.holding, *history], query)
        return FoundDecision.build_all(ranked[:MAX_DECISIONS], plan, today)

    async def compare_graph(self, project: str) -> tuple[list[Fact], list[str]]:
        """Return the facts of a plan that the graph lacks, and the evidence IDs of those that it should not have.

        A deleted project has an empty plan. Raises RetrievalError or SyncError.
        """
        facts = build_plan_facts(project, await self.load(project))
        rows = await self.graph.cypher(project_group(project), PLAN_FACT_IDS)
        stored = set(rows[0]["ids"] if rows else ())
        return [fact for id, fact in facts.items() if id not in stored], list(stored.difference(facts))

    async def _order(
        self, project: str, plan: ProjectPlan, decisions: Sequence[Decision], topic: str
    ) -> list[Decision]:
        """Return some of a plan's decisions with the best matches first, and the others in their order.

        The newest are always near the top, because the graph may lack them, and a question about them names no topic.
        """
        by_room = {decision.room_id: decision for decision in decisions}
        if len(by_room) <= _BEST + _NEWEST:
            return list(by_room.values())

        matches = [room for room in await self._search_rooms(project, plan, topic) if room in by_room]
        newest = [decision.room_id for decision in plan.holding[:_NEWEST]]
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


def _name_line(plan: ProjectPlan, line: PlanLine) -> str:
    """Return a line's words, or its task as the plan shows it, with the owner and the last day that it has now."""
    if line.task is None:
        return line.text
    terms = [plan.names.get(line.owner or "", "No owner"), f"due {format_day(line.due)}" if line.due else ""]
    return f"{line.task.label} — {' · '.join(filter(None, terms))}"


def list_ended(plan: ProjectPlan, ids: Collection[str], room: str) -> list[EndedLine]:
    """Return the lines with these IDs, which a `room` ends or has ended."""
    ended = []
    for line in plan.lines.values():
        if line.id in ids:
            note = _ALREADY_GONE if line.state in ("ended", "done") and line.ended_by != room else ""
            decision = plan.get_decision(line)
            source = line.room_id if decision.has_room else ""
            ended.append(
                EndedLine(id=line.id, text=_name_line(plan, line), room_id=source, title=decision.title, note=note)
            )
    return ended
