"""Tool calling on top of any `ChatModel`.

A set of tools is passed to the model as an output schema, so tool calls are metered, cached and retried like any other
request. `Dialect` sends that schema as OpenAI `tools`, or as structured output to an endpoint that has none.
"""

import json
import operator
from collections.abc import Sequence
from functools import cache, reduce
from inspect import cleandoc
from typing import Annotated, Any, ClassVar

from pydantic import BeforeValidator, Field, ValidationError, create_model

from parley.llm.structured import describe_problems, strict_schema
from parley.ports import ChatMessage, ChatModel, Tool, ToolCall
from parley.records import Value


class ToolReply(Value):
    """The output schema of a request with tools."""

    tools: ClassVar[tuple[type[Tool], ...]] = ()
    is_call_required: ClassVar[bool] = False

    text: str = ""
    calls: tuple[ToolCall, ...] = ()


async def call_tools(
    model: ChatModel, messages: Sequence[ChatMessage], tools: Sequence[type[Tool]], *, required: bool = False
) -> ChatMessage:
    """Let the model call tools, in one request. Nothing is executed.

    To continue the conversation, append the returned message and one `build_tool_result` per call.

    Args:
        model: The LLM.
        messages: The conversation so far.
        tools: What the model may call; at least one.
        required: Ask for at least one call instead of a text. Only then is an endpoint detected that ignores tools
            without an error.

    Returns:
        The assistant's message. Validate each of its `tool_calls` with `parse_call`.

    Raises:
        LlmError: The request failed.
    """
    schema = _build_reply_schema(tuple(tools), required=required)
    reply = schema.model_validate_json(await model.complete(messages, schema=schema))
    calls = tuple(
        call if call.id else call.replace(id=f"call_{len(messages)}_{number}")
        for number, call in enumerate(reply.calls)
    )
    return ChatMessage(role="assistant", content=reply.text, tool_calls=calls)


def parse_call[T: Tool](call: ToolCall, tools: Sequence[type[T]]) -> T:
    """Return the validated arguments of a call.

    Raises:
        ValueError: The tool is unknown or its arguments are invalid. The message can be sent back to the model.
    """
    by_name = {tool.get_name(): tool for tool in tools}
    if call.name not in by_name:
        raise ValueError(f"there is no such tool; use one of {', '.join(by_name)}")
    try:
        return by_name[call.name].model_validate_json(call.arguments_json)
    except ValidationError as cause:
        raise ValueError(describe_problems(cause)) from None


def build_tool_result(call: ToolCall, content: str) -> ChatMessage:
    """Build the message that gives the model the result of a call."""
    return ChatMessage(role="tool", content=content, tool_call_id=call.id)


def describe_tool(tool: type[Tool]) -> dict[str, Any]:
    """Build one item of the `tools` parameter of a chat completion."""
    parameters = {name: part for name, part in strict_schema(tool, described=True).items() if name != "description"}
    function = {"name": tool.get_name(), "description": cleandoc(tool.__doc__ or ""), "parameters": parameters}
    return {"type": "function", "function": function}


def encode_call(call: ToolCall) -> dict[str, Any]:
    """Convert a call to the OpenAI wire format."""
    encoded = {"id": call.id, "type": "function", "function": {"name": call.name, "arguments": call.arguments_json}}
    return encoded | ({"extra_content": call.extra_content} if call.extra_content else {})


def decode_call(encoded: dict[str, Any]) -> ToolCall:
    """Convert a call from the OpenAI wire format."""
    function = encoded["function"]
    return ToolCall(
        id=encoded.get("id") or "",
        name=function["name"],
        arguments=function.get("arguments") or {},
        extra_content=encoded.get("extra_content"),
    )


def flatten_message(message: ChatMessage) -> ChatMessage:
    """Rewrite a tool call or result as plain text, for a request without `tools`."""
    if message.role == "tool":
        return ChatMessage(role="user", content=json.dumps({"tool_result": message.content}, ensure_ascii=False))
    if not message.tool_calls:
        return message
    calls = [call.model_dump(include={"name", "arguments"}) for call in message.tool_calls]
    content = json.dumps({"text": message.content, "calls": calls}, ensure_ascii=False)
    return ChatMessage(role=message.role, content=content)


@cache
def _build_reply_schema(tools: tuple[type[Tool], ...], *, required: bool) -> type[ToolReply]:
    """The JSON schema lists each tool's arguments, but they are not validated: one bad call must not lose the rest."""
    shapes = (create_model(f"{tool.__name__}Call", name=_fix_name(tool), arguments=tool) for tool in tools)
    described = BeforeValidator(lambda call: call, json_schema_input_type=reduce(operator.or_, shapes))
    schema = create_model(
        "ToolReply",
        __base__=ToolReply,
        __doc__="At least one tool call." if required else "Tool calls, whose results you will get, or a final text.",
        calls=(tuple[Annotated[ToolCall, described], ...], ()),
    )
    schema.tools, schema.is_call_required = tools, required
    return schema


def _fix_name(tool: type[Tool]) -> tuple[type[str], Any]:
    return str, Field(json_schema_extra={"enum": [tool.get_name()]})
