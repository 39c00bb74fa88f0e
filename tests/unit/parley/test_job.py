"""What `Job.run` does for every language job."""

import asyncio
from collections.abc import AsyncIterator
from dataclasses import dataclass

import pytest

from parley.errors import LlmError, LlmUnavailable
from parley.llm.cached import CachedModel
from parley.llm.cause import limit_llm_time
from parley.llm.job import Job
from parley.ports import ChatModel


@dataclass
class Model:
    """Answers, raises or, with None, hangs."""

    answer: str | Exception | None

    async def complete(self, *_: object, **__: object) -> str:
        if isinstance(self.answer, Exception):
            raise self.answer
        return self.answer or await asyncio.Future[str]()

    async def stream(self, *_: object) -> AsyncIterator[str]:
        yield await self.complete()


async def greet_with_llm(model: ChatModel, name: str) -> str:
    return f"{await model.complete([])} {name}"


GREET = Job("greet", llm=greet_with_llm)


async def test_a_job_returns_the_answer_or_raises_the_failure() -> None:
    assert await GREET.run(Model("Ahoy"), "Ana") == "Ahoy Ana"
    with pytest.raises(LlmError, match="refused"):
        await GREET.run(Model(LlmError("refused")), "Ana")


async def test_a_late_answer_is_an_outage() -> None:
    with limit_llm_time(0.01), pytest.raises(LlmUnavailable):
        await GREET.run(Model(None), "Ana")


async def test_a_job_can_bypass_the_cache() -> None:
    async def get_model(model: ChatModel) -> ChatModel:
        return model

    cached = CachedModel(fresh := Model("Fresh"), None, lambda: "model")
    assert await Job("echo", llm=get_model).run(cached) is cached
    assert await Job("echo", llm=get_model, cached=False).run(cached) is fresh
