"""Finds and rewrites the texts of any event, at any depth, as a record or as a JSON tree."""

from collections.abc import Callable, Iterator, Mapping
from copy import replace
from enum import Enum
from typing import Any, TypeAliasType, cast, get_args

from parley.events.base import Event
from parley.records import Value

type Payload = dict[str, Any]


def dump_event(event: Event) -> Payload:
    """Return a copy of an event as a JSON tree. `event.model_validate` turns the changed tree into an event again."""
    return event.model_dump(mode="json")


def walk_objects(value: object) -> Iterator[Payload]:
    """Yield every dict in a JSON tree, parents before their children."""
    if isinstance(value, dict):
        found = cast(Payload, value)
        yield found
        yield from walk_objects(list(found.values()))
    elif isinstance(value, list):
        for child in cast(list[object], value):
            yield from walk_objects(child)


def map_strings(value: object, transform: Callable[[str, str], str], field: str = "") -> Any:
    """Copy a JSON tree, replacing each string value with `transform(field name, string)`.

    Args:
        field: The field name to pass for `value` itself. Items of a list get the name of the list's field.
    """
    if isinstance(value, dict):
        return {name: map_strings(child, transform, name) for name, child in cast(Payload, value).items()}
    if isinstance(value, list):
        return [map_strings(child, transform, field) for child in cast(list[object], value)]
    return transform(field, value) if isinstance(value, str) else value


def map_texts[Record: Value](
    record: Record, transform: Callable[[str, str], str], rename: Callable[[str], str] = str
) -> Record:
    """Copy a record, replacing each text in it, at any depth, with `transform(field name, text)`.

    So that the copy is valid, enumerated values are no texts, and a result is cut to its field's maximum length.
    `rename` replaces the keys of mappings.
    """

    def convert(value: object, name: str, annotation: object) -> object:
        """Copy the value of the field `name`, whose type is `annotation`, with its texts transformed."""
        if isinstance(value, Value):
            return map_texts(value, transform, rename)
        if isinstance(value, Mapping):
            keys = [key if _enumerates(annotation, key) else rename(key) for key in value]
            return {key: convert(child, name, annotation) for key, child in zip(keys, value.values(), strict=True)}
        if isinstance(value, (tuple, list, frozenset)):
            return [convert(child, name, annotation) for child in value]
        if not isinstance(value, str) or isinstance(value, Enum) or _enumerates(annotation, value):
            return value
        return transform(name, value)[: _find_max_length(annotation)]

    model: type[Value] = type(record)
    changes = {}
    for name, field in model.model_fields.items():
        value = getattr(record, name)
        # The field's own limit is on the number of items, unless it holds a single text.
        changes[name] = convert(value, name, field.rebuild_annotation() if isinstance(value, str) else field.annotation)
    return replace(record, **changes)


def _enumerates(annotation: object, value: str) -> bool:
    """Return whether a type has the value in one of its `Literal`s."""
    if isinstance(annotation, TypeAliasType):
        return _enumerates(annotation.__value__, value)
    return annotation == value or any(_enumerates(argument, value) for argument in get_args(annotation))


def _find_max_length(annotation: object) -> int | None:
    """Return the first length limit in a type, at any depth."""
    inner = filter(None, map(_find_max_length, get_args(annotation)))
    return getattr(annotation, "max_length", None) or next(inner, None)


def collect_strings(value: object) -> list[str]:
    """List all string values in a JSON tree."""
    found: list[str] = []

    def collect(_: str, text: str) -> str:
        """Add a string to `found`, and return it unchanged."""
        found.append(text)
        return text

    map_strings(value, collect)
    return found


def get_event_id(evidence_id: str) -> str:
    """Return the event ID of an evidence ID, which is either `EVENT` or `EVENT:PART`."""
    return evidence_id.partition(":")[0]
