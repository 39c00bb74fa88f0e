"""Project context over HTTP, with real twins in offline mode."""

from typing import Any

from tests.e2e.server import ApiClient, wait_for

TRIP = "Disneyland Paris (£2600) or a cottage in Cornwall (£1500)?"


def create_group(client: ApiClient, project: str, *tastes: str) -> list[str]:
    people = client.create_group(project, {"ana": {}, "ben": {}})
    for person, taste in zip(people, tastes, strict=True):
        client.ask(person, taste)
    return people


def add(client: ApiClient, project: str, **body: object) -> str:
    return client.http.post(f"/projects/{project}/context", json=body).raise_for_status().json()["id"]


def budget(amount: int) -> dict[str, object]:
    return {"type": "budget", "limit": {"amount": amount, "currency": "GBP"}}


def recommend(client: ApiClient, person: str, project: str, question: str, *options: str) -> dict[str, Any]:
    body = {"person": person, "project": project, "context": question, "options": options or None}
    return client.http.post("/recommendations/generate", json=body).raise_for_status().json()


def test_entries_are_superseded_and_safe_to_repeat(client: ApiClient) -> None:
    client.create_group("ledger", {"ana": {}})
    path = "/projects/ledger/context"
    first, second, third, again = (add(client, "ledger", value=budget(amount)) for amount in (20, 30, 20, 20))
    assert third == again
    assert [note["text"] for note in client.http.get(path).json()] == ["Budget: at most 20 GBP"]
    history = client.http.get(path, params={"superseded": True}).json()
    assert [entry.get("superseded_by") for entry in history] == [None, third, second]
    assert client.http.post(path, json={"text": "No limit.", "supersedes": first}).status_code == 409
    assert client.http.post(path, json={"value": {"type": "exclusion"}}).status_code == 422


def test_description_is_kept_until_replaced_and_binds_nothing(client: ApiClient) -> None:
    people = create_group(client, "outlined", *["I love Disneyland."] * 2)
    client.api.put_project("outlined", title="Trip", members=people, description="A trip.")
    client.api.put_project("outlined", title="Trip", members=people, description="Disneyland for £100?")
    client.api.put_project("outlined", title="Holiday", members=people)
    assert client.api.get_project("outlined").description == "Disneyland for £100?"
    assert not client.decide("outlined", TRIP, people)["result"]["provisional"]
    client.api.put_project("outlined", title="Holiday", members=people, description="")
    assert client.api.list_context("outlined", superseded=True) == []


def test_budget_reaches_an_open_room_and_advice_until_erased(client: ApiClient) -> None:
    people = create_group(client, "summer", *["I love Disneyland."] * 2)
    note = add(client, "summer", text="Our budget is now £2000 at most.")
    client.wait_for_projections()  # A check that ran after the vote would see that it has moved the twin's scores.
    room = client.decide("summer", TRIP, people, wait_for_people=True)
    client.api.cast_vote(room["room_id"], people[0], scores={"Disneyland Paris": 5, "cottage in Cornwall": 3})
    client.api.wait_for_room(room["room_id"])

    entry = add(client, "summer", value=budget(2000), supersedes=note)
    wait_for(lambda: "Cornwall" in str(client.room(room["room_id"])["winner"]), "the room is recounted")
    result = client.room(room["room_id"])["result"]
    assert not result["provisional"]
    assert "at most 2000 GBP" in str(result["context"])
    assert "now £2000" not in client.ask(people[0], "What is our budget?")["answer"]
    assert client.decide("summer", "Should we go to Disneyland for £2600?", people)["winner"] == "no"
    advice = recommend(client, people[0], "summer", "Holiday", "Disneyland (£2600)", "Cornwall (£1500)")
    last = advice["recommendations"][-1]
    assert (last["option"], last["status"], last["context"][0]["source"]) == ("Disneyland (£2600)", "violated", entry)

    client.http.delete(f"/projects/summer/context/{entry}").raise_for_status()
    paths = f"/rooms/{room['room_id']}/details", f"/rooms/{room['room_id']}/events"
    assert client.http.post(f"/recommendations/{advice['id']}/choice", json={"words": "Home"}).status_code == 404
    assert [path for path in paths if "at most" in client.http.get(path).raise_for_status().text] == []
    assert client.http.get("/projects/summer/context").json() == []
