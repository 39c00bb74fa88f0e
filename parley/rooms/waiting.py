"""What a room waits for."""

from typing import Literal

from pydantic import AwareDatetime

from parley.records import Value

WaitKind = Literal["understanding", "votes", "answers"]


class Waiting(Value):
    """What a room is waiting for: the planner's confirmation, or the votes or answers of `people`."""

    what: WaitKind
    people: tuple[str, ...]
    until: AwareDatetime
