"""Measure retrieval: from taking up a chat message to its finished prompt, without the LLM."""

from collections.abc import Generator
from contextlib import contextmanager
from time import perf_counter


class Stopwatch:
    """Runs from its creation until it is first stopped."""

    def __init__(self) -> None:
        self._started = perf_counter()
        self._seconds: float | None = None

    @contextmanager
    def pause(self) -> Generator[None]:
        """Leave out the time that the block takes."""
        paused = perf_counter()
        yield
        self._started += perf_counter() - paused

    def stop(self) -> float:
        """Return the seconds until the first call of this method."""
        if self._seconds is None:
            self._seconds = perf_counter() - self._started
        return self._seconds
