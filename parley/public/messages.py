"""The conversation of a room or a project."""

from typing import Literal

from parley.messages import Message, MessageKind
from parley.public import Public
from parley.rooms.debate import SpeakingMode


class PublicMessage(Public):
    """A position, reply or comment.

    Attributes:
        author: The ID of who speaks or is spoken for.
        voice: Who chose the words.
        label: The speaker in words, such as "Ana" or "Ana's twin".
        is_yours: The reader or their twin said it, so they may withdraw it.
        is_withdrawn: Its author has taken it back, so it has no text.
    """

    id: str
    author: str
    voice: Literal["person", "twin", "planner"]
    label: str
    kind: MessageKind
    text: str = ""
    replies_to: str | None = None
    is_yours: bool = False
    is_withdrawn: bool = False

    def describe(self) -> str:
        """Return it as plain text. Further lines are indented, so that nobody's words can pose as another speaker."""
        return f"{self.label}: " + "\n    ".join(["(withdrawn)"] if self.is_withdrawn else self.text.splitlines())


class OwnPart(Public):
    """The reader's position and confidential note. What is not posted goes only to the mediator."""

    mode: SpeakingMode
    position: PublicMessage | None
    is_posted: bool
    note: str


def publish_message(message: Message, name: str, reader: str | None, *, is_withdrawn: bool = False) -> PublicMessage:
    """Return a message under its person's `name`, for the person with the ID `reader`."""
    return PublicMessage(
        id=message.id,
        author=message.person,
        voice="twin" if message.by_twin else "person",
        label=f"{name}'s twin" if message.by_twin else name,
        kind=message.kind,
        text="" if is_withdrawn else message.text,
        replies_to=None if is_withdrawn else message.replies_to,
        is_yours=message.person == reader,
        is_withdrawn=is_withdrawn,
    )
