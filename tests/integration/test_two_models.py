"""Which model each job reaches, also when one fails. The answers are scripted."""

from collections.abc import AsyncIterator, Callable
from contextlib import AsyncExitStack, suppress
from typing import Any
from unittest.mock import AsyncMock

import pytest

from actors.knowing.relevance import WRITE_SEARCHES
from parley.errors import LlmError
from parley.llm.cached import meter_and_cache
from parley.llm.job import Job
from parley.llm.model import ProviderModel
from parley.ports import ChatModel
from parley.settings import Settings
from parley.system.log import bind_scope
from tests.fakes.model_endpoint import ChatReply, ErrorReply, ModelEndpoint, Reply, Request
from tests.integration.every_job import TESTED_JOBS, prepare_runs, write_right_answer
from tests.integration.model_client import MESSAGES

pytestmark = pytest.mark.usefixtures("one_root")

GUARDS = ("extract", "parse", "judge", "discretion", "mediate", "answer")
FAILURES = {
    "outage": ErrorReply(503),
    "no credit": ErrorReply(429, "You exceeded your quota", code="insufficient_quota"),
    "too long": ErrorReply(400, "The maximum context length is 4096 tokens."),
}

type Connect = Callable[..., tuple[ModelEndpoint, ProviderModel, Settings]]


@pytest.fixture
async def connect() -> AsyncIterator[Connect]:
    """Yield a function that starts an endpoint with three models, of which those named fail in the given way."""

    def start(jobs: str = "", **failures: ErrorReply) -> tuple[ModelEndpoint, ProviderModel, Settings]:
        def reply(request: Request) -> Reply:
            return failures.get(request.body["model"]) or ChatReply(write_right_answer(request.body["messages"]))

        endpoint = stack.enter_context(ModelEndpoint(reply))
        names = {"name": "strong", "fast": "fast", "smaller": "smaller"}
        settings = Settings(pause_scale=0, model={"base_url": endpoint.base_url, "retries": 0, "jobs": jobs, **names})
        model = ProviderModel(settings)
        stack.push_async_callback(model.close)
        return endpoint, model, settings

    async with AsyncExitStack() as stack:
        yield start


def take_models(endpoint: ModelEndpoint) -> list[str]:
    """Return the models that were asked since the last call, each once."""
    asked = dict.fromkeys(request.body["model"] for request in endpoint.requests)
    endpoint.requests.clear()
    return list(asked)


async def complete(model: ChatModel) -> str:
    return await model.complete(MESSAGES)


async def stream(model: ChatModel) -> str:
    return "".join([piece async for piece in model.stream(MESSAGES)])


async def test_each_job_reaches_its_default_model(connect: Connect) -> None:
    endpoint, model, _ = connect()
    runs: dict[Job[..., Any], Any] = await prepare_runs()
    runs |= {job: Job(job.name, llm=job.test).run for job in TESTED_JOBS if job.test and job not in runs}

    for job, run in runs.items():
        await run(model)
        [asked] = take_models(endpoint)
        assert asked == ("strong" if job.name in GUARDS else "fast")


async def test_the_operator_moves_jobs_either_way(connect: Connect) -> None:
    endpoint, model, _ = connect("Extract=fast, speak = strong")
    for job in ("extract", "speak", "judge", "assist", "somebody's own"):
        await Job(job, llm=complete).run(model)
    assert [request.body["model"] for request in endpoint.requests] == ["fast", "strong", "strong", "fast", "strong"]


@pytest.mark.parametrize("ask", [complete, stream])
@pytest.mark.parametrize("failure", FAILURES)
async def test_nothing_smaller_stands_in_for_a_guard(connect: Connect, failure: str, ask: Any) -> None:
    endpoint, model, _ = connect(strong=FAILURES[failure])
    for job in GUARDS:
        with pytest.raises(LlmError):
            await Job(job, llm=ask).run(model)
    assert take_models(endpoint) == ["strong"]


@pytest.mark.parametrize("ask", [complete, stream])
async def test_a_guard_that_was_moved_falls_back_only_upwards(connect: Connect, ask: Any) -> None:
    endpoint, model, _ = connect("judge=fast", strong=FAILURES["outage"], fast=FAILURES["outage"])
    with pytest.raises(LlmError):
        await Job("judge", llm=ask).run(model)
    assert take_models(endpoint) == ["fast", "strong"]

    await Job("speak", llm=ask).run(model)
    assert take_models(endpoint) == ["fast", "strong", "smaller"]


@pytest.mark.parametrize(("failing", "speaker", "status"), [("fast", "strong", "ok"), ("strong", "fast", "down")])
async def test_the_llm_is_down_if_the_strong_model_is(
    connect: Connect, failing: str, speaker: str, status: str
) -> None:
    endpoint, model, _ = connect(**{failing: FAILURES["outage"]})
    for job in ["judge", "speak"] * 5:
        with suppress(LlmError):
            await Job(job, llm=complete).run(model)
    assert endpoint.requests[-1].body["model"] == speaker
    assert (await model.read_state()).status == status


async def test_a_cached_answer_never_passes_for_another_models(connect: Connect) -> None:
    responses: dict[tuple[str, str], str] = {}
    ledger = AsyncMock()
    ledger.load_response.side_effect = lambda *key: responses.get(key, "")
    ledger.save_response.side_effect = lambda person, request, answer: responses.update({(person, request): answer})

    asked = []
    for jobs in ("", "assist=strong", "speak=strong"):
        endpoint, model, settings = connect(jobs)
        with bind_scope(twin="ana"):
            await WRITE_SEARCHES.run(meter_and_cache(model, settings, ledger), "Dinner?", ["Sushi"])
        asked.append(take_models(endpoint))
    assert asked == [["fast"], ["strong"], []]
