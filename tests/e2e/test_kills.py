"""Processes are killed or hang under load: nothing is lost or duplicated, and the server recovers."""

import os
import signal
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from threading import Event
from typing import Any

import httpx
import pytest

from parley.events.chat import MessageAnswered, MessageSent
from parley.system.processes import ProcessId
from parley.testing import Call, Scenario, ScriptedLlm
from parley.testing.server import RunningServer, start_server
from parley.testing.waiting import wait_for
from tests.e2e import stores
from tests.e2e.food_diary import LIKES_SUSHI, QUESTION
from tests.e2e.monitoring import wait_for_outage
from tests.e2e.server import ApiClient, assert_accepted, assert_problem, get_winner, make_options
from tests.fakes.hanging import hanging

ROUNDS = 2


def kill(*pids: int) -> None:
    for pid in pids:
        os.kill(pid, signal.SIGKILL)


def ask_until_answered(client: ApiClient, uid: str, message: dict[str, str]) -> dict[str, Any]:
    """Send a message again after each 503, as a client should. How long a restart takes depends on the machine."""

    def attempt() -> dict[str, Any] | None:
        response = client.chat(uid, QUESTION, **message)
        return None if response.status_code == 503 else response.raise_for_status().json()

    return wait_for(attempt, "the message is answered")


def test_killed_twins_answer_every_message_once(ray_client: ApiClient, ray_server: RunningServer) -> None:
    uid = ray_client.create_person("hydra")
    ray_client.upload(uid, {"a.md": LIKES_SUSHI})
    ray_client.ask(uid, QUESTION)
    before = ray_client.profile(uid)["stats"]["chat_turns"]
    messages = [{"session_id": f"s{n % 2}-hydra", "message_id": f"m{n}"} for n in range(4 * ROUNDS)]
    with ThreadPoolExecutor(len(messages)) as pool:
        request = []
        for start in range(0, len(messages), 4):
            request += [
                pool.submit(ask_until_answered, ray_client, uid, message) for message in messages[start : start + 4]
            ]
            kill(*wait_for(lambda: ray_server.descendants("ray::TwinHost"), "a twin is running"))
        answers = [future.result() for future in request]
    assert [answer["message_id"] for answer in answers] == [message["message_id"] for message in messages]
    assert all(answer["answer"].startswith("Loves sushi. Likes pizza.") for answer in answers)
    assert ray_client.profile(uid)["stats"]["chat_turns"] == before + 2 * len(messages)
    again = [ray_client.ask(uid, QUESTION, **message) for message in messages]
    assert again == answers
    assert ray_client.profile(uid)["stats"]["chat_turns"] == before + 2 * len(messages)


def test_killed_replica_gives_503_and_the_retry_is_answered(ray_client: ApiClient, ray_server: RunningServer) -> None:
    uid = ray_client.create_person("orpheus")
    ray_client.ask(uid, QUESTION)
    message = {"session_id": "late", "message_id": "m1"}
    twins = ray_server.descendants("ray::TwinHost")
    with ThreadPoolExecutor(1) as pool:
        try:
            for pid in twins:
                os.kill(pid, signal.SIGSTOP)  # so that the chat is under way when the replica dies
            request = pool.submit(ray_client.chat, uid, QUESTION, **message)
            wait_for(
                lambda: len(stores.read_events(ray_server, uid, MessageSent, MessageAnswered)) == 3,
                "the message is kept",
            )
            kill(*ray_server.descendants("ray::ServeReplica"))
            assert assert_problem(request.result(), 503)["code"] == "UNAVAILABLE"
        finally:
            for pid in twins:
                os.kill(pid, signal.SIGCONT)
    wait_for(lambda: ray_client.http.get("/healthz").status_code == 200, "another replica is there")
    assert ray_client.ask(uid, QUESTION, **message)["message_id"] == "m1"
    assert len(stores.read_events(ray_server, uid, MessageSent, MessageAnswered)) == 4


def test_killed_proxy_is_replaced_on_the_same_port(ray_client: ApiClient, ray_server: RunningServer) -> None:
    [proxy] = ray_server.descendants("ray::ProxyActor")
    kill(proxy)
    wait_for(lambda: proxy not in ray_server.descendants("ray::ProxyActor"), "the proxy is gone")
    ray_client.wait_until_healthy()
    assert_problem(ray_client.http.get("/healthz", headers={"Host": "other.example"}), 403)


