"""The one parser of an LLM's JSON. It brings an answer into its schema's form, and guesses no content.

- Names of fields and of choices may differ in case and punctuation, and a field's name slightly in spelling.
- A null or a blank is the field's default, and an unknown field is ignored. So is bold type around a whole text.
- A field may be one level too deep or too high.
- An item stands for a list of one, and a text for the number or object that it spells. The reverse holds too.
"""

import re
from difflib import get_close_matches
from typing import Any

from pydantic import ValidationError

from parley.llm.lenient_json import find_json, merge_fields
from parley.llm.type_notation import JsonSchema, get_json_schema
from parley.records import Value

_MAX_PROBLEMS = 8
_MIN_SIMILARITY = 0.85  # "date" for "dates", "judgments" for "judgements"
_ALL_BOLD = re.compile(r"^\*\*([^*]+)\*\*$")
_BLANKS = ("", "null", "none", "n/a", "[]", "{}")

THINKING_END = re.compile(r'</think>\n|(?<![ "`])</think>')
"""Ends thinking that arrives as text, because the server's template opened it in the prompt. A quoted tag does not."""


def parse_answer[S: Value](text: str, schema: type[S]) -> S:
    """Return the one answer in a text.

    Raises:
        ValueError: There is none or more than one, it is invalid, or it holds text that cannot be stored.
    """
    require_storable(text)
    try:
        fields = _Shaper(get_json_schema(schema)).shape_answer(find_json(text))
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


def describe_problem(error: Exception) -> str:
    """Tell the model what is wrong with its answer: the first invalid fields, or else the error's message."""
    if not isinstance(error, ValidationError):
        return str(error)
    problems = error.errors(include_input=False, include_url=False, include_context=False)[:_MAX_PROBLEMS]

    descriptions = []
    for problem in problems:
        path = ".".join(map(str, problem["loc"])) or "the answer"
        descriptions.append(f"{path}: {problem['msg']}")
    return "; ".join(descriptions)


class _Shaper:
    """Applies the module's rules along a JSON schema. What still does not fit is left for Pydantic to report."""

    def __init__(self, root: JsonSchema) -> None:
        self._root = root
        self._types = root.get("$defs", {})

    def shape_answer(self, values: list[Any]) -> Any:
        """Pick the one answer among a text's JSON values, and fit it to the schema. Raises ValueError if none is."""
        root = self._root
        fields = self._root["properties"]
        complaint = f"send exactly one JSON object, with the fields {', '.join(fields)}"

        if len(values) > 1:
            values = list(filter(self._may_be_answer, values))
        if not values or any(value != values[0] for value in values):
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
        if isinstance(value, list):
            return True
        schemas = (schema for schema in (self._root, *self._types.values()) if "properties" in schema)
        return any(_unwrap(value, schema).keys() & schema["properties"] for schema in schemas)

    def _shape(self, value: Any, schema: JsonSchema) -> Any:
        """Convert a value, recursively, to the list, scalar or object that its schema expects."""
        choices = self._list_choices(schema)
        if "items" in choices[0]:
            items = _to_list(value, choices[0])
            return [self._shape(item, choices[0]["items"]) for item in items if item is not None]
        if "properties" not in choices[0]:
            return _to_scalar(value, choices)

        given = _to_object(value)
        if not isinstance(given, dict):
            return given
        return self._shape_object(given, max(choices, key=lambda choice: _measure_fit(given, choice)))

    def _shape_object(self, given: dict[str, Any], schema: JsonSchema) -> dict[str, Any]:
        """Fit an object's fields to its schema, and drop blank optional ones so that they get their defaults."""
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
        """Return whether a blank-looking value is a real value of the field.

        An empty list is a value of a list, and "none" may be a choice.
        """
        choices = self._list_choices(field)
        return any(_find_choice(blank, choice) or (blank == [] and "items" in choice) for choice in choices)

    def _arrange(self, given: dict[str, Any], schema: JsonSchema) -> dict[str, Any]:
        """Return an object's fields, with those that are one level too deep or too high moved where they belong."""
        fields = _unwrap(given, schema)
        own = schema["properties"].keys()
        for name, field in schema["properties"].items():
            child = self._list_choices(field)[0]
            if "properties" not in child or not isinstance(inner := _to_object(fields.get(name)), dict):
                continue

            theirs = child["properties"].keys()
            too_high = [(key, value) for key, value in fields.items() if key in theirs - own]
            strays = {key: value for key, value in inner.items() if key not in theirs and not _is_blank(value)}
            too_deep = [(key, value) for key, value in _unwrap(strays, schema).items() if key in own - theirs - {name}]
            fields = merge_fields([*fields.items(), *too_deep])
            inner = merge_fields([*inner.items(), *too_high])

            is_complete = inner.keys() >= set(child.get("required", ()))
            if (inner and is_complete) or name in schema.get("required", ()):
                fields[name] = inner
            elif name in fields and (_is_blank(fields[name]) or all(map(_is_blank, inner.values()))):
                fields[name] = None
        return fields

    def _list_choices(self, schema: JsonSchema) -> list[JsonSchema]:
        """Return the schemas of a union's members other than null, or the schema itself, with references resolved."""
        if "$ref" in schema:
            return self._list_choices(self._types[schema["$ref"].removeprefix("#/$defs/")])
        members = [member for member in schema.get("anyOf", ()) if member.get("type") != "null"]
        return [choice for member in members for choice in self._list_choices(member)] or [schema]


