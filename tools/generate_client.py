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
# `Person` needs tzdata, and `parley.plan` imports what only a server needs.
_REUSED_MODULES = re.compile(r"parley\.(?!people|plan)(\w+|rooms\.(debate|outcomes))")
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
_COMPLETION = """

# A model that names a later one is incomplete, and pydantic 2.13's `to_json` would fail on it.
for _model in Model.__subclasses__():
    _model.model_rebuild()
"""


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
    """Renders the client's source code from an OpenAPI document.

    The operations come first, so that only the schemas they use become models.
    """

    def __init__(self, document: Schema) -> None:
        self._paths = document["paths"]
        self._schemas = document["components"]["schemas"]
        self._named: list[str] = []

    def render_sources(self) -> dict[str, str]:
        """Return unformatted source code by file name."""
        methods: list[str] = []
        for path, by_verb in self._paths.items():
            for verb, operation in by_verb.items():
                methods += self._render_methods(verb.upper(), path, operation)
        body = textwrap.indent("\n".join(methods), "    ")
        operations = 'class Operations:\n    """One method per API route."""\n' + body

        classes = sorted(self._render_model(name) for name in self._named)  # the list grows as models name others
        models = re.sub(r"\bmodels\.(?=[A-Z])", "", "\n".join(classes))
        return {
            "models.py": _render_module("The API's request and response schemas.", models + _COMPLETION),
            "operations.py": _render_module("The API's routes, each declared once for both clients.", operations),
        }

    def _render_methods(self, verb: str, path: str, operation: Schema) -> Iterator[str]:
        """Render a route. One that streams optionally becomes two methods, such as `chat` and `chat_events`."""
        name = operation["summary"].lower().replace(" ", "_")  # FastAPI derives it from the function name.
        arguments = [*self._list_parameters(operation), *self._list_body_arguments(operation)]
        head = _render_route(verb, path, arguments)
        doc = _render_docstring(operation, 8)
        signature = _render_signature([argument for argument in arguments if argument.name != "stream"])

        responses = [answer.get("content", {}) for status, answer in operation["responses"].items() if status < "300"]
        streams = any(_EVENTS in content for content in responses)
        result = self._render_return_type(responses)

        if streams and any(argument.name == "stream" for argument in arguments):
            yield f"@operation({head}, fixed={{'stream': False}})\ndef {name}({signature}) -> {result}:\n{doc}"
            yield f"@stream({head}, fixed={{'stream': True}})\ndef {name}_events({signature}) -> ServerEvent:\n{doc}"
        elif streams:
            yield f"@stream({head})\ndef {name}({signature}) -> ServerEvent:\n{doc}"
        else:
            yield f"@operation({head})\ndef {name}({signature}) -> {result}:\n{doc}"

    def _list_parameters(self, operation: Schema) -> Iterator[Argument]:
        """Yield an argument for each of an operation's path, query and header parameters."""
        for parameter in operation.get("parameters", ()):
            name = parameter["name"].lower().replace("-", "_") if parameter["in"] == "header" else parameter["name"]
            yield Argument(name, parameter["in"], self._render_type(parameter["schema"]), parameter["required"])

    def _list_body_arguments(self, operation: Schema) -> Iterator[Argument]:
        """Yield one argument per body field, or a single `body` if there are no fields or a name clashes."""
        if (body := operation.get("requestBody")) is None:
            return

        described: Schema = body["content"].get(_JSON) or body["content"].get(_FORM) or {}
        schema: Schema = described.get("schema", {})
        resolved = self._schemas[_get_reference_name(schema)] if "$ref" in schema else schema
        fields = resolved.get("properties", {})
        if not fields or any(parameter["name"] in fields for parameter in operation.get("parameters", ())):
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
        """Render the union of what the successful responses contain, apart from event streams."""
        kinds = ["None" for content in responses if not content]
        for content in responses:
            for media_type, response in content.items():
                if media_type == _JSON:
                    kinds += map(self._render_type, response["schema"].get("anyOf", [response["schema"]]))
                elif media_type != _EVENTS:
                    kinds.append("str" if media_type.startswith("text/") else "bytes")
        return " | ".join(sorted(set(kinds), key=lambda kind: (kind == "None", kind)))

    def _render_type(self, schema: Schema) -> str:
        """Render a JSON schema as a Python annotation."""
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
        """Render a named schema's annotation: a domain type, an inline type, or a model that is then generated too."""
        if (shared := _find_domain_type(self._schemas[name])) is not None:
            return f"{shared.__module__}.{shared.__name__}"
        if "properties" not in self._schemas[name]:
            return self._render_type(self._schemas[name])
        if name not in self._named:
            self._named.append(name)
        return f"models.{_derive_class_name(name)}"

    def _render_model(self, name: str) -> str:
        """Render the class definition of a named schema."""
        schema = self._schemas[name]
        required = schema.get("required", ())
        fields = [self._render_field(key, field, key in required) for key, field in schema["properties"].items()]
        return f"class {_derive_class_name(name)}(Model):\n{_render_docstring(schema, 4)}{''.join(fields)}"

    def _render_field(self, name: str, schema: Schema, required: bool) -> str:
        """Render a model's field with its annotation, its docstring and, unless it is required, a default."""
        annotation = self._render_type(schema)
        default = schema.get("default")
        if annotation.startswith(("list[", "dict[")) and "anyOf" not in schema:
            value = f"Field(default_factory={annotation.partition('[')[0]})"
        elif required or (default is not None and not annotation.startswith(("models.", "parley."))):
            value = repr(default)
        else:
            annotation = annotation.removesuffix(" | None") + " | None"
            value = "None"

        assignment = "" if required else f" = {value}"
        return f"    {name}: {annotation}{assignment}\n{_render_docstring(schema, 4)}"


