"""A project's conversation."""

from datetime import datetime

from pydantic import ConfigDict, Field

from negotiation.config import MAX_QUESTION_LENGTH
from parley.identity import RoomId
from parley.public.conversation import Remark
from serving.schemas.base import FreeText, Schema


class ProjectMessage(Remark):
    """A remark in a project's conversation. `rooms` has the IDs of the rooms whose question it became."""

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
