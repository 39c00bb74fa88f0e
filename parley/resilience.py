"""Backoff and a circuit breaker for calls to unreliable services."""

import random
from collections.abc import Callable
from dataclasses import dataclass

from parley.errors import TwinError


class CircuitBreaker:
    """Opens after `failures` consecutive failures, then allows one trial call every `cooldown_s` seconds."""

    def __init__(self, failures: int, cooldown_s: float, monotonic: Callable[[], float]) -> None:
        self._limit = failures
        self._cooldown_s = cooldown_s
        self._monotonic = monotonic
        self._failures = 0
        self._opened_at: float | None = None

    @property
    def remaining_cooldown_s(self) -> float:
        """Seconds until the next call is allowed, or 0."""
        if self._opened_at is None:
            return 0.0
        return max(0.0, self._opened_at + self._cooldown_s - self._monotonic())

    def allow_request(self) -> bool:
        """Return whether a call may be made. Allowing a trial call restarts the cooldown for others."""
        if self._opened_at is None:
            return True
        if self.remaining_cooldown_s > 0:
            return False
        self._opened_at = self._monotonic()
        return True

    def record_success(self) -> None:
        """Close the breaker and reset the failure count."""
        self._failures = 0
        self._opened_at = None

    def record_failure(self) -> None:
        """Count a failure, and open the breaker at the limit."""
        self._failures += 1
        if self._failures >= self._limit:
            self._opened_at = self._monotonic()

    def record_error(self, error: TwinError) -> None:
        """Count a retryable error as a failure, and any other as a success: the service did respond."""
        if error.retryable:
            self.record_failure()
        else:
            self.record_success()


@dataclass(frozen=True)
class Backoff:
    """Delays that grow from `initial_s` to `max_s` seconds. `retries` counts attempts after the first."""

    retries: int = 0
    initial_s: float = 0.5
    max_s: float = 8.0
    growth: float = 2.0

    def compute_delay(self, retry: int, retry_after_s: float | None = None, rng: random.Random | None = None) -> float:
        """Return the seconds to wait before a retry, at most `max_s`.

        Args:
            retry: The number of the retry, from 0.
            retry_after_s: The delay requested by the server, which takes precedence.
            rng: If given, shortens the delay by up to half so that clients do not retry together.
        """
        if retry_after_s is not None:
            return min(max(retry_after_s, 0.0), self.max_s)
        delay = min(
            self.initial_s * self.growth ** min(retry, 64), self.max_s
        )  # The cap on the exponent avoids overflow.
        return delay * (1 - rng.random() / 2) if rng else delay
