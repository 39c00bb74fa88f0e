"""Plays a demo story on a test server."""

import re
from pathlib import Path

from rich.console import Console

from parley.client import Client
from parley.client.models import RoomState
from scenarios.demo.runner import run_story
from scenarios.demo.story import load_story


def run_and_check(name: str, url: str, folder: Path) -> tuple[RoomState, str]:
    """Run a story, assert that its checks pass, and return its room and what it printed."""
    console = Console(record=True, width=400)
    assert run_story(load_story(name), url, folder, console) == 0, console.export_text()
    printed = " ".join(console.export_text().split())
    with Client(url) as client:
        return client.get_room_details(re.findall(r"/#/rooms/(\S+)", printed)[-1]), printed
