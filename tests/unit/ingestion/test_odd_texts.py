"""Whatever stands in a text, its words are kept; what cannot be read as a wish is left out, and twins bear it later."""

import logging
from datetime import date
from random import Random

import pytest

from actors.matching.availability import availability
from actors.matching.times import only_time, patterns
from ingestion.events import fault_isolation
from ingestion.events.fault_isolation import heard
from ingestion.events.items import Items
from ingestion.events.normalise import chat_drafts
from ingestion.sources import Item, Reading
from memory.recall.query import read_question
from negotiation.framing.time_windows import read_window
from parley.language.amounts import amounts, limit_of
from parley.records import Draft, EpisodeKind
from serving.api.shapes import ChatIn
from tests.unit.actors.cards import candidate, card, said
from tests.unit.ingestion.odd_texts import LETTERS, LONG, ODD, SENTENCES, filled
from tests.unit.ingestion.test_normalise import ANA, drafts, of, turn
from tests.unit.sources.readings import NOW, four_letter_pieces
from tests.unit.statements.test_confidences import about, versions

pytestmark = pytest.mark.slow

TODAY = date(2026, 6, 1)
ALL = [filled(sentence, value) for sentence in SENTENCES for value in ODD]


def some(number: int, seed: int) -> list[str]:
    return Random(seed).sample(ALL, number)


def as_sent(text: str) -> str:
    """The message as the front door hands it on."""
    return ChatIn(message=text[:8_000], session_id="s1").message


def wishes(found: list[Draft]) -> list[str]:
    return [draft.payload["object"] for draft in of(EpisodeKind.PREFERENCE, found)]


def test_every_message_is_kept_as_it_was_written() -> None:
    for text in map(as_sent, some(300, seed=1)):
        first, *found = chat_drafts(turn("person", text))
        assert first.payload["content"] == text, ascii(text[:200])
        for draft in found:
            draft.model_dump_json()


def test_one_odd_sentence_costs_a_file_nothing_else() -> None:
    for text in some(150, seed=2):
        found = drafts("n.txt", f"{text}\n\nI love rowing.\n".encode("utf-8", "replace"))
        assert "I love rowing." in "".join(chunk.payload["text"] for chunk in of(EpisodeKind.CHUNK, found))
        assert "rowing" in wishes(found) or "{" in text or "#" in text or "|" in text, ascii(text[:200])


def test_a_chat_log_with_an_odd_message_keeps_every_message() -> None:
    words = [f"I can spend at most {LONG} euros.", "I love rowing."]
    texts = "\n".join(words)
    items = [Item(kind="message", author="Ana", text=each, start=(at := texts.index(each)), end=at + len(each), at=NOW)
             for each in words]  # fmt: skip
    told = Reading(name="c.txt", media_type="text/plain", text=texts, text_is_upload=True, items=tuple(items))
    assert Items(told, about(), four_letter_pieces).own(items[0])
    left = [draft for version in versions(told) for draft in version.drafts]
    assert [draft.payload["text"] for draft in of(EpisodeKind.ITEM, left)] == words
    assert wishes(left) == ["rowing"]


def test_a_wish_that_fits_no_type_is_left_out_and_the_log_tells_no_word_of_it(caplog: pytest.LogCaptureFixture) -> None:
    assert [draft.kind for draft in chat_drafts(turn("person", f"I can spend at most {LONG} euros."))] == [
        EpisodeKind.CHAT_TURN
    ]
    (line,) = caplog.records
    assert (line.__dict__["kind"], line.__dict__["fields"]) == ("dealbreaker", ["object"])
    assert "9" * 20 not in str(line.__dict__)


def test_a_reader_that_fails_is_logged_by_its_place_and_the_message_is_kept(
    monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    def broken(*_: object) -> None:
        raise ValueError("I love fado")

    monkeypatch.setattr(fault_isolation, "statements", broken)
    (kept,) = chat_drafts(turn("person", "I love fado"))
    assert kept.payload["content"] == "I love fado"
    (line,) = caplog.records
    assert (line.levelno, line.__dict__["flaw"]) == (logging.ERROR, "ValueError")
    assert line.__dict__["place"].endswith("broken")
    assert "fado" not in str(line.__dict__)


def test_what_no_store_can_hold_is_replaced_and_the_rest_of_the_message_stays() -> None:
    assert as_sent("a\x00b \ud800c 😀") == "a\ufffdb \ufffdc 😀"
    for value in LETTERS:
        as_sent(f"I love {value}").encode()


QUESTIONS = ("Are you free {}?", "next {}", "before {}", "after {}", "week of {}", "last week of {}", "{} to {}", "{}")
EDGES = (
    "30 December to 29 February", "5 June to 29 February", "31 December 9999", "December 9999", "1 January 0001",
    "1 January 1900 to 31 December 2199", "999 months", "99999999 days", "99999999999 weeks",
)  # fmt: skip


def test_twins_and_rooms_read_odd_questions_options_and_wishes() -> None:
    asked = [filled(question, value) for question in QUESTIONS for value in (*EDGES, *ODD)]
    for text in map(as_sent, (*asked, *some(100, seed=3))):
        patterns(text, TODAY), only_time(text, TODAY), read_window(text, TODAY), read_question(text, ["Ana"])
        amounts(text), limit_of(text, True), limit_of(text, False)
        label = f"x {text[:120]}"
        availability(card(said("availability", label, 1)), candidate(label), TODAY)


def test_a_day_beyond_the_calendar_is_none_and_a_real_one_beside_it_is_read() -> None:
    assert patterns("31 december 9999", TODAY) == ()
    assert patterns("30 december to 29 february", TODAY) == ()
    assert [each.dates for each in patterns("3 june", TODAY)] == [((date(2026, 6, 3), date(2026, 6, 3)),)]


def test_an_amount_of_a_hundred_digits_is_none_and_a_common_one_is_read() -> None:
    assert amounts(f"{LONG} euros") == ()
    assert [each.value for each in amounts("1,200.50 euros or €15 or 2k dollars")] == [1200.5, 15.0, 2000.0]


def test_a_reader_finds_what_it_found_before() -> None:
    (found,) = heard("I love fado", ANA, fault_isolation.Said(at=NOW, by="message"))
    assert found.object == "fado"
