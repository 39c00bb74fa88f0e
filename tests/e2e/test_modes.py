"""Choosing a mode on the command line."""

from pathlib import Path

import pytest

from tests.cli import run_cli
from tests.e2e.server import ApiClient


def test_the_command_line_asks_for_the_mode_and_shows_what_it_covers(
    client: ApiClient, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    def run(*arguments: str) -> str:
        assert run_cli([*arguments, "--url", str(client.http.base_url)]) == 0
        return " ".join(" ".join(capsys.readouterr()).split())

    uid, project, view = client.create_person("moda"), "modes", "I think rents should be capped."
    client.create_project(project, uid, client.create_person("modo"))
    client.api.change_disclosure("modo", project, mode="only_vote")
    client.ask(uid, view)
    decide = ("decide", "Pizza or soup?", "--with", uid, "--with", "modo", "--project", project)
    assert "parley mode PERSON modes" in run(*decide)
    assert "not chosen yet" in run("mode", uid, project)

    run("mode", uid, project, "speak_for_me", "--release")
    assert [each.words for each in client.api.get_disclosure(uid, project).entries if each.listed] == [view]
    assert "parley mode" not in run(*decide)

    notes = tmp_path / "notes.md"
    notes.write_text("I love pizza.")
    assert "“I love pizza.”" in run("import", str(notes), "--person", uid)
