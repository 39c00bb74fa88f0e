"""Data of another format is refused, and stays as it is."""

from pathlib import Path

import pytest

from tests.cli import run_cli

pytestmark = pytest.mark.core


def list_contents(folder: Path) -> dict[Path, tuple[int, int]]:
    return {path: (path.stat().st_mode, path.stat().st_mtime_ns) for path in (folder, *folder.rglob("*"))}


@pytest.fixture
def state(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    (tmp_path / "postgres" / "data").mkdir(parents=True)
    (tmp_path / "postgres" / "data" / "PG_VERSION").write_text("18\n")
    (tmp_path / "postgres" / "format").write_text("3\n")
    monkeypatch.setenv("PARLEY_STATE", str(tmp_path))
    return tmp_path


@pytest.mark.parametrize(
    "command",
    ["serve", "serve --share", "people add ana", "doctor", "rebuild", "backup b", "token ana", "reset --yes", "demo"],
)
def test_an_old_state_folder_is_refused(command: str, state: Path, capsys: pytest.CaptureFixture[str]) -> None:
    before = list_contents(state)
    assert run_cli(command.split()) == 2
    assert "Start it once with 0.6.0 (commit 0c1ab866)" in capsys.readouterr().err
    assert list_contents(state) == before


def test_a_state_folder_without_a_marker_is_refused(state: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (state / "postgres" / "format").unlink()
    assert run_cli(["serve"]) == 2
    assert "Start it once with 0.6.0 (commit 0c1ab866)" in capsys.readouterr().err


def test_a_newer_state_folder_is_refused(state: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (state / "postgres" / "format").write_text("999")
    assert run_cli(["serve"]) == 2
    assert "a newer Parley" in capsys.readouterr().err
