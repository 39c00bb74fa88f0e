"""Tool calling on top of any `ChatModel`.

A set of tools is passed to the model as an output schema, so tool calls are metered, cached and retried like any other
request. `Dialect` sends that schema as OpenAI `tools`, or as structured output to an endpoint that has none.
"""

import operator
from collections.abc import Sequence
from functools import cache, reduce
from typing import Annotated, Any, ClassVar

from pydantic import BeforeValidator, Field, ValidationError, create_model

from parley.llm.answers import ask
from parley.llm.parser import describe_problem
from parley.ports import ChatMessage, ChatModel, Tool, ToolCall
from parley.records import Value


class ToolReply(Value):
    """The output schema of a request with tools."""

    tools: ClassVar[tuple[type[Tool], ...]] = ()

    text: str = ""
    calls: tuple[ToolCall, ...] = ()


async def call_tools(model: ChatModel, messages: Sequence[ChatMessage], tools: Sequence[type[Tool]]) -> ToolReply:
    """Ask the model for at least one tool call, in one request. Nothing is executed.

    Args:
        model: The LLM.
        messages: The conversation so far.
        tools: What the model may call; at least one.

    Returns:
        The reply. Validate each of its `calls` with `parse_call`.

    Raises:
        LlmError: The request failed.
    """
    schema = _build_reply_schema(tuple(tools))
    return await ask(model, messages, schema)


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
        raise ValueError(describe_problem(cause)) from None


def decode_call(encoded: dict[str, Any]) -> ToolCall:
    """Convert a call from the OpenAI wire format."""
    function = encoded["function"]
    return ToolCall(id=encoded.get("id") or "", name=function["name"], arguments=function.get("arguments") or {})


@cache
def _build_reply_schema(tools: tuple[type[Tool], ...]) -> type[ToolReply]:
    """The JSON schema lists each tool's arguments, but they are not validated: one bad call must not lose the rest."""
    shapes = (create_model(f"{tool.__name__}Call", name=_fix_name(tool), arguments=tool) for tool in tools)
    described = BeforeValidator(lambda call: call, json_schema_input_type=reduce(operator.or_, shapes))
    schema = create_model(
        "ToolReply",
        __base__=ToolReply,
        __doc__="At least one tool call.",
        calls=(tuple[Annotated[ToolCall, described], ...], ()),
    )
    schema.tools = tools
    return schema


def _fix_name(tool: type[Tool]) -> tuple[type[str], Any]:
    return str, Field(json_schema_extra={"enum": [tool.get_name()]})
