"""The bundled demo stories, run against a real server."""

import re
from pathlib import Path

import pytest
from rich.console import Console

from parley.client import Client
from parley.client.models import RoomState
from scenarios.demo.runner import run_story
from scenarios.demo.story import list_stories, load_story
from tests.e2e.server import RunningServer


def test_all_bundled_stories_are_covered() -> None:
    """The default story is in `page/test_results.py`, which also takes its screenshots."""
    assert sorted(list_stories()) == ["barbecue", "dating-profile", "day-out", "task-split", "vacation"]


def run_and_check(name: str, server: RunningServer, folder: Path) -> tuple[RoomState, str]:
    """Run a story, assert that its checks pass, and return its room and what it printed."""
    console = Console(record=True, width=120)
    assert run_story(load_story(name), server.url, folder, console) == 0, console.export_text()
    printed = console.export_text()
    with Client(server.url) as client:
        return client.get_room(re.findall(r"/#/rooms/(\S+)", printed)[-1]), printed


def test_the_debate_changes_the_day_out(server: RunningServer, tmp_path: Path) -> None:
    room, printed = run_and_check("day-out", server, tmp_path)
    assert room.verdict and not room.verdict.best_guess
    assert [version.previous_leader for version in room.versions] == ["Planetarium · Saturday"]
    assert re.search(r"A plain poll\W+Planetarium · Saturday\W+Decision record", printed)
    assert "Theo will give a lift, which makes this possible." in room.verdict.summary.why
    assert "closed for repairs until August" in (tmp_path / "decision.md").read_text()


def test_the_barbecue_keeps_every_dealbreaker(server: RunningServer, tmp_path: Path) -> None:
    run_and_check("barbecue", server, tmp_path)


def test_the_tasks_are_split_by_skill(server: RunningServer, tmp_path: Path) -> None:
    room, _ = run_and_check("task-split", server, tmp_path)
    assert room.verdict and not room.verdict.provisional


@pytest.mark.slow
def test_vacation_passes_on_ray(ray_server: RunningServer, tmp_path: Path) -> None:
    run_and_check("vacation", ray_server, tmp_path)
