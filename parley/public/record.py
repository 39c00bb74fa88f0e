"""A room's decision record."""

from typing import Literal

from parley.public.base import Public
from parley.rooms.lifecycle import RoomStatus

SectionName = Literal["decision", "reasons", "alternatives", "dissent", "open_points", "also_said", "vote"]


class RecordPoint(Public):
    """One statement of a record, in plain text.

    Attributes:
        subject: The options or people that it is about, if the section does not say.
        remarks: The IDs of the remarks on which it rests. Without any, code wrote it from the ballots and their count.
        is_wording: It is the full text of the proposal that won.
    """

    subject: str = ""
    text: str
    remarks: tuple[str, ...] = ()
    is_wording: bool = False


class RecordSection(Public):
    """One or more points under a heading."""

    name: SectionName
    title: str
    points: tuple[RecordPoint, ...]


class RecordSource(Public):
    """A cited remark: its ID in the room's conversation, its speaker and the words that it quotes or says."""

    remark: str
    label: str
    excerpt: str


class DecisionRecord(Public):
    """What a room decided and why. It holds nothing that only its reader may know.

    Attributes:
        byline: The date and the participants.
        sources: In the order of their first citation, which gives their numbers from 1.
        is_summarised: An LLM worded the points that cite remarks. Otherwise they are quotes.
        is_pending: An LLM is still writing, so the wording will change. The decision will not.
    """

    question: str
    status: RoomStatus
    byline: str
    sections: tuple[RecordSection, ...]
    sources: tuple[RecordSource, ...] = ()
    is_summarised: bool = False
    is_pending: bool = False
