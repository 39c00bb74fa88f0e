"""A store hangs: the server reports it within seconds, and recovers when the store does."""

from concurrent.futures import ThreadPoolExecutor

from tests.e2e.food_diary import LIKES_SUSHI, QUESTION
from tests.e2e.monitoring import wait_for_outage
from tests.e2e.server import ApiClient, RunningServer, assert_problem
from tests.e2e.stores import count_activations
from tests.fakes.hanging import hanging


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


def test_renaming_a_person_does_not_interrupt_chats(ray_client: ApiClient, ray_server: RunningServer) -> None:
    uid = ray_client.create_person("ren")
    ray_client.upload(uid, {"a.md": LIKES_SUSHI})
    ray_client.ask(uid, QUESTION)
    before = count_activations(ray_server, uid)
    with ThreadPoolExecutor(4) as pool:
        chats = [pool.submit(ray_client.ask, uid, QUESTION) for _ in range(12)]
        number = 0
        while not all(chat.done() for chat in chats):
            number += 1
            ray_client.create_person(uid, f"Ren the {number}.", timezone="Europe/Lisbon" if number % 2 else "UTC")
        assert all("sushi" in chat.result()["answer"] for chat in chats)
    assert number > 1
    assert count_activations(ray_server, uid) == before
