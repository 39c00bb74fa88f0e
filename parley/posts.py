"""Words in a project: how they are searched, and the events by which they reach and leave their author's twin."""

from collections.abc import Sequence
from datetime import datetime
from typing import Literal, NamedTuple

from parley.events.project import MessagePosted, MessageWithdrawn, ProjectText, QuestionRaised
from parley.events.twin import Forgotten, PostHidden, WordsPosted
from parley.identity import derive_event_id, project_address, twin_address
from parley.journal import NewEvent, StoredEvent
from parley.rooms.config import RoomConfig
from parley.text.block_quotes import find_block_quotes

PLANNER = "Planner"
"""The name under which a program's messages appear."""

CONTEXT_MESSAGES = 3
"""How many of the preceding messages a twin reads to understand one."""


class TextQuery(NamedTuple):
    """Asks for `limit` of a project's current texts: the best keyword matches of `text`, and then the newest.

    Attributes:
        scope: `own` is what the reader wrote, `heard` only the matching messages of others, and `ids` only those IDs.
        reader: Of a passage that several members shared, this person's copy is returned, or else the oldest.
    """

    project: str
    scope: Literal["all", "passages", "own", "heard", "ids"]
    limit: int
    text: str = ""
    reader: str = ""
    ids: Sequence[str] = ()


class FoundText(NamedTuple):
    """A text with its BM25 score.

    Attributes:
        is_common: Several members claim it as their own words.
        withheld: The fingerprints of the sentences that those who shared it have disowned, ended or made private.
    """

    stored: StoredEvent[ProjectText]
    score: float
    is_common: bool
    withheld: set[str]


def build_message_events(
    project: str, message: MessagePosted, at: datetime, context: Sequence[str] = ()
) -> list[NewEvent]:
    """Build a message's event and, if a person wrote it, the copy for their twin. See `WordsPosted` for the rest."""
    said = message.message
    posted = NewEvent(stream=project_address(project), key=f"message:{said.id}", occurred_at=at, event=message)
    if message.by is None:
        return [posted]

    words = WordsPosted(project=project, text=said.text, context=tuple(context), pasted=find_block_quotes(said.text))
    return [posted, copy_to_twin(message.by, str(posted.id), words, at)]


def build_withdrawal_events(
    message: NewEvent[MessagePosted], at: datetime, *, is_hidden: bool = False
) -> list[NewEvent]:
    """Build the events that take a message back from its project, and from its author's twin.

    If the project's owner hides it, the twin keeps it: only its author can make their twin forget it.
    """
    id = str(message.id)
    person = message.event.by
    event = MessageWithdrawn(message=id, by=person, is_hidden=is_hidden)
    withdrawn = NewEvent(stream=message.stream, key=make_withdrawal_key(id), occurred_at=at, event=event)
    if person is None:
        return [withdrawn]
    return [withdrawn, hide_copy(person, id, at) if is_hidden else forget_copy(person, id, at)]


def copy_to_twin(person: str, message: str, words: WordsPosted, at: datetime) -> NewEvent:
    """Build the event from which a twin learns its person's post or comment with the ID `message`."""
    return NewEvent(stream=twin_address(person), key=_make_post_key(message), occurred_at=at, event=words)


def forget_copy(person: str, message: str, at: datetime) -> NewEvent:
    """Build the event by which a twin forgets a withdrawn message, and all that it learned from it."""
    event = Forgotten(ids=(derive_post_id(person, message),))
    return NewEvent(stream=twin_address(person), key=make_withdrawal_key(message), occurred_at=at, event=event)


def hide_copy(person: str, message: str, at: datetime) -> NewEvent:
    """Build the event by which a twin stops speaking from a hidden message. What it learned still counts."""
    event = PostHidden(post=derive_post_id(person, message))
    return NewEvent(stream=twin_address(person), key=f"hidden:{message}", occurred_at=at, event=event)


def make_withdrawal_key(message: str) -> str:
    """Return the key of the event that withdraws the message with this journal ID."""
    return f"withdrawn:{message}"


def build_question_events(config: RoomConfig) -> list[NewEvent]:
    """Build the event that links a message to the new room whose question it became, if one did."""
    if config.from_message is None:
        return []
    asked = config.question
    event = QuestionRaised(message=config.from_message, room=asked.room)
    stream = project_address(asked.project)
    return [NewEvent(stream=stream, key=f"question:{asked.room}", occurred_at=asked.asked_at, event=event)]


def derive_post_id(person: str, message: str) -> str:
    """Return the journal ID of a twin's copy of its person's message."""
    return str(derive_event_id(twin_address(person), _make_post_key(message)))


def _make_post_key(message: str) -> str:
    """Return the journal key of a twin's copy of the message with this ID."""
    return f"post:{message}"
