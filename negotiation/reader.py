"""Who reads a room. What they may see depends on it."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Reader:
    """Who reads a room.

    Attributes:
        insider: They take part in it, or opened it.
        is_guest: They are not in its project, so they get nothing of the project's notes and other decisions.
    """

    person: str | None = None
    insider: bool = False
    is_guest: bool = False
