"""A project's plan: what is open, what holds, and who does what by when."""

from collections.abc import Iterator
from datetime import date, datetime
from typing import Annotated
from zoneinfo import ZoneInfo

from pydantic import ConfigDict, Field

from negotiation.records import escape_markdown
from parley.description import format_day
from parley.errors import RequestError
from parley.events.project import TaskMarked
from parley.identity import PersonId, ProjectId, RoomId, new_transaction, project_address, twin_address
from parley.journal import NewEvent
from parley.plan import Decision, PlanLine, ProjectPlan
from parley.schedule import Timestamp
from serving.api.operation import operation, route
from serving.api.proposals import OpenQuestion, list_open_proposals
from serving.api.schema import Schema, Uid
from serving.auth.access import Access
from serving.auth.rules import in_project, is_member
from serving.services import Services

AsOf = Annotated[Timestamp | None, Field(description="Get the plan as it was at this time.")]


class PlanTask(Schema):
    """A line of the plan that is somebody's work."""

    id: str = Field(description="That of its line.")
    room_id: RoomId
    label: str
    text: str = Field(description="Its line as it was decided.")
    owner: PersonId | None = Field(description="Null if they have gone.")
    owner_name: str | None
    due: date | None
    hours: float | None
    is_done: bool
    is_overdue: bool
    may_mark: bool = Field(description="You own it or the project, so you may mark it as done or open.")


class PlanDecision(Schema):
    """The lines that one room has decided."""

    room_id: RoomId
    title: str = Field(description="That of its room.")
    headline: str = Field(
        description="It in one sentence. Empty for a poll, if the title says it, or once a line ends."
    )
    is_firm: bool = Field(description="False if it is provisional, a best guess, or drawn at random.")
    decided_on: date
    lines: list[PlanLine]


class PlanOut(Schema):
    """What still holds of a project's decisions. Only a decision changes it."""

    project: ProjectId
    title: str
    open: list[OpenQuestion] = Field(description="The rooms that are open. Empty with `as_of`.")
    tasks: list[PlanTask] = Field(description="The open ones, by their date, and then those that are done.")
    decisions: list[PlanDecision] = Field(description="The lines that hold, open tasks among them. Newest first.")
    history: list[PlanDecision] = Field(description="Done tasks, past meetings and ended lines.")


class TaskMarkIn(Schema):
    """Whether a task is done."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"is_done": True}]})
    is_done: bool


@route("GET /projects/{id}/plan", errors=[404], core=True)
@operation(in_project("id"))
async def get_plan(services: Services, access: Access, id: Uid, as_of: AsOf = None) -> PlanOut:
    """Get a project's plan: what is open, its tasks, and the lines of its decisions with their IDs."""
    project = await services.adapters.registry.get_project(id)
    plan = await services.adapters.plans.load(id, as_of)
    at = as_of or services.adapters.clock.now()
    is_owner = not as_of and await _owns_project(id, access)

    done = [line for line in plan.lines.values() if line.state == "done"]
    tasks = [_present_task(plan, line, at, access, is_owner=is_owner) for line in (*plan.list_tasks(), *done)]

    decisions = []
    history = []
    for decision in plan.decisions:
        if decision.holding:
            decisions.append(_present_decision(decision, decision.holding))
        if past := [line for line in decision.lines if line.state != "holds"]:
            history.append(_present_decision(decision, past))

    rooms = [] if as_of else await list_open_proposals(services, access, id)
    return PlanOut(project=id, title=project.title, open=rooms, tasks=tasks, decisions=decisions, history=history)


@route("GET /projects/{id}/plan.md", errors=[404])
@operation(in_project("id"))
async def get_plan_markdown(services: Services, access: Access, id: Uid, as_of: AsOf = None) -> str:
    """Get a project's plan as Markdown, without its history."""
    return "\n\n".join(_write_blocks(await get_plan(services, access, id, as_of))) + "\n"


