"""How the scripted LLM reads people's sentences and a room's question."""

import re
from datetime import datetime
from zoneinfo import ZoneInfo

from negotiation.questions.interface import ParseRequest
from offline.questions.parser import parse_question as parse_offline
from offline.text.labels import categorise_terms, read_label
from parley.options import Option, OptionList
from parley.rooms.requests import ListRequest
from parley.schedule import WEEKDAY_CODES
from parley.testing.scripted.scenario import Call, Json, Scenario, entry
from parley.text.words import fold_text, split_words

_PHRASES: dict[str, Json] = {
    "love": entry("like", strength=1),
    "like": entry("like"),
    "hate": entry("dislike", strength=1),
    "dislike": entry("dislike", strength=1),
    "don't like": entry("dislike"),
    "can't stand": entry("dislike", strength=1),
    "am afraid of": entry("dislike", audience="self", strength=1),
    "secretly love": entry("like", audience="mediator", strength=1),
    "secretly hate": entry("dislike", audience="mediator", strength=1),
    "am allergic to": entry("allergy", audience="mediator"),
    "cannot do": entry("constraint"),
    "am good at": entry("skill"),
}
"""What follows "I" in the sentences that it reads without a scenario."""
_SENTENCE = re.compile(rf"\bI ({'|'.join(_PHRASES)}) (\w[\w ]*)")
_DIET = re.compile(r"\bI am (?:a )?(vegetarian|vegan)")
_AREAS = {"activity": "leisure", "food": "food"}


def extract(call: Call, scenario: Scenario) -> Json:
    """Find the scenario's sentences, and plain phrases in the rest of the text."""
    text = call.texts
    found: list[tuple[str, Json]] = []
    for sentence, entries in scenario.sentences.items():
        if sentence in text:
            text = text.replace(sentence, "\n")
            found += [(sentence, each) for each in (entries if isinstance(entries, list) else [entries])]

    for phrase in _SENTENCE.finditer(text):
        worded = {"object": phrase[2], "wording": f"{phrase[0]}."}
        kinds = categorise_terms(read_label(phrase[2]).terms)
        areas = [area for kind, area in _AREAS.items() if kind in kinds]
        if areas and _PHRASES[phrase[1]]["kind"] in ("like", "dislike"):
            worded["area"] = areas[-1]
        found.append((phrase[0], _PHRASES[phrase[1]] | worded))
    found += [(diet[0], entry("diet", diet[1], wording=f"{diet[0]}.")) for diet in _DIET.finditer(text)]
    return {"statements": [{"quote": quote, "wording": quote} | fields for quote, fields in found]}


def parse_question(call: Call, scenario: Scenario) -> Json:
    """Give the scenario's lists, or else what the offline parser finds."""
    if scenario.lists:
        return {"lists": scenario.lists}

    data = call.data
    zone = ZoneInfo(data["timezone"])
    given = [
        ListRequest(**listed | {"options": ["\n".join(option.values()) for option in listed["options"]]})
        for listed in data.get("lists", ())
    ]
    request = ParseRequest(
        question=data.get("question", ""),
        lists=tuple(given),
        participants={f"p{number}": name for number, name in enumerate(data.get("members", ()))},
        asked_at=datetime.fromisoformat(data["today"].split()[1]).replace(tzinfo=zone),
        timezone=zone.key,
    )
    parsed = parse_offline(request)
    return {
        "lists": [_write_list(listed, request) for listed in parsed.lists if listed.options or listed.kind != "tasks"],
        **parsed.model_dump(mode="json", include={"title", "period", "topics", "rules"}),
    }


def _write_list(listed: OptionList, request: ParseRequest) -> Json:
    """Write a list as the model does. It leaves the slots of an open time to code, and gives only their length."""
    written = listed.model_dump(include={"name", "kind", "picks", "takes_ideas"})
    texts = " ".join([request.question, *(option.text for given in request.lists for option in given.list_options())])
    is_listed = all(word in fold_text(texts) for option in listed.options for word in split_words(option.label))
    if is_listed or listed.kind != "times":
        return written | {"options": [_write_option(option, request) for option in listed.options]}

    meetings = [option.facts.meetings[0] for option in listed.options]
    length = meetings[0].end - meetings[0].start
    open_time: Json = {"weekdays": sorted({WEEKDAY_CODES[meeting.start.weekday()] for meeting in meetings})}
    if length.days:
        return written | {"open_time": open_time | {"days": length.days}}
    earliest = min(f"{meeting.start:%H:%M}" for meeting in meetings)
    latest = max(f"{meeting.end:%H:%M}" for meeting in meetings)
    return written | {
        "open_time": open_time | {"earliest": earliest, "latest": latest, "minutes": length.seconds // 60}
    }


def _write_option(option: Option, request: ParseRequest) -> Json:
    facts = option.facts.model_dump(mode="json")
    for fact in (*facts["meetings"], *facts["costs"]):
        fact["members"] = [request.participants[person] for person in fact.pop("people")]
    for cost in facts["costs"]:
        price = cost.pop("price")
        cost |= {"amount": float(price["amount"]), "currency": price["currency"], "per": price["per"] or "person"}

    remarks = [remark for remark in option.details.split(", ") if remark and remark in request.question]
    written = {"label": option.label, "remarks": remarks, "facts": facts}
    for task in facts["tasks"]:
        task["owner"] = request.participants.get(task["owner"])
        days = task.pop("days") or {}
        task |= {"first_day": days.get("start"), "last_day": days.get("end")}
        written |= {"after": task.pop("after"), "not_same_person": task.pop("not_same_person")}
    return written