def _render_module(title: str, body: str) -> str:
    """Put the header, the docstring `title` and the imports in front of a module's body."""
    shared = sorted(set(re.findall(r"\b(parley\.(?:rooms\.)?\w+)\.[A-Z]", body)))
    return _HEAD.format(title=title) + "".join(f"import {module}\n" for module in shared) + body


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
    """Render the arguments of a method's decorator: the verb, the path, and which arguments go where."""
    parts = [repr(verb), repr(path)]
    for field, place in (("query", "query"), ("headers", "header"), ("files", "files"), ("body", "body")):
        if names := [argument.name for argument in arguments if argument.place == place]:
            parts.append(f"{field}={(names[0] if place == 'body' else names)!r}")
    return ", ".join(parts)


def _render_signature(arguments: list[Argument]) -> str:
    """Render path arguments as positional and all others as keyword-only."""
    required_first = sorted(arguments, key=lambda argument: not argument.required)
    keywords = [str(argument) for argument in required_first if argument.place != "path"]
    ids = [str(argument) for argument in arguments if argument.place == "path"]
    return ", ".join(["self", *ids, *(["*", *keywords] if keywords else [])])


def _render_docstring(described: Schema, depth: int) -> str:
    """Render a docstring, indented once and wrapped for a final indentation of `depth` columns."""
    text = described.get("description") or described.get("summary", "")
    if not text:
        return ""

    paragraphs = text.replace("\\", "\\\\").split("\n\n")
    wrapped = "\n\n".join(textwrap.fill(paragraph, 112 - depth) for paragraph in paragraphs)
    if "\n" in wrapped:
        wrapped += "\n"
    elif wrapped.endswith('"'):
        wrapped += " "
    return textwrap.indent(f'"""{wrapped}"""\n', "    ")


def _get_reference_name(reference: Schema) -> str:
    """Return the name of the schema that a `$ref` points to."""
    return reference["$ref"].rpartition("/")[2]


def _derive_class_name(name: str) -> str:
    """Shorten a name that Pydantic qualified with its module: `a__health__Lag` becomes `HealthLag`."""
    shortened = "_".join(name.split("__")[-2:])
    return "".join(part[0].upper() + part[1:] for part in re.split(r"[_-]+", shortened) if part)


def _escape_keyword(name: str) -> str:
    """Append an underscore to a name that is a Python keyword."""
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
