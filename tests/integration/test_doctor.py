"""The doctor's ability tests decide which jobs use the model. The model's answers are scripted."""

from collections.abc import AsyncIterator, Sequence
from contextlib import nullcontext
from pathlib import Path
from typing import get_args
from uuid import uuid4

import pytest

from memory.model_abilities import ModelAbilities
from memory.postgres import Postgres
from parley.errors import LlmError, LlmUnavailable
from parley.fallback import LanguageJob
from parley.llm.jobs import JobModel
from parley.ports import ChatMessage, ChatModel
from parley.settings import Settings
from serving import abilities
from serving.abilities import check_abilities
from serving.composition import open_adapters
from serving.doctor import run_checks
from tests.fakes.model_endpoint import ChatReply, ModelEndpoint

HELLO = [ChatMessage(role="user", content="Hello")]


async def test_a_model_that_speaks_the_protocol_but_fails_the_cases_is_not_used(
    tmp_path: Path, fresh_database: str, capsys: pytest.CaptureFixture[str]
) -> None:
    with ModelEndpoint(lambda _: ChatReply({"word": "marzipan"}, unchecked=True)) as endpoint:
        given = {"state": tmp_path, "openai_base_url": endpoint.base_url, "stores": {"postgres_url": fresh_database}}
        settings = Settings.model_validate(given | {"model": {"retries": 0}})
        adapters = await open_adapters(settings)
        assert await adapters.model_for("match").complete(HELLO)

        assert {finding.status for finding in await run_checks(settings)} == {"ok", "weak"}
        assert capsys.readouterr().out.count("this job stays offline") == 5
        for job in get_args(LanguageJob):
            with pytest.raises(LlmError, match="failed the ability test"):
                await adapters.model_for(job).complete(HELLO)

        await adapters.abilities.save("match", passed=True)
        assert await adapters.model_for("match").complete(HELLO)

    other_model = Settings.model_validate(given | {"model": {"name": "another"}})
    assert await ModelAbilities(adapters.postgres, other_model).load() == {}
    await adapters.close()


async def test_an_outage_is_not_recorded_as_inability(tmp_path: Path, fresh_database: str) -> None:
    with ModelEndpoint([]) as endpoint:
        given = {"state": tmp_path, "openai_base_url": endpoint.base_url, "stores": {"postgres_url": fresh_database}}
    adapters = await open_adapters(Settings.model_validate(given | {"model": {"retries": 0}}))
    assert [ran async for ran, _, _ in check_abilities(adapters.llm.model, adapters.abilities)] == [False] * 5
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
    monkeypatch: pytest.MonkeyPatch,
    passed_before: bool | None,
    script: list[str | LlmError],
    is_used: bool,
) -> None:
    async def check(model: ChatModel) -> list[str]:
        await model.complete(HELLO)
        return []

    monkeypatch.setattr(abilities, "_CHECKS", {"extract": check})
    results = ModelAbilities(postgres, Settings.model_validate({"model": {"name": uuid4().hex}}))
    if passed_before is not None:
        await results.save("extract", passed=passed_before)
    model = ScriptedModel(script)

    assert [each async for each in check_abilities(model, results)]
    assert model.script == []
    with nullcontext() if is_used else pytest.raises(LlmError, match="failed the ability test"):
        await JobModel(ScriptedModel(["answer"]), "extract", results.load).complete(HELLO)
