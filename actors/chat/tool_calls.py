"""Let an LLM choose tools. They only read, so other people's text in its prompt cannot cause a change."""

import operator
from collections.abc import Mapping
from functools import cache, reduce
from typing import Annotated, Any, Literal

from pydantic import Field, ValidationError, create_model

from actors.chat.interface import AnswerRequest, ToolRunner
from actors.chat.prompts import TOOLS_CONTEXT, TOOLS_PROMPT
from actors.chat.rendering import encode_line, list_turns, select_evidence
from actors.chat.workspace import GUEST_TOOLS, OWNER_TOOLS
from parley.llm.answers import ask, compose_conversation
from parley.llm.parser import describe_problem
from parley.ports import ChatModel, Tool
from parley.profile.description import format_day
from parley.records import Value

_MAX_CALLS = 4  # in one round


async def run_tool_round(
    model: ChatModel, request: AnswerRequest, runner: ToolRunner, evidence_tokens: int
) -> AnswerRequest:
    """Ask the LLM for tool calls, and return the request with their results.

    After the first round the LLM also sees about `evidence_tokens` of evidence, so that it can use what a search found.

    Raises:
        LlmError: The model failed.
    """
    tools = OWNER_TOOLS if request.is_owner else GUEST_TOOLS
    found = select_evidence(request, evidence_tokens) if request.results else ()
    data = [*await runner.list_targets(request), *(item.fields for item in found)]
    today = format_day(request.now.astimezone(request.zone))
    context = TOOLS_CONTEXT.format(name=request.profile.name, today=today, data="\n".join(map(encode_line, data)))
    messages = compose_conversation(TOOLS_PROMPT, context, list_turns(request))

    reply = await ask(model, messages, build_reply_schema(tools))
    for call in reply.calls[:_MAX_CALLS]:
        request = await runner.look_up(call.arguments, request)
    return request


def parse_call(name: str, arguments: Mapping[str, object]) -> Tool:
    """Parse a tool's name and arguments, as a button in the chat sends them. Raises ValueError if either is invalid."""
    by_name = {tool.get_name(): tool for tool in OWNER_TOOLS}
    if name not in by_name:
        raise ValueError(f"there is no such tool; use one of {', '.join(by_name)}")
    try:
        return by_name[name].model_validate(arguments)
    except ValidationError as cause:
        raise ValueError(describe_problem(cause)) from None


@cache
def build_reply_schema(tools: tuple[type[Tool], ...]) -> type[Any]:
    """Build the schema of an answer that calls some of these tools: `{"calls": [{"name": …, "arguments": {…}}]}`."""
    literal: Any = Literal  # Type checkers allow only constants in it.
    calls = [create_model(f"{tool.__name__}Call", name=literal[tool.get_name()], arguments=tool) for tool in tools]
    call: Any = reduce(operator.or_, calls)
    field = tuple[Annotated[call, Field(discriminator="name")], ...]
    return create_model("ToolReply", __base__=Value, __doc__="At least one tool call.", calls=field)
