"""What `Job.run` does for every language job."""

import asyncio
from collections.abc import AsyncIterator
from dataclasses import dataclass, replace

import pytest

from parley.cost import Cost, collect_costs, report_cost
from parley.errors import LlmError
from parley.fallback import Fallback
from parley.llm.deadline import limit_llm_time
from parley.llm.gate import GatedModel
from parley.llm.job import Job, JobResult
from parley.ports import ChatModel

CALL = Cost(calls=1, tokens_read=10)


@dataclass
class Model:
    """Answers, raises or, with None, hangs."""

    answer: str | Exception | None

    async def complete(self, *_: object, **__: object) -> str:
        report_cost(CALL)
        if isinstance(self.answer, Exception):
            raise self.answer
        return self.answer or await asyncio.Future[str]()

    async def stream(self, *_: object) -> AsyncIterator[str]:
        yield await self.complete()


async def greet_with_llm(model: ChatModel, name: str) -> str:
    return f"{await model.complete([])} {name}"


async def greet_offline(name: str) -> str:
    return f"Hello {name}"


GREET = Job("greet", llm=greet_with_llm, offline=greet_offline)


async def test_working_without_a_model_is_no_fallback() -> None:
    assert await GREET.run_or_fall_back(None, "Ana") == JobResult("Hello Ana", None, Cost())


async def test_cost_reaches_the_result_and_an_enclosing_total() -> None:
    with collect_costs(costs := list[Cost]()):
        assert await GREET.run(Model("Ahoy"), "Ana") == JobResult("Ahoy Ana", None, CALL)
    assert costs == [CALL]


@pytest.mark.parametrize(
    ("answer", "reason"), [(LlmError("down"), "down"), (None, "The model did not answer in time.")]
)
async def test_a_failed_or_late_attempt_is_reported_and_paid_for(answer: LlmError | None, reason: str) -> None:
    with limit_llm_time(0.05):
        result = await GREET.run(Model(answer), "Ana")
    assert result == JobResult("Hello Ana", Fallback(job="greet", reason=reason, retryable=answer is None), CALL)


async def test_a_bug_is_not_hidden_by_the_fallback() -> None:
    with pytest.raises(KeyError):
        await GREET.run(Model(KeyError()), "Ana")


async def test_the_declaration_selects_the_cache_and_the_ability() -> None:
    model = GatedModel(Model("Fresh"), Model("Cached"), lambda: asyncio.sleep(0, {"failed": False}))
    jobs = (GREET, replace(GREET, cached=False), replace(GREET, name="failed"))
    assert [(await job.run_or_fall_back(model, "Ana")).value for job in jobs] == [
        "Cached Ana",
        "Fresh Ana",
        "Hello Ana",
    ]