def test_unread_streams_do_not_block_requests(ray_client: ApiClient, ray_server: RunningServer) -> None:
    people = ray_client.create_group("watched", {"ana": {}, "ben": {}})
    request = {
        "lists": [{"name": "Dinner", "options": make_options("Sushi", "Pizza")}],
        "confirm": True,
    }  # so it waits
    room = ray_client.open_room("watched", "What shall we have for dinner?", people, **request)["room_id"]
    many = httpx.Client(base_url=ray_server.url, timeout=90, trust_env=False, limits=httpx.Limits())
    with many, ExitStack() as streams:
        opened = [streams.enter_context(many.stream("GET", f"/rooms/{room}/events")) for _ in range(250)]
        assert {response.status_code for response in opened} == {200}
        assert ray_client.ask(people[0], QUESTION)["answer"]
        assert ray_client.room(room)["result"] is None


def test_killed_projector_resumes(ray_client: ApiClient, ray_server: RunningServer) -> None:
    uid = ray_client.create_person("sisyphus")
    ray_client.upload(uid, {"a.md": LIKES_SUSHI})
    kill(*wait_for(lambda: ray_server.descendants("ray::ProjectorHost"), "the projector is running"))
    ray_client.ask(uid, "I am allergic to kiwi.")
    ray_client.wait_for_projections()
    stats = ray_client.profile(uid)["stats"]
    assert stats["position"] == stats["head"]


def test_stream_ends_once_when_its_twin_is_killed(ray_client: ApiClient, ray_server: RunningServer) -> None:
    uid = ray_client.create_person("phoenix")
    ray_client.upload(uid, {"a.md": LIKES_SUSHI})
    message = {"session_id": "burning", "message_id": "m1"}
    with ThreadPoolExecutor(1) as pool:
        stream = pool.submit(ray_client.stream_chat, uid, QUESTION, **message)
        kill(*wait_for(lambda: ray_server.descendants("ray::TwinHost"), "a twin is running"))
        events = stream.result()
    assert [event.kind for event in events].count("done") == 1
    assert events[-1].json == ray_client.ask(uid, QUESTION, **message)


def test_killed_debate_resumes_and_posts_every_position_once(
    ray_client: ApiClient, ray_server: RunningServer, llm: ScriptedLlm
) -> None:
    files = {"ana": {"a.md": LIKES_SUSHI}, "ben": {"b.md": "Date: 2026-05-20\n\nI hate pizza.\n"}}
    people = ray_client.create_group("resumed", files, opted_in=True)
    is_killed = Event()

    def hold_proposal(_: Call) -> None:
        is_killed.wait(120)

    llm.play(Scenario(answers={"MediatorText": hold_proposal}))
    room = ray_client.open_room("resumed", "Dinner: pizza or sushi?", people)["room_id"]
    wait_for(lambda: llm.list_prompts("MediatorText", containing="pizza or sushi"), "the mediator is writing")
    kill(*ray_server.descendants("ray::ProjectorHost"))
    is_killed.set()

    events = list(ray_client.events(room))
    state = ray_client.wait_for_result(room)
    assert [event.id for event in events] == [str(place) for place in range(1, len(events) + 1)]
    assert sorted(said["author"] for said in state["conversation"] if said["kind"] == "position") == people
    assert get_winner(state) == "sushi"


@pytest.mark.parametrize("store", ["postgres", "graph"])
def test_killed_store_restarts_with_nothing_lost_or_doubled(
    ray_client: ApiClient, ray_server: RunningServer, store: str
) -> None:
    uid = ray_client.create_person(f"lazarus-{store}")
    ray_client.upload(uid, {"a.md": LIKES_SUSHI})
    first = ray_client.ask(uid, QUESTION, session_id="before", message_id="m1")
    upload = assert_accepted(ray_client.post_upload(uid, {"b.md": "Date: 2026-05-21\n\nI love burgers.\n"}))[
        "upload_id"
    ]
    victim = ray_server.store_process(store)
    kill(victim.pid)
    assert [file["state"] for file in ray_client.wait_for_upload(upload)] == ["ingested"]
    assert ray_client.ask(uid, QUESTION, session_id="before", message_id="m1") == first
    wait_for(lambda: ray_client.http.get("/healthz").json()["status"] == "ok", "the server is healthy")
    successor = ray_server.store_process(store)
    assert successor.running
    assert successor != victim
    answer = ray_client.ask(uid, QUESTION)
    assert "burgers" in answer["answer"]
    assert "sushi" in answer["answer"]
    assert answer["missing_sources"] == []
    profile = ray_client.profile(uid)
    assert sum("sushi" in entry["description"] for entry in profile["entries"]) == 1
    assert (profile["stats"]["documents"], profile["stats"]["chat_turns"]) == (2, 4)