@route("PUT /projects/{id}/tasks/{line}", errors=[404, 409], core=True)
@operation(is_member("id"))
async def mark_task(services: Services, access: Access, id: Uid, line: Uid, body: TaskMarkIn) -> PlanTask:
    """Mark a task as done, which frees its hours, or as open again. Its owner may, and the project's."""
    plan = await services.adapters.plans.load(id)
    found = plan.lines.get(line)
    if found is None or found.task is None:
        raise RequestError("The plan has no such task.", 404, f"Take its ID from GET /projects/{id}/plan.")
    if found.state == "ended":
        raise RequestError("A later decision has ended this task.", 409, "Look for what took its place in the plan.")

    now = services.adapters.clock.now()
    task = _present_task(plan, found, now, access, is_owner=await _owns_project(id, access))
    if not task.may_mark:
        raise RequestError("This task is not yours.", 403, "Ask its owner, or the project's, to mark it.")

    if task.is_done != body.is_done:
        mark = TaskMarked(project=id, room=found.room_id, line=line, is_done=body.is_done)
        await _record_mark(mark, task.owner, services)
    marked = found.replace(state="done" if body.is_done else "holds")
    return _present_task(plan, marked, now, access, is_owner=True)


async def _record_mark(mark: TaskMarked, owner: str | None, services: Services) -> None:
    """Store a mark for the project and, since it frees or books hours, for the twin of the task's owner."""
    transaction = new_transaction()
    at = services.adapters.clock.now()
    streams = [project_address(mark.project), *([twin_address(owner)] if owner else [])]
    events = [NewEvent(stream=stream, key=f"task:{transaction}", occurred_at=at, event=mark) for stream in streams]
    await services.adapters.journal.append(events, transaction)


async def _owns_project(id: str, access: Access) -> bool:
    return access.caller.owner or await access.can_access("ownership", [id])


def _present_task(plan: ProjectPlan, line: PlanLine, now: datetime, access: Access, *, is_owner: bool) -> PlanTask:
    """Convert a line that has a task. `is_owner`: the caller owns the project."""
    task = line.task
    assert task is not None
    return PlanTask(
        id=line.id,
        room_id=line.room_id,
        label=task.label,
        text=line.text,
        owner=task.owner,
        owner_name=task.owner and plan.names.get(task.owner, task.owner),
        due=line.due,
        hours=task.hours,
        is_done=line.state == "done",
        is_overdue=plan.get_decision(line).is_overdue(line, now),
        may_mark=is_owner or (task.owner is not None and task.owner == access.caller.person),
    )


def _present_decision(decision: Decision, lines: list[PlanLine]) -> PlanDecision:
    return PlanDecision(
        room_id=decision.room_id,
        title=decision.title,
        headline=decision.headline,
        is_firm=decision.is_firm,
        decided_on=decision.decided_at.astimezone(ZoneInfo(decision.timezone)).date(),
        lines=lines,
    )


def describe_task(task: PlanTask) -> str:
    """Return a task in plain text, as in "Hosting: Ana, due Friday 15 January 2027, overdue"."""
    details = [task.owner_name or "no owner", task.due and f"due {format_day(task.due)}", task.is_overdue and "overdue"]
    return f"{task.label}: {', '.join(str(detail) for detail in details if detail)}"


def _write_blocks(plan: PlanOut) -> Iterator[str]:
    """Yield the headings and lists of a plan in CommonMark. All that people wrote is escaped."""
    yield f"# {escape_markdown(plan.title)}: the plan"
    if plan.open:
        yield "## Open"
        yield "\n".join(f"- {escape_markdown(room.title)}" for room in plan.open)

    if tasks := [task for task in plan.tasks if not task.is_done]:
        yield "## Tasks"
        yield "\n".join(f"- {escape_markdown(describe_task(task))}" for task in tasks)

    yield "## What holds" if plan.decisions else "No decision holds."
    for decision in plan.decisions:
        yield f"### {escape_markdown(decision.title)}"
        decided = f"Decided on {format_day(decision.decided_on)}{'' if decision.is_firm else ', not firmly'}."
        yield f"{decided} {escape_markdown(decision.headline)}".strip()
        yield "\n".join(f"- {escape_markdown(line.text)}" for line in decision.lines)
