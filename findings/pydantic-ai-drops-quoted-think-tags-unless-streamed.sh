#!/usr/bin/env bash
# pydantic-ai-slim 2.85.0, with openai 3.76.1: a chat completion that only mentions <think> in mid-sentence loses that
# word, also inside a JSON string and from a model that never thinks. The same answer is intact when it is streamed.
# Seen: '{"quote": "I hate the  tag."}' from `model_request`, with no thinking part and no warning, and
# '{"quote": "I hate the <think> tag."}' from `model_request_stream`. The endpoint is scripted.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
python3.12 -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check 'pydantic-ai-slim[openai]==2.85.0' openai==3.76.1
venv/bin/python - <<'PYTHON'
import asyncio
import json
import warnings

import httpx2
from pydantic_ai.direct import model_request, model_request_stream
from pydantic_ai.messages import ModelRequest
from pydantic_ai.models.openai import OpenAIChatModel
from pydantic_ai.providers.openai import OpenAIProvider

MODEL, ANSWER = "gpt-4.1-mini", '{"quote": "I hate the <think> tag."}'


def respond(request):
    head, choice = {"id": "1", "created": 1, "model": MODEL}, {"index": 0, "finish_reason": "stop"}
    message = {"role": "assistant", "content": ANSWER}
    if not json.loads(request.content).get("stream"):
        return httpx2.Response(200, json={**head, "object": "chat.completion", "choices": [{**choice, "message": message}]})
    chunk = json.dumps({**head, "object": "chat.completion.chunk", "choices": [{**choice, "delta": message}]})
    return httpx2.Response(200, text=f"data: {chunk}\n\ndata: [DONE]\n\n", headers={"content-type": "text/event-stream"})


async def main():
    http = httpx2.AsyncClient(transport=httpx2.MockTransport(respond))
    provider = OpenAIProvider(base_url="http://scripted.invalid/v1", api_key="none", http_client=http)
    model, prompt = OpenAIChatModel(MODEL, provider=provider), [ModelRequest.user_text_prompt("Quote me, in JSON.")]
    plain = await model_request(model, prompt)
    async with model_request_stream(model, prompt) as events:
        async for _ in events:
            pass
    print("plain:   ", plain.text)
    print("streamed:", events.get().text)
    assert plain.text == '{"quote": "I hate the  tag."}' and plain.thinking is None
    assert events.get().text == ANSWER


warnings.simplefilter("error", UserWarning)
asyncio.run(main())
PYTHON