def test_hanging_postgres_gives_503_and_stores_no_partial_message(
    ray_client: ApiClient, ray_server: RunningServer
) -> None:
    uid = ray_client.create_person("frieda")
    ray_client.upload(uid, {"a.md": LIKES_SUSHI})
    ray_client.ask(uid, QUESTION)
    before = ray_client.profile(uid)["stats"]["chat_turns"]
    message = {"session_id": "frozen", "message_id": "m1"}
    with hanging(ray_server.store_process("postgres").pid):
        assert "postgres" in assert_problem(ray_client.http.get("/healthz"), 503)["detail"]
        for _ in range(3):
            response = ray_client.chat(uid, QUESTION, **message)
            assert assert_problem(response, 503)["code"] == "SYNC_ERROR"
            assert response.headers["retry-after"]
    ray_client.wait_until_healthy()
    assert "sushi" in ray_client.ask(uid, QUESTION, **message)["answer"]
    assert ray_client.profile(uid)["stats"]["chat_turns"] == before + 2


def test_hanging_graph_degrades_answers(ray_client: ApiClient, ray_server: RunningServer) -> None:
    uid = ray_client.create_person("gerda")
    ray_client.upload(uid, {"a.md": LIKES_SUSHI})
    with hanging(ray_server.store_process("graph").pid):
        wait_for_outage(ray_client, "redis", "graph")
        answer = ray_client.ask(uid, QUESTION)
        assert "sushi" in answer["answer"]
        assert answer["missing_sources"] == ["facts"]
        assert ray_client.stream_chat(uid, QUESTION)[-1].kind == "done"
    ray_client.wait_until_healthy()
    assert ray_client.ask(uid, QUESTION)["missing_sources"] == []


def test_hanging_twin_host_is_reported_and_gives_503(ray_client: ApiClient, ray_server: RunningServer) -> None:
    uid = ray_client.create_person("hanna")
    ray_client.upload(uid, {"a.md": LIKES_SUSHI})
    ray_client.ask(uid, QUESTION)
    [host] = ray_server.descendants("ray::TwinHost")
    with hanging(host):
        wait_for_outage(ray_client, "memories", "graph")
        assert assert_problem(ray_client.chat(uid, QUESTION), 503)["code"] == "RETRIEVAL_ERROR"
    ray_client.wait_until_healthy()
    answer = ray_client.ask(uid, QUESTION)
    assert "sushi" in answer["answer"]
    assert answer["missing_sources"] == []


@pytest.mark.own_process("`parley serve` must find the server that has recovered.")
def test_killed_ray_is_restarted_without_data_loss(ray_server: RunningServer, ray_client: ApiClient) -> None:
    message = {"session_id": "before", "message_id": "m1"}
    before = ray_client.ask(ray_client.create_person("otto"), "I love sushi.", **message)
    embedded = [ray_server.store_process(name) for name in ("postgres", "graph")]
    workers = [process for process in map(ProcessId.find, ray_server.descendants("ray::")) if process]
    os.kill(ray_server.find_raylet().pid, signal.SIGKILL)
    wait_for(lambda: "Ray has died" in (ray_server.state / "parley.log").read_text(), "the supervisor notices")
    assert workers
    assert not any(worker.running for worker in workers)
    assert start_server(ray_server.state, ray_server.now) == ray_server, "it recovered by itself, on the same port"
    assert [ray_server.store_process(name) for name in ("postgres", "graph")] == embedded
    assert ray_client.ask("otto", "I love sushi.", **message) == before
    assert ray_client.list_preferences("otto") == ["like sushi"]
