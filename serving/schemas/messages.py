"""What people write to a room or a project."""

from datetime import datetime

from pydantic import ConfigDict, Field

from negotiation.config import MAX_QUESTION_LENGTH
from parley.identity import PersonId, RoomId
from parley.messages import MAX_MESSAGE_LENGTH
from parley.public.messages import PublicMessage
from serving.schemas.base import FreeText, Schema


class MessageTextIn(Schema):
    """A person's own words."""

    model_config = ConfigDict(
        str_strip_whitespace=True, json_schema_extra={"examples": [{"text": "I meant that it is too far on foot."}]}
    )
    text: FreeText = Field(min_length=1, max_length=MAX_MESSAGE_LENGTH)


class MessageIn(MessageTextIn):
    """A message. It is shown with the person's name, even in a secret poll."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"text": "Is there a bus back?", "person": "ana"}]})
    person: PersonId | None = Field(None, description="Who writes. Needed only on a server without sign-in.")
    replies_to: str | None = Field(None, description="The ID of an earlier message in the same conversation.")


class PositionIn(Schema):
    """The position to post. Everybody in the room sees it, with your name."""

    model_config = ConfigDict(
        str_strip_whitespace=True, json_schema_extra={"examples": [{"text": "I would rather meet outdoors."}, {}]}
    )
    text: FreeText | None = Field(
        None, min_length=1, max_length=MAX_MESSAGE_LENGTH, description="By default, what your twin last wrote."
    )


class RoomNoteIn(Schema):
    """What the mediator is told in confidence. Give each limit or wish without its cause."""

    model_config = ConfigDict(str_strip_whitespace=True, json_schema_extra={"examples": [{"text": "At most €40."}]})
    text: FreeText = Field(max_length=MAX_MESSAGE_LENGTH, description="Leave it empty to tell the mediator nothing.")


class ProjectMessage(PublicMessage):
    """A message in a project's conversation. `rooms` has the IDs of the rooms whose question it became."""

    at: datetime
    number: int = Field(description="Orders the project's messages. There are gaps.")
    rooms: tuple[RoomId, ...] = ()


class MessagePage(Schema):
    """Consecutive messages, oldest first."""

    messages: list[ProjectMessage]
    older: int | None = Field(description="Pass it as `offset` for the previous page. Null if there is none.")
    last_event_id: int = Field(description="Pass it as `Last-Event-ID` to follow the conversation from now on.")


class MessageQuestionIn(Schema):
    """How a message is put to all members."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"wait_for_people": True}]})
    question: FreeText | None = Field(
        None,
        min_length=3,
        max_length=MAX_QUESTION_LENGTH,
        description="Defaults to the message, after the one that it replies to.",
    )
    wait_for_people: bool = Field(False, description="Keep the room open until all members have answered.")
    secret: bool = Field(False, description="A secret poll shows nobody's vote.")
