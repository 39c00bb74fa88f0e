"""`evals features` runs its parts, at a tiny size."""

import json
from pathlib import Path

import pytest

from evals.prose import ProseGenerator
from tests.browser_fixtures import NEEDS_CHROMIUM
from tests.cli import run_evals

pytestmark = pytest.mark.own_process("The benchmark measures programs and servers that it starts itself.")


def run_features(folder: Path, *options: str) -> dict[str, dict[str, float]]:
    prose = ProseGenerator(0)
    sent = {"date_time": "29.12.2023, 22:42:04"}
    messages = [
        {"dia_id": str(number), "clean_text": prose.make_sentence(), "speaker": ("Ana", "Ben")[number % 2], **sent}
        for number in range(200)
    ]
    (folder / "Chat_1.json").write_text(json.dumps({"name": {"speaker_1": "Ana"}, "session_1": messages, "qa": []}))

    assert run_evals(["features", "--data", str(folder), "--out", str(folder / "out.json"), *options]) == 0
    return json.loads((folder / "out.json").read_text())["figures"]


def test_each_size_is_set_beside_its_floor_and_the_smallest(tmp_path: Path) -> None:
    figures = run_features(tmp_path, "--only", "twin", "--scale", "0.01", "--scale", "0.02", "--rounds", "2")

    small, large = (figures[f"library: load and first answer, {scale}x"] for scale in ("0.01", "0.02"))
    assert "growth" not in small
    assert large["growth"] == large["CPU_s"] / small["CPU_s"]
    assert large["to_floor"] == large["CPU_s"] / large["floor_s"]


@NEEDS_CHROMIUM
def test_a_server_is_measured_through_each_interface(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PARLEY_RAY__ADDRESS", "none")
    figures = run_features(tmp_path, "--only", "pdf", "--only", "files", "--only", "profile", "--scale", "0.05")

    assert {name.partition(":")[0] for name in figures} == {"HTTP", "MCP", "command", "page"}
    assert all(row["MB"] > 100 for row in figures.values())
