"""The benchmark's story, and the scripted LLM that plays its twins."""

import json
from collections.abc import Mapping, Sequence
from typing import Any, override

from evals.reliability.script import rate_words
from parley.records import Value
from parley.testing.endpoint import LocalEndpoint, find_schema_name

_NOTHING_FOUND: dict[str | None, object] = {
    "Consolidation": {"ends": [], "repeats": [], "categories": []},
    "ComparedViews": {"points": []},
    "WrittenSearches": {"searches": []},
    "WrittenValues": {"values": []},
}


class ScriptedView(Value):
    """A sentence of a member, and what their twin does with it."""

    kind: str
    object: str
    quote: str
    against: str = ""
    is_answer: bool = False


class PlanningStory(Value):
    """A team, and the versions of a proposal. `website.yaml` explains the fields."""

    goal: str
    description: str
    question: str
    people: Mapping[str, tuple[ScriptedView, ...]]
    title: str
    lines: tuple[str, ...]
    facts: Mapping[str, Any]
    versions: tuple[tuple[str, ...], ...]

    def list_texts(self) -> list[str]:
        """Return each version in full, as a list in Markdown."""
        return ["\n".join(f"- {line}" for line in (*version, *self.lines)) for version in self.versions]


class PlanningEndpoint(LocalEndpoint):
    """Answers the requests of a story's twins, and rejects any other."""

    def __init__(self, story: PlanningStory) -> None:
        super().__init__()
        self._facts = dict(story.facts)
        self._views = [view for views in story.people.values() for view in views]

    @override
    def answer(self, request: Mapping[str, Any]) -> str | None:
        """Return the scripted JSON for a request."""
        answer = self._write(find_schema_name(request), request["messages"][-1]["content"])
        return None if answer is None else json.dumps(answer)

    def _write(self, schema: str | None, prompt: str) -> object:
        """Return an answer of the type `schema`, or None if the story has none."""
        match schema:
            case "ExtractionResponse":
                return {"statements": [_extract(view) for view in self._views if view.quote in prompt]}
            case "ReadProposal":
                return self._facts
            case "EntryShortlist":
                return {"bearing": list(json.loads(prompt)["entries"])}
            case "InquiryReply":
                cited = _find(json.loads(prompt)["statements"], [view for view in self._views if view.is_answer])
                return {"cites": list(cited), "basis": "said", "answer": " ".join(cited.values())}
            case "Judgements":
                data = json.loads(prompt)
                [(number, proposal)] = data["options"].items()
                opposed = [view for view in self._views if view.against and view.against in str(proposal["lines"])]
                cited = _find(data["evidence"], opposed)
                verdict = {"against": list(cited), "keeps": proposal.get("check", []), "rating": 1 if cited else 4}
                return {"judgements": [{"options": [number], **verdict}]}
            case "Speech":
                cited = _find(json.loads(prompt)["entries"], [view for view in self._views if view.against])
                text = " ".join([*cited.values(), "Without that point, I could agree to the plan."])
                return {"used": list(cited), "text": text}
            case "Chances":
                return rate_words(json.loads(prompt))
            case _:
                return _NOTHING_FOUND.get(schema)


def _extract(view: ScriptedView) -> dict[str, str]:
    return {"kind": view.kind, "object": view.object, "quote": view.quote, "wording": view.quote, "audience": "group"}


def _find(numbered: Mapping[str, object], views: Sequence[ScriptedView]) -> dict[int, str]:
    """Return the quotes of those views that a prompt lists, by their numbers in it."""
    found = {}
    for number, line in numbered.items():
        for view in views:
            if view.quote in str(line) or view.object in str(line):  # A check lists no wordings.
                found[int(number)] = view.quote
    return found
