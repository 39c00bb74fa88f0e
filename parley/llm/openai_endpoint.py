"""One OpenAI-compatible endpoint, called through the official client and the shared limiter.

`openai` takes half a second to import, so it is imported when an endpoint is built.
"""

import asyncio
import logging
import math
import random
from collections.abc import AsyncGenerator, Sequence
from contextlib import asynccontextmanager, nullcontext, suppress
from contextvars import Context
from dataclasses import dataclass, replace
from typing import Any, Literal, Self

from parley.cost import Cost, report_cost
from parley.errors import LlmError, LlmTooLarge, LlmUnavailable, SyncError
from parley.identity import derive_id
from parley.llm.cause import Priority
from parley.llm.dialect import Dialect, guess_refused
from parley.llm.limiter import EndpointLimiter, Permit, TrafficStore
from parley.llm.metered import UsageMeter
from parley.llm.output_limits import OutputLimits
from parley.llm.provider_errors import LlmRefusal, LlmThrottled, parse_limits, read_error_text, translate_errors
from parley.llm.reasoning import has_unopened_reasoning, strip_reasoning
from parley.llm.state import LlmState
from parley.llm.structured import is_noise
from parley.llm.tool_calling import ToolReply, decode_call
from parley.llm.traffic import QueuePlace
from parley.ports import ChatMessage, ToolCall
from parley.records import Value
from parley.resilience.backoff import Backoff
from parley.settings import Settings

log = logging.getLogger(__name__)

PROBE = (ChatMessage(role="user", content="Reply with the word OK."),)
"""A request that any working endpoint answers."""

_REFUSAL_STATUSES = frozenset({400, 422, 500, 501})  # llama.cpp and proxies report a template's error as their own
_REFUSAL_MEMORY_S = 600.0
_PROBE_INTERVAL_S = 15.0
_MAX_THROTTLED_S = 100.0  # well over the minute after which a request that fits the rate limit is accepted
_CONNECT_TIMEOUT_S = 10.0
_CHARACTERS_PER_TOKEN = 4
_NO_KEY = "no-key"  # the client requires a key; local servers do not

type _CallKind = type[Value] | Literal["text", "stream"]


@dataclass
class _CallState:
    """What one call remembers from request to request.

    Attributes:
        kind: Refusals are remembered separately for each kind of call.
        deadline: When it stops waiting and retrying.
        refused: The parts that its requests leave out.
        throttled_at: The time of its first 429, or of the first after the probe.
        has_probed: A probe was answered while this call was being throttled.
        sent: The text that its stream has yielded.
    """

    kind: _CallKind
    place: QueuePlace
    deadline: float
    refused: frozenset[str]
    is_probe: bool = False
    was_refused: bool = False
    failures: int = 0
    throttled_at: float = math.inf
    has_probed: bool = False
    sent: str = ""


