"""The examples in the README and the tutorial work as written."""

import re
import shlex
import subprocess
import sys
from pathlib import Path

import pytest

from parley.settings import REPOSITORY
from tests.cli import run_cli
from tests.e2e.conftest import NO_ENTITIES
from tests.e2e.server import JUNE, SINGLE_PROCESS, server_environment


def read_blocks(page: str, language: str) -> str:
    return "".join(re.findall(rf"```{language}\n(.*?)```", (REPOSITORY / page).read_text(), re.DOTALL))


def test_readme_example_prints_what_it_shows(tmp_path: Path) -> None:
    """The example starts its own server. The shared one has the demo's Ana and Ben."""
    environment = server_environment(tmp_path / "state", JUNE, SINGLE_PROCESS | NO_ENTITIES)

    def run(arguments: str) -> str:
        command = [Path(sys.executable).with_name("parley"), *shlex.split(arguments)]
        result = subprocess.run(command, cwd=REPOSITORY, env=environment, capture_output=True, text=True)
        assert result.returncode == 0, result.stderr
        return result.stdout

    before, *steps = read_blocks("README.md", "console").split("$ parley ")
    assert steps and not before
    try:
        for step in steps:
            arguments, _, expected = step.partition("\n")
            assert run(arguments) == expected
    finally:
        run("stop")


def test_tutorial_shows_the_same_example() -> None:
    assert read_blocks("docs/tutorial.md", "console") == read_blocks("README.md", "console")


@pytest.mark.parametrize("line", [line.split("#")[0].strip() for line in read_blocks("README.md", "sh").splitlines()])
def test_setup_commands_and_settings_exist(line: str) -> None:
    match shlex.split(line):
        case ["make", target]:
            assert f"\n{target}:" in (REPOSITORY / "Makefile").read_text()
        case ["export", assignment]:
            assert f"# {assignment.partition('=')[0]}=" in (REPOSITORY / ".env.example").read_text()
        case ["parley", *arguments]:
            assert run_cli([*arguments, "--help"]) == 0
        case _:
            pytest.fail("Add a check for this kind of command.")


@pytest.mark.parametrize("page", ["README.md", "CONTRIBUTING.md"])
def test_relative_links_resolve(page: str) -> None:
    targets = re.findall(r"\]\((?!https?:)([^)#]+)", (REPOSITORY / page).read_text())
    assert targets
    assert [target for target in targets if not (REPOSITORY / target).exists()] == []
