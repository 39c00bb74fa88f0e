"""Differences between OpenAI-compatible providers, learned from their responses instead of configured by name."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Any, Self

from parley.llm.structured import build_response_format
from parley.llm.type_notation import describe_schema
from parley.ports import ChatMessage
from parley.records import Value

# Parameters that a request can do without, and the terms by which an error message refers to each.
_OPTIONAL_PARAMETERS = {
    "stream_options": ("stream_options", "include_usage"),
    "temperature": ("temperature",),
    "response_format": ("response_format", "schema", "grammar"),
    "max_tokens": ("max_tokens", "max_completion_tokens"),
    "max_completion_tokens": ("max_tokens", "max_completion_tokens"),
    "tools": ("tool", "function", "schema"),
}
_SYSTEM_ROLE_TERMS = ("system role", "system message", "'system'", "developer instruction", "must alternate")


@dataclass(frozen=True)
class Dialect:
    """What is known about one endpoint.

    Attributes:
        refused: Optional parameters that it does not accept, and "system" if it accepts no system message.
        unopened_reasoning: Its model's reasoning has no opening tag, so an answer cannot be streamed as it arrives.
    """

    refused: frozenset[str] = frozenset()
    unopened_reasoning: bool = False

    def build_request(
        self,
        messages: Sequence[ChatMessage],
        max_tokens: int,
        schema: type[Value] | None = None,
        *,
        stream: bool = False,
    ) -> dict[str, Any]:
        """Build the parameters of a chat completion, except `model` and `stream`.

        Args:
            max_tokens: The limit on the output, with any reasoning.
            schema: The model that the answer must match, or a `ToolReply` that lists the tools to offer. None for free
                text.
            stream: The response will be streamed, so ask for token usage in the stream.
        """
        limit = "max_completion_tokens" if "max_tokens" in self.refused else "max_tokens"
        request: dict[str, Any] = {limit: max_tokens}
        if schema is not None:
            messages = [describe_schema(schema), *messages]  # Providers cache a prefix that does not change.
            request |= {"response_format": build_response_format(schema), "temperature": 0}
        if stream:
            request["stream_options"] = {"include_usage": True}
        request["messages"] = self._normalise_roles(messages)
        return {name: value for name, value in request.items() if name not in self.refused}

    def without(self, parts: Iterable[str]) -> Self:
        """Return a dialect whose requests also leave out these parts."""
        return replace(self, refused=self.refused.union(parts))

    def _normalise_roles(self, messages: Sequence[ChatMessage]) -> list[dict[str, Any]]:
        """Give strict chat templates what they need: one system message, then user and assistant in turn."""
        turns = [each for each in messages if each.role != "system"]
        if turns and turns[0].role == "assistant":
            turns.insert(0, ChatMessage(role="user", content="(Earlier messages are omitted.)"))
        system_role = "user" if "system" in self.refused else "system"
        instructions = [
            ChatMessage(role=system_role, content=each.content) for each in messages if each.role == "system"
        ]
        merged: list[dict[str, Any]] = []
        for message in (*instructions, *turns):
            if merged and merged[-1]["role"] == message.role:
                merged[-1]["content"] += f"\n\n{message.content}"
            else:
                merged.append({"role": message.role, "content": message.content})
        return merged


def guess_refused(request: dict[str, Any], refusal: str, *, exact: bool) -> set[str]:
    """Return the part of a request that an error message names, or else all of the request's extras.

    With `exact`, only a part's own name counts, because the error may not be about the request at all.
    """
    refusal = refusal.lower()
    for name, terms in _OPTIONAL_PARAMETERS.items():
        if name in request and any(term in refusal for term in ((name,) if exact else terms)):
            return {name}
    if request["messages"][0]["role"] == "system" and any(term in refusal for term in _SYSTEM_ROLE_TERMS):
        return {"system"}
    return set() if exact else request.keys() & {"stream_options", "temperature", "response_format"}
