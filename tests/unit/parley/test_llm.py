"""Retries, failover and structured output of the LLM client, on a scripted endpoint."""

import random
from collections.abc import AsyncGenerator, Sequence

import pytest

from parley.errors import LlmError
from parley.llm.attempts import GuardedEndpoint
from parley.llm.openai_model import OpenAIModel
from parley.llm.structured import strict_schema, validate_output
from parley.ports import ChatMessage
from parley.records import Value
from parley.resilience.backoff import Backoff, Timing
from parley.resilience.breaker import CircuitBreaker

HELLO = [ChatMessage(role="user", content="hello")]
DOWN = LlmError("down", retryable=True)
WRONG = LlmError("wrong key", retryable=False)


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


class FakeClock:
    """A clock that only sleeping and the test move."""

    def __init__(self) -> None:
        self.now = 0.0
        self.slept: list[float] = []

    async def sleep(self, seconds: float) -> None:
        self.slept.append(seconds)
        self.now += seconds


def model(time: FakeClock, *endpoints: ScriptedEndpoint, retries: int = 2, failures: int = 5) -> OpenAIModel:
    timing = Timing(monotonic=lambda: time.now, sleep=time.sleep, rng=random.Random(1))
    guarded = [GuardedEndpoint(each, CircuitBreaker(failures, 30.0, timing.monotonic)) for each in endpoints]
    return OpenAIModel(guarded, Backoff(retries), timing)


async def read_stream(pieces: OpenAIModel) -> str:
    return "".join([piece async for piece in pieces.stream(HELLO)])


async def test_retries_with_growing_delays() -> None:
    time, endpoint = FakeClock(), ScriptedEndpoint("big", DOWN, DOWN, "there you are")
    assert await model(time, endpoint).complete(HELLO) == "there you are"
    first, second = time.slept
    assert 0.25 <= first <= 0.5
    assert 0.5 <= second <= 1.0


async def test_honours_retry_after() -> None:
    time = FakeClock()
    busy = LlmError("busy", retryable=True, retry_after=3.0)
    assert await model(time, ScriptedEndpoint("big", busy, "now")).complete(HELLO) == "now"
    assert time.slept == [3.0]


async def test_permanent_error_is_not_retried() -> None:
    time, endpoint = FakeClock(), ScriptedEndpoint("big", WRONG)
    with pytest.raises(LlmError, match="wrong key") as caught:
        await model(time, endpoint).complete(HELLO)
    assert (len(endpoint.requests), time.slept, caught.value.retryable) == (1, [], False)


async def test_fails_over_to_smaller_model() -> None:
    big, small = ScriptedEndpoint("big", DOWN, DOWN, DOWN), ScriptedEndpoint("small", "from the small one")
    assert await model(FakeClock(), big, small).complete(HELLO) == "from the small one"
    assert len(big.requests) == 3


async def test_error_is_retryable_if_any_failure_was() -> None:
    big, small = ScriptedEndpoint("big", DOWN, DOWN, DOWN), ScriptedEndpoint("small", WRONG)
    with pytest.raises(LlmError) as caught:
        await model(FakeClock(), big, small).complete(HELLO)
    assert caught.value.retryable
    assert caught.value.__cause__ is WRONG


async def test_breaker_opens_until_cooldown_ends() -> None:
    time, endpoint = FakeClock(), ScriptedEndpoint("big", DOWN, DOWN, "back again")
    chat = model(time, endpoint, retries=0, failures=2)
    for _ in range(2):
        with pytest.raises(LlmError, match="down"):
            await chat.complete(HELLO)
    with pytest.raises(LlmError, match="paused for 30 s") as caught:
        await chat.complete(HELLO)
    assert caught.value.retryable
    assert len(endpoint.requests) == 2
    time.now += 30
    assert await chat.complete(HELLO) == "back again"


def test_breaker_allows_one_trial_call() -> None:
    time = FakeClock()
    breaker = CircuitBreaker(1, 30.0, lambda: time.now)
    breaker.record_failure()
    time.now = 30.0
    assert (breaker.allow_request(), breaker.allow_request()) == (True, False)
    breaker.record_failure()
    time.now = 59.0
    assert breaker.remaining_cooldown_s == 1.0


async def test_stream_is_retried_before_first_piece() -> None:
    endpoint = ScriptedEndpoint("big", [DOWN], ["a", "b"])
    assert await read_stream(model(FakeClock(), endpoint)) == "ab"


async def test_stream_is_not_retried_after_first_piece() -> None:
    endpoint = ScriptedEndpoint("big", ["a", DOWN], ["a", "b"])
    received: list[str] = []
    with pytest.raises(LlmError, match="down"):
        async for piece in model(FakeClock(), endpoint).stream(HELLO):
            received += [piece]
    assert received == ["a"]
    assert len(endpoint.requests) == 1


async def test_fenced_json_is_normalised() -> None:
    endpoint = ScriptedEndpoint("big", 'Sure!\n```json\n{"dishes": ["salad"]}\n```')
    assert await model(FakeClock(), endpoint).complete(HELLO, schema=Menu) == '{"dishes":["salad"],"note":""}'


async def test_invalid_output_is_repaired_once() -> None:
    endpoint = ScriptedEndpoint("big", '{"dishes": "salad"}', '{"dishes": ["salad"]}')
    assert await model(FakeClock(), endpoint).complete(HELLO, schema=Menu) == '{"dishes":["salad"],"note":""}'
    repair = endpoint.requests[1]
    assert repair[-2] == ChatMessage(role="assistant", content='{"dishes": "salad"}')
    assert repair[-1].content.startswith("That does not fit: dishes: Input should be a valid array")


async def test_second_invalid_output_raises() -> None:
    endpoint = ScriptedEndpoint("big", "no", "still no")
    with pytest.raises(LlmError, match="not a valid Menu after one repair: there is no JSON object"):
        await model(FakeClock(), endpoint).complete(HELLO, schema=Menu)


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
