"""The one parser of an LLM's JSON. It brings an answer into its schema's form, and guesses no content.

- Names of fields and of choices may differ in case and punctuation, and a field's name slightly in spelling.
- A null or a blank is the field's default, and an unknown field is ignored. So is bold type around a whole text.
- A field may be one level too deep or too high.
- An item stands for a list of one, and a text for the number or object that it spells. The reverse holds too.
"""

import json
import re
from collections.abc import Iterable
from contextlib import suppress
from difflib import get_close_matches
from typing import Any

from pydantic import ValidationError

from parley.llm.type_notation import JsonSchema, get_json_schema
from parley.records import Value

_MAX_PROBLEMS = 8
_MIN_SIMILARITY = 0.85  # "date" for "dates", "judgments" for "judgements"
_ALL_BOLD = re.compile(r"^\*\*([^*]+)\*\*$")
_BLANKS = ("", "null", "none", "n/a", "[]", "{}")
_OPENING = re.compile(r"""(?:\[\s*)?\{\s*(?:["“”'\u2018/]|\w+\s*:|\Z)""")
_COMMENT = r"//[^\n]*+|(?>/\*.*?\*/)"
_TOKEN = re.compile(
    rf"""
      "(?P<string>(?:\\.|[^"\\])*+)"
    | [“”](?P<curly>.*?)[“”](?=\s*[,:\]}}])
    | ['\u2018](?P<single>(?:\\.|[^\\])*?)['\u2019](?=\s*[,:\]}}])
    | (?P<key>\w++)(?=\s*:)
    | (?P<ignored>{_COMMENT}|\s+|,(?=(?:\s|{_COMMENT})*+[\]}}]))
    | \w+ | [^"“”'\u2018]
    """,
    re.DOTALL | re.VERBOSE,
)
_ESCAPE_OR_QUOTE = re.compile(r'\\.|"')
_AS_JSON = {"True": "true", "False": "false", "None": "null", '"': '\\"', "\\'": "'", "\\_": "_"}


def parse_answer[S: Value](text: str, schema: type[S]) -> S:
    """Return the one answer in a text.

    Raises:
        ValueError: There is none or more than one, it is invalid, or it holds text that cannot be stored.
    """
    require_storable(text)
    try:
        fields = _Shaper(get_json_schema(schema)).shape_answer(_find_json(text))
    except RecursionError:
        raise ValueError("the JSON is nested too deeply") from None
    return schema.model_validate(fields, extra="ignore")


def require_storable(text: str) -> None:
    """Raise ValueError if the text holds what Postgres rejects: a NUL or half of a surrogate pair."""
    if make_storable(text) != text:
        raise ValueError("a text holds a NUL character or a lone surrogate")


def make_storable(text: str) -> str:
    """Replace each NUL and lone surrogate by a question mark."""
    return text.encode(errors="replace").decode().replace("\0", "?")


def describe_problem(error: ValueError) -> str:
    """Word a rejection for the model."""
    if not isinstance(error, ValidationError):
        return str(error)
    problems = error.errors(include_input=False, include_url=False, include_context=False)[:_MAX_PROBLEMS]
    return "; ".join(f"{'.'.join(map(str, each['loc'])) or 'the answer'}: {each['msg']}" for each in problems)


