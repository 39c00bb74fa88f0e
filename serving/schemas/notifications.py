"""Schemas of the inbox and the e-mail settings."""

from datetime import datetime
from typing import Annotated

from pydantic import ConfigDict, Field

from memory.notifications.inbox import NotificationKind
from parley.identity import UID_PATTERN
from serving.schemas.base import FreeText, Schema

MAX_ID = 2**53


class NotificationOut(Schema):
    """Something that concerns a person."""

    id: int
    kind: NotificationKind
    project: str
    room_id: str | None = Field(description="Null if it is about the project.")
    heading: str = Field(examples=["Decided"])
    title: str = Field(description="The room's question, or the project's title.")
    text: str
    link: str = Field(description="The URL fragment of the web page to open.")
    created_at: datetime
    read: bool


class Inbox(Schema):
    """A page of notifications, newest first."""

    unread: int = Field(description="In the whole inbox. 100 means that many or more.")
    notifications: list[NotificationOut]


class MarkReadIn(Schema):
    """Which notifications to mark as read. An empty object means all."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"up_to": 12}]})

    up_to: int | None = Field(None, ge=0, le=MAX_ID, description="Only those up to and including this ID.")
    room_id: str | None = Field(None, pattern=UID_PATTERN, description="Only those about this room.")


class EmailSettingsIn(Schema):
    """A change to a person's e-mail settings. Omitted fields are unchanged."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"address": "ana@example.org", "kinds": ["decided"]}]})
    address: Annotated[FreeText, Field(max_length=254)] | None = Field(
        None, description="Gets a confirmation link, and applies once that is used. Null removes the address."
    )
    kinds: list[NotificationKind] | None = Field(None, description="What is sent, also of what is already waiting.")


class EmailTokenIn(Schema):
    """The token at the end of a confirmation link."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"token": "from-the-link"}]})

    token: FreeText = Field(max_length=100)


class EmailSettingsOut(Schema):
    """A person's e-mail settings."""

    available: bool = Field(description="Whether this server can send e-mail.")
    address: str | None = Field(description="The confirmed address.")
    pending_address: str | None = Field(description="Replaces `address` once it is confirmed.")
    kinds: list[NotificationKind] = Field(description="What is sent by e-mail. The inbox gets everything.")
    last_error: str | None = Field(description="Why the latest delivery failed, if it did.")
