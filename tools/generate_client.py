"""Generate parley/client/models.py and operations.py from the OpenAPI document (`make client`).

Unlike a general-purpose generator, this reuses domain types such as `parley.options.Option` with their methods, and
declares each route once for both clients. Methods are named after the route functions.
"""

import keyword
import re
import subprocess
import sys
import textwrap
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from pydantic import BaseModel

from parley.settings import REPOSITORY, load_settings
from serving.app import create_app

type Schema = dict[str, Any]

_SCALARS = {"string": "str", "integer": "int", "number": "float", "boolean": "bool", "null": "None"}
_FORMATS = {"date-time": "datetime", "date": "date", "binary": "File"}
_JSON = "application/json"
_FORM = "multipart/form-data"
_EVENTS = "text/event-stream"
_REUSED_MODULES = re.compile(r"parley\.(?!people)(\w+|rooms\.(debate|outcomes))")  # `Person` needs tzdata
_HEAD = '''# Generated from the OpenAPI document by `make client`: do not edit.
"""{title}"""
from __future__ import annotations
from collections.abc import Mapping, Sequence
from datetime import date, datetime
from typing import Any, Literal
from pydantic import Field
from parley.client import models
from parley.client.calls import NOT_GIVEN, File, Model
from parley.client.calls import ServerEvent
from parley.client.transports import operation, stream
'''


@dataclass(frozen=True)
class Argument:
    """A method argument. `place` is path, query, header, files, field (of the body) or body (all of it)."""

    name: str
    place: str
    annotation: str
    required: bool

    def __str__(self) -> str:
        return f"{_escape_keyword(self.name)}: {self.annotation}" + ("" if self.required else " = NOT_GIVEN")


