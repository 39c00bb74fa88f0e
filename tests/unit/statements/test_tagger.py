"""The second reading: what the tagger of wishes is shown, and what is made of what it says."""

import itertools
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import numpy as np
import pytest

from ingestion.statements import tagger as wishes
from ingestion.statements.grammar.english import plain
from ingestion.statements.grammar.noted import said_in
from ingestion.statements.grammar.passage import Passage
from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.merge import as_noted, together
from ingestion.statements.reader import statements
from ingestion.statements.spans import LABELS, spans_of
from ingestion.statements.tagger import SentenceInContext, TaggedSpan, worth_asking
from ingestion.tagging.decoding import best_paths, certainties
from ingestion.tagging.sequence_tagger import Tag
from ingestion.tagging.word_features import WordSpan, words_of
from parley.preferences import PreferenceKind
from tests.unit.statements.scores import ANA, SAID


class Listener:
    """A tagger that says what its script says, and remembers what it was shown."""

    def __init__(self, *tags: Tag) -> None:
        self.shown: list[str] = []
        self._tags = list(tags)

    def odds(self, texts: list[str]) -> Iterator[tuple[list[WordSpan], np.ndarray]]:
        self.shown += texts
        for words in map(words_of, texts):
            rows = [
                {
                    f"{'B' if tag.start == word.start else 'I'}-{tag.label}": tag.score
                    for tag in self._tags
                    if tag.start <= word.start < tag.end
                }
                for word in words
            ]
            yield words, odds(*rows)


def odds(*words: dict[str, float]) -> np.ndarray:
    return np.array([[1 - sum(word.values()), *(word.get(label, 0) for label in LABELS[1:])] for word in words])


def shown(monkeypatch: pytest.MonkeyPatch, text: str, asked: SentenceInContext, person: Speaker = ANA) -> str:
    listener = Listener()
    monkeypatch.setattr(wishes, "shipped", lambda: listener)
    wishes.wishes([asked], person)
    return listener.shown[0]


def test_the_owners_name_is_hidden_from_the_tagger_and_others_are_not(monkeypatch: pytest.MonkeyPatch) -> None:
    text = "Ana Sousa loves tea, Tom loves gin."
    assert shown(monkeypatch, text, SentenceInContext(Passage.whole(text))) == "| @me loves tea, Tom loves gin."


