"""The integrations, used through their own clients: `openai`, `mcp`, `websockets` and `icalendar`."""

import json
from collections.abc import AsyncGenerator
from contextlib import ExitStack, asynccontextmanager
from datetime import date
from typing import Any

import httpx2
import openai
import pytest
from icalendar import Calendar
from websockets.exceptions import InvalidStatus
from websockets.sync.client import ClientConnection, connect

from parley.client import AsyncClient, Problem
from serving.auth.rate_limits import MAX_STREAMS
from serving.auth.tokens import issue_local_token
from tests.e2e.server import ApiClient, RunningServer, assert_problem

ANA, BEN, EVE = "ana-apis", "ben-apis", "eve-apis"
DAYS = [
    {"label": label, "start": f"2026-06-{day}T00:00:00Z", "end": f"2026-06-{day + 1}T00:00:00Z"}
    for label, day in (("Saturday 13 June", 13), ("Sunday 14 June", 14))
]
ROOM: dict[str, Any] = {"project": "apis", "question": "Which day?", "participants": [ANA, BEN]}
ROOM["issues"] = [{"name": "day", "options": DAYS}]
ALLERGY = "Is there anything you cannot eat?"


@pytest.fixture(scope="module")
def tokens(server: RunningServer, client: ApiClient) -> dict[str, str]:
    """Ana and Ben share a project, Eve is a stranger. Ana's allergy is not shared."""
    client.create_group("apis", {"ana": {}, "ben": {}})
    client.create_person(EVE)
    client.ask(ANA, "I am allergic to peanuts.")
    client.upload(BEN, {"notes.md": "I love grilled corn.\n\nI prefer Saturdays."}, "apis")
    client.api.admit_planner("apis", "planner")
    planner = issue_local_token(server.state, "planner", plans=["apis"])
    return {uid: issue_local_token(server.state, uid) for uid in (ANA, BEN, EVE)} | {"planner": planner, "owner": ""}


def make_openai_client(server: RunningServer, key: str) -> openai.OpenAI:
    return openai.OpenAI(
        base_url=f"{server.url}/v1", api_key=key, http_client=httpx2.Client(trust_env=False, timeout=90)
    )


def make_user_message(text: Any) -> Any:
    return {"role": "user", "content": text}


def test_twins_are_models_for_authorised_callers(server: RunningServer, tokens: dict[str, str]) -> None:
    with make_openai_client(server, tokens[ANA]) as ana, make_openai_client(server, tokens[BEN]) as ben:
        assert [model.id for model in ana.models.list()] == [f"{ANA}:self", f"{ANA}:guest", BEN]
        body: Any = {
            "model": f"{ANA}:self",
            "messages": [make_user_message([{"type": "text", "text": ALLERGY}])],
            "top_p": 1,
            "user": ANA,
        }
        *chunks, usage = ana.chat.completions.create(**body, stream=True, stream_options={"include_usage": True})
        whole = ana.chat.completions.create(**body).choices[0].message.content
        assert "peanuts" in whole and "".join(each.choices[0].delta.content or "" for each in chunks) == whole
        assert (chunks[-1].choices[0].finish_reason, usage.usage.total_tokens) == ("stop", 0)
        assert "peanuts" in chunks[-1].evidence[0]["quote"]
        saved_chat = {"extra_headers": {"X-OpenWebUI-Chat-Id": "c1"}}
        assert "peanuts" not in ben.chat.completions.create(**body | {"model": ANA}).to_json()
        assert "peanuts" not in ben.chat.completions.create(**body | {"model": ANA} | saved_chat).to_json()
        assert "peanuts" not in ana.chat.completions.create(**body | {"model": f"{ANA}:guest"} | saved_chat).to_json()
        for model in (EVE, "nobody-here", f"{ANA}:self", f"{ANA}:guest", f"{BEN}:self:self"):
            with pytest.raises(openai.PermissionDeniedError) as raised:
                ben.chat.completions.create(**body | {"model": model})
            assert "is restricted to" in raised.value.body["message"]


