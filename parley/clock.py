"""Implementations of `Clock`: the system time, or the fixed time set by `PARLEY_NOW`."""

from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING

if TYPE_CHECKING:  # The ports import every event, which a command that only reads settings does not need.
    from parley.ports import Clock


class SystemClock:
    """The operating system's clock."""

    def now(self) -> datetime:
        """Return the current time in UTC."""
        return datetime.now(UTC)


class FixedClock:
    """A stopped clock, which makes scenarios and replays reproducible."""

    def __init__(self, at: datetime) -> None:
        """Stop the clock at `at`. Raises ValueError if that has no time zone."""
        if at.tzinfo is None:
            raise ValueError("PARLEY_NOW needs a time zone: write 2026-06-01T09:00:00+00:00")
        self._at = at.astimezone(UTC)

    def now(self) -> datetime:
        """Return the fixed time in UTC."""
        return self._at


def next_timestamp(clock: "Clock", last: datetime | None) -> datetime:
    """Return the current time, but at least 1 ms after `last`, so that timestamps keep event order."""
    now = clock.now()
    return now if last is None else max(now, last + timedelta(milliseconds=1))
