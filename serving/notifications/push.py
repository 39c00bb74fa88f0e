"""Sends notifications by Web Push (RFC 8030): encrypted for one browser (RFC 8291), and signed (RFC 8292).

A locked phone shows a push to anybody, so it has fixed words and a link: no name, title or text.
pywebpush only encrypts. Our own client sends, because it connects only to public addresses.
"""

import json
import logging
import time
from http import HTTPStatus

from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from py_vapid import Vapid, b64urlencode

from ingestion.connectors.web.client import FetchError, WebClient, WebClientConfig
from ingestion.connectors.web.ssrf import AddressGuard, WebAddress, resolve
from ingestion.parsers.base import RejectedInputError
from memory.notifications.inbox import Notification
from memory.notifications.push import PushStore, PushSubscription
from parley.errors import RequestError
from parley.identity import derive_id
from parley.settings import Settings

log = logging.getLogger(__name__)

MAX_ENDPOINT_LENGTH = 2000  # Microsoft's have several hundred characters.
_TIMEOUT_S = 10.0
_HOUR_S = 3600
_KEPT_S = 72 * _HOUR_S  # How long a service waits for a phone that is off: as long as a room is open by default.
_PADDED_BYTES = 512  # All pushes are equally long, so that their service cannot tell them apart.
_NO_CONTACT = "mailto:parley@example.org"  # Apple refuses a contact at localhost.
_NEWS = "There is news for you."
_WORDS = {
    "proposed": "A proposal waits for your answer.",
    "message": "There are new messages.",
    "suspended": "Your account is suspended.",  # Its person can no longer look that up.
    **dict.fromkeys(("invited", "reopened"), "Your group is asking for you."),
    **dict.fromkeys(("question", "conflict", "seat", "deadline"), "Something waits for your answer."),
    **dict.fromkeys(("decided", "changed"), "There is news of a decision."),
    **dict.fromkeys(("task_due", "task_overdue", "meeting_soon"), "You have a reminder."),
}


def encrypt_push(subscription: PushSubscription, message: dict[str, str]) -> bytes:
    """Return a message as JSON that only this browser can read. Raises RequestError (422) if its keys are invalid."""
    from pywebpush import WebPusher, WebPushException  # It imports aiohttp, which is slow.

    keys = {"p256dh": subscription.p256dh, "auth": subscription.auth}
    try:
        pusher = WebPusher({"endpoint": subscription.endpoint, "keys": keys})
        return pusher.encode(json.dumps(message).encode().ljust(_PADDED_BYTES))["body"]
    except (ValueError, WebPushException) as cause:
        raise RequestError("The subscription's keys are invalid.", 422, "Send what the browser gave you.") from cause


class Pusher:
    """Hands notifications to the push services that people's browsers have named."""

    def __init__(self, settings: Settings, store: PushStore) -> None:
        self._store = store
        self._contact = settings.public_url if settings.uses_tls else _NO_CONTACT
        guard = AddressGuard.from_networks(settings.webhooks.networks)
        self._client = WebClientConfig(guard, resolve, "Parley-Push/1", _TIMEOUT_S)
        self._signatures: dict[str, dict[str, str]] = {}
        self._signed_in_hour = 0

    async def load_public_key(self) -> str:
        """Return the key with which a browser subscribes, in base64url."""
        key = (await self._load_key()).public_key()
        return b64urlencode(key.public_bytes(Encoding.X962, PublicFormat.UncompressedPoint))

    async def send(
        self, subscription: PushSubscription, notification: Notification, link: str, backoff_s: float
    ) -> float | None:
        """Push a notification that opens the fragment `link`. Return the seconds until a retry, if one is needed.

        A subscription that is gone or refused for good is dropped, so that its person does not count as reached.
        A later push about the same thing replaces an earlier one, but comments replace only comments.
        """
        address = WebAddress.parse(subscription.endpoint, max_length=MAX_ENDPOINT_LENGTH)
        assert address is not None
        topic = derive_id("topic", subscription.auth, link, str(notification.kind == "message")).hex
        body = encrypt_push(subscription, {"text": _WORDS.get(notification.kind, _NEWS), "link": link, "tag": topic})
        headers = {"Content-Encoding": "aes128gcm", "TTL": str(_KEPT_S), "Topic": topic, "Urgency": "high"}

        try:
            async with WebClient(self._client) as client:
                response = await client.post(address, body, headers | await self._sign(address.origin))
        except (FetchError, RejectedInputError) as error:
            log.warning("a push service was not reached", extra={"error": type(error).__name__})
            return backoff_s

        # Microsoft's service, which Edge uses, throttles with 406.
        if response.status in (HTTPStatus.TOO_MANY_REQUESTS, HTTPStatus.NOT_ACCEPTABLE) or response.status >= 500:
            return max(backoff_s, min(response.retry_after_s or 0.0, _HOUR_S))
        if response.status >= 300:
            log.info("a push subscription is dropped", extra={"status": response.status, "service": address.host})
            await self._store.remove(notification.person, subscription.endpoint)
        return None

    async def _sign(self, origin: str) -> dict[str, str]:
        """Return the Authorization header for a push service. Apple wants it renewed at most once an hour."""
        hour = int(time.time()) // _HOUR_S
        if hour != self._signed_in_hour:
            self._signatures = {}
            self._signed_in_hour = hour
        if origin not in self._signatures:
            claims = {"aud": origin, "sub": self._contact, "exp": (hour + 12) * _HOUR_S}
            # In strict mode, it refuses a contact with a port or a path.
            signer = Vapid(await self._load_key(), conf={"no-strict": True})
            self._signatures[origin] = signer.sign(claims)
        return self._signatures[origin]

    async def _load_key(self) -> ec.EllipticCurvePrivateKey:
        """Return the server's private key."""
        return ec.derive_private_key(int.from_bytes(await self._store.load_key()), ec.SECP256R1())
