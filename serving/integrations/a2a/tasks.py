"""Show rooms as A2A tasks. A task is built from the journal on every read, under the permissions of that moment."""

import re

from a2a.helpers import new_data_part, new_text_part
from a2a.types import Artifact, ListTasksRequest, ListTasksResponse, Message, Role, Task, TaskState, TaskStatus
from a2a.utils.errors import InvalidParamsError, TaskNotFoundError
from a2a.utils.task import validate_page_size

from negotiation.record import format_markdown
from parley.errors import RequestError
from parley.identity import UID_PATTERN, derive_id
from serving.integrations.agent_operation import OperationCall
from serving.integrations.operations import build_room_report
from serving.schemas.rooms import RoomState
from serving.services.projects import list_accessible_projects
from serving.services.room_views import view_project_rooms
from serving.services.rooms import get_room

OPEN_STATES = (TaskState.TASK_STATE_WORKING, TaskState.TASK_STATE_INPUT_REQUIRED)

_LISTED_ROOMS = 200  # per project
_DEFAULT_PAGE_SIZE = 50
_ENDINGS = {"cancelled": TaskState.TASK_STATE_CANCELED, "failed": TaskState.TASK_STATE_FAILED}


async def load_task(room: str, call: OperationCall) -> Task:
    """Return a room as a task. Raises TaskNotFoundError alike if it is missing and if it is somebody else's."""
    if not re.fullmatch(UID_PATTERN, room):
        raise TaskNotFoundError
    try:
        state = await get_room(call.replica, call.access, room)
    except RequestError as error:
        if error.status in (403, 404):
            raise TaskNotFoundError from error
        raise
    task = await _build_task(state, call)
    if state.verdict and task.status.state not in OPEN_STATES:
        name, result = ("review", state.review) if state.review else ("verdict", build_room_report(state))
        parts = [new_data_part(result.model_dump(mode="json")), new_text_part(_describe_result(state))]
        task.artifacts.append(Artifact(artifact_id=f"{room}-{state.round}", name=name, parts=parts))
    return task


async def list_tasks(request: ListTasksRequest, call: OperationCall) -> ListTasksResponse:
    """List the latest rooms of the caller's projects, the last updated first."""
    validate_page_size(size := request.page_size or _DEFAULT_PAGE_SIZE)
    tasks = list[Task]()
    for project in await list_accessible_projects(call.replica, call.access):
        async for view in await view_project_rooms(call.replica, call.access, project.id, _LISTED_ROOMS):
            tasks.append(await _build_task(view.build_state(), call))
    tasks = sorted((each for each in tasks if _matches(each, request)), key=_get_cursor, reverse=True)
    if request.page_token and not request.page_token.partition("/")[0].isdigit():
        raise InvalidParamsError("Take `pageToken` from the previous page.")
    rest = [each for each in tasks if not request.page_token or _get_cursor(each) < request.page_token]
    return ListTasksResponse(
        tasks=[await load_task(each.id, call) if request.include_artifacts else each for each in rest[:size]],
        next_page_token=_get_cursor(rest[size - 1]) if rest[size:] else "",
        page_size=size,
        total_size=len(tasks),
    )


def _matches(task: Task, request: ListTasksRequest) -> bool:
    return (
        request.context_id in ("", task.context_id)
        and request.status in (TaskState.TASK_STATE_UNSPECIFIED, task.status.state)
        and task.status.timestamp.ToMicroseconds() >= request.status_timestamp_after.ToMicroseconds()
    )


def _get_cursor(task: Task) -> str:
    return f"{task.status.timestamp.ToMicroseconds():020}/{task.id}"


async def _build_task(state: RoomState, call: OperationCall) -> Task:
    """A task ends when its room first closes, and stays so, because A2A does not reopen tasks."""
    context = await call.replica.receipts.find_context(state.room_id) or state.project
    task = Task(id=state.room_id, context_id=context, status=TaskStatus(state=TaskState.TASK_STATE_WORKING))
    task.status.timestamp.FromDatetime(max(step.at for step in state.timeline))
    closings = [each for each in state.history if each.closed_by]
    text = ""
    if closings:
        task.status.state = _ENDINGS.get(closings[-1].outcome, TaskState.TASK_STATE_COMPLETED)
    elif state.status == "draft":
        text = f'{state.understanding.text}\nConfirm with {{"skill": "correct_room"}}, or add the correct `issues`.'
        task.status.state = TaskState.TASK_STATE_INPUT_REQUIRED
    elif state.waiting_for:
        text = state.headline
    if text:
        message = Message(
            message_id=derive_id("message", task.id, text).hex,
            task_id=task.id,
            context_id=context,
            role=Role.ROLE_AGENT,
            parts=[new_text_part(text)],
        )
        task.status.message.CopyFrom(message)
    return task


def _describe_result(state: RoomState) -> str:
    """Return the record, and any findings on a plan, for agents that read only text."""
    findings = state.review.report if state.review else ()
    return "\n".join([format_markdown(state.record), *findings])
