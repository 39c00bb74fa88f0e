"""A `plan:` role counts only while the project has admitted the planner, over every protocol."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any
from uuid import uuid4

import pytest
from websockets.exceptions import InvalidStatus

from memory.journal.planners import MAX_PLANNERS
from parley.testing.server import RunningServer
from serving.auth.tokens import issue_local_token
from tests.e2e.agent_protocols import exchange, make_user_message, open_socket
from tests.e2e.mcp_client import call_tool, connect_mcp
from tests.e2e.server import ApiClient, assert_problem, make_options

pytestmark = pytest.mark.core

DINNER = [{"name": "Dinner", "options": make_options("Sushi", "Pizza")}]
QUESTION = "What do you love?"


@dataclass
class Club:
    """A project of two members with a room that waits, and a program whose `token` has the project's role."""

    id: str
    room: str
    token: str
    ana: ApiClient
    ben: ApiClient
    bot: ApiClient

    @property
    def members(self) -> list[str]:
        return [f"ana-{self.id}", f"ben-{self.id}"]

    def list_planners(self) -> list[tuple[str, str | None]]:
        return [(planner.id, planner.admitted_by) for planner in self.ben.api.get_project(self.id).planners]


@pytest.fixture
def club(server: RunningServer, client: ApiClient) -> Iterator[Club]:
    id = f"club{uuid4().hex[:8]}"
    members = client.create_group(id, {"ana": {}, "ben": {}})
    room = client.open_room(id, "What for dinner?", members, lists=DINNER, wait_for_people=True)["room_id"]
    token = issue_local_token(server.state, "bot", plans=[id])
    callers = [
        ApiClient.at(server.url, bearer)
        for bearer in (*(issue_local_token(server.state, uid) for uid in members), token)
    ]
    yield Club(id, room, token, *callers)
    for caller in callers:
        caller.http.close()


async def probe_access(server: RunningServer, club: Club) -> dict[str, bool]:
    """Return whether the program reaches the project, for each way in."""
    http = club.bot.http
    ana = club.members[0]
    completion = {"model": ana, "messages": [make_user_message(QUESTION)]}
    reached: dict[str, Any] = {
        "me": club.bot.api.get_me().plans,
        "room": http.get(f"/rooms/{club.room}").is_success,
        "chat": club.bot.chat(ana, QUESTION).is_success,
        "proposals": club.bot.api.list_open_proposals(),
        "project": http.get(f"/projects/{club.id}").is_success,
        "models": club.bot.api.list_models().data,
        "completion": http.post("/v1/chat/completions", json=completion).is_success,
    }
    try:
        with open_socket(server, ana, club.token) as connection:
            reached["socket"] = exchange(connection, {"message": QUESTION})[-1]["type"] == "done"
    except InvalidStatus:
        reached["socket"] = False
    async with connect_mcp(server, club.token) as mcp_client:
        reached["mcp projects"] = (await call_tool(mcp_client, "list_projects"))["projects"]
        reached["mcp room"] = not (await mcp_client.call_tool("get_room", {"room_id": club.room})).is_error
        asked = {"project": club.id, "question": QUESTION}
        reached["mcp twins"] = not (await mcp_client.call_tool("ask_twins", asked)).is_error
    return {way: bool(result) for way, result in reached.items()}


async def test_admission_controls_every_protocol(server: RunningServer, club: Club) -> None:
    before = await probe_access(server, club)
    assert before == dict.fromkeys(before, False)
    club.ana.api.change_project(club.id, planners={"bot": True})
    assert await probe_access(server, club) == dict.fromkeys(before, True)
    club.ana.api.change_project(club.id, planners={"bot": False})
    assert await probe_access(server, club) == before


def test_403_explains_how_to_be_admitted(club: Club) -> None:
    me = club.bot.api.get_me()
    assert (me.planner_id, me.awaiting_admission) == ("bot", [club.id])
    assert "admits the planner 'bot'" in assert_problem(club.bot.http.get(f"/rooms/{club.room}"), 403)["what_to_do"]


def test_an_admission_needs_the_role_and_holds_for_one_planner_only(server: RunningServer, club: Club) -> None:
    club.ana.api.change_project(club.id, planners={"bot": True})
    for name, plans in (("bot", ["another"]), ("bot", []), ("another-bot", [club.id])):
        headers = {"Authorization": f"Bearer {issue_local_token(server.state, name, plans)}"}
        assert_problem(club.bot.http.get(f"/rooms/{club.room}", headers=headers), 403)


def test_a_planner_neither_admits_nor_removes_planners(club: Club) -> None:
    assert_problem(club.bot.http.patch(f"/projects/{club.id}", json={"planners": {"bot": True}}), 403)
    club.ana.api.change_project(club.id, planners={"bot": True})
    assert_problem(club.bot.http.patch(f"/projects/{club.id}", json={"planners": {"friend": True}}), 403)
    assert_problem(club.bot.http.patch(f"/projects/{club.id}", json={"planners": {"bot": False}}), 403)
    assert club.list_planners() == [("bot", club.members[0])]


def test_a_project_has_a_limited_number_of_planners(club: Club) -> None:
    for number in (*range(MAX_PLANNERS), 0):
        club.ana.api.change_project(club.id, planners={f"bot{number}": True})
    assert_problem(club.ana.http.patch(f"/projects/{club.id}", json={"planners": {"one-more": True}}), 409)


def test_a_removed_planner_loses_its_webhooks_and_open_sockets(server: RunningServer, club: Club) -> None:
    club.ana.api.change_project(club.id, planners={"bot": True})
    club.bot.api.add_webhook(club.id, url="https://planner.example/hook")
    kept = club.ana.api.add_webhook(club.id, url="https://ana.example/hook")
    assert_problem(club.bot.http.delete(f"/projects/{club.id}/webhooks/{kept.id}"), 403)
    with open_socket(server, club.members[0], club.token) as connection:
        assert exchange(connection, {"message": QUESTION})[-1]["type"] == "done"
        club.ana.api.change_project(club.id, planners={"bot": False})
        assert exchange(connection, {"message": QUESTION})[0]["status"] == 403
    assert [webhook.id for webhook in club.ana.api.get_project(club.id).webhooks] == [kept.id]
    club.ana.api.remove_webhook(club.id, kept.id)


def test_an_admission_ends_with_its_member_unless_another_has_repeated_it(club: Club) -> None:
    ana, ben = club.members
    for name in ("bot", "shared"):
        club.ana.api.change_project(club.id, planners={name: True})
    club.ana.api.change_project(club.id, owner=ben)
    club.ben.api.change_project(club.id, planners={"shared": True})
    club.ben.api.put_project(club.id, title="Renamed", members=club.members)
    assert club.list_planners() == [("bot", ana), ("shared", ben)]
    club.ana.api.leave_project(club.id, ana)
    assert club.list_planners() == [("shared", ben)]
    assert_problem(club.bot.http.get(f"/rooms/{club.room}"), 403)
