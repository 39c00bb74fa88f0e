"""Opening a room over HTTP: typed input, unused parts of the question, and retries."""

from tests.e2e.server import ApiClient


def test_typed_input_and_unused_parts_are_stored_once(client: ApiClient) -> None:
    people = client.create_group("typed-input", {"ana": {}, "ben": {}})
    lotus = {"label": "Lotus, €45", "attributes": {"access": {"step_free": False}}}
    body = {
        "project": "typed-input",
        "participants": people,
        "question": "Where do we eat? It must allow dogs. Other ideas are welcome.",
        "issues": [{"name": "place", "options": [lotus]}],
        "rules": {"max_tasks_each": 1},
        "confirm": True,
    }
    opened, retried = (client.http.post("/rooms", json=body, headers={"Idempotency-Key": "k"}).json() for _ in range(2))
    assert opened == retried
    understanding = opened["understanding"]
    attributes = understanding["issues"][0]["candidates"][0]["attributes"]
    assert (attributes["access"], attributes["prices"][0]["amount"]) == ({"step_free": False}, "45")
    assert understanding["rules"] == {
        "max_tasks_each": 1,
        "min_tasks_each": None,
        "other_options_welcome": True,
        "options_closed": False,
    }
    assert understanding["unused"] == ["It must allow dogs"]
    room = f"/rooms/{opened['room_id']}"
    assert client.http.patch(room, json={"confirmed": True}).json()["unused"] == []
    assert client.http.get(f"{room}/details").json()["understanding"]["unused"] == []
