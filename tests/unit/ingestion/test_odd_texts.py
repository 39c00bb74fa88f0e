"""Malformed text is stored and does not break extraction or parsing."""

from datetime import date
from random import Random
from zoneinfo import ZoneInfo

import pytest

from ingestion.events.chat import build_message_event
from ingestion.events.items import DocumentItems
from ingestion.parsers.base import Item, ParsedDocument
from memory.retrieval.query import strip_names, to_first_person
from offline.text.prices import parse_prices
from offline.text.times import parse_times
from parley.events.imports import ChunkImported, ItemImported
from parley.events.twin import PreferenceStated
from parley.journal import NewEvent, select, select_events
from parley.profile.tastes import Preference
from serving.api.chat import ChatIn
from tests.file_events import build_file_events
from tests.unit.ingestion.normalising import events, turn
from tests.unit.ingestion.odd_texts import LETTERS, LONG, ODD, SENTENCES, fill_template
from tests.unit.ingestion.uploads import make_upload
from tests.unit.parsers.builders import NOW, four_letter_pieces

pytestmark = pytest.mark.slow

TODAY = date(2026, 6, 1)
ALL = [fill_template(sentence, value) for sentence in SENTENCES for value in ODD]


def sample_texts(number: int, seed: int) -> list[str]:
    return Random(seed).sample(ALL, number)


def sanitize_message(text: str) -> str:
    """Return the message after API validation."""
    return ChatIn(message=text[:8_000], session_id="s1").message


def list_subjects(found: list[NewEvent]) -> list[str]:
    values = [event.statement.value for event in select_events(found, PreferenceStated)]
    return [value.subject for value in values if isinstance(value, Preference)]


def test_every_message_is_kept_as_it_was_written() -> None:
    for text in map(sanitize_message, sample_texts(300, seed=1)):
        first = build_message_event(turn("person", text))
        assert first.event.content == text, ascii(text[:200])
        first.model_dump_json()


def test_odd_sentence_does_not_affect_rest_of_file() -> None:
    for text in sample_texts(150, seed=2):
        found = events("n.txt", f"{text}\n\nI love rowing.\n".encode("utf-8", "replace"))
        assert "I love rowing." in "".join(chunk.event.text for chunk in select(found, ChunkImported))
        assert "rowing" in list_subjects(found) or "{" in text or "#" in text or "|" in text, ascii(text[:200])


def test_chat_log_with_an_odd_message_keeps_every_message() -> None:
    words = [f"I can spend at most {LONG} euros.", "I love rowing."]
    texts = "\n".join(words)
    items = [Item(kind="message", author="Ana", text=word, start=(at := texts.index(word)), end=at + len(word), at=NOW)
             for word in words]  # fmt: skip
    document = ParsedDocument(
        name="c.txt", media_type="text/plain", text=texts, text_is_upload=True, items=tuple(items)
    )
    assert DocumentItems(document, make_upload(), four_letter_pieces).is_own(items[0])
    left = build_file_events(document, make_upload(), four_letter_pieces)
    assert [new.event.text for new in select(left, ItemImported)] == words
    assert list_subjects(left) == ["rowing"]


def test_unstorable_characters_are_replaced() -> None:
    assert sanitize_message("a\x00b \ud800c 😀") == "a\ufffdb \ufffdc 😀"
    for value in LETTERS:
        sanitize_message(f"I love {value}").encode()


QUESTIONS = ("Are you free {}?", "next {}", "before {}", "after {}", "week of {}", "last week of {}", "{} to {}", "{}")
EDGES = (
    "30 December to 29 February", "5 June to 29 February", "31 December 9999", "December 9999", "1 January 0001",
    "1 January 1900 to 31 December 2199", "999 months", "99999999 days", "99999999999 weeks",
)  # fmt: skip


def test_parsers_raise_nothing_on_odd_text() -> None:
    asked = [fill_template(question, value) for question in QUESTIONS for value in (*EDGES, *ODD)]
    for text in map(sanitize_message, (*asked, *sample_texts(100, seed=3))):
        parse_times(text, TODAY, ZoneInfo("UTC"))
        parse_prices(text)
        to_first_person(text, ["Ana"])
        strip_names(text, ["Ana"])
