"""Grading and input files of `evals real-people`."""

from pathlib import Path

import pytest

from evals.faithfulness.real_people import RealPersonCase, read_cases, summarise


@pytest.mark.parametrize(
    ("truth", "scores", "outcome"),
    [
        ({"Tea": -1}, {"Tea": 2.4}, "right"),
        ({"Tea": 1}, {"Tea": 2.4}, "wrong"),
        ({"Tea": 1}, {"Tea": 2.5}, "silent"),
        ({"Tea": 1, "Gin": -1}, {"Tea": 2, "Gin": 1}, "right"),
        ({"Tea": 1, "Gin": -1}, {"Tea": 4, "Gin": 5}, "wrong"),
        ({"Tea": 1, "Gin": -1}, {"Tea": 4.1, "Gin": 4.1}, "silent"),
    ],
)
def test_one_option_is_graded_by_its_side_and_two_by_their_order(truth: dict, scores: dict, outcome: str) -> None:
    assert RealPersonCase(id="1", context="Drink?", truth=truth).grade(scores) == outcome


def test_silence_counts_half_and_tasks_count_equally() -> None:
    right, wrong, silent = ({"outcome": outcome, "llm_failed": False} for outcome in ("right", "wrong", "silent"))
    figures = summarise({"small": [right], "large": [wrong, wrong, silent, silent]})
    assert {task: row["score"] for task, row in figures.items()} == {"small": 100, "large": 25, "mean": 62.5}


def test_a_chat_is_exported_as_of_this_morning() -> None:
    case = RealPersonCase(id="1", chat=[("other", "Tea?"), ("me", "Always")], context="Drink?", truth={"Tea": 1})
    assert [*case.build_files().values()] == [b"20/11/2026, 08:58 - Sam: Tea?\n20/11/2026, 08:59 - Robin: Always\n"]


def test_a_missing_task_says_what_to_do(tmp_path: Path) -> None:
    with pytest.raises(ValueError, match="give --data"):
        read_cases(tmp_path / "redial.jsonl")
