"""The A2A methods. The SDK's default handler keeps running tasks in one process; here, rooms' actors run them."""

import json
import logging
import re
from collections.abc import AsyncGenerator, Generator
from contextlib import contextmanager, suppress
from dataclasses import replace
from datetime import UTC, datetime
from importlib.metadata import version
from typing import Any, NoReturn, override

from a2a import types
from a2a.helpers import get_data_parts, get_message_text, new_data_part, new_text_part
from a2a.server.context import ServerCallContext
from a2a.server.events import Event
from a2a.server.request_handlers import RequestHandler, validate_request_params
from a2a.server.request_handlers.response_helpers import agent_card_to_dict
from a2a.server.routes import create_jsonrpc_routes
from a2a.types import (
    AgentCapabilities,
    AgentCard,
    AgentInterface,
    AgentSkill,
    Artifact,
    ListTasksRequest,
    ListTasksResponse,
    Message,
    Role,
    Task,
    TaskState,
    TaskStatus,
)
from a2a.utils import errors
from a2a.utils.errors import (
    ContentTypeNotSupportedError,
    InvalidParamsError,
    TaskNotFoundError,
    UnsupportedOperationError,
)
from a2a.utils.task import validate_page_size
from fastapi import Request, Response
from pydantic_core import from_json

from memory.journal.receipts import RoomTask
from negotiation.record import format_markdown
from parley.errors import RequestError, ServerError
from parley.identity import UID_PATTERN, derive_id
from serving.api.projects import list_accessible_projects
from serving.api.room_view import RoomState
from serving.api.rooms import find_room_task, get_room, list_room_tasks, wait_for_room
from serving.api.schema import Problem
from serving.api.submissions.changes import cancel_room
from serving.auth.access import Access
from serving.integrations.agent_tool import AgentTool, ToolCall
from serving.integrations.reports import report_room
from serving.integrations.toolset import INSTRUCTIONS, TOOLS, describe_error, get_tool
from serving.services import Services

log = logging.getLogger(__name__)

MAX_WAIT_S = 300
"""After this time, a blocking call or a stream ends with the task still working."""
_STARTS_TASK = ("open_room", "submit_plan")
_MEDIA_TYPES = ("application/json", "text/plain")
_USAGE = (
    'Send {"skill": ID, ...arguments} as one data part, or as text. Any other text is put to all members of your '
    "project as a question or a proposal."
)
OPEN_STATES = (TaskState.TASK_STATE_WORKING, TaskState.TASK_STATE_INPUT_REQUIRED)

_DEFAULT_PAGE_SIZE = 50
_STATES = {
    "draft": TaskState.TASK_STATE_INPUT_REQUIRED,
    "open": TaskState.TASK_STATE_WORKING,
    "completed": TaskState.TASK_STATE_COMPLETED,
    "cancelled": TaskState.TASK_STATE_CANCELED,
    "failed": TaskState.TASK_STATE_FAILED,
}


async def handle_request(request: Request, services: Services, access: Access) -> Response:
    """Answer one JSON-RPC request of protocol 1.0 or 0.3."""
    (route,) = create_jsonrpc_routes(_Handler(ToolCall(services, access)), "/a2a", enable_v0_3_compat=True)
    return await route.endpoint(request)


@contextmanager
def _convert_errors() -> Generator[None]:
    try:
        yield
    except (RequestError, ServerError) as error:
        kind = errors.InternalError if Problem.from_error(error).status >= 500 else errors.InvalidParamsError
        raise kind(describe_error(error)) from error
    except errors.A2AError:
        raise
    except Exception as error:  # The SDK would send its message to the caller.
        log.exception("An A2A request failed")
        raise errors.InternalError("Internal error. See the server's log.") from error


