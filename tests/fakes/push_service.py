"""A local push service that demands what Apple's does, and decrypts as a browser would, without Parley's libraries."""

import base64
import json
import re
import secrets
import time
from dataclasses import dataclass
from typing import Self

import jwt
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from tests.fakes.http_server import Answer, HttpServer, Request

ALLOW_LOCAL = {"PARLEY_WEBHOOKS__NETWORKS": "127.0.0.1/32"}


def encode(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def load_point(point: bytes) -> ec.EllipticCurvePublicKey:
    return ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), point)


@dataclass(frozen=True)
class Push:
    """A decrypted `message`, with the request that brought it and the `key` that signed that."""

    message: dict[str, str]
    request: Request
    key: str


class PushService:
    """One browser's subscription. The service answers with the `refusals` first, and then accepts."""

    def __init__(self) -> None:
        self._key = ec.generate_private_key(ec.SECP256R1())
        self._point = self._key.public_key().public_bytes(Encoding.X962, PublicFormat.UncompressedPoint)
        self._auth = secrets.token_bytes(16)
        self._server = HttpServer(self._answer)
        self.refusals: list[int] = []
        self.pushes: list[Push] = []
        endpoint = f"{self._server.base_url}/w/?token={secrets.token_urlsafe(400)}%2b"  # as long as Microsoft's
        self.subscription = {"endpoint": endpoint, "p256dh": encode(self._point), "auth": encode(self._auth)}

    def __enter__(self) -> Self:
        self._server.__enter__()
        return self

    def __exit__(self, *_: object) -> None:
        self._server.__exit__(None, None, None)

    @property
    def texts(self) -> list[str]:
        return [push.message["text"] for push in self.pushes]

    def _answer(self, request: Request) -> Answer | None:
        if self.refusals:
            return Answer(self.refusals.pop(0))
        try:
            key = self._check(request)
            self.pushes.append(Push(json.loads(self._decrypt(request.body)), request, key))
        except Exception as error:  # noqa: BLE001
            self._server.failures.append(repr(error))
            return Answer(400)
        return Answer(201)

    def _check(self, request: Request) -> str:
        """Check the headers (RFC 8030) and the signature (RFC 8292), and return the signer's public key."""
        headers = request.headers
        assert self._server.base_url + request.target == self.subscription["endpoint"]
        assert headers["content-encoding"] == "aes128gcm"
        assert int(headers["ttl"]) > 0
        assert re.fullmatch(r"([\w-]{4}){1,8}", headers["topic"])
        assert len(request.body) <= 4096

        [(token, key)] = re.findall(r"^vapid t=([\w.-]+), ?k=([\w-]+)$", headers["authorization"])
        signer = load_point(base64.urlsafe_b64decode(f"{key}="))
        claims = jwt.decode(token, jwt.Key.load(signer, "ES256"), ["ES256"], audience=self._server.base_url)
        assert claims["exp"] < time.time() + 86_400
        assert re.match(r"(mailto:\S+@|https://)[\w-]+\.[\w.-]+", claims["sub"])
        return key

    def _decrypt(self, body: bytes) -> bytes:
        """Decrypt one record, by RFC 8291 and RFC 8188."""
        salt, sender, record = body[:16], body[21:86], body[86:]
        shared = self._key.exchange(ec.ECDH(), load_point(sender))
        secret = HKDF(SHA256(), 32, self._auth, b"WebPush: info\0" + self._point + sender).derive(shared)
        key = HKDF(SHA256(), 16, salt, b"Content-Encoding: aes128gcm\0").derive(secret)
        nonce = HKDF(SHA256(), 12, salt, b"Content-Encoding: nonce\0").derive(secret)
        return AESGCM(key).decrypt(nonce, record, None).rstrip(b"\0").removesuffix(b"\2")
