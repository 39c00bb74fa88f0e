"""Traversal of JSON payloads, so that erasure also finds text in fields that are added later."""

from collections.abc import Callable, Iterator, Mapping
from enum import Enum
from typing import Any, TypeAliasType, cast, get_args

from pydantic.fields import FieldInfo

from parley.events.base import Event
from parley.records import Value

type Payload = dict[str, Any]


def dump_event(event: Event) -> Payload:
    """Return a copy of an event as a JSON tree. `event.model_validate` turns the changed tree into an event again."""
    return event.model_dump(mode="json")


def walk_objects(value: object) -> Iterator[Payload]:
    """Yield every dict in a JSON tree, parents before their children."""
    if isinstance(value, dict):
        yield (found := cast(Payload, value))
        yield from walk_objects(list(found.values()))
    elif isinstance(value, list):
        for each in cast(list[object], value):
            yield from walk_objects(each)


def map_strings(value: object, transform: Callable[[str, str], str], field: str = "") -> Any:
    """Copy a JSON tree, replacing each string value with `transform(field name, string)`.

    Args:
        field: The field name to pass for `value` itself. Items of a list get the name of the list's field.
    """
    if isinstance(value, dict):
        return {name: map_strings(each, transform, name) for name, each in cast(Payload, value).items()}
    if isinstance(value, list):
        return [map_strings(each, transform, field) for each in cast(list[object], value)]
    return transform(field, value) if isinstance(value, str) else value


def map_texts[Record: Value](
    record: Record, transform: Callable[[str, str], str], rename: Callable[[str], str] = str
) -> Record:
    """Copy a record, replacing each text in it, at any depth, with `transform(field name, text)`.

    So that the copy is valid, enumerated values are no texts, and a result is cut to its field's maximum length.
    `rename` replaces the keys of mappings.
    """

    def convert(value: object, name: str, field: FieldInfo) -> object:
        if isinstance(value, Value):
            return map_texts(value, transform, rename)
        if isinstance(value, Mapping):
            return {rename(key): convert(each, name, field) for key, each in value.items()}
        if isinstance(value, (tuple, list, frozenset)):
            return [convert(each, name, field) for each in value]
        if not isinstance(value, str) or isinstance(value, Enum) or _enumerates(field.annotation, value):
            return value
        return transform(name, value)

    model: type[Value] = type(record)
    changes = {}
    for name, field in model.model_fields.items():
        value = convert(getattr(record, name), name, field)
        changes[name] = value[: _find_max_length(field)] if isinstance(value, str) else value
    return record.replace(**changes)


def _enumerates(annotation: object, value: str) -> bool:
    """Return whether a type has the value in one of its `Literal`s."""
    if isinstance(annotation, TypeAliasType):
        return _enumerates(annotation.__value__, value)
    return annotation == value or any(_enumerates(each, value) for each in get_args(annotation))


def _find_max_length(field: FieldInfo) -> int | None:
    return next((each.max_length for each in field.metadata if hasattr(each, "max_length")), None)


def collect_strings(value: object) -> list[str]:
    """List all string values in a JSON tree."""
    found: list[str] = []
    map_strings(value, lambda _, text: found.append(text) or text)
    return found


def get_event_id(evidence_id: str) -> str:
    """Return the event ID of an evidence ID, which is either `EVENT` or `EVENT:PART`."""
    return evidence_id.partition(":")[0]
