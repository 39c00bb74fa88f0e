"""Test the configured model on a few known cases per language job. A job that it fails runs offline."""

from collections.abc import AsyncIterator, Awaitable, Callable, Iterable, Sequence
from contextlib import suppress
from typing import Any

from parley.errors import LlmError, LlmTooLarge, LlmUnavailable
from parley.llm.job import AbilityTest, Job
from parley.llm.openai_endpoint import PROBE
from parley.llm.provider_errors import CONTEXT_ADVICE
from parley.ports import ChatMessage, ChatModel
from parley.records import Value

_WRONG_FORMAT = "its output was not in the requested format"


class _CutOff(LlmError):
    """A test's answer reached a token limit."""


class _WithoutSplitting:
    """A `ChatModel` whose callers do not split a request. Tests are small, so a cut-off answer is an endless one."""

    def __init__(self, model: ChatModel) -> None:
        self._model = model

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        try:
            return await self._model.complete(messages, schema=schema)
        except LlmTooLarge as cause:
            raise _CutOff(f"it did not stop writing, or it needs {CONTEXT_ADVICE}") from cause

    def stream(self, messages: Sequence[ChatMessage]) -> AsyncIterator[str]:
        return self._model.stream(messages)


async def check_abilities(
    jobs: Iterable[Job[..., Any]], model: ChatModel, save: Callable[[str, bool], Awaitable[None]]
) -> AsyncIterator[tuple[bool, str, str]]:
    """Run the jobs' tests. An outage says nothing about ability, so it keeps the earlier result.

    Args:
        save: Stores a job's name and whether the model passed.

    Yields:
        For each test: whether it could run, its title, and the result in words.
    """
    for job in jobs:
        if job.test is None:
            continue
        title = f"model, {job.name}"
        try:
            failures = await _run_check(job.test, model)
        except LlmUnavailable as error:
            yield False, title, f"not tested: {error}"
            continue
        except LlmError:
            failures = [_WRONG_FORMAT]
        await save(job.name, not failures)
        yield True, title, f"weak: this job stays offline. Failed: {'; '.join(failures)}" if failures else "passed"


async def _run_check(check: AbilityTest, model: ChatModel, retries: int = 1) -> list[str]:
    """Return the cases that the model failed.

    A timeout can be an outage, or a model that is too slow or never stops writing. It counts against the model only
    if it happens twice, and the endpoint answers a trivial request after each time.

    Raises:
        LlmUnavailable: The endpoint is down, overloaded or rate-limited.
    """
    try:
        return await check(_WithoutSplitting(model))
    except _CutOff as error:
        return [str(error)]
    except LlmUnavailable as error:
        if "schema" in error.context:
            return [_WRONG_FORMAT]
        if error.retryable and ("status" in error.context or error.context.get("busy")):
            raise
        with suppress(LlmTooLarge):  # an overlong answer is still an answer
            await model.complete(PROBE)
        if retries:
            return await _run_check(check, model, retries - 1)
        return [f"it answers short requests, but did not finish this test in two attempts ({error})"]
