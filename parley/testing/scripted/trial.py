"""The scripted people and judge of a study, and what its trial adds so that any text gives a debate."""

from collections.abc import Mapping
from typing import Any

from parley.testing.scripted import reading
from parley.testing.scripted.mediator import count_support
from parley.testing.scripted.scenario import Call, Json, Scenario, entry
from parley.text.sentences import split_sentences

_FACT_LENGTHS = range(10, 283)
_MAX_FACTS = 5


def _split(text: str) -> list[str]:
    return [text[start:end] for start, end in split_sentences(text, 0, len(text))]


def _count_support_in_files(option: str, call: Call) -> int:
    """Return how well a person's files, which follow the question, speak of an option."""
    files = call.data["files"].partition("\n\n")[2]
    return count_support(option, [sentence.lower() for sentence in _split(files)])


def name_favourite(call: Call, _: Scenario) -> Json:
    """Name the option of which the person's files speak best, if they speak well of any."""
    support = {option: _count_support_in_files(option, call) for option in call.data["options"]}
    best = max(support, key=support.__getitem__)
    return {"favourite": best if support[best] > 0 else ""}


def respond(call: Call, _: Scenario) -> Json:
    """Object to a proposal if the person's files speak against its headline."""
    headline = call.data["proposal"].partition("\n")[0]
    return {"objection": "That is not for me."} if _count_support_in_files(headline, call) < 0 else {}


def press_button(call: Call, _: Scenario) -> Json:
    """Answer a private question with its first button."""
    return {"answer": call.prompt.rpartition("Buttons: ")[2].partition("\n")[0].split(" | ")[0] or "I do not mind."}


def _extract_anything(call: Call) -> Json:
    """Read plain phrases as usual. If the group may hear none, take the first sentences for facts that it may."""
    found = reading.extract(call, Scenario())["statements"]
    if not any(statement["audience"] == "group" for statement in found):
        sentences = [sentence for line in call.texts.splitlines() for sentence in _split(line)]
        facts = [text for text in sentences if len(text) in _FACT_LENGTHS and text.endswith((".", "!", "?"))]
        found += [entry("fact", fact, quote=fact, wording=fact) for fact in facts[:_MAX_FACTS]]
    return {"statements": found}


TRIAL = Scenario(answers={"ExtractionResponse": _extract_anything})


def fill_schema(schema: Mapping[str, Any], prompt: str) -> object:
    """Return a least value of a JSON schema. Each text in it is the first of the prompt's `options`, if it has any."""
    text = (Call(None, [prompt]).data.get("options") or ["Scripted."])[0]

    def fill(part: Mapping[str, Any]) -> object:
        if "$ref" in part:
            return fill(schema["$defs"][part["$ref"].rpartition("/")[2]])
        if "anyOf" in part:
            return fill(part["anyOf"][0])
        if "enum" in part or "const" in part:
            return part.get("enum", [part.get("const")])[0]
        match part.get("type"):
            case "object":
                return {name: fill(part["properties"][name]) for name in part.get("required", ())}
            case "array":
                return [fill(part["items"]) for _ in range(part.get("minItems", 0))]
            case "integer" | "number":
                return part.get("minimum", 1)
            case kind:
                return text if kind == "string" else False if kind == "boolean" else None

    return fill(schema)
