"""A project's conversation, and claims to the lines of its shared chats."""

from datetime import datetime

from pydantic import ConfigDict, Field

from negotiation.config import MAX_QUESTION_LENGTH
from parley.identity import PersonId, RoomId
from parley.public.conversation import Remark
from serving.schemas.base import FreeText, Schema, ShortText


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


class ChatAuthor(Schema):
    """A name in the chats that members have shared with a project."""

    name: str
    claimed_by: PersonId | None
    claimed: int = Field(description="The number of lines that the claimant's twin has.")
    unclaimed: int = Field(description="The number of other lines, such as those of a later export.")
    sample: list[str] = Field(description="The latest unclaimed lines from each member who has shared any.")
    shared_by: list[str] = Field(description="The names of those members.")
    up_to: int = Field(description="Pass it with a claim, which then covers no line that was shared later.")
    is_suggested: bool = Field(description="The person has this name, or has claimed it before.")
    may_claim: bool


class ClaimIn(Schema):
    """The name under which a person wrote in shared chats."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"name": "Ana Silva"}]})
    name: ShortText
    up_to: int | None = Field(None, description="From the list of authors. Defaults to all that is shared by now.")
