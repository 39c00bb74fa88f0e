"""A poll's votes, read back from the graph as of different times."""

from typing import Any

import pytest

from tests.e2e.server import ApiClient, find_time

FILES = {name: {"food.md": "I love sushi. I dislike burgers."} for name in ("ana", "ben", "cy")}


@pytest.fixture(scope="module")
def client(keyless_client: ApiClient) -> ApiClient:
    return keyless_client


def test_a_vote_is_recorded_once_and_only_its_person_reads_it(client: ApiClient) -> None:
    ana, ben, cy = people = client.create_group("votes", FILES)
    id = client.open_room("votes", "Dinner: sushi or burgers?", people, expected=4)["room_id"]
    client.api.wait_for_room(id)
    room = client.room(id)

    def read_votes(**params: str) -> list[dict[str, Any]]:
        client.api.wait_for_room(id)
        client.wait_for_projections()
        return client.http.get(f"/proposals/{room['config']['question']['id']}/status", params=params).json()["votes"]

    [unchanged] = read_votes(person=ben)
    assert read_votes() == read_votes(person=ana, as_of=find_time(room, "opened")) == []
    client.api.cast_vote(id, ana, option="burgers")
    [first] = read_votes(person=ana, as_of=find_time(room, "result"))
    own, twins = read_votes(person=ana)
    assert (own["cast_by"], own["label"], twins["cast_by"], twins["label"]) == ("person", "burgers", "twin", "sushi")
    assert twins == first
    client.api.cast_vote(id, ana, option="sushi")
    changed, _ = read_votes(person=ana)
    assert read_votes(person=ana, as_of=own["valid_from"])[0]["invalid_at"] == changed["valid_from"]
    assert read_votes(person=ben) == [unchanged]

    client.api.remove_participant(id, cy, voluntary=True)
    assert read_votes(person=cy) == []
    client.http.delete(f"/people/{cy}").raise_for_status()
    assert read_votes(person=cy, as_of=find_time(room, "result")) == []
    [again] = read_votes(person=ben)  # Twins judge again once words are withdrawn.
    assert again == unchanged | {"valid_from": again["valid_from"]}
