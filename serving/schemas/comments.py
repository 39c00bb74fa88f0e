"""What people write in a conversation."""

from pydantic import ConfigDict, Field

from parley.identity import PersonId
from parley.messages import MAX_COMMENT_LENGTH
from serving.schemas.base import FreeText, Schema


class RemarkIn(Schema):
    """A person's own words. They are shown with the person's name, even in a secret poll."""

    model_config = ConfigDict(
        str_strip_whitespace=True, json_schema_extra={"examples": [{"text": "I meant that it is too far on foot."}]}
    )
    text: FreeText = Field(min_length=1, max_length=MAX_COMMENT_LENGTH)


class CommentIn(RemarkIn):
    """A comment. It is shown with the person's name, even in a secret poll."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"text": "Is there a bus back?", "person": "ana"}]})
    person: PersonId | None = Field(None, description="Who writes. Needed only on a server without sign-in.")
    replies_to: str | None = Field(None, description="The ID of an earlier remark in the same conversation.")
