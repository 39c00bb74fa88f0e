#!/usr/bin/env bash
# py-vapid 1.9.6, which signs for pywebpush: RFC 8292 lets `sub` be any https: URI, such as a contact page. One with a
# path, a port or just a final slash is refused, and the error says that the claim is missing.
# Seen: "Missing 'sub' from claims. 'sub' is your admin email as a mailto: link."
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
python3.12 -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check py-vapid==1.9.6
venv/bin/python - <<'PYTHON'
from py_vapid import Vapid, VapidException

signer = Vapid()
signer.generate_keys()


def attempt(contact):
    try:
        signer.sign({"aud": "https://push.example.net", "sub": contact})
    except VapidException as error:
        return str(error)
    return "signed"


assert attempt("https://example.org") == "signed"
for contact in ("https://example.org/", "https://example.org/contact", "https://example.org:8443"):
    print(contact, attempt(contact))
    assert attempt(contact).startswith("Missing 'sub'")
PYTHON
