"""Provider differences and reasoning models, against a scripted endpoint that imitates each reported behaviour."""

import asyncio
import json
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import Any, Literal

import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer
from pydantic import Field

from memory.encoders.remote_embedding import OpenAIEmbedder
from parley.cost import Cost, collect_costs
from parley.errors import LlmError, LlmTooLarge
from parley.llm.gate import GatedModel
from parley.llm.openai_model import OpenAIModel
from parley.llm.structured import strict_schema
from parley.llm.tool_calling import call_tools, parse_call
from parley.ports import ChatMessage, Tool
from parley.records import Value
from parley.settings import ModelSettings, Settings

type Json = dict[str, Any]
type Provider = Callable[[Json], Json]

ANSWER = '{"dish":"corn"}'
THOUGHT = 'Perhaps {"dish":"pork"}? No.'
MESSAGES = [ChatMessage(role=role, content="Dinner?") for role in ("system", "assistant", "user", "user")]


class Dinner(Value):
    dish: str


def stream_message(message: Json, finish_reason: str) -> str:
    """One character per chunk, between chunks that have no choice or no delta, as Azure sends them."""
    deltas = [
        {name: piece} for name, value in message.items() for piece in (value if isinstance(value, str) else [value])
    ]
    choices = [[], *([{"delta": delta}] for delta in deltas), [{"finish_reason": finish_reason}], [{"index": 0}]]
    return "".join(f"data: {json.dumps({'choices': each})}\n\n" for each in choices) + "data: [DONE]\n\n"


@asynccontextmanager
async def connect(provider: Provider) -> AsyncIterator[tuple[OpenAIModel, list[Json]]]:
    requests: list[Json] = []

    async def respond(request: web.BaseRequest) -> web.Response:
        requests.append(body := await request.json())
        message = provider(body)
        finish_reason = message.pop("finish_reason", "stop")
        if "error" in message:
            return web.json_response(message, status=message.get("status", 400))
        if body.get("stream"):
            return web.Response(text=stream_message(message, finish_reason), content_type="text/event-stream")
        return web.json_response({"choices": [{"message": message, "finish_reason": finish_reason}]})

    async with RawTestServer(respond) as server:
        model = OpenAIModel.from_settings(
            Settings(openai_base_url=str(server.make_url("/")), model=ModelSettings(retries=0), pause_scale=0)
        )
        try:
            yield model, requests
        finally:
            await model.close()


def answer_unless(refused: bool, error: str) -> Json:
    return {"error": {"message": error}} if refused else {"content": ANSWER}


def list_roles(request: Json) -> list[str]:
    return [message["role"] for message in request["messages"]]


PROVIDERS: dict[str, Provider] = {
    "reasoning field": lambda _: {"reasoning_content": THOUGHT, "content": ANSWER},
    "think tags": lambda _: {"content": f"\n<think>{THOUGHT}</think>\n\n{ANSWER}"},
    "reasoning without opening tag": lambda _: {"content": f"{THOUGHT}</think>\n{ANSWER}"},
    "two reasoning blocks": lambda _: {"content": f"<think></think>\n<reasoning>{THOUGHT}</reasoning>{ANSWER}"},
    "Kimi's tags": lambda _: {"content": f"\u25c1think\u25b7{THOUGHT}\u25c1/think\u25b7{ANSWER}"},
    "Gemma's channel": lambda _: {"content": f"<|channel>thought\n{THOUGHT}<channel|>{ANSWER}"},
    "harmony channels": lambda _: {
        "content": f"<|channel|>analysis<|message|>{THOUGHT}<|end|><|channel|>final<|message|>{ANSWER}"
    },
    "draft before the JSON": lambda body: {"content": ANSWER if "stream" in body else f"{THOUGHT} {ANSWER} {{done}}"},
    "refusal without a reason": lambda body: answer_unless(
        "response_format" in body or "stream_options" in body, "Request contains an invalid argument."
    ),
    "refusal in a nested form": lambda body: (
        {"error": {"message": {"detail": [{"loc": ["body", "max_tokens"], "input": "temperature"}]}}, "status": 422}
        if "max_tokens" in body
        else {"content": ANSWER}
    ),
    "refusal as a server error": lambda body: (
        {"error": "System role not supported", "status": 500} if "system" in list_roles(body) else {"content": ANSWER}
    ),
    "content parts": lambda _: {"content": [{"type": "thinking"}, {"type": "text", "text": ANSWER}]},
    "JSON in reasoning field": lambda body: {"reasoning" if "response_format" in body else "content": ANSWER},
    "hidden reasoning": lambda body: {"content": ANSWER} if body["max_tokens"] > 5000 else {"finish_reason": "length"},
    "no stream options": lambda body: answer_unless("stream_options" in body, "extra_forbidden: stream_options"),
    "no temperature": lambda body: answer_unless("temperature" in body, "'temperature' does not support 0"),
    "no system role": lambda body: answer_unless("system" in list_roles(body), "System role not supported"),
    "alternating roles": lambda body: answer_unless(list_roles(body) != ["system", "user", "assistant", "user"], "no"),
    "schema ignored": lambda body: {"content": ANSWER if "stream" in body or "dish:" in str(body["messages"]) else "?"},
}


