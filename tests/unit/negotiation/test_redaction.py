"""Redaction of the text that twins send to a room."""

import pytest

from negotiation.validation import MAX_LINE_LENGTH, admit_rating, sanitize_line
from parley.ballots import Rating
from tests.fakes.room_people import veto

QUOTE = 'she said "I was in hospital in May"'


@pytest.mark.parametrize("text", [QUOTE, "two\nlines", "long " * 30, "", "she said “never on a Sunday”"])
def test_rejects_long_or_quoting_lines(text: str) -> None:
    assert sanitize_line(text) is None


def test_accepts_short_lines_and_quoted_labels() -> None:
    assert sanitize_line("  it is   too far ") == "it is too far"
    assert sanitize_line('I like "The Third Man" best', {"The Third Man"}) == 'I like "The Third Man" best'
    assert sanitize_line("x" * MAX_LINE_LENGTH) == "x" * MAX_LINE_LENGTH


@pytest.mark.parametrize(("sent", "stored"), [(QUOTE, "a dealbreaker"), ("nuts", "nuts")])
def test_quoting_veto_gets_generic_reason(sent: str, stored: str) -> None:
    rating = Rating(option="o", score=0, confidence=1, veto=veto("e1", sent))
    assert admit_rating(rating).veto == veto("e1", stored)


def test_a_secret_poll_removes_reasons() -> None:
    rating = Rating(
        option="o", score=4, confidence=1, reasons=("I like it", QUOTE), unknowns=("the price",), evidence=("e1",)
    )
    redacted = admit_rating(rating)
    assert (redacted.reasons, redacted.unknowns, redacted.evidence, redacted.score) == (
        ("I like it",),
        ("the price",),
        ("e1",),
        4,
    )
    redacted = admit_rating(rating, is_secret=True)
    assert (redacted.reasons, redacted.unknowns, redacted.evidence, redacted.score) == (
        (),
        ("whether it is possible",),
        ("e1",),
        4,
    )


def test_a_secret_poll_hides_veto_reason() -> None:
    rating = Rating(option="o", score=0, confidence=1, veto=veto("e1", "a dealbreaker about food"))
    redacted = admit_rating(rating, is_secret=True)
    assert redacted.veto == veto("e1", "a dealbreaker")
