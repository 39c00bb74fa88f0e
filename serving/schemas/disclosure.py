"""Schemas for disclosure settings, the disclosure log and private notices."""

from datetime import datetime
from typing import Annotated, Literal

from pydantic import ConfigDict, Field

from actors.profile.overview import DisclosureOverview
from negotiation.people.ballot_form import BallotSection
from parley.attributes import ConstraintStatus
from parley.disclosure import EntryChoice, SpeakingMode
from parley.estimates import Basis
from parley.identity import PersonId, ProjectId, RoomId
from parley.records import Evidence
from serving.schemas.base import Schema


class DisclosureIn(Schema):
    """A change to disclosure settings. Omitted fields are unchanged."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"mode": "speak_for_me"}]})
    mode: SpeakingMode | None = Field(None, description="How your twin represents you. We recommend `speak_for_me`.")
    entries: dict[Annotated[str, Field(max_length=64)], EntryChoice | None] = Field(
        {}, max_length=2_000, description="By entry ID: `quoted` ticks, `counts` unticks, and null ends either."
    )


class DisclosureOut(DisclosureOverview):
    """A person's settings for a project, and each entry's level."""


class OwnReason(Schema):
    """One piece of evidence behind a score."""

    description: str = Field(description="The profile entry in words; empty for a passage or an appointment.")
    evidence: Evidence


class OwnRating(Schema):
    """A twin's score for one candidate, with the reasons."""

    issue: str
    candidate: str
    label: str
    score: float = Field(description="From 0 to 5; 2.5 is no opinion.")
    basis: Basis
    confidence: float
    certainty: str = Field(description="`basis` and `confidence` in plain words.")
    explanation: str = Field(description="The twin's reason. Forgetting or an erasure empties it until the next count.")
    status: ConstraintStatus
    reasons: list[OwnReason]
    disclosed: list[str] = Field(description="The reasons that others were given.")


class OwnVeto(Schema):
    """One of your vetoes. Others see at most `reason`. `evidence` is null if you vetoed in person."""

    option: str
    label: str
    reason: str
    evidence: Evidence | None


class OwnBallot(Schema):
    """One person's ballot. Nobody else can read it."""

    sections: list[BallotSection]
    version: int = Field(description="How often the options have been edited. Send it back with the vote.")
    secret: bool
    notice: str = Field(description="Who will see the vote. Always show it.")
    ratings: list[OwnRating] | None = Field(None, description="With `reasons`: the twin's score for each candidate.")
    vetoes: list[OwnVeto] | None = Field(None, description="With `reasons`: the person's vetoes in the latest verdict.")


class LoggedDisclosure(Schema):
    """What a twin disclosed in one room, over all of its rounds."""

    room_id: RoomId
    project: ProjectId
    at: datetime
    question: str | None = Field(description="Null if the room was deleted.")
    brief: bool = Field(False, description="Not a room, but one day's briefs or, with a `question`, an inquiry.")
    audience: list[PersonId] = Field(description="Who could read it, beside a planner that opened the room.")
    open_ballot: bool
    named: list[str] = Field(description="The entries that were given as a reason or proposed.")
    checked: list[str] = Field(description="The constraints that options were checked against, without being named.")


class Notice(Schema):
    """A warning that only this person can see.

    `conflict`: a room chose an option that may break a constraint which was not allowed to count there.
    `overruled`: a room chose an option against their veto.
    `moved`: a fact or an offer changed their twin's mind.
    """

    kind: Literal["conflict", "overruled", "moved"]
    room_id: RoomId
    project: ProjectId
    entry: str = Field(description="The ID of the constraint or the reason.")
    text: str
