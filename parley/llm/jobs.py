"""The model as one language job sees it: unavailable if it failed that job's ability test."""

from collections.abc import AsyncIterator, Awaitable, Callable, Generator, Mapping, Sequence
from contextlib import contextmanager

from parley.errors import LlmError
from parley.fallback import LanguageJob
from parley.ports import ChatMessage, ChatModel
from parley.records import Value

type AbilityResults = Mapping[LanguageJob, bool]
"""Whether the model passed each job's test. A job that was never tested is missing, and uses the model."""


class JobModel:
    """A `ChatModel` for one job. The messages of its `LlmError`s are safe to show to any user."""

    def __init__(
        self, model: ChatModel, job: LanguageJob, load_results: Callable[[], Awaitable[AbilityResults]]
    ) -> None:
        self._model, self._load_results = model, load_results
        self._job: LanguageJob = job

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        """Return the model's response, or raise `LlmError` if it failed this job's ability test."""
        await self._require_ability()
        with _hide_provider_text():
            return await self._model.complete(messages, schema=schema)

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncIterator[str]:
        """Stream the model's response, or raise `LlmError` if it failed this job's ability test."""
        await self._require_ability()
        with _hide_provider_text():
            async for piece in self._model.stream(messages):
                yield piece

    async def _require_ability(self) -> None:
        if (await self._load_results()).get(self._job) is False:
            raise LlmError("the model failed the ability test for this job (see `parley doctor`)")


@contextmanager
def _hide_provider_text() -> Generator[None]:
    """Replace messages that can repeat the prompt, the output or part of the API key."""
    try:
        yield
    except LlmError as error:
        if status := error.context.get("status"):
            message = f"the LLM endpoint answered with HTTP {status} (see `parley doctor`)"
        elif "schema" in error.context:
            message = "the model's output did not follow the schema"
        else:
            raise
        raise LlmError(message, retryable=error.retryable) from error
