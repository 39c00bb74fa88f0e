"""Counts requests by route, error code and latency."""

import asyncio
import math
from bisect import bisect_left

from memory.metrics import MetricsStore, RequestCount
from parley.errors import SyncError

BUCKETS_S = (0.005, 0.01, 0.025, 0.05, 0.1, 0.2, 0.25, 0.5, 1.0, 2.0, 5.0, 10.0, 30.0, 60.0, math.inf)
_FLUSH_INTERVAL_S = 5.0

RETRIEVAL = "retrieval"
"""In place of a route, this names the retrieval times of chat messages."""


class RequestCounter:
    """Buffers one replica's request counts for Postgres. A killed replica loses the last few seconds."""

    def __init__(self) -> None:
        self._counts: dict[tuple[str, str, float], RequestCount] = {}
        self._flushing = asyncio.Lock()

    def count(self, route: str, seconds: float, code: str = "") -> None:
        """Count one request, with its error code if it failed."""
        bucket = BUCKETS_S[bisect_left(BUCKETS_S, seconds)]
        self._add(RequestCount(route, code, bucket, 1, seconds))

    def _add(self, increment: RequestCount) -> None:
        """Add to the totals for a route, error code and latency bucket."""
        key = (increment.route, increment.code, increment.bucket)
        count = self._counts.setdefault(key, RequestCount(*key))
        count.requests += increment.requests
        count.seconds += increment.seconds

    async def flush(self, store: MetricsStore) -> None:
        """Write the buffered counts, or keep them if Postgres is unavailable."""
        async with self._flushing:
            counts = list(self._counts.values())
            self._counts = {}
            if not counts:
                return

            try:
                await store.add_request_counts(counts)
            except SyncError:
                for count in counts:
                    self._add(count)

    async def flush_periodically(self, store: MetricsStore) -> None:
        """Flush every few seconds until cancelled."""
        while True:
            await asyncio.sleep(_FLUSH_INTERVAL_S)
            await self.flush(store)
