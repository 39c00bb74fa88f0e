"""Schemas of the positions that twins draft."""

from typing import Annotated, Literal

from pydantic import ConfigDict, Field

from parley.messages import MAX_COMMENT_LENGTH
from serving.schemas.base import FreeText, Schema


class OwnDraft(Schema):
    """Your position in a room. Nobody else sees it until you send it."""

    status: Literal["unsent", "sent", "empty", "discarded", "off"] = Field(
        description="`empty`: your twin knows nothing on this. `off`: your mode has no drafts, or it is too late."
    )
    text: str = Field(default="", description="The draft, or what you sent. One point per line.")
    may_send: bool = Field(description="The room takes a position from you now, also one that you write yourself.")
    notice: str = Field(description="What sending does. Show it with the text.")


class PositionIn(Schema):
    """The position to send."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"text": "I would rather meet outdoors."}, {}]})
    text: Annotated[FreeText, Field(max_length=MAX_COMMENT_LENGTH)] | None = Field(
        default=None, description="Your own wording. By default, the draft as you last read it."
    )
