"""The MCP tools, through the real clients of `mcp`, google-genai and Pydantic AI. The LLMs' answers are scripted."""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any
from uuid import uuid4

import pytest

from parley.testing import Move, Scenario, ScriptedEndpoint
from parley.testing.server import RunningServer
from parley.testing.waiting import PATIENCE_S, wait_for
from serving.auth.tokens import issue_local_token
from serving.integrations.toolset import ASSISTANT_TOOLS, PLANNER_TOOLS, TOOLS
from tests.e2e.forms import PEANUT_ALLERGY, create_group, like
from tests.e2e.mcp_client import call_expecting_error, call_tool, connect_mcp, load_mcp
from tests.e2e.proposals import adopt, agree_all
from tests.e2e.server import ApiClient
from tests.fakes.gemini_endpoint import CallReply, GeminiEndpoint, RawReply
from tests.fakes.model_endpoint import ChatReply, ModelEndpoint

ALLERGY = "Is there anything you cannot eat?"


@dataclass
class Team:
    """A project with a planner. Ben lets the group hear that he loves corn; Ana's allergy is private."""

    id: str
    ana: str
    ben: str
    tokens: dict[str, str]


@pytest.fixture
def team(server: RunningServer, client: ApiClient) -> Team:
    id = f"team{uuid4().hex[:8]}"
    ana, ben = create_group(client, id, {"ana": [PEANUT_ALLERGY], "ben": [like("grilled corn")]})
    client.opt_in(ben, id)
    client.api.change_project(id, planners={"bot": True})
    tokens = {"ana": issue_local_token(server.state, ana), "ben": issue_local_token(server.state, ben)}
    return Team(id, ana, ben, tokens | {"planner": issue_local_token(server.state, "bot", plans=[id])})


def open_poll(client: ApiClient, team: Team, question: str = "Grilled corn or soup?") -> str:
    return client.decide(team.id, question, [team.ana, team.ben], mode="poll", wait_for_people=True)["room_id"]


def answer(**answers: str) -> list[dict[str, str]]:
    return [{"option": option, "answer": answer} for option, answer in answers.items()]


def list_answers(client: ApiClient, room: str, person: str) -> dict[str, str]:
    rows = [row for section in client.api.get_ballot(room, person).sections for row in section.rows]
    return {row.option.label: row.answer for row in rows if row.answer}


def test_a_member_sees_which_planner_asked(client: ApiClient, team: Team) -> None:
    headers = {"Authorization": f"Bearer {team.tokens['planner']}"}
    client.http.post(f"/projects/{team.id}/brief", json={}, headers=headers).raise_for_status()
    asked = {"project": team.id, "question": "Grilled corn or soup?", "participants": [team.ana, team.ben]}
    room = client.http.post("/rooms", json=asked, headers=headers).raise_for_status().json()
    client.api.wait_for_room(room["room_id"])

    log = [(logged.asked_by, logged.words.said) for logged in client.api.list_disclosures(team.ben)]
    assert log == [("bot (an agent)", ["I love grilled corn."])] * 2


async def test_both_protocols_list_only_the_tools_of_a_role(server: RunningServer, team: Team) -> None:
    expected = {
        team.tokens["planner"]: {"submit_proposal"},
        team.tokens["ana"]: {"tell_twin"},
        "": {"submit_proposal", "tell_twin"},
    }
    for token, own in expected.items():
        async with connect_mcp(server, token) as mcp:
            tools = {tool.name: tool for tool in (await mcp.list_tools()).tools}
            texts = [mcp.instructions, await call_expecting_error(mcp, "missing")]
        with ApiClient.at(server.url, token).http as http:
            card = http.get("/.well-known/agent-card.json")

        assert [skill["id"] for skill in card.json()["skills"]] == list(tools)
        assert card.headers["cache-control"] == "no-store"
        assert ("person" in tools["get_room"].input_schema["properties"]) == (not token)
        for told in (tools, card.text, *texts):
            assert {name for name in ("submit_proposal", "tell_twin") if name in told} == own


