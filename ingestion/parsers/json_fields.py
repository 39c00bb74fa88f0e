"""Lenient accessors for untrusted JSON with no guaranteed schema."""

import json
import re
from collections.abc import Iterator
from typing import Any, cast

from ingestion.parsers.base import RejectedInputError

_INTEGER = re.compile(r"-?[0-9]{1,20}")


def get_nested(value: object, *path: str) -> object:
    """Return the value at a path of keys, or None if the path does not exist."""
    for key in path:
        value = cast("dict[str, Any]", value).get(key) if isinstance(value, dict) else None
    return value


def get_str(value: object, *path: str) -> str:
    """Return the string at a path of keys, or "" if there is none."""
    found = get_nested(value, *path)
    return found if isinstance(found, str) else ""


def get_first(value: object, *paths: str) -> object:
    """Return the first value that is not null or empty among dotted paths such as "author.role", or None."""
    found = (get_nested(value, *path.split(".")) for path in paths)
    return next((candidate for candidate in found if candidate not in (None, "", [], {})), None)


def as_list(value: object) -> list[object]:
    """Return the value if it is a list, otherwise an empty list."""
    return cast("list[object]", value) if isinstance(value, list) else []


def as_records(value: object) -> list[dict[str, Any]]:
    """Return the objects in a JSON list, or an empty list for any other value."""
    return [cast("dict[str, Any]", member) for member in as_list(value) if isinstance(member, dict)]


def try_parse_json(text: str | bytes) -> object:
    """Parse JSON, returning None if it is invalid or nested too deeply."""
    try:
        return json.loads(text)
    except ValueError, RecursionError:
        return None


Record = dict[str, Any]


def parse_json_object(name: str, data: bytes) -> Record:
    """Parse a file that holds one JSON object.

    Raises:
        RejectedInputError: With code `malformed` if it holds anything else.
    """
    value = try_parse_json(data)
    if not isinstance(value, dict):
        raise RejectedInputError("malformed", f"{name!r} is damaged: it cannot be read as JSON.", "Export it again.")
    return cast(Record, value)


def get_int(record: Record, key: str) -> int | None:
    """Return the integer or numeric string under `key`; None if invalid or over 20 digits."""
    value = record.get(key)
    return int(value) if isinstance(value, str | int) and _INTEGER.fullmatch(str(value)) else None


def get_record(record: Record, key: str) -> Record:
    """Return the object under `key`, or an empty one."""
    value = record.get(key)
    return cast(Record, value) if isinstance(value, dict) else {}


def iter_records(record: Record, key: str) -> Iterator[Record | None]:
    """Yield each object in the list under `key`, and None for each element that is not an object."""
    for value in as_list(record.get(key)):
        yield cast(Record, value) if isinstance(value, dict) else None


def parse_records(data: bytes) -> list[Record]:
    """Parse a JSON list of objects.

    Any other element, or a damaged file, gives an empty record, so that the caller can count it as unreadable.
    """
    value = try_parse_json(data)
    if not isinstance(value, list):
        return [{}]
    return [record or {} for record in iter_records({"list": value}, "list")]