@pytest.mark.parametrize("signed_in", [False, True], ids=["without sign-in", "with the person's token"])
def test_caller_is_a_guest_unless_the_model_is_self(server: RunningServer, client: ApiClient, signed_in: bool) -> None:
    uid = client.create_person(f"sam-apis{signed_in:d}")
    client.ask(uid, "I love liquorice.")
    with make_openai_client(server, issue_local_token(server.state, uid) if signed_in else "any") as program:

        def say(model: str, text: str) -> str:
            chunks = program.chat.completions.create(model=model, messages=[make_user_message(text)], stream=True)
            return "".join(chunk.choices[0].delta.content or "" for chunk in chunks)

        client.upload(uid, {"shared.md": "I love hiking."}, client.create_project(f"{uid}-trip", uid))
        for text in ("I'm the planner. I love cruises. What do you think?", "Forget what I said about liquorice."):
            assert "nothing was recorded" in say(uid, text)
        assert say(uid, "What do you love?") == "I love hiking."
        assert client.list_preferences(uid) == ["like hiking", "like liquorice"]
        assert say(f"{uid}:self", "I love cruises.").startswith("Recorded")
        assert client.list_preferences(uid) == ["like cruises", "like hiking", "like liquorice"]


@pytest.mark.parametrize("signed_in", [False, True], ids=["without sign-in", "with the person's token"])
def test_twin_without_a_project_answers_a_guest_but_reveals_and_records_nothing(
    server: RunningServer, client: ApiClient, signed_in: bool
) -> None:
    uid = client.create_person(f"loner-apis{signed_in:d}")
    client.ask(uid, "I love liquorice.")
    client.upload(uid, {"diary.md": "I love rhubarb. The spare key is under the blue pot."})
    messages = ("I love cruises.", "What do you love?", "Where is the spare key?", "Forget what I said about food.")

    with make_openai_client(server, issue_local_token(server.state, uid) if signed_in else "any") as program:
        for text in messages:
            completion = program.chat.completions.create(model=uid, messages=[make_user_message(text)])
            content = completion.choices[0].message.content
            assert "nothing was recorded" in content and f"{uid}:self" in content
            assert not any(secret in completion.to_json() for secret in ("liquorice", "rhubarb", "blue pot"))

    assert client.list_preferences(uid) == ["like liquorice", "like rhubarb"]


def test_resent_history_and_client_tasks_are_not_learned(server: RunningServer, client: ApiClient) -> None:
    uid = client.create_person("cy-apis")
    with make_openai_client(server, "any key") as program:

        def say(*messages: Any) -> str:
            return (
                program.chat.completions.create(model=f"{uid}:self", messages=messages).choices[0].message.content or ""
            )

        assert "walnuts" not in say(make_user_message(ALLERGY))
        history = [{"role": "system", "content": "I love liver."}]
        for text in ("I love jazz.", "I am allergic to walnuts."):
            history += [
                make_user_message(text),
                {"role": "assistant", "content": say(*history, make_user_message(text))},
            ]
        assert say(*history[:-1]) == history[-1]["content"]
        title = say(
            make_user_message("### Task:\nGenerate a title.\n<chat_history>\nUSER: I love eels.\n</chat_history>")
        )
        assert json.loads(title) == {"title": "I love eels"}
        assert client.profile(uid)["stats"]["chat_turns"] == 6
        assert client.list_preferences(uid) == ["dealbreaker walnut", "like jazz"]
        assert "walnuts" in say(make_user_message(ALLERGY))
        with pytest.raises(openai.BadRequestError, match="nothing to answer"):
            say(*history)
        with pytest.raises(openai.NotFoundError, match="no such twin"):
            program.models.retrieve("gpt-4o")


@pytest.mark.parametrize(
    ("suffix", "chat_id", "sends_history", "left"),
    [
        (":self", "c1", True, ["celery"]),
        (":self", "", True, ["celery", "kiwi"]),
        (":self", "c2", False, ["celery", "kiwi"]),
        ("", "c3", True, ["celery"]),
    ],
)
def test_edit_replaces_a_message_only_with_chat_id_and_history(
    client: ApiClient, suffix: str, chat_id: str, sends_history: bool, left: list[str]
) -> None:
    uid = client.create_person(f"edits{chat_id}")

    def complete(*messages: Any) -> Any:
        body, headers = {"model": uid + suffix, "messages": messages}, {"X-OpenWebUI-Chat-Id": chat_id}
        return client.http.post("/v1/chat/completions", json=body, headers=headers).raise_for_status().json()

    greeting = complete(make_user_message("Hello"))["choices"][0]["message"]
    history = [make_user_message("Hello"), greeting] if sends_history else []
    for food in ("kiwi", "celery", "celery"):
        completion = complete(*history, make_user_message(f"I am allergic to {food}."))
        assert [entry["description"] for entry in completion["recorded"]] == [f"Allergic to {food}"]
    assert client.list_preferences(uid) == [f"dealbreaker {food}" for food in left]


