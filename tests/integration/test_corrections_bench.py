"""`evals corrections`, with a scripted LLM."""

import json
from pathlib import Path

import pytest

from parley.testing import Scenario, ScriptedEndpoint
from tests.cli import run_evals

CASE = {
    "id": "hut",
    "notes": "I love bargains.",
    "project": "A garden.",
    "question": "Which hut shall we buy?",
    "correction": "I love oak.",
    "later_question": "Which bench shall we buy?",
    "later_truth": "The one of oak.",
}


def test_the_judge_reads_what_the_twin_says_after_a_correction(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "cases.yaml").write_text(json.dumps([CASE]))
    with ScriptedEndpoint(Scenario(question="hut", guesses={"Sam": "The cheap one."})) as llm:
        llm.play(Scenario(answers={"LaterAnswer": lambda call: {"is_right": "oak" in call.data["statement"]}}))
        for name, value in llm.environment.items():
            monkeypatch.setenv(name, value)
        paths = [f"--data={tmp_path}/cases.yaml", f"--records={tmp_path}", f"--out={tmp_path}/result.json"]
        assert run_evals(["corrections", *paths]) == 0

    figures = json.loads((tmp_path / "result.json").read_text())["figures"]
    assert figures == {"all": {"cases": 1, "guessed": 1, "later_right": 1}}
    assert json.loads((tmp_path / "hut.json").read_text())["guess"] == "The cheap one."
