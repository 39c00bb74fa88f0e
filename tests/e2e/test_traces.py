"""A person is told when a minted token acts as them, or their data is exported. `client` is the local owner."""

import json

import pytest

from parley.testing.server import RunningServer
from serving.auth.tokens import issue_local_token
from tests.e2e.agent_protocols import exchange, make_user_message, open_socket
from tests.e2e.mcp_client import connect_mcp
from tests.e2e.server import ApiClient
from tests.mail import MailServer, find_link, read_text

pytestmark = [pytest.mark.core, pytest.mark.usefixtures("llm")]


def list_unread(client: ApiClient, uid: str) -> list[str]:
    return [notice.kind for notice in client.api.list_notifications(uid).notifications if not notice.read]


async def test_each_token_is_reported_once_over_any_protocol(server: RunningServer, client: ApiClient) -> None:
    uid = client.create_person("tara-traced")
    client.profile(uid)
    assert list_unread(client, uid) == []

    with ApiClient.at(server.url, issue_local_token(server.state, uid)).http as http:
        for _ in range(3):
            http.get(f"/twin/{uid}/memories").raise_for_status()
    with ApiClient.at(server.url, issue_local_token(server.state, uid)).http as http:
        body = {"model": f"{uid}:self", "messages": [make_user_message("Hello")]}
        http.post("/v1/chat/completions", json=body).raise_for_status()
    with ApiClient.at(server.url, issue_local_token(server.state, uid)).http as http:
        request = {"jsonrpc": "2.0", "id": 1, "method": "ListTasks", "params": {}}
        http.post("/a2a", json=request, headers={"A2A-Version": "1.0"}).raise_for_status()
    with open_socket(server, uid, issue_local_token(server.state, uid)) as socket:
        exchange(socket, {"message": "Hello"})
    async with connect_mcp(server, issue_local_token(server.state, uid)) as agent:
        await agent.list_tools()

    assert list_unread(client, uid) == ["token"] * 5
    lines = [line for line in (server.state / "parley.log").read_text().splitlines() if '"access"' in line]
    assert [entry["access"] for entry in map(json.loads, lines) if entry.get("twin") == uid] == ["token"] * 5


def test_a_token_can_neither_dismiss_nor_mute_its_trace(
    server: RunningServer, client: ApiClient, mail: MailServer
) -> None:
    uid = client.create_person("tom-traced")
    address = f"{uid}@example.org"
    client.api.change_email_settings(uid, address=address, kinds=[])
    client.api.confirm_email_address(token=find_link(mail.wait_for(address, "Confirm")).rpartition("/")[2])

    intruder = ApiClient.at(server.url, issue_local_token(server.state, uid))
    with intruder.http:
        intruder.api.export_person(uid)
        intruder.api.mark_notifications_read(uid)
        assert intruder.api.list_notifications(uid).unread == 0

    assert list_unread(client, uid) == ["export", "token"]
    assert client.api.list_notifications(uid).unread == 1
    assert "can read all" in read_text(mail.wait_for(address, "A token from the operator"))
    assert "List-Unsubscribe" not in mail.wait_for(address, "Your data was exported")

    client.api.mark_notifications_read(uid)
    client.api.export_person(uid)
    assert list_unread(client, uid) == ["export"]
