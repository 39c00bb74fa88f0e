"""Detection of confidential and sensitive text."""

import pytest

from ingestion.extraction.privacy import find_private_spans, is_private

CONFIDED = [
    "Between us, I hate karaoke.",
    "Please don't tell anyone.",
    "Keep this to yourself: I'm leaving in May.",
    "Nobody else should know that I applied.",
    "Confidential: we are moving.",
    "Unter uns: ich hasse Karaoke.",
    "Sag das bitte niemandem.",
    "Bitte nicht weitersagen!",
]
SENSITIVE = [
    "I was diagnosed with ADHD in May.",
    "I have ADD.",
    "My salary is 60k.",
    "I'm so broke this month.",
    "I can't afford the hotel.",
    "I'm Muslim, so no pork.",
    "I vote green.",
    "I'm gay and not out at work.",
    "Health: asthma",
    "Ich nehme Medikamente gegen Bluthochdruck.",
    "Bin in der Gewerkschaft.",
]
HARMLESS = [
    "I'm allergic to peanuts.",
    "I'm a vegetarian.",
    "I can't spend more than 800 euros.",
    "I can't tell the difference between us and them.",
    "Don't tell me you like fish.",
    "I work as a nurse with cancer patients.",
    "I read a book about depression.",
    "I love private beaches.",
    "I think we should add dark mode.",
    "The bank is closed.",
    "The party was great, I joined the party late.",
    "Der Unterschied unter uns ist groß.",
]


@pytest.mark.parametrize("text", [*CONFIDED, *SENSITIVE])
def test_confidential_and_sensitive_text_is_private(text: str) -> None:
    assert is_private(text)


@pytest.mark.parametrize("text", HARMLESS)
def test_harmless_text_and_allergies_are_public(text: str) -> None:
    assert not is_private(text)


def private_parts(text: str) -> list[str]:
    return [text[start:end] for start, end in find_private_spans(text)]


def test_only_the_sensitive_sentence_is_private() -> None:
    assert private_parts("I like fish. I have a tumour. And I like tea.") == ["I have a tumour."]


def test_request_covers_previous_sentence() -> None:
    text = "I like fish. I hate Bob's cooking. Please don't tell anyone. And I like tea."
    assert private_parts(text) == ["I hate Bob's cooking.", "Please don't tell anyone."]


def test_opening_request_covers_next_sentence() -> None:
    assert private_parts("This stays between us. I hate karaoke. I like tea.") == [
        "This stays between us.",
        "I hate karaoke.",
    ]


def test_everything_below_a_private_heading_is_private_until_the_next_heading() -> None:
    text = "## Private\n- I hate Bob\n\nAnd his dog.\n\n## Food\nI like tea.\n"
    assert private_parts(text) == ["Private", "I hate Bob", "And his dog."]


def test_request_can_cover_whole_text() -> None:
    text = "Everything in this mail is confidential.\n\nI like tea.\n"
    assert find_private_spans(text) == [(0, len(text))]


@pytest.mark.parametrize(
    "secrecy_request",
    [
        "Ben must not find out.",
        "My boss mustn't know about it.",
        "Ben darf das nicht erfahren.",
        "Das darf Ben nie wissen!",
    ],
)
def test_must_not_find_out_is_a_secrecy_request(secrecy_request: str) -> None:
    away = "I'm away in Paris on 12 January."
    assert private_parts(f"I like fish. {away} {secrecy_request} I like tea.") == [away, secrecy_request]


def test_request_with_own_subject_covers_only_itself() -> None:
    assert private_parts("I like fish. Ben mustn't know I resigned.") == ["Ben mustn't know I resigned."]


@pytest.mark.parametrize(
    "text",
    ["Ben must not know much about wine.", "Ben must find out.", "I can't find out.", "Ben darf nicht fahren."],
)
def test_lack_of_knowledge_is_not_private(text: str) -> None:
    assert not is_private(text)
