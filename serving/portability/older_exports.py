"""Convert the events in an export of version 0.2.0 to today's."""

from typing import Any

from parley.events.project import CONVERSATION
from parley.profile.withheld import fingerprint_sentence

type Payload = dict[str, Any]

DROPPED_KINDS = {"interview_answered"}
"""It only counted an interview's steps. The answers are messages and choices, and their entries are events too."""

_DROPPED_FIELDS = {
    "message_sent": ("question", "question_sources", "previews_questions"),
    "words_posted": ("is_claimed", "dated_by"),
}


def convert_event(event: Payload) -> Payload:
    """Return an exported event's payload in today's form. A current one is returned as it is."""
    dropped = _DROPPED_FIELDS.get(event["kind"], ())
    event = {name: value for name, value in event.items() if name not in dropped}
    if event["kind"] == "preference_stated" and event["statement"].get("source_file") == "a shared chat":
        # Another member uploaded these words. Like a project's message, they must never end an allergy.
        event["statement"] = event["statement"] | {"source_file": CONVERSATION}
    if event["kind"] == "preference_stated":
        event["statement"] = _convert_statement(event["statement"])
    if event["kind"] == "corrected":
        event["statements"] = {id: _convert_statement(each) for id, each in event["statements"].items()}
    if event["kind"] == "message_answered":
        event["answer"] = {name: x for name, x in event["answer"].items() if name not in ("pending", "proposed")}
    if event["kind"] in ("choice_made", "corrected") and event.get("decision"):
        # A number that the person voted for is also its option's label.
        event["decision"] = {name: x for name, x in event["decision"].items() if name not in ("figures", "shared_in")}
    return event


def _convert_statement(statement: Payload) -> Payload:
    """A sentence that was only suspected to be a limit is none, until a later correction confirms it."""
    if (statement.get("origin"), statement.get("status")) != ("offline", "suggested"):
        return statement
    value = statement["value"]
    if value["type"] != "constraint" or value["excludes"]:
        return statement
    if value["topic"] in ("food", "access") and statement["valid_until"] is None:
        return statement | {"value": {"type": "unread", "fingerprint": fingerprint_sentence(value["text"])}}
    return statement | {"value": {"type": "fact", "text": value["text"]}}