class _Handler(RequestHandler):
    def __init__(self, call: ToolCall) -> None:
        self._call = call

    @override
    @validate_request_params
    async def on_message_send(
        self, params: types.SendMessageRequest, context: ServerCallContext
    ) -> types.Task | types.Message:
        with _convert_errors():
            result = await _handle_message(params.message, self._call)
            if isinstance(result, types.Message) or params.configuration.return_immediately:
                return result
            return await self._wait(result.id) if result.status.state in OPEN_STATES else result

    @override
    @validate_request_params
    async def on_message_send_stream(
        self, params: types.SendMessageRequest, context: ServerCallContext
    ) -> AsyncGenerator[Event]:
        with _convert_errors():
            yield (result := await _handle_message(params.message, self._call))
            for event in await self._wait_for_updates(result) if isinstance(result, types.Task) else ():
                yield event

    @override
    async def on_subscribe_to_task(
        self, params: types.SubscribeToTaskRequest, context: ServerCallContext
    ) -> AsyncGenerator[Event]:
        with _convert_errors():
            if (task := await _load_task(params.id, self._call)).status.state not in OPEN_STATES:
                raise errors.UnsupportedOperationError("The task has ended. Read it with GetTask.")
            yield task
            for event in await self._wait_for_updates(task):
                yield event

    @override
    async def on_get_task(self, params: types.GetTaskRequest, context: ServerCallContext) -> types.Task:
        with _convert_errors():
            return await _load_task(params.id, self._call)

    @override
    async def on_list_tasks(
        self, params: types.ListTasksRequest, context: ServerCallContext
    ) -> types.ListTasksResponse:
        with _convert_errors():
            return await list_tasks(params, self._call)

    @override
    async def on_cancel_task(self, params: types.CancelTaskRequest, context: ServerCallContext) -> types.Task:
        with _convert_errors():
            task = await _load_task(params.id, self._call)
            if task.status.state not in (*OPEN_STATES, types.TaskState.TASK_STATE_CANCELED):
                raise errors.TaskNotCancelableError("The task has ended. The skill cancel_room withdraws its result.")
            await cancel_room(self._call.services, self._call.access, task.id)
            return await self._wait(task.id)

    @override
    async def on_get_extended_agent_card(self, params: object, context: ServerCallContext) -> NoReturn:
        raise errors.UnsupportedOperationError("The public agent card is complete.")

    async def _refuse_push(self, params: object, context: ServerCallContext) -> NoReturn:
        raise errors.PushNotificationNotSupportedError("Use a webhook: POST /projects/{id}/webhooks.")

    on_create_task_push_notification_config = on_get_task_push_notification_config = _refuse_push
    on_list_task_push_notification_configs = on_delete_task_push_notification_config = _refuse_push

    async def _wait(self, room: str) -> types.Task:
        await wait_for_room(self._call.services, self._call.access, room, MAX_WAIT_S)
        return await _load_task(room, self._call)

    async def _wait_for_updates(self, task: types.Task) -> list[Event]:
        if task.status.state != types.TaskState.TASK_STATE_WORKING:
            return []
        task = await self._wait(task.id)
        artifacts = (
            types.TaskArtifactUpdateEvent(task_id=task.id, context_id=task.context_id, artifact=each, last_chunk=True)
            for each in task.artifacts
        )
        return [
            *artifacts,
            types.TaskStatusUpdateEvent(task_id=task.id, context_id=task.context_id, status=task.status),
        ]


# --- Carry out the operation that an A2A message asks for, once. The SDK runs a repeated message again. Here, the
# caller and the message ID are the operation's idempotency key, which covers concurrent copies and crashes. A receipt
# in Postgres also stops a late copy from undoing later changes.


