"""Schemas for invitation links and built-in sign-in."""

from datetime import datetime
from typing import Annotated, Literal

import segno
from pydantic import ConfigDict, Field

from negotiation.people.ballot_form import BallotProposal, BallotSection
from parley.identity import PersonId, ProjectId, RoomId, Title
from parley.outcomes import Turnout
from parley.rooms.config import RoomStatus
from parley.settings.groups import EMAIL_PATTERN
from serving.schemas.base import Schema
from serving.schemas.rooms import VoteIn

_LinkToken = Annotated[str, Field(pattern=r"^[!-~]{1,300}$")]
_Name = Annotated[Title, Field(max_length=120)]


def draw_qr_code(url: str) -> str:
    """Return a QR code as the data URI of an SVG image."""
    return segno.make_qr(url, error="m").svg_data_uri(light="white", omitsize=True)


class LinkIn(Schema):
    """A new invitation link."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"days": 14}]})
    room: RoomId | None = Field(None, description="Whoever joins becomes a guest of this room, and not a member.")
    days: float = Field(14, gt=0, le=90, description="How long the link works.")


class ScannableLink(Schema):
    """A link, and its QR code as a data URI."""

    url: str
    qr_code: str


class LinkOut(ScannableLink):
    """An invitation link."""

    id: str
    room: RoomId | None
    expires_at: datetime
    needs_approval: bool = Field(description="Somebody was removed since it was made, so each new seat needs approval.")


class LinkTokenIn(Schema):
    """The last segment of a link. It is sent in the body, so that it stays out of access logs."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"token": "5d41402abc4b2a76b9719d911017c592"}]})
    token: _LinkToken


class JoinIn(Schema):
    """How somebody was invited."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"token": "5d41402abc4b2a76b9719d911017c592"}]})
    token: _LinkToken | None = Field(None, description="The last segment of a link. Omit it if invited by UID.")
    vote: VoteIn | None = Field(None, description="With a room's link: cast in the same step as taking the seat.")


class JoinOut(Schema):
    """What somebody is after following an invitation."""

    role: Literal["member", "guest", "waiting"] = Field(description="`waiting`: the organiser must approve the seat.")
    vote_counts: bool = Field(description="False without a vote, while you wait, and if the room has closed.")


class InvitationOut(Schema):
    """All that the holder of a link sees before joining."""

    project: ProjectId
    title: str | None = Field(None, description="The project's. A link to a room does not show it.")
    invited_by: str
    has_joined: bool
    needs_approval: bool = Field(False, description="The organiser would have to approve your seat.")
    is_waiting: bool = Field(False, description="You have asked for a seat, and the organiser has yet to answer.")
    room: RoomId | None = None
    status: RoomStatus | None = None
    version: int | None = Field(None, description="The ballot's. Send it with the vote.")
    question: str | None = None
    timezone: str | None = None
    turnout: Turnout | None = None
    secret: bool = False
    notice: str = Field(default="", description="Who will see the vote. Show it with the ballot.")
    ballot: list[BallotSection] = Field(default=[])
    proposal: BallotProposal | None = Field(None, description="The mediator's. Null while a seat needs approval.")


class SignInIn(LinkTokenIn):
    """The token of a link. An invitation also needs a `name`; a set-up link that, or an existing `person`."""

    link: Literal["sign_in", "invitation"] = "sign_in"
    person: PersonId | None = None
    name: _Name | None = None
    timezone: str = "UTC"


class SignInChoices(Schema):
    """The people whom a sign-in link can sign in: names by UID."""

    is_setup: bool
    people: dict[str, str]


class SignInEmailIn(Schema):
    """Where to send a sign-in link."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"address": "ana@example.org"}]})
    address: str = Field(max_length=254, pattern=EMAIL_PATTERN)
