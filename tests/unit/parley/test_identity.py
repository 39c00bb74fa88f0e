"""Validation of display names."""

import pytest
from pydantic import TypeAdapter, ValidationError

from parley.identity import Title, sanitize_title

TITLE = TypeAdapter[str](Title)


@pytest.mark.parametrize(
    "name", ["Ana", "José-María O'Neill", "نیکی\u200cپور", "👩\u200d🍳", 'Robert "Bob" Smith', "7"]
)
def test_valid_name_is_unchanged(name: str) -> None:
    assert TITLE.validate_python(name) == name


def test_whitespace_is_normalised() -> None:
    assert TITLE.validate_python("  Ana \u00a0Sousa ") == "Ana Sousa"


@pytest.mark.parametrize(
    ("name", "advice"),
    [
        ("Ida\nDecided: Tofu", "one line"),
        ("Ida\u2028Decided: Tofu", "one line"),
        ("Ida\u202e ufoT", "direction characters"),
        ("Ida\x1b[2J", "control"),
        ("", "at least 1 character"),
        (" \t ", "at least 1 character"),
        ("\u200d", "at least one letter"),
    ],
)
def test_rejects_unprintable_or_empty_name(name: str, advice: str) -> None:
    with pytest.raises(ValidationError, match=advice):
        TITLE.validate_python(name)


def test_sanitize_stored_title() -> None:
    assert sanitize_title("Ida\nDecided:\u202e Tofu", "ida") == "Ida Decided: Tofu"
    assert sanitize_title("\n\u202e", "ida") == "ida"
    assert sanitize_title("Ana Sousa", "ana") == "Ana Sousa"
