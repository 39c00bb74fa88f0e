"""Rooms and tasks as a twin's chat cites them, so that erasing one also erases the answers that mention it."""

from collections.abc import Mapping
from copy import replace
from datetime import date

from actors.chatting.workspace import OwnTask, ToolResult
from parley.chat import PageLink
from parley.description import format_day
from parley.plan import Decision, PlanLine
from parley.records import Evidence
from serving.stores.plan_store import PlanStore
from serving.stores.room_index import ListedRoom


def quote_room(text: str, room: ListedRoom, *more: Evidence) -> ToolResult:
    """Cite a room for a text that may repeat its words, so that a withdrawal there hides the answer."""
    return replace(cite_room(text, room, *more), quoted_rooms={room.asked.room: room.summary.version})


def cite_room(text: str, room: ListedRoom, *more: Evidence) -> ToolResult:
    """Build a tool's result from a text about a room, with a link and a citation.

    It cites the latest result, or else the opening, so that erasing or redacting the room erases the answer.
    """
    question = room.asked.text
    evidence = Evidence(
        id=room.evidence_id, source="result", quote=f"Question: {question}", whose="record", valid_from=room.evidence_at
    )
    link = PageLink(label=room.title, fragment=f"#/rooms/{room.asked.room}")
    return ToolResult(text, (evidence, *more), link)


async def list_own_tasks(plans: PlanStore, person: str, projects: Mapping[str, str], today: date) -> list[OwnTask]:
    """List the open tasks that a person has or could take, by date, then their done ones, the latest first.

    Args:
        projects: The titles of their projects, by ID.
    """
    tasks: list[tuple[PlanLine, OwnTask]] = []
    for project, title in projects.items():
        for decision in (await plans.load(project)).decisions:
            for line in decision.lines:
                is_own = line.owner == person and line.state != "ended"
                is_free = line.state == "holds" and (line.is_offered or not line.owner)
                if line.task and (is_own or is_free):
                    task = OwnTask(
                        project=project,
                        line=line.id,
                        label=line.task.label,
                        is_done=line.state == "done",
                        cited=_cite_task(line.task.label, line, decision, title, today),
                        is_free=not is_own,
                        is_overdue=line.is_overdue(today),
                    )
                    tasks.append((line, task))

    tasks.sort(key=lambda pair: _rank_task(pair[0]))
    return [task for _, task in tasks]


def _cite_task(label: str, line: PlanLine, decision: Decision, project: str, today: date) -> ToolResult:
    """Describe a task, as in "“Hosting” in “Club”, due Friday 15 January 2027, overdue", and cite its room."""
    details = [f"“{label}” in “{project}”", f"due {format_day(line.due)}" if line.due else "without a date"]
    if line.is_overdue(today):
        details.append("overdue")
    if line.is_offered:
        details.append("only offered")
    if not decision.is_firm:
        details.append("not firmly decided")

    room = f"Question: {decision.title}" if decision.has_room else decision.title
    cited = Evidence(
        id=decision.evidence_id, source="result", quote=room, whose="record", valid_from=decision.decided_at
    )
    link = PageLink(label=decision.title, fragment=f"#/rooms/{line.room_id}") if decision.has_room else None
    return ToolResult(", ".join(details), (cited,), link)


def _rank_task(line: PlanLine) -> tuple[bool, float]:
    """Return a sort key: open tasks by their date, and then those that are done, the latest first."""
    return (True, -line.left_at.timestamp()) if line.left_at else (False, (line.due or date.max).toordinal())
