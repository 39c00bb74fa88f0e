"""What all `parley` commands have in common: help, JSON output and error handling."""

import json
import subprocess
import sys
from collections.abc import Iterator
from io import StringIO
from pathlib import Path
from typing import Any

import pytest
from typer.main import get_command

from serving.cli import app
from serving.cli.console import report
from tests.cli import run_cli


@pytest.fixture(autouse=True)
def state(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PARLEY_STATE", str(tmp_path))


def list_commands(group: Any) -> Iterator[Any]:
    for command in group.commands.values():
        yield from list_commands(command) if hasattr(command, "commands") else [command]


def test_every_command_has_help_and_json() -> None:
    commands = list(list_commands(get_command(app)))
    assert {"serve", "decide", "import", "simulate"} <= {command.name for command in commands}
    for command in commands:
        assert command.help, command.name
        assert all(parameter.help for parameter in command.params), command.name
        assert any("--json" in parameter.opts for parameter in command.params), command.name


@pytest.mark.own_process("Only a fresh interpreter shows what the command imports.")
def test_help_imports_no_heavy_library() -> None:
    command = [sys.executable, "-X", "importtime", "-m", "serving", "--help"]
    result = subprocess.run(command, capture_output=True, text=True, check=True)
    imported = {line.rpartition("|")[2].strip() for line in result.stderr.splitlines()}
    assert imported & {"typer", "pydantic", "numpy", "httpx", "ray", "fastapi"} == {"typer"}


@pytest.mark.parametrize(
    ("command", "key"),
    [("stop", "stopped"), ("doctor", "checks"), ("token ana", "token")],
)
def test_json_is_the_only_output(command: str, key: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert run_cli([*command.split(), "--json"]) == 0
    assert key in json.loads(capsys.readouterr().out)


@pytest.mark.parametrize(
    ("command", "message"),
    [
        ("demo picnic", "Unknown story"),
        ("token Bot! --operator", "lower-case letters"),
        ("backup unused.tar.gz", "no data in"),
    ],
)
def test_expected_error_is_one_line(command: str, message: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert run_cli(command.split()) == 2
    [line] = capsys.readouterr().err.splitlines()
    assert line.startswith("Error: ")
    assert message in line


@pytest.mark.parametrize(("typed", "deleted"), [("yes", False), ("delete everything", True)])
def test_reset_needs_confirmation(typed: str, deleted: bool, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "originals").mkdir()
    monkeypatch.setattr(sys, "stdin", StringIO(f"{typed}\n"))
    assert run_cli(["reset"]) == (0 if deleted else 2)
    assert (tmp_path / "originals").exists() != deleted


def test_output_has_no_escape_sequences(capsys: pytest.CaptureFixture[str]) -> None:
    report(False, None, "[bold]a\x1b[2J\x9bb")
    assert capsys.readouterr().out == "[bold]a[2Jb\n"
