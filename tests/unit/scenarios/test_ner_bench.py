"""The entity benchmark: what it reads, what it counts, and what the command prints."""

import json
from pathlib import Path

import pytest

from evals.entities.data_sets import DATASETS, LabelledSentence, NerDataset, parse_conll, read_split
from evals.entities.scoring import NO_HANDLES, find_split_handles, score_mentions, to_token_spans
from ingestion.entities import EntityType, Mention
from tests.cli import run_evals

pytestmark = pytest.mark.slow

TWEETS = next(dataset for dataset in DATASETS if dataset.name == "Broad Twitter")
PROSE = next(dataset for dataset in DATASETS if dataset.name == "UNER-EWT")

SENTENCE = LabelledSentence(
    ("Ana", "Brandt", "met", "Bo", "in", "#Porto", "."), ((0, 2, "person"), (3, 4, "person"), (5, 6, "place"))
)


def mention(sentence: LabelledSentence, text: str, kind: EntityType) -> Mention:
    start = sentence.text.index(text)
    return Mention(type=kind, text=text, start=start, end=start + len(text))


def test_parses_conll_columns() -> None:
    text = "Ana\tB-PER\nBrandt\tI-PER\n's\tO\n\nIn\tO\nRio\tB-LOC\nBonn\tB-LOC\n"
    assert list(parse_conll(text, TWEETS)) == [
        LabelledSentence(("Ana", "Brandt", "'s"), ((0, 2, "person"),)),
        LabelledSentence(("In", "Rio", "Bonn"), ((1, 2, "place"), (2, 3, "place"))),
    ]


def test_parses_numbered_lines_and_comments() -> None:
    text = "# sent_id = 1\n1\tAna\tB-PER\t-\t-\n2\t#1\tO\t-\t-\n"
    assert list(parse_conll(text, PROSE)) == [LabelledSentence(("Ana", "#1"), ((0, 1, "person"),))]


def test_malformed_line_reports_its_number() -> None:
    with pytest.raises(ValueError, match="line 2"):
        list(parse_conll("Ana O\nBrandt\n", TWEETS, "file"))


def test_unmapped_label_becomes_other() -> None:
    cross = NerDataset("x", {}, {"writer": "person"})
    assert next(parse_conll("Ana B-writer\nNobel B-award\n", cross)).spans == ((0, 1, "person"), (1, 2, "other"))


def test_mentions_map_to_token_spans() -> None:
    mentions = [
        mention(SENTENCE, "Ana Brandt", "PERSON"),
        mention(SENTENCE, "Porto", "GPE"),
        mention(SENTENCE, "met", "DATE"),
    ]
    assert to_token_spans(SENTENCE, mentions) == {(0, 2, "person"), (5, 6, "place")}


def test_scores_by_type_and_overall() -> None:
    found = [
        mention(SENTENCE, "Ana Brandt", "PERSON"),
        mention(SENTENCE, "Bo", "ORG"),
        mention(SENTENCE, "Porto", "GPE"),
    ]
    figures = score_mentions([SENTENCE], [found])[""]
    assert (figures["person precision"], figures["person recall"]) == (100.0, 50.0)
    assert (figures["place f1"], figures["overall precision"], figures["overall f1"]) == (100.0, 66.7, 66.7)
    assert "organisation f1" not in figures  # the set has none to be found


def test_the_interval_narrows_with_more_sentences() -> None:
    def measure_width(pairs: int) -> float:
        found = [[mention(SENTENCE, "Porto", "GPE")], []] * pairs
        figures = score_mentions([SENTENCE] * len(found), found)[""]
        low, f1, high = (figures[f"overall f1{end}"] or 0 for end in (" from", "", " to"))
        assert low < f1 < high
        return high - low

    assert measure_width(200) < measure_width(10) / 3


def test_precision_is_none_without_predictions() -> None:
    assert score_mentions([SENTENCE], [[]])[""]["person precision"] is None


def test_scores_with_and_without_split_handles() -> None:
    cut = LabelledSentence(("RT", "@", "ana_b", ":", "Bo"), ((1, 2, "person"), (2, 3, "person"), (4, 5, "person")))
    figures = score_mentions([cut], [[mention(cut, "Bo", "PERSON")]])
    assert find_split_handles(cut) == {1, 2}
    assert (figures[""]["person recall"], figures[NO_HANDLES]["person recall"]) == (33.3, 100.0)


def test_missing_split_is_empty(tmp_path: Path) -> None:
    assert read_split(tmp_path, TWEETS, "dev") == []


def test_command_reports_missing_data(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert run_evals(["ner", "--data", str(tmp_path)]) == 2
    assert "no dev or test part" in capsys.readouterr().err


def test_command_prints_tables_and_writes_json(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    folder = tmp_path / "broad_twitter_corpus" / "splits"
    folder.mkdir(parents=True)
    (folder / "btc.dev").write_text("Angela\tB-PER\nMerkel\tI-PER\nleft\tO\nBerlin\tB-LOC\n.\tO\n\n")
    out = tmp_path / "figures.json"

    assert run_evals(["ner", "--data", str(tmp_path), "--out", str(out)]) == 0

    printed = capsys.readouterr().out
    assert "tweets: Broad Twitter dev" in printed
    assert "tokens per CPU second" in printed
    figures = json.loads(out.read_text())["figures"]
    assert figures["tweets/Broad Twitter dev/spacy"]["place names"] == 1


def test_skipped_sentences_are_those_of_the_same_limit(tmp_path: Path) -> None:
    (tmp_path / "wnut17").mkdir()
    (tmp_path / "wnut17" / "emerging.dev.conll").write_text("".join(f"and\tB-person\n{n}\tO\n\n" for n in range(9)))

    def list_missed(option: str) -> list[str]:
        details = tmp_path / "errors.jsonl"
        assert run_evals(["ner", "--data", str(tmp_path), option, "4", "--details", str(details)]) == 0
        errors = [json.loads(line) for line in details.read_text().splitlines()]
        return [error["text"] for error in errors if error["missed"] == ["and (person)"]]

    assert sorted(list_missed("--limit") + list_missed("--skip")) == [f"and {n}" for n in range(9)]
