"""The measurements of a writing style, and their description."""

import pytest

from parley.text.style import WritingStyle, describe_style, measure_style

CASUAL = ["omg yes 🙂", "on my way! see you there 🙂", "so tired!", "kann ich machen"]
FORMAL = ["The board has reviewed the annual report and finds no reason to withhold its approval this year."] * 5


def test_style_description() -> None:
    assert describe_style(measure_style(CASUAL), "Ana") == (
        "Ana writes very short sentences, mostly begun in lower case, with many exclamation marks, often with emoji."
    )
    assert describe_style(measure_style(FORMAL), "Bo") == "Bo writes long sentences, with a plain vocabulary."


def test_a_few_sentences_give_no_description() -> None:
    assert describe_style(measure_style(FORMAL[:4]), "Bo") == ""


def test_text_without_words_is_not_measured() -> None:
    assert measure_style(["", " \n", "?!", "🙂"]) == WritingStyle()


def test_diversity_does_not_fall_as_the_text_grows() -> None:
    text = " ".join(f"word{number % 40}" for number in range(50))
    assert measure_style([text]).vocabulary_diversity == pytest.approx(0.8)
    assert measure_style([text] * 30).vocabulary_diversity == pytest.approx(0.8)
