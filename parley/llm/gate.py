"""The model as one language job sees it: unavailable if it failed that job's ability test."""

from collections.abc import AsyncIterator, Awaitable, Callable, Generator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from typing import Self

from parley.errors import LlmError, LlmTooLarge
from parley.llm.provider_errors import CONTEXT_ADVICE
from parley.ports import ChatMessage, ChatModel
from parley.records import Value

type AbilityResults = Mapping[str, bool]
"""Whether the model passed each job's test. A job that was never tested is missing, and uses the model."""


@dataclass(frozen=True)
class GatedModel:
    """A server's `ChatModel`. The messages of its `LlmError`s are safe to show to any user.

    Attributes:
        cached_model: `model` behind the response cache.
        job: The name of the job that uses it, set by `for_job`.
    """

    model: ChatModel
    cached_model: ChatModel
    load_results: Callable[[], Awaitable[AbilityResults]]
    job: str = ""

    def for_job(self, job: str, *, cached: bool) -> Self:
        """Return the model for the job of this name. With `cached`, a repeated request gets the stored response."""
        return replace(self, job=job, model=self.cached_model if cached else self.model)

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        """Return the model's response, or raise `LlmError` if it failed this job's ability test."""
        await self._require_ability()
        with _hide_provider_text():
            return await self.model.complete(messages, schema=schema)

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncIterator[str]:
        """Stream the model's response, or raise `LlmError` if it failed this job's ability test."""
        await self._require_ability()
        with _hide_provider_text():
            async for piece in self.model.stream(messages):
                yield piece

    async def _require_ability(self) -> None:
        if (await self.load_results()).get(self.job) is False:
            raise LlmError("the model failed the ability test for this job (see `parley doctor`)")


@contextmanager
def _hide_provider_text() -> Generator[None]:
    """Replace messages that can repeat the prompt, the output or part of the API key."""
    try:
        yield
    except LlmError as error:
        status = error.context.get("status")
        if status in (400, 422, 500) and isinstance(error, LlmTooLarge):  # 413 and 429 are about a provider's quota
            message = f"the request is too large for this model, which needs {CONTEXT_ADVICE}"
        elif status and isinstance(error, LlmTooLarge):
            message = "the request is too large for this model (see `parley doctor`)"
        elif status:
            message = f"the LLM endpoint answered with HTTP {status} (see `parley doctor`)"
        elif "schema" in error.context:
            message = "the model's output did not follow the schema"
        else:
            raise
        raise type(error)(message, retryable=error.retryable, **error.context) from error
