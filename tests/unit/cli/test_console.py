"""The terminal obeys nothing in another person's text."""

import json

import pytest
import typer

from serving.cli import run_program
from serving.cli.console import build_table, report

TEXT = "[/b]a\x1b\x9b\r\u202e\u2066ü"
SHOWN = "[/b]aü"


def test_lines_and_tables_are_plain_text(capsys: pytest.CaptureFixture[str]) -> None:
    report(False, None, TEXT, build_table([TEXT], [[TEXT]]))
    assert capsys.readouterr().out.count(SHOWN) == 3


def test_json_keeps_the_text_in_escapes(capsys: pytest.CaptureFixture[str]) -> None:
    report(True, TEXT)
    printed = capsys.readouterr().out.strip()
    assert (json.loads(printed), printed.isprintable(), "ü" in printed) == (TEXT, True, True)


def test_an_error_is_plain_text(capsys: pytest.CaptureFixture[str]) -> None:
    program = typer.Typer()

    @program.command()
    def fail() -> None:
        raise ValueError(TEXT)

    with pytest.raises(SystemExit):
        run_program(program, "parley", [])
    assert capsys.readouterr().err == f"Error: {SHOWN}\n"
