"""Identifies the caller before any of the request body is read.

A signature is checked without a store, so Serve's proxy can do it. `Access` then checks that a session has not ended.
"""

from ipaddress import ip_address
from urllib.parse import urlsplit

from starlette.middleware import Middleware
from starlette.middleware.sessions import SessionMiddleware
from starlette.requests import HTTPConnection
from starlette.routing import compile_path
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from parley.errors import RequestError
from parley.settings import Settings
from serving.auth.sessions import derive_signing_key
from serving.auth.tokens import ANONYMOUS, LOCAL_ISSUER, OWNER, Caller, TokenVerifier, build_auth_error
from serving.http.problems import build_error_response

CALLER_KEY = "parley.caller"
"""The ASGI scope key of the `Caller`."""

_BEARER = "bearer"
_IDLE_DAYS = 180
_CSRF_HEADER = "X-Requested-With"
_JWT_PREFIX = "eyJ"
_PROXY_HEADERS = ("forwarded", "x-forwarded-", "x-real-ip", "via")

_PUBLIC_ROUTES = (
    "GET /-/healthz",  # Ray Serve's own route, which Kubernetes probes.
    "GET /",
    "GET /page/{name:path}",
    "GET /manifest.webmanifest",
    "GET /docs",
    "GET /docs/show.js",
    "GET /openapi.json",
    "GET /server",
    "POST /auth/authorize",
    "POST /auth/token",
    "GET /.well-known/oauth-protected-resource{resource:path}",
    "GET /.well-known/oauth-authorization-server",
    "POST /register",
    "GET /authorize",
    "POST /token",
    "GET /.well-known/agent-card.json",
    "GET /healthz",
    "POST /auth/email",
    "POST /auth/session/preview",
    "POST /auth/session",
    "POST /invitations/preview",
    "POST /email/confirm",
    "GET /email/unsubscribe/{token}",
    "POST /email/unsubscribe/{token}",
    "GET /calendar/{secret}.ics",
)
"""Requests that pass without credentials. This grants nothing: each operation still checks its rule.

It is a list because Serve's proxy must not import the services. A test compares it with their rules.
"""
_PUBLIC_PATTERNS = [(method, compile_path(path)[0]) for method, path in map(str.split, _PUBLIC_ROUTES)]


class AuthenticationMiddleware:
    """Verifies bearer tokens and cookies. An invalid token never falls back to the local owner.

    Browsers cannot set WebSocket headers, so they offer two subprotocols instead: `bearer` and the token.
    """

    def __init__(self, app: ASGIApp, settings: Settings) -> None:
        self._app = app
        self._settings = settings
        self._verifier = TokenVerifier(settings.auth, settings.folder, cluster_key=settings.cluster_key)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Store the caller in the scope, or reject the request unless its route is public."""
        if scope["type"] == "lifespan":
            await self._app(scope, receive, send)
            return

        connection = HTTPConnection(scope)
        if self._settings.uses_tls and scope["type"] == "http" and self._is_public_host(connection):
            scope["scheme"] = "https"  # OAuth's addresses need it, and only a proxy on this machine is believed.

        try:
            scope[CALLER_KEY] = await self._authenticate(connection)
        except RequestError as error:
            if not is_public(scope):
                await build_error_response(error, scope)(scope, receive, send)
                return
            scope[CALLER_KEY] = ANONYMOUS

        async def send_with_subprotocol(message: Message) -> None:
            """Send a message. When accepting a WebSocket, select the subprotocol `bearer` if it was offered."""
            if message["type"] == "websocket.accept" and _BEARER in scope.get("subprotocols", ()):
                message["subprotocol"] = message.get("subprotocol") or _BEARER
            await send(message)

        await self._app(scope, receive, send_with_subprotocol)

    def _is_public_host(self, connection: HTTPConnection) -> bool:
        """Return whether a request names the host of the server's public address."""
        return connection.headers.get("host") == urlsplit(self._settings.public_url).netloc

    async def _authenticate(self, connection: HTTPConnection) -> Caller:
        """Identify the caller by their token, else by their cookie, else as the local owner.

        Raises RequestError if the credentials are invalid, or missing on a server with sign-in (401), or if a server
        without sign-in is called from another machine or through a proxy (403).
        """
        token = read_bearer_token(connection)
        required = self._settings.auth.issuer is not None
        # OpenAI's clients require an API key, so without sign-in a key that is not a JWT is ignored.
        any_key = not required and connection.scope["path"].startswith("/v1/")
        if token is not None and (token.startswith(_JWT_PREFIX) or not any_key):
            return await self._verifier.verify(token)
        if caller := read_session(connection):
            return caller

        if required:
            raise build_auth_error("Sign in first.", what_to_do="")
        is_proxied = any(name.startswith(_PROXY_HEADERS) for name in connection.headers)
        if is_proxied or not (self._settings.serve.published_locally or _is_local(connection)):
            raise RequestError(
                "Without sign-in, only local requests are accepted.",
                403,
                "If you run this server, share it with “parley serve --share”.",
                for_programs="Run `parley serve --share`, or set PARLEY_AUTH__ISSUER.",
            )
        return OWNER


def is_public(scope: Scope) -> bool:
    """Return whether a request needs no credentials."""
    return any(method == scope.get("method") and path.match(scope["path"]) for method, path in _PUBLIC_PATTERNS)


def read_bearer_token(connection: HTTPConnection) -> str | None:
    """Return the token from the Authorization header or the WebSocket subprotocols, if any."""
    scheme, _, token = connection.headers.get("authorization", "").partition(" ")
    if scheme.lower() == _BEARER:
        return token.strip()
    match connection.scope.get("subprotocols"):
        case ["bearer", str(offered), *_]:
            return offered.strip()
        case _:
            return None


def _is_local(connection: HTTPConnection) -> bool:
    """Return whether a request comes from this machine, or from this process, in which case it has no address.

    The client's address is checked because Parley does not choose where a cluster's port is bound.
    """
    try:
        return connection.client is None or ip_address(connection.client.host.removeprefix("::ffff:")).is_loopback
    except ValueError:  # A name in place of an address.
        return True


def build_session_middleware(settings: Settings) -> list[Middleware]:
    """Return the middleware that reads and writes the cookie, or an empty list without built-in sign-in."""
    if settings.auth.issuer != LOCAL_ISSUER:
        return []
    name = "__Host-parley" if settings.uses_tls else "parley"
    key = derive_signing_key(settings, "cookie")
    return [Middleware(SessionMiddleware, key, name, max_age=_IDLE_DAYS * 86_400, https_only=settings.uses_tls)]


def read_session(connection: HTTPConnection) -> Caller | None:
    """Return the caller that the cookie names, if any. WebSockets need a token.

    Raises:
        RequestError: A request that may change something lacks the CSRF header (403). Another origin cannot send
            both a custom header and the cookie, because CORS never allows credentials here.
    """
    if connection.scope["type"] != "http" or not (session := connection.scope.get("session")):
        return None
    if connection.scope["method"] not in ("GET", "HEAD") and _CSRF_HEADER not in connection.headers:
        raise RequestError(
            "The request may come from another site.",
            403,
            "Reload the page.",
            for_programs=f"Send the header {_CSRF_HEADER}.",
        )
    return Caller(session["person"], session["person"], session=session["id"])
