"""Let a planner make proposals on the server of a release, and save its state with what it says of them."""

import sys
import tempfile
from pathlib import Path
from typing import Any

from serving.auth.tokens import issue_local_token
from tests.e2e.server import ApiClient
from tests.releases.__main__ import ScriptedEndpoint, running_server, wait_for  # Each release has them elsewhere.
from tests.releases.planners import FOLDER, PLANNER, PROPOSALS, REQUESTS
from tests.releases.state import ANA, BEN, PROJECT, SETTINGS, Release, hash_migrations, save_state


def send(client: ApiClient, method: str, path: str, **body: Any) -> Any:
    response = client.http.request(method, path, json=body or None).raise_for_status()
    return response.json() if response.content else None


def propose(client: ApiClient, planner: ApiClient) -> dict[str, str]:
    """Bring each of the `PROPOSALS` to its stage, and open a poll. Return the rooms' IDs by title."""
    rooms = {}
    for title, text in PROPOSALS.items():
        rooms[title] = send(planner, "POST", "/plans", project=PROJECT, title=title, text=text)["room_id"]
        client.wait_for_result(rooms[title])

    for title, people in {"Concert": (ANA, BEN), "Motto": (ANA,)}.items():
        send(planner, "POST", f"/rooms/{rooms[title]}/plan/put")
        proposal = client.wait_for_result(rooms[title])["debate"]["proposal"]["id"]
        for person in people:
            client.api.agree(rooms[title], person, proposal=proposal)
            client.wait_for_result(rooms[title])
    wait_for(lambda: client.room(rooms["Concert"])["status"] == "closed", "the concert is adopted")
    send(planner, "PATCH", f"/rooms/{rooms['Tour']}", cancelled=True)

    rooms["Poll"] = planner.open_room(PROJECT, "Tea or milk?", [ANA, BEN], mode="poll", wait_for_people=True)["room_id"]
    client.wait_for_result(rooms["Poll"])
    return rooms


def request_approvals(client: ApiClient, planner: ApiClient, llm: ScriptedEndpoint) -> dict[str, str]:
    """Make the `REQUESTS`, and return the rooms' IDs by their answers."""
    from parley.testing import Scenario  # 0.6.0 lacks it.

    llm.play(Scenario(content={REQUESTS["go"]: 95}))
    for person in (ANA, BEN):
        client.api.change_disclosure(person, PROJECT, mode="settle_for_me")
    client.wait_for_jobs()

    rooms = {}
    for answer, intention in REQUESTS.items():
        rooms[answer] = send(planner, "POST", "/approvals", project=PROJECT, intention=intention)["room_id"]
        client.wait_for_result(rooms[answer])
        assert send(planner, "GET", f"/rooms/{rooms[answer]}")["answer"] == answer
    return rooms


def save_proposals(version: str) -> None:
    with tempfile.TemporaryDirectory() as folder, ScriptedEndpoint() as llm:
        state = Path(folder)
        with running_server(state, **SETTINGS | llm.environment) as server, (client := ApiClient.at(server.url)).http:
            files = {"ana": {"notes.md": "I am allergic to peanuts. I love singing."}, "ben": {}}
            client.create_group(PROJECT, files, opted_in=True)
            send(client, "PATCH", f"/projects/{PROJECT}", planners={PLANNER: True})
            client.wait_for_jobs()

            with (planner := ApiClient.at(server.url, issue_local_token(state, PLANNER, plans=[PROJECT]))).http:
                rooms = propose(client, planner)
                if version != "0.6.0":
                    rooms |= request_approvals(client, planner, llm)
                client.wait_for_jobs()
                observed = {name: send(planner, "GET", f"/rooms/{room}") for name, room in rooms.items()}
        release = Release(rooms=rooms, debate="", observed=observed, migrations=hash_migrations(), events=[])
        save_state(state, release, FOLDER / f"{version}.tar.gz")


if __name__ == "__main__":
    save_proposals(sys.argv[1])