class _Shaper:
    """Applies the module's rules along a JSON schema. What still does not fit is left for Pydantic to report."""

    def __init__(self, root: JsonSchema) -> None:
        self._root = root
        self._types = root.get("$defs", {})

    def shape_answer(self, values: list[Any]) -> Any:
        root = self._root
        fields = self._root["properties"]
        complaint = f"send exactly one JSON object, with the fields {', '.join(fields)}"
        if len(values) > 1:
            values = list(filter(self._may_be_answer, values))
        if not values or any(each != values[0] for each in values):
            raise ValueError(complaint)
        answer = _unpack(values[0])
        has_known_field = isinstance(answer, dict) and any(name in fields for name in self._arrange(answer, root))
        if has_known_field or answer in (None, {}):
            return self._shape(answer, root)
        lists = [name for name in root.get("required", fields) if "items" in fields[name]]
        if len(lists) != 1 or isinstance(answer, str):
            raise ValueError(complaint)
        match list(answer.values()) if isinstance(answer, dict) else None:
            case [[dict(), *_] as items]:  # the list under another name
                answer = items
        return self._shape({lists[0]: answer}, root)

    def _may_be_answer(self, value: Any) -> bool:
        """Whether JSON in prose has a field of the answer, or of one of its parts."""
        objects = (each for each in (self._root, *self._types.values()) if "properties" in each)
        return isinstance(value, list) or any(_unwrap(value, each).keys() & each["properties"] for each in objects)

    def _shape(self, value: Any, schema: JsonSchema) -> Any:
        choices = self._list_choices(schema)
        if "items" in choices[0]:
            return [self._shape(each, choices[0]["items"]) for each in _to_list(value, choices[0]) if each is not None]
        if "properties" not in choices[0]:
            return _to_scalar(value, choices)
        given = _to_object(value)
        if not isinstance(given, dict):
            return given
        return self._shape_object(given, max(choices, key=lambda choice: _measure_fit(given, choice)))

    def _shape_object(self, given: dict[str, Any], schema: JsonSchema) -> dict[str, Any]:
        fields = {}
        for name, value in self._arrange(given, schema).items():
            field = schema["properties"].get(name)
            is_blank = _is_blank(value)
            if field and (name in schema.get("required", ()) or not is_blank or self._has_meaning(value, field)):
                fields[name] = self._shape(value, field)
            elif not is_blank:
                fields[name] = value  # It may be an alias.
        return fields

    def _has_meaning(self, blank: Any, field: JsonSchema) -> bool:
        """An empty list is a value of a list, and "none" may be a choice."""
        return any(_find_choice(blank, each) or (blank == [] and "items" in each) for each in self._list_choices(field))

    def _arrange(self, given: dict[str, Any], schema: JsonSchema) -> dict[str, Any]:
        """Exchange misplaced fields between an object and the objects in it."""
        fields = _unwrap(given, schema)
        own = schema["properties"].keys()
        for name, field in schema["properties"].items():
            child = self._list_choices(field)[0]
            if "properties" not in child or not isinstance(inner := _to_object(fields.get(name)), dict):
                continue
            theirs = child["properties"].keys()
            too_high = [(key, each) for key, each in fields.items() if key in theirs - own]
            too_deep = [(key, each) for key, each in _unwrap(inner, schema).items() if key in own - theirs - {name}]
            fields = merge_fields([*fields.items(), *too_deep])
            inner = merge_fields([*inner.items(), *too_high])
            is_complete = inner.keys() >= set(child.get("required", ()))
            if (inner and is_complete) or name in schema.get("required", ()):
                fields[name] = inner
            elif name in fields and (_is_blank(fields[name]) or all(map(_is_blank, inner.values()))):
                fields[name] = None
        return fields

    def _list_choices(self, schema: JsonSchema) -> list[JsonSchema]:
        if "$ref" in schema:
            return self._list_choices(self._types[schema["$ref"].removeprefix("#/$defs/")])
        choices = [each for each in schema.get("anyOf", ()) if each.get("type") != "null"]
        return [each for choice in choices for each in self._list_choices(choice)] or [schema]


def _unwrap(given: dict[str, Any], schema: JsonSchema) -> dict[str, Any]:
    """Spell the fields as the schema does, and add those of any unknown object among them."""
    fields = merge_fields((_spell_field(key, given, schema), each) for key, each in given.items())
    wrappers = [each for key, each in fields.items() if key not in schema["properties"] and isinstance(each, dict)]
    return merge_fields(pair for each in wrappers for pair in _unwrap(each, schema).items()) | fields


def _spell_field(key: str, given: dict[str, Any], schema: JsonSchema) -> str:
    """The first letter must be the same, because a prefix can negate: "related" is not "unrelated"."""
    if key in schema["properties"]:
        return key
    folded = _fold(key)
    absent = {_fold(name): name for name in schema["properties"] if name not in given and name[0] == folded[:1]}
    close = get_close_matches(folded, absent, 1, _MIN_SIMILARITY)
    return absent[close[0]] if close else key


