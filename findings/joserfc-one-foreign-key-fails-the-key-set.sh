#!/usr/bin/env bash
# joserfc 1.8.0, Authlib's JOSE library: one key that it does not support makes a whole key set unreadable.
#
# RFC 7517, section 5, says to ignore keys with an unknown type, or with values outside the supported ranges. So we expected
# KeySet.import_key_set to return the ordinary RSA key of each set below. It does skip an unknown type. But a key on a
# Brainpool curve raises a bare KeyError, and a key with another `use`, which section 4.2 allows, raises KeyParameterError.
# PyJWT 2.15.1 finds the RSA key in all three sets.
# Takes under a minute. Needs Python 3.12.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check joserfc==1.8.0 pyjwt==2.15.1
"$folder/venv/bin/python" - <<'PYTHON'
from base64 import urlsafe_b64encode

from cryptography.hazmat.primitives.asymmetric import ec
from joserfc.jwk import ECKey, KeySet, RSAKey
from jwt import PyJWKSet


def encode(number):
    return urlsafe_b64encode(number.to_bytes(32)).decode().rstrip("=")


ordinary = RSAKey.generate_key(2048).as_dict(private=False) | {"kid": "ordinary"}
point = ec.generate_private_key(ec.BrainpoolP256R1()).public_key().public_numbers()
foreign = {
    "type": {"kty": "urn:example:future"},
    "curve": {"kty": "EC", "crv": "BP-256", "x": encode(point.x), "y": encode(point.y)},
    "use": ECKey.generate_key("P-256").as_dict(private=False) | {"use": "tls"},
}
results = []
for name, key in foreign.items():
    assert PyJWKSet([ordinary, key])["ordinary"]
    try:
        results.append(KeySet.import_key_set({"keys": [ordinary, key]}).get_by_kid("ordinary").kid)
    except Exception as error:
        results.append(type(error).__name__)
    print(f"Beside a key with an unknown {name}: {results[-1]}")
assert results == ["ordinary", "KeyError", "KeyParameterError"], "it has changed"
PYTHON
