"""Write a JSON schema as TypeScript-like types, which an LLM reads in about half the tokens."""

import json
from collections.abc import Mapping
from functools import cache
from typing import Any

from parley.ports import ChatMessage
from parley.records import Value

type JsonSchema = Mapping[str, Any]

_BOUNDS = (
    *("pattern", "minLength", "maxLength", "minItems", "maxItems"),
    *("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum"),
)


@cache
def get_json_schema(schema: type[Value]) -> dict[str, Any]:
    """Return the plain JSON schema that an LLM gets. The caller must not modify it.

    It has no bounds, which code checks. Only a top-level field is shown as nullable: any other can be left out.
    """
    return _simplify(schema.model_json_schema(), keep_null=True)


def _simplify(schema: JsonSchema, *, keep_null: bool) -> dict[str, Any]:
    plain: dict[str, Any] = {}
    for keyword, value in schema.items():
        if keyword in ("properties", "$defs"):
            is_top = keep_null and keyword == "properties"
            plain[keyword] = {name: _simplify(each, keep_null=is_top) for name, each in value.items()}
        elif keyword in ("anyOf", "oneOf"):
            choices = [_simplify(each, keep_null=False) for each in value if keep_null or each != {"type": "null"}]
            plain |= {"anyOf": choices} if len(choices) > 1 else choices[0]
        elif keyword == "items":
            plain[keyword] = _simplify(value, keep_null=False)
        elif keyword == "const":
            plain["enum"] = [value]
        elif keyword not in _BOUNDS:
            plain[keyword] = value
    return plain


@cache
def describe_schema(schema: type[Value]) -> ChatMessage:
    """Build a system message with the schema. It asks for every top-level field, so that none is overlooked."""
    json_schema = get_json_schema(schema)
    types = _render_types(schema.__name__, json_schema | {"required": list(json_schema["properties"])})
    instruction = (
        f"Answer with one JSON object and nothing else, on one line, of the type {schema.__name__}. "
        'Leave out a field marked "?" if it would be its default: unless stated, null, false or empty.'
    )
    return ChatMessage(role="system", content=f"{instruction}\n{types}")


def _render_types(name: str, schema: JsonSchema) -> str:
    """Declare a schema from Pydantic as the type `name`, after the types that it refers to.

    Descriptions, formats and defaults become comments.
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
        case {"enum": values}:
            return "|".join(map(_encode, values))
        case {"anyOf": choices}:
            return "|".join(map(_render_commented, choices))
        case {"items": item}:
            rendered = _render_commented(item)
            return f"{rendered}[]" if rendered.isidentifier() else f"({rendered})[]"
        case {"properties": _}:
            return _render_object(schema)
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
    if "format" in schema:
        notes.append(f"format {schema['format']}")
    if schema.get("default"):
        notes.append(f"default {_encode(schema['default'])}")
    return "; ".join(filter(None, notes))


def _encode(value: object) -> str:
    return json.dumps(value, ensure_ascii=False)
