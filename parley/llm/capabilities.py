"""Probe an LLM endpoint for JSON schemas, streaming and context length."""

from collections.abc import AsyncIterator, Sequence
from contextlib import aclosing, suppress
from functools import partial

from parley.errors import LlmError, LlmTooLarge
from parley.llm.openai_endpoint import OpenAIEndpoint
from parley.llm.provider_errors import CONTEXT_ADVICE
from parley.llm.structured import validate_output
from parley.ports import ChatMessage
from parley.records import Value

PROMPT_OVERHEAD_TOKENS = 1_000
"""The approximate size of the instructions and recent turns in a chat prompt."""
_PROBE_WORD = "marzipan"


class ProbeAnswer(Value):
    """The requested word."""

    word: str


async def probe_capabilities(endpoint: OpenAIEndpoint, evidence_tokens: int) -> AsyncIterator[tuple[bool, str, str]]:
    """Send one test request each for schemas, streaming and a prompt with `evidence_tokens` of evidence.

    Yields:
        Whether the request succeeded, the probe's name and its result. A limitation that only lowers quality counts as
        a success, with a result that starts with "weak".
    """
    context = partial(_probe_context, tokens=evidence_tokens + PROMPT_OVERHEAD_TOKENS)
    for name, probe in (("schemas", _probe_schemas), ("streaming", _probe_streaming), ("context length", context)):
        try:
            yield True, f"model, {name}", await probe(endpoint)
        except LlmError as failure:
            yield False, f"model, {name}", str(failure)


def _build_prompt(question: str) -> Sequence[ChatMessage]:
    return [ChatMessage(role="user", content=question)]


async def _probe_schemas(endpoint: OpenAIEndpoint) -> str:
    answer = await endpoint.complete(
        _build_prompt(f"Give the word {_PROBE_WORD} as JSON, in the field `word`."), ProbeAnswer
    )
    try:
        validate_output(answer, ProbeAnswer)
    except ValueError:
        return "weak: its JSON does not fit; jobs will often fall back to offline mode"
    return "ok" if endpoint.supports_schemas else "weak: refused, so the schema is only in the prompt"


async def _probe_streaming(endpoint: OpenAIEndpoint) -> str:
    async with aclosing(endpoint.stream(_build_prompt("Count from one to ten in words."))) as pieces:
        received = [piece async for piece in pieces]
    return "ok" if len(received) > 1 else "weak: answers come in one piece, after a wait"


async def _probe_context(endpoint: OpenAIEndpoint, tokens: int) -> str:
    filler = "The tent is green. " * (tokens // 5)
    prompt = _build_prompt(f"The word is {_PROBE_WORD}. {filler}Which word did I name first?")
    with suppress(LlmTooLarge):
        if _PROBE_WORD in (await endpoint.complete(prompt, None)).lower():
            return f"ok, {tokens:,} tokens"
    return f"weak: it refused {tokens:,} tokens or lost their start. Imports and chats need {CONTEXT_ADVICE}"
