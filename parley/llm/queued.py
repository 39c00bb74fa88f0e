"""The shared queue for endpoints other than the chat model's, whose requests are only ever repeated unchanged."""

import asyncio
import random
from collections.abc import Awaitable, Callable, Sequence

from parley.errors import LlmError, LlmUnavailable
from parley.identity import derive_id
from parley.llm.limiter import EndpointLimiter, Permit, TrafficStore
from parley.llm.provider_errors import LlmThrottled
from parley.resilience.backoff import Backoff
from parley.settings import ModelSettings

_CHARS_PER_TOKEN = 4


class QueuedEndpoint:
    """Sends requests in their turn, waits out rate limits, and retries stray errors.

    Args:
        identity: What the provider's limits apply to: the address, the model and the key.
        store: Shares the queue with other processes.
        pause_scale: A factor on the pauses after failures.
    """

    def __init__(
        self, identity: Sequence[str | None], store: TrafficStore | None, retries: int, pause_scale: float = 1
    ) -> None:
        name = f"llm:{derive_id('endpoint', *map(str, identity)).hex}"
        defaults = ModelSettings.model_validate({})  # Configured rate limits are those of the chat model.
        self._limiter = EndpointLimiter(name, defaults, store, pause_scale)
        self._retries, self._pause_scale = retries, pause_scale

    async def call[R](self, send: Callable[[Permit], Awaitable[R]], texts: Sequence[str], patience_s: float) -> R:
        """Return the result of `send`, which makes one request about `texts`. None starts after `patience_s`.

        Raises:
            LlmUnavailable: Its turn did not come, because the endpoint is down or, with `busy` in the context, limited.
            LlmError: The last error of `send`.
        """
        place, failures = await self._limiter.take_place(), 0
        tokens, deadline = sum(map(len, texts)) // _CHARS_PER_TOKEN, place.arrived_at + patience_s
        while True:
            try:
                async with self._limiter.admit(place, tokens, deadline) as permit:
                    return await send(permit)
            except LlmThrottled:
                continue  # The limiter now holds all calls back.
            except LlmUnavailable:
                raise
            except LlmError as error:
                if not error.retryable or failures >= self._retries or self._limiter.now >= deadline:
                    raise
            await asyncio.sleep(Backoff().compute_delay(failures, rng=random.Random()) * self._pause_scale)
            failures += 1

    async def close(self) -> None:
        """Leave the queue."""
        await self._limiter.close()