async def _handle_message(message: Message, call: ToolCall) -> Task | Message:
    """Return the task that a message starts or continues, or else a message with the operation's result.

    Raises:
        A2AError: The message cannot be read, or its task has ended.
        RequestError: The operation failed, or the message ID was used for other content (409).
    """
    key = derive_id("a2a", call.access.caller.subject, message.message_id).hex
    skill, values = await _read_request(message, call)
    tool = get_tool(skill)
    call = replace(call, key=key)
    arguments = tool.parse_arguments(values)
    if tool.effect == "reads" or skill == "tell_twin":  # a twin repeats its stored answer
        return _reply(message, key, await tool.run(arguments, call))
    receipts = call.services.receipts
    receipt = await receipts.claim(key, _hash_content(message))
    if receipt.done:
        return await _load_task(receipt.task, call) if receipt.task else _reply(message, key, {"repeated": True})
    if message.task_id and (await _load_task(message.task_id, call)).status.state not in OPEN_STATES:
        raise UnsupportedOperationError("The task has ended. Leave out `taskId`, and give it as `room_id`.")
    result = await tool.run(arguments, call)
    task, context = (result["room_id"], message.context_id) if skill in _STARTS_TASK else (message.task_id, "")
    await receipts.complete(key, task, context)
    return await _load_task(task, call) if task else _reply(message, key, result)


async def _read_request(message: Message, call: ToolCall) -> tuple[str, dict[str, Any]]:
    """Return the skill and its arguments. The text and `taskId` fill those that the data leaves out.

    `referenceTaskIds` is ignored: it only says that tasks are related, and some clients set it on every message.
    """
    if any(part.WhichOneof("content") not in ("text", "data") for part in message.parts):
        raise ContentTypeNotSupportedError("Send text and data parts, not files.")
    if not re.fullmatch(r"[ -~]{0,200}", message.context_id):
        raise InvalidParamsError("`contextId` may have at most 200 printable ASCII characters.")
    data = get_data_parts(message.parts)
    text = get_message_text(message)
    if not data and text.lstrip().startswith("{"):  # Some clients cannot send data parts.
        data = [_parse_json(text)]
        text = ""
    if data[1:] or not all(isinstance(each, dict) for each in data):
        raise InvalidParamsError('Send one data part: {"skill": ID, ...arguments}.')
    values: dict[str, Any] = data[0] if data else {"skill": "open_room", "project": await _find_project(message, call)}
    skill = str(values.pop("skill", ""))
    if message.task_id and skill in _STARTS_TASK:
        raise UnsupportedOperationError("This starts a new task. Leave out `taskId`.")
    implied = dict.fromkeys(("text", "question", "topic", "message"), text) | {"room_id": message.task_id}
    offered = get_tool(skill).input_schema["properties"]
    return skill, {name: value for name, value in implied.items() if value and name in offered} | values


def _parse_json(text: str) -> Any:
    try:
        return from_json(text)
    except ValueError as error:
        raise InvalidParamsError(f'Text that starts with "{{" must be JSON: {error}.') from error


async def _find_project(message: Message, call: ToolCall) -> str:
    """Return the ID of the project that `contextId` names, or else of the caller's only one."""
    projects = await list_accessible_projects(call.services, call.access)
    projects = [each for each in projects if each.id == message.context_id] or projects
    if len(projects) != 1:
        raise InvalidParamsError('Set `contextId` to the ID of one of your projects: {"skill": "list_projects"}.')
    return projects[0].id


def _hash_content(message: Message) -> str:
    content = [get_data_parts(message.parts), get_message_text(message), message.task_id]
    return derive_id("content", message.message_id, json.dumps(content, sort_keys=True)).hex


def _reply(message: Message, key: str, data: dict[str, Any]) -> Message:
    return Message(
        message_id=key, context_id=message.context_id or key, role=Role.ROLE_AGENT, parts=[new_data_part(data)]
    )


# --- The agent card: one skill per tool.


def build_agent_card(url: str, *, needs_token: bool) -> dict[str, Any]:
    """Return the agent card of the JSON-RPC endpoint at `url`, as JSON."""
    agent = AgentCard(
        name="Parley",
        description=f"{INSTRUCTIONS} {_USAGE}",
        version=version("parley"),
        supported_interfaces=[
            AgentInterface(url=url, protocol_binding="JSONRPC", protocol_version=each) for each in ("1.0", "0.3")
        ],
        capabilities=AgentCapabilities(streaming=True, push_notifications=False),
        default_input_modes=_MEDIA_TYPES,
        default_output_modes=_MEDIA_TYPES,
        skills=[_describe_skill(*each) for each in TOOLS.items()],
    )
    agent.security_schemes["bearer"].http_auth_security_scheme.scheme = "Bearer"
    if needs_token:
        agent.security_requirements.add().schemes["bearer"].SetInParent()
    return agent_card_to_dict(agent)


