"""Schemas for chat."""

from datetime import datetime
from typing import Literal, Self

from pydantic import ConfigDict, Field, model_validator

from actors.chat.tool_calls import parse_call
from actors.chat.workspace import OWNER_TOOLS
from parley.answers import AnswerKind, PageLink, RecordedEntry
from parley.cost import Cost
from parley.identity import PersonId, ProjectId, SessionId
from parley.records import Evidence
from serving.schemas.base import FreeText, Schema


class ToolIn(Schema):
    """A direct call of one of the twin's tools."""

    name: str = Field(description=f"One of: {', '.join(tool.get_name() for tool in OWNER_TOOLS)}.")
    arguments: dict[str, FreeText | list[FreeText] | bool | None] = Field(default_factory=dict)

    @model_validator(mode="after")
    def _check_arguments(self) -> Self:
        parse_call(self.name, self.arguments)
        return self


class ChatIn(Schema):
    """A message to a twin."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"message": "Is there anything you can't eat?"}]})
    message: FreeText = Field(min_length=1, max_length=8_000)
    session_id: SessionId = Field("default", description="The conversation that the message continues.")
    message_id: SessionId | None = Field(None, description="Set it to make retries safe. Generated if omitted.")
    asker: PersonId | None = Field(None, description="Who is asking, if not the twin's person. Ignored with a token.")
    project: ProjectId | None = Field(None, description="The project that the conversation is about, if any.")
    tool: ToolIn | None = Field(default=None, description="Run this tool; `message` is only its label. Not for guests.")


class AnswerDetails(Schema):
    """How a chat answer was made, and what the message changed."""

    kind: AnswerKind | None = Field(
        None,
        description="`generated` by the LLM; looked up in the `profile` or calendar; `search` results, which may not "
        "answer the question; `unknown`; only what was `recorded`; or the result of a `command`.",
    )
    evidence: list[Evidence]
    missing_sources: list[str]
    recorded: list[RecordedEntry] = Field([], description="The profile entries that the message added or ended.")
    importing: bool = Field(False, description="An import of yours was still running.")
    pick_list: list[str] = Field(default=[], description="Numbered lines of the answer. Send a number to pick one.")
    links: list[PageLink] = Field(default=[], description="The rooms that it is about, and pages to go on from.")


class ChatOut(AnswerDetails):
    """A twin's stored answer."""

    message_id: str
    answer: str
    reasons: str = Field("", description="The end of `answer` that explains decisions. The chat does not keep it.")
    cost: Cost = Cost()


class ChatToken(Schema):
    """A provisional piece of an answer."""

    text: str


class TurnOut(Schema):
    """One message of a chat session."""

    message_id: str
    role: Literal["person", "twin"]
    content: str
    at: datetime
    evidence: list[Evidence] = Field([], description="What the twin's answer is based on.")
    pick_list: list[str] = Field(default=[])
    links: list[PageLink] = Field(default=[])
