"""Find JSON in prose, also if it is written like JavaScript or Python. What is cut off is never completed."""

import json
import re
from collections.abc import Iterable
from contextlib import suppress
from typing import Any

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


def find_json(text: str) -> list[Any]:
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
    """Decode standard JSON. Control characters are allowed in strings, but not two values for one field."""
    return json.loads(text, strict=False, object_pairs_hook=merge_fields)


def _standardise(text: str, position: int) -> tuple[str, int]:
    """Rewrite the object or list at a character offset as standard JSON, and return it with its end offset.

    Raises ValueError if it is never closed.
    """
    tokens: list[str] = []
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
    """Return the JSON spelling of a Python literal, a quote or an escape. Any other token stays as it is."""
    return _AS_JSON.get(token[0], token[0])
