"""The decision log over HTTP, with real twins in offline mode."""

from tests.e2e.server import ApiClient, RunningServer, assert_problem
from tests.e2e.stores import events, facts

DINNER = "Dinner: pizza or sushi?"
LUNCH = "Lunch: sushi or pizza?"


def test_a_decision_is_explained_superseded_and_restored(server: RunningServer, client: ApiClient) -> None:
    people = client.create_group("log", {"ana": {}, "ben": {}})
    for person in people:
        client.ask(person, "I love pizza. I hate sushi.")
        client.opt_in(person, "log")
    client.decide("log", DINNER, people)
    [first] = client.api.list_decisions("log", q="pizza")
    assert "like it" in str(first.reasons)
    preview = client.api.preview_room(project="log", question="Tea or gin?", participants=people, supersedes=[first.id])
    assert f"revisits a standing decision: “{DINNER}" in preview.understanding.text

    room = client.decide("log", LUNCH, people)
    assert "Does this replace it?" in str(room["record"])
    assert len(client.api.list_decisions("log")) == 2
    related = [decision.related for decision in client.api.list_decisions("log")]
    assert related == [(f"{DINNER} Decided: pizza",), (f"{LUNCH} Decided: pizza",)]
    asked = f"{room['room_id']}:supersession"
    assert_problem(
        client.http.post(f"/people/{people[0]}/answers", json={"question": f"{asked}:another", "answer": "yes"}), 409
    )
    for answer in ("no", "yes"):
        client.api.answer_question(people[0], question=f"{asked}:{first.id}", answer=answer)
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


def test_revisions_and_typed_entries_supersede_their_earlier_versions(client: ApiClient) -> None:
    people = client.create_group("log-plan", {"ana": {}, "ben": {}, "cy": {}})
    for person in people:
        client.ask(person, "I love chess. I love hiking. I hate karaoke.")
    plan = {"project": "log-plan", "title": "Outing", "participants": people}
    for item in ("Chess", "Karaoke", "Hiking"):
        response = client.http.post("/plans", json=plan | {"items": [{"label": item, "owner": people[0]}]})
        plan["revises"] = response.raise_for_status().json()["room_id"]
        client.wait_for_result(plan["revises"])
    assert_problem(
        client.http.post("/plans", json=plan | {"items": [{"label": "Chess"}], "participants": people[:2]}), 409
    )
    for choice in ("Kent", "Devon"):
        value = {"type": "decision", "topic": "county", "choice": choice}
        client.http.post("/projects/log-plan/context", json={"value": value}).raise_for_status()
    log = client.api.list_decisions("log-plan", superseded=True)
    stands = {"".join(decision.items) or decision.result: decision.superseded_by is None for decision in log}
    assert stands == {"Chess: Ana": False, "Hiking: Ana": True, "Kent": False, "Devon": True}


def test_a_deleted_decision_leaves_the_chat_answers_on_its_successor(server: RunningServer, client: ApiClient) -> None:
    people = client.create_group("log-erase", {"ana": {}, "ben": {}})
    client.ask(people[0], "I love pizza. I hate sushi.")
    client.ask(people[1], "I love pizza. I hate sushi.")
    first = client.decide("log-erase", "Numbat day: pizza or sushi?", people)["room_id"]
    client.decide("log-erase", LUNCH, people)
    assert "Numbat" in client.ask(people[0], "Why?", tool={"name": "explain_decision"})["answer"]
    client.api.delete_room(first)
    assert "Numbat" not in str([events(server, f"twin/{people[0]}"), facts(server, "project-log-erase")])
