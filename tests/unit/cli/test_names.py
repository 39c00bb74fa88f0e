"""Which person a command means."""

import pytest

from serving.cli.names import choose_person

PEOPLE = {
    "sam": "Sam Lee",
    "sam-2": "Sam Ortiz",
    "zoe": "Zoë Park",
    "felix-7": "Felix Adler",
    "_sample-1-felix": "Felix",
    "_sample-1-wren": "Wren",
}


@pytest.mark.parametrize(
    ("typed", "uid"),
    [("sam", "sam"), (" sam  ORTIZ", "sam-2"), ("Zoe\u0308", "zoe"), ("Felix", "felix-7"), ("wren", "_sample-1-wren")],
)
def test_an_id_a_name_or_a_first_name_is_enough(typed: str, uid: str) -> None:
    assert choose_person(typed, PEOPLE, "") == uid


def test_namesakes_are_listed_with_their_ids() -> None:
    with pytest.raises(ValueError, match=r"Sam Lee \(sam\) or Sam Ortiz \(sam-2\)"):
        choose_person("Sam", PEOPLE, "")


def test_a_similar_name_is_suggested_but_not_taken() -> None:
    with pytest.raises(ValueError, match=r"Did you mean Wren\? Add them"):
        choose_person("wrenn", PEOPLE, "Add them.")
