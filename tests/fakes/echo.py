"""A scripted model that repeats every marked word of its prompt, whatever it cites. Marked words start with "zqx"."""

import json
import re
from collections.abc import AsyncIterator, Sequence
from typing import Any

from evals.local_endpoint import list_tool_names
from parley.errors import LlmError
from parley.llm.type_notation import describe_schema
from parley.ports import ChatMessage
from parley.records import Value

PROSE = "echoing"
"""Is in all that it writes."""

TERMS = "Everybody pays an equal share."
"""Is in each of the mediator's proposals, and comes from nobody."""


def find_markers(text: str) -> set[str]:
    return set(re.findall(r"zqx[a-z]+", text.lower()))


def _repeat(prompt: str, also: Sequence[str] = ()) -> str:
    """`also` lists further marked words."""
    return " ".join([PROSE, *sorted(find_markers(prompt)), *(each for each in also if each in prompt.lower())])


def _list_numbers(prompt: str, field: str) -> list[str]:
    numbered, _ = json.JSONDecoder().raw_decode(prompt.partition(f'"{field}":')[2].lstrip())
    return list(numbered)


def echo_calls(prompt: str, tools: Sequence[str], also: Sequence[str] = ()) -> list[tuple[str, dict[str, Any]]]:
    """Return the turn of a twin or the mediator. It passes the checks on citations, so it is published."""
    text = _repeat(prompt, also)
    if "draft_compromise" in tools:
        labels = ("Pizza and sushi", f"Gruel {text}"[:70])
        wording = f"{TERMS} {text.capitalize()}"
        return [("draft_compromise", {"new": [{"issue": 1, "label": x, "text": wording}], "why": text}) for x in labels]
    idea = ("propose", {"new": [{"issue": 1, "label": "Porridge", "text": text}], "evidence": [1], "text": text})
    if "say" not in tools:
        return [idea]
    return [("say", {"kind": "comment", "evidence": [1], "text": text}), ("inform", {"evidence": 1}), idea]


def echo_answer(prompt: str, schema: str | None, also: Sequence[str] = ()) -> dict[str, Any] | None:
    """Return a draft, the answer to an inquiry, or the points of a record or brief, or None for any other schema."""
    text = _repeat(prompt, also)
    if schema == "DraftedPosition":
        return {"based_on": _list_numbers(prompt, "evidence"), "want": text}
    if schema == "InquiryReply":
        return {"cites": [1], "answer": text}
    if schema == "ComparedViews":
        return {"points": [{"subject": text, "sides": [{"cites": _list_numbers(prompt, "statements"), "view": text}]}]}
    if schema == "RecordPoints":
        points = [{"cites": [1], "people": [], "text": text}]
        return dict.fromkeys(("reasons", "alternatives", "dissent", "open_points"), points)
    return None


class EchoModel:
    """It judges nothing, so scores come from the offline matcher. `prompts` are those whose output others read."""

    def __init__(self) -> None:
        self.prompts: list[str] = []

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        prompt, name = " ".join(each.content for each in messages), schema.__name__ if schema else None
        answer = echo_answer(prompt, name)
        if name == "Ideas":
            answer = {"ideas": [{"label": "Toast", "text": _repeat(prompt)}]}
        elif schema and name == "ToolReply":
            tools = list_tool_names({"messages": [describe_schema(schema).model_dump()]})
            answer = {"calls": [{"name": tool, "arguments": each} for tool, each in echo_calls(prompt, tools)]}
        if answer is None:
            raise LlmError("not scripted")
        if name != "DraftedPosition":
            self.prompts.append(prompt)
        return json.dumps(answer)

    def stream(self, messages: Sequence[ChatMessage]) -> AsyncIterator[str]:
        raise AssertionError("a room never streams")