class ClientGenerator:
    """Renders the operations first, so that only the schemas they use become models."""

    def __init__(self, document: Schema) -> None:
        self._paths = document["paths"]
        self._schemas = document["components"]["schemas"]
        self._named: list[str] = []

    def render_sources(self) -> dict[str, str]:
        """Return unformatted source code by file name."""
        methods = [
            text
            for path, operations in self._paths.items()
            for verb, operation in operations.items()
            for text in self._render_methods(verb.upper(), path, operation)
        ]
        models = sorted(self._render_model(name) for name in self._named)  # the list grows as models name others
        operations = 'class Operations:\n    """One method per API route."""\n' + textwrap.indent(
            "\n".join(methods), "    "
        )
        return {
            "models.py": _render_module(
                "The API's request and response schemas.", re.sub(r"\bmodels\.(?=[A-Z])", "", "\n".join(models))
            ),
            "operations.py": _render_module("The API's routes, each declared once for both clients.", operations),
        }

    def _render_methods(self, verb: str, path: str, operation: Schema) -> Iterator[str]:
        """Render a route. One that streams optionally becomes two methods, such as `chat` and `chat_events`."""
        name = operation["summary"].lower().replace(" ", "_")  # FastAPI derives it from the function name.
        arguments = [*self._list_parameters(operation), *self._list_body_arguments(operation)]
        head = _render_route(verb, path, arguments)
        doc = _render_docstring(operation, 8)
        signature = _render_signature([each for each in arguments if each.name != "stream"])
        responses = [each.get("content", {}) for status, each in operation["responses"].items() if status < "300"]
        streams = any(_EVENTS in each for each in responses)
        result = self._render_return_type(responses)
        if streams and any(each.name == "stream" for each in arguments):
            yield f"@operation({head}, fixed={{'stream': False}})\ndef {name}({signature}) -> {result}:\n{doc}"
            yield f"@stream({head}, fixed={{'stream': True}})\ndef {name}_events({signature}) -> ServerEvent:\n{doc}"
        elif streams:
            yield f"@stream({head})\ndef {name}({signature}) -> ServerEvent:\n{doc}"
        else:
            yield f"@operation({head})\ndef {name}({signature}) -> {result}:\n{doc}"

    def _list_parameters(self, operation: Schema) -> Iterator[Argument]:
        for each in operation.get("parameters", ()):
            name = each["name"].lower().replace("-", "_") if each["in"] == "header" else each["name"]
            yield Argument(name, each["in"], self._render_type(each["schema"]), each["required"])

    def _list_body_arguments(self, operation: Schema) -> Iterator[Argument]:
        """Yield one argument per body field, or a single `body` if there are no fields or a name clashes."""
        if (body := operation.get("requestBody")) is None:
            return
        described: Schema = body["content"].get(_JSON) or body["content"].get(_FORM) or {}
        schema: Schema = described.get("schema", {})
        resolved = self._schemas[_get_reference_name(schema)] if "$ref" in schema else schema
        fields = resolved.get("properties", {})
        if not fields or any(each["name"] in fields for each in operation.get("parameters", ())):
            yield Argument(
                "body", "body", self._render_type(schema) if schema else "bytes", body.get("required", False)
            )
            return
        for name, field in fields.items():
            annotation = self._render_type(field)
            required = name in resolved.get("required", ())
            if re.search(r"\bFile\b", annotation):
                yield Argument(name, "files", annotation, required)
            else:
                wider = annotation.replace("list[", "Sequence[").replace("dict[", "Mapping[")
                yield Argument(name, "field", wider, required)

    def _render_return_type(self, responses: list[Schema]) -> str:
        kinds = ["None" for content in responses if not content]
        for media_type, response in (pair for content in responses for pair in content.items()):
            if media_type == _JSON:
                kinds += map(self._render_type, response["schema"].get("anyOf", [response["schema"]]))
            elif media_type != _EVENTS:
                kinds.append("str" if media_type.startswith("text/") else "bytes")
        return " | ".join(sorted(set(kinds), key=lambda kind: (kind == "None", kind)))

    def _render_type(self, schema: Schema) -> str:
        match schema:
            case {"$ref": _}:
                return self._render_reference(_get_reference_name(schema))
            case {"anyOf": members} | {"oneOf": members}:
                return " | ".join(dict.fromkeys(map(self._render_type, members)))
            case {"enum": _} | {"const": _}:
                return f"Literal{schema.get('enum') or [schema['const']]!r}"
            case {"prefixItems": members}:
                return f"tuple[{', '.join(map(self._render_type, members))}]"
            case {"type": "array"}:
                return f"list[{self._render_type(schema.get('items', {}))}]"
            case {"type": "object"}:
                values = next(iter(schema.get("patternProperties", {}).values()), schema.get("additionalProperties"))
                return f"dict[str, {self._render_type(values) if values and values is not True else 'Any'}]"
            case {"contentMediaType": _}:
                return "File"
            case _:
                return _FORMATS.get(schema.get("format", "")) or _SCALARS.get(schema.get("type", ""), "Any")

    def _render_reference(self, name: str) -> str:
        if (shared := _find_domain_type(self._schemas[name])) is not None:
            return f"{shared.__module__}.{shared.__name__}"
        if "properties" not in self._schemas[name]:
            return self._render_type(self._schemas[name])
        if name not in self._named:
            self._named.append(name)
        return f"models.{_derive_class_name(name)}"

    def _render_model(self, name: str) -> str:
        schema = self._schemas[name]
        fields = [
            self._render_field(key, each, key in schema.get("required", ()))
            for key, each in schema["properties"].items()
        ]
        return f"class {_derive_class_name(name)}(Model):\n{_render_docstring(schema, 4)}{''.join(fields)}"

    def _render_field(self, name: str, schema: Schema, required: bool) -> str:
        annotation = self._render_type(schema)
        default = schema.get("default")
        if annotation.startswith(("list[", "dict[")) and "anyOf" not in schema:
            value = f"Field(default_factory={annotation.partition('[')[0]})"
        elif required or (default is not None and not annotation.startswith(("models.", "parley."))):
            value = repr(default)
        else:
            annotation = annotation.removesuffix(" | None") + " | None"
            value = "None"
        return f"    {name}: {annotation}{'' if required else f' = {value}'}\n{_render_docstring(schema, 4)}"


