"""The planner's loop over HTTP and A2A, each through its official client."""

import asyncio
import json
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
from serving.auth.tokens import issue_local_token
from tests.e2e.server import ApiClient, RunningServer

CRETE = {
    "items": [{"label": "Fly to Crete"}, {"label": "Beach hotel"}],
    "start": "2026-07-08T00:00:00Z",
    "end": "2026-07-15T00:00:00Z",
    "price": {"amount": 3400, "currency": "GBP", "per": "group"},
}
NICE = {
    "items": [{"label": "Take the train to Nice"}, {"label": "Beach hotel"}, {"label": "Day hikes in the mountains"}],
    "start": "2026-08-08T00:00:00Z",
    "end": "2026-08-15T00:00:00Z",
    "price": {"amount": 2800, "currency": "GBP", "per": "group"},
}


@pytest.fixture
async def http(server: RunningServer) -> AsyncIterator[httpx.AsyncClient]:
    async with httpx.AsyncClient(base_url=server.url, timeout=120, trust_env=False) as http:
        yield http


@pytest.fixture
async def family(http: httpx.AsyncClient) -> str:
    """Create a project of Helen, Mark and Sam, and return its ID. Mark keeps everything private."""
    project = f"family-{uuid4().hex[:6]}"
    profiles = {
        "Helen": [{"type": "price_limit", "amount": 3000, "currency": "GBP", "per": "group"}],
        "Mark": [
            {"type": "limit", "text": "No planes", "topic": "travel", "excludes": ["flying"]},
            {"type": "availability", "recurrences": [{"rrule": "FREQ=DAILY;BYMONTH=7"}]},
        ],
        "Sam": [
            {"type": "preference", "subject": "cruises", "score": -1},
            {"type": "preference", "subject": "hiking", "score": 0.6},
        ],
    }
    uids = {name: f"{name.lower()}-{project}" for name in profiles}
    ticked = {}
    for name, uid in uids.items():
        (await http.put(f"/people/{uid}", json={"name": name})).raise_for_status()
        entries = [{"value": value} for value in profiles[name]]
        saved = (await http.post(f"/twin/{uid}/profile/entries", json={"entries": entries})).raise_for_status()
        ticked[name] = [known["id"] for known in saved.json()["entries"]]
    (await http.put(f"/projects/{project}", json={"title": "Family", "members": [*uids.values()]})).raise_for_status()
    for name, uid in uids.items():
        consent = {"mode": "only_vote" if name == "Mark" else "speak_for_me"}
        (await http.patch(f"/people/{uid}/projects/{project}/disclosure", json=consent)).raise_for_status()
        for entry in () if name == "Mark" else ticked[name]:
            (await http.patch(f"/twin/{uid}/profile/{entry}", json={"change": "group"})).raise_for_status()
    return project


def list_members(family: str) -> list[str]:
    return [f"{name}-{family}" for name in ("helen", "mark", "sam")]


async def connect_a2a(http: httpx.AsyncClient, *, streaming: bool = False) -> Client:
    return await create_client(str(http.base_url), ClientConfig(httpx_client=http, streaming=streaming))


def write(skill: str, task_id: str | None = None, **arguments: object) -> types.Message:
    return new_data_message({"skill": skill, **arguments}, task_id=task_id, role=types.Role.ROLE_USER)


async def send(agent: Client, message: types.Message) -> types.StreamResponse:
    return [response async for response in agent.send_message(types.SendMessageRequest(message=message))][-1]


def test_a_brief_has_open_rooms_and_the_relevant_ones_of_many_decisions(client: ApiClient, family: str) -> None:
    for topic in ("Holiday destination", *(f"Invoice {number}" for number in range(21))):
        client.api.add_context(family, value={"type": "decision", "topic": topic, "choice": "Nice"})
    room = client.api.open_room(project=family, participants=list_members(family), question="Tea or cake?", expected=3)
    brief = client.api.get_brief(family, topic="Where we spend our vacation")
    assert (len(brief.decisions), brief.decisions_left_out, brief.context) == (20, 2, [])
    assert "Holiday destination" in str(brief.decisions)
    assert [question.room_id for question in brief.open_questions] == [room.room_id]


def test_participants_default_to_the_members_at_the_first_attempt(client: ApiClient, family: str) -> None:
    asked = {"project": family, "question": "Tea or cake?"}
    members = list_members(family)
    assert "cake" in client.api.preview_room(**asked).understanding.text
    room = client.api.open_room(**asked, idempotency_key="1").room_id
    assert client.api.get_room(room).people.participants == members

    client.api.put_project(family, title="Alone", members=members[:1])
    assert client.api.open_room(**asked, idempotency_key="1").room_id == room
    with pytest.raises(Problem, match="at least two people"):
        client.api.open_room(**asked)
    with pytest.raises(Problem, match="one participant"):
        client.api.preview_room(question="Tea or cake?")


def test_a_proposal_in_prose_needs_an_llm(client: ApiClient, family: str) -> None:
    with pytest.raises(Problem, match="needs an LLM"):
        client.api.open_room(
            project=family, question="Proposal: fly to Crete. Do you accept?", participants=list_members(family)
        )