class OpenAIEndpoint:
    """One model at one address. Calls wait for their turn, adapt to the `Dialect`, and retry stray errors.

    They raise `LlmTooLarge` or `LlmUnavailable`, with the HTTP `status` in the context if there is one.

    Args:
        model: The model's name.
        store: Shares the limiter with other processes.
        patience_s: How long any call may wait. An interactive call waits for at most one request timeout.
    """

    def __init__(
        self, settings: Settings, model: str, store: TrafficStore | None = None, patience_s: float = math.inf
    ) -> None:
        from openai import AsyncOpenAI, Timeout

        self.model = model
        self._settings, self._pause_scale, self._patience_s = settings.model, settings.pause_scale, patience_s
        key = settings.openai_api_key.get_secret_value() if settings.openai_api_key else _NO_KEY
        timeout = Timeout(None, connect=_CONNECT_TIMEOUT_S)  # The limiter times the rest.
        self._client = AsyncOpenAI(api_key=key, base_url=settings.openai_base_url, timeout=timeout, max_retries=0)
        name = f"llm:{derive_id('endpoint', str(self._client.base_url), model, key).hex}"
        self._limiter = EndpointLimiter(name, settings.model, store, settings.pause_scale)
        self._output_limits = OutputLimits(settings.model.tokens_per_answer)
        self._dialect = Dialect()
        self._refusals: dict[_CallKind, tuple[frozenset[str], float]] = {}  # with their expiry
        self._largest_accepted = 0  # in tokens
        self._probing: asyncio.Task[None] | None = None

    @property
    def supports_schemas(self) -> bool:
        """False once the endpoint has refused a JSON schema."""
        return not any("response_format" in refused for refused, _ in self._refusals.values())

    async def complete(self, messages: Sequence[ChatMessage], schema: type[Value] | None) -> str:
        """Return the whole answer without reasoning. JSON that follows `schema` is requested, but not validated."""
        call = await self._begin_call(schema or "text")
        call.is_probe = messages is PROBE
        data_tokens = sum(len(each.content) for each in messages if each.role != "system") // _CHARACTERS_PER_TOKEN
        limit = self._output_limits.estimate(schema, data_tokens)
        while True:
            dialect = self._dialect.without(call.refused)
            request = dialect.build_request(messages, limit, schema)
            async with self._attempt(call, request) as (permit, output):
                output.add(await self._send(permit, request))
                self._learn_reasoning(output)
                self._output_limits.record(schema, data_tokens, output.tokens_written)
                if output.finish_reason == "length":
                    if higher := self._output_limits.increase(schema, limit, output.tokens_written):
                        limit = higher
                        continue
                    if schema:
                        raise LlmTooLarge(f"{self.model} reached its output limit (PARLEY_MODEL__TOKENS_PER_ANSWER)")
                if "tools" in request:
                    if output.tool_calls:
                        return ToolReply(text=output.answer, calls=tuple(output.tool_calls)).model_dump_json()
                    self._require_answer(output.answer, output)
                    self._dialect = self._dialect.without({"tools"})  # it ignores them
                    continue
                # Ollama returns the constrained output of some models in the reasoning field.
                answer = self._require_answer(output.answer or (output.reasoning if schema else ""), output)
                permit.is_noise = is_noise(answer, schema) if schema else None
                return answer

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncGenerator[str]:
        """Yield the answer's pieces without reasoning. A failure after the first piece is not retried."""
        call = await self._begin_call("stream")
        while True:
            dialect = self._dialect.without(call.refused)
            limit = self._output_limits.get_maximum(None)
            request = dialect.build_request(messages, limit, stream=True)
            async with self._attempt(call, request) as (permit, output):
                async with await self._send(permit, request | {"stream": True}) as chunks:
                    while chunk := await self._read_chunk(permit, chunks):
                        output.add(chunk)
                        answer = "" if dialect.unopened_reasoning else strip_reasoning(output.content, partial=True)
                        if answer != call.sent and answer.startswith(call.sent):
                            yield answer.removeprefix(call.sent)
                            call.sent = answer
                self._learn_reasoning(output)
                if output.finish_reason == "length" and limit < self._output_limits.get_maximum(None) and not call.sent:
                    continue
                if not self._require_answer(output.answer, output).startswith(call.sent):
                    raise LlmError(f"{self.model} sent its reasoning as the answer", retryable=True)
                if rest := output.answer.removeprefix(call.sent):
                    yield rest
                return

    async def read_state(self, meter: UsageMeter | None = None) -> LlmState:
        """Return the endpoint's state. If it fails and nobody has tried it lately, probe it in the background."""
        traffic = await self._limiter.read_traffic()
        is_due = self._limiter.now >= traffic.failed_at + _PROBE_INTERVAL_S * self._pause_scale
        is_idle = not traffic.processes and (self._probing is None or self._probing.done())
        if (traffic.is_down or traffic.is_refusing) and is_due and is_idle:
            self._probing = asyncio.create_task(self._probe(meter), context=Context())
        return traffic.summarise(self._limiter.now)

    async def close(self) -> None:
        """Leave the queue, and close the HTTP connections."""
        if self._probing:
            self._probing.cancel()
        await self._limiter.close()
        await self._client.close()

    async def _probe(self, meter: UsageMeter | None) -> None:
        with suppress(LlmError, SyncError):
            async with meter.count() if meter else nullcontext():
                await self.complete(PROBE, None)

    async def _begin_call(self, kind: _CallKind) -> _CallState:
        place, patience_s = await self._limiter.take_place(), self._patience_s
        if place.priority is Priority.INTERACTIVE:
            patience_s = min(patience_s, self._settings.timeout_s)
        self._refusals = {key: known for key, known in self._refusals.items() if known[1] > place.arrived_at}
        refused, _ = self._refusals.get(kind, (frozenset[str](), 0))
        return _CallState(kind, place, place.arrived_at + patience_s, refused)

    @asynccontextmanager
    async def _attempt(self, call: _CallState, request: dict[str, Any]) -> AsyncGenerator[tuple[Permit, "_Output"]]:
        """Wait for a request's turn. A failure of the block is suppressed if the call should try again."""
        output, failure = _Output(self.model, request), None
        tokens = output.prompt_tokens + request.get("max_tokens", request.get("max_completion_tokens", 0))
        async with self._limiter.admit(call.place, tokens, call.deadline) as permit:
            try:
                with translate_errors(self.model), output:
                    yield permit, output
            except LlmError as error:
                permit.error = failure = error
        if failure:
            await self._prepare_retry(call, request, permit, failure)
            return
        self._largest_accepted = max(self._largest_accepted, tokens)
        # The first success decides, so that no error takes away what the endpoint is known to accept.
        expires_at = self._limiter.now + _REFUSAL_MEMORY_S if call.refused else math.inf
        self._refusals.setdefault(call.kind, (call.refused, expires_at))

    async def _send(self, permit: Permit, request: dict[str, Any]) -> Any:
        """Return the completion or the stream, and note the rate limits that came with it."""
        from openai import APIStatusError

        try:
            async with self._limiter.limit_time(permit):
                response = await self._client.chat.completions.with_raw_response.create(model=self.model, **request)
        except APIStatusError as error:
            permit.reported = parse_limits(error.response.headers)
            raise
        permit.reported = parse_limits(response.headers)
        return response.parse()

    async def _read_chunk(self, permit: Permit, chunks: Any) -> Any | None:
        async with self._limiter.limit_time(permit):
            return await anext(chunks, None)

    async def _prepare_retry(self, call: _CallState, request: dict[str, Any], permit: Permit, error: LlmError) -> None:
        """Return once the call may queue again, or raise its final error."""
        if isinstance(error, LlmTooLarge):
            raise error
        has_time = self._limiter.now < call.deadline
        if isinstance(error, LlmThrottled) and has_time:
            call.place = call.place._replace(payer=None)
            await self._require_fit(call, permit)
            return
        status = error.context.get("status")
        log.warning("the model failed", extra={"model": self.model, "status": status})
        if status in _REFUSAL_STATUSES:
            suspects = guess_refused(request, read_error_text(error.__cause__), exact=not isinstance(error, LlmRefusal))
            if suspects and call.was_refused:
                call.refused |= suspects
                return
            if (suspects or isinstance(error, LlmRefusal)) and not call.was_refused:
                call.was_refused = True  # It may be a stray error, so the same request goes first.
                await self._back_off(0)
                return
        if call.sent or not (error.retryable and has_time) or call.failures >= self._settings.retries:
            raise LlmUnavailable(str(error), retryable=error.retryable, **error.context) from error
        await self._back_off(call.failures)
        call.failures += 1

    async def _back_off(self, retry: int) -> None:
        await asyncio.sleep(Backoff().compute_delay(retry, rng=random.Random()) * self._pause_scale)

    async def _require_fit(self, call: _CallState, permit: Permit) -> None:
        """Raise `LlmTooLarge` if a throttled request exceeds the whole token limit: it would block the queue for ever.

        If the provider reports no limit, that shows as minutes of refusals before and after a probe is answered.
        """
        tokens, now = permit.units["tokens"], self._limiter.now
        if call.is_probe or tokens <= self._largest_accepted:
            return
        limit, _ = permit.reported.get("tokens", (math.inf, 0))
        call.throttled_at = min(call.throttled_at, now)
        is_stuck = now - call.throttled_at > _MAX_THROTTLED_S
        if tokens > limit or (is_stuck and call.has_probed):
            raise LlmTooLarge(f"the request exceeds the tokens per minute of {self.model}")
        if is_stuck:
            await self.complete(PROBE, None)
            call.has_probed, call.throttled_at = True, math.inf

    def _learn_reasoning(self, output: "_Output") -> None:
        if has_unopened_reasoning(output.content):
            self._dialect = replace(self._dialect, unopened_reasoning=True)
        if output.shows_reasoning:
            self._output_limits.has_reasoning = True

    def _require_answer(self, answer: str, output: "_Output") -> str:
        if output.finish_reason == "content_filter":
            raise LlmRefusal(f"{self.model} refused to answer")
        if not answer:
            raise LlmError(f"{self.model} gave an empty answer", retryable=True)
        return answer


