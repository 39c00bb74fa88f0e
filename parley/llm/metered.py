"""A `ChatModel` wrapper for usage metering and budgets.

A request is attributed to the cause set by `parley.llm.cause.bind_cause`.
"""

import asyncio
from collections.abc import AsyncGenerator, Iterable, Sequence
from contextlib import aclosing, asynccontextmanager
from dataclasses import dataclass
from typing import Protocol
from uuid import UUID, uuid4

from parley.cost import Cost, PricedCost, collect_costs, report_cost
from parley.errors import LlmOverBudget
from parley.llm.queued import estimate_tokens
from parley.ports import ChatMessage, ChatModel
from parley.records import Value

_OVERHEAD_TOKENS = 1_000  # reserved for a schema and the output


class UsageLedger(Protocol):
    """Storage for LLM usage and cached responses. Its methods raise `SyncError`."""

    async def reserve(self, call: UUID, tokens: int) -> None:
        """Hold tokens of the current cause's budgets until the call is recorded, or raise `LlmOverBudget`."""

    async def record(self, cost: Cost, dollars: float | None = None, call: UUID | None = None) -> None:
        """Charge usage to the current cause, in place of the call's reservation."""

    async def load_response(self, person: str, request: str) -> str | None:
        """Return the person's cached response for a request hash, "" if it is only expected, or None."""

    async def expect_response(self, person: str, request: str) -> None:
        """Store a placeholder under a request hash, for `save_response` to fill.

        An erasure removes it, so that a late response is not kept.
        """

    async def save_response(self, person: str, request: str, answer: str) -> None:
        """Cache a response for the person under a request hash."""


@dataclass(frozen=True)
class UsageMeter:
    """Charges LLM usage to the current cause."""

    ledger: UsageLedger

    @asynccontextmanager
    async def charge(self, prompt: Iterable[str]) -> AsyncGenerator[list[Cost]]:
        """Reserve an estimate for one request, and afterwards replace it with the costs put in the yielded list.

        Raises:
            LlmOverBudget: A budget is spent.
        """
        call = uuid4()
        costs: list[Cost] = []
        try:
            await self.ledger.reserve(call, estimate_tokens(prompt) + _OVERHEAD_TOKENS)
            yield costs
        except LlmOverBudget:
            costs.append(Cost(over_budget=1))
            raise
        finally:
            await self._record(costs, call)

    @asynccontextmanager
    async def count(self) -> AsyncGenerator[None]:
        """Record the usage of an unmetered client in a block or a decorated function. No budget stops it."""
        costs: list[Cost] = []
        try:
            with collect_costs(costs):
                yield
        finally:
            if costs:
                await self._record(costs)

    async def _record(self, costs: Sequence[Cost], call: UUID | None = None) -> None:
        """Report the total cost, and charge it in place of the call's reservation, even if the task is cancelled."""
        total = sum(costs, Cost())
        prices = [cost.dollars for cost in costs if isinstance(cost, PricedCost)]
        dollars = None if None in prices else sum(filter(None, prices))
        report_cost(PricedCost(**dict(total), dollars=dollars))
        await asyncio.shield(self.ledger.record(total, dollars, call))


class MeteredModel:
    """A `ChatModel` that records its usage, and raises `LlmOverBudget` once a budget is spent."""

    def __init__(self, model: ChatModel, meter: UsageMeter) -> None:
        self._model = model
        self._meter = meter

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        """Return the response and record its usage."""
        async with self._meter.charge(message.content for message in messages) as costs:
            with collect_costs(costs):
                return await self._model.complete(messages, schema=schema)

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncGenerator[str]:
        """Stream the response and record its usage, also if the stream is abandoned."""
        async with (
            self._meter.charge(message.content for message in messages) as costs,
            aclosing(self._model.stream(messages)) as pieces,
        ):
            while True:
                with collect_costs(costs):  # Must not span a yield: the consumer may run in another context.
                    piece = await anext(pieces, None)
                if piece is None:
                    return
                yield piece
