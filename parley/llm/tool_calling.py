"""Tool calls as an ordinary JSON answer: `{"calls": [{"name": ..., "arguments": {...}}]}`."""

import operator
from collections.abc import Callable, Sequence
from functools import cache, reduce
from typing import Annotated, Any, Literal

from pydantic import Field, create_model

from parley.llm.answers import ask_and_read
from parley.ports import ChatMessage, ChatModel, Tool
from parley.records import Value


async def call_tools[T: Tool, R](
    model: ChatModel, messages: Sequence[ChatMessage], tools: Sequence[type[T]], read: Callable[[list[T]], R]
) -> R:
    """Return what `read` makes of the model's calls. Nothing is executed. Raises as `ask_and_read` does."""
    schema = build_reply_schema(tuple(tools))
    return await ask_and_read(model, messages, schema, lambda reply: read([call.arguments for call in reply.calls]))


@cache
def build_reply_schema(tools: tuple[type[Tool], ...]) -> type[Any]:
    """Build the schema of an answer that calls some of these tools."""
    literal: Any = Literal  # Type checkers allow only constants in it.
    calls = [create_model(f"{tool.__name__}Call", name=literal[tool.get_name()], arguments=tool) for tool in tools]
    call: Any = reduce(operator.or_, calls)
    field = tuple[Annotated[call, Field(discriminator="name")], ...]
    return create_model("ToolReply", __base__=Value, __doc__="At least one tool call.", calls=field)
