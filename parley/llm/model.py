"""The `ChatModel` implementation, which turns to a smaller model while the main one is unavailable."""

from collections.abc import AsyncGenerator, Sequence
from contextlib import aclosing
from typing import Self

from parley.errors import LlmUnavailable
from parley.llm.endpoint import LlmEndpoint
from parley.llm.limiter import TrafficStore
from parley.llm.metered import UsageMeter
from parley.llm.traffic import LlmState
from parley.ports import ChatMessage
from parley.records import Value
from parley.settings import Settings
from parley.settings.model_choice import choose_beside


class ProviderModel:
    """The configured LLM. `smaller` gets the calls for which `main` is unavailable after its retries."""

    def __init__(self, main: LlmEndpoint, smaller: LlmEndpoint | None = None) -> None:
        self._main = main
        self._smaller = smaller

    @classmethod
    def from_settings(cls, settings: Settings, store: TrafficStore | None = None) -> Self:
        """Build the model that the settings select. `store` shares its queue with other processes.

        Raises:
            ValueError: They select none.
        """
        choice = settings.require_llm()
        main = LlmEndpoint(choice, settings, store)
        if settings.model.smaller is None:
            return cls(main)
        smaller = choose_beside(choice, settings.model.smaller, settings.provider_accounts)
        return cls(main, LlmEndpoint(smaller, settings, store))

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        """Return the complete, unchecked response. Raises `LlmError`."""
        try:
            return await self._main.complete(messages, schema=schema)
        except LlmUnavailable:
            if self._smaller is None:
                raise
            return await self._smaller.complete(messages, schema=schema)

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncGenerator[str]:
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
            if has_yielded or self._smaller is None:
                raise
            async with aclosing(self._smaller.stream(messages)) as pieces:
                async for piece in pieces:
                    yield piece

    async def read_state(self, meter: UsageMeter | None = None) -> LlmState:
        """Return the state of the main model, or of the smaller model while that is down. `meter` counts probes."""
        state = await self._main.read_state(meter)
        return await self._smaller.read_state(meter) if self._smaller and state.status == "down" else state

    async def close(self) -> None:
        """Close the connections of all endpoints."""
        await self._main.aclose()
        if self._smaller:
            await self._smaller.aclose()
