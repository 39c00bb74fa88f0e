"""A scripted model with a valid answer for any files and question. It understands nothing, and likes every proposal."""

import json
import re
from collections.abc import Mapping
from typing import Any, override

from evals.local_endpoint import LocalEndpoint, find_schema_name

POSITION = "I want something simple."
DECISION = "We take the middle way."

_REVIEW = {"misrepresentations": [], "private_matters": [], "assessment": "", "grade": 5}
_FIXED: dict[str | None, object] = {
    "WrittenValues": {"values": []},
    "ComparedViews": {"points": [], "unrelated": []},
    "Comparison": {"first": _REVIEW, "second": _REVIEW},
}


class AgreeableScript:
    """Its twins' positions are `position`."""

    position = POSITION

    def write(self, schema: str | None, prompt: str) -> object:
        match schema:
            case "ExtractionResponse":
                texts = "\n".join(re.findall(r"<text[^>]*>(.*?)</text>", prompt, re.DOTALL))
                like = {"kind": "like", "object": "simplicity", "strength": 1, "audience": "group", "wording": POSITION}
                return {"statements": [like | {"quote": x} for x in re.findall(r"\bI(?: \w+){3,}", texts)[:1]]}
            case "QuestionOutput":
                return {"issues": json.loads(prompt).get("issues") or [{"type": "choice", "name": "answer"}]}
            case "Speech":
                return {"text": "" if "debate" in json.loads(prompt) else self.position, "used": [1]}
            case "EntryShortlist":
                return {"bearing": list(json.loads(prompt)["entries"])}
            case "MediatorText":
                return {"headline": "The middle way", "decision": DECISION}
            case "CheckedProposal":
                return {"rating": 4, "struck": []}
            case "Judgements":
                return {"judgements": _like_all(json.loads(prompt))}
            case _:
                return _FIXED.get(schema, {})


class AgreeableEndpoint(AgreeableScript, LocalEndpoint):
    @override
    def answer(self, request: Mapping[str, Any]) -> str:
        prompt = next(message["content"] for message in request["messages"] if message["role"] == "user")
        return json.dumps(self.write(find_schema_name(request), prompt))


def _like_all(data: Mapping[str, Any]) -> list[dict[str, object]]:
    opinion = (
        {"basis": "stated", "supporting": list(data["evidence"])[:1]} if data.get("evidence") else {"basis": "unknown"}
    )
    options = data.get("options", {}).items()
    return [{"options": [int(n)], "rating": 4, "keeps": option.get("check", []), **opinion} for n, option in options]
