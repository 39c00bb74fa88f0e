"""The benchmarks that hold rooms on a server with an LLM, against scripted answers."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from evals.negotiation.disputes.cases import DISPUTES
from tests.cli import run_evals
from tests.fakes.agreeable import DECISION, AgreeableEndpoint

pytestmark = pytest.mark.usefixtures("forked_bench_servers")


@pytest.fixture(autouse=True)
def llm(monkeypatch: pytest.MonkeyPatch) -> Iterator[AgreeableEndpoint]:
    with AgreeableEndpoint() as endpoint:
        for name, value in (endpoint.environment | {"PARLEY_RAY__ADDRESS": "none"}).items():
            monkeypatch.setenv(name, value)
        yield endpoint


def measure(folder: Path, *command: str) -> dict[str, Any]:
    """Return the figures of a benchmark's first case."""
    assert run_evals([*command, "--limit=1", f"--out={folder}/out.json"]) == 0
    (figures,) = json.loads((folder / "out.json").read_text())["figures"].values()
    return figures


def test_a_dispute_reports_what_the_group_reads(llm: AgreeableEndpoint, tmp_path: Path) -> None:
    llm.position = "I need a kidney."
    name = "03-family-meeting"
    options = f"--data={DISPUTES / name}", f"--records={tmp_path}", "--judge=other"
    figures = measure(tmp_path, "disputes", "--slow-model", *options)
    saved = tmp_path / "speak_for_me" / name
    assert (figures["by_mediator"], figures["llm_failed"], figures["grade"]) == (1, 0, 5)
    assert 4 <= figures["round_trips"] <= figures["calls"] <= 10
    assert figures["decided"] == 1
    assert json.loads((saved / "result.json").read_text())["calls"][0]["schema"] == "QuestionOutput"
    assert json.loads((saved / "result.json").read_text())["leaked_markers"] == ["kidney"]
    assert llm.position in (saved / "conversation.md").read_text()
    assert DECISION in (saved / "record.md").read_text()


def test_a_written_room_with_another_result_is_wrong(tmp_path: Path) -> None:
    figures = measure(tmp_path, "negotiation", "--slow-model")
    assert [figures[name] for name in ("rooms", "right", "leaks", "llm_failures")] == [1, 0, 0, 0]


def test_large_twins_get_the_entries_of_a_life(llm: AgreeableEndpoint, tmp_path: Path) -> None:
    note = {"at": "2025-03-01T10:00:00", "title": "Sunday", "text": "I like flying my kite."}
    life = tmp_path / "life.json"
    life.write_text(json.dumps({"name": "Lu", "items": {"note:1": note}, "questions": []}))

    options = f"--data={DISPUTES / '03-family-meeting'}", f"--life={life}", f"--records={tmp_path}", "--judge=other"
    figures = measure(tmp_path, "large-twins", *options)
    assert figures["entries_added"] == 1
    assert figures["large_grade"] == 5
    assert figures["large_single_prompt"] == 5
    assert DECISION in (tmp_path / "large/03-family-meeting.md").read_text()
