"""Implementations of `Clock`: the system time, or the fixed time set by `PARLEY_NOW`."""

from collections.abc import Generator
from contextlib import contextmanager
from contextvars import ContextVar
from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING

if TYPE_CHECKING:  # The ports import every event, which a command that only reads settings does not need.
    from parley.ports import Clock

_SENT_AT = ContextVar[datetime | None]("sent_at", default=None)
_USUAL_DELAY = timedelta(minutes=1)  # Clocks differ, and a chat service tells the time only to the second.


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


@contextmanager
def bind_sent_time(at: datetime | None) -> Generator[None]:
    """Say when a person sent what the block carries out. A chat service holds that while the server is off."""
    with _SENT_AT.set(at):
        yield


def backdate(at: datetime) -> datetime:
    """Return `at`, or when the request at hand was sent if it was held up, so that "tomorrow" keeps its meaning."""
    sent_at = _SENT_AT.get()
    return sent_at if sent_at and sent_at < at - _USUAL_DELAY else at


def next_timestamp(clock: Clock, last: datetime | None) -> datetime:
    """Return the current time, but at least 1 ms after `last`, so that timestamps keep event order."""
    now = clock.now()
    return now if last is None else max(now, last + timedelta(milliseconds=1))
