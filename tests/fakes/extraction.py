"""Scripted answers to extraction requests. A model wrote them as fixtures, so they measure no real extraction."""

import json
from collections.abc import AsyncIterator, Iterable, Sequence
from typing import Any

from parley.ports import ChatMessage
from parley.records import Value

type ScriptedClaim = dict[str, Any]


def claim(kind: str, quote: str, object: str | None = None, **fields: object) -> ScriptedClaim:
    if "n" in fields and "more" not in fields:
        fields["more"] = {"n": fields.pop("n")}
    return {"quote": quote, "kind": kind} | ({} if object is None else {"object": object}) | fields


def answer_extraction(prompt: str, claims: Iterable[ScriptedClaim]) -> dict[str, Any]:
    """Answer with the claims whose quote is in one of the prompt's texts."""
    texts = [part.partition("</text>")[0] for part in prompt.split('<text n="')[1:]]
    return {"statements": [claim for claim in claims if any(claim["quote"] in text for text in texts)]}


class ScriptedExtraction:
    """A `ChatModel` that gives one answer, or raises one error, per request. After the last it finds nothing."""

    def __init__(self, *answers: Sequence[object] | dict[str, object] | Exception) -> None:
        self._answers = iter(answers)
        self.prompts: list[str] = []

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        assert schema is not None
        if schema.__name__ == "Consolidation":
            return "{}"

        self.prompts.append(messages[-1].content)
        if isinstance(answer := next(self._answers, ()), Exception):
            raise answer
        return json.dumps(answer if isinstance(answer, dict) else {"statements": answer})

    def stream(self, messages: Sequence[ChatMessage]) -> AsyncIterator[str]:
        raise AssertionError("extraction never streams")


class CarefulExtraction(ScriptedExtraction):
    """Lists those of its claims whose quote a request shows, so the order of the requests does not matter."""

    def __init__(self, *claims: ScriptedClaim) -> None:
        super().__init__()
        self._answers = iter(lambda: answer_extraction(self.prompts[-1], claims)["statements"], None)
