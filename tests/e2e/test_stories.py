"""The bundled demo stories, run against a real server."""

import json
from html import unescape
from pathlib import Path
from typing import Any

from rich.console import Console

from scenarios.demo.runner import run_story
from scenarios.demo.story import list_stories, load_story
from tests.e2e.server import RunningServer


def test_all_bundled_stories_are_covered() -> None:
    """The default story is in `page/test_results.py`, which also takes its screenshots."""
    assert sorted(list_stories()) == ["barbecue", "dating-profile", "day-out", "task-split", "vacation"]


def run_and_check(name: str, server: RunningServer, folder: Path) -> dict[str, Any]:
    """Run a story, assert that its checks pass and return its record."""
    console = Console(record=True, width=120)
    assert run_story(load_story(name), server.url, folder, console) == 0, console.export_text()
    assert load_story(name).title in unescape((folder / "report.html").read_text())
    return json.loads((folder / "run.json").read_text())


def test_the_debate_changes_the_day_out(server: RunningServer, tmp_path: Path) -> None:
    record = run_and_check("day-out", server, tmp_path)
    summary, [version] = record["room"]["verdict"]["summary"], record["room"]["versions"]
    assert not record["room"]["verdict"]["best_guess"]
    assert version["previous_leader"] == record["poll"]["winner"] == "Planetarium · Saturday"
    assert "Theo will give a lift, which makes this possible." in summary["why"]
    assert "closed for repairs until August" in (tmp_path / "decision.md").read_text()


def test_the_barbecue_keeps_every_dealbreaker(server: RunningServer, tmp_path: Path) -> None:
    run_and_check("barbecue", server, tmp_path)


def test_the_tasks_are_split_by_skill(server: RunningServer, tmp_path: Path) -> None:
    assert not run_and_check("task-split", server, tmp_path)["room"]["verdict"]["provisional"]


def test_vacation_passes_on_ray(ray_server: RunningServer, tmp_path: Path) -> None:
    run_and_check("vacation", ray_server, tmp_path)