def _measure_fit(given: dict[str, Any], schema: JsonSchema) -> list[bool]:
    """Rank a member of a union by its first required field with fixed choices, then by having all required fields."""
    fields = _unwrap(given, schema)
    required = schema.get("required", ())
    tags = [name for name in required if "enum" in schema["properties"][name]][:1]
    has_tag = any(_find_choice(fields.get(name), schema["properties"][name]) for name in tags)
    return [has_tag, fields.keys() >= set(required)]


def _is_blank(value: Any) -> bool:
    return str(value).strip().lower() in _BLANKS


def _unpack(value: Any) -> Any:
    """Decode JSON that was sent as text, and take the item out of a list of one."""
    if isinstance(value, str) and value.lstrip().startswith(("{", "[")):
        value = _find_json(value) or value
    while isinstance(value, list) and len(value) == 1:
        value = value[0]
    return value


def _to_object(value: Any) -> Any:
    value = {} if _is_blank(value) else _unpack(value)
    if isinstance(value, list) and all(isinstance(each, dict) for each in value):
        return merge_fields(pair for each in value for pair in each.items())
    return value


def _to_list(value: Any, schema: JsonSchema) -> list[Any]:
    if _is_blank(value):
        return []
    if isinstance(value, str) and schema["items"].get("type") == "integer":
        return value.strip("[]").replace(",", " ").split()
    value = _unpack(value) if isinstance(value, str) else value
    return value if isinstance(value, list) else [value]


def _to_scalar(value: Any, choices: list[JsonSchema]) -> Any:
    if isinstance(value, list) and len(value) == 1:
        value = value[0]
    if choices[0].get("type") == "string" and (value is None or type(value) in (int, float)):
        return "" if value is None else str(value)
    if isinstance(value, bool) and choices[0].get("type") in ("integer", "number"):
        return str(value)  # Pydantic would read true as 1.
    if isinstance(value, str):
        require_storable(value)
        value = _ALL_BOLD.sub(r"\1", value)
    for schema in choices:
        if choice := _find_choice(value, schema):
            return choice
    return value


def _find_choice(value: Any, schema: JsonSchema) -> str | None:
    spellings = {_fold(str(each)): each for each in schema.get("enum", ())}
    return spellings.get(_fold(value)) if isinstance(value, str) else None


def _fold(name: str) -> str:
    return "".join(filter(str.isalnum, name.lower()))


# --- Find JSON in prose, also if it is written like JavaScript or Python. What is cut off is never completed.


def _find_json(text: str) -> list[Any]:
    """Return the value that the whole text is, or else its outermost objects and lists of objects.

    Raises:
        ValueError: One of them is malformed or incomplete, or gives a field two values.
    """
    with suppress(json.JSONDecodeError):
        return [_decode(text.strip().strip("`").removeprefix("json"))]
    values = []
    end = 0
    while opening := _OPENING.search(text, end):
        standard, end = _standardise(text, opening.start())
        values.append(_decode(standard))
    return values


def merge_fields(pairs: Iterable[tuple[str, Any]]) -> dict[str, Any]:
    """Build an object. Raises ValueError if a field has two values, since either may be the one that matters."""
    fields: dict[str, Any] = {}
    for name, value in pairs:
        if fields.get(name) is None:
            fields[name] = value
        elif value not in (None, fields[name]):
            raise ValueError(f"{name!r} has two values")
    return fields


def _decode(text: str) -> Any:
    return json.loads(text, strict=False, object_pairs_hook=merge_fields)


def _standardise(text: str, position: int) -> tuple[str, int]:
    """Return the object or list at a position as standard JSON, and where it ends."""
    tokens = list[str]()
    depth = 0
    while token := _TOKEN.match(text, position):
        position = token.end()
        if token.lastgroup is None:
            tokens.append(_translate(token))
            depth += (token[0] in "[{") - (token[0] in "]}")
        elif token.lastgroup == "ignored":
            tokens.append(" ")
        else:
            tokens.append(f'"{_ESCAPE_OR_QUOTE.sub(_translate, token[token.lastgroup])}"')
        if depth == 0:
            return "".join(tokens), position
    raise ValueError("the JSON is incomplete")


def _translate(token: re.Match[str]) -> str:
    return _AS_JSON.get(token[0], token[0])