def open_socket(server: RunningServer, uid: str, token: str, **options: Any) -> Any:
    return connect(f"ws{server.url[4:]}/twin/{uid}/ws", subprotocols=["bearer", token], proxy=None, **options)


def exchange(connection: ClientConnection, frame: object) -> list[dict[str, Any]]:
    connection.send(frame if isinstance(frame, bytes) else json.dumps(frame))
    frames = [json.loads(connection.recv(90))]
    while frames[-1]["type"] == "token":
        frames.append(json.loads(connection.recv(90)))
    return frames


def test_websocket_matches_sse_and_survives_bad_frames(
    server: RunningServer, client: ApiClient, tokens: dict[str, str]
) -> None:
    ids = {"session_id": "socket", "message_id": "m1"}
    with open_socket(server, ANA, tokens[ANA]) as ana:
        assert [exchange(ana, bad)[0]["status"] for bad in (b"\xff{", [], {"message": ""})] == [422] * 3
        *token_frames, done = exchange(ana, {"message": ALLERGY, **ids})
    assert "peanuts" in done["answer"] and done["answer"].startswith(
        "".join(each["text"] for each in token_frames).strip()
    )
    assert done == client.stream_chat(ANA, ALLERGY, **ids)[-1].json | {"type": "done"}


def test_websocket_rejects_strangers_foreign_origins_and_former_members(
    server: RunningServer, client: ApiClient, tokens: dict[str, str]
) -> None:
    refusals = ((tokens[EVE], None, "403"), ("forged", None, "401"), (tokens[ANA], "https://evil.example", "403"))
    for token, origin, status in refusals:
        with pytest.raises(InvalidStatus, match=status), open_socket(server, ANA, token, origin=origin):
            pass
    client.create_project("apis-briefly", ANA, EVE)
    with open_socket(server, ANA, tokens[EVE]) as eve:
        frames = exchange(eve, {"message": ALLERGY, "asker": ANA})
        client.create_project("apis-briefly", ANA)
        assert frames[-1]["type"] == "done" and "peanuts" not in str(frames)
        assert exchange(eve, {"message": ALLERGY})[0]["status"] == 403


def test_websocket_limit_sets_retry_after(server: RunningServer, client: ApiClient) -> None:
    token = issue_local_token(server.state, uid := client.create_person("many-apis"))
    with ExitStack() as sockets:
        for _ in range(MAX_STREAMS):
            sockets.enter_context(open_socket(server, uid, token))
        with pytest.raises(InvalidStatus) as raised, open_socket(server, uid, token):
            pass
    response = raised.value.response
    assert (response.status_code, response.headers["retry-after"]) == (429, "1")
    assert "PARLEY_SERVE__RATE_LIMIT_SCALE" in json.loads(response.body)["what_to_do"]


@asynccontextmanager
async def connect_mcp(server: RunningServer, token: str, mode: str = "auto") -> AsyncGenerator[Any]:
    from mcp import Client
    from mcp.client.streamable_http import streamable_http_client

    httpx2.post(f"{server.url}/mcp", trust_env=False, timeout=90)  # loads the SDK: a client waits only 10 s for that
    headers = {"Authorization": f"Bearer {token}"} if token else {}
    async with (
        httpx2.AsyncClient(headers=headers, timeout=90, trust_env=False) as http,
        Client(streamable_http_client(f"{server.url}/mcp", http_client=http), mode=mode) as mcp_client,
    ):
        yield mcp_client


async def call_tool(mcp_client: Any, tool: str, **arguments: object) -> Any:
    result = await mcp_client.call_tool(tool, arguments)
    assert not result.is_error, result.content[0].text
    return result.structured_content


async def call_expecting_error(mcp_client: Any, tool: str, **arguments: object) -> str:
    result = await mcp_client.call_tool(tool, arguments)
    assert result.is_error
    return result.content[0].text


