"""How a person lets their twin speak in a project, and the log of what it has used."""

from enum import IntEnum

from parley.records import Value
from parley.rooms.debate import SpeakingMode

BRIEF_PREFIX = "brief-"
"""Starts the `room` of a `DisclosureRecord` that is about a planner's brief or inquiry."""


class Reach(IntEnum):
    """How far words go: into a confidential note, into a position that is not sent, or to the whole room."""

    NOBODY = 0
    NOTE = 1
    UNSENT = 2
    POSTED = 3


class DisclosureChange(Value):
    """A person's choice of how their twin represents them in a project."""

    project: str
    mode: SpeakingMode


class DisclosureRecord(Value):
    """What a twin used for one room.

    Attributes:
        audience: The other participants, and the person who opened the room.
        named: The IDs of the entries and posts that were read to write words for others.
        noted: Those of them that only went into the confidential note.
        is_unsent: The others went into a position that was not posted.
        checked: The IDs of the constraints that stood against an option, or might have.
        question: What an inquiry asked. It is erased with the asker, who is the `audience`.
    """

    project: str
    room: str
    audience: tuple[str, ...]
    named: tuple[str, ...] = ()
    noted: tuple[str, ...] = ()
    is_unsent: bool = False
    checked: tuple[str, ...] = ()
    question: str = ""

    @property
    def reaches(self) -> dict[str, Reach]:
        """How far each entry and post went in its room, by ID. Empty for a brief, which cannot be taken back."""
        if self.room.startswith(BRIEF_PREFIX):
            return {}
        said = Reach.UNSENT if self.is_unsent else Reach.POSTED
        return {id: Reach.NOTE if id in self.noted else said for id in self.named}
