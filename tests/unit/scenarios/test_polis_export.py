"""Reading a Polis export for a room, and comparing groups with those of Polis."""

import json
from pathlib import Path

import pytest

from evals.opinion_groups import measure_adjusted_rand
from scenarios.demo.polis import read_export
from tests.cli import run_cli, run_evals
from tests.polis import write_polis_export


def test_rejected_and_repeated_statements_are_left_out(tmp_path: Path) -> None:
    export = read_export(write_polis_export(tmp_path))
    assert (export.topic, len(export.votes)) == ("What should the town do?", 26)
    assert export.statements["2"] == "Plant trees, and water them"
    assert export.votes[0] == {"0": 5, "1": 0, "5": 2.5, "6": 0, "7": 0, "8": 5}
    assert list(read_export(tmp_path, 2).votes) == [2, 3]


def test_other_folder_is_refused(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert run_cli(["rooms", "import-polis", str(tmp_path)]) == 2
    assert "Give a folder with comments.csv" in capsys.readouterr().err


def test_benchmark_compares_with_the_exported_groups(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert run_evals(["opinion-groups", "--data", str(write_polis_export(tmp_path)), "--json"]) == 0
    (figures,) = json.loads(capsys.readouterr().out)["figures"].values()
    assert (figures["people"], figures["groups"], figures["adjusted Rand index"]) == (24, 2, 1)
    assert measure_adjusted_rand("aabc", "xxyy") == pytest.approx(4 / 7)
