"""Failover and structured output of the LLM client, on a scripted endpoint."""

from collections.abc import AsyncGenerator, Sequence
from typing import Any

import pytest

from parley.errors import LlmError, LlmUnavailable
from parley.llm.openai_model import OpenAIModel
from parley.llm.structured import strict_schema, validate_output
from parley.ports import ChatMessage
from parley.records import Value

HELLO = [ChatMessage(role="user", content="hello")]
DOWN = LlmUnavailable("down", retryable=True)


class Menu(Value):
    dishes: tuple[str, ...]
    note: str = ""


class ScriptedEndpoint:
    """Returns or raises the scripted replies in order. A list is streamed."""

    def __init__(self, model: str, *script: str | LlmError | list[str | LlmError]) -> None:
        self.model = model
        self.script = list(script)
        self.requests: list[Sequence[ChatMessage]] = []

    async def complete(self, messages: Sequence[ChatMessage], schema: type[Value] | None) -> str:
        self.requests.append(messages)
        reply = self.script.pop(0)
        if isinstance(reply, LlmError):
            raise reply
        assert isinstance(reply, str)
        return reply

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncGenerator[str]:
        self.requests.append(messages)
        reply = self.script.pop(0)
        for piece in reply if isinstance(reply, list) else [reply]:
            if isinstance(piece, LlmError):
                raise piece
            yield piece

    async def close(self) -> None:
        pass


def model(*endpoints: Any) -> OpenAIModel:
    return OpenAIModel(*endpoints)


async def read_stream(pieces: OpenAIModel) -> str:
    return "".join([piece async for piece in pieces.stream(HELLO)])


async def test_fails_over_to_smaller_model() -> None:
    both = model(ScriptedEndpoint("big", DOWN, [DOWN]), ScriptedEndpoint("small", "from the small one", ["a", "b"]))
    assert await both.complete(HELLO) == "from the small one"
    assert await read_stream(both) == "ab"


async def test_stream_does_not_fail_over_after_first_piece() -> None:
    with pytest.raises(LlmError, match="down"):
        await read_stream(model(ScriptedEndpoint("big", ["a", DOWN]), ScriptedEndpoint("small", ["a", "b"])))


async def test_fenced_json_is_normalised() -> None:
    endpoint = ScriptedEndpoint("big", 'Sure!\n```json\n{"dishes": ["salad"]}\n```')
    assert await model(endpoint).complete(HELLO, schema=Menu) == '{"dishes":["salad"],"note":""}'


async def test_invalid_output_is_repaired_once() -> None:
    endpoint = ScriptedEndpoint("big", '{"dishes": "salad"}', '{"dishes": ["salad"]}')
    assert await model(endpoint).complete(HELLO, schema=Menu) == '{"dishes":["salad"],"note":""}'
    repair = endpoint.requests[1]
    assert repair[-2] == ChatMessage(role="assistant", content='{"dishes": "salad"}')
    assert repair[-1].content.startswith("That does not fit: dishes: Input should be a valid array")


@pytest.mark.parametrize(
    ("answer", "kind"),
    [
        ("!!!!", LlmUnavailable),
        ('{"dishes": [', LlmUnavailable),
        ('{"x": 1}', LlmUnavailable),
        ('{"dishes": 7}', LlmError),
    ],
)
async def test_second_invalid_output_raises_and_noise_is_an_outage(answer: str, kind: type[LlmError]) -> None:
    endpoint = ScriptedEndpoint("big", answer, answer)
    with pytest.raises(LlmError, match="not a valid Menu after one repair") as caught:
        await model(endpoint).complete(HELLO, schema=Menu)
    assert caught.type is kind


def test_validation_error_omits_content() -> None:
    with pytest.raises(ValueError, match="dishes") as caught:
        validate_output('{"dishes": 7, "note": {"secret": 1}}', Menu)
    assert "secret" not in str(caught.value)


def test_the_strict_schema_requires_every_property_and_forbids_others() -> None:
    schema = strict_schema(Menu)
    assert schema["required"] == ["dishes", "note"]
    assert schema["additionalProperties"] is False
    assert schema["properties"]["note"] == {"type": "string"}


def test_properties_named_like_keywords_are_kept() -> None:
    class Card(Value):
        title: str
        description: str
        properties: str

    schema = strict_schema(Card)
    assert list(schema["properties"]) == ["title", "description", "properties"]
    assert schema["required"] == ["title", "description", "properties"]
