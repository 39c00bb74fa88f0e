"""Save what this version stores, for the upgrade tests of later ones."""

import argparse
import asyncio
import tempfile
from pathlib import Path

from parley import Twin
from parley.testing import ScriptedEndpoint
from parley.testing.server import running_server
from parley.testing.waiting import wait_for
from tests.contracts.sample_events import list_project_events, list_room_events, list_twin_events
from tests.e2e.server import ApiClient, get_winner
from tests.releases.state import (
    ANA,
    BEN,
    COMMENT,
    PROJECT,
    RELEASES,
    SETTINGS,
    Release,
    hash_migrations,
    observe,
    save_state,
)

NOTES = """Date: 2026-05-01

I am allergic to peanuts. I love hiking. I love opera.

The spare key is under the blue pot.
"""
CALENDAR = """BEGIN:VCALENDAR
VERSION:2.0
PRODID:-//test//test//EN
BEGIN:VEVENT
UID:dentist@test
DTSTART:20260610T090000Z
DTEND:20260610T120000Z
SUMMARY:Dentist
END:VEVENT
END:VCALENDAR
"""


def fill_server(client: ApiClient) -> dict[str, str]:
    """Create a project with files, a chat, a correction and two polls. Return the rooms' IDs by name."""
    client.create_group(PROJECT, {"ana": {"notes.md": NOTES}, "ben": {"work.ics": CALENDAR}})
    client.ask(BEN, "I like pizza.")
    [opera] = [entry for entry in client.profile(ANA)["entries"] if "opera" in entry["description"]]
    client.api.correct_entry(ANA, opera["id"], change="not_me")

    dinner = client.open_room(PROJECT, "Dinner: satay or pizza?", [ANA, BEN], mode="poll")["room_id"]
    client.wait_for_result(dinner)
    outing = client.open_room(PROJECT, "Outing: hiking or bowling?", [ANA, BEN], mode="poll", expected=2)["room_id"]
    client.wait_for_result(outing)
    client.api.cast_vote(outing, ANA, option="bowling")
    wait_for(lambda: get_winner(client.room(outing)) == "bowling", "the vote is counted")
    client.wait_for_projections()
    return {"closed": dinner, "open": outing}


def open_debate(client: ApiClient) -> str:
    """Return a debate that waits for Ben. He has commented, and Ana has agreed."""
    for person in (ANA, BEN):
        client.opt_in(person, PROJECT)
    client.wait_for_jobs()

    room = client.open_room(PROJECT, "Birthday: hiking or pizza?", [ANA, BEN], wait_for_people=True)["room_id"]
    proposal = client.wait_for_result(room)["debate"]["proposal"]
    client.api.agree(room, ANA, proposal=proposal["id"])
    client.api.post_room_message(room, person=BEN, text=COMMENT)
    client.wait_for_jobs()
    client.wait_for_result(room)
    return room


def save_release(version: str) -> None:
    events = [*asyncio.run(list_room_events()), *list_twin_events(), *list_project_events()]
    with tempfile.TemporaryDirectory() as folder, ScriptedEndpoint() as llm:
        settings = SETTINGS | llm.environment
        with running_server(Path(folder), **settings) as server, (client := ApiClient.at(server.url)).http:
            rooms = fill_server(client)
            debate = open_debate(client)
            observed = observe(client, rooms)
            export = client.http.get(f"/people/{ANA}/export").raise_for_status().content
        release = Release(
            rooms=rooms,
            debate=debate,
            observed=observed,
            migrations=hash_migrations(),
            events=[event.model_dump(mode="json") for event in events],
        )
        save_state(Path(folder), release, RELEASES / f"{version}.tar.gz")
    (RELEASES / f"{version}.export.zip").write_bytes(export)


def save_twin(version: str) -> None:
    """Save a twin of the library that has read notes, chatted, and forgotten a liking."""
    ana = Twin("Ana", "I am allergic to peanuts. I love hiking. I love opera.", "The spare key is under the blue pot.")
    ana.ask("I like pizza.")
    ana.ask("Forget that I love opera.")
    ana.save(RELEASES / f"{version}.twin")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("version", help="as in pyproject.toml")
    version = parser.parse_args().version
    save_release(version)
    save_twin(version)
