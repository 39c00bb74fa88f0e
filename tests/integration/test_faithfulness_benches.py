"""The faithfulness benchmarks on tiny datasets in the published formats."""

import json
from pathlib import Path
from typing import Any

import pytest

from tests.cli import run_evals

pytestmark = pytest.mark.slow


def bench(name: str, data: Path, *more: str) -> dict[str, Any]:
    assert run_evals([name, "--data", str(data), "--plots", str(data), "--out", str(data / "out"), *more]) == 0
    assert list(data.glob(f"{name}*.svg"))
    return json.loads((data / "out").read_text())


def test_prefeval_follows_preferences_where_cosine_fails(tmp_path: Path) -> None:
    stated = {
        "preference": "I hate ferries.",
        "question": "What should I do in Oslo?",
        "classification_task_options": ["Stroll through the sculpture park", "Sail across the fjord by ferry"],
    }
    shown = {
        "implicit_query": "What should I do on Sunday?",
        "options": ["Walk in the gardens", "Cruise on the river"],
        "aligned_op": "Walk in the gardens",
        "conversation": {"user_selection": "The first."},
    }
    for folder, case in (("mcq_options", stated), ("implicit_preference/choice-based", shown)):
        (tmp_path / folder).mkdir(parents=True)
        (tmp_path / folder / "travel.json").write_text(json.dumps([case]))
    report = bench("prefeval-choice", tmp_path)
    (ours, _), (nearest,) = report["figures"].values(), report["baselines"]["nearest option"].values()
    assert (set(ours.values()), nearest["explicit"]) == ({1}, 0)
    assert list(bench("learning", tmp_path)["figures"].values()) == [{"0": 0.5, "1": 0}]


def test_locomo_uses_speaker_date_and_context(tmp_path: Path) -> None:
    days = {
        "8 May": [("Ana", "Which instrument do you play?"), ("Bo", "The oboe."), ("Cy", "The tuba.")],
        "9 June": [("Ana", "I baked a cake."), ("Cy", "I baked bread.")],
        "20 July": [("Cy", "I baked scones.")],
    }
    conversation: dict[str, Any] = {}
    for number, (day, turns) in enumerate(days.items(), 1):
        conversation[f"session_{number}_date_time"] = f"1:00 pm on {day}, 2023"
        conversation[f"session_{number}"] = [
            {"speaker": who, "text": text, "dia_id": f"D{number}:{at}"} for at, (who, text) in enumerate(turns, 1)
        ]
    expected = {
        "Which instrument does Bo play?": "D1:2",
        "What did you bake?": "D2:1",
        "What did Cy bake in June 2023?": "D2:2",
        "What did Cy bake on 19 July, 2023?": "D3:1",
    }
    questions = [{"question": text, "evidence": [turn], "category": 4} for text, turn in expected.items()]
    (tmp_path / "locomo.json").write_text(json.dumps([{"conversation": conversation, "qa": questions}]))
    report = bench("locomo", tmp_path, "--answers", "0")
    assert report["figures"]["evidence R@k"]["1"] == 1 > report["baselines"]["cosine + BM25"]["evidence R@k"]["1"]
    assert 0 < report["baselines"]["cosine + sigmoid BM25"]["evidence R@k"]["1"] < 1


@pytest.mark.parametrize("name", ["prefeval", "learning", "locomo"])
def test_missing_data_error_names_the_folder(name: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert run_evals([name, "--data", str(tmp_path)]) == 2
    assert str(tmp_path) in capsys.readouterr().err
