"""Traversal of JSON payloads, so that erasure also finds text in fields that are added later."""

from collections.abc import Callable, Iterator
from typing import Any, cast

from parley.events.base import Event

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


def collect_strings(value: object) -> list[str]:
    """List all string values in a JSON tree."""
    found: list[str] = []
    map_strings(value, lambda _, text: found.append(text) or text)
    return found


def get_event_id(evidence_id: str) -> str:
    """Return the event ID of an evidence ID, which is either `EVENT` or `EVENT:PART`."""
    return evidence_id.partition(":")[0]
