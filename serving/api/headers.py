"""Security headers, as OWASP recommends for APIs, and CORS."""

from starlette.middleware import Middleware
from starlette.middleware.cors import CORSMiddleware
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from parley.settings import ServeSettings

_HEADERS = {
    b"cache-control": b"no-store",
    b"content-security-policy": b"default-src 'none'; frame-ancestors 'none'",
    b"cross-origin-opener-policy": b"same-origin",
    b"cross-origin-resource-policy": b"same-origin",
    b"referrer-policy": b"no-referrer",
    b"strict-transport-security": b"max-age=31536000",  # browsers heed it over TLS only
    b"x-content-type-options": b"nosniff",
    b"x-frame-options": b"DENY",
}


class SecurityHeadersMiddleware:
    """Adds security headers to every response."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Pass the request on, and add each header that the route has not set itself."""

        async def send_with_headers(message: Message) -> None:
            if message["type"] in ("http.response.start", "websocket.http.response.start"):
                existing = list(message.get("headers", ()))
                names = {name.lower() for name, _ in existing}
                message["headers"] = [*existing, *(item for item in _HEADERS.items() if item[0] not in names)]
            await send(message)

        await self._app(scope, receive, send_with_headers)


def build_cors_middleware(settings: ServeSettings) -> list[Middleware]:
    """Return CORS middleware for the configured origins, or an empty list if there are none.

    Credentials are never allowed: a page sends its token in a header.
    """
    if not settings.cors_origins:
        return []
    exposed = ["Retry-After", "WWW-Authenticate", "Content-Disposition"]
    origins = settings.cors_origins.lower().split(",")
    return [Middleware(CORSMiddleware, origins, allow_methods=["*"], allow_headers=["*"], expose_headers=exposed)]
