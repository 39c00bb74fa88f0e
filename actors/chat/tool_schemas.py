"""The tools of a chat. An LLM calls them, or a button does. The LLM reads these docstrings."""

from datetime import date
from typing import Self

from pydantic import Field, model_validator

from parley.ports import Tool

MIN_QUESTION_LENGTH = 3
MAX_OPTION_LENGTH = 3_000
MAX_DAYS = 31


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
        if not 0 <= (self.last_day - self.first_day).days < MAX_DAYS or not 1900 < self.last_day.year < 3000:
            raise ValueError(f"give 1 to {MAX_DAYS} days, the earlier day first")
        return self


class Recommend(Tool):
    """Rank or propose options, with reasons, by the person's constraints, values and earlier choices."""

    question: str = Field(min_length=1, max_length=2_000)
    options: tuple[str, ...] = Field(default=(), max_length=32, description="Leave it empty to get suggestions.")
    project: str | None = Field(default=None, description="The ID of a project whose budget and notes apply.")


class ExplainDecision(Tool):
    """Get where one room stands, and how and why the person or their twin voted on each option."""

    room: str | None = Field(default=None, description="The room's ID, or null for the latest decision.")


class ListWaiting(Tool):
    """List the questions, votes, invitations and unread results that wait for the person."""


class OpenRoom(Tool):
    """Offer to put a question to the members of a project. The person is then asked to confirm."""

    project: str = Field(description="The project's ID.")
    question: str = Field(
        min_length=MIN_QUESTION_LENGTH,
        max_length=2_000,
        description="As the group will read it, with any options. Nothing private.",
    )


class CastVote(Tool):
    """Offer to cast the person's own vote in a room. The person is then asked to confirm."""

    room: str = Field(description="The room's ID.")
    option: str = Field(min_length=1, max_length=MAX_OPTION_LENGTH, description="Its exact label.")
    against: bool = False


class AnswerCard(Tool):
    """Offer to send the person's ratings for the card that a room has for them. They are then asked to confirm."""

    room: str = Field(description="The room's ID.")
    card: str = Field(max_length=64, description="The card's ID.")
    yes: tuple[str, ...] = Field(default=(), description="Exact labels. Leave all lists empty to skip the card.")
    if_need_be: tuple[str, ...] = ()
    no: tuple[str, ...] = ()
    cannot: tuple[str, ...] = Field(default=(), description="A veto: impossible for them, not merely disliked.")


class ReopenRoom(Tool):
    """Reopen a closed room. Only code offers this, when it finds a conflict."""

    room: str


class AskToReopen(Tool):
    """Ask a closed room's organiser to reopen it. Only code offers this."""

    room: str


class Confirm(Tool):
    """Carry out the action that the previous answer proposed. No LLM gets this tool."""

    id: str


class Cancel(Tool):
    """Drop the action that the previous answer proposed."""


GUEST_TOOLS = (SearchMemory, SearchDecisions, CheckCalendar)
READING_TOOLS = (*GUEST_TOOLS, Recommend, ExplainDecision, ListWaiting)
WRITING_TOOLS = (OpenRoom, CastVote, AnswerCard)
CONFIRMED_TOOLS = (*WRITING_TOOLS, ReopenRoom, AskToReopen)
BUTTON_TOOLS = (*READING_TOOLS, *WRITING_TOOLS, Confirm, Cancel)
