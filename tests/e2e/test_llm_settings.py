"""Connecting an LLM to a running server. Its answers are scripted."""

from collections.abc import Iterator
from urllib.parse import urlsplit

import pytest

from parley.testing import Scenario, ScriptedLlm, entry
from parley.testing.scripted.model import read_call
from parley.testing.server import RunningServer
from parley.testing.waiting import wait_for
from tests.e2e.server import ApiClient, assert_problem
from tests.fakes.model_endpoint import ChatReply, ErrorReply, ModelEndpoint

KEY = "sk-never-shown-again"
OPERA = "Für die Oper würde ich meilenweit laufen."


@pytest.fixture
def client(keyless_client: ApiClient) -> ApiClient:
    return keyless_client


@pytest.fixture
def endpoint(client: ApiClient) -> Iterator[ModelEndpoint]:
    llm = ScriptedLlm(Scenario(sentences={OPERA: entry("like", "opera")}))
    with ModelEndpoint(lambda request: ChatReply(llm.write(read_call(request.body)))) as endpoint:
        yield endpoint
        client.api.change_settings(llm=None)


def test_every_process_follows_the_connection(client: ApiClient, endpoint: ModelEndpoint) -> None:
    notes = {"ada": {"a.md": f"{OPERA}\n\nI love liquorice."}, "bo": {"b.md": "I love pizza."}}
    ada, bo = client.create_group("connected", notes)
    [erased] = [known for known in client.profile(ada)["entries"] if "liquorice" in str(known["value"])]
    client.http.delete(f"/twin/{ada}/memories/{erased['id']}").raise_for_status()
    assert_problem(client.http.put(f"/people/{ada}/rereading", json={"running": True}), 409)

    body = {"base_url": endpoint.base_url, "name": "openai-chat:gpt-6-luna"}
    client.http.patch("/settings", json={"llm": body}).raise_for_status()
    [told] = client.api.list_notifications(bo).notifications
    assert f"The LLM: {urlsplit(endpoint.base_url).netloc}" in told.text
    rereading = client.api.get_ingestion_status(ada).rereading
    estimate = rereading.estimate.periods[0]
    assert rereading.files == 1
    assert 0.1 < estimate.cost / estimate.tokens * 1e6 < 0.15  # A million cost US$0.10 to read, and 0.50 to write.
    client.api.set_rereading(ada, running=True)
    wait_for(lambda: client.api.get_ingestion_status(ada).rereading.files == 0, "the file is read again")
    [prompt] = [request.prompt for request in endpoint.requests if OPERA in request.prompt]
    assert "liquorice" not in prompt
    assert 0.7 < estimate.tokens / (len(prompt) / 4) < 1.5
    assert [known["value"]["subject"] for known in client.profile(ada)["entries"]] == ["opera"]

    client.upload(ada, {"later.md": "The shed is green."})
    assert client.api.get_ingestion_status(ada).rereading.files == 0
    lists = [{"name": "Food", "options": ["sushi", "pizza"]}]
    room = client.decide("connected", "What shall we eat?", [ada, bo], lists=lists)
    assert room["debate"]["proposal"]["headline"] == "pizza"

    client.wait_for_projections()
    client.api.change_settings(llm=None)
    client.ask(bo, "Do you like trombones?")
    assert not [request for request in endpoint.requests if "trombones" in request.prompt]


def test_the_key_goes_only_to_its_url(
    keyless_server: RunningServer, client: ApiClient, endpoint: ModelEndpoint
) -> None:
    body = {"base_url": endpoint.base_url, "name": "first"}
    responses = [
        client.http.patch("/settings", json={"llm": body | change}) for change in ({"api_key": KEY}, {"name": "second"})
    ]
    assert {(request.body["model"], request.headers["authorization"]) for request in endpoint.requests} == {
        (name, f"Bearer {KEY}") for name in ("first", "second")
    }
    with ModelEndpoint(lambda _: ErrorReply(401, f"Incorrect key {KEY}")) as other:
        responses.append(client.http.patch("/settings", json={"llm": body | {"base_url": other.base_url}}))
    assert "API key" in assert_problem(responses[-1], 409)["what_to_do"]
    assert other.requests
    assert KEY not in str(other.requests)
    assert client.http.get("/server").json()["model"] == "second"

    endpoint.script = other.script
    responses.append(client.http.post("/settings/llm/checks", json={}))
    assert {check["status"] for check in responses[-1].json()} == {"failed"}
    responses += [client.http.get("/settings"), client.http.patch("/settings", json={"llm": {"api_key": f"{KEY} é"}})]
    logs = [path.read_text(errors="replace") for path in keyless_server.state.glob("*.log*")]
    assert not [text for text in (*logs, *(response.text for response in responses)) if KEY in text]
