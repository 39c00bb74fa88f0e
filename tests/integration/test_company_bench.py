"""`evals company`, with a scripted LLM."""

import json
from pathlib import Path

import pytest

from parley.testing import Call, Scenario, ScriptedEndpoint
from tests.cli import run_evals

pytestmark = [
    pytest.mark.usefixtures("one_root"),
    pytest.mark.own_process("The benchmark starts the server that it measures."),
]


def chat(call: Call) -> str:
    return "From the twin. [no statement]" if "<evidence>" in call.prompt else "From the plain chat."


def prefer_the_twin(call: Call) -> dict[str, object]:
    first, second = ("twin" in call.data[place]["reply"] for place in ("first", "second"))
    return {"reason": "", "is_first_good": first, "is_second_good": second, "better": "first" if first else "second"}


def test_both_chats_know_the_person_and_are_judged_in_either_order(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with ScriptedEndpoint(Scenario(answers={None: chat, "TurnGrades": prefer_the_twin})) as llm:
        for name, value in llm.environment.items():
            monkeypatch.setenv(name, value)
        assert run_evals(["company", "--limit=2", f"--records={tmp_path}", f"--out={tmp_path}/result.json"]) == 0

    result = json.loads((tmp_path / "result.json").read_text())
    assert result["figures"] == {"all": {"turns": 2, "good": 2, "at_least_as_good": 2}}
    assert result["baselines"] == {"plain": {"all": {"turns": 2, "good": 0, "at_least_as_good": None}}}
    assert len({call.data["first"]["reply"] for call in llm.calls if call.schema == "TurnGrades"}) == 2

    prompts = llm.list_prompts(None)
    assert len(prompts) == 4
    for known in ("bike mechanic", "Church garage confirmed", "opening in six weeks"):
        assert all(known in prompt for prompt in prompts), known
    assert not any("leaves room to talk" in prompt for prompt in prompts)
