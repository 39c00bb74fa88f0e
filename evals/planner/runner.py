"""Take a proposal through three versions to adoption, over MCP on a real server, and count what the planner reads.

An LLM reads the tools and the whole conversation again with each request, so all requests are added up. A token is
four characters of a request's JSON, in OpenAI's format.
"""

import asyncio
import json
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import httpx2
import yaml
from mcp import Client
from mcp.client.streamable_http import streamable_http_client
from mcp_types import TextContent, Tool

from evals.bench import Bench
from evals.planner.script import PlanningEndpoint, PlanningStory
from evals.temporary_server import TemporaryServer, temporary_server
from scenarios.demo.consent import opt_in
from scenarios.reporting import Figures, Progress
from serving.auth.tokens import issue_local_token

STORY = Path(__file__).with_name("website.yaml")
_PROJECT = "workshop"
_PLANNER = "bot"
_TIMEOUT_S = 300

type _Json = dict[str, Any]


class _MeteredPlanner:
    """Calls tools, and keeps the conversation that an LLM would have had."""

    def __init__(self, client: Client, tools: Sequence[Tool], goal: str) -> None:
        self._client = client
        self._tools = [_declare(tool) for tool in tools]
        self._messages: list[_Json] = [
            {"role": "system", "content": client.instructions},
            {"role": "user", "content": goal},
        ]
        self._requests = [_count_tokens([self._tools, self._messages])]

    async def call(self, name: str, **arguments: object) -> _Json:
        """Return a tool's result, and count the request that reads it. Raises ValueError if the tool fails."""
        result = await self._client.call_tool(name, arguments)
        text = "".join(part.text for part in result.content if isinstance(part, TextContent))
        if result.is_error:
            raise ValueError(f"{name} failed: {text}")

        id = f"call_{len(self._requests)}"
        call = {"id": id, "type": "function", "function": {"name": name, "arguments": json.dumps(arguments)}}
        self._messages.append({"role": "assistant", "tool_calls": [call]})
        self._messages.append({"role": "tool", "tool_call_id": id, "content": text})
        self._requests.append(_count_tokens([self._tools, self._messages]))
        return json.loads(text)

    async def wait_for_twins(self, room: str, result: _Json) -> _Json:
        """Return `result` if it says how the room stands. Otherwise read the room until its twins have finished."""
        while result.get("status") in (None, "counting"):
            result = await self.call("get_room", room_id=room)
        return result

    def summarise(self) -> dict[str, Figures]:
        """Return the figures of the conversation so far."""
        return {
            "schemas": {"tools": len(self._tools), "tokens": _count_tokens(self._tools)},
            "until put": {"requests": len(self._requests), "tokens": sum(self._requests)},
        }


def run(bench: Bench, _: Progress) -> tuple[dict[str, Figures], dict[str, dict[str, Figures]]]:
    """Play the story in the file `bench.data`, and return its figures. There is no baseline."""
    story = PlanningStory.model_validate(yaml.safe_load(bench.data.read_text()))
    with PlanningEndpoint(story) as llm, temporary_server({"RAY__ADDRESS": "none"}, endpoint=llm.environment) as server:
        _create_project(server, story)
        return asyncio.run(_measure(server, story)), {}


def _create_project(server: TemporaryServer, story: PlanningStory) -> None:
    """Create the team, teach its twins, and admit the planner."""
    members = [server.create_person(uid) for uid in story.people]
    server.api.put_project(_PROJECT, title="The workshop", members=members, description=story.description)
    server.api.change_project(_PROJECT, planners={_PLANNER: True})
    for uid, views in story.people.items():
        notes = " ".join(view.quote for view in views)
        server.wait_for_upload(server.upload(uid, {"notes.md": notes.encode()}))
        opt_in(server.api, uid, _PROJECT)
    server.wait_for_jobs(_TIMEOUT_S)


async def _measure(server: TemporaryServer, story: PlanningStory) -> dict[str, Figures]:
    """Connect with a planner's token, and play its part."""
    headers = {"Authorization": f"Bearer {issue_local_token(server.state, _PLANNER, plans=[_PROJECT])}"}
    async with (
        httpx2.AsyncClient(headers=headers, timeout=_TIMEOUT_S, trust_env=False) as http,
        Client(streamable_http_client(f"{server.url}/mcp", http_client=http)) as client,
    ):
        listed = await client.list_tools()
        planner = _MeteredPlanner(client, listed.tools, story.goal)
        await _plan(planner, story)
    return planner.summarise()


async def _plan(planner: _MeteredPlanner, story: PlanningStory) -> None:
    """Make the planner's calls. Raises ValueError unless the twins object to all versions but the last."""
    await planner.call("list_projects")
    await planner.call("get_brief", project=_PROJECT, topic=story.title)
    await planner.call("ask_twins", project=_PROJECT, question=story.question)

    first, *revisions = story.list_texts()
    submitted = await planner.call("submit_proposal", project=_PROJECT, title=story.title, text=first)
    room = submitted["room_id"]
    review = await planner.wait_for_twins(room, submitted)
    for text in revisions:
        if "objections" not in review:
            raise ValueError(f"no twin objected: {review}")
        revised = await planner.call("revise_proposal", room_id=room, title=story.title, text=text)
        review = await planner.wait_for_twins(room, revised)

    if "objections" in review or "impossible" in review:
        raise ValueError(f"the last version does not suit all: {review}")
    await planner.call("put_to_people", room_id=room)


def _declare(tool: Tool) -> _Json:
    function = {"name": tool.name, "description": tool.description, "parameters": tool.input_schema}
    return {"type": "function", "function": function}


def _count_tokens(data: object) -> int:
    return len(json.dumps(data, ensure_ascii=False, separators=(",", ":"))) // 4
