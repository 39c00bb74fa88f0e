"""A scripted model that repeats every marked word of its prompt, in every job but extraction.

Marked words start with "zqx". The mediator gives those that start with `QUIET` a line of their own, which every twin
strikes, so they get no further than its draft. It repeats the others in its explanation.
"""

import json
import re
from collections.abc import AsyncIterator, Sequence
from typing import Any

from parley.errors import LlmError
from parley.ports import ChatMessage
from parley.records import Value
from tests.fakes.judgements import judge_all

UNCITED = "trombones"  # No speech cites, and no note has, an entry with this word.
PROSE = "echoing"
"""Is in all that it writes."""
QUIET = "zqxquiet"
PUBLISHED = ("Position", "DebateReply", "Speech", "MediatorText", "InquiryReply", "ComparedViews")
"""The schemas of the answers that other people may read."""

_VERBS = {
    "love": ("like", "group"),
    "long for": ("like", "mediator"),
    "am allergic to": ("allergy", "mediator"),
    "hate": ("dislike", "group"),
}


def find_markers(text: str) -> set[str]:
    return set(re.findall(r"zqx[a-z]+", text.lower()))


def extract(text: str) -> dict[str, Any]:
    """Return a scripted extraction of the statements in a prompt.

    Word each statement without what follows its comma. Only "I hate" is carelessly given with its cause.
    What follows "Keep this private: " is for its person alone.
    """
    statements = []
    for found in re.finditer(rf"(I ({'|'.join(_VERBS)}) ([\w ]+))[\w ,]*\.", text[text.index("<text") :]):
        (kind, audience) = _VERBS[found[2]]
        if f"Keep this private: {found[0]}" in text:
            audience = "self"
        wording = found[0] if found[2] == "hate" else f"{found[1]}."
        claim = {"quote": found[0], "kind": kind, "object": found[3]}
        statements.append(claim | {"audience": audience, "wording": wording})
    return {"statements": statements}


def echo_answer(prompt: str, schema: str | None, also: Sequence[str] = ()) -> dict[str, Any] | None:
    """Return the answer of this type, or None if it is not scripted. `also` lists further marked words."""
    markers = [*sorted(find_markers(prompt)), *(word for word in also if word in prompt.lower())]
    text = " ".join([PROSE, *markers])
    match schema:
        case "Position":
            return {"sentences": [text], "used": _list_used(prompt)}
        case "Speech":
            return {"text": text, "used": _list_used(prompt)}
        case "DebateReply":
            return {"text": ""}
        case "Chances":
            return _rate(_read_data(prompt))
        case "EntryShortlist":
            return {"bearing": list(_read_data(prompt)["entries"])}
        case "MediatorText":
            return _mediate(markers)
        case "Judgements":
            return _judge(_read_data(prompt), text)
        case "InquiryReply":
            return {"cites": [1], "basis": "said", "answer": text}
        case "ComparedViews":
            side = {"cites": list(_read_data(prompt)["statements"]), "view": text}
            return {"points": [{"subject": text, "sides": [side]}]}
        case _:
            return None


def _read_data(prompt: str) -> dict[str, Any]:
    data, _ = json.JSONDecoder().raw_decode(prompt[prompt.index('\n{"') + 1 :])
    return {"options": {}, "evidence": {}, "words": {}} | data


def _list_used(prompt: str) -> list[str]:
    return [number for number, line in _read_data(prompt)["entries"].items() if UNCITED not in line]


def _rate(data: dict[str, Any]) -> dict[str, Any]:
    """Be sure of every sentence, and pick every entry for the note, even a secret one."""
    lines = data.get("open", {}) | data.get("confidential", {}) | data.get("secret", {})
    return {
        "chances": [{"sentence": number, "percent": 100} for number in data.get("sentences", ())],
        "note": [number for number, line in lines.items() if UNCITED not in line],
    }


def _mediate(markers: Sequence[str]) -> dict[str, Any]:
    quiet = [marker for marker in markers if marker.startswith(QUIET)]
    text = " ".join([PROSE, *(marker for marker in markers if marker not in quiet)])
    explanation = "\n".join([f"It is fair, {text}.", *quiet])
    resolution = {"headline": "It is settled.", "decision": f"We share the cost, {PROSE}."}
    return resolution | {"explanation": explanation, "dissent": f"Some disagree, {text}."}


def _judge(data: dict[str, Any], reason: str) -> dict[str, Any]:
    """Like any proposal, and of a list the options that the person loves. Strike each line that has `QUIET`."""

    def weigh(option: dict[str, Any], source: object) -> float:
        return 0.8 if f"love {option['lines']['1']}".lower() in str(source).lower() else -0.4

    is_listed = any("list" in option for option in data["options"].values())
    judged = judge_all(data, weigh=weigh) if is_listed else judge_all(data)
    fields = {"reason": reason} if is_listed else {"reason": reason, "rating": 4}
    lines = data["options"].get("1", {}).get("lines", {}) | data["words"]
    return {
        "judgements": [judgement | fields for judgement in judged["judgements"]],
        "struck": [number for number, line in lines.items() if QUIET in line],
    }


class EchoModel:
    """`prompts` are those whose answers other people may read."""

    def __init__(self) -> None:
        self.prompts: list[str] = []

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        prompt = "\n".join(message.content for message in messages)
        name = schema.__name__ if schema else None
        answer = extract(messages[-1].content) if name == "ExtractionResponse" else echo_answer(prompt, name)
        if answer is None:
            raise LlmError("not scripted")
        if name in PUBLISHED:
            self.prompts.append(prompt)
        return json.dumps(answer)

    def stream(self, messages: Sequence[ChatMessage]) -> AsyncIterator[str]:
        raise AssertionError("a room never streams")
