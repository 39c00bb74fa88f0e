"""Schemas for recommendations and the choices that follow them."""

from typing import Literal, Self

from pydantic import ConfigDict, Field, model_validator

from parley.attributes import ConstraintCheck, ConstraintStatus
from parley.context import ContextCheck
from parley.fallback import Fallback
from parley.identity import PersonId, ProjectId
from parley.records import Evidence
from serving.schemas.base import FreeText, Schema, ShortText


class RecommendationIn(Schema):
    """A request to rank options for a person. `context` describes the decision."""

    model_config = ConfigDict(
        json_schema_extra={
            "examples": [{"person": "ana", "context": "Dinner on Friday", "options": ["Sushi bar", "Pizza at home"]}]
        }
    )
    person: PersonId
    project: ProjectId | None = None
    context: FreeText = Field(min_length=1, max_length=4_000)
    options: list[str] | None = Field(None, max_length=32, description="If omitted, the twin suggests some.")


class Recommendation(Schema):
    """One option, with its score and the evidence for it."""

    option: str
    score: float = Field(ge=0, le=5, description="2.5 means no opinion, and 0 ruled out.")
    confidence: float
    reasons: list[str]
    evidence: list[Evidence]
    unknowns: list[str]
    predicted: bool = Field(False, description="Whether it is inferred from similar preferences, choices or people.")
    status: ConstraintStatus = Field("met", description="The worst status in `checks` and `context`.")
    checks: list[ConstraintCheck] = Field([], description="One per hard constraint and conflicting appointment.")
    context: list[ContextCheck] = Field([], description="The project context that bears on the option.")


class RecommendationsOut(Schema):
    """A twin's ranking of the options."""

    id: str
    person: PersonId
    recommendations: list[Recommendation] = Field(description="Best first.")
    fallbacks: list[Fallback] = Field([], description="Jobs that were done offline although an LLM is configured.")
    rejected: dict[str, int] = Field({}, description="LLM results that were discarded, by reason.")
    importing: bool = Field(False, description="Whether some of the person's files were still being imported.")


class ChoiceIn(Schema):
    """What the person chose: an `option` that was shown, or anything in their own `words`."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"option": "Pizza at home", "why": "I hate queues."}]})
    option: ShortText | None = None
    words: ShortText | None = None
    why: FreeText | None = Field(None, max_length=2_000)

    @model_validator(mode="after")
    def _require_exactly_one(self) -> Self:
        if bool((self.option or "").strip()) == bool((self.words or "").strip()):
            raise ValueError("give either option or words")
        return self


class ChoiceOut(Schema):
    """A recorded choice. `matched` is true if it was the twin's top recommendation."""

    id: str = Field(description="The ID of the resulting profile entry.")
    person: PersonId
    chosen: str | None = Field(description="Null if the person only rejected options.")
    recommended: str | None = Field(description="The option that the twin ranked first.")
    matched: bool


class OptionAnswerIn(Schema):
    """Whether an option is possible for the person, despite the constraints that the twin could not check."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"option": "Sushi bar", "answer": "yes"}]})
    option: ShortText
    answer: Literal["yes", "no"]


class OptionAnswerOut(Schema):
    """A recorded answer."""

    id: str = Field(description="The ID of the resulting profile entry.")


class StoredRecommendationsOut(RecommendationsOut):
    """An earlier ranking, with its context and the option that the person chose, if any."""

    context: str
    chosen: str | None
