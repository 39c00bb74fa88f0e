"""A room's decision record."""

from typing import Literal

from parley.public import Public
from parley.rooms.config import RoomStatus
from parley.rooms.debate import Section

SectionName = Literal[Section, "positions", "open_points", "notes"]


class RecordSection(Public):
    """Statements in plain text, under a heading."""

    name: SectionName
    title: str
    lines: tuple[str, ...]


class DecisionRecord(Public):
    """What a room decided and why. It holds nothing that only its reader may know.

    Attributes:
        byline: The date and the participants.
        headline: Any crossed red line, then the result and how firm it is, or what leads and what the room waits for.
        count: One line on the ballots. Empty if none are counted.
        written_by: Who wrote the sections. Code always writes `open_points` and `notes`.
    """

    question: str
    status: RoomStatus
    byline: str
    headline: str
    count: str = ""
    sections: tuple[RecordSection, ...] = ()
    written_by: Literal["mediator", "code"] = "code"
