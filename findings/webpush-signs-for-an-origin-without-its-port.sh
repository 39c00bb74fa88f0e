#!/usr/bin/env bash
# webpush 1.0.6: RFC 8292 says that `aud` is the origin of the push resource, which includes a port other than the
# default. The library leaves the port out, so a self-hosted push service on another port must refuse the token.
# Seen: aud "https://push.example.net" for the endpoint https://push.example.net:8443/abc.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
python3.12 -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check webpush==1.0.6
venv/bin/python - <<'PYTHON'
import jwt
from webpush import WebPush, WebPushSubscription
from webpush.vapid import VAPID

private_key, public_key, _ = VAPID.generate_keys()
keys = {"p256dh": VAPID.generate_keys()[2], "auth": "BTBZMqHH6r4Tts7J_aSIgg"}
subscription = WebPushSubscription(endpoint="https://push.example.net:8443/abc", keys=keys)
message = WebPush(private_key, public_key, "ana@example.org").get("Hello", subscription)
token = message.headers["authorization"].removeprefix("vapid t=").partition(",")[0]
audience = jwt.decode(token, options={"verify_signature": False})["aud"]
print(audience)
assert audience == "https://push.example.net"
PYTHON
