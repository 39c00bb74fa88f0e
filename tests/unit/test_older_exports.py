"""The events of an export from version 0.2.0 are converted to today's."""

import pytest

from parley.events.chat import MessageSent
from parley.events.project import CONVERSATION
from parley.events.twin import ChoiceMade, Corrected, PreferenceStated, WordsPosted
from serving.portability.older_exports import convert_event

ID = "0b9f6c1e-52a4-5d0e-9c57-3f1d2a7e8b40"


def test_an_answer_in_an_interview_becomes_a_chat_message() -> None:
    turn = {"session_id": "interview-1", "message_id": "m", "turn": 1, "role": "person", "sender": "ana"}
    answer = {"kind": "message_sent", "content": "Sesame", "question": "Any allergies?", "question_sources": []}
    assert MessageSent.model_validate(convert_event(turn | answer)).content == "Sesame"


def test_a_line_of_a_shared_chat_and_its_entry_count_as_posted() -> None:
    line = {"kind": "words_posted", "text": "I love tea.", "is_claimed": True, "dated_by": "message"}
    assert WordsPosted.model_validate(convert_event(line)).text == "I love tea."
    entry = {"kind": "preference_stated", "statement": {"source_file": "a shared chat"}}
    assert convert_event(entry)["statement"] == {"source_file": CONVERSATION}


def test_a_vote_for_a_number_keeps_its_label() -> None:
    decision = {
        "subject": "room/r1#fund",
        "question": "What do we put in?",
        "options": [{"label": "20 EUR", "score": 5}],
        "at": "2026-12-01T12:00:00Z",
        "figures": [{"issue": "fund", "role": "value", "amount": 20, "unit": "EUR"}],
    }
    event = ChoiceMade.model_validate(convert_event({"kind": "choice_made", "decision": decision}))
    assert event.decision.best.label == "20 EUR"


@pytest.mark.parametrize(
    ("topic", "status", "expected"),
    [("food", "suggested", "unread"), ("travel", "suggested", "fact"), ("food", "confirmed", "constraint")],
)
def test_a_suspected_limit_is_none_unless_it_was_confirmed(topic: str, status: str, expected: str) -> None:
    words, at = "Must get the EpiPen renewed.", "2026-12-01T09:00:00Z"
    value = {"type": "constraint", "text": words, "topic": topic, "excludes": [], "skippable": False}
    dates = {"stated_at": at, "valid_from": at, "valid_until": None}
    statement = {"value": value, "quote": words, "origin": "offline", "status": status, **dates}
    stated = PreferenceStated.model_validate(convert_event({"kind": "preference_stated", "statement": statement}))
    correction = {"kind": "corrected", "ids": [ID], "change": "private", "statements": {ID: statement}}
    corrected = Corrected.model_validate(convert_event(correction))
    assert stated.statement.value.type == corrected.statements[ID].value.type == expected
