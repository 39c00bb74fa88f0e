"""Per-caller rate limits and a limit on open streams.

Replicas share their counts in Redis. While it is unavailable, each replica counts locally.
"""

import asyncio
import math
import time
from collections import Counter
from collections.abc import AsyncGenerator, Callable
from contextlib import asynccontextmanager
from typing import Literal

from memory.quotas import SLOT_TTL_S, Quotas
from parley.errors import RequestError
from parley.identity import new_transaction
from parley.settings import LimitSettings

type RateName = Literal["requests", "registrations", "rooms", "uploads", "erasures", "emails"]

_SWEEP_INTERVAL_S = 60.0


class RateLimitError(RequestError):
    """A 429 error with a `Retry-After` header."""

    def __init__(self, description: str, setting: str, wait_s: int) -> None:
        advice = f"Try again in {wait_s} s. The operator sets this limit: PARLEY_LIMITS__{setting.upper()}."
        super().__init__(f"You have reached your limit of {description}.", 429, advice)
        self.headers = {"Retry-After": str(wait_s)}


class RateLimiter:
    """Token buckets, each stored as the time at which it is full again (the GCRA algorithm)."""

    def __init__(self, limits: LimitSettings, shared: Quotas, clock: Callable[[], float] = time.monotonic) -> None:
        self._shared, self._clock, self._max_streams = shared, clock, limits.streams
        self._rates: dict[RateName, tuple[int, float, str]] = {
            "requests": (limits.requests, 60.0, "a minute"),
            "registrations": (limits.registrations, 3600.0, "an hour"),
            "rooms": (limits.rooms, 3600.0, "an hour"),
            "uploads": (limits.uploads, 3600.0, "an hour"),
            "emails": (limits.emails, 3600.0, "an hour"),
            "erasures": (limits.erasures, 3600.0, "an hour"),
        }
        self._full_at: dict[tuple[str, RateName], float] = {}
        self._swept_at = clock()
        self._streams = Counter[str]()

    async def spend(self, caller: str, rate: RateName) -> None:
        """Take one token from the caller's bucket for `rate`.

        Raises:
            RateLimitError: The bucket is empty. A rejected request costs nothing.
        """
        limit, period_s, period = self._rates[rate]
        wait_s = await self._shared.spend(f"{rate} {caller}", period_s / limit, period_s)
        if wait_s := self._spend_locally(caller, rate) if wait_s is None else wait_s:
            raise RateLimitError(f"{limit} {rate} {period}", rate, math.ceil(wait_s))

    def _spend_locally(self, caller: str, rate: RateName) -> float:
        """Take a token and return 0, or return the seconds until one is available."""
        now, (limit, period_s, _) = self._clock(), self._rates[rate]
        if now - self._swept_at > _SWEEP_INTERVAL_S:
            self._full_at, self._swept_at = {key: at for key, at in self._full_at.items() if at > now}, now
        full_at = max(now, self._full_at.get((caller, rate), now)) + period_s / limit
        if not (wait_s := max(0.0, round(full_at - now - period_s, 3))):
            self._full_at[caller, rate] = full_at
        return wait_s

    @asynccontextmanager
    async def hold_stream(self, caller: str) -> AsyncGenerator[None]:
        """Hold one of the caller's stream slots for the duration of the context.

        Raises:
            RateLimitError: All slots are in use.
        """
        name, holder, limit = f"streams {caller}", new_transaction(), self._max_streams
        self._streams[caller] += 1
        renewal = asyncio.create_task(self._renew(name, holder))
        try:
            if self._streams[caller] > limit or await self._shared.acquire_slot(name, holder, limit) is False:
                raise RateLimitError(f"{limit} open streams", "streams", 1)
            yield
        finally:
            renewal.cancel()
            self._streams -= Counter([caller])
            await asyncio.shield(self._shared.release_slot(name, holder))

    async def _renew(self, name: str, holder: str) -> None:
        while True:
            await asyncio.sleep(SLOT_TTL_S / 3)
            await self._shared.acquire_slot(name, holder, self._max_streams)


class StreamSlots:
    """A context manager that limits open streams. When full it raises a 503 instead of waiting."""

    def __init__(self, capacity: int) -> None:
        self._free = capacity

    def __enter__(self) -> None:
        if not self._free:
            raise RequestError("Too many streams are open.", 503, "Poll GET /rooms/{id}, or try again later.")
        self._free -= 1

    def __exit__(self, *_: object) -> None:
        self._free += 1