async def test_gemini_plans_until_the_twins_accept(server: RunningServer, client: ApiClient, team: Team) -> None:
    from google import genai

    def read_last_result() -> Any:
        [part] = gemini.requests[-1].body["contents"][-1]["parts"]
        return json.loads(part["functionResponse"]["response"]["result"]["content"][0]["text"])

    def read(room: dict[str, str]) -> Iterator[CallReply]:
        while read_last_result()["status"] == "counting":
            yield CallReply("get_room", room)

    def script() -> Iterator[CallReply | RawReply]:
        yield CallReply("list_projects", {})
        yield CallReply("get_brief", {"project": read_last_result()["projects"][0]["id"]})
        yield CallReply("submit_proposal", {"project": team.id, "title": "Picnic", "text": "- Corn\n- Peanut satay"})
        room = {"room_id": read_last_result()["room_id"]}
        yield from read(room)
        impossible.extend(line["text"] for line in read_last_result()["impossible"])
        yield CallReply("revise_proposal", room | {"title": "Picnic", "text": "- Corn"})
        yield from read(room)
        yield CallReply("put_to_people", room)
        agree_all(client, room["room_id"])
        yield RawReply("Done.")

    impossible: list[str] = []
    async with connect_mcp(server, team.tokens["planner"]) as mcp:
        with GeminiEndpoint(script()) as gemini:
            async with genai.Client(api_key="scripted", http_options={"base_url": gemini.base_url}).aio as sdk:
                config: Any = {"tools": [mcp.session], "automatic_function_calling": {"maximum_remote_calls": 50}}
                response = await sdk.models.generate_content(model="scripted", contents="A picnic", config=config)

    assert response.text == "Done."
    declared = {x["name"]: x for tool in gemini.requests[0].body["tools"] for x in tool["functionDeclarations"]}
    assert declared.keys() == TOOLS.keys() - ASSISTANT_TOOLS.keys()
    assert declared["open_room"]["parameters"]["properties"]["lists"]["items"]["required"] == ["name"]
    seen = json.dumps(gemini.requests[-1].body["contents"])
    assert "I love grilled corn" in seen
    assert impossible == ["- Peanut satay"]
    assert "llergic" not in seen
    assert len(seen) < 8_000
    [decision] = client.api.get_plan(team.id).decisions
    assert (decision.title, [line.text for line in decision.lines]) == ("Picnic", ["Corn"])


async def test_a_proposal_is_answered_without_its_own_text(
    server: RunningServer, client: ApiClient, team: Team
) -> None:
    plan = {"project": team.id, "title": "Picnic", "text": "- Lemonade\n- Peanut satay", "idempotency_key": "1"}
    async with connect_mcp(server, team.tokens["planner"]) as planner:
        review: Any = {"status": "counting"}
        while review["status"] == "counting":  # `call_tool` would go on with get_room, which has the whole text.
            review = json.loads((await planner.call_tool("submit_proposal", plan)).content[0].text)
    assert [line["text"] for line in review["impossible"]] == ["- Peanut satay"]
    assert review["proposal"].pop("id"), "closing has to name it"
    assert review["proposal"] == {"version": 1, "is_vetoed": True}
    assert "Lemonade" not in str(review)
    assert len(client.api.list_rooms(project=team.id)) == 1


