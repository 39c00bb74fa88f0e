"""Send requests in their turn, wait out rate limits, and retry stray errors."""

import asyncio
import logging
import random
from collections.abc import Awaitable, Callable, Iterable, Sequence
from contextvars import ContextVar

from parley.errors import LlmError, LlmRefusal, LlmTooLarge, LlmUnavailable
from parley.identity import derive_id
from parley.llm.cause import Priority
from parley.llm.limiter import EndpointLimiter, Permit, TrafficStore
from parley.llm.provider_errors import LlmThrottled
from parley.settings import ModelSettings
from parley.system.concurrency import Backoff

log = logging.getLogger(__name__)

RETRIES_TIMEOUTS = ContextVar[bool]("retries_timeouts", default=True)
"""False for a caller that tries less text instead. Repeating a request that always hangs would look like an outage."""

_CHARS_PER_TOKEN = 4


def estimate_tokens(texts: Iterable[str]) -> int:
    """Estimate the total tokens of these texts for any model, at four characters each."""
    return sum(map(len, texts)) // _CHARS_PER_TOKEN


class RequestQueue:
    """The requests of one process to a chat model or an embedder.

    Args:
        identity: What the provider's limits apply to: the address, the model and the key.
        store: Shares the queue with other processes.
        pause_scale: A factor on the pauses after failures.
    """

    def __init__(
        self,
        identity: Sequence[str | None],
        settings: ModelSettings,
        store: TrafficStore | None,
        pause_scale: float = 1,
    ) -> None:
        name = f"llm:{derive_id('endpoint', *map(str, identity)).hex}"
        self.limiter = EndpointLimiter(name, settings, store, pause_scale)
        self._retries = settings.retries
        self._pause_scale = pause_scale

    async def call[R](self, send: Callable[[Permit], Awaitable[R]], tokens: int, patience_s: float) -> R:
        """Run `send`, which makes one request of about `tokens`, in its turn and with retries, and return its result.

        The call stops waiting and retrying after `patience_s`.

        Raises:
            LlmUnavailable: The endpoint keeps failing or, with `busy` in the context, is rate-limited.
            LlmRefusal: It works, but refuses this request.
            LlmTooLarge: It works, but not for a request of this size.
        """
        place = await self.limiter.take_place()
        failures = 0
        deadline = place.arrived_at + patience_s

        while True:
            try:
                async with self.limiter.admit(place, tokens, deadline) as permit:
                    permit.may_time_out = place.priority is Priority.BACKGROUND and not RETRIES_TIMEOUTS.get()
                    return await send(permit)
            except (LlmUnavailable, LlmRefusal, LlmTooLarge):
                raise
            except LlmThrottled:  # The limiter now holds all calls back. This one keeps its turn.
                place = place._replace(payer=None)
            except LlmError as error:
                log.warning("the model failed", extra={"reason": error, "status": error.context.get("status")})
                is_left_to_caller = error.context.get("is_timeout") and not RETRIES_TIMEOUTS.get()
                if (
                    is_left_to_caller
                    or not error.retryable
                    or failures >= self._retries
                    or self.limiter.now >= deadline
                ):
                    raise LlmUnavailable(str(error), retryable=error.retryable, **error.context) from error
                await asyncio.sleep(Backoff().compute_delay(failures, rng=random.Random()) * self._pause_scale)
                failures += 1