def _unwrap(given: dict[str, Any], schema: JsonSchema) -> dict[str, Any]:
    """Correct misspelt field names, and lift the fields out of any nested object that the schema does not know."""
    fields = merge_fields((_spell_field(key, given, schema), value) for key, value in given.items())
    wrappers = [value for key, value in fields.items() if key not in schema["properties"] and isinstance(value, dict)]
    return merge_fields(pair for wrapper in wrappers for pair in _unwrap(wrapper, schema).items()) | fields


def _spell_field(key: str, given: dict[str, Any], schema: JsonSchema) -> str:
    """Return the name of the missing field that `key` misspells, or else `key` itself.

    The first letter must be the same, because a prefix can negate: "related" is not "unrelated".
    """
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
    """Return whether a value is null, empty, or a placeholder such as "n/a"."""
    return str(value).strip().lower() in _BLANKS


def _unpack(value: Any) -> Any:
    """Decode JSON that was sent as text, and take the item out of a list of one."""
    if isinstance(value, str) and value.lstrip().startswith(("{", "[")):
        value = find_json(value) or value
    while isinstance(value, list) and len(value) == 1:
        value = value[0]
    return value


def _to_object(value: Any) -> Any:
    """Convert a blank, JSON text or a list of objects to one object. Other values are only unpacked."""
    value = {} if _is_blank(value) else _unpack(value)
    if isinstance(value, list) and all(isinstance(part, dict) for part in value):
        return merge_fields(pair for part in value for pair in part.items())
    return value


def _to_list(value: Any, schema: JsonSchema) -> list[Any]:
    """Convert a value to a list: a blank to an empty one, text to what it spells, and an item to a list of one."""
    if _is_blank(value):
        return []
    if isinstance(value, str) and schema["items"].get("type") == "integer":
        return value.strip("[]").replace(",", " ").split()
    value = _unpack(value) if isinstance(value, str) else value
    return value if isinstance(value, list) else [value]


def _to_scalar(value: Any, choices: list[JsonSchema]) -> Any:
    """Convert a value to the text, number or fixed choice that one of the schemas in `choices` expects."""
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
    """Return the schema's enum value that a text names, ignoring case and punctuation, or None."""
    spellings = {_fold(str(choice)): choice for choice in schema.get("enum", ())}
    return spellings.get(_fold(value)) if isinstance(value, str) else None


def _fold(name: str) -> str:
    """Reduce a name to lower-case letters and digits."""
    return "".join(filter(str.isalnum, name.lower()))
