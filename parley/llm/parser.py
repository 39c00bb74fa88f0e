"""The one parser of an LLM's JSON. It accepts harmless habits: fences, prose around the object, nulls, extra keys."""

import json
import re

from pydantic import JsonValue, ValidationError

from parley.records import Value

_OBJECT_START = re.compile(r'\{\s*"')
_MAX_PROBLEMS = 8


def parse_answer[S: Value](text: str, schema: type[S]) -> S:
    """Return the last JSON object in the text that has a field of `schema`. A null is read as the field's default.

    Raises:
        ValueError: There is none, it is invalid, or it holds text that cannot be stored.
    """
    require_storable(text)
    objects = [each for each in _find_objects(text) if not schema.model_fields.keys().isdisjoint(each)]
    if not objects:
        raise ValueError(f"the answer must be a JSON object with the fields {', '.join(schema.model_fields)}")
    return schema.model_validate(_clean(objects[-1]), extra="ignore")


def require_storable(text: str) -> None:
    """Raise ValueError if the text holds what Postgres rejects: a NUL or half of a surrogate pair."""
    if "\0" in text or text.encode(errors="replace").decode() != text:
        raise ValueError("a text holds a NUL character or a lone surrogate")


def describe_problem(error: ValueError) -> str:
    """Word a rejection for the model."""
    if not isinstance(error, ValidationError):
        return str(error)
    problems = error.errors(include_input=False, include_url=False, include_context=False)[:_MAX_PROBLEMS]
    return "; ".join(f"{'.'.join(map(str, each['loc'])) or 'the answer'}: {each['msg']}" for each in problems)


def _find_objects(text: str) -> list[dict[str, JsonValue]]:
    objects, end = [], 0
    while opening := _OBJECT_START.search(text, end):
        try:
            found, end = json.JSONDecoder(strict=False).raw_decode(text, opening.start())
        except (ValueError, RecursionError):  # Neither its parts nor an earlier draft may pass for the answer.
            raise ValueError("the JSON object is malformed") from None
        objects.append(found)
    return objects


def _clean(value: JsonValue) -> JsonValue:
    """Drop null fields, and check every text."""
    if isinstance(value, dict):
        return {name: _clean(each) for name, each in value.items() if each is not None}
    if isinstance(value, list):
        return [_clean(each) for each in value]
    if isinstance(value, str):
        require_storable(value)
    return value