@pytest.mark.parametrize("provider", PROVIDERS)
async def test_only_the_answer_is_returned_and_the_dialect_is_learned_once(provider: str) -> None:
    async with connect(PROVIDERS[provider]) as (model, requests):
        for _ in range(2):
            requests.clear()
            assert await asyncio.gather(*(model.complete(MESSAGES, schema=Dinner) for _ in range(2))) == [ANSWER] * 2
            assert "".join([piece async for piece in model.stream(MESSAGES)]) == ANSWER
    assert len(requests) == 3


async def test_a_stream_is_repeated_when_reasoning_used_up_the_limit() -> None:
    async with connect(PROVIDERS["hidden reasoning"]) as (model, _):
        assert "".join([piece async for piece in model.stream(MESSAGES)]) == ANSWER


async def test_a_stream_that_turns_out_to_be_reasoning_fails_instead_of_becoming_the_answer() -> None:
    async with connect(PROVIDERS["reasoning without opening tag"]) as (model, _):
        with pytest.raises(LlmError, match="reasoning"):
            _ = [piece async for piece in model.stream(MESSAGES)]


async def test_truncated_json_is_reported_without_a_retry() -> None:
    async with connect(lambda _: {"content": ANSWER[:5], "finish_reason": "length"}) as (model, requests):
        with pytest.raises(LlmTooLarge):
            await model.complete(MESSAGES, schema=Dinner)
    assert len(requests) == 1


async def test_a_fallback_reason_does_not_repeat_the_providers_message() -> None:
    async with connect(lambda _: answer_unless(True, "Invalid input: my secret")) as (model, _):
        with pytest.raises(LlmError, match="HTTP 400") as caught:
            await GatedModel(model, model, lambda: asyncio.sleep(0, {})).complete(MESSAGES)
    assert "secret" not in str(caught.value)


def test_a_tagged_union_uses_only_keywords_of_strict_mode() -> None:
    class Tea(Value):
        kind: Literal["tea"]

    class Coffee(Value):
        kind: Literal["coffee"]

    class Order(Value):
        dish: Tea | Coffee = Field(discriminator="kind")

    assert list(strict_schema(Order)["properties"]["dish"]) == ["anyOf"]


async def test_embedding_batches_shrink_to_what_the_endpoint_accepts() -> None:
    sizes: list[int] = []

    async def respond(request: web.BaseRequest) -> web.Response:
        texts = (await request.json())["input"]
        sizes.append(len(texts))
        rows = [{"index": index, "embedding": [1, int(text)]} for index, text in enumerate(texts)]
        return web.json_response({"data": rows}, status=413 if len(texts) > 10 else 200)

    async with RawTestServer(respond) as server:
        embedder = OpenAIEmbedder(str(server.make_url("/")), None, "small-batches", 2)
        for _ in range(2):
            sizes.clear()
            vectors = await embedder.embed([str(number) for number in range(40)])
            assert [round(y / x) for x, y in vectors] == list(range(40))
        await embedder.close()
    assert sizes == [10] * 4


