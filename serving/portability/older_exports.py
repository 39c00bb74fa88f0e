"""Converts the events in an export of an earlier version to today's form.

In one of 0.2.0, fields that were removed since are ignored. Its entries have no audience, so they get the default:
`self`, or `mediator` for a hard limit.
"""

import re
from datetime import datetime, timedelta
from typing import Any

from pydantic_core import to_json

from memory.journal.text_queue import TextState
from parley.events.imports import ChunkImported, TextImported
from parley.events.older import mark_unread
from parley.journal import StoredEvent
from parley.profile.sources import CONVERSATION

type Payload = dict[str, Any]


def drop_removed_fields(line: bytes) -> bytes:
    """Remove from a line of JSON what the ratings in recommendations had up to 0.4.0."""
    return re.sub(rb',"has_stated_part":(?:true|false)', b"", line)


def rename_tags(line: bytes) -> bytes:
    """Rename the tags in a line of JSON: "verdict" to "result", and "constraint" to "limit".

    Quotes inside a text are escaped, so no text changes.
    """
    line = re.sub(rb'("(?:kind|source|origin)":")verdict', rb"\1result", line)
    return line.replace(b'"type":"constraint"', b'"type":"limit"')


def convert_stored_event(stored: Payload) -> StoredEvent | None:
    """Return a line of the exported journal in today's form, or None if nothing of it remains.

    Raises:
        ValueError, LookupError, TypeError, AttributeError: It is malformed.
    """
    event = stored["event"]
    if event["kind"] == "interview_answered":  # It only counted steps. The answers are messages and choices.
        return None
    if event["kind"] in ("consent_changed", "entries_reviewed", "position_drafted", "draft_discarded"):
        return None  # They concern the projects of that server.

    if event["kind"] == "preference_stated":
        if _may_be_vital_limit(event["statement"]):
            stored["event"] = mark_unread(event["statement"])
        event["statement"] = _convert_statement(event["statement"])
    if event["kind"] == "recommended":
        for advice in event["recommendation"]["advice"]:
            advice["rating"] = advice.pop("stance")
    if event["kind"] == "corrected":
        event["change"] = "use" if event["change"] == "not_private" else event["change"]
        ending = {"was_ended": event["change"] == "not_any_more"}
        event["statements"] = {id: _convert_statement(old | ending) for id, old in event["statements"].items()}

    return StoredEvent.model_validate_json(to_json(stored), extra="ignore")


def find_text_state(text: TextImported, reader: str | None) -> TextState | None:
    """Return the queue state for a text of a 0.2.0 export: "waiting" if nothing has read it, or else "offline".

    None if an LLM has read it, or if it is a calendar's or not the person's own writing. `reader` is who read it,
    according to the manifest's `backlog`.
    """
    if isinstance(text, ChunkImported):
        return "offline" if not text.is_calendar and any(passage.own for passage in text.passages) else None
    if not text.is_own_writing or reader == "llm":
        return None
    return "waiting" if text.deferred and reader != "offline" else "offline"


def _convert_statement(statement: Payload) -> Payload:
    """Return a statement of 0.2.0 in today's form. A suspected limit becomes a fact."""
    if statement.get("source_file") == "a shared chat":
        # Another member uploaded these words. Like a project's message, they must never end an allergy.
        statement = statement | {"source_file": CONVERSATION}
    if statement.get("only_for") is not None:  # It was meant for one decision on that server, so it has expired.
        start = datetime.fromisoformat(statement["stated_at"])
        period: Payload = {"valid_from": start, "valid_until": start + timedelta(microseconds=1), "was_ended": False}
        statement = dict(statement, supersedes=[], **period)

    if not _is_suspected_limit(statement):
        return statement
    return statement | {"value": {"type": "fact", "text": statement["value"]["text"]}}


def _may_be_vital_limit(statement: Payload) -> bool:
    """Return whether a statement of 0.2.0 is a suspected limit on food or access that has not ended."""
    is_open = _is_suspected_limit(statement) and statement["valid_until"] is None
    return is_open and statement["value"]["topic"] in ("food", "access")


def _is_suspected_limit(statement: Payload) -> bool:
    """Return whether a statement is an unconfirmed limit that was read offline and excludes nothing.

    0.2.0 kept a sentence that sounded like a limit as one, although it had not understood it.
    """
    value = statement["value"]
    is_unconfirmed = (statement.get("origin"), statement.get("status")) == ("offline", "suggested")
    return is_unconfirmed and value["type"] == "limit" and not value["excludes"]
