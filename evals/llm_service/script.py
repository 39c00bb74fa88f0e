"""Right answers about the benchmark's world."""

import json
import re
from collections.abc import Callable, Mapping
from itertools import chain
from typing import Any

from evals.llm_service.world import ANSWER, ANSWER_TOPIC, CITIES, DISHES, NOTES, QUESTION
from evals.local_endpoint import ToolCall, find_schema_name

type _Json = dict[str, Any]


def answer_request(request: Mapping[str, Any]) -> tuple[str, str | list[ToolCall]]:
    """Return a request's job and its answer. Raises LookupError or ValueError for an unknown prompt."""
    messages = request["messages"]
    prompt, last = "\n".join(each["content"] or "" for each in messages), messages[-1]["content"]
    if last.startswith("That does not fit"):
        raise ValueError("the script's previous answer was invalid")
    if last == "Reply with the word OK.":
        return "probe", "OK"
    if request.get("stream") and last.endswith(QUESTION):
        return "answer", _answer_question(prompt)

    job, write = _WRITERS[find_schema_name(request) or "text"]
    answer = write(last)
    if "files_conflict" in messages[0]["content"]:
        answer["files_conflict"] = False
    return job, json.dumps(answer, separators=(",", ":"))


def _answer_question(prompt: str) -> str:
    evidence = [json.loads(line) for line in prompt.splitlines() if line.startswith('{"id"')]
    cited = [each["id"] for each in evidence if ANSWER_TOPIC in str(each)]
    return f"{ANSWER} [{cited[0]}]." + (" [no statement]" if "[no statement]" in prompt else "")


def _extract_statements(prompt: str) -> _Json:
    texts = "\n".join(re.findall(r"<text .*?</text>", prompt, re.DOTALL))
    found = [note for note in chain(*NOTES) if note.quote in texts]
    if not found and QUESTION not in texts:
        raise LookupError("the text is none of the notes")
    statements = []
    for note in found:
        strength = {} if note.kind == "allergy" else {"strength": 0.9}
        heard = {"audience": "mediator" if note.kind == "allergy" else "group", "wording": note.quote}
        statements.append({"quote": note.quote, "kind": note.kind, "object": note.object, **strength, **heard})
    return {"statements": statements}


def _find_entities(prompt: str) -> _Json:
    texts = []
    for each in json.loads(prompt):
        names = [{"text": city, "type": "GPE"} for city in CITIES if city in each["text"]]
        texts.append({"number": each["number"], "names": names})
    return {"texts": texts}


def _write_values(prompt: str) -> _Json:
    text = "I would rather spend my free time on what I really enjoy than go along with something just to be polite."
    return {"values": [{"text": text, "cites": [each["n"] for each in json.loads(prompt)["evidence"]]}]}


def _parse_question(prompt: str) -> _Json:
    [issue] = json.loads(prompt)["issues"]
    options = [{"label": each["label"], "categories": ["food"]} for each in issue["options"]]
    return {
        "intent": "decision",
        "issues": [issue | {"options": options}],
        "title": "Dinner",
        "rules": {},
        **dict.fromkeys(("budget", "timezone")),
        **dict.fromkeys(("max_hours", "optional", "unused"), ()),
    }


def _find_likes(data: _Json, option: _Json) -> dict[int, float]:
    """Return the strength of each entry about the dish, by its number."""
    likes = {}
    for number, source in data["evidence"].items():
        if option["text"].lower() in source.get("entry", "").lower():
            likes[int(number)] = float(source["strength"])
    return likes


def _is_broken(constraint: _Json, option: _Json) -> bool:
    allergen = DISHES[option["text"]]
    return allergen is not None and allergen in constraint["constraint"]


def _judge_options(prompt: str) -> _Json:
    data = json.loads(prompt)
    judgements = []
    for number, option in data.get("options", {}).items():
        judgement: _Json = {"options": [int(number)]}
        if likes := _find_likes(data, option):
            reason = f"You have said yourself that you like {option['text'].lower()}."
            rating = 2.5 * (1 + max(likes.values()))
            judgement |= {"reason": reason, "supporting": list(likes), "basis": "stated", "rating": rating}
        else:
            reason = "You have not mentioned this dish, so this is a guess."
            judgement |= {"reason": reason, "basis": "unknown", "rating": 2.5}
        for constraint in option.get("check", ()):
            is_broken = _is_broken(data["evidence"][str(constraint)], option)
            judgement.setdefault("breaks" if is_broken else "keeps", []).append(constraint)
            if is_broken:
                judgement["reason"] = f"It is made with {DISHES[option['text']]}, to which you are allergic."
        judgements.append(judgement)
    return {"judgements": judgements}


def _speak(prompt: str) -> _Json:
    """A position repeats the entries about dishes, and nobody replies."""
    data = json.loads(prompt)
    used = {int(n): text for n, text in data["entries"].items() if any(x.lower() in text.lower() for x in DISHES)}
    return {"text": ""} if "debate" in data else {"text": " ".join(used.values()), "used": list(used)}


def _explain_leader(prompt: str) -> _Json:
    leads = json.loads(prompt).get("leads", ["There is no agreement."])
    return {"decision": leads, "reasons": ["Everybody likes this dish, and none that they prefer is possible."]}


def _check_text(prompt: str) -> _Json:
    return _judge_options(prompt) | {"struck": []}


_WRITERS: dict[str, tuple[str, Callable[[str], _Json]]] = {
    "ExtractionResponse": ("extract", _extract_statements),
    "EntityResponse": ("entities", _find_entities),
    "WrittenValues": ("values", _write_values),
    "QuestionOutput": ("parse", _parse_question),
    "Judgements": ("match", _judge_options),
    "Speech": ("debate", _speak),
    "MediatorText": ("mediate", _explain_leader),
    "CheckedText": ("check", _check_text),
}
"""The job and the writer of an answer, by the name of its schema."""
