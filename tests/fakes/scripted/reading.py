"""How the scripted LLM reads people's sentences and a room's question."""

import re
from datetime import datetime
from zoneinfo import ZoneInfo

from negotiation.shared.parsing.interface import ParseRequest
from offline.questions.parser import parse_question as parse_offline
from offline.text.labels import categorise_terms, read_label
from parley.issues import Issue
from parley.issues.assignment import AssignmentIssue
from parley.issues.choice import SubsetIssue
from parley.issues.request import IssueKind, IssueRequest
from parley.issues.yes_no import YesNoIssue
from parley.options import Candidate
from tests.fakes.scripted.scenario import Call, Json, Scenario, entry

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
_KINDS: dict[str, IssueKind] = {"task": "assignment", "yes_no": "yes_no", "open_time": "day"}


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
    """Give the scenario's issues, or else those that the offline parser finds."""
    if scenario.issues:
        return {"issues": scenario.issues}

    data = call.data
    zone = ZoneInfo(data["timezone"])
    given = [
        IssueRequest(name=issue["name"], kind=_KINDS.get(issue["type"]), options=issue["options"])
        for issue in data.get("issues", ())
    ]
    request = ParseRequest(
        question=data["question"],
        issues=tuple(given),
        participants=data["participants"],
        asked_at=datetime.fromisoformat(data["today"].split()[1]).replace(tzinfo=zone),
        timezone=zone.key,
    )
    parsed = parse_offline(request)
    issues = [_write_issue(issue, zone) for issue in parsed.issues]

    for written, asked in zip(issues, data.get("issues", ()), strict=False):
        if asked["type"] == "open_time":
            written.clear()
            written |= {"type": "open_time", "name": asked["name"]}
        elif asked["type"] == "choice":
            read = zip(written["options"], asked["options"], strict=False)
            written["options"] = [option | {"label": listed["label"], "facts": []} for option, listed in read]
    return {
        "issues": issues,
        "title": parsed.title,
        "topics": parsed.topics,
        "rules": parsed.rules.model_dump(exclude_defaults=True),
    }


def _write_issue(issue: Issue, zone: ZoneInfo) -> Json:
    if isinstance(issue, AssignmentIssue):
        return {"type": "task", "task": _write_option(issue.subject, zone), "hours": issue.hours}
    if isinstance(issue, YesNoIssue):
        return {"type": "yes_no", "plan": _write_option(issue.subject, zone)}
    options = [_write_option(candidate, zone) for candidate in issue.candidates]
    pick = "some" if isinstance(issue, SubsetIssue) else "one"
    return {"type": "choice", "name": issue.name, "options": options, "pick": pick}


def _write_option(candidate: Candidate, zone: ZoneInfo) -> Json:
    attributes = candidate.attributes
    prices = [price.model_dump(mode="json", include={"amount", "currency", "per"}) for price in attributes.prices]
    option = {"label": candidate.label, "facts": candidate.facts, "categories": attributes.categories, "prices": prices}
    if candidate.start and candidate.end:
        start = candidate.start.astimezone(zone)
        end = candidate.end.astimezone(zone)
        hours = {} if start.time() == end.time() else {"start_time": f"{start:%H:%M}", "end_time": f"{end:%H:%M}"}
        return option | {"time": {"first_day": f"{start:%Y-%m-%d}", **hours}}
    return option
