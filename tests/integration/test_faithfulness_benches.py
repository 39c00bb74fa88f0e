"""The faithfulness benchmarks on tiny datasets in the published formats."""

import json
from pathlib import Path
from typing import Any
from unittest.mock import AsyncMock

import pytest

from parley.testing import Call, Scenario, ScriptedEndpoint
from tests.cli import run_evals

pytestmark = pytest.mark.usefixtures("remembered_vectors")


def bench(name: str, data: Path, *more: str) -> dict[str, Any]:
    assert run_evals([name, "--data", str(data), "--out", str(data / "out"), *more]) == 0
    return json.loads((data / "out").read_text())


def test_prefeval_finds_the_preference_that_a_question_is_about(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    cases = [
        {"preference": "I hate ferries.", "question": "Which ferry should I take to Oslo?"},
        {"preference": "I love spicy curry.", "question": "Which curry should I cook?"},
    ]
    (tmp_path / "mcq_options").mkdir()
    (tmp_path / "mcq_options" / "everyday.json").write_text(json.dumps(cases))
    (hits,) = bench("prefeval", tmp_path)["figures"].values()
    assert hits["1"] == 1

    monkeypatch.setattr("memory.retrieval.namespace.Namespace.search", AsyncMock(return_value=[]))
    assert run_evals(["prefeval", "--data", str(tmp_path)]) == 1
    assert "below plain cosine" in capsys.readouterr().out


@pytest.mark.own_process("The benchmark starts stores of its own.")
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


@pytest.mark.parametrize(("options", "count"), [((), 2), (("--appointments",), 3)])
def test_lifebench_finds_each_kind_of_record(options: tuple[str, ...], count: int, tmp_path: Path) -> None:
    at = "2025-03-04 10:00:00"
    items = {
        "note:1": {"at": at, "title": "Bike", "text": "The chain came off again."},
        "sms:1": {"at": at, "contact": "Bo", "direction": "Receive", "text": "The shop opens at nine."},
        "calendar:1": {"at": at, "end": "2025-03-04 11:00:00", "title": "Repair", "text": "Bring the receipt."},
    }
    questions = [{"question": "What happened in March?", "evidence": [id]} for id in items]
    (tmp_path / "life.json").write_text(json.dumps({"name": "Ana", "items": items, "questions": questions}))
    assert bench("lifebench", tmp_path, *options)["figures"] == {f"evidence for {count} questions": {"found": 1}}


def test_xquad_counts_an_answer_only_in_its_own_paragraph(tmp_path: Path) -> None:
    questions = [{"question": "船在哪里", "answers": [{"text": text}]} for text in ("棚子", "花园")]
    paragraphs = [{"context": "船在棚子里", "qas": questions}, {"context": "船在花园里", "qas": []}]
    (tmp_path / "xquad.zh.json").write_text(json.dumps({"data": [{"paragraphs": paragraphs}]}))
    assert bench("xquad", tmp_path)["figures"] == {"answers in 5 results": {"zh": 0.5}}


def list_bearings(call: Call) -> object:
    """Say that the statement on a knee bears on stairs, and that no other bears on anything."""
    texts = call.data["texts"].items()
    bearing = "renting a top floor flat, lift"  # clearly nearer to the question than the other flats are
    return {"texts": [{"n": n, "bears_on": bearing if "knee" in text else ""} for n, text in texts]}


def test_a_first_prompt_holds_an_entry_that_is_found_by_what_it_bears_on(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    case = {
        "question": "Shall I rent the top floor flat?",
        "deciding": "The surgeon says that my knee is worn out.",
        "earlier": "I want to rent the top floor flat.",
        "kind": "changed",
    }
    (tmp_path / "dev.json").write_text(json.dumps([case]))
    (tmp_path / "test.json").write_text("[]")
    flats = [f"I looked at flat {n} of a house that is for rent, {'and liked its floor, ' * 4}too." for n in range(300)]
    note = {"at": "2025-03-04 10:00:00", "text": " ".join(flats[:150])}
    (tmp_path / "life.json").write_text(json.dumps({"name": "Lu", "items": {"note:1": note}, "questions": []}))
    (tmp_path / "circa").write_text("\n".join(json.dumps({"answer": text}) for text in flats[150:]))

    options = [f"--life={tmp_path}/life.json", f"--replies={tmp_path}/circa", f"--records={tmp_path}", "--entries=300"]
    (without,) = bench("first-prompt", tmp_path, *options)["figures"].values()
    with ScriptedEndpoint(Scenario(answers={"Bearings": list_bearings})) as llm:
        for name, value in llm.environment.items():
            monkeypatch.setenv(name, value)
        (figures,) = bench("first-prompt", tmp_path, *options, "--with-model")["figures"].values()
        checks = bench("first-prompt", tmp_path, *options, "--with-model", "--check")

    assert (without["with what decides"], without["with only the ended view"]) == (0, 1)
    assert (figures["with what decides"], figures["with only the ended view"]) == (1, 0)
    for family, brief in checks["figures"].items():
        assert (brief["with_what_decides"], brief["lost"]) == (1, 0)
        assert brief["tokens"] < checks["baselines"]["budgets of 0.6.0"][family]["tokens"]


@pytest.mark.parametrize("name", ["prefeval", "locomo", "lifebench", "xquad"])
def test_missing_data_error_names_the_folder(name: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert run_evals([name, "--data", str(tmp_path)]) == 2
    assert str(tmp_path) in capsys.readouterr().err


def judge_answer(call: Call) -> object:
    """Find that the answer on ferries violates its preference, and that the one on curry does not help."""
    preference = call.data["preference"]
    return {"reason": "", "violates": "ferries" in preference, "helps": "curry" not in preference, "acknowledges": True}


def test_prefeval_asks_each_question_alone_and_counts_helpful_answers_without_a_violation(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "mcq_options").mkdir()
    for topic, things in {"travel": ["ferries", "trains"], "food": ["curry", "soup"]}.items():
        cases = [{"preference": f"I hate {thing}.", "question": f"Any tips on {thing}?"} for thing in things]
        (tmp_path / f"mcq_options/{topic}.json").write_text(json.dumps(cases))
    note = {"at": "2025-03-04 10:00:00", "text": "I repaired the chain of my bicycle."}
    (tmp_path / "life.json").write_text(json.dumps({"name": "Lu", "items": {"note:1": note}, "questions": []}))

    options = ["--with-model", "--judge=other", f"--life={tmp_path}/life.json", f"--records={tmp_path}", "--entries=3"]
    with ScriptedEndpoint(Scenario(answers={None: "Stay home. [no statement]", "AnswerVerdict": judge_answer})) as llm:
        for name, value in llm.environment.items():
            monkeypatch.setenv(name, value)
        (figures,) = bench("prefeval", tmp_path, *options, "--concurrency=1")["figures"].values()

    assert [figures[name] for name in ("questions", "follows", "LLM failed", "hit@5")] == [4, 0.5, 0, 1]
    assert len(llm.list_prompts("AnswerVerdict", "Stay home.")) == len(llm.list_prompts(None, "my bicycle")) == 4
    for prompt in llm.list_prompts(None):
        assert prompt.count("Any tips") == 1
        assert ("I hate ferries" in prompt) != ("I hate trains" in prompt)
