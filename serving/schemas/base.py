"""The base class and field types of the API's schemas."""

import re
from dataclasses import dataclass
from typing import Annotated, Any

from pydantic import BaseModel, BeforeValidator, ConfigDict, Field

from parley.identity import UID_PATTERN


class Schema(BaseModel):
    """Base class of request and response bodies. Unknown fields are rejected."""

    model_config = ConfigDict(extra="forbid")


def _replace_unstorable(text: Any) -> Any:
    """Replace NUL and lone surrogates, which the stores reject, with U+FFFD."""
    return re.sub("[\x00\ud800-\udfff]", "\ufffd", text) if isinstance(text, str) else text


FreeText = Annotated[str, BeforeValidator(_replace_unstorable)]
"""Text written by a user, made safe to store."""


ShortText = Annotated[FreeText, Field(min_length=1, max_length=2_000)]


Uid = Annotated[str, Field(pattern=UID_PATTERN, description="Up to 64 of a-z, 0-9, _ and -.", examples=["ana"])]
Limit = Annotated[int, Field(ge=1, le=200, description="The most items to return.")]
Offset = Annotated[int, Field(ge=0, lt=2**31, description="The number of items to skip.")]


@dataclass(frozen=True)
class StreamEvent:
    """One event of a streamed response. `data` is sent as JSON unless it is a string."""

    kind: str | None
    data: object
    id: str | None = None
