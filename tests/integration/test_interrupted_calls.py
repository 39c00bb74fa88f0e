"""A request that reached the model is paid for, however it ends."""

import asyncio
import threading
from collections.abc import AsyncGenerator
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any, cast

import pytest

from parley.cost import Cost, collect_costs
from parley.errors import LlmError
from parley.llm.endpoint import LlmEndpoint
from parley.llm.metered import MeteredModel, UsageMeter
from parley.ports import ChatMessage
from parley.settings import ModelSettings, Settings
from tests.fakes.model_endpoint import ChatReply, ErrorReply, ModelEndpoint, Request
from tests.integration.model_client import HOSTED_MODEL, connect_model

pytestmark = pytest.mark.usefixtures("one_root")

MESSAGES = [ChatMessage(role="user", content="four" * 100)]
RESPONSE = "aaaaaaaa bbbbbbb ccccccc"


@dataclass
class FakeLedger:
    """A `UsageLedger`."""

    costs: list[Cost] = field(default_factory=list[Cost])

    async def reserve(self, *_: object) -> None:
        pass

    async def record(self, cost: Cost, *_: object) -> None:
        if cost != Cost():  # An empty one only ends the reservation.
            self.costs.append(cost)


@dataclass
class BlockingScript:
    """A script that answers nobody until it is `over`."""

    asked: threading.Event = field(default_factory=threading.Event)
    over: threading.Event = field(default_factory=threading.Event)

    def __call__(self, _: Request) -> ChatReply:
        self.asked.set()
        self.over.wait()
        return ChatReply("Late.")


@pytest.mark.parametrize(
    ("reply", "cost"),
    [
        (ChatReply(RESPONSE, cut_after=2), [Cost(calls=1, tokens_read=100, tokens_written=4)]),
        (ChatReply(RESPONSE), [Cost(calls=1, tokens_read=100, tokens_written=3)]),
        (ErrorReply(401), []),
    ],
)
async def test_cost_of_broken_complete_and_rejected_streams(reply: ChatReply | ErrorReply, cost: list[Cost]) -> None:
    ledger = FakeLedger()
    with ModelEndpoint(lambda _: reply) as endpoint, suppress(LlmError):
        async with connect_model(endpoint, name=HOSTED_MODEL) as model:
            _ = [piece async for piece in MeteredModel(model, UsageMeter(cast(Any, ledger))).stream(MESSAGES)]
    assert ledger.costs == cost


async def test_abandoned_stream_costs_streamed_tokens() -> None:
    ledger = FakeLedger()
    with ModelEndpoint([ChatReply(RESPONSE, hold=(hold := threading.Event()))]) as endpoint:
        async with connect_model(endpoint, name=HOSTED_MODEL) as model:
            pieces = cast(AsyncGenerator[str], MeteredModel(model, UsageMeter(cast(Any, ledger))).stream(MESSAGES))
            await anext(pieces)
            await pieces.aclose()
        hold.set()
    assert ledger.costs == [Cost(calls=1, tokens_read=100, tokens_written=2)]


async def test_a_cancelled_request_costs_its_prompt() -> None:
    ledger = FakeLedger()
    script = BlockingScript()
    with ModelEndpoint(script) as endpoint:
        async with connect_model(endpoint) as model:
            task = asyncio.create_task(MeteredModel(model, UsageMeter(cast(Any, ledger))).complete(MESSAGES))
            await asyncio.to_thread(script.asked.wait)
            task.cancel()
            await asyncio.wait([task])
        script.over.set()
    assert ledger.costs == [Cost(calls=1, tokens_read=100)]


async def measure_failed_request(base_url: str, timeout_s: float) -> list[Cost]:
    """Return the usage reported for a request that fails."""
    settings = Settings(openai_base_url=base_url, model=ModelSettings(timeout_s=timeout_s, retries=0))
    endpoint = LlmEndpoint(settings.llm, settings)
    with collect_costs(costs := list[Cost]()), pytest.raises(LlmError):
        await endpoint.complete(MESSAGES)
    await endpoint.aclose()
    return [Cost() + cost for cost in costs]


async def test_timeout_costs_prompt_but_connect_error_is_free() -> None:
    script = BlockingScript()
    with ModelEndpoint(script) as endpoint:
        late = await measure_failed_request(endpoint.base_url, 0.05)
        script.over.set()
    assert (late, await measure_failed_request(endpoint.base_url, 60)) == ([Cost(calls=1, tokens_read=100)], [])
