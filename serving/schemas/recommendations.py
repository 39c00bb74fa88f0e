"""Schemas for recommendations and the choices that follow them."""

from typing import Annotated, Literal, Self

from pydantic import ConfigDict, Field, model_validator

from parley.attributes import ConstraintCheck, ConstraintStatus
from parley.context import ContextCheck
from parley.estimates import Basis
from parley.identity import PersonId, ProjectId
from parley.options import Goal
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
    goal: Goal | None = Field(None, description="`give_up` ranks which of the `options` to drop.")

    @model_validator(mode="after")
    def _require_options_to_drop(self) -> Self:
        if self.goal == "give_up" and not any(map(str.strip, self.options or ())):
            raise ValueError("list the options that could be dropped")
        return self


class Recommendation(Schema):
    """One option, with its score and the evidence for it."""

    option: str
    proposal: str = Field(description="What to do, if the twin proposed the option and its label does not say all.")
    explanation: str = Field(description="Why, in the LLM's words or the person's own. Empty if nothing is known.")
    basis: Basis
    certainty: str = Field(description="`basis` and `confidence` in plain words.")
    score: float = Field(ge=0, le=5, description="2.5 means no opinion, and 0 ruled out.")
    confidence: float = Field(description="The probability that the person is on the same side of 2.5.")
    reasons: list[str]
    evidence: list[Evidence]
    unknowns: list[str]
    predicted: bool = Field(False, description="Whether it is an LLM's guess from general knowledge.")
    status: ConstraintStatus = Field("met", description="The worst status in `checks` and `context`.")
    checks: list[ConstraintCheck] = Field([], description="One per hard constraint and conflicting appointment.")
    context: list[ContextCheck] = Field([], description="The project context that bears on the option.")


class RecommendationsOut(Schema):
    """A twin's ranking of the options."""

    id: str
    person: PersonId
    summary: str = Field(description="What the twin recommends, or why it cannot.")
    recommended: str | None = Field(description="Null if the twin does not know, or if everything is ruled out.")
    needs_rating: bool = Field(description="The twin does not know. Send `ratings` as the person's choice.")
    recommendations: list[Recommendation] = Field(description="By score. Show a winner only if it is `recommended`.")
    goal: Goal = "take"
    assumption: str = Field("", description="What coming first means, if in doubt. Set `goal` to reverse it.")
    importing: bool = Field(False, description="Whether some of the person's text was still waiting to be read.")


class ChoiceIn(Schema):
    """What the person chose: an `option` that was shown, anything in their own `words`, or their `ratings`."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"option": "Pizza at home", "why": "I hate queues."}]})
    option: ShortText | None = None
    words: ShortText | None = None
    ratings: dict[str, Annotated[float, Field(ge=0, le=5)]] = Field({}, max_length=64, description="By label.")
    why: FreeText | None = Field(None, max_length=2_000)

    @model_validator(mode="after")
    def _require_exactly_one(self) -> Self:
        if sum(map(bool, [(self.option or "").strip(), (self.words or "").strip(), self.ratings])) != 1:
            raise ValueError("give exactly one of option, words and ratings")
        return self


class ChoiceOut(Schema):
    """A recorded choice. `matched` is true if it was the twin's top recommendation."""

    id: str = Field(description="The ID of the resulting profile entry.")
    person: PersonId
    chosen: str | None = Field(description="Null if the person only rejected options.")
    recommended: str | None = Field(description="The option that the twin recommended, if any.")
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
    options: tuple[str, ...] | None = Field(description="As they were given. Null if the twin suggested them.")
    project: ProjectId | None
    chosen: str | None
