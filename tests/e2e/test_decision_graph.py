"""A debate's versions, moves and votes, read from the graph as of different times."""

from typing import Any

from tests.e2e.server import ApiClient, find_time, make_options

FILES = {
    "ana": {"food.md": "I love sushi. I hate burgers. I like tacos."},
    "ben": {"food.md": "I love burgers. I hate sushi. I like tacos."},
}


def test_debate_can_be_read_as_of_any_time_within_disclosure_and_erasure(client: ApiClient) -> None:
    people = client.create_group("versions", FILES, opted_in=True)
    issues = [{"name": "Dinner", "options": make_options("Sushi", "Burgers")}]
    room = client.decide("versions", "What shall we eat?", people, issues=issues)

    def read_status(event: str = "verdict") -> dict[str, Any]:
        client.wait_for_projections()
        path = f"/proposals/{room['proposal_id']}/status"
        return client.http.get(path, params={"as_of": find_time(room, event)}).raise_for_status().json()

    opened, first, debating, last = map(read_status, ("opened", "unsealed", "move", "verdict"))
    assert (opened["version"], first["moves"], len(debating["moves"])) == (None, [], 1)
    assert (first["version"]["number"], last["version"]["number"]) == (1, 2)
    assert first["version"]["invalid_at"] == last["version"]["valid_from"]
    assert {*first["version"]["options"].values()} == {x["label"] for x in first["votes"]} == {"Sushi", "Burgers"}
    assert [each["label"] for each in last["votes"]] == ["Tacos", "Tacos"]
    assert [each["move"] for each in last["moves"]] == room["debate"]
    [cause] = (each["move"] for each in last["moves"] if each["led_to"] == 2)
    assert cause["text"] == "I propose Tacos."

    proposer = cause["speaker"]
    client.http.patch(
        f"/people/{proposer}/projects/versions/disclosure", json={"mode": "show_me_first"}
    ).raise_for_status()
    assert proposer not in str([read_status("unsealed"), read_status()])

    client.http.delete(f"/people/{proposer}").raise_for_status()
    rebuilt = read_status()
    assert rebuilt["version"] == last["version"] and len(rebuilt["votes"]) == 1 and proposer not in str(rebuilt)
