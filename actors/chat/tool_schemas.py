"""The tools of a chat, which only read. An LLM calls them, or a button does. The LLM reads these docstrings."""

from datetime import date
from typing import Self

from pydantic import Field, model_validator

from parley.ports import Tool

_MAX_DAYS = 31


class SearchMemory(Tool):
    """Search the person's notes, messages and profile, and what their projects share."""

    query: str = Field(min_length=1, max_length=500, description="Complete in itself: names instead of pronouns.")


class SearchDecisions(Tool):
    """Search the decisions and accepted plans of the person's projects. The best match comes with all its items."""

    query: str = Field(default="", max_length=2_000, description="The topic. Leave it empty for the latest.")
    as_of: date | None = Field(default=None, description="YYYY-MM-DD, for what held at the end of a past day.")


class CheckCalendar(Tool):
    """List appointments and free time for up to 31 days, past or future."""

    first_day: date = Field(description="YYYY-MM-DD")
    last_day: date

    @model_validator(mode="after")
    def _check_period(self) -> Self:
        if not 0 <= (self.last_day - self.first_day).days < _MAX_DAYS or not 1900 < self.last_day.year < 3000:
            raise ValueError(f"give 1 to {_MAX_DAYS} days, the earlier day first")
        return self


class Recommend(Tool):
    """Rank or propose options, with reasons, by the person's constraints, values and earlier choices."""

    question: str = Field(min_length=1, max_length=2_000, description="All its parts, with any wish or limit stated.")
    options: tuple[str, ...] = Field(default=(), max_length=32, description="Leave it empty to get suggestions.")
    project: str | None = Field(default=None, description="The ID of a project whose budget and notes apply.")


class ExplainDecision(Tool):
    """Read one room: its record, who said what, and the person's own position, confidential note and ballot."""

    room: str | None = Field(default=None, description="The room's ID, or null for the latest decision.")


class ListWaiting(Tool):
    """List the questions, votes, invitations and unread results that wait for the person."""


GUEST_TOOLS = (SearchMemory, SearchDecisions, CheckCalendar)
OWNER_TOOLS = (*GUEST_TOOLS, Recommend, ExplainDecision, ListWaiting)