def _render_module(title: str, body: str) -> str:
    shared = sorted(set(re.findall(r"\b(parley\.(?:rooms\.)?\w+)\.[A-Z]", body)))
    return _HEAD.format(title=title) + "".join(f"import {each}\n" for each in shared) + body


def _find_domain_type(schema: Schema) -> type | None:
    """Return the model in the `parley` package that has this schema's name and fields, if any."""
    for name, module in sorted(sys.modules.items()):  # noqa: TID251  read only
        found = vars(module).get(schema.get("title", "")) if _REUSED_MODULES.fullmatch(name) else None
        if not (isinstance(found, type) and found.__module__ == name and issubclass(found, BaseModel)):
            continue
        if {*found.model_fields, *found.model_computed_fields} == set(schema.get("properties", ())):
            return found
    return None


def _render_route(verb: str, path: str, arguments: list[Argument]) -> str:
    parts = [repr(verb), repr(path)]
    for field, place in (("query", "query"), ("headers", "header"), ("files", "files"), ("body", "body")):
        if names := [each.name for each in arguments if each.place == place]:
            parts.append(f"{field}={(names[0] if place == 'body' else names)!r}")
    return ", ".join(parts)


def _render_signature(arguments: list[Argument]) -> str:
    """Render path arguments as positional and all others as keyword-only."""
    keywords = [str(each) for each in sorted(arguments, key=lambda each: not each.required) if each.place != "path"]
    ids = [str(each) for each in arguments if each.place == "path"]
    return ", ".join(["self", *ids, *(["*", *keywords] if keywords else [])])


def _render_docstring(described: Schema, depth: int) -> str:
    """Render a docstring, indented once and wrapped for a final indentation of `depth` columns."""
    text = described.get("description") or described.get("summary", "")
    wrapped = "\n\n".join(textwrap.fill(each, 112 - depth) for each in text.replace("\\", "\\\\").split("\n\n"))
    end = "\n" if "\n" in wrapped else " " if wrapped.endswith('"') else ""
    return textwrap.indent(f'"""{wrapped}{end}"""\n', "    ") if text else ""


def _get_reference_name(reference: Schema) -> str:
    return reference["$ref"].rpartition("/")[2]


def _derive_class_name(name: str) -> str:
    """Shorten a name that Pydantic qualified with its module: `a__health__Lag` becomes `HealthLag`."""
    return "".join(part[0].upper() + part[1:] for part in re.split(r"[_-]+", "_".join(name.split("__")[-2:])) if part)


def _escape_keyword(name: str) -> str:
    return f"{name}_" if keyword.iskeyword(name) else name


def _format_source(source: str, path: Path) -> str:
    """Format with Ruff. Raise ValueError for lint errors, such as two routes with the same function name."""
    for command in (["format"], ["check", "--fix", "--unfixable", "F811"], ["format"]):
        ruff = [sys.executable, "-m", "ruff", *command, "--stdin-filename", str(path)]
        result = subprocess.run(ruff, input=source, capture_output=True, text=True, cwd=REPOSITORY)
        if result.returncode:
            raise ValueError(f"{path.name} cannot be generated:\n{result.stderr}")
        source = result.stdout
    return source


def generate_client(document: Schema) -> dict[Path, str]:
    """Return the formatted source of each generated file, without writing it."""
    folder = REPOSITORY / "parley" / "client"
    return {
        folder / name: _format_source(text, folder / name)
        for name, text in ClientGenerator(document).render_sources().items()
    }


if __name__ == "__main__":
    for file, text in generate_client(create_app(load_settings()).openapi()).items():
        file.write_text(text)
        print(file.relative_to(REPOSITORY))
