"""The doctor's ability tests decide which jobs use the model. The model's answers are scripted."""

from collections.abc import AsyncIterator, Iterator, Sequence
from pathlib import Path
from uuid import uuid4

import pytest

from graph import embedded_falkordb
from ingestion.extraction.job import EXTRACT
from memory.model_abilities import ModelAbilities
from memory.postgres import Postgres
from parley.errors import LlmError, LlmTooLarge, LlmUnavailable
from parley.llm.abilities import check_abilities
from parley.llm.gate import GatedModel
from parley.llm.job import Job
from parley.ports import ChatMessage, ChatModel
from parley.settings import Settings
from serving.composition import open_adapters
from serving.doctor import run_checks
from tests.fakes.model_endpoint import ChatReply, ModelEndpoint

HELLO = [ChatMessage(role="user", content="Hello")]


@pytest.fixture(autouse=True)
def stop_redis(tmp_path: Path) -> Iterator[None]:
    """The LLM's queue starts the embedded Redis."""
    yield
    if (tmp_path / "graph").exists():
        embedded_falkordb.stop(tmp_path / "graph")


def make_job(name: str) -> Job[[], list[str]]:
    async def greet(model: ChatModel) -> list[str]:
        await model.complete(HELLO)
        return []

    async def stay_silent() -> list[str]:
        return []

    return Job(name, llm=greet, offline=stay_silent, test=greet)


async def uses_model(name: str, model: ChatModel | None) -> bool:
    fallback = (await make_job(name).run(model)).fallback
    assert fallback is None or "failed the ability test" in fallback.reason
    return fallback is None


async def test_a_model_that_speaks_the_protocol_but_fails_the_cases_is_not_used(
    tmp_path: Path, fresh_database: str, capsys: pytest.CaptureFixture[str]
) -> None:
    with ModelEndpoint(lambda _: ChatReply({"word": "marzipan"}, unchecked=True)) as endpoint:
        given = {"state": tmp_path, "openai_base_url": endpoint.base_url, "stores": {"postgres_url": fresh_database}}
        settings = Settings.model_validate(given | {"model": {"retries": 0}})
        adapters = await open_adapters(settings)
        assert await uses_model("match", adapters.model)

        assert {finding.status for finding in await run_checks(settings)} == {"ok", "weak"}
        assert capsys.readouterr().out.count("this job stays offline") == 6
        for job in ("extract", "match", "parse", "answer", "debate", "review"):
            assert not await uses_model(job, adapters.model)

        await adapters.abilities.save("match", passed=True)
        assert await uses_model("match", adapters.model)

    other_model = Settings.model_validate(given | {"model": {"name": "another"}})
    assert await ModelAbilities(adapters.postgres, other_model).load() == {}
    await adapters.close()


async def test_an_outage_is_not_recorded_as_inability(tmp_path: Path, fresh_database: str) -> None:
    with ModelEndpoint([]) as endpoint:
        given = {"state": tmp_path, "openai_base_url": endpoint.base_url, "stores": {"postgres_url": fresh_database}}
    adapters = await open_adapters(Settings.model_validate(given | {"model": {"retries": 0}}))
    assert [
        ran async for ran, _, _ in check_abilities([make_job("match")], adapters.llm.model, adapters.abilities.save)
    ] == [False]
    assert await adapters.abilities.load() == {}
    await adapters.close()


class ScriptedModel:
    """Raises or returns the next item of its script on each call."""

    def __init__(self, script: Sequence[str | LlmError]) -> None:
        self.script = list(script)

    async def complete(self, messages: Sequence[ChatMessage], **_: object) -> str:
        if isinstance(step := self.script.pop(0), LlmError):
            raise step
        return step

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncIterator[str]:
        yield await self.complete(messages)


TIMEOUT = LlmUnavailable("the model took too long", retryable=True)


@pytest.mark.parametrize(
    ("passed_before", "script", "is_used"),
    [
        pytest.param(None, [TIMEOUT, "OK", TIMEOUT, "OK"], False, id="too slow"),
        pytest.param(None, [TIMEOUT, "OK", "answer"], True, id="brief outage"),
        pytest.param(True, [TIMEOUT, TIMEOUT], True, id="outage keeps a pass"),
        pytest.param(False, [TIMEOUT, TIMEOUT], False, id="outage keeps a failure"),
        pytest.param(True, [LlmUnavailable("busy", retryable=True, status=429)], True, id="rate limit"),
        pytest.param(False, ["answer"], True, id="a later pass enables the job"),
    ],
)
async def test_timeout_disables_a_job_only_if_the_endpoint_is_healthy(
    postgres: Postgres,
    passed_before: bool | None,
    script: list[str | LlmError],
    is_used: bool,
) -> None:
    results = ModelAbilities(postgres, Settings.model_validate({"model": {"name": uuid4().hex}}))
    if passed_before is not None:
        await results.save("extract", passed=passed_before)
    model = ScriptedModel(script)

    assert [each async for each in check_abilities([make_job("extract")], model, results.save)]
    assert model.script == []
    model.script.append("answer")
    assert await uses_model("extract", GatedModel(model, model, results.load)) == is_used


async def test_an_endless_answer_fails_without_further_calls(postgres: Postgres) -> None:
    """SmolLM3-3B repeats its statements until the output limit."""
    results = ModelAbilities(postgres, Settings.model_validate({"model": {"name": uuid4().hex}}))
    model = ScriptedModel([LlmTooLarge("cut off")])
    [(_, _, result)] = [each async for each in check_abilities([EXTRACT], model, results.save)]
    assert "did not stop writing" in result
    assert await results.load() == {"extract": False}
