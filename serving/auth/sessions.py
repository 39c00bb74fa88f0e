"""Built-in sign-in: the one-time links that start a browser session."""

import hmac
import secrets
from typing import NamedTuple

from itsdangerous import BadData, URLSafeTimedSerializer

from parley.errors import RequestError
from parley.settings import Settings
from serving.auth.tokens import load_local_key

LINK_MINUTES = 15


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


def new_session_id() -> str:
    """Generate a session ID."""
    return secrets.token_urlsafe(12)


def issue_sign_in_link(settings: Settings, base_url: str, person: str | None, issued_by: str | None = None) -> str:
    """Build a one-time link. Without `person` it is a set-up link, whose holder picks a twin and becomes operator.

    Args:
        base_url: The server's address as the link's holder reaches it, without a trailing slash.
        issued_by: The ID of the session that asked for the link, if any. The link ends with that session.
    """
    token = URLSafeTimedSerializer(derive_signing_key(settings, "link")).dumps(
        SignInToken(new_session_id(), person, issued_by)
    )
    return f"{base_url}/#/sign-in/{token}"


def read_sign_in_token(settings: Settings, token: str) -> SignInToken:
    """Return the content of a link. Raises RequestError (404) if it is forged or has expired."""
    try:
        fields = URLSafeTimedSerializer(derive_signing_key(settings, "link")).loads(token, max_age=LINK_MINUTES * 60)
    except BadData as cause:
        raise RequestError("This sign-in link has expired or is incomplete.", 404, "Ask for a new one.") from cause
    return SignInToken(*fields)


def derive_signing_key(settings: Settings, purpose: str) -> str:
    """Derive a separate key for each purpose from the server's own."""
    return hmac.new(load_local_key(settings.folder), purpose.encode(), "sha256").hexdigest()
