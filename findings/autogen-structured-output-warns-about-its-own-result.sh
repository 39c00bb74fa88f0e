#!/usr/bin/env bash
# autogen-ext 0.7.5, with openai 3.54.0 and pydantic 2.14.3: a valid answer to `create(json_output=Model)` causes a
# UserWarning, although the result is right. The same answer with `json_output=True` causes none.
# Seen: "Pydantic serializer warnings: PydanticSerializationUnexpectedValue(Expected `none` ... field_name='parsed'".
# The endpoint is scripted.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
python3.12 -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check 'autogen-ext[openai]==0.7.5' openai==3.54.0 pydantic==2.14.3
venv/bin/python - <<'PYTHON'
import asyncio
import json
import warnings
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread

from autogen_core.models import UserMessage
from autogen_ext.models.openai import OpenAIChatCompletionClient
from pydantic import BaseModel

MODEL, ANSWER = "gpt-4o-2024-08-06", '{"option": "tea"}'


class Vote(BaseModel):
    option: str


class Endpoint(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["content-length"]))
        choice = {"index": 0, "finish_reason": "stop", "message": {"role": "assistant", "content": ANSWER}}
        body = {"id": "1", "object": "chat.completion", "created": 1, "model": MODEL, "choices": [choice]}
        self.send_response(200)
        self.send_header("content-type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())


async def list_warnings(json_output):
    client = OpenAIChatCompletionClient(model=MODEL, api_key="none", base_url=f"http://127.0.0.1:{server.server_port}")
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always", UserWarning)
        result = await client.create([UserMessage(content="Vote in JSON.", source="user")], json_output=json_output)
    await client.close()
    assert result.content == ANSWER
    return [str(each.message) for each in caught]


server = HTTPServer(("127.0.0.1", 0), Endpoint)
Thread(target=server.serve_forever, daemon=True).start()
assert asyncio.run(list_warnings(True)) == []
(warning,) = asyncio.run(list_warnings(Vote))
print(warning)
assert "Expected `none`" in warning and "field_name='parsed'" in warning
PYTHON