async def test_a_planner_changes_a_line_of_the_plan(server: RunningServer, client: ApiClient, team: Team) -> None:
    first = adopt(client, team.id, "Picnic", "- Corn\n- Lemonade")
    async with connect_mcp(server, team.tokens["planner"]) as planner:
        [decision] = (await call_tool(planner, "get_plan", project=team.id))["decisions"]
        assert (await call_tool(planner, "get_brief", project=team.id))["decisions"] == [decision]
        corn, lemonade = decision["lines"]
        assert (decision["room_id"], lemonade["text"]) == (first, "Lemonade")

        change = {"title": "Drinks", "text": "- Iced tea"}
        assert "get_plan" in await call_expecting_error(
            planner, "submit_proposal", project=team.id, **change, ends=["unknown"]
        )
        review = await call_tool(planner, "submit_proposal", project=team.id, **change, ends=[corn["id"]])
        room = review["room_id"]
        revised = await call_tool(planner, "revise_proposal", room_id=room, **change, ends=[lemonade["id"]])
        assert [line["text"] for line in revised["proposal"]["ends"]] == ["Lemonade"]
        await call_tool(planner, "put_to_people", room_id=room)
        agree_all(client, room)

        plan = await call_tool(planner, "get_plan", project=team.id, history=True)
        earlier = await call_tool(planner, "get_plan", project=team.id, as_of="2020-01-01T00:00Z")
        amended = await call_tool(planner, "get_room", room_id=first)
    assert {line["text"] for decision in plan["decisions"] for line in decision["lines"]} == {"Iced tea", "Corn"}
    assert plan["history"][0]["lines"] == [lemonade | {"state": "ended"}]
    assert earlier == {"decisions": []}
    assert [line["text"] for line in amended["ended"]] == ["Lemonade"]


async def test_a_poll_names_the_line_that_it_ends(server: RunningServer, client: ApiClient, team: Team) -> None:
    adopt(client, team.id, "Picnic", "- Lemonade")
    [line] = client.api.get_plan(team.id).decisions[0].lines
    async with connect_mcp(server, team.tokens["ana"]) as ana:
        asked = {"project": team.id, "question": "Tea or coffee?", "mode": "poll", "ends": [line.id]}
        room = await call_tool(ana, "get_room", room_id=(await call_tool(ana, "open_room", **asked))["room_id"])
    assert (room["status"], [ended["text"] for ended in room["ends"]]) == ("open", ["Lemonade"])


async def test_only_its_owners_agent_marks_a_task(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, team: Team
) -> None:
    llm.play(Scenario(planner_facts={"tasks": [{"label": "Shop", "owner": "Ben", "hours": 2}]}))
    adopt(client, team.id, "Picnic", "- Corn")
    async with connect_mcp(server, team.tokens["ben"]) as ben, connect_mcp(server, team.tokens["planner"]) as planner:
        [task] = (await call_tool(ben, "get_plan", project=team.id))["tasks"]
        assert (task["label"], task["owner_name"]) == ("Shop", "Ben")
        assert (await call_tool(planner, "get_brief", project=team.id))["tasks"] == [task]

        mark = {"project": team.id, "line": task["id"]}
        assert (await call_expecting_error(planner, "mark_task", **mark, is_done=True)).startswith("403")
        assert (await call_tool(ben, "mark_task", **mark, is_done=True))["is_done"]
        assert "tasks" not in await call_tool(planner, "get_brief", project=team.id)
        assert "tasks" not in await call_tool(ben, "get_plan", project=team.id)
        assert await call_tool(ben, "mark_task", **mark, is_done=False) == task

        assert "owner_name" not in await call_tool(ben, "mark_task", **mark, is_mine=False)
        for change in ({"line": task["id"], "is_mine": True}, {"add": "Spy", "person": team.ben}):
            assert (await call_expecting_error(planner, "mark_task", project=team.id, **change)).startswith("403")
        assert await call_tool(ben, "mark_task", **mark, is_mine=True) == task
        assert (await call_tool(ben, "mark_task", **mark, due="2030-01-04"))["due"] == "2030-01-04"
        assert (await call_expecting_error(ben, "mark_task", **mark)).startswith("422")

        added = await call_tool(ben, "mark_task", project=team.id, add="Bring ice")
        plan = await call_tool(planner, "get_plan", project=team.id)
        assert (plan["tasks"][-1], [decision["title"] for decision in plan["decisions"]]) == (added, ["Picnic"])


