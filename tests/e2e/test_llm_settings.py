"""Connecting an LLM to a running server. Its answers are scripted."""

from collections.abc import Iterator

import pytest

from tests.e2e.opera_model import KEY, OPERA, reply
from tests.e2e.server import ApiClient, RunningServer, assert_problem, wait_for
from tests.e2e.stores import expedite_job
from tests.fakes.model_endpoint import ErrorReply, ModelEndpoint


@pytest.fixture
def endpoint(client: ApiClient) -> Iterator[ModelEndpoint]:
    with ModelEndpoint(reply) as endpoint:
        yield endpoint
        client.api.change_settings(llm=None)


def test_every_process_follows_the_connection(client: ApiClient, endpoint: ModelEndpoint) -> None:
    notes = {"ada": {"a.md": f"{OPERA}\n\nI love liquorice."}, "bo": {"b.md": "I love pizza."}}
    ada, bo = client.create_group("connected", notes)
    [erased] = [entry for entry in client.profile(ada)["entries"] if "liquorice" in str(entry["value"])]
    client.http.delete(f"/twin/{ada}/memories/{erased['id']}").raise_for_status()
    assert_problem(client.http.put(f"/people/{ada}/rereading", json={"running": True}), 409)

    body = {"base_url": endpoint.base_url, "name": "openai-chat:gpt-6-luna"}
    client.http.patch("/settings", json={"llm": body}).raise_for_status()
    rereading = client.api.get_ingestion_status(ada).rereading
    estimate = rereading.estimate.periods[0]
    assert rereading.files == 1
    assert 0.1 < estimate.cost / estimate.tokens * 1e6 < 0.15  # A million cost US$0.10 to read, and 0.50 to write.
    client.api.set_rereading(ada, running=True)
    wait_for(lambda: client.api.get_ingestion_status(ada).rereading.files == 0, "the file is read again")
    [prompt] = [request.prompt for request in endpoint.requests if OPERA in request.prompt]
    assert "liquorice" not in prompt
    assert 0.7 < estimate.tokens / (len(prompt) / 4) < 1.5
    assert [entry["value"]["subject"] for entry in client.profile(ada)["entries"]] == ["opera"]

    client.upload(ada, {"later.md": "The shed is green."})
    assert client.api.get_ingestion_status(ada).rereading.files == 0
    issues = [{"name": "Food", "options": [{"label": "sushi"}, {"label": "pizza"}]}]
    room = client.decide("connected", "What shall we eat?", [ada, bo], issues=issues)
    assert room["result"]["llm_failure"] == "failed"  # The script only extracts.

    client.wait_for_projections()
    client.api.change_settings(llm=None)
    client.ask(bo, "Do you like trombones?")
    assert not [request for request in endpoint.requests if "trombones" in request.prompt]


def test_an_upload_and_a_chat_wait_until_an_outage_ends(
    server: RunningServer, client: ApiClient, endpoint: ModelEndpoint
) -> None:
    uploader, chatter = client.create_group("outage", {"ada": {}, "bo": {}})
    client.http.patch("/settings", json={"llm": {"base_url": endpoint.base_url, "name": "flaky"}}).raise_for_status()
    endpoint.script = lambda _: ErrorReply(503)
    sent = client.http.post("/upload", data={"person": uploader}, files={"files": ("a.md", OPERA.encode())})
    url = f"/uploads/{sent.json()['upload_id']}"
    wait_for(lambda: "Waiting for the LLM" in client.http.get(url).text, "the upload says that it waits")
    assert "waits in the queue" in str(client.ask(chatter, OPERA)["receipts"])
    endpoint.script = reply

    def is_healed(person: str) -> bool:
        expedite_job(server, f"read_text/{person}")
        return [entry["value"].get("subject") for entry in client.profile(person)["entries"]] == ["opera"]

    wait_for(lambda: is_healed(uploader) and is_healed(chatter), "both are read")


def test_the_key_goes_only_to_its_url(server: RunningServer, client: ApiClient, endpoint: ModelEndpoint) -> None:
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
    logs = [path.read_text(errors="replace") for path in server.state.glob("*.log*")]
    assert not [text for text in (*logs, *(response.text for response in responses)) if KEY in text]
