"""Schemas for briefs, and for questions to the twins."""

from pydantic import ConfigDict, Field

from actors.brief import BriefPoint, MemberBrief, TwinAnswer
from memory.journal.project_context import ProjectNote
from parley.decisions import ExplainedDecision
from parley.identity import PersonId
from parley.schedule import Period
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
