"""Corrects stored retry times and heartbeats when the database's clock is set back."""

from datetime import datetime

from memory.postgres import Postgres


class ClockJumpMonitor:
    """Ends waits that began at a time that is now in the future. An early retry is harmless."""

    def __init__(self, postgres: Postgres) -> None:
        self._postgres = postgres
        self._last: datetime | None = None

    async def check(self) -> None:
        """Make waiting retries due now, and reset heartbeats that lie in the future.

        This happens on the first call, and whenever the database's clock went backwards since the last one.

        Raises:
            SyncError: Postgres failed.
        """
        [(now,)] = await self._postgres.fetch_all("database_time")
        if self._last is None or now < self._last:
            await self._postgres.execute("end_future_waits")
        self._last = now
