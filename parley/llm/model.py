"""The `ChatModel` implementation, which sends each job's calls to its model, or to one that may stand in for that."""

from collections.abc import AsyncGenerator, Sequence
from contextlib import aclosing, suppress
from copy import replace

from parley.errors import LlmUnavailable
from parley.llm.cause import CURRENT_JOB
from parley.llm.endpoint import LlmEndpoint
from parley.llm.limiter import TrafficStore
from parley.llm.metered import UsageMeter
from parley.llm.traffic import LlmState
from parley.ports import ChatMessage
from parley.records import Value
from parley.settings import Settings


def name_current_model(settings: Settings) -> str:
    """Return the name of the model that does the running job."""
    return settings.get_llm(CURRENT_JOB.get()).name


class ProviderModel:
    """The configured LLMs, each with its own queue. A call moves on if its model is unavailable after its retries.

    Args:
        store: Shares the queues with other processes.
    """

    def __init__(self, settings: Settings, store: TrafficStore | None = None) -> None:
        self._settings = settings
        self._endpoints = {choice: LlmEndpoint(choice, settings, store) for choice in settings.llms}

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        """Return the complete, unchecked response. Raises `LlmError`."""
        *preferred, last = self._list_endpoints()
        for endpoint in preferred:
            with suppress(LlmUnavailable):
                return await endpoint.complete(messages, schema=schema)
        return await last.complete(messages, schema=schema)

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncGenerator[str]:
        """Yield the response in pieces.

        Raises:
            LlmError: All endpoints failed, or the stream broke after its first piece and so cannot be retried.
        """
        endpoints = self._list_endpoints()
        has_yielded = False
        for endpoint in endpoints:
            try:
                async with aclosing(endpoint.stream(messages)) as pieces:
                    async for piece in pieces:
                        has_yielded = True
                        yield piece
                return
            except LlmUnavailable:
                if has_yielded or endpoint is endpoints[-1]:
                    raise

    async def read_state(self, meter: UsageMeter | None = None) -> LlmState:
        """Return the state of the strong model, which can do any job, with the calls of all. `meter` counts probes."""
        states = [await endpoint.read_state(meter) for endpoint in self._endpoints.values()]
        return replace(
            states[0], waiting=sum(state.waiting for state in states), running=sum(state.running for state in states)
        )

    async def close(self) -> None:
        """Close the connections of all endpoints."""
        for endpoint in self._endpoints.values():
            await endpoint.aclose()

    def _list_endpoints(self) -> list[LlmEndpoint]:
        """Return the endpoints that may do the running job, in the order in which they are tried."""
        return [self._endpoints[choice] for choice in self._settings.list_llms(CURRENT_JOB.get())]
