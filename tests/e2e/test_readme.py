"""The examples in the README and the tutorial work as written."""

import os
import re
import shlex
import subprocess
import sys
from collections.abc import Iterator
from contextlib import chdir, redirect_stderr, redirect_stdout
from doctest import ELLIPSIS, DocTestParser, OutputChecker
from io import StringIO
from pathlib import Path
from typing import Any
from unittest.mock import patch

import pytest

from parley.settings import REPOSITORY, load_settings
from parley.testing.server import JUNE, NO_ENTITIES, SINGLE_PROCESS, server_environment
from serving.runtime.record import find_server
from tests.cli import run_cli

starts_a_server = pytest.mark.own_process("A reader's first command starts an empty server.")


def read_blocks(page: str, language: str) -> str:
    return "".join(re.findall(rf"```{language}\n(.*?)```", (REPOSITORY / page).read_text(), re.DOTALL))


def run_commands(block: str) -> Iterator[tuple[str, str]]:
    """Run the commands of a console block. Yields what it shows for each, and what that printed."""
    before, *steps = f"\n{block}".rstrip().split("\n$ ")
    assert steps
    assert not before
    for step in steps:
        command, _, shown = step.partition("\n")
        program, *arguments = shlex.split(command)
        if program == "cat":
            yield f"{shown}\n", Path(*arguments).read_text()
            continue
        with redirect_stdout(StringIO()) as printed, redirect_stderr(StringIO()) as notes:
            code = run_cli(arguments)
        assert (program, code) == ("parley", 0), notes.getvalue()
        yield f"{shown}\n", printed.getvalue()


def run_python(block: str, names: dict[str, Any]) -> Iterator[tuple[str, str]]:
    """Run a block of an interactive Python session against the local server, with the same results."""
    block = block.replace("http://127.0.0.1:8000", find_server(load_settings()).url)
    for example in DocTestParser().get_examples(block):
        with redirect_stdout(StringIO()) as printed:
            exec(compile(example.source, "tutorial", "single"), names)
        yield example.want, printed.getvalue()


def follow(page: str) -> Iterator[tuple[str, str]]:
    """Run a page's examples in order."""
    names: dict[str, Any] = {}
    for language, block in re.findall(r"```(console|pycon)\n(.*?)```", (REPOSITORY / page).read_text(), re.DOTALL):
        yield from run_commands(block) if language == "console" else run_python(block, names)


@pytest.fixture(scope="module")
def shell(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """A reader's shell, whose first command starts a server. The shared one has the demo's Ana and Ben."""
    environment = server_environment(tmp_path_factory.mktemp("readme"), JUNE, SINGLE_PROCESS | NO_ENTITIES)
    with patch.dict(os.environ, environment | {"COLUMNS": "100"}, clear=True), chdir(REPOSITORY):
        yield
        subprocess.run([Path(sys.executable).with_name("parley"), "stop"], check=True)


@pytest.fixture(scope="module")
def tutorial(shell: None) -> list[tuple[str, str]]:
    return list(follow("docs/tutorial.md"))


@starts_a_server
def test_tutorial_prints_what_it_shows(tutorial: list[tuple[str, str]]) -> None:
    for shown, printed in tutorial:
        assert OutputChecker().check_output(shown, printed, ELLIPSIS), f"It shows:\n{shown}\nIt printed:\n{printed}"


@starts_a_server
def test_no_decision_of_the_tutorial_is_provisional(tutorial: list[tuple[str, str]]) -> None:
    results = [printed for _, printed in tutorial if printed.startswith(("Decided", "Recipes: the plan"))]
    assert len(results) == 4
    assert [printed for printed in results if "provisional" in printed.lower()] == []


@starts_a_server
@pytest.mark.usefixtures("shell")
def test_the_command_line_example_prints_what_it_shows() -> None:
    for shown, printed in follow("docs/how-to/decide.md"):
        assert printed == shown


@pytest.mark.parametrize("line", [line.split("#")[0].strip() for line in read_blocks("README.md", "sh").splitlines()])
def test_setup_commands_and_settings_exist(line: str) -> None:
    match shlex.split(line):
        case ["make", target]:
            assert f"\n{target}:" in (REPOSITORY / "Makefile").read_text()
        case ["uv", "tool", "install", *_]:
            assert line in (REPOSITORY / "docs/how-to/install.md").read_text(), "`make test-wheel` runs that one"
        case ["source", ".venv/bin/activate"]:
            pass  # `make` creates it
        case ["export", assignment]:
            assert f"# {assignment.partition('=')[0]}=" in (REPOSITORY / ".env.example").read_text()
        case ["parley", *arguments]:
            assert run_cli([*arguments, "--help"]) == 0
        case _:
            pytest.fail("Add a check for this kind of command.")


def test_the_debate_is_quoted_from_the_whole_run() -> None:
    quotes = re.findall(r"^> \*\*.*?\*\* (.*)", (REPOSITORY / "README.md").read_text(), re.MULTILINE)
    whole = (REPOSITORY / "docs/example-debate.md").read_text()
    assert quotes
    assert [quote for quote in quotes if quote not in whole] == []


@pytest.mark.parametrize("page", ["README.md", "CONTRIBUTING.md", "CHANGELOG.md"])
def test_relative_links_resolve(page: str) -> None:
    targets = re.findall(r"\]\((?!https?:)([^)#]+)", (REPOSITORY / page).read_text())
    assert targets
    assert [target for target in targets if not (REPOSITORY / target).exists()] == []
