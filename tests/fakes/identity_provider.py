"""An OpenID Connect provider on 127.0.0.1: discovery, keys, the authorization code flow with PKCE."""

import base64
import hashlib
import json
import secrets
import time
from urllib.parse import urlencode

import jwt
from cryptography.hazmat.primitives.asymmetric import ec

from tests.fakes.http_server import Answer, HttpServer, Request

CLIENT = "the-page"


class IdentityProvider(HttpServer):
    """Whoever comes to sign in is `at_the_keyboard`, without a password."""

    def __init__(self) -> None:
        super().__init__(self._answer)
        self.at_the_keyboard = ""
        self._key = ec.generate_private_key(ec.SECP256R1())
        self._codes: dict[str, dict[str, str]] = {}

    def token(self, subject: str, audience: str = "parley") -> str:
        now = time.time()
        claims = {"iss": self.base_url, "aud": audience, "sub": subject, "iat": now, "exp": int(now) + 3600}
        return jwt.encode(claims, jwt.Key.load(self._key, "ES256"), "ES256", {"kid": "one"})

    def _answer(self, request: Request) -> Answer | None:
        match request.path:
            case "/.well-known/openid-configuration":
                paths = {"jwks_uri": "/keys", "authorization_endpoint": "/authorize", "token_endpoint": "/token"}
                return _json({"issuer": self.base_url} | {name: self.base_url + path for name, path in paths.items()})
            case "/keys":
                key = jwt.algorithms.ECAlgorithm.to_jwk(self._key.public_key(), as_dict=True)
                return _json({"keys": [key | {"kid": "one"}]})
            case "/authorize":
                self._codes[code := secrets.token_hex()] = asked = request.query
                back = urlencode({"code": code, "state": asked["state"]})
                return Answer(302, headers={"location": f"{asked['redirect_uri']}?{back}"})
            case "/token" if request.form["grant_type"] == "authorization_code":
                return self._redeemed(request.form)
            case _:
                return None

    def _redeemed(self, form: dict[str, str]) -> Answer:
        asked = self._codes.pop(form["code"], {})
        digest = hashlib.sha256(form["code_verifier"].encode()).digest()
        proven = {
            "response_type": "code",
            "client_id": CLIENT,
            "redirect_uri": form["redirect_uri"],
            "code_challenge_method": "S256",
            "code_challenge": base64.urlsafe_b64encode(digest).decode().rstrip("="),
        }
        if form["client_id"] != CLIENT or not proven.items() <= asked.items():
            return _json({"error": "invalid_grant"}, 400)
        return _json({"access_token": self.token(self.at_the_keyboard, asked["audience"]), "token_type": "Bearer"})


def _json(value: object, status: int = 200) -> Answer:
    return Answer(status, json.dumps(value).encode())
