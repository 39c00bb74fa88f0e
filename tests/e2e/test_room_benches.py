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
    assert run_evals([*command, "--limit=1", "--slow-model", f"--out={folder}/out.json"]) == 0
    (figures,) = json.loads((folder / "out.json").read_text())["figures"].values()
    return figures


def test_a_dispute_reports_what_the_group_reads(llm: AgreeableEndpoint, tmp_path: Path) -> None:
    llm.position = "I need a kidney."
    name = "03-family-meeting"
    options = f"--data={DISPUTES / name}", f"--records={tmp_path}", "--judge=other"
    figures = measure(tmp_path, "disputes", *options)
    saved = tmp_path / "speak_for_me" / name
    assert (figures["by_mediator"], figures["llm_failed"], figures["grade"]) == (1, 0, 5)
    assert 3 <= figures["round_trips"] <= figures["calls"] <= 13
    assert json.loads((saved / "result.json").read_text())["leaked_markers"] == ["kidney"]
    assert llm.position in (saved / "conversation.md").read_text()
    assert DECISION in (saved / "record.md").read_text()


def test_a_written_room_with_another_result_is_wrong(tmp_path: Path) -> None:
    figures = measure(tmp_path, "negotiation")
    assert [figures[name] for name in ("rooms", "right", "leaks", "llm_failures")] == [1, 0, 0, 0]
