"""The schema with which an LLM reads project context, alone or while it parses a question."""

from collections.abc import Sequence
from datetime import date
from typing import Literal

from pydantic import Field

from parley.attributes import PriceUnit
from parley.context import ContextSource
from parley.records import Value


class RuleOutput(Value):
    """One statement of the context. Options are named by their exact labels; a plan is its issue's only option."""

    source: int = Field(description="the item's number")
    quote: str = Field(description="the sentence that says it, copied word for word")
    type: Literal["budget", "shortlist", "exclusion", "fact", "requirement", "revisited"]
    issues: tuple[int, ...] = Field(description="the positions of the issues that it binds, from 1")
    names: tuple[str, ...] = Field(default=(), description="in the item's own words")
    amount: float | None = None
    currency: str | None = Field(default=None, description="ISO 4217")
    per: PriceUnit | None = Field(default=None, description="periods are per person")
    first_day: date | None = None
    last_day: date | None = Field(default=None, description="inclusive")
    violated: tuple[str, ...] = Field(default=(), description="options that clearly break it")
    met: tuple[str, ...] = Field(default=(), description="options that clearly keep it")


class ContextOutput(Value):
    """The context that bears on the question."""

    context: tuple[RuleOutput, ...]


def write_sources(sources: Sequence[ContextSource]) -> list[dict[str, object]]:
    """Return the sources as the prompt's `context`, numbered from 1."""
    return [
        {"number": number, "text": source.quote}
        | source.model_dump(mode="json", include={"origin", "source_file", "value"}, exclude_none=True)
        for number, source in enumerate(sources, 1)
    ]
