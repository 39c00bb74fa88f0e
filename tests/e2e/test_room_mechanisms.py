"""Assigning tasks, and the owner's result, with twins that have read their people's files."""

from typing import Any

import pytest

from tests.e2e.server import ApiClient

FILES = {
    "ana": {
        "work.md": "I am good at web design. I am good at accounting. I can spare 6 hours.",
        "food.md": "I love sushi. I like pizza. I hate burgers. I am allergic to peanuts.",
    },
    "ben": {"notes.md": "I love burgers. I like pizza. I hate sushi. I am good at photography."},
}
DINNER = [{"name": "Dinner", "options": [{"label": label} for label in ("Sushi", "Pizza", "Burgers", "Peanut curry")]}]


@pytest.fixture(scope="module")
def people(client: ApiClient) -> list[str]:
    return client.create_group("modes", FILES, opted_in=True)


@pytest.fixture(scope="module")
def dinner(client: ApiClient, people: list[str]) -> dict[str, Any]:
    return client.decide("modes", "What shall we eat?", people, mode="poll", issues=DINNER)


def test_tasks_are_assigned_by_skill_within_capacity(client: ApiClient, people: list[str]) -> None:
    hours = {"Web design": 5, "Accounting": 7, "Photography": 2}
    tasks = [{"name": name, "kind": "assignment", "hours": hour} for name, hour in hours.items()]
    state = client.decide("modes", "Who does what?", people, issues=tasks)
    assert state["winner"] == "Web design: Ana · Accounting: Ben · Photography: Ben"


def test_veto_evidence_is_visible_only_to_its_owner(
    client: ApiClient, people: list[str], dinner: dict[str, Any]
) -> None:
    room = f"/rooms/{dinner['room_id']}"
    ana, ben = (client.http.get(f"{room}/ballots/{uid}?reasons=true").json() for uid in people)
    result = client.http.get(f"{room}/details", params={"person": people[1]}).json()["result"]
    [evidence] = [veto["evidence"] for veto in ana["vetoes"]]
    assert (evidence["source_file"], evidence["quote"]) == ("food.md", "I am allergic to peanuts.")
    assert len(result["ruled_out"]) == 1
    assert not any(word in str([ben["vetoes"], result, dinner]) for word in ("allergic", "food.md"))
    assert "allergic" not in str(ben)
