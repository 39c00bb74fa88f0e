"""Schemas for plans."""

from typing import Self

from pydantic import ConfigDict, Field, model_validator

from parley.attributes import Price, Topic
from parley.identity import PersonId, ProjectId, RoomId, Title
from parley.questions.plan import MAX_PLAN_ITEMS
from parley.questions.request import ItemRequest
from parley.rooms.config import MAX_PARTICIPANTS
from parley.schedule import Period, Timestamp
from serving.schemas.base import FreeText, Schema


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