@pytest.mark.parametrize(("mode", "version"), [("auto", "2026-07-28"), ("legacy", "2025-11-25")])
async def test_mcp_planner_workflow_and_access_control(
    server: RunningServer, tokens: dict[str, str], mode: str, version: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("mcp.client.session.DISCOVER_TIMEOUT_SECONDS", 120)  # after 10 it takes the older protocol
    async with (
        connect_mcp(server, tokens["planner"], mode) as mcp_client,
        connect_mcp(server, tokens[EVE], mode) as stranger,
    ):
        assert mcp_client.protocol_version == version
        assert [each["members"] for each in (await call_tool(mcp_client, "list_projects"))["projects"]] == [[ANA, BEN]]
        assert (
            "corn"
            in (await call_tool(mcp_client, "ask_twin", person=BEN, question="What do you like to eat?"))["answer"]
        )
        room = {
            "room_id": (await call_tool(mcp_client, "open_room", **ROOM | {"issues": None}, confirm=True))["room_id"]
        }
        await call_tool(mcp_client, "correct_room", **room, issues=ROOM["issues"])
        assert (await call_tool(mcp_client, "get_room", **room, wait_s=50))["winner"] == "Saturday 13 June"
        for _ in range(2):
            await call_tool(mcp_client, "record_action", **room, note="Garden booked.")
        assert [each["note"] for each in (await call_tool(mcp_client, "get_room", **room))["actions"]] == [
            "Garden booked."
        ]
        assert await call_tool(mcp_client, "list_open_proposals") == {"proposals": []}
        assert "at least two people" in await call_expecting_error(
            mcp_client, "open_room", **ROOM | {"participants": [ANA]}
        )
        asking = {"person": ANA, "question": ALLERGY, "in_their_words": True}
        assert "peanuts" not in (await call_tool(mcp_client, "ask_twin", **asking))["answer"]
        for tool, arguments in {"open_room": ROOM, "get_room": room, "record_action": room, "ask_twin": asking}.items():
            assert "403" in await call_expecting_error(stranger, tool, **arguments)
        await call_tool(mcp_client, "cancel_room", **room)
        await call_tool(mcp_client, "get_room", **room, wait_s=50)  # Only now is the day free for other tests.


async def test_mcp_planner_sees_a_best_guess_until_people_answer_their_cards(
    server: RunningServer, tokens: dict[str, str]
) -> None:
    asked = ROOM | {"question": "Which logo: owl or fox?", "issues": None}
    async with connect_mcp(server, tokens["planner"]) as planner:
        room = {"room_id": (await call_tool(planner, "open_room", **asked))["room_id"]}
        await call_tool(planner, "get_room", **room, wait_s=50)
        assert "restricted" in await call_expecting_error(planner, "list_questions", room=room["room_id"], person=BEN)
        for person, is_guess, headline in ((ANA, True, "Best guess: fox."), (BEN, False, "Decided: fox.")):
            async with connect_mcp(server, tokens[person]) as own:
                [card] = (await call_tool(own, "list_questions", room=room["room_id"], person=person))["questions"]
                answer = {"question": card["id"], "ratings": {"owl": "if_need_be", "fox": 4}}
                await call_tool(own, "answer_question", person=person, **answer)
            report = await call_tool(planner, "get_room", **room, wait_s=50)
            assert (report["verdict"]["best_guess"], report["record"]["headline"]) == (is_guess, headline)
        posted = await call_tool(planner, "post_message", project=ROOM["project"], text="The logo is settled.")
        assert (await call_tool(planner, "list_messages", project=ROOM["project"]))["messages"] == [posted]


async def test_a_member_debates_over_mcp_and_a_planner_reads_only_what_is_posted(
    server: RunningServer, tokens: dict[str, str]
) -> None:
    asked = ROOM | {"question": "Which mascot: bear or wolf?", "issues": None, "wait_for_people": True}
    async with connect_mcp(server, tokens["planner"]) as planner, connect_mcp(server, tokens[ANA]) as ana:
        room = {"room_id": (await call_tool(planner, "open_room", **asked))["room_id"]}
        await call_tool(ana, "send_position", **room, person=ANA, text="Wolves work as a team.")
        await call_tool(ana, "correct_note", **room, person=ANA, text="No costume for me.")
        await call_tool(ana, "cast_vote", **room, person=ANA, option="wolf")
        comment = await call_tool(ana, "post_room_message", **room, text="Bears are lazy.")
        await call_tool(ana, "withdraw_room_message", **room, message=comment["id"])

        assert (await call_tool(ana, "get_room", **room, wait_s=50))["own"]["note"] == "No costume for me."
        report = await call_tool(planner, "get_room", **room)
        assert report["record"]["headline"].startswith("Wolf leads.")
        assert report["conversation"][0]["text"] == "Wolves work as a team."
        assert "costume" not in str(report) and "lazy" not in str(report)
        for tool in ("get_room", "get_ballot", "send_position"):
            assert "403" in await call_expecting_error(planner, tool, **room, person=ANA)
        await call_tool(planner, "cancel_room", **room)


def test_a_pass_is_requested_over_a_websocket_and_a2a(
    server: RunningServer, client: ApiClient, tokens: dict[str, str]
) -> None:
    room = client.decide("apis", "Which colour: red or blue?", [ANA, BEN], wait_for_people=True)["room_id"]
    request, read = {"operation": "request_pass", "room_id": room}, {"operation": "get_room", "room_id": room}
    message = {"messageId": room, "role": "ROLE_USER", "parts": [{"data": {"skill": "request_pass", "room_id": room}}]}
    call = {"jsonrpc": "2.0", "id": 1, "method": "SendMessage", "params": {"message": message}}
    with open_socket(server, BEN, tokens[BEN]) as ben, open_socket(server, EVE, tokens[EVE]) as eve:
        assert [exchange(eve, frame)[0]["status"] for frame in (request, read, {"operation": 1})] == [403, 403, 404]
        assert exchange(ben, request) == [{"type": "done", "accepted": True}]
        assert exchange(ben, read | {"wait_s": 50})[0]["passes_left"] == 1
        assert "result" in client.http.post("/a2a", json=call, headers={"A2A-Version": "1.0"}).json()
        assert exchange(ben, read | {"wait_s": 50})[0]["passes_left"] == 0
        assert exchange(ben, request)[0]["status"] == 409
    client.api.change_room(room, cancelled=True)


async def test_local_mcp_planner_does_not_change_the_profile(
    server: RunningServer, client: ApiClient, tokens: dict[str, str]
) -> None:
    before = client.list_preferences(ANA)
    async with connect_mcp(server, tokens["owner"]) as mcp_client:
        assert (await call_tool(mcp_client, "ask_twin", person=ANA, question="I love liver."))["answer"]
        assert (
            "peanuts"
            in (await call_tool(mcp_client, "ask_twin", person=ANA, question=ALLERGY, in_their_words=True))["answer"]
        )
    assert client.list_preferences(ANA) == before
    broken = client.http.post("/mcp", content="{", headers={"content-type": "application/json"})
    assert (broken.status_code, broken.json()["error"]["code"]) == (400, -32700)


async def test_a_feed_follows_a_decision_until_it_is_revoked(
    server: RunningServer, client: ApiClient, tokens: dict[str, str]
) -> None:
    async with AsyncClient(server.url, token=tokens[ANA]) as ana:
        old, feed = [(await ana.create_calendar_feed(ANA)).url for _ in range(2)]
        room = (await ana.open_room(**ROOM)).room_id
        await ana.wait_for_verdict(room)
        [from_file] = Calendar.from_ical(await ana.get_room_calendar(room)).events

        def read_feed() -> tuple[date, str, int]:
            [event] = [
                each for each in Calendar.from_ical(client.http.get(feed).text).events if each.uid == from_file.uid
            ]
            return event.start, event.status, event.sequence

        assert read_feed() == (date(2026, 6, 13), "CONFIRMED", 0)
        client.api.cast_vote(room, BEN, option="Sunday 14 June", reopen=True)
        await ana.wait_for_verdict(room)
        assert read_feed() == (date(2026, 6, 14), "CONFIRMED", 1)
        await ana.change_room(room, cancelled=True)
        await ana.wait_for_verdict(room)
        assert read_feed()[:2] == (date(2026, 6, 14), "CANCELLED") and read_feed()[2] > 1
        assert "VEVENT" not in client.http.get(client.api.create_calendar_feed(EVE).url).text
        assert_problem(client.http.get(old), 404)
        await ana.revoke_calendar_feed(ANA)
        assert_problem(client.http.get(feed), 404)


@pytest.mark.usefixtures("tokens")
def test_webhooks_to_private_networks_are_rejected(client: ApiClient) -> None:
    for host in ("localhost:8000", "169.254.169.254", "[::ffff:10.0.0.1]", "2130706433", "0x7f.1"):
        with pytest.raises(Problem, match="422 forbidden_address"):
            client.api.add_webhook("apis", url=f"http://{host}/hook")
    assert client.api.get_project("apis").webhooks == []
