"""Write a JSON schema as TypeScript-like types, which an LLM reads in about half the tokens."""

import json
from collections.abc import Mapping
from functools import cache
from typing import Any

from parley.ports import ChatMessage
from parley.records import Value

type JsonSchema = Mapping[str, Any]

_LIMITS = (
    *("format", "pattern", "minLength", "maxLength", "minItems", "maxItems"),
    *("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum"),
)


@cache
def get_json_schema(schema: type[Value]) -> dict[str, Any]:
    """Return Pydantic's JSON schema, which is slow to generate. The caller must not modify it."""
    return schema.model_json_schema()


@cache
def describe_schema(schema: type[Value]) -> ChatMessage:
    """Build a system message with the schema. It asks for every top-level field, so that none is overlooked."""
    json_schema = get_json_schema(schema)
    types = render_types(schema.__name__, json_schema | {"required": list(json_schema["properties"])})
    instruction = (
        f"Answer with one JSON object and nothing else, on one line, of the type {schema.__name__}. "
        'Leave out a field marked "?" if it would be its default: unless stated, null, false or empty.'
    )
    return ChatMessage(role="system", content=f"{instruction}\n{types}")


def render_types(name: str, schema: JsonSchema) -> str:
    """Declare a schema from Pydantic as the type `name`, after the types that it refers to.

    Descriptions, limits and defaults become comments.
    """
    lines: list[str] = []
    for title, definition in {**schema.get("$defs", {}), name: schema}.items():
        if notes := _describe(definition):
            lines.append(f"// {notes}")
        lines.append(f"type {title} = {_render_type(definition)}")
    return "\n".join(lines)


def _render_type(schema: JsonSchema) -> str:
    match schema:
        case {"$ref": reference}:
            return reference.removeprefix("#/$defs/")
        case {"const": value}:
            return _encode(value)
        case {"enum": values}:
            return "|".join(map(_encode, values))
        case {"anyOf": choices} | {"oneOf": choices}:
            return "|".join(map(_render_commented, choices))
        case {"prefixItems": items}:
            return f"[{', '.join(map(_render_commented, items))}]"
        case {"items": item}:
            rendered = _render_commented(item)
            return f"{rendered}[]" if rendered.isidentifier() else f"({rendered})[]"
        case {"properties": _}:
            return _render_object(schema)
        case {"additionalProperties": dict(value)}:
            return f"Record<string, {_render_commented(value)}>"
        case _:
            return schema.get("type", "any")


def _render_object(schema: JsonSchema) -> str:
    fields: list[str] = []
    for name, field in schema["properties"].items():
        mark = "" if name in schema.get("required", ()) else "?"
        fields.append(f"{name}{mark}: {_render_commented(field)}")
    return "{" + ", ".join(fields) + "}"


def _render_commented(schema: JsonSchema) -> str:
    notes = _describe(schema)
    return f"{_render_type(schema)} /* {notes} */" if notes else _render_type(schema)


def _describe(schema: JsonSchema) -> str:
    notes = [" ".join(schema.get("description", "").split())]
    notes += [f"{keyword} {schema[keyword]}" for keyword in _LIMITS if keyword in schema]
    if schema.get("default"):
        notes.append(f"default {_encode(schema['default'])}")
    return "; ".join(filter(None, notes))


def _encode(value: object) -> str:
    return json.dumps(value, ensure_ascii=False)