class BookTable(Tool):
    """Book a table."""

    seats: int = Field(description="How many people come")


async def test_tool_calls_use_the_openai_format() -> None:
    calls: list[Json] = [
        {"id": f"c{at}", "type": "function", "function": {"name": name, "arguments": arguments}}
        for at, (name, arguments) in enumerate([("book_table", '{"seats":4}'), ("book_table", '{"sea'), ("pay", "{}")])
    ]
    replies, costs = iter([{"content": None, "tool_calls": calls}]), list[Cost]()
    async with connect(lambda _: next(replies)) as (model, requests):
        with collect_costs(costs):
            reply = await call_tools(model, MESSAGES, [BookTable])
    assert parse_call(reply.calls[0], [BookTable]) == BookTable(seats=4)
    for call, problem in zip(reply.calls[1:], ("Invalid JSON", "no such tool"), strict=True):
        with pytest.raises(ValueError, match=problem):
            parse_call(call, [BookTable])
    assert "How many people come" in str(requests[0]["tools"]) and "response_format" not in requests[0]
    assert sum(costs, Cost()).calls == 1 and sum(costs, Cost()).tokens_written > 0


@pytest.mark.parametrize("reaction", [{"error": {"message": "gemma does not support tools"}}, {"content": "Sure!"}])
async def test_endpoint_without_tools_gets_structured_output(reaction: Json) -> None:
    answer = '{"calls":[{"name":"book_table","arguments":{"seats":4}}]}'
    async with connect(lambda body: dict(reaction) if "tools" in body else {"content": answer}) as (model, requests):
        reply = await call_tools(model, MESSAGES, [BookTable])
        await call_tools(model, [*MESSAGES, ChatMessage(role="user", content="Again.")], [BookTable])
    assert parse_call(reply.calls[0], [BookTable]) == BookTable(seats=4)
    assert ["tools" in each for each in requests[-3:]] == [True, False, False]
    assert "How many people come" in requests[-2]["messages"][0]["content"]


async def test_a_refusal_that_a_plain_request_also_gets_teaches_nothing() -> None:
    async with connect(lambda body: answer_unless("Dinner?" in str(body), "Content policy")) as (model, requests):
        with pytest.raises(LlmError, match="Content policy"):
            await model.complete(MESSAGES, schema=Dinner)
        assert await model.complete([ChatMessage(role="user", content="Lunch?")], schema=Dinner) == ANSWER
    assert ["response_format" in each for each in requests] == [True, True, False, True]


@pytest.mark.parametrize(
    ("is_refused", "status", "error"),
    [
        (lambda body: body["encoding_format"] == "float", 400, "'encoding_format': accepted values are 'base64'"),
        (lambda body: max(map(len, body["input"])) > 300, 413, "inputs must have less than 512 tokens"),
        (lambda body: max(map(len, body["input"])) > 300, 500, "input is too large to process"),
    ],
    ids=["Voyage", "Text Embeddings Inference", "llama.cpp"],
)
async def test_embeddings_adapt_to_a_refusal(is_refused: Callable[[Json], bool], status: int, error: str) -> None:
    async def respond(request: web.BaseRequest) -> web.Response:
        if is_refused(body := await request.json()):
            return web.json_response({"error": error}, status=status, headers={"x-should-retry": "false"})
        rows = [[text.count("a"), text.count("b")] for text in body["input"]]
        return web.json_response({"data": [{"index": at, "embedding": row} for at, row in enumerate(rows)]})

    async with RawTestServer(respond) as server:
        embedder = OpenAIEmbedder(str(server.make_url("/")), None, "some-model", 2)
        short, long = await embedder.embed(["a", "a" * 250 + "b" * 250])
        await embedder.close()
    assert short == [1, 0] and long == pytest.approx([0.5**0.5] * 2)
