"""The events of an export from version 0.2.0 are converted to today's."""

from datetime import timedelta
from typing import Any
from zipfile import ZipFile

import pytest
from pydantic_core import from_json

from actors.profile.validity import resolve_entries
from parley.events.older import convert_file_event
from parley.profile.sources import CONVERSATION
from serving.portability.older_exports import convert_stored_event, rename_tags
from tests.e2e.twin_exports import SAVED_EXPORT

ID = "0b9f6c1e-52a4-5d0e-9c57-3f1d2a7e8b40"


def read_saved_events() -> list[dict[str, Any]]:
    with ZipFile(SAVED_EXPORT) as archive:
        return [from_json(rename_tags(line)) for line in archive.read("journal.jsonl").splitlines()]


def convert_event(event: dict[str, Any]) -> Any:
    stored = convert_stored_event(read_saved_events()[0] | {"event": event})
    assert stored
    return stored.event


def test_an_entry_from_a_claimed_line_counts_as_posted() -> None:
    events = [stored["event"] for stored in read_saved_events() if stored["event"]["kind"] == "preference_stated"]
    [claimed] = [event for event in events if event["statement"]["quote"] == "I love chess"]
    assert convert_event(claimed).statement.source_file == CONVERSATION


def test_a_vote_for_a_number_keeps_its_label() -> None:
    decision = {
        "subject": "room/r1#fund",
        "question": "What do we put in?",
        "options": [{"label": "20 EUR", "score": 5}],
        "at": "2026-12-01T12:00:00Z",
        "figures": [{"issue": "fund", "role": "value", "amount": 20, "unit": "EUR"}],
    }
    event = convert_event({"kind": "choice_made", "decision": decision})
    assert event.decision.best.label == "20 EUR"


@pytest.mark.parametrize(
    ("topic", "status", "expected"),
    [("travel", "suggested", "fact"), ("food", "confirmed", "limit")],
)
def test_a_suspected_limit_is_none_unless_it_was_confirmed(topic: str, status: str, expected: str) -> None:
    words = "Must get the EpiPen renewed."
    at = "2026-12-01T09:00:00Z"
    value = {"type": "limit", "text": words, "topic": topic, "excludes": [], "skippable": False}
    dates = {"stated_at": at, "valid_from": at, "valid_until": None}
    statement = {"value": value, "quote": words, "origin": "offline", "status": status, **dates}
    stated = convert_event({"kind": "preference_stated", "statement": statement})
    correction = {"kind": "corrected", "ids": [ID], "change": "private", "statements": {ID: statement}}
    corrected = convert_event(correction)
    assert stated.statement.value.type == corrected.statements[ID].value.type == expected


def test_a_suspected_limit_on_food_leaves_the_limits_in_doubt() -> None:
    value = {"type": "limit", "text": "EpiPen.", "topic": "food", "excludes": []}
    statement = {"value": value, "origin": "offline", "status": "suggested", "valid_until": None}
    assert convert_event({"kind": "preference_stated", "statement": statement}).kind == "message_unread"


def test_an_unread_statement_leaves_only_the_name_of_its_file() -> None:
    statement = {"value": {"type": "unread"}, "quote": "EpiPen.", "span": {"document": "ab"}, "source_file": "a.md"}
    converted = convert_file_event({"kind": "preference_stated", "statement": statement})
    assert converted == {"kind": "file_unread", "sha256": "ab", "name": "a.md"}


def test_entries_start_as_self_and_hard_limits_as_mediator() -> None:
    events = [stored["event"] for stored in read_saved_events() if stored["event"]["kind"] == "preference_stated"]
    statements = [event.statement for event in map(convert_event, events) if event.kind == "preference_stated"]
    assert {(statement.value.is_hard, statement.audience) for statement in statements} == {
        (True, "mediator"),
        (False, "self"),
    }


@pytest.mark.parametrize("rooms", [[], ["r1"]])
def test_an_entry_for_one_decision_has_expired_and_ends_nothing(rooms: list[str]) -> None:
    events = [stored["event"] for stored in read_saved_events() if stored["event"]["kind"] == "preference_stated"]
    [event] = [stored for stored in events if stored["statement"]["quote"] == "I love chess"]
    lasting = convert_event(dict(event)).statement
    later = lasting.stated_at + timedelta(days=1)
    event["statement"] |= {"only_for": rooms, "stated_at": later.isoformat()}
    entries = resolve_entries({"lasting": lasting, "once": convert_event(event).statement}, later + timedelta(hours=1))
    assert [entry.id for entry in entries if not entry.superseded_at] == ["lasting"]
