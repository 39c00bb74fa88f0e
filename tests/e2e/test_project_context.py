"""Project context over HTTP, with real twins in offline mode."""

from tests.e2e.server import ApiClient


def create_group(client: ApiClient, project: str, *tastes: str) -> list[str]:
    people = client.create_group(project, {"ana": {}, "ben": {}})
    for person, taste in zip(people, tastes, strict=True):
        client.ask(person, taste)
    return people


def add(client: ApiClient, project: str, **body: object) -> str:
    return client.http.post(f"/projects/{project}/context", json=body).raise_for_status().json()["id"]


def budget(amount: int) -> dict[str, object]:
    return {"type": "budget", "limit": {"amount": amount, "currency": "GBP"}}


def test_entries_are_superseded_and_safe_to_repeat(client: ApiClient) -> None:
    client.create_group("ledger", {"ana": {}})
    path = "/projects/ledger/context"
    first, second, third, again = (add(client, "ledger", value=budget(amount)) for amount in (20, 30, 20, 20))
    assert third == again
    assert [note["text"] for note in client.http.get(path).json()] == ["Budget: at most 20 GBP for each decision"]
    history = client.http.get(path, params={"superseded": True}).json()
    assert [entry.get("superseded_by") for entry in history] == [None, third, second]
    assert client.http.post(path, json={"text": "No limit.", "supersedes": first}).status_code == 409
    assert client.http.post(path, json={"value": {"type": "exclusion"}}).status_code == 422
