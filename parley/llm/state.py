"""The LLM's state, as all processes see it."""

from collections.abc import Iterator
from typing import Literal

from pydantic import Field

from parley.records import Value

BudgetStatus = Literal["ok", "low", "spent"]
"""The server's daily token budget. While it is low, imports and then rooms leave the rest to chats."""


class LlmState(Value):
    """Whether the LLM answers, and how many calls wait for it."""

    status: Literal["offline", "ok", "limited", "down"] = Field(
        description="offline: no LLM is connected; limited: calls wait for their turn; down: it keeps failing"
    )
    waiting: int = Field(default=0, description="Calls that wait for their turn")
    running: int = Field(default=0, description="Calls in progress")
    retry_in_s: float = Field(default=0, description="Seconds until calls resume after a rate limit or an outage")


def describe_trouble(status: str | None, budget: BudgetStatus | None) -> Iterator[str]:
    """Yield a sentence for each thing that holds the LLM's work up, given the `status` of its `LlmState`."""
    if status == "down":
        yield "The LLM is not answering. Imports and rooms wait for it, and chats only search."
    if status == "limited":
        yield "The LLM is busy, so calls wait for their turn."
    if budget in ("low", "spent"):
        advice = "It renews at 00:00 UTC, or the operator can raise PARLEY_MODEL__SERVER_TOKENS_PER_DAY."
        yield f"The server's daily LLM budget is {budget}. {advice}"
