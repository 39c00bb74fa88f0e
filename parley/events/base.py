"""The base class of journal events."""

from typing import Literal

from parley.records import Value


class Event(Value):
    """Something that happened. Each subclass has a `kind` field with one literal value, which is its tag."""


class Erased(Event):
    """Takes the place of an erased event, so that its stream has no gap."""

    kind: Literal["erased"] = "erased"
