"""Whether a sentence is about the thing that is asked for."""

import pytest

from actors.chat.finding.aboutness import is_of_something_else


@pytest.mark.parametrize("sort", ["cheap local", "fresh green", "plain boiled", "odd foreign", "young spring"])
def test_the_last_word_names_the_kind_in_every_process(sort: str) -> None:
    assert not is_of_something_else(f"Do I like {sort} vegetables?", "I adore kohlrabi.")
    assert is_of_something_else(f"Do I like {sort} vegetable markets?", "I adore kohlrabi.")
