"""Loading stories, parsing event streams, and starting a demo."""

import json
from functools import partial
from itertools import repeat
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import httpx
import pytest
from rich.console import Console

from ingestion.parsers.base import ParseOptions
from ingestion.parsers.registry import parse_file
from parley.client import Client, Timeouts
from parley.client.calls import ServerEvent
from parley.settings import REPOSITORY
from parley.text.controls import strip_control_characters
from scenarios.demo import command, runner
from scenarios.demo.runner import run_story
from scenarios.demo.story import (
    Story,
    list_stories,
    load_story,
)
from tests.cli import run_cli
from tests.sse import parse_events


@pytest.fixture
def story(tmp_path: Path) -> Story:
    for person in ("ines", "bo", "cy"):
        (tmp_path / f"{person}.md").write_text(f"I am {person}.", encoding="utf-8")
    output = {
        "title": "A small barbecue",
        "now": "2026-06-01T08:00:00Z",
        "project": {"id": "bbq", "title": "Barbecue", "context": ["Eight chairs."]},
        "people": [
            {"id": "ines", "name": "Inês Alves", "files": ["ines.md"], "ask": "What do you like?"},
            {"id": "bo", "name": "Bo", "files": ["bo.md"], "ask": "What do you bring?"},
            {"id": "cy", "name": "Cy", "files": ["cy.md"], "ask": "What must you not eat?"},
        ],
        "room": {"question": "Which day, and what to eat?"},
        "expect": {"never_chosen": ["satay"]},
    }
    (tmp_path / "scenario.yaml").write_text(json.dumps(output), encoding="utf-8")
    return load_story(tmp_path)


@pytest.mark.parametrize("name", list_stories())
def test_bundled_story_is_valid(name: str) -> None:
    story = load_story(name)
    assert story.now.utcoffset() is not None
    assert all(person.ask.endswith("?") for person in story.people if person.ask)
    has_calendar = any(story.resolve_file(file).suffix == ".ics" for person in story.people for file in person.files)
    assert has_calendar == (name in ("barbecue", "day-out", "vacation"))  # the stories that choose a date


@pytest.mark.parametrize("name", ["barbecue", "dating-profile"])
def test_the_private_words_of_a_default_story_are_in_its_files(name: str) -> None:
    story = load_story(name)
    files = [story.resolve_file(file) for person in story.people for file in person.files]
    text = " ".join(str(parse_file(file.name, file.read_bytes(), ParseOptions(now=story.now))) for file in files)
    assert story.expect.private
    assert [words for words in story.expect.private if words not in text] == []


def test_unknown_story_error_lists_the_stories() -> None:
    with pytest.raises(ValueError, match="barbecue, dating-profile, day-out, task-split, vacation, website"):
        load_story("picnic")


@pytest.mark.parametrize(
    ("path", "value", "expected"),
    [
        (("people", 0, "files"), ["nothing.md"], "The file nothing.md is missing"),
        (("people", 0, "files"), ["../../etc/passwd"], "is outside the story's folder"),
        (("people", 1, "id"), "ines", "same id"),
        (("now",), "2026-06-01T09:00:00", "timezone"),
        (("titel",), "typo", "'titel'.*no such field"),
    ],
)
def test_invalid_story_error_names_the_problem(
    story: Story, path: tuple[Any, ...], value: object, expected: str
) -> None:
    file = story.folder / "scenario.yaml"
    output: Any = json.loads(file.read_text(encoding="utf-8"))
    place = output
    for name in path[:-1]:
        place = place[name]
    place[path[-1]] = value
    file.write_text(json.dumps(output), encoding="utf-8")
    with pytest.raises(ValueError, match=expected):
        load_story(story.folder)


STREAM = ': hello\r\nid: 7\r\nevent: move\r\ndata: {"text":\r\ndata: "a\u2028b"}\r\n\r\ndata: x\r\n\r\ndata: cut off'


@pytest.mark.parametrize("size", [1, 2, 3, 7, 1000])
def test_events_are_parsed_for_any_chunk_size(size: int) -> None:
    pieces = [STREAM[start : start + size] for start in range(0, len(STREAM), size)]
    assert list(parse_events(pieces)) == [
        ServerEvent("move", '{"text":\n"a\u2028b"}', "7"),
        ServerEvent("message", "x", "7"),
    ]


def test_control_characters_are_stripped() -> None:
    assert strip_control_characters("a\x1b[2Jb\rc\x9bd\ne") == "a[2Jbcd\ne"


# Running a story


@pytest.mark.parametrize(("offline", "expected"), [(False, ["secret", "scripted"]), (True, [None, None])])
def test_the_demo_takes_the_llm_from_the_settings_but_not_the_stores(
    offline: bool, expected: list[str | None], story: Story, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / ".env").write_text("OPENAI_API_KEY=secret\nPARLEY_MODEL__NAME=scripted\n")
    monkeypatch.setenv("PARLEY_ENV_FILE", str(tmp_path / ".env"))
    monkeypatch.setenv("PARLEY_STATE", str(tmp_path))
    monkeypatch.setenv("PARLEY_STORES__POSTGRES_URL", "postgresql://real/data")
    start = Mock(return_value=Mock(returncode=0, stdout='{"url": "http://api"}'))
    monkeypatch.setattr("subprocess.run", start)
    monkeypatch.setattr("signal.signal", Mock())
    monkeypatch.setattr(command, "run_story", Mock())
    command.run_demo(story, tmp_path, Console(quiet=True), own_stores=False, offline=offline, interactive=False)
    environment = start.call_args.kwargs["env"]
    assert [environment.get(name) for name in ("OPENAI_API_KEY", "PARLEY_MODEL__NAME")] == expected
    assert "PARLEY_STORES__POSTGRES_URL" not in environment
    assert not environment["PARLEY_ENV_FILE"]


@pytest.mark.parametrize(
    ("key", "options", "expected"),
    [("", [], "barbecue"), ("k", [], "dating-profile"), ("k", ["--offline"], "barbecue")],
)
def test_the_default_story_depends_on_the_llm(
    key: str, options: list[str], expected: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    if key:
        monkeypatch.setenv("OPENAI_API_KEY", key)
    monkeypatch.setattr(command, "run_demo", run := Mock(return_value=0))
    assert run_cli(["demo", *options]) == 0
    assert run.call_args.args[0].name == expected


def test_natural_files_need_an_llm(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("signal.signal", Mock())
    assert run_cli(["demo", "dating-profile", "--offline"]) == 2
    assert "Only an LLM" in capsys.readouterr().err


@pytest.mark.parametrize(
    ("response", "expected"),
    [
        (httpx.Response(422, json={"title": "Unsupported", "detail": "Empty", "what_to_do": "Fill it"}), "Fill it"),
        (httpx.Response(200, json={}), "does not match its schema"),
        (httpx.ConnectError("refused"), "got no response: refused"),
    ],
)
def test_a_failed_request_is_shown(
    response: object, expected: str, story: Story, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    transport = httpx.MockTransport(Mock(side_effect=repeat(response)))
    console = Console(record=True, width=200)
    monkeypatch.setattr(runner, "Client", partial(Client, transport=transport))
    assert run_story(story, "http://api", tmp_path, console, Timeouts(sleep=Mock())) == 1
    assert expected in console.export_text()


REFERENCE = (REPOSITORY / "docs/reference/scenario.md").read_text()


def test_the_example_of_the_reference_is_a_story(tmp_path: Path) -> None:
    (tmp_path / "scenario.yaml").write_text(REFERENCE.partition("```yaml\n")[2].partition("```")[0])
    assert load_story(tmp_path).members == ["ana", "ben"]