async def test_pydantic_ai_tells_a_twin_and_votes_from_the_inbox(
    server: RunningServer, client: ApiClient, team: Team
) -> None:
    from pydantic_ai import Agent
    from pydantic_ai.mcp import MCPToolset
    from pydantic_ai.models.openai import OpenAIChatModel
    from pydantic_ai.providers.openai import OpenAIProvider

    room = open_poll(client, team, "Bowling or karaoke?")
    wait_for(lambda: client.api.list_notifications(team.ana).unread, "Ana is invited")

    def call(name: str, **arguments: object) -> ChatReply:
        return ChatReply("", calls=[(name, arguments)])

    def read_last_result() -> str:
        return llm.requests[-1].body["messages"][-1]["content"]

    def script() -> Iterator[ChatReply]:
        yield call("tell_twin", message="I love jazz.")
        yield call("get_inbox")
        invited = json.loads(read_last_result())["news"][0]["room_id"]
        yield call("cast_vote", room_id=invited, answers=answer(darts="yes"))
        yield call("cast_vote", room_id=invited, answers=answer(karaoke="yes", bowling="no"))
        yield call("post_room_message", room_id=invited, text="I will bring a microphone.")
        yield ChatReply("Done.")

    with ModelEndpoint(script()) as llm:
        model = OpenAIChatModel("scripted", provider=OpenAIProvider(base_url=llm.base_url, api_key="scripted"))
        tools = MCPToolset(load_mcp(server), auth=team.tokens["ana"], init_timeout=PATIENCE_S)
        assert (await Agent(model, toolsets=[tools]).run("Vote for karaoke.")).output == "Done."

    assert {tool["function"]["name"] for tool in llm.requests[0].body["tools"]} == TOOLS.keys() - PLANNER_TOOLS.keys()
    assert "one of: Bowling; karaoke." in llm.requests[-1].prompt
    assert "like jazz" in client.list_preferences(team.ana)
    assert list_answers(client, room, team.ana) == {"Bowling": "no", "karaoke": "yes"}
    said = client.api.get_room_details(room).conversation[-1]
    assert (said.author, said.voice, said.text) == (team.ana, "person", "I will bring a microphone.")