def test_a_short_sentence_is_shown_with_the_one_before_it_and_a_long_one_without(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    text = "thai pls"
    assert (
        shown(monkeypatch, text, SentenceInContext(Passage.whole(text), before="pizza or thai?"))
        == "pizza or thai? | thai pls"
    )
    long = "I think that " + "really " * 10 + "is enough."
    assert shown(monkeypatch, long, SentenceInContext(Passage.whole(long), before="pizza or thai?")).startswith(
        "| I think"
    )


def test_a_tag_is_told_by_its_place_in_the_text_whatever_was_shown(monkeypatch: pytest.MonkeyPatch) -> None:
    text = "So: Ana Sousa loves green tea."
    shown_as = "why? | @me loves green tea."
    start = shown_as.index("green")
    listener = Listener(Tag("like", 0, 3, 0.9), Tag("like", start, start + 9, 0.9))
    monkeypatch.setattr(wishes, "shipped", lambda: listener)
    told = wishes.wishes([SentenceInContext(Passage(text, 4, len(text)), before="why?")], ANA)
    assert told is not None
    assert listener.shown == [shown_as]
    assert [text[wish.start : wish.end] for wish in told[0]] == ["green tea"]


def test_without_a_tagger_nothing_is_told(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(wishes, "shipped", lambda: None)
    assert wishes.wishes([SentenceInContext(Passage.whole("I love tea."))], ANA) is None


def test_a_long_sentence_about_nobody_is_not_worth_asking() -> None:
    assert not worth_asking("The committee approved the budget for the new bridge across the river in June.", ANA)
    assert worth_asking("Ana approved of the budget for the new bridge across the river in June.", ANA)
    assert worth_asking("team sauna", ANA)


def read(text: str, *told: tuple[str, str, float]) -> list[tuple[str, int, str]]:
    heard = [TaggedSpan(kind, text.index(words), text.index(words) + len(words), score) for kind, words, score in told]
    noted = together(SentenceInContext(Passage.whole(plain(text))), [], heard)
    return [(each.kind.value, each.polarity, each.object) for each in noted]


def test_a_wish_that_only_the_tagger_sees_is_noted_when_it_is_sure_enough() -> None:
    assert read("can't get over those dumplings", ("like", "those dumplings", 0.95)) == [("like", 1, "dumplings")]
    assert read("can't get over those dumplings", ("like", "those dumplings", 0.2)) == []


def test_what_is_certain_stays_whatever_the_tagger_hears() -> None:
    text = "I'm allergic to nuts."
    certain = said_in(Passage.whole(text), as_noted("refuse", "nuts", text))
    start = text.index("nuts")
    assert (
        together(SentenceInContext(Passage.whole(text)), certain, [TaggedSpan("like", start, start + 4, 0.99)])
        == certain
    )


@pytest.mark.parametrize(
    ("kind", "words", "sentence", "expected"),
    [
        ("refuse", "peanuts", "peanuts put me in hospital", ("dealbreaker", -1, "peanuts", "allergy:peanut")),
        ("refuse", "hostels", "hostels are where I stop", ("dealbreaker", -1, "hostels", "hostel")),
        ("require", "vegan", "vegan here", ("dealbreaker", 1, "vegan", "diet:animal")),
        ("fact", "40 euros", "40 euros is where I stop", ("dealbreaker", -1, "more than 40 euros", "budget")),
        ("available", "Sundays", "Sundays I'm all yours", ("availability", 1, "sundays", "availability:sunday")),
        (
            "unavailable",
            "samstags",
            "samstags ist bei mir nix",
            ("availability", -1, "samstags (saturdays)", "availability:saturday"),
        ),
        ("unskilled", "darts", "im trash at darts", ("skill", -1, "darts", "skill:dart")),
    ],
)  # fmt: skip
def test_what_the_tagger_sees_is_noted_as_the_rules_would_note_it(
    kind: str, words: str, sentence: str, expected: tuple[str, int, str, str]
) -> None:
    (noted,) = as_noted(kind, words, sentence)
    assert (noted.kind, noted.polarity, noted.object, noted.slot) == (PreferenceKind(expected[0]), *expected[1:])


def test_a_score_is_the_share_of_all_ways_to_label_the_words_that_give_the_word_its_label() -> None:
    chance = np.random.default_rng(0)
    emissions = chance.normal(size=(1, 4, 3)).astype(np.float32)
    starts, moves = chance.normal(size=3).astype(np.float32), chance.normal(size=(3, 3)).astype(np.float32)
    path = best_paths(emissions, [4], starts, moves)
    shares, every = np.zeros(4), 0.0
    for way in itertools.product(range(3), repeat=4):
        total = starts[way[0]] + sum(emissions[0, at, label] for at, label in enumerate(way))
        weight = float(np.exp(total + sum(moves[way[at], way[at + 1]] for at in range(3))))
        every += weight
        shares += [weight * (label == path[0, at]) for at, label in enumerate(way)]
    assert certainties(emissions, [4], starts, moves, path)[0] == pytest.approx(shares / every, abs=1e-5)


def test_a_tagger_that_is_torn_between_dislike_and_refusal_tells_a_dislike() -> None:
    (span,) = spans_of(words_of("no tents"), odds({}, {"B-dislike": 0.25, "B-refuse": 0.35}))
    assert span == TaggedSpan("dislike", 3, 8, pytest.approx(0.6))


@pytest.mark.parametrize(
    ("text", "begins", "things"),
    [("£40", 0.99, ["£40"]), ("writing Python", 0.6, ["writing Python"]), ("tea gin", 0.99, ["tea", "gin"])],
)
def test_words_that_touch_are_one_thing_unless_the_second_plainly_begins_another(
    text: str, begins: float, things: list[str]
) -> None:
    spans = spans_of(words_of(text), odds({"B-like": 1}, {"B-like": begins, "I-like": 1 - begins}))
    assert [text[span.start : span.end] for span in spans] == things


def test_what_the_tagger_makes_of_a_text_hangs_on_no_other_text_and_no_other_thread() -> None:
    tagger = wishes.shipped()
    assert tagger is not None
    texts = ["| I love figs.", "| Tried rowing. Never again, thanks.", f"| See https://example.org/{'a1' * 300} please"]
    with ThreadPoolExecutor(3) as threads:
        alone = list(threads.map(lambda text: next(tagger.odds([text])), texts))
    for text, (words, likely), (_, by_itself) in zip(texts, tagger.odds(texts), alone, strict=True):
        assert words == words_of(text)
        assert likely == pytest.approx(by_itself, abs=0.02)


@pytest.mark.parametrize(
    ("text", "slot"),
    [
        ("Peanuts give me anaphylaxis.", "allergy:peanut"),
        ("Eggs send me into anaphylactic shock.", "allergy:egg"),
        ("Mustard triggers my anaphylaxis.", "allergy:mustard"),
        ("Strawberries give me a rash.", "allergy:strawberri"),
        ("Shellfish gives me hives.", "allergy:shellfish"),
        ("I'm allergic to\u200b mustard.", "allergy:mustard"),
    ],
)
def test_an_allergy_that_is_told_by_its_symptom_is_a_veto(text: str, slot: str) -> None:
    assert [each.slot for each in statements(text, ANA, SAID) if each.kind is PreferenceKind.DEALBREAKER] == [slot]


def test_a_veto_needs_a_binding_word_beside_the_taggers() -> None:
    assert read("Hostels, hm.", ("refuse", "Hostels", 0.8)) == [("dislike", -1, "Hostels")]
    assert read("Hostels, never.", ("refuse", "Hostels", 0.8)) == [("dealbreaker", -1, "Hostels")]


@pytest.mark.parametrize(
    ("text", "tagged", "times"),
    [
        ("The fair is 11 to 14 September.", "September", ["11 to 14 september"]),
        ("Choir on Mondays, 6 to 8 pm.", "Mondays, 6", ["mondays 6 to 8 pm"]),
        ("A stall on the 3rd and 4th of May.", "3rd and 4th of May", ["3rd of may", "4th of may"]),
        ("I can't that weekend.", "weekend", []),
        ("Exams in January.", "January", []),
    ],
)
def test_a_time_is_taken_whole_or_not_at_all(text: str, tagged: str, times: list[str]) -> None:
    assert [time for _, _, time in read(text, ("unavailable", tagged, 0.8))] == times


@pytest.mark.parametrize(
    ("text", "heard"),
    [
        ("Tried rowing. I love it.", ["| Tried rowing. I love it."]),
        ("Rowing? I love it.", ["| Rowing? I love it."]),
        ("The van was parked behind the station when we came back from the post office.", []),
    ],
)
def test_neighbours_are_read_together_and_what_promises_nothing_is_not_read(
    monkeypatch: pytest.MonkeyPatch, text: str, heard: list[str]
) -> None:
    listener = Listener()
    monkeypatch.setattr(wishes, "shipped", lambda: listener)
    statements(text, ANA, SAID)
    assert listener.shown == heard


def test_a_verdict_in_confidence_makes_no_open_wish_of_the_sentence_before() -> None:
    told = statements("Tried rowing. Hated every minute, but don't tell anyone that I did.", ANA, SAID)
    assert [each for each in told if each.polarity < 0 and not each.private] == []
    assert [(each.object, each.polarity) for each in statements("Tried rowing. Hated every minute.", ANA, SAID)] == [
        ("rowing", -1)
    ]
