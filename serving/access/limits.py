"""How much one caller may ask of one replica: token buckets for requests, rooms and uploads, a count of streams."""

import math
import time
from collections import Counter
from collections.abc import Callable, Generator
from contextlib import contextmanager
from typing import Literal

from parley.errors import RequestError
from parley.settings import Limits

type Rate = Literal["requests", "rooms", "uploads", "erasures"]

_SWEPT_EVERY_S = 60.0


class OverLimit(RequestError):
    """429. `headers` leave with it."""

    def __init__(self, what: str, setting: str, wait_s: int) -> None:
        advice = f"Ask again in {wait_s} s. The operator sets this limit: PARLEY_LIMITS__{setting.upper()}."
        super().__init__(f"You have reached your limit of {what}.", 429, advice)
        self.headers = {"Retry-After": str(wait_s)}


class Limiter:
    """A bucket is kept as the time at which it is full again (GCRA); full ones are not kept."""

    def __init__(self, limits: Limits, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock, self._most_streams = clock, limits.streams
        self._rates: dict[Rate, tuple[int, float, str]] = {
            "requests": (limits.requests, 60.0, "a minute"),
            "rooms": (limits.rooms, 3600.0, "an hour"),
            "uploads": (limits.uploads, 3600.0, "an hour"),
            "erasures": (limits.erasures, 3600.0, "an hour"),
        }
        self._full_at: dict[tuple[str, Rate], float] = {}
        self._swept_at = clock()
        self._streams = Counter[str]()

    def spend(self, who: str, rate: Rate) -> None:
        """Raises OverLimit; what is refused costs nothing."""
        now, (most, period_s, period) = self._clock(), self._rates[rate]
        if now - self._swept_at > _SWEPT_EVERY_S:
            self._full_at, self._swept_at = {key: at for key, at in self._full_at.items() if at > now}, now
        full_at = max(now, self._full_at.get((who, rate), now)) + period_s / most
        if (wait_s := round(full_at - now - period_s, 3)) > 0:
            raise OverLimit(f"{most} {rate} {period}", rate, math.ceil(wait_s))
        self._full_at[who, rate] = full_at

    @contextmanager
    def stream(self, who: str) -> Generator[None]:
        """Holds one of the caller's places. Raises OverLimit."""
        if self._streams[who] >= self._most_streams:
            raise OverLimit(f"{self._most_streams} open streams", "streams", 1)
        self._streams[who] += 1
        try:
            yield
        finally:
            self._streams -= Counter([who])
