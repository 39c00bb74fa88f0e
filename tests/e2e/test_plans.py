"""A planner's loop over HTTP and A2A. All LLMs' answers are scripted."""

import asyncio
from collections.abc import AsyncIterator
from uuid import uuid4

import httpx
import pytest
from a2a import types
from a2a.client import Client, ClientConfig, create_client
from a2a.helpers import get_data_parts, new_data_message, new_text_message
from a2a.types import TaskState
from a2a.utils import errors

from parley.client import Problem
from parley.testing import Scenario, ScriptedEndpoint
from parley.testing.server import RunningServer
from serving.auth.tokens import issue_local_token
from tests.e2e.forms import PEANUT_ALLERGY, create_group, like
from tests.e2e.proposals import adopt, agree_all
from tests.e2e.server import ApiClient

KNOWN = {"helen": [PEANUT_ALLERGY], "sam": [like("cruises", -1), like("hiking")]}
OBJECTION = "I object. I strongly dislike cruises."
CRUISE = {"title": "A cruise", "text": "- Satay with peanuts"}
HIKE = {"title": "Hiking", "text": "- Soup"}


@pytest.fixture
def family(client: ApiClient) -> str:
    project = f"family{uuid4().hex[:8]}"
    create_group(client, project, KNOWN, opted_in=True)
    return project


@pytest.fixture
async def http(server: RunningServer) -> AsyncIterator[httpx.AsyncClient]:
    async with httpx.AsyncClient(base_url=server.url, timeout=120, trust_env=False) as http:
        yield http


async def connect_a2a(http: httpx.AsyncClient, *, streaming: bool = False) -> Client:
    return await create_client(str(http.base_url), ClientConfig(httpx_client=http, streaming=streaming))


def write(skill: str, task_id: str | None = None, **arguments: object) -> types.Message:
    return new_data_message({"skill": skill, **arguments}, task_id=task_id, role=types.Role.ROLE_USER)


async def send(agent: Client, message: types.Message) -> types.StreamResponse:
    return [response async for response in agent.send_message(types.SendMessageRequest(message=message))][-1]


def test_a_plan_binds_nobody_until_its_people_agree(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, family: str
) -> None:
    api = client.api
    helen, sam = (f"{name}-{family}" for name in KNOWN)
    llm.play(Scenario(planner_facts={"costs": [{"label": "Trip", "amount": 90, "currency": "EUR", "per": "person"}]}))
    plan = CRUISE | {"project": family, "items": [{"label": "Book it", "owner": "Sam", "hours": 2}]}
    room = api.submit_plan(**plan, idempotency_key="1").room_id
    assert api.submit_plan(**plan, idempotency_key="1").room_id == room

    review = api.get_room(room, wait_s=50)
    assert (review.status, review.is_under_review, review.proposal.is_vetoed) == ("open", True, True)
    assert review.proposal.decision == "- Satay with peanuts\n- Book it (done by Sam, 2 hours)"
    assert review.proposal.fact_lines == ["Trip: 90 EUR per person"]
    assert [(line.text, line.kind) for line in review.impossible] == [("- Satay with peanuts", "food")]
    assert [(said.speaker, said.text) for said in review.objections] == [("Sam's twin", OBJECTION)]
    assert llm.list_prompts("QuestionOutput") == []
    with ApiClient.at(server.url, issue_local_token(server.state, sam)).api as member:
        assert member.get_room(room).impossible == []

    api.revise_plan(room, **HIKE)
    revised = api.get_room(room, wait_s=50)
    assert (revised.proposal.version, revised.impossible, revised.objections) == (2, [], [])
    client.wait_for_projections()
    assert (api.list_notifications(helen).notifications, api.get_plan(family).decisions) == ([], [])

    api.put_plan_to_people(room)
    for person in (helen, sam):
        api.agree(room, person, proposal=revised.proposal.id)
    closed = api.get_room(room, wait_s=50)
    assert (closed.status, closed.outcome, closed.winner) == ("closed", "decided", "Hiking")
    assert closed.result == "Hiking. 2 of 2 agreed to this wording in person.", "a planner learns no more"
    with pytest.raises(Problem, match="final"):
        api.revise_plan(room, **CRUISE)


def test_without_an_llm_a_planner_is_told_to_open_a_poll(keyless_client: ApiClient) -> None:
    keyless_client.create_group("outing", {"helen": {}, "sam": {}})
    with pytest.raises(Problem, match=r"409.*LLM.*poll"):
        keyless_client.api.submit_plan(project="outing", **HIKE)
    assert keyless_client.api.list_rooms(project="outing") == []


