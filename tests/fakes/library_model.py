"""A scripted LLM for the library, in the test's own process. It understands nothing: it matches phrases."""

import json
import re
from collections.abc import AsyncGenerator, Sequence
from typing import Any

from parley.errors import LlmRefusal, LlmUnavailable
from parley.ports import ChatMessage
from parley.records import Value
from tests.fakes.agreeable import AgreeableScript


def write_scripted_answer(schema: str | None, prompt: str) -> object:
    """Extract likes, fears and allergies. In a chat, say the next entry at each turn. Otherwise be agreeable."""
    if schema == "ExtractionResponse":
        return {"statements": _extract(join_texts(prompt))}
    if schema == "Speech" and "conversation" in (data := json.loads(prompt)):
        number = 1 + sum("is_yours" in line for line in data["conversation"])
        entry = data["entries"].get(str(number))
        return {"text": f"[scripted] {entry}", "used": [number]} if entry else {"text": ""}
    return AgreeableScript().write(schema, prompt)


def join_texts(prompt: str) -> str:
    """Return what a prompt asks to extract from, without the context around it."""
    return "\n".join(re.findall(r"<text[^>]*>(.*?)</text>", prompt, re.DOTALL))


def _extract(text: str) -> list[dict[str, Any]]:
    statements: list[dict[str, Any]] = []
    for found in re.finditer(r"I (love|like|dislike|am afraid of|am allergic to) ([\w ]+)[^.]*\.", text):
        verb, thing = found.groups()
        if verb == "am allergic to":
            claim = {"kind": "allergy", "object": thing, "audience": "mediator"}
        elif verb == "am afraid of":
            claim = {"kind": "dislike", "object": thing, "strength": 1, "audience": "self"}
        else:
            claim = {"kind": verb.replace("love", "like"), "object": thing, "strength": 1, "audience": "group"}
        statements.append(claim | {"quote": found[0], "wording": f"I {verb} {thing}."})
    return statements


class PhraseModel:
    """Keeps its `requests` as pairs of schema and prompt, and refuses each that has the `refused` words."""

    def __init__(self) -> None:
        self.requests: list[tuple[str | None, str]] = []
        self.refused: str | None = None
        self.unavailable_for: set[str] = set()  # schemas

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        name = schema.__name__ if schema else None
        prompt = "\n".join(message.content for message in messages if message.role == "user")
        self.requests.append((name, prompt))
        if name in self.unavailable_for:
            raise LlmUnavailable("The LLM is down.")
        if self.refused and self.refused in prompt:
            raise LlmRefusal("Filtered.")
        return json.dumps(write_scripted_answer(name, prompt)) if name else "Noted. [chat]"

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncGenerator[str]:
        yield await self.complete(messages)

    def list_prompts(self, schema: str) -> list[str]:
        return [prompt for name, prompt in self.requests if name == schema]
