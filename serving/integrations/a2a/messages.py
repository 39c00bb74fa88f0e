"""Carry out the operation that an A2A message asks for, once.

The SDK runs a repeated message again. Here, the caller and the message ID are the operation's idempotency key, which
covers concurrent copies and crashes. A receipt in Postgres also stops a late copy from undoing later changes.
"""

import json
import re
from dataclasses import replace
from typing import Any

from a2a.helpers import get_data_parts, get_message_text, new_data_part
from a2a.types import Message, Role, Task
from a2a.utils.errors import ContentTypeNotSupportedError, InvalidParamsError, UnsupportedOperationError

from parley.identity import derive_id
from serving.integrations.a2a.tasks import OPEN_STATES, load_task
from serving.integrations.agent_operation import OperationCall
from serving.integrations.operations import get_operation
from serving.services.projects import list_accessible_projects
from serving.services.rooms import get_room

_STARTS_TASK = ("open_room", "submit_plan")


async def handle_message(message: Message, call: OperationCall) -> Task | Message:
    """Return the task that a message starts or continues, or else a message with the operation's result.

    Raises:
        A2AError: The message cannot be read, or its task has ended.
        RequestError: The operation failed, or the message ID was used for other content (409).
    """
    key = derive_id("a2a", call.access.caller.subject, message.message_id).hex
    skill, values = await _read_request(message, call)
    operation, call = get_operation(skill), replace(call, key=key)
    arguments = operation.parse_arguments(values)
    if operation.effect == "reads" or skill == "ask_twin":  # a twin repeats its stored answer
        return _reply(message, key, (await operation.run(arguments, call)).model_dump(mode="json"))
    receipts = call.replica.receipts
    receipt = await receipts.claim(key, _hash_content(message))
    if receipt.done:
        return await load_task(receipt.task, call) if receipt.task else _reply(message, key, {"repeated": True})
    if message.task_id and (await load_task(message.task_id, call)).status.state not in OPEN_STATES:
        raise UnsupportedOperationError("The task has ended. Leave out `taskId`, and name it in `referenceTaskIds`.")
    result = (await operation.run(arguments, call)).model_dump(mode="json")
    task, context = (result["room_id"], message.context_id) if skill in _STARTS_TASK else (message.task_id, "")
    await receipts.complete(key, task, context)
    return await load_task(task, call) if task else _reply(message, key, result)


async def _read_request(message: Message, call: OperationCall) -> tuple[str, dict[str, Any]]:
    """Return the skill and its arguments. The text and the referenced task fill those that the data leaves out."""
    if any(part.WhichOneof("content") not in ("text", "data") for part in message.parts):
        raise ContentTypeNotSupportedError("Send text and data parts, not files.")
    if not re.fullmatch(r"[ -~]{0,200}", message.context_id):
        raise InvalidParamsError("`contextId` may have at most 200 printable ASCII characters.")
    data, text = get_data_parts(message.parts), get_message_text(message)
    if data[1:] or not all(isinstance(each, dict) for each in data):
        raise InvalidParamsError('Send one data part: {"skill": ID, ...arguments}.')
    values: dict[str, Any] = data[0] if data else await _address_text(message, call)
    skill, referenced = str(values.pop("skill", "")), next(iter(message.reference_task_ids), "")
    if message.task_id and skill in _STARTS_TASK:
        raise UnsupportedOperationError("This starts a new task. Leave out `taskId`, or move it to `referenceTaskIds`.")
    implied = dict.fromkeys(("text", "question", "topic"), text)
    implied |= {"revises": referenced, "room_id": message.task_id or referenced}
    fields = get_operation(skill).arguments.model_fields
    return skill, {name: value for name, value in implied.items() if value and name in fields} | values


async def _address_text(message: Message, call: OperationCall) -> dict[str, Any]:
    """Text alone revises the plan that it references. Otherwise it is a question for all members."""
    for room in message.reference_task_ids[:1]:
        await load_task(room, call)  # reports a missing room as a missing task
        state = await get_room(call.replica, call.access, room)
        if state.review:
            return {"skill": "submit_plan", "project": state.project, "title": f"Version {state.review.version + 1}"}
    projects = await list_accessible_projects(call.replica, call.access)
    projects = [each for each in projects if each.id == message.context_id] or projects
    if len(projects) != 1:
        raise InvalidParamsError('Set `contextId` to the ID of one of your projects: {"skill": "list_projects"}.')
    return {"skill": "open_room", "project": projects[0].id, "participants": projects[0].members}


def _hash_content(message: Message) -> str:
    content = [get_data_parts(message.parts), get_message_text(message), message.task_id, *message.reference_task_ids]
    return derive_id("content", message.message_id, json.dumps(content, sort_keys=True)).hex


def _reply(message: Message, key: str, data: dict[str, Any]) -> Message:
    return Message(
        message_id=key, context_id=message.context_id or key, role=Role.ROLE_AGENT, parts=[new_data_part(data)]
    )
