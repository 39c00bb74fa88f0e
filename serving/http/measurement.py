"""Times and traces requests by route pattern, since a path may contain an ID or a secret."""

import time

from starlette.datastructures import Headers
from starlette.types import ASGIApp, Receive, Scope, Send

from actors.hosting.tracing import span
from serving.http.problems import ERROR_CODE_KEY
from serving.runtime.request_counter import RequestCounter


class MetricsMiddleware:
    """The outermost middleware, which measures every HTTP request."""

    def __init__(self, app: ASGIApp, counter: RequestCounter) -> None:
        self._app = app
        self._counter = counter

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
                route = _get_route_label(scope)
                code = scope.get(ERROR_CODE_KEY, "")
                self._counter.count(route, time.monotonic() - started, code)
                request.update_name(route)
                request.set_attributes({"error.type": code} if code else {})


def _get_route_label(scope: Scope) -> str:
    """Return the route's pattern or "unrouted", so that clients cannot create new label values."""
    known = scope["method"] in getattr(scope.get("route"), "methods", ())
    return f"{scope['method']} {scope['route'].path}" if known else "unrouted"
