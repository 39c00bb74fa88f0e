"""What the tagger finds is not lost or garbled on its way to a statement. Its spans are given, so no weights decide."""

from collections.abc import Sequence
from datetime import UTC, date, datetime

import pytest

from ingestion.statements import tagger
from ingestion.statements.grammar.passage import Passage
from ingestion.statements.merge import together
from ingestion.statements.reader import Said, own_words, statements
from ingestion.statements.spans import TaggedSpan
from ingestion.statements.tagger import SentenceInContext
from ingestion.tagging.irony import IronyDetector
from ingestion.tagging.sequence_tagger import Tag
from parley.language.temporal.phrases import times_in
from tests.unit.statements.scores import ANA, SAID
from tests.unit.statements.test_doubts import Read, limits, read
from tests.unit.statements.test_tagger import Listener


def noted(text: str, *found: tuple[str, str, float]) -> list[tuple[int, str]]:
    spans = [TaggedSpan(kind, (at := text.index(thing)), at + len(thing), score) for kind, thing, score in found]
    return [(each.polarity, each.object) for each in together(SentenceInContext(Passage.whole(text)), [], spans)]


@pytest.mark.parametrize(
    ("text", "times"),
    [
        ("I'm away Sat 20 and Sun 21.", ["sat 20th", "sun 21st"]),
        ("Not Friday 23, sorry", ["friday 23rd"]),
        ("every Friday 19, sorry", ["friday"]),
        ("Friday 18 to 20", ["friday 18 to 20"]),
        ("Tuesday 3 March, 10 to noon", ["tuesday 3 march 10 to noon"]),
        ("Remember that Mondays are bad", ["mondays"]),
        ("Note that 4 May is out", ["4 may"]),
        ("I am away that Monday", []),
    ],
)
def test_a_time_keeps_what_stands_beside_it(text: str, times: list[str]) -> None:
    assert [each.text for each in times_in(text)] == times


def test_days_are_of_the_month_that_their_sentence_names() -> None:
    text = "In August I can't do the 3rd to the 9th."
    assert noted(text, ("unavailable", "3rd to the 9th", 0.99)) == [(-1, "3rd to the 9th august")]


def test_times_of_opposite_signs_stay_apart() -> None:
    found = ("unavailable", "afternoons", 0.97), ("available", "mornings", 0.99)
    assert noted("I can't do afternoons; mornings are fine.", *found) == [(-1, "afternoons"), (1, "mornings")]


def test_a_german_weekday_is_no_hour_of_the_date_before_it() -> None:
    [(_, time)] = noted("4.3.26 Training ist dienstags 17 bis 19 Uhr.", ("unavailable", "dienstags 17 bis 19 Uhr", 0.9))
    assert time.startswith("dienstags")


def test_an_aside_about_the_past_ends_no_appointment() -> None:
    assert noted("Dialysis is on Fridays (used to be Mondays).", ("unavailable", "Fridays", 0.99)) == [(-1, "fridays")]
    assert noted("I used to work on Fridays, sadly.", ("unavailable", "Fridays", 0.99)) == []


def test_a_guess_beside_a_skill_leaves_it() -> None:
    assert noted("I have tiled bathrooms, maybe six.", ("skill", "tiled bathrooms", 0.6)) == [(1, "tiled bathrooms")]


@pytest.mark.parametrize(
    ("score", "irony", "expected"),
    [
        (0.6, 2.0, [("dislike", -1, "queues")]),
        (0.6, 0.5, []),
        (0.99, 2.0, []),
        (0.99, 0.5, [("like", 1, "queues")]),
    ],
)
def test_irony_is_weighed_against_the_taggers_belief(
    monkeypatch: pytest.MonkeyPatch, score: float, irony: float, expected: Read
) -> None:
    def log_odds(_detector: IronyDetector, _praise: str, _after: str) -> float:
        return irony

    monkeypatch.setattr(tagger, "shipped", lambda: Listener(Tag("like", 9, 15, score)))
    monkeypatch.setattr(IronyDetector, "log_odds", log_odds)
    assert read("I love queues.") == expected


def test_no_ends_a_sentence_unless_it_is_a_number() -> None:
    told = Passage.whole("Ha, no. I live at No. 12 now.").sentences()
    assert [each.text for each in told] == ["Ha, no.", "I live at No. 12 now."]


def test_what_is_struck_out_is_not_said_and_stays_in_confidence() -> None:
    assert limits("I'm vegetarian. ~~I'm vegan.~~") == [(1, "vegetarian")]
    assert [each.private for each in statements("~~Don't tell anyone:~~ I'm vegetarian.", ANA, SAID)] == [True]


@pytest.mark.parametrize("end", ["My vegetarianism ended last spring.", "Also vegetarian is over."])
def test_a_diet_ends_by_its_noun_or_behind_an_opening_word(end: str) -> None:
    assert read(end) == [("like", 0, "vegetarian")]


@pytest.mark.parametrize(
    "lines",
    [
        ["3 March. Sowed the beans along the fence and netted them against the birds.", "9 April. Frost again."],
        ["3.3.26 Bohnen gesät", "9.4.26 Wieder Frost"],
    ],
)
def test_each_line_of_a_diary_has_its_own_day(lines: Sequence[str]) -> None:
    said = Said(at=datetime(2026, 2, 1, tzinfo=UTC), by="header", uploaded=date(2026, 5, 1))
    days = [each.valid_from.date() for each in own_words("\n".join(lines), ANA, said)]
    assert days == [date(2026, 3, 3), date(2026, 4, 9)]
