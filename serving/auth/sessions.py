"""Built-in sign-in: Starlette's signed session cookie, and the one-time links that start a session.

A signature is checked without a store, so Serve's proxy can do it. `Access` then checks that the session has not ended.
"""

import hmac
import secrets
from typing import NamedTuple

from itsdangerous import BadData, URLSafeTimedSerializer
from starlette.middleware import Middleware
from starlette.middleware.sessions import SessionMiddleware
from starlette.requests import HTTPConnection

from parley.errors import RequestError
from parley.settings import Settings
from serving.auth.tokens import LOCAL_ISSUER, Caller, load_local_key

LINK_MINUTES = 15
_IDLE_DAYS = 180
_CSRF_HEADER = "X-Requested-With"


class SignInToken(NamedTuple):
    """The content of a sign-in link.

    Attributes:
        session: The ID of the session that it starts.
        person: Whom it signs in. None for a set-up link.
        issued_by: The session that asked for it, if any. The link ends with that session.
    """

    session: str
    person: str | None
    issued_by: str | None = None


def build_session_middleware(settings: Settings) -> list[Middleware]:
    """Return the middleware that reads and writes the cookie, or an empty list without built-in sign-in."""
    if settings.auth.issuer != LOCAL_ISSUER:
        return []
    name, key = "__Host-parley" if settings.uses_tls else "parley", _derive_key(settings, "cookie")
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
        raise RequestError("The request may come from another site.", 403, f"Send the header {_CSRF_HEADER}.")
    return Caller(session["person"], session["person"], session=session["id"])


def new_session_id() -> str:
    """Generate a session ID."""
    return secrets.token_urlsafe(12)


def issue_sign_in_link(settings: Settings, base_url: str, person: str | None, issued_by: str | None = None) -> str:
    """Build a one-time link. Without `person` it is a set-up link, whose holder picks a twin and becomes operator.

    Args:
        base_url: The server's address as the link's holder reaches it, without a trailing slash.
        issued_by: The ID of the session that asked for the link, if any. The link ends with that session.
    """
    token = URLSafeTimedSerializer(_derive_key(settings, "link")).dumps(
        SignInToken(new_session_id(), person, issued_by)
    )
    return f"{base_url}/#/sign-in/{token}"


def read_sign_in_token(settings: Settings, token: str) -> SignInToken:
    """Return the content of a link. Raises RequestError (404) if it is forged or has expired."""
    try:
        fields = URLSafeTimedSerializer(_derive_key(settings, "link")).loads(token, max_age=LINK_MINUTES * 60)
    except BadData as cause:
        raise RequestError("This sign-in link has expired or is incomplete.", 404, "Ask for a new one.") from cause
    return SignInToken(*fields)


def _derive_key(settings: Settings, purpose: str) -> str:
    return hmac.new(load_local_key(settings.folder), purpose.encode(), "sha256").hexdigest()
