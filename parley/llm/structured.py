"""Structured output: request JSON that follows a schema, validate it, and ask for a repair.

The schema is sent once, as compact types in the prompt, which is the only place where every server shows it to the
model. `response_format` only asks for a JSON object. For a model that has just broken a schema, it also holds the
schema's structure, which the server then enforces.
"""

import json
import logging
import re
from collections.abc import Awaitable, Callable, Iterator, Sequence
from functools import cache
from typing import Any

from pydantic import ValidationError, create_model

from parley.errors import LlmError, LlmUnavailable
from parley.llm.type_notation import get_json_schema
from parley.ports import ChatMessage
from parley.records import Value

log = logging.getLogger(__name__)

UNENFORCED = "unenforced"
"""The validation context of an answer that no server has checked. A lenient validator should then be strict."""
ENFORCED_REQUESTS = 20
"""How many requests after a repair have their schema enforced, so that a weak model rarely has to answer twice."""

_UNSUPPORTED_IN_STRICT_MODE = ("default", "title", "discriminator")
_ANY_OBJECT = {"type": "object", "description": "See its type above", "properties": {}, "additionalProperties": True}
_OBJECT_START = re.compile(r'\{\s*"')


class StructuredOutput:
    """Gets valid JSON from one model, whose raw answers `send` returns."""

    def __init__(self, send: Callable[[Sequence[ChatMessage], type[Value]], Awaitable[str]]) -> None:
        self._send = send
        self._enforced_left = 0

    async def complete(self, messages: Sequence[ChatMessage], schema: type[Value]) -> str:
        """Return JSON that validates as `schema`.

        Raises:
            LlmError: A request failed, or the output is still invalid after one repair request.
            LlmUnavailable: The repaired answer is noise, although the server was to enforce the schema. A broken
                server may recover, whereas a weak model would repeat its mistake.
        """
        is_enforced = self._enforced_left > 0
        self._enforced_left = max(0, self._enforced_left - 1)
        answer = await self._send(messages, _enforce(schema) if is_enforced else schema)
        try:
            return validate_output(answer, schema, context=None if is_enforced else UNENFORCED)
        except ValueError as problem:
            log.warning("LLM output failed validation", extra={"schema": schema.__name__, "problem": problem})
            self._enforced_left = ENFORCED_REQUESTS
            repaired = await self._send(request_repair(messages, answer, str(problem)), _enforce(schema))
        try:
            return validate_output(repaired, schema)
        except ValueError as problem:
            message = f"the model's output is not a valid {schema.__name__} after one repair: {problem}"
            kind = LlmUnavailable if is_noise(repaired, schema) else LlmError
            raise kind(message, retryable=True, schema=schema.__name__) from problem


class _Enforced:
    """Marks a schema that the server is asked to enforce."""


@cache
def _enforce(schema: type[Value]) -> type[Value]:
    bases: Any = (schema, _Enforced)
    return create_model(schema.__name__, __base__=bases, __doc__=schema.__doc__)


def build_response_format(schema: type[Value]) -> dict[str, Any]:
    """Build the `response_format` parameter, which allows any JSON object unless `schema` is to be enforced."""
    is_strict = issubclass(schema, _Enforced)
    allowed = strict_schema(schema) if is_strict else _ANY_OBJECT
    return {"type": "json_schema", "json_schema": {"name": schema.__name__, "schema": allowed, "strict": is_strict}}


@cache
def strict_schema(schema: type[Value], *, described: bool = False) -> dict[str, Any]:
    """Return the JSON schema for OpenAI's strict mode: all fields required, no defaults or `oneOf`.

    Descriptions are kept only if `described`.
    """
    dropped = _UNSUPPORTED_IN_STRICT_MODE if described else (*_UNSUPPORTED_IN_STRICT_MODE, "description")
    return _make_strict(get_json_schema(schema), dropped)


def _make_strict(node: Any, dropped: Sequence[str]) -> Any:
    if isinstance(node, list):
        return [_make_strict(item, dropped) for item in node]
    if not isinstance(node, dict):
        return node
    strict: dict[str, Any] = {}
    for keyword, value in node.items():
        if keyword in ("properties", "$defs"):
            strict[keyword] = {name: _make_strict(schema, dropped) for name, schema in value.items()}
        elif keyword not in dropped:
            strict["anyOf" if keyword == "oneOf" else keyword] = _make_strict(value, dropped)
    if "properties" in strict:
        strict |= {"required": list(strict["properties"]), "additionalProperties": False}
    return strict


def validate_output(answer: str, schema: type[Value], *, context: str | None = None) -> str:
    """Return the JSON object inside an answer, validated and normalised. Of several, the last is the answer.

    Args:
        context: Passed to the schema's validators.

    Raises:
        ValueError: There is none, or it is invalid. The message never repeats the answer's content.
    """
    start, end = answer.find("{"), answer.rfind("}")
    if start < 0 or end < start:
        raise ValueError("there is no JSON object in the answer")
    objects = [text for text, keys in _iter_objects(answer) if not keys.isdisjoint(schema.model_fields)]
    may_be_empty = context != UNENFORCED  # A server may take "any object" to mean an empty one.
    if not objects and (_OBJECT_START.search(answer) or not may_be_empty):
        raise ValueError(f"the object needs the fields {', '.join(schema.model_fields)}")
    found = objects[-1] if objects else answer[start : end + 1]
    try:
        return schema.model_validate_json(found, context=context).model_dump_json()
    except ValidationError as cause:
        raise ValueError(describe_problems(cause)) from None


def is_noise(answer: str, schema: type[Value]) -> bool:
    """Return whether an answer lacks a well-formed JSON object with any of the schema's fields."""
    try:
        return all(keys.isdisjoint(schema.model_fields) for _, keys in _iter_objects(answer))
    except ValueError:
        return True


def _iter_objects(answer: str) -> Iterator[tuple[str, set[str]]]:
    """Yield each outermost JSON object in prose, with its keys. Raises ValueError for a broken one."""
    end = 0
    while opening := _OBJECT_START.search(answer, end):
        try:
            value, end = json.JSONDecoder().raw_decode(answer, opening.start())
        except (ValueError, RecursionError):  # Neither its parts nor an earlier draft may pass for the answer.
            raise ValueError("the JSON object is malformed") from None
        yield answer[opening.start() : end], set(value)


def describe_problems(error: ValidationError) -> str:
    """Summarise a validation error without repeating the input."""
    problems = error.errors(include_input=False, include_url=False, include_context=False)[:8]
    return "; ".join(f"{'.'.join(map(str, each['loc'])) or 'the answer'}: {each['msg']}" for each in problems)


def request_repair(messages: Sequence[ChatMessage], answer: str, problem: str) -> list[ChatMessage]:
    """Extend a conversation with an invalid answer and a request to correct it."""
    complaint = f"That does not fit: {problem}. Send the corrected JSON object and nothing else."
    return [*messages, ChatMessage(role="assistant", content=answer), ChatMessage(role="user", content=complaint)]
