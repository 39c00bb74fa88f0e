"""LLM usage counters, and their collection per task."""

from collections.abc import Generator
from contextlib import contextmanager
from contextvars import ContextVar

from pydantic import Field

from parley.records import Value


class Cost(Value):
    """LLM usage. All counters are 0 in offline mode."""

    calls: int = Field(default=0, description="Requests accepted by the LLM, including interrupted ones")
    tokens_read: int = Field(default=0, description="Input tokens; estimated if the endpoint reports none")
    tokens_written: int = 0
    cached: int = Field(default=0, description="Requests answered from the cache")
    over_budget: int = Field(default=0, description="Requests not sent because the daily budget was spent")

    @property
    def tokens(self) -> int:
        """The sum of input and output tokens."""
        return self.tokens_read + self.tokens_written

    def __add__(self, other: "Cost") -> "Cost":
        return Cost(**{name: count + getattr(other, name) for name, count in self})


_COSTS = ContextVar[list[Cost] | None]("costs", default=None)


@contextmanager
def collect_costs(costs: list[Cost]) -> Generator[None]:
    """Append all LLM usage reported inside the block to `costs`, including retries and repairs."""
    token = _COSTS.set(costs)
    try:
        yield
    finally:
        _COSTS.reset(token)


def report_cost(cost: Cost) -> None:
    """Pass LLM usage to the innermost `collect_costs` block. Do nothing outside one."""
    if (costs := _COSTS.get()) is not None:
        costs.append(cost)
