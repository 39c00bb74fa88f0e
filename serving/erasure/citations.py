"""Removes erased project context from the rooms that quote it."""

import json
from collections.abc import Collection, Sequence

from memory.erasure.rewrite import JournalRewrite
from parley.events import JournalEvent
from parley.journal import Episode
from serving.erasure.dependents import erase_answers, replace_room_event
from serving.erasure.payloads import dump_event, map_texts, walk_objects
from serving.erasure.redaction import ERASED, remove_prose


async def erase_citations(rewrite: JournalRewrite, projects: list[str], sources: Collection[str]) -> None:
    """Erase every quote of these entries, passages and verdicts. Options that were voted on remain.

    Args:
        projects: The addresses of the projects that the sources belong to.
        sources: The journal IDs of erased or redacted events.
    """
    if not sources:
        return
    rooms = await rewrite.fetch_ids("rooms_of", person="", projects=projects)
    citing = await rewrite.fetch_events("citing", ids=list(sources), streams=rooms)
    for room in {each.stream for each in citing if _uses(each.event, sources)}:
        events = await rewrite.fetch_events("stream_events", stream=room)
        for episode, redacted in zip(events, _redact(events, sources), strict=True):
            await replace_room_event(rewrite, episode, remove_prose(redacted))
        await erase_answers(rewrite, [str(each.id) for each in events])  # A twin's report on a room has its quotes.


def _uses(event: JournalEvent, sources: Collection[str]) -> bool:
    """A room that was only checked against a decision has nothing of it, and keeps its prose."""
    payload = dump_event(event)
    for part in walk_objects(payload):
        if "digest" in part:
            part["checked"] = []
    text = json.dumps(payload)
    return any(id in text for id in sources)


def _redact(events: Sequence[Episode], sources: Collection[str]) -> list[JournalEvent]:
    payloads = [dump_event(each.event) for each in events]
    cited = [each for each in walk_objects(payloads) if "origin" in each and each.get("source") in sources]
    quotes = {each["quote"]: each["source_file"] for each in cited}
    for part in walk_objects(payloads):
        if "digest" in part and "unread" in part:
            part["unread"] = [each for each in part["unread"] if each not in cited]
            part["rules"] = [each for each in part["rules"] if each not in cited]
    for citation in cited:
        citation |= {"source": "", "quote": ERASED, "source_file": None}

    def replace(field: str, text: str) -> str:
        for quote, file in quotes.items():
            text = text.replace(f"“{quote}” ({file})", ERASED).replace(f"“{quote}”", ERASED)
        return ERASED if field == "facts" and text in quotes else text

    return [
        map_texts(each.event.model_validate(payload), replace) for each, payload in zip(events, payloads, strict=True)
    ]