async def test_the_plan_is_read_and_marked_over_a2a(
    http: httpx.AsyncClient, client: ApiClient, llm: ScriptedEndpoint, family: str
) -> None:
    llm.play(Scenario(planner_facts={"tasks": [{"label": "Pack", "owner": "Sam", "hours": 2}]}))
    adopt(client, family, "Hiking", "- Soup")
    agent = await connect_a2a(http)
    [plan] = get_data_parts((await send(agent, write("get_plan", project=family))).message.parts)
    assert plan["decisions"][0]["lines"][0]["text"] == "Soup"
    await send(agent, write("mark_task", project=family, line=plan["tasks"][0]["id"], is_done=True))
    assert [task.is_done for task in client.api.get_plan(family).tasks] == [True]


async def test_a_repeated_a2a_message_acts_once(http: httpx.AsyncClient, client: ApiClient, family: str) -> None:
    agent = await connect_a2a(http)
    message = write("submit_proposal", project=family, **CRUISE)
    message.context_id = f"chat-{family}"
    copies = [*await asyncio.gather(send(agent, message), send(agent, message)), await send(agent, message)]
    [room] = (listed.room_id for listed in client.api.list_rooms(project=family))
    assert {(copy.task.id, copy.task.context_id) for copy in copies} == {(room, message.context_id)}
    assert [
        task.id for task in (await agent.list_tasks(types.ListTasksRequest(context_id=message.context_id))).tasks
    ] == [room]

    hike, cruise = (write("revise_proposal", room, room_id="", **plan) for plan in (HIKE, CRUISE))
    for revision in (hike, cruise, hike):
        task = (await send(agent, revision)).task
    [report] = get_data_parts(task.status.message.parts)
    assert (task.status.state, report["proposal"]["headline"]) == (TaskState.TASK_STATE_WORKING, "A cruise")
    cruise.message_id = hike.message_id
    with pytest.raises(errors.InvalidParamsError, match="409"):
        await send(agent, cruise)


async def test_rooms_are_a2a_tasks(
    server: RunningServer, http: httpx.AsyncClient, client: ApiClient, family: str
) -> None:
    agent = await connect_a2a(http)
    streaming = await connect_a2a(http, streaming=True)
    client.api.change_project(family, planners={"bot": True})
    http.headers["Authorization"] = f"Bearer {issue_local_token(server.state, 'bot', plans=[family])}"

    asked = {"project": family, "question": "Hiking or a cruise?"}
    draft = client.api.open_room(**asked, confirm=True).room_id
    assert (await agent.get_task(types.GetTaskRequest(id=draft))).status.state == TaskState.TASK_STATE_INPUT_REQUIRED
    with pytest.raises(errors.InvalidParamsError, match="403"):
        await agent.cancel_task(types.CancelTaskRequest(id=draft))
    own = (await http.post("/rooms", json=asked | {"confirm": True})).json()["room_id"]
    assert (await agent.cancel_task(types.CancelTaskRequest(id=own))).status.state == TaskState.TASK_STATE_CANCELED

    request = types.SendMessageRequest(message=write("open_room", **asked))
    first = await anext(streaming.send_message(request))
    await asyncio.to_thread(client.api.wait_for_result, first.task.id)
    waiting = await agent.get_task(types.GetTaskRequest(id=first.task.id))
    assert (waiting.status.state, [*waiting.artifacts]) == (TaskState.TASK_STATE_WORKING, [])
    with pytest.raises(errors.InvalidParamsError, match="409"):
        await send(agent, write("close_room", waiting.id))
    await send(agent, write("put_to_people", waiting.id))
    await asyncio.to_thread(agree_all, client, waiting.id)
    task = await agent.get_task(types.GetTaskRequest(id=first.task.id))
    [report] = get_data_parts(task.artifacts[0].parts)
    assert report["winner"] == "Hiking"
    with pytest.raises(errors.UnsupportedOperationError):
        await send(agent, write("close_room", task.id))

    text = {"kind": "message", "messageId": family, "role": "user", "parts": [{"kind": "text", "text": "Tea or cake?"}]}
    call = {"jsonrpc": "2.0", "id": 1, "method": "message/send", "params": {"message": text}}
    legacy = await http.post("/a2a", headers={"A2A-Version": "0.3"}, json=call)
    assert legacy.json()["result"]["status"]["state"] == "working"
    with pytest.raises(errors.InvalidParamsError, match="must be JSON"):
        await send(agent, new_text_message('{"skill": ', role=types.Role.ROLE_USER))

    client.api.change_project(family, planners={"bot": False})
    with pytest.raises(errors.TaskNotFoundError):
        await agent.get_task(types.GetTaskRequest(id=task.id))
