"""Schemas for disclosure settings, the disclosure log and private notices."""

from datetime import datetime
from typing import Literal

from pydantic import ConfigDict, Field

from negotiation.people.ballot_form import BallotProposal, BallotSection
from parley.attributes import ConstraintStatus
from parley.estimates import Basis
from parley.identity import PersonId, ProjectId, RoomId
from parley.records import Evidence
from parley.rooms.debate import SpeakingMode
from serving.schemas.base import Schema


class DisclosureIn(Schema):
    """How your twin represents you in a project."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"mode": "speak_for_me"}]})
    mode: SpeakingMode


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


class OwnVeto(Schema):
    """One of your vetoes. Nobody else learns whose it is. `evidence` is null if you vetoed in person."""

    option: str
    label: str
    evidence: Evidence | None


class OwnBallot(Schema):
    """One person's ballot. Nobody else can read it."""

    sections: list[BallotSection]
    proposal: BallotProposal | None = Field(None, description="The mediator's proposal, if one stands.")
    version: int = Field(description="How often the options have been edited. Send it back with the vote.")
    secret: bool
    notice: str = Field(description="Who will see the vote. Always show it.")
    ratings: list[OwnRating] | None = Field(None, description="With `reasons`: the twin's score for each candidate.")
    vetoes: list[OwnVeto] | None = Field(None, description="With `reasons`: the person's vetoes in the latest result.")


class LoggedDisclosure(Schema):
    """What a twin disclosed in one room, over all of its rounds."""

    room_id: RoomId
    project: ProjectId
    at: datetime
    question: str | None = Field(description="Null if the room was deleted.")
    brief: bool = Field(False, description="Not a room, but one day's briefs or, with a `question`, an inquiry.")
    audience: list[PersonId] = Field(description="Who could read it, beside a planner that opened the room.")
    named: list[str] = Field(description="The entries that were read to write a position, note, reply or brief.")
    checked: list[str] = Field(description="The constraints that options were checked against, without being named.")


class Notice(Schema):
    """A warning that only this person can see.

    `conflict`: a room chose an option that may break a constraint which was not allowed to count there.
    `overruled`: a room chose an option against their veto.
    """

    kind: Literal["conflict", "overruled"]
    room_id: RoomId
    project: ProjectId
    entry: str = Field(description="The ID of the constraint.")
    text: str