def test_people_answer_for_what_twins_cannot_check(client: ApiClient, family: str) -> None:
    api = client.api
    (_, mark, _) = list_members(family)
    plan = {"project": family, "title": "Corsica", "items": [{"label": "Transfer to Corsica"}, {"label": "Hiking"}]}
    plan["price"] = {"amount": 900, "currency": "GBP", "per": "group"}
    room = api.submit_plan(**plan, idempotency_key="1").room_id
    assert api.submit_plan(**plan, idempotency_key="1").room_id == room
    assert api.get_room(room, wait_s=50).review.status == "awaiting_people"
    [question] = client.http.get(f"/people/{mark}/questions", params={"room": room}).json()
    client.http.post(f"/people/{mark}/answers", json={"question": question["id"], "answer": "yes"}).raise_for_status()
    assert api.get_room(room, wait_s=50).review.status == "accepted"

    revision = api.submit_plan(**plan | {"items": [*plan["items"], {"label": "Campsite"}]}, revises=room).room_id
    assert api.get_room(revision, wait_s=50).review.status == "accepted"  # Mark is not asked again
    api.cast_vote(revision, mark, option="no", reopen=True)
    assert api.get_room(revision, wait_s=50).people.voted == [mark]
    other = client.create_project(f"other-{family}", *list_members(family))
    with pytest.raises(Problem, match="404"):
        api.submit_plan(**plan | {"project": other}, revises=room)


async def test_a_repeated_a2a_message_acts_once(http: httpx.AsyncClient, client: ApiClient, family: str) -> None:
    agent = await connect_a2a(http)
    message = write("submit_plan", project=family, title="Crete", **CRETE)
    message.context_id = f"chat-{family}"
    copies = [*await asyncio.gather(send(agent, message), send(agent, message)), await send(agent, message)]
    [room] = (listed.room_id for listed in client.api.list_rooms(project=family))
    assert {(copy.task.id, copy.task.context_id) for copy in copies} == {(room, message.context_id)}

    helen = list_members(family)[0]
    poll = client.api.open_room(project=family, question="Tea or cake?", wait_for_people=True).room_id
    tea, cake = (
        write("cast_vote", poll, person=helen, answers=[{"option": option, "answer": "yes"}])
        for option in ("tea", "cake")
    )
    for vote in (tea, cake, tea):
        await send(agent, vote)
    assert [row.answer for row in client.api.get_ballot(poll, helen).sections[0].rows] == [None, "yes"]
    cake.message_id = tea.message_id
    with pytest.raises(errors.InvalidParamsError, match="409"):
        await send(agent, cake)

    revision = write("submit_plan", project=family, title="Nice", revises=room, **NICE)
    revision.context_id = message.context_id
    [review] = get_data_parts((await send(agent, revision)).task.artifacts[0].parts)
    assert (review["plan"]["status"], review["plan"]["version"]) == ("accepted", 2)
    listing = types.ListTasksRequest(context_id=message.context_id, page_size=1)
    listing.page_token = (page := await agent.list_tasks(listing)).next_page_token
    assert {task.id for task in (*page.tasks, *(await agent.list_tasks(listing)).tasks)} == {room, review["room_id"]}


async def test_a_reference_to_a_plan_is_no_revision(http: httpx.AsyncClient, client: ApiClient, family: str) -> None:
    """Microsoft's Agent Framework refers to the last task in every message, and sends only text."""
    agent = await connect_a2a(http)
    plan = (await send(agent, write("submit_plan", project=family, title="Crete", **CRETE))).task.id

    async def say(text: str) -> str:
        message = new_text_message(text, context_id=family, role=types.Role.ROLE_USER)
        message.reference_task_ids.append(plan)
        return (await send(agent, message)).task.id

    question = client.api.get_room(await say("Hiking or a cruise?"))
    assert (question.review, question.winner, question.people.participants) == (None, "Hiking", list_members(family))
    other = await say(json.dumps({"skill": "submit_plan", "project": family, "title": "Nice", **NICE}))
    assert client.api.get_room(other).review.revises is None
    with pytest.raises(errors.InvalidParamsError, match="Check the room ID"):
        await say('{"skill": "cancel_room"}')
    with pytest.raises(errors.InvalidParamsError, match="must be JSON"):
        await say('{"skill": ')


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
    first, *_ = [update async for update in streaming.send_message(request)]
    task = await agent.get_task(types.GetTaskRequest(id=first.task.id))
    [report] = get_data_parts(task.artifacts[0].parts)
    assert report["winner"] == "Hiking"
    with pytest.raises(errors.UnsupportedOperationError):
        await send(agent, write("close_room", task.id))
    waiting = (await send(agent, write("open_room", **asked, wait_for_people=True))).task
    assert (waiting.status.state, [*waiting.artifacts]) == (TaskState.TASK_STATE_WORKING, [])
    assert (await send(agent, write("close_room", waiting.id))).task.status.state == TaskState.TASK_STATE_COMPLETED
    text = {
        "kind": "message",
        "messageId": family,
        "role": "user",
        "parts": [{"kind": "text", "text": "Tea or coffee?"}],
    }
    legacy = await http.post(
        "/a2a",
        headers={"A2A-Version": "0.3"},
        json={"jsonrpc": "2.0", "id": 1, "method": "message/send", "params": {"message": text}},
    )
    assert legacy.json()["result"]["status"]["state"] == "completed"

    client.api.change_project(family, planners={"bot": False})
    with pytest.raises(errors.TaskNotFoundError):
        await agent.get_task(types.GetTaskRequest(id=task.id))
    with pytest.raises(errors.InvalidParamsError, match="403"):
        await send(agent, write("get_brief", project=family, topic="Anything"))


def test_only_an_accepted_plan_becomes_a_standing_decision(client: ApiClient, family: str) -> None:
    for title, terms in (("Crete", CRETE), ("Nice", NICE)):
        room = client.api.submit_plan(project=family, title=title, deadline_s=900, **terms).room_id
        client.api.get_room(room, wait_s=50)
        assert client.room(room)["config"]["deadline_s"] == 900
    [decision] = client.api.list_decisions(family)
    assert (decision.question, decision.items[0].startswith("Take the train to Nice")) == ("Nice", True)
