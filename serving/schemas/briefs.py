"""Schemas for the planner: briefs, questions to the twins, and plans."""

from typing import Self

from pydantic import ConfigDict, Field, model_validator

from actors.brief import BriefPoint, MemberBrief, TwinAnswer
from memory.journal.project_context import ProjectNote
from parley.attributes import Price, Topic
from parley.decisions import ExplainedDecision
from parley.identity import PersonId, ProjectId, RoomId, Title
from parley.questions.plan import MAX_PLAN_ITEMS
from parley.questions.request import ItemRequest
from parley.rooms.config import MAX_PARTICIPANTS
from parley.schedule import Period, Timestamp
from serving.schemas.base import FreeText, Schema
from serving.schemas.rooms import OpenProposal

MAX_ASKED = 50


class BriefIn(Schema):
    """What is being planned."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"topic": "A summer holiday"}]})
    topic: FreeText = Field("", max_length=2000, description="Defaults to the project's title and description.")
    period: Period | None = Field(None, description="The days of the work, over which members' hours are added up.")


class BriefFacts(Schema):
    """The typed parts of a brief."""

    description: str
    context: list[ProjectNote] = Field(description="The project's latest budget, shortlist, facts and notes.")
    decisions: list[ExplainedDecision] = Field(description="Those that stand. Of many, the most relevant.")
    decisions_left_out: int | None = Field(description="Null if the decision log could not be read.")
    open_questions: list[OpenProposal]
    agreements: list[BriefPoint]
    differences: list[BriefPoint]
    members: list[MemberBrief]


class ReportItem(Schema):
    """One statement, with the lines that support it."""

    text: str
    details: list[str] = Field(default_factory=list)
    room_id: str | None = None


class ReportSection(Schema):
    """One part of a brief, in words."""

    title: str
    items: list[ReportItem]
    note: str = Field(description="Why it is empty or incomplete, and what would fill it.")


class Brief(BriefFacts):
    """What a planner should know before drafting a plan."""

    sections: list[ReportSection] = Field(description="All parts in words, for a person or an LLM.")


class InquiryIn(Schema):
    """A question for the twins of a project's members."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"question": "Who could build the backend?"}]})
    question: FreeText = Field(min_length=3, max_length=500)
    people: list[PersonId] = Field([], max_length=MAX_ASKED, description="Defaults to all members.")


class InquiryOut(Schema):
    """The twins' answers."""

    answers: list[TwinAnswer]
    items: list[ReportItem] = Field(description="The answers in words, for a person or an LLM.")


class PlanIn(Schema):
    """A whole proposal, as text, as typed terms, or both."""

    model_config = ConfigDict(
        json_schema_extra={
            "examples": [{"project": "bbq", "title": "Barbecue", "items": [{"label": "Grilled corn, €15 each"}]}]
        }
    )
    project: ProjectId
    title: Title = Field(min_length=3, max_length=190, description="Only a name: twins do not check it.")
    text: FreeText = Field("", max_length=20_000, description="It needs an LLM. Without one, give `items`.")
    items: list[ItemRequest] = Field(
        [], max_length=MAX_PLAN_ITEMS, description="Features, tasks, journeys or meals that are not in `text`."
    )
    start: Timestamp | None = None
    end: Timestamp | None = None
    period: Period | None = Field(
        None, description="When its work is done. Unlike from `start` to `end`, nobody has to be free throughout."
    )
    price: Price | None = Field(None, description="The total. By default, the items' prices are added up.")
    participants: list[PersonId] = Field(
        [], max_length=MAX_PARTICIPANTS, description="Defaults to those of the revised plan, or else to all members."
    )
    topics: list[Topic] | None = Field(None, max_length=2, description="As for a room.")
    revises: RoomId | None = Field(None, description="The `room_id` of the previous version.")
    deadline_s: float | None = Field(
        None, gt=0, le=86_400, description="Seconds for each count. Then twins do without their LLM, or are absent."
    )

    @model_validator(mode="after")
    def _require_content(self) -> Self:
        if not (self.text.strip() or self.items):
            raise ValueError("give the plan's `text`, or its `items`")
        return self
