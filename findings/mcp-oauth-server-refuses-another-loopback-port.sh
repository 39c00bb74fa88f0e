#!/usr/bin/env bash
# mcp 2.3.0: the SDK's authorization server does not serve a command-line agent as RFC 8252 describes one.
# It refuses a loopback redirect whose port differs from the registered one, which section 7.3 says it must allow.
# It also registers a public client (`token_endpoint_auth_method: none`), but its metadata does not list that method.
# Seen: 302 for the registered port, and 400 "Redirect URI ... not registered for client" for another. The metadata
# has only client_secret_post and client_secret_basic.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
python3.12 -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check mcp==2.3.0 httpx==0.28.1
venv/bin/python - <<'PYTHON'
import asyncio

import httpx
from mcp.server.auth.routes import create_auth_routes
from mcp.server.auth.settings import ClientRegistrationOptions
from pydantic import AnyHttpUrl
from starlette.applications import Starlette

ISSUER = "https://server.example"


class Provider:
    clients = {}

    async def register_client(self, client):
        self.clients[client.client_id] = client

    async def get_client(self, id):
        return self.clients.get(id)

    async def authorize(self, client, params):
        return f"{ISSUER}/consent"


async def main():
    options = ClientRegistrationOptions(enabled=True)
    app = Starlette(routes=create_auth_routes(Provider(), AnyHttpUrl(ISSUER), client_registration_options=options))
    async with httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url=ISSUER) as http:
        metadata = (await http.get("/.well-known/oauth-authorization-server")).json()
        wanted = {"redirect_uris": ["http://127.0.0.1:50001/callback"], "token_endpoint_auth_method": "none"}
        client = (await http.post("/register", json=wanted)).raise_for_status().json()
        asked = {"client_id": client["client_id"], "response_type": "code", "code_challenge": "a" * 43}
        same, other = [
            await http.get("/authorize", params=asked | {"redirect_uri": f"http://127.0.0.1:{port}/callback"})
            for port in (50001, 50002)
        ]

    methods = metadata["token_endpoint_auth_methods_supported"]
    print(client["token_endpoint_auth_method"], methods, same.status_code, other.status_code, other.text, sep="\n")
    assert client["token_endpoint_auth_method"] == "none" and "none" not in methods
    assert (same.status_code, other.status_code) == (302, 400) and "not registered" in other.text


asyncio.run(main())
PYTHON
