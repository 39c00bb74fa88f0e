"""Call a test server as an agent does: over MCP, A2A, a WebSocket or a twin's chat tools."""

import json
from typing import Any
from uuid import uuid4

from websockets.sync.client import ClientConnection, connect

from parley.testing.server import RunningServer
from serving.auth.tokens import issue_local_token
from tests.e2e.mcp_client import call_expecting_error, connect_mcp
from tests.e2e.server import ApiClient


async def assert_agents_are_refused(server: RunningServer, who: str, reason: str, skill: str, **arguments: Any) -> None:
    """Assert that MCP and A2A refuse a call for the same reason."""
    token = issue_local_token(server.state, who)
    async with connect_mcp(server, token) as mcp_client:
        assert reason in await call_expecting_error(mcp_client, skill, **arguments)
    message = {"messageId": uuid4().hex, "role": "ROLE_USER", "parts": [{"data": {"skill": skill, **arguments}}]}
    request = {"jsonrpc": "2.0", "id": 1, "method": "SendMessage", "params": {"message": message}}
    with ApiClient.at(server.url, token).http as http:
        assert reason in http.post("/a2a", json=request, headers={"A2A-Version": "1.0"}).json()["error"]["message"]


def use(client: ApiClient, person: str, name: str, **arguments: object) -> dict[str, Any]:
    return client.ask(person, "I love buttons.", session_id="tools", tool={"name": name, "arguments": arguments})


def read_tool(client: ApiClient, person: str, name: str, **arguments: object) -> str:
    """Press a button of the chat on a server with an LLM, and return what its tool reports."""
    return "\n".join(receipt["text"] for receipt in use(client, person, name, **arguments)["receipts"])


def make_user_message(text: Any) -> Any:
    return {"role": "user", "content": text}


def open_socket(server: RunningServer, uid: str, token: str, **options: Any) -> Any:
    return connect(f"ws{server.url[4:]}/twin/{uid}/ws", subprotocols=["bearer", token], proxy=None, **options)


def exchange(connection: ClientConnection, frame: object) -> list[dict[str, Any]]:
    connection.send(frame if isinstance(frame, bytes) else json.dumps(frame))
    frames = [json.loads(connection.recv(90))]
    while frames[-1]["type"] == "token":
        frames.append(json.loads(connection.recv(90)))
    return frames
