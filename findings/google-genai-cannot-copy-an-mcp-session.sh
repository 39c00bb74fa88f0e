#!/usr/bin/env bash
# google-genai 3.6.1, with mcp 2.3.0: an MCP session in `tools` works only if `generate_content` gets its config as a
# dict. A `GenerateContentConfig` is deep-copied with the live session, and so is any config in a chat, which the SDK's
# own warning recommends for automatic function calling.
# Seen: "TypeError: cannot pickle '_asyncio.Task' object", before any request. The endpoint is scripted.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
python3.12 -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check google-genai==3.6.1 mcp==2.3.0
venv/bin/python - <<'PYTHON'
import asyncio
import json
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread

from google import genai
from google.genai.types import GenerateContentConfig
from mcp import Client
from mcp.server import MCPServer

tools = MCPServer("tools")


@tools.tool()
def ping() -> str:
    return "pong"


class Endpoint(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["content-length"]))
        content = {"role": "model", "parts": [{"text": "Hello."}]}
        self.send_response(200)
        self.send_header("content-type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps({"candidates": [{"content": content, "finishReason": "STOP"}]}).encode())


async def attempt(request):
    try:
        return (await request).text
    except TypeError as error:
        return str(error)


async def main():
    sdk = genai.Client(api_key="none", http_options={"base_url": f"http://127.0.0.1:{server.server_port}"}).aio
    async with sdk, Client(tools, mode="legacy") as mcp:
        config = {"tools": [mcp.session]}
        return [
            await attempt(sdk.models.generate_content(model="m", contents="Hi", config=config)),
            await attempt(sdk.models.generate_content(model="m", contents="Hi", config=GenerateContentConfig(**config))),
            await attempt(sdk.chats.create(model="m", config=config).send_message("Hi")),
        ]


server = HTTPServer(("127.0.0.1", 0), Endpoint)
Thread(target=server.serve_forever, daemon=True).start()
as_dict, typed, chat = asyncio.run(main())
print(as_dict, typed, chat, sep="\n")
assert as_dict == "Hello." and "cannot pickle" in typed and "cannot pickle" in chat
PYTHON
