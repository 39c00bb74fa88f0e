"""Write a JSON schema as TypeScript-like types, which an LLM reads in about half the tokens."""

import json
from collections.abc import Mapping, Sequence
from functools import cache
from typing import Any

from parley.llm.prompts import ANSWER_FORMAT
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
    """Copy a schema without bounds and null alternatives. With `keep_null`, it and its own fields stay nullable."""
    plain: dict[str, Any] = {}
    for keyword, value in schema.items():
        if keyword in ("properties", "$defs"):
            is_top = keep_null and keyword == "properties"
            plain[keyword] = {name: _simplify(child, keep_null=is_top) for name, child in value.items()}
        elif keyword in ("anyOf", "oneOf"):
            members = [member for member in value if keep_null or member != {"type": "null"}]
            choices = [_simplify(member, keep_null=False) for member in members]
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
    """Build a system message that asks for an answer with this schema."""
    instruction = ANSWER_FORMAT.format(type_name=schema.__name__)
    return ChatMessage(role="system", content=f"{instruction}\n{declare_types(schema)}")


def declare_types(schema: type[Value]) -> str:
    """Write a schema as types for a prompt. It asks for every top-level field, so that none is overlooked."""
    json_schema = get_json_schema(schema)
    return _render_types(schema.__name__, json_schema | {"required": list(json_schema["properties"])})


def _render_types(name: str, schema: JsonSchema) -> str:
    """Declare a schema from Pydantic as the type `name`, after the types that it refers to.

    Descriptions, formats and defaults become comments.
    """
    definitions = dict(schema.get("$defs", {}))
    root = _inline_tagged_unions(schema, definitions)

    lines: list[str] = []
    for title, definition in {**definitions, name: root}.items():
        if notes := _describe(definition):
            lines.append(f"// {notes}")
        lines.append(f"type {title} = {_render_type(definition)}")
    return "\n".join(lines)


def _inline_tagged_unions(schema: JsonSchema, definitions: dict[str, JsonSchema]) -> JsonSchema:
    """Move the members of each listed tagged union out of `definitions`, into the field that lists them."""
    fields = dict(schema["properties"])
    for name, field in fields.items():
        if "discriminator" in field.get("items", {}):
            members = [definitions.pop(_render_type(member)) for member in field["items"]["anyOf"]]
            fields[name] = field | {"items": {"oneOf": members}}
    return {**schema, "properties": fields}


def _render_tagged_union(members: Sequence[JsonSchema]) -> str:
    """Write the fields that all members share once, and then each member's own fields on a line."""
    shared = members[0]["properties"]
    for member in members:
        shared = {name: field for name, field in shared.items() if member["properties"].get(name) == field}

    lines = [_render_object({**members[0], "properties": shared}) + " & ("]
    for member in members:
        own = {name: field for name, field in member["properties"].items() if name not in shared}
        lines.append(f"|{_render_object({**member, 'properties': own})} // {_describe(member)}")
    return "\n".join([*lines, ")"])


def _render_type(schema: JsonSchema) -> str:
    """Write a schema as a TypeScript-like type, such as `string[]` or `"yes"|"no"`."""
    match schema:
        case {"$ref": reference}:
            return reference.removeprefix("#/$defs/")
        case {"enum": values}:
            return "|".join(map(_to_json, values))
        case {"anyOf": choices}:
            return "|".join(map(_render_commented, choices))
        case {"oneOf": members}:
            return _render_tagged_union(members)
        case {"items": item}:
            rendered = _render_commented(item)
            return f"{rendered}[]" if rendered.isidentifier() else f"({rendered})[]"
        case {"properties": _}:
            return _render_object(schema)
        case _:
            return schema.get("type", "any")


def _render_object(schema: JsonSchema) -> str:
    """Write an object's schema as `{name: type, optional?: type}`."""
    fields: list[str] = []
    for name, field in schema["properties"].items():
        mark = "" if name in schema.get("required", ()) else "?"
        fields.append(f"{name}{mark}: {_render_commented(field)}")
    return "{" + ", ".join(fields) + "}"


def _render_commented(schema: JsonSchema) -> str:
    """Write a schema as a type, followed by any description, format and default in a comment."""
    notes = _describe(schema)
    return f"{_render_type(schema)} /* {notes} */" if notes else _render_type(schema)


def _describe(schema: JsonSchema) -> str:
    """Join a schema's description, format and default into one line, which is empty if it has none."""
    notes = [" ".join(schema.get("description", "").split())]
    if "format" in schema:
        notes.append(f"format {schema['format']}")
    if schema.get("default"):
        notes.append(f"default {_to_json(schema['default'])}")
    return "; ".join(filter(None, notes))


def _to_json(value: object) -> str:
    return json.dumps(value, ensure_ascii=False)
