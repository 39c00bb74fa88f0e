"""The decision log over HTTP, with real twins in offline mode."""

import pytest

from tests.e2e.server import ApiClient, RunningServer, assert_problem
from tests.e2e.stores import facts

DINNER = "Dinner: pizza or sushi?"
LUNCH = "Lunch: sushi or pizza?"


@pytest.fixture(scope="module")
def client(keyless_client: ApiClient) -> ApiClient:
    return keyless_client


@pytest.fixture(scope="module")
def server(keyless_server: RunningServer) -> RunningServer:
    return keyless_server


def test_a_decision_is_explained_superseded_and_restored(server: RunningServer, client: ApiClient) -> None:
    people = client.create_group("log", {"ana": {}, "ben": {}})
    for person in people:
        client.ask(person, "I love pizza. I hate sushi.")
        client.opt_in(person, "log")
    client.decide("log", DINNER, people)
    [first] = client.api.list_decisions("log", q="pizza")
    assert "like it" in str(first.reasons)
    preview = client.api.preview_room(project="log", question="Tea or gin?", participants=people, supersedes=[first.id])
    assert "will supersede an earlier decision" in preview.understanding.text

    room = client.decide("log", LUNCH, people, supersedes=[first.id])
    assert "This supersedes an earlier decision" in client.api.wait_for_room(room["room_id"]).record.model_dump_json()
    [second] = client.api.list_decisions("log", q=DINNER)
    assert (second.question, list(second.supersedes)) == (LUNCH, [first.id])
    assert f"has replaced it: “{LUNCH}" in client.room(first.room_id)["follow_up"]["superseded"]
    stale = {"project": "log", "question": DINNER, "participants": people, "supersedes": [first.id]}
    assert_problem(client.http.post("/rooms", json=stale), 409)

    client.wait_for_projections()
    stored = facts(server, "project-log")
    assert {"DECIDED", "SUPERSEDES"} <= {fact["relation"] for fact in stored}
    assert client.api.list_decisions("log", superseded=True)[-1].reasons == first.reasons != ()
    for person in people:
        client.api.change_disclosure(person, "log", mode="only_vote")
    remaining = str([stored, client.api.list_decisions("log", superseded=True)])
    assert "I love pizza" not in remaining
    assert "like it" not in remaining
    client.api.delete_room(room["room_id"])
    assert [decision.id for decision in client.api.list_decisions("log", q="lunch")] == [first.id]
    assert not client.room(first.room_id)["follow_up"]["superseded"]
