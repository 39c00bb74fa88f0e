"""The official MCP client, connected to a test server."""

import json
from collections.abc import AsyncGenerator
from contextlib import asynccontextmanager
from typing import Any

import httpx2

from parley.testing.server import RunningServer
from parley.testing.waiting import PATIENCE_S


def load_mcp(server: RunningServer) -> str:
    """Have the server import the SDK, for which a client waits only 10 s. Returns the endpoint's URL."""
    httpx2.post(url := f"{server.url}/mcp", trust_env=False, timeout=PATIENCE_S)
    return url


@asynccontextmanager
async def connect_mcp(server: RunningServer, token: str, mode: str = "auto") -> AsyncGenerator[Any]:
    from mcp import Client
    from mcp.client.streamable_http import streamable_http_client

    headers = {"Authorization": f"Bearer {token}"} if token else {}
    async with (
        httpx2.AsyncClient(headers=headers, timeout=PATIENCE_S, trust_env=False) as http,
        Client(streamable_http_client(load_mcp(server), http_client=http), mode=mode) as mcp_client,
    ):
        yield mcp_client


async def call_tool(mcp_client: Any, tool: str, **arguments: object) -> Any:
    """Return a tool's result. While a room is counting, read it again, as an agent is told to."""
    while True:
        result = await mcp_client.call_tool(tool, arguments)
        assert not result.is_error, result.content[0].text
        if (report := json.loads(result.content[0].text)).get("status") != "counting":
            return report
        tool = "get_room"
        arguments = {"room_id": report["room_id"], "person": arguments.get("person")}


async def call_expecting_error(mcp_client: Any, tool: str, **arguments: object) -> str:
    result = await mcp_client.call_tool(tool, arguments)
    assert result.is_error
    return result.content[0].text
