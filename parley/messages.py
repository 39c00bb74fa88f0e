"""What people and their twins say to a room or a project, and how it is taken back."""

from collections.abc import Mapping
from typing import Literal

from pydantic import Field

from parley.options import Candidate
from parley.records import Value

MAX_MESSAGE_LENGTH = 4000

MessageKind = Literal["comment", "position", "reply"]
"""A `position` replaces its person's earlier one. Only a twin writes a `reply`."""


class Source(Value):
    """A profile entry or a post, by its ID, in the wording that its audience may read."""

    id: str
    text: str


class Message(Value):
    """Words under a person's name.

    Attributes:
        id: A UUID. A twin's message keeps it as long as its words stay the same.
        by_twin: The person's twin chose the words.
        replies_to: The ID of the message that it answers.
        sources: The IDs of all entries and posts that its writer read. Never published.
        proposed: The candidates that it adds to a room, by issue name.
    """

    kind: MessageKind = "comment"
    id: str
    person: str
    text: str = Field(min_length=1, max_length=MAX_MESSAGE_LENGTH)
    by_twin: bool = False
    replies_to: str | None = None
    sources: tuple[str, ...] = ()
    proposed: Mapping[str, tuple[Candidate, ...]] = Field(default_factory=dict)


class Withdrawal(Value):
    """A person takes words back from a room.

    Attributes:
        person: None if the project's context was erased. Then all goes that twins and the mediator have written.
        message: The ID of one of their messages.
        sources: The IDs of entries or posts. Whatever was written from one of them goes.
        by_twin: All goes that their twin has written.
    """

    kind: Literal["withdrawal"] = "withdrawal"
    person: str | None
    message: str | None = None
    sources: tuple[str, ...] = ()
    by_twin: bool = False
