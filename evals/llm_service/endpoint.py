"""A scripted endpoint with the latency, token limit and stray errors of a hosted service. It is no language model."""

import json
import math
import threading
from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from itertools import batched
from random import Random
from time import monotonic, sleep
from typing import Any, NamedTuple, override

from evals.local_endpoint import EndpointResponse, LocalEndpoint, ToolCall, build_completion, build_error, encode_chunk

CHARS_PER_TOKEN = 4
FIRST_TOKEN_S, TOKENS_PER_S, MAX_CALL_S = 2.0, 50, 20.0

_STRAY_STATUSES = (400, 500, 502, 503)

type ServiceScript = Callable[[Mapping[str, Any]], tuple[str, str | list[ToolCall]]]
"""Returns the job that a request belongs to, and its answer."""


class ServiceConditions(NamedTuple):
    """How the service behaves.

    Attributes:
        time_scale: A factor on all latency.
        is_congested: Each call also queues for a random time, within `MAX_CALL_S` in all.
        tokens_per_minute: The size of a token bucket that refills in a minute. Input and output count.
        error_rate: The share of requests that fail for no reason.
    """

    time_scale: float = 1
    is_congested: bool = False
    tokens_per_minute: int | None = None
    error_rate: float = 0


INSTANT = ServiceConditions(time_scale=0)


class BilledCall(NamedTuple):
    """An accepted request. It is billed even if its client hangs up."""

    job: str
    input_tokens: int
    output_tokens: int


def estimate_tokens(content: object) -> int:
    """Estimate the tokens of a text, or of anything else as compact JSON."""
    text = content if isinstance(content, str) else json.dumps(content, ensure_ascii=False, separators=(",", ":"))
    return math.ceil(len(text) / CHARS_PER_TOKEN)


def count_input_tokens(request: Mapping[str, Any]) -> int:
    """Estimate the tokens of a request's messages, tools and response format."""
    parts = [request.get("tools"), request.get("response_format")]
    for message in request["messages"]:
        parts += message.values()
    return sum(estimate_tokens(part) for part in parts if part)


class ScriptedService(LocalEndpoint):
    """Answers by a script, at first without delay.

    Attributes:
        calls: What it has accepted since the last `reset`.
        refusals: How often it has sent each error status since then.
        unanswered: The requests that the script could not answer. Any of them invalidates a measurement.
        busy_until: When its last answer ends, by `monotonic`.
    """

    def __init__(self, script: ServiceScript, seed: int = 0, monotonic: Callable[[], float] = monotonic) -> None:
        super().__init__()
        self._script, self._seed, self._monotonic = script, seed, monotonic
        self._lock = threading.Lock()
        self.unanswered: list[str] = []
        self.busy_until = 0.0
        self.reset(INSTANT)

    def reset(self, conditions: ServiceConditions) -> None:
        """Start a measurement, with nothing counted and a full token bucket."""
        with self._lock:
            self._conditions, self._random = conditions, Random(self._seed)
            self._full_at = self._monotonic()
            self.calls: list[BilledCall] = []
            self.refusals = Counter[int]()

    @override
    def respond(self, request: Mapping[str, Any]) -> EndpointResponse:
        try:
            job, answer = self._script(request)
        except Exception as error:  # noqa: BLE001  whatever it is, the measurement must fail
            self.unanswered.append(f"{error!r} for {json.dumps(request.get('messages', request))[-1500:]}")
            return build_error(400, "The script has no answer to this request.")
        output = answer if isinstance(answer, str) else [each._asdict() for each in answer]
        call = BilledCall(job, count_input_tokens(request), estimate_tokens(output))
        tokens = call.input_tokens + call.output_tokens
        with self._lock:
            if refusal := self._draw_error() or self._take_tokens(tokens):
                self.refusals[refusal.status] += 1
                return refusal
            self.calls.append(call)
            waiting_s, writing_s = self._draw_latency(call.output_tokens)
            self.busy_until = max(self.busy_until, self._monotonic() + waiting_s + writing_s)

        usage = {"prompt_tokens": call.input_tokens, "completion_tokens": call.output_tokens, "total_tokens": tokens}
        sleep(waiting_s)
        if request.get("stream") and isinstance(answer, str):
            return EndpointResponse(200, {"content-type": "text/event-stream"}, _stream(answer, writing_s, usage))
        sleep(writing_s)
        return build_completion(request, answer, usage)

    def _draw_error(self) -> EndpointResponse | None:
        if self._random.random() < self._conditions.error_rate:
            return build_error(self._random.choice(_STRAY_STATUSES), "Something went wrong.")
        return None

    def _take_tokens(self, tokens: int) -> EndpointResponse | None:
        """Return the refusal if the bucket has too few. Only `Retry-After` tells the client about the limit."""
        limit, now = self._conditions.tokens_per_minute, self._monotonic()
        if limit is None:
            return None
        if tokens > limit:
            return build_error(413, "Request too large for the limit on tokens per minute.")
        full_at = max(self._full_at, now) + 60 * tokens / limit
        if (wait_s := full_at - now - 60) > 0:
            return build_error(429, "Rate limit reached on tokens per minute.", retry_after_s=math.ceil(wait_s))
        self._full_at = full_at
        return None

    def _draw_latency(self, output_tokens: int) -> tuple[float, float]:
        """Return the seconds until the first token, and from there until the last."""
        waiting_s, writing_s = FIRST_TOKEN_S, min(output_tokens / TOKENS_PER_S, MAX_CALL_S - FIRST_TOKEN_S)
        if self._conditions.is_congested:
            waiting_s = self._random.uniform(FIRST_TOKEN_S, MAX_CALL_S - writing_s)
        return waiting_s * self._conditions.time_scale, writing_s * self._conditions.time_scale


def _stream(answer: str, writing_s: float, usage: Mapping[str, int]) -> Iterator[str]:
    for token in batched(answer, CHARS_PER_TOKEN):
        yield encode_chunk({"content": "".join(token)})
        sleep(writing_s / usage["completion_tokens"])
    yield encode_chunk({}, is_last=True, usage=usage)