class _Output:
    """Collects the output of one request and charges for it as it arrives, so an abandoned stream is paid for.

    Tokens are estimated until the endpoint reports them. Some endpoints never do.
    """

    def __init__(self, model: str, request: dict[str, Any]) -> None:
        self.content = self.reasoning = self.finish_reason = ""
        self.tool_calls: list[ToolCall] = []
        self._model, self._charged = model, Cost()
        length = sum(len(message["content"]) for message in request["messages"])
        length += len(str(request.get("tools", ""))) + len(str(request.get("response_format", "")))
        self.prompt_tokens = length // _CHARACTERS_PER_TOKEN
        self._usage: dict[str, Any] = {}

    def __enter__(self) -> Self:
        return self

    def __exit__(self, _: object, failure: BaseException | None, __: object) -> None:
        if not self._charged.calls and not _is_free(failure):
            self._charge()
        if self._charged.calls:
            tokens = self._charged.model_dump(include={"tokens_read", "tokens_written"})
            log.info("the model was asked", extra={"model": self._model, **tokens})

    @property
    def answer(self) -> str:
        return strip_reasoning(self.content)

    @property
    def tokens_written(self) -> int:
        return self._charged.tokens_written

    @property
    def shows_reasoning(self) -> bool:
        counted = (self._usage.get("completion_tokens_details") or {}).get("reasoning_tokens")
        hidden = self.finish_reason == "length" and not (self.answer or self.tool_calls)
        return bool(self.reasoning or counted or hidden or self.answer != self.content.lstrip())

    def add(self, response: Any) -> None:
        """Add a completion or a chunk. Any part may be missing: Azure's filter results have no `delta`."""
        body = response.to_dict(warnings=False)
        self._usage = body.get("usage") or self._usage
        for choice in body.get("choices") or ():
            message = choice.get("message") or choice.get("delta") or {}
            content = message.get("content") or ""
            if isinstance(content, list):
                content = "".join(part["text"] for part in content if part["type"] == "text")
            self.content += content
            self.tool_calls += map(decode_call, message.get("tool_calls") or ())
            self.reasoning += message.get("reasoning_content") or message.get("reasoning") or ""
            self.finish_reason = choice.get("finish_reason") or self.finish_reason
        self._charge()

    def _charge(self) -> None:
        """Charge the change since the last call, which is negative if the estimate was too high."""
        output_length = (
            len(self.content) + len(self.reasoning) + sum(len(call.arguments_json) for call in self.tool_calls)
        )
        cost = Cost(
            calls=1,
            tokens_read=self._usage.get("prompt_tokens") or self.prompt_tokens,
            tokens_cached=(self._usage.get("prompt_tokens_details") or {}).get("cached_tokens") or 0,
            tokens_written=self._usage.get("completion_tokens") or output_length // _CHARACTERS_PER_TOKEN,
        )
        report_cost(Cost(**{name: count - getattr(self._charged, name) for name, count in cost}))
        self._charged = cost


def _is_free(failure: BaseException | None) -> bool:
    """Return whether the request was rejected or never reached a server."""
    import httpx2
    import openai

    return isinstance(failure, openai.APIStatusError) or bool(
        failure and isinstance(failure.__cause__, httpx2.ConnectError)
    )
