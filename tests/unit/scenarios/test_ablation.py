"""What the parts of the reader of preferences are worth: that each can be left out, and how it is counted."""

import json
from pathlib import Path

import pytest

from ingestion.statements.reader import statements
from parley.settings import REPOSITORY
from scenarios.__main__ import main
from scenarios.benchmarks.preferences.ablation import agreement
from scenarios.benchmarks.preferences.marked_sentences import read_line, read_lines
from scenarios.benchmarks.preferences.reader_parts import PARTS, left_out
from scenarios.benchmarks.preferences.scoring import LABELS
from tests.unit.scenarios.test_preference_bench import found
from tests.unit.statements.scores import ANA, SAID

pytestmark = pytest.mark.slow

TRAINING = REPOSITORY / "tools" / "preference_sentences"

ITS_OWN = {
    "tagger": "ramen > everything else on this earth",
    "certainties": "I am allergic to cats.",
    "hedges": "I am allergic to nuts, I suppose.",
    "questions": "I am allergic to nuts?",
    "interviews": "Do you drive? Yes",
    "weekdays": "Wednesday: from 3 pm",
    "boxes": "Where shall we go? [x] riverside [ ] hills",
}
"""A text for each part that reads otherwise without it, where the tagger is silent too."""


def told(text: str) -> list[tuple[str, int, str]]:
    return [(found.kind.value, found.polarity, found.object) for found in statements(text, ANA, SAID)]


@pytest.mark.parametrize("part", PARTS)
def test_each_part_can_be_left_out_and_is_there_again_afterwards(part: str) -> None:
    others = {"tagger"} - {part}
    with left_out(others):
        whole = told(ITS_OWN[part])
        with left_out([part]):
            assert told(ITS_OWN[part]) != whole
        assert told(ITS_OWN[part]) == whole


@pytest.mark.parametrize(
    ("kind", "polarity", "thing", "right"),
    [
        ("like", 1, "a slow hike", 1.0),
        ("interest", 1, "hiking", 1.0),
        ("skill", 1, "hiking", 0.0),
        ("dislike", -1, "hiking", 0.0),
        ("like", 1, "the beach", 0.0),
    ],
)
def test_a_statement_is_right_by_its_kind_its_sign_and_a_word(
    kind: str, polarity: int, thing: str, right: float
) -> None:
    line = read_line("so what do we do ||| {like|hiking} over {over|the beach} and no {refuse|trains}", "chat")
    figures = agreement([(line, [found(kind, polarity, thing)])])
    assert (figures["precision"], figures["recall"]) == (right, right / 2)


def test_what_is_found_where_nothing_is_marked_costs_precision() -> None:
    marked, plain = read_line("{like|tea} pls", "chat"), read_line("the bus is late", "chat")
    figures = agreement([(marked, [found("like", 1, "tea")]), (plain, [found("dislike", -1, "bus")])])
    assert figures == {"precision": 0.5, "recall": 1.0, "F1": pytest.approx(2 / 3)}


def test_strangers_sentences_are_many_in_many_styles_and_none_was_ever_trained_on() -> None:
    strangers = read_lines(LABELS, to_measure=True)
    trained_on = {line.text.casefold() for line in read_lines(TRAINING)}
    told = {line.text.casefold() for line in strangers if len(line.text.split()) > 3}  # "no" is anybody's
    assert len(strangers) >= 500
    assert len({line.style for line in strangers}) >= 10
    assert {line.is_german for line in strangers} == {True, False}
    assert len(told & trained_on) == 0


def test_what_is_for_measuring_is_refused_to_the_trainer() -> None:
    trainer = (REPOSITORY / "tools" / "train_statements.py").read_text(encoding="utf-8")
    assert "read_lines(given.sentences)" in trainer  # it needs torch: it cannot be run here
    with pytest.raises(ValueError, match=r"strangers_english.txt is for measuring only"):
        read_lines(LABELS)


def test_the_command_prints_the_whole_reader_beside_the_one_without_a_part(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "figures.json"
    assert (
        main(["bench", "preferences", "--without", "certainties+boxes", "tagger", "--limit", "3", "--json", str(file)])
        == 0
    )
    printed = capsys.readouterr().out
    assert all(name in printed for name in ("open half", "all sentences", "everything", "without certainties+boxes"))
    told = json.loads(file.read_text(encoding="utf-8"))
    assert set(told["baselines"]) == {"without certainties+boxes", "without tagger"}
    assert set(told["figures"]["open half"]) == {"precision", "recall", "F1"}


def test_what_leaves_is_never_chosen_by_the_sealed_half(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["bench", "preferences", "--half", "sealed", "--without", "boxes"]) == 2
    assert "the sealed half never tells what leaves" in capsys.readouterr().err


def test_a_part_that_is_not_there_is_said_to_be_none(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit):
        main(["bench", "preferences", "--without", "magic"])
    assert "no part of the reader: magic; there are tagger," in capsys.readouterr().err