@pytest.mark.parametrize(("mode", "version"), [("auto", "2026-07-28"), ("legacy", "2025-11-25")])
async def test_a_planner_asks_and_gets_a_task_shared_out(
    server: RunningServer, team: Team, mode: str, version: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("mcp.client.session.DISCOVER_TIMEOUT_SECONDS", 120)  # after 10 it takes the older protocol
    async with connect_mcp(server, team.tokens["planner"], mode) as planner:
        assert planner.protocol_version == version
        asked = await call_tool(planner, "ask_twins", project=team.id, question="What about corn or peanuts?")
        assert "I love grilled corn" in str(asked)
        assert "peanut" not in str(asked)

        work = {"project": team.id, "question": "Who does what?", "idempotency_key": "1", "mode": "poll"}
        work["lists"] = [{"name": "Tasks", "kind": "tasks", "options": ["Shop (2 hours)"]}]
        work["period"] = {"start": "2026-06-08", "end": "2026-06-12"}
        opened = await call_tool(planner, "open_room", **work)
        assert await call_tool(planner, "open_room", **work) == opened
        [task] = (await call_tool(planner, "get_room", room_id=opened["room_id"]))["facts"]
        assert re.fullmatch(r"Shop.*: (Ana|Ben), 2 h, 8 Jun to 12 Jun 2026", task)
        await call_tool(planner, "cancel_room", room_id=opened["room_id"])
        assert (await call_tool(planner, "get_room", room_id=opened["room_id"]))["status"] == "cancelled"


async def test_agents_answer_a_debate_until_it_closes(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, team: Team
) -> None:
    llm.play(Scenario(moves=[Move("The owl", ask_people={"Ana": "Could you draw it?"})]))
    async with connect_mcp(server, team.tokens["ana"]) as ana, connect_mcp(server, team.tokens["ben"]) as ben:
        asked = {"project": team.id, "question": "Which logo: owl or fox?", "wait_for_people": True}
        room = {"room_id": (await call_tool(ana, "open_room", **asked))["room_id"]}
        first = await call_tool(ana, "get_room", **room)
        [question] = first["you"]["questions"]
        await call_tool(ana, "answer_question", question=question["id"], answer="I will draw it.", tell_group=True)
        await call_tool(ben, "object", **room, text="Owls are gloomy.", proposal=first["proposal"]["id"])
        said = await call_tool(ben, "get_room", **room)
        assert said["objections"] == [{"speaker": "Ben", "kind": "comment", "text": "Owls are gloomy."}]
        assert {"speaker": "Ana", "kind": "comment", "text": "I will draw it."} in said["conversation"]

        for agent in (ana, ben):
            await call_tool(agent, "agree", **room, proposal=first["proposal"]["id"])
        client.api.request_pass(room["room_id"])  # in place of the pause
        closed = await call_tool(ben, "get_room", **room)
    assert (closed["status"], closed["outcome"], closed["winner"]) == ("closed", "decided", "The owl")


async def test_an_agent_closes_on_what_it_read_and_learns_of_unread_words(server: RunningServer, team: Team) -> None:
    async with connect_mcp(server, team.tokens["ana"]) as ana:
        asked = {"project": team.id, "question": "Which logo: owl or fox?", "wait_for_people": True}
        room = {"room_id": (await call_tool(ana, "open_room", **asked))["room_id"]}
        read = await call_tool(ana, "get_room", **room)
        await call_tool(ana, "post_room_message", **room, text="Or a badger?")
        assert (await ana.call_tool("close_room", room | {"proposal": "another"})).is_error
        await call_tool(ana, "close_room", **room, proposal=read["proposal"]["id"])
        closed = await call_tool(ana, "get_room", **room)
    assert "closed before the mediator" in closed["you"]["notice"]


async def test_agents_state_a_position_and_confirm_a_guess(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, team: Team
) -> None:
    llm.play(Scenario(guesses={"Ben": "A corn cob."}, moves=[Move(ask_people={"Ana": "What do you like?"})]))
    async with connect_mcp(server, team.tokens["ana"]) as ana, connect_mcp(server, team.tokens["ben"]) as ben:
        asked = {"project": team.id, "question": "Which logo: owl or fox?", "wait_for_people": True}
        room = {"room_id": (await call_tool(ana, "open_room", **asked))["room_id"]}
        first = await call_tool(ana, "get_room", **room)
        assert "proposal" not in first
        assert first["conversation"][-1]["speaker"] == "Ben's twin (a guess)"
        assert "sure" not in str(first["you"])
        assert first["you"]["is_unheard"]

        await call_tool(ana, "state_position", **room, text="The fox, as it is simpler.")
        guess = (await call_tool(ben, "get_room", **room))["you"]["guess"]
        assert (guess["text"], guess["sure"]) == ("A corn cob.", 90)
        await call_tool(ben, "state_position", **room, text=guess["text"])
        assert (await call_tool(ana, "get_room", **room))["conversation"] == [
            {"speaker": "Ana", "kind": "position", "text": "The fox, as it is simpler."},
            {"speaker": "Ben", "kind": "comment", "text": "A corn cob."},
        ]


async def test_no_to_a_day_on_the_ballot_rules_it_out(server: RunningServer, client: ApiClient, team: Team) -> None:
    question = "Which day, 12 or 13 June, and bowling or karaoke?"
    room = client.api.open_room(project=team.id, question=question, mode="poll", wait_for_people=True).room_id
    async with connect_mcp(server, team.tokens["ana"]) as ana, connect_mcp(server, team.tokens["planner"]) as planner:
        day = (await call_tool(ana, "get_room", room_id=room))["you"]["ballot"]["options"][0]["option"]
        await call_tool(ana, "cast_vote", room_id=room, answers=answer(**{day: "no"}), why="My hearing is then.")
        own, public = [await call_tool(caller, "get_room", room_id=room) for caller in (ana, planner)]
    assert own["you"]["ballot"]["options"][0] == {"option": "12 June", "answer": "no"}
    assert own["votes"] == [f"12 June: {client.api.get_room_details(room).people.names[team.ana]} no"]
    assert "Ruled out: 12 June." in str(public["record"])
    assert not {"you", "votes"} & public.keys()
    assert "hearing" not in str(public)


def close_undecided(client: ApiClient, team: Team) -> str:
    room = open_poll(client, team)
    for person in (team.ana, team.ben):
        rows = client.api.get_ballot(room, person).sections[0].rows
        client.api.cast_vote(room, person, answers={row.option.id: "no" for row in rows})
    client.api.close_room(room)
    assert client.api.wait_for_result(room).winner is None
    return room


async def test_a_vote_reopens_only_an_undecided_room(server: RunningServer, client: ApiClient, team: Team) -> None:
    decided = open_poll(client, team)
    client.api.close_room(decided)
    client.api.wait_for_result(decided)
    undecided = close_undecided(client, team)
    async with connect_mcp(server, team.tokens["ben"]) as ben:
        assert "final" in await call_expecting_error(ben, "cast_vote", room_id=decided, answers=answer(soup="yes"))
        assert "ballot" in (await call_tool(ben, "get_room", room_id=undecided))["you"]
        await call_tool(ben, "cast_vote", room_id=undecided, answers=answer(soup="yes"))
    assert list_answers(client, undecided, team.ben) == {"soup": "yes"}


async def test_people_let_their_twins_ballots_stand(server: RunningServer, client: ApiClient, team: Team) -> None:
    client.ask(team.ben, "I hate soup.")
    room = open_poll(client, team)
    async with connect_mcp(server, team.tokens["ana"]) as ana, connect_mcp(server, team.tokens["ben"]) as ben:
        ballot = (await call_tool(ben, "get_room", room_id=room))["you"]["ballot"]["id"]
        assert "other options" in await call_expecting_error(ben, "accept_ballot", room_id=room, ballot="another")
        await call_tool(ben, "accept_ballot", room_id=room, ballot=ballot)
        assert (await call_tool(ben, "get_room", room_id=room))["you"]["response"] == "accepted"
        assert await call_tool(ana, "leave_to_twin", room_id=room) == {"done": True}
        closed = await call_tool(ana, "get_room", room_id=room)
    assert (closed["status"], closed["you"]["response"]) == ("closed", "delegated")


async def test_only_who_takes_part_reopens(server: RunningServer, client: ApiClient, team: Team) -> None:
    room = close_undecided(client, team)
    async with connect_mcp(server, team.tokens["ben"]) as ben, connect_mcp(server, team.tokens["planner"]) as planner:
        assert "done" not in await call_tool(ben, "leave_to_twin", room_id=room)
        assert (await call_expecting_error(planner, "reopen_room", room_id=room)).startswith("403")
        await call_tool(ben, "reopen_room", room_id=room)
    assert client.api.wait_for_room(room).status == "open"


async def test_a_source_is_taken_back_and_released(server: RunningServer, client: ApiClient, team: Team) -> None:
    room = open_poll(client, team)
    async with connect_mcp(server, team.tokens["ben"]) as ben:
        await call_tool(ben, "release_source", room_id=room, source="told", take_back=True)
        [kept] = (await call_tool(ben, "list_sources", room_id=room))["sources"]
        await call_tool(ben, "release_source", room_id=room, source=kept["source"])
        [released] = (await call_tool(ben, "list_sources", room_id=room))["sources"]
    assert kept["examples"] == ["I love grilled corn."]
    assert "released_to" not in kept
    assert released["released_to"] == [team.id]


@pytest.mark.parametrize("caller", ["planner", "ben"])
async def test_nobody_else_acts_as_a_person(server: RunningServer, client: ApiClient, team: Team, caller: str) -> None:
    room = open_poll(client, team, "Bowling or karaoke?")
    calls: dict[str, dict[str, Any]] = {
        "mark_task": {"project": team.id, "add": "Spy"},
        "tell_twin": {"message": ALLERGY},
        "get_inbox": {},
        "answer_question": {"question": f"{room}:any", "answer": "skip"},
        "state_position": {"room_id": room, "text": "Karaoke!"},
        "agree": {"room_id": room, "proposal": "any"},
        "object": {"room_id": room, "text": "No karaoke."},
        "cast_vote": {"room_id": room, "answers": answer(karaoke="yes")},
        "post_room_message": {"room_id": room, "text": "Karaoke!"},
        "accept_ballot": {"room_id": room, "ballot": "any"},
        "leave_to_twin": {"room_id": room},
        "list_sources": {"room_id": room},
        "release_source": {"room_id": room, "source": "told"},
        "get_room": {"room_id": room},
    }
    assert calls.keys() == {name for name, tool in TOOLS.items() if "person" in tool.arguments}
    async with connect_mcp(server, team.tokens[caller]) as mcp:
        for tool, arguments in calls.items():
            assert (await call_expecting_error(mcp, tool, **arguments, person=team.ana)).startswith("403"), tool
            if caller == "planner" and tool != "get_room":
                assert (await call_expecting_error(mcp, tool, **arguments)).startswith("403"), tool


async def test_errors_tell_an_agent_what_happened(server: RunningServer, team: Team) -> None:
    async with connect_mcp(server, team.tokens["planner"]) as planner:
        refused = await call_expecting_error(planner, "get_room", room_id="missing")
        assert "list_projects" in refused
        assert "GET" not in refused
        plan = {"project": team.id, "title": "Lunch"}
        assert "Value error" not in await call_expecting_error(planner, "submit_proposal", **plan)
        room = (await call_tool(planner, "submit_proposal", **plan, text="- Peanut satay"))["room_id"]
        await call_tool(planner, "get_room", room_id=room)
        assert "Put it to the people" in await call_expecting_error(planner, "close_room", room_id=room)
    async with connect_mcp(server, "") as owner:
        unknown = await call_expecting_error(owner, "get_brief", project="missing")
        assert "web page" in unknown
        assert "PUT" not in unknown


async def test_without_sign_in_an_agent_names_its_person(server: RunningServer, client: ApiClient) -> None:
    ana = client.create_person("ana-is-named")
    client.ask(ana, "I am allergic to peanuts.")
    async with connect_mcp(server, "") as mcp:
        assert "Give `person`" in await call_expecting_error(mcp, "tell_twin", message="I love liver.")
        reply = await call_tool(mcp, "tell_twin", person=ana, message=ALLERGY)
    assert "peanuts" in reply["answer"]
    assert reply["evidence"] == ["I am allergic to peanuts."]
    broken = client.http.post("/mcp", content="{", headers={"content-type": "application/json"})
    assert (broken.status_code, broken.json()["error"]["code"]) == (400, -32700)


async def test_a_poll_that_an_agent_opens_closes_once_all_have_agreed(
    server: RunningServer, client: ApiClient, team: Team
) -> None:
    async with connect_mcp(server, team.tokens["ana"]) as ana, connect_mcp(server, team.tokens["ben"]) as ben:
        asked = {"project": team.id, "question": "Grilled corn or soup?", "mode": "poll", "wait_for_people": True}
        room = (await call_tool(ana, "open_room", **asked, closes_at="", participants=[]))["room_id"]
        for agent in (ana, ben):
            seen = await call_tool(agent, "get_room", room_id=room)
            assert seen["status"] == "open"
            await call_tool(agent, "cast_vote", room_id=room, answers=answer(**{"Grilled corn": "no", "soup": "yes"}))
        assert (await call_tool(ana, "get_room", room_id=room))["status"] == "closed"
