"""Times, counts and traces requests by route pattern, since a path may contain an ID or a secret."""

import asyncio
import math
import time
from bisect import bisect_left
from contextlib import suppress

from starlette.datastructures import Headers
from starlette.types import ASGIApp, Receive, Scope, Send

from actors.tracing import span
from memory.monitoring.metrics import MetricsStore, RequestCount
from parley.errors import SyncError
from serving.api.problems import ERROR_CODE_KEY

BUCKETS_S = (0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.0, 5.0, 10.0, 30.0, 60.0, math.inf)
_FLUSH_INTERVAL_S = 5.0


class RequestCounter:
    """Buffers one replica's request counts for Postgres. A killed replica loses the last few seconds."""

    def __init__(self) -> None:
        self._counts: dict[tuple[str, str, float], RequestCount] = {}
        self._flushing = asyncio.Lock()

    def add(self, increment: RequestCount) -> None:
        """Add to the totals for a route, error code and latency bucket."""
        key = (increment.route, increment.code, increment.bucket)
        count = self._counts.setdefault(key, RequestCount(*key))
        count.requests += increment.requests
        count.seconds += increment.seconds

    async def flush(self, store: MetricsStore) -> None:
        """Write the buffered counts, or keep them if Postgres is unavailable."""
        async with self._flushing:
            counts, self._counts = list(self._counts.values()), {}
            with suppress(SyncError):
                if counts:
                    await store.add_request_counts(counts)
                return
            for each in counts:
                self.add(each)

    async def flush_periodically(self, store: MetricsStore) -> None:
        """Flush every few seconds until cancelled."""
        while True:
            await asyncio.sleep(_FLUSH_INTERVAL_S)
            await self.flush(store)


class MetricsMiddleware:
    """The outermost middleware, which measures every HTTP request."""

    def __init__(self, app: ASGIApp, counter: RequestCounter) -> None:
        self._app, self._counter = app, counter

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Trace the request, and record its error code and the time to its last byte."""
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        started = time.monotonic()
        with span("request", Headers(scope=scope).get("traceparent", ""), root=True) as request:
            try:
                await self._app(scope, receive, send)
            except Exception:
                scope[ERROR_CODE_KEY] = "INTERNAL"
                raise
            finally:
                route, code, seconds = (
                    _get_route_label(scope),
                    scope.get(ERROR_CODE_KEY, ""),
                    time.monotonic() - started,
                )
                self._counter.add(RequestCount(route, code, BUCKETS_S[bisect_left(BUCKETS_S, seconds)], 1, seconds))
                request.update_name(route)
                request.set_attributes({"error.type": code} if code else {})


def _get_route_label(scope: Scope) -> str:
    """Return the route's pattern or "unrouted", so that clients cannot create new label values."""
    known = scope["method"] in getattr(scope.get("route"), "methods", ())
    return f"{scope['method']} {scope['route'].path}" if known else "unrouted"
