"""LLM usage counters, and their collection per task."""

import math
from collections.abc import Generator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from typing import override

from pydantic import Field

from parley.records import Value

_ROUNDING_STEPS = {
    "calls": 10,
    "cached": 10,
    "over_budget": 10,
    "tokens_read": 5_000,
    "tokens_cached": 5_000,
    "tokens_written": 1_000,
}


class Cost(Value):
    """LLM usage. All counters are 0 in offline mode."""

    calls: int = Field(default=0, description="Requests accepted by the LLM, including interrupted ones")
    tokens_read: int = Field(default=0, description="Input tokens; estimated if the endpoint reports none")
    tokens_cached: int = Field(default=0, description="The part of `tokens_read` that the provider had cached")
    tokens_written: int = 0
    cached: int = Field(default=0, description="Requests answered from the cache")
    over_budget: int = Field(default=0, description="Requests not sent because the daily budget was spent")

    @property
    def tokens(self) -> int:
        """The sum of input and output tokens."""
        return self.tokens_read + self.tokens_written

    def __add__(self, other: Cost) -> Cost:
        return Cost(**{name: getattr(self, name) + getattr(other, name) for name in Cost.model_fields})

    def round_up(self) -> Cost:
        """Round the counts up to coarse steps, such as 10 calls or 5,000 input tokens.

        Exact ones would tell how much other people's twins know, and when that changes.
        """
        return Cost(**{name: math.ceil(getattr(self, name) / step) * step for name, step in _ROUNDING_STEPS.items()})


class PricedCost(Cost):
    """LLM usage with its price."""

    dollars: float | None = Field(default=None, description="In US dollars; null if a model's prices are unknown")
    is_rounded: bool = Field(default=False, description="The figures are rounded up, for the members' privacy")

    @override
    def round_up(self) -> PricedCost:
        """Return a copy that is marked as rounded, with coarse counts and the price rounded up to a cent."""
        dollars = self.dollars and math.ceil(self.dollars * 100) / 100
        return PricedCost(**super().round_up().model_dump(), dollars=dollars, is_rounded=True)


def sum_costs(costs: Sequence[Cost]) -> PricedCost:
    """Add up usage. The price is unknown if that of any call is."""
    prices = [cost.dollars if isinstance(cost, PricedCost) else None for cost in costs if cost.calls]
    dollars = None if None in prices else math.fsum(filter(None, prices))
    return PricedCost(**dict(sum(costs, Cost())), dollars=dollars)


_COSTS = ContextVar[list[Cost] | None]("costs", default=None)


@contextmanager
def collect_costs(costs: list[Cost]) -> Generator[None]:
    """Append all LLM usage reported inside the block to `costs`, including retries and repairs."""
    with _COSTS.set(costs):
        yield


def report_cost(cost: Cost) -> None:
    """Pass LLM usage to the innermost `collect_costs` block. Do nothing outside one."""
    if (costs := _COSTS.get()) is not None:
        costs.append(cost)
