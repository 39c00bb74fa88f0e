"""The base class of journal events."""

import re
from typing import Annotated, Literal

from pydantic import Field

from parley.records import Value

_EVENT_ID = "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$"

EventId = Annotated[str, Field(pattern=_EVENT_ID)]
"""The journal ID of an event."""

ByteRange = tuple[int, int]
"""The UTF-8 bytes [start, end) of a text."""


def is_event_id(id: str) -> bool:
    """Return whether the ID of some evidence is that of a whole event, unlike a passage's or a project's."""
    return re.fullmatch(_EVENT_ID, id) is not None


class Event(Value):
    """Something that happened. Each subclass has a `kind` field with one literal value, which is its tag."""

    @classmethod
    def get_kind(cls) -> str:
        """Return the tag under which events of this class are stored."""
        return cls.model_fields["kind"].default


class ProjectScoped(Event):
    """A twin's event that may belong to a `project`: it was shared with it, said about it or decided in it."""

    project: str | None = None


class Erased(Event):
    """Takes the place of an erased event, so that its stream has no gap."""

    kind: Literal["erased"] = "erased"
