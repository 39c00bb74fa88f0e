"""The `ChatModel` implementation, with validated output and a fallback model."""

from collections.abc import AsyncIterator, Sequence
from contextlib import aclosing
from typing import Self

from parley.errors import LlmUnavailable
from parley.llm.limiter import TrafficStore
from parley.llm.metered import UsageMeter
from parley.llm.openai_endpoint import OpenAIEndpoint
from parley.llm.state import LlmState
from parley.ports import ChatMessage
from parley.records import Value
from parley.settings import Settings


class OpenAIModel:
    """A `ChatModel` on an OpenAI-compatible endpoint. `fallback` gets the calls for which `main` is unavailable."""

    def __init__(self, main: OpenAIEndpoint, fallback: OpenAIEndpoint | None = None) -> None:
        self._main, self._fallback = main, fallback

    @classmethod
    def from_settings(cls, settings: Settings, store: TrafficStore | None = None) -> Self:
        """Build the model from OPENAI_* and PARLEY_MODEL__* settings. Requires `settings.has_model`.

        Args:
            store: Shares the queue with other processes.
        """
        name, smaller = settings.model.name, settings.model.smaller
        fallback = OpenAIEndpoint(settings, smaller, store) if smaller and smaller != name else None
        return cls(OpenAIEndpoint(settings, name, store), fallback)

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        """Return the complete response. With `schema`, it is JSON that validates as that model.

        Raises:
            LlmError: All endpoints failed, or the output is still invalid after one repair request.
        """
        try:
            return await self._complete(self._main, messages, schema)
        except LlmUnavailable:
            if self._fallback is None:
                raise
            return await self._complete(self._fallback, messages, schema)

    async def _complete(
        self, endpoint: OpenAIEndpoint, messages: Sequence[ChatMessage], schema: type[Value] | None
    ) -> str:
        return await endpoint.complete(messages, schema)

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncIterator[str]:
        """Yield the response in pieces.

        Raises:
            LlmError: All endpoints failed, or the stream broke after its first piece and so cannot be retried.
        """
        has_yielded = False
        try:
            async with aclosing(self._main.stream(messages)) as pieces:
                async for piece in pieces:
                    has_yielded = True
                    yield piece
        except LlmUnavailable:
            if has_yielded or self._fallback is None:
                raise
            async with aclosing(self._fallback.stream(messages)) as pieces:
                async for piece in pieces:
                    yield piece

    async def read_state(self, meter: UsageMeter | None = None) -> LlmState:
        """Return the state of the main model, or of the fallback model while that is down. `meter` counts probes."""
        state = await self._main.read_state(meter)
        return await self._fallback.read_state(meter) if self._fallback and state.status == "down" else state

    async def close(self) -> None:
        """Close the connections of all endpoints."""
        await self._main.close()
        if self._fallback:
            await self._fallback.close()
