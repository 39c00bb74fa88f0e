"""Measure retrieval: from taking up a chat message to its finished prompt, without the LLM."""

from time import perf_counter


class Stopwatch:
    """Runs from its creation until it is first stopped."""

    def __init__(self) -> None:
        self._started = perf_counter()
        self._seconds: float | None = None

    def stop(self) -> float:
        """Return the seconds until the first call of this method."""
        if self._seconds is None:
            self._seconds = perf_counter() - self._started
        return self._seconds
