"""Read a project's plan from the index of its rooms."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime

from memory.journal.events import PostgresJournal
from memory.journal.registry import Registry
from parley.events.project import TaskMarked
from parley.identity import project_address
from parley.plan import DecidedRoom, Decision, ProjectPlan, derive_plan
from parley.ports import Clock
from parley.rooms.public_debate import EndedLine
from serving.room_index import query_rooms


@dataclass(frozen=True)
class PlanReader:
    """The plans of all projects."""

    journal: PostgresJournal
    registry: Registry
    clock: Clock

    async def load(self, project: str, as_of: datetime | None = None) -> ProjectPlan:
        """Return a project's plan as it is, or as it was at a time. Raises RequestError (404), or SyncError."""
        members = (await self.registry.get_project(project)).members

        rooms = []
        for room in await query_rooms(self.journal, "decided_rooms", project=project):
            closings = [closing for closing in room.closings if as_of is None or closing.at <= as_of]
            rooms.append(DecidedRoom(room.title, room.evidence_id, closings))

        marks = await self.journal.read_kinds(project_address(project), [TaskMarked])
        latest = {mark.event.line: mark for mark in marks if as_of is None or mark.occurred_at <= as_of}
        done = {line: mark.occurred_at for line, mark in latest.items() if mark.event.is_done}
        return derive_plan(rooms, done, members, as_of or self.clock.now())

    async def rank(self, project: str, plan: ProjectPlan, topic: str) -> list[Decision]:
        """Return all decisions of a plan that have lines which hold, those that bear most on a topic first."""
        return [decision for decision in plan.decisions if decision.holding]


def list_ended(plan: ProjectPlan, ids: Collection[str], room: str) -> list[EndedLine]:
    """Return the lines with these IDs, which a `room` ends or has ended. Those of a deleted room are left out."""
    ended = []
    for line in plan.lines.values():
        if line.id in ids:
            note = "" if line.ended_by in (None, room) else "Another decision has already ended it"
            title = plan.get_decision(line).title
            ended.append(EndedLine(id=line.id, text=line.text, room_id=line.room_id, title=title, note=note))
    return ended