def _describe_skill(name: str, tool: AgentTool) -> AgentSkill:
    schema = tool.input_schema
    return AgentSkill(
        id=name,
        name=name.replace("_", " ").capitalize(),
        description=f"{tool.description} Arguments: {json.dumps(schema['properties'], ensure_ascii=False)}",
        tags=["group decisions", tool.effect],
        examples=[json.dumps({"skill": name} | dict.fromkeys(schema.get("required", ()), "..."))],
    )


# --- Show rooms as A2A tasks. A task is built from the journal on every read, under the permissions of that moment.


async def _load_task(room: str, call: ToolCall) -> Task:
    """Return a room as a task. Raises TaskNotFoundError alike if it is missing and if it is somebody else's."""
    if not re.fullmatch(UID_PATTERN, room):
        raise TaskNotFoundError
    try:
        listed = await find_room_task(call.services, call.access, room)
        state = await get_room(call.services, call.access, room)
    except RequestError as error:
        if error.status in (403, 404):
            raise TaskNotFoundError from error
        raise
    if listed is None:
        raise TaskNotFoundError
    task = _build_task(listed)
    if task.status.state in OPEN_STATES:
        _explain_wait(task, state)
    elif state.result:
        parts = [new_data_part(report_room(state)), new_text_part(_describe_result(state))]
        task.artifacts.append(Artifact(artifact_id=f"{room}-{state.result.round}", name="result", parts=parts))
    return task


async def list_tasks(request: ListTasksRequest, call: ToolCall) -> ListTasksResponse:
    """List the rooms of the caller's projects, by their last change of state. Only those that go on are replayed."""
    validate_page_size(size := request.page_size or _DEFAULT_PAGE_SIZE)
    moment, _, room = request.page_token.partition("/")
    try:
        cursor = {"before_at": datetime.fromisoformat(moment) if moment else None, "before_room": room}
    except ValueError:
        raise InvalidParamsError("Take `pageToken` from the previous page.") from None
    stages = [stage for stage, state in _STATES.items() if request.status in (TaskState.TASK_STATE_UNSPECIFIED, state)]
    filters = {"stages": stages, "context": request.context_id, "since": request.status_timestamp_after.ToDatetime(UTC)}
    page, total = await list_room_tasks(call.services, call.access, {**filters, **cursor, "limit": size + 1})
    tasks = list[Task]()
    for task in map(_build_task, page[:size]):
        needs_events = request.include_artifacts or task.status.state in OPEN_STATES
        with suppress(TaskNotFoundError):  # deleted meanwhile
            tasks.append(await _load_task(task.id, call) if needs_events else task)
    token = f"{page[size - 1].since.isoformat()}/{page[size - 1].id}" if page[size:] else ""
    return ListTasksResponse(tasks=tasks, next_page_token=token, page_size=size, total_size=total)


def _build_task(room: RoomTask) -> Task:
    """A task ends when its room first closes, and stays so, because A2A does not reopen tasks."""
    return Task(id=room.id, context_id=room.context, status=TaskStatus(state=_STATES[room.stage], timestamp=room.since))


def _explain_wait(task: Task, state: RoomState) -> None:
    text = ""
    if state.status == "draft":
        text = f"{state.understanding.text}\nConfirm this on the page, or with PATCH /rooms/{task.id}."
    elif state.progress.waiting_for:
        text = state.record.headline
    if text:
        message = Message(
            message_id=derive_id("message", task.id, text).hex,
            task_id=task.id,
            context_id=task.context_id,
            role=Role.ROLE_AGENT,
            parts=[new_text_part(text)],
        )
        task.status.message.CopyFrom(message)


def _describe_result(state: RoomState) -> str:
    """Return the record, and any findings on a plan, for agents that read only text."""
    findings = state.review.report if state.review else ()
    return "\n".join([format_markdown(state.record), *findings])
