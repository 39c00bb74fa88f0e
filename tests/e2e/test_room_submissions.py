"""Corrections, votes, answers and recounts in rooms, over HTTP."""

from datetime import datetime, timedelta
from typing import Any

from tests.e2e.server import ApiClient, assert_problem, find_time, make_options, wait_for

DINNER = "What do we eat: sushi, pizza or burgers?"


def create_group(client: ApiClient, project: str, **notes: str) -> list[str]:
    files = {name: {"n.md": f"Date: 2026-05-20\n\n{text}\n"} for name, text in notes.items()}
    return client.create_group(project, files, opted_in=True)


def wait_for_phase(client: ApiClient, room: str, phase: str = "done", results: int = 0) -> dict[str, Any]:
    def check() -> dict[str, Any] | None:
        state = client.room(room)
        return state if state["phase"] == phase and len(state["progress"]["rounds"]) >= results else None

    return wait_for(check, f"the room is in the phase {phase}")


def wait_for_recount(client: ApiClient, room: str) -> dict[str, Any]:
    """Return the room once it has counted all that the twins have learned, in however many rounds."""
    client.wait_for_projections()
    return wait_for_phase(client, room)


def test_parsed_option_attributes_are_checked_against_constraints(client: ApiClient) -> None:
    ana = "I love climbing.\nI like pottery.\nI can't do Tuesdays."
    ben = "I can spend at most 50 euros."
    people = create_group(client, "workshop", ana=ana, ben=ben)
    question = (
        "Which workshop in July, which evening, and what may it cost? "
        "Pottery (indoors, €40), Climbing (outdoors, from €55); Tuesday 7 or Thursday 16 July"
    )
    body = {"project": "workshop", "question": question, "participants": people}
    preview = client.http.post("/rooms/preview", json=body).json()
    state = client.decide("workshop", question, people, mode="poll")
    assert (state["winner"], state["conversation"]) == ("Pottery · Thursday 16 July", [])
    assert "Climbing (outdoors, from €55)" in state["understanding"]["text"]
    assert preview["understanding"] == state["understanding"]


def test_room_waits_for_correction(client: ApiClient) -> None:
    people = create_group(client, "careful", ana="I love tacos.", ben="I like tacos.")
    room = client.open_room("careful", DINNER, people, confirm=True)["room_id"]
    assert wait_for_phase(client, room, "understanding")["options"] == []
    issues = [{"name": "dinner", "options": make_options("Soup", "Tacos")}]
    corrected = client.http.patch(f"/rooms/{room}", json={"issues": issues}).json()
    assert corrected["text"] == "dinner: one of Soup; Tacos\nAssumed: the best-liked option wins."
    done = wait_for_phase(client, room)
    assert (done["status"], done["winner"]) == ("closed", "Tacos")


def test_an_option_is_not_edited_after_a_vote_and_a_removal_keeps_the_veto(client: ApiClient) -> None:
    ana, *_ = people = create_group(
        client, "edited", ana="I am allergic to peanuts.", ben="I love curry.", cleo="I love curry."
    )

    def list_issues(relation: str) -> list[dict[str, Any]]:
        curry = {"label": "Curry", "attributes": {relation: ["peanut"]}}
        return [{"name": "dinner", "options": [curry, {"label": "Rice"}]}]

    def send(method: str, path: str, **body: Any) -> str:
        client.http.request(method, f"/rooms/{room}{path}", json=body or None).raise_for_status()
        return wait_for_phase(client, room)["result"]["winner"]["choices"][0]["candidates"][0]["label"]

    opened = client.open_room("edited", "Dinner?", people, issues=list_issues("contains"), wait_for_people=True)
    room = opened["room_id"]
    assert send("PUT", f"/votes/{ana}", option="Rice") == "Rice"
    assert_problem(client.http.patch(f"/rooms/{room}", json={"issues": list_issues("free_from")}), 409)
    assert send("PUT", f"/votes/{people[1]}", option="Curry") == "Rice"
    assert send("DELETE", f"/participants/{ana}") == "Rice"
    assert send("DELETE", f"/participants/{ana}?discard_vetoes=true") == "Curry"


def test_corrections_and_votes_recount_and_history_stays_readable(client: ApiClient) -> None:
    ana, ben = people = create_group(client, "recounted", ana="I love sushi.\nI like pizza.", ben="I can't eat fish.")
    first = client.decide("recounted", DINNER, people)
    room = first["room_id"]
    [entry] = client.profile(ben)["entries"]
    client.api.correct_entry(ben, entry["id"], change="not_any_more")
    assert "This replaces its earlier result: pizza." in str(client.reopen(room)["record"])
    assert_problem(client.http.put(f"/rooms/{room}/votes/{ana}", json={"option": "Soup"}), 422)
    votes = [client.api.cast_vote(room, ana, option="Burgers", reopen=True) for _ in range(2)]
    assert votes[0] == votes[1]
    assert [count["winner"] for count in wait_for_phase(client, room)["progress"]["rounds"]] == [
        "pizza",
        "sushi",
        "burgers",
    ]
    assert_problem(client.http.put(f"/rooms/{room}/votes/{ana}", json={"option": "Pizza"}), 409)
    then = {"as_of": find_time(first, "result")}
    assert client.http.get(f"/rooms/{room}/details", params=then).json() == first | {
        "you": first["you"] | {"may_reopen": False}
    }
    client.wait_for_projections()
    path = f"/proposals/{first['config']['proposal']['id']}/status"
    before, now = (client.http.get(path, params=params | {"person": ana}).json() for params in (then, {}))
    assert (before["winner"], now["winner"]) == ("pizza", "burgers")
    assert before["votes"][0]["label"] != now["votes"][0]["label"] == "burgers"
    assert "burgers" in client.ask(ben, "What did we decide to eat?")["evidence"][0]["quote"].rpartition("?")[2]


def test_open_question_selects_a_subset_from_profiles(client: ApiClient) -> None:
    notes = {"ana": "I love grilled halloumi.\nI love prawns.", "ben": "I like halloumi.\nI am allergic to shellfish."}
    people = create_group(client, "menu", **notes, cleo="I love potato salad.")
    state = client.decide("menu", "What should be on the menu?", people)
    members = {member["label"]: member["status"] for member in state["result"]["members"]}
    assert members == {"Halloumi": "in", "Potato salad": "in", "Prawns": "out"}


def test_room_is_listed_as_open_until_its_organiser_or_its_deadline_closes_it(client: ApiClient) -> None:
    people = create_group(client, "patient", ana="I love sushi.", ben="I like sushi.")
    state = client.decide("patient", DINNER, people, mode="poll", wait_for_people=True)
    room = state["room_id"]
    now = datetime.fromisoformat(find_time(state, "opened"))
    [listed] = client.api.list_open_proposals(project="patient")
    assert (listed.room_id, listed.closes_at) == (room, now + timedelta(days=3))
    client.http.post(f"/rooms/{room}/close").raise_for_status()
    assert wait_for_phase(client, room)["progress"]["closed_by"] == "organiser"
    assert client.api.list_open_proposals(project="patient") == []

    assert client.reopen(room)["status"] == "open"
    assert client.api.list_open_proposals(project="patient")
    assert_problem(client.http.patch(f"/rooms/{room}", json={"closes_at": now.isoformat()}), 422)
    client.api.change_room(room, closes_at=now + timedelta(seconds=1))  # the server's clock is fixed
    wait_for(lambda: client.room(room)["progress"]["closed_by"] == "deadline", "the deadline closes the room")


def test_idempotency_key_returns_the_same_room(client: ApiClient) -> None:
    body = {"project": "retried", "participants": client.create_group("retried", {"ana": {}, "ben": {}})}
    first, again, other = (
        client.api.open_room(question="Sushi or pizza?", idempotency_key=key, **body) for key in ("k", "k", "l")
    )
    assert first == again != other
    assert len(client.api.list_rooms(project="retried")) == 2


def test_confidential_absence_counts_without_its_reason(client: ApiClient) -> None:
    ana = "Between us: I can't do Friday mornings, because I have dialysis."
    people = create_group(client, "discreet", ana=ana, ben="I like Fridays.")
    state = client.decide("discreet", "Do we meet on Friday at 9am or Monday at 9am?", people)
    assert (state["winner"], state["result"]["ruled_out"]) == ("Monday at 9am", ["Friday at 9am"])
    assert not any(word in str(state) for word in ("dialysis", "Between us", "personal reason", "private"))


def test_only_relevant_preference_changes_trigger_a_recount(client: ApiClient) -> None:
    ana, _ = people = create_group(client, "weekly", ana="I love sushi.", ben="I like sushi.")
    client.wait_for_projections()
    room, other = (client.decide("weekly", DINNER, people, wait_for_people=True)["room_id"] for _ in range(2))
    client.ask(ana, "I love chess.")
    client.wait_for_projections()  # A check that ran after her vote would see that it has moved her scores.
    client.api.cast_vote(other, ana, option="burgers")
    client.wait_for_projections()
    assert "submission" not in [event.kind for event in client.events(room)]
    client.ask(ana, "I hate sushi.")
    assert wait_for_recount(client, room)["winner"] != "sushi"


def add_allergy(client: ApiClient, person: str, allergen: str) -> None:
    entry = {"value": {"type": "allergy", "allergen": allergen}, "audience": "self"}
    client.http.post(f"/twin/{person}/profile/entries", json={"entries": [entry]}).raise_for_status()


def recommend(client: ApiClient, person: str, *labels: str) -> dict[str, Any]:
    body = {"person": person, "context": "Dinner", "options": labels}
    return client.http.post("/recommendations/generate", json=body).raise_for_status().json()


def test_an_answer_makes_a_result_firm_and_holds_until_a_constraint_is_added(client: ApiClient) -> None:
    ana, _ = people = create_group(client, "careful-cook", ana="I like chess.", ben="I love zorblat.")
    add_allergy(client, ana, "peanut")
    issues = [{"name": "dinner", "options": make_options("Zorblat")}]
    first, parallel = (
        client.decide("careful-cook", "What do we eat?", people, issues=issues, wait_for_people=True) for _ in range(2)
    )
    room = first["room_id"]
    assert first["result"]["provisional"]
    [question] = client.http.get(f"/people/{ana}/questions?room={room}").json()
    assert "peanut" in question["text"]
    assert "peanut" not in str([first, *client.events(room)])
    client.http.post(f"/people/{ana}/answers", json={"question": question["id"], "answer": "yes"}).raise_for_status()
    assert not any(wait_for_recount(client, opened["room_id"])["result"]["provisional"] for opened in (first, parallel))
    [advice] = recommend(client, ana, "Zorblat")["recommendations"]
    assert (advice["status"], advice["score"]) == ("met", 2.5)

    add_allergy(client, ana, "sesame")
    assert wait_for_recount(client, room)["result"]["provisional"]
    ranking = recommend(client, ana, "Zorblat")
    [unknown] = ranking["recommendations"][0]["unknowns"]
    assert "sesame" in unknown


def enter_values(client: ApiClient, person: str, *values: dict[str, Any]) -> None:
    entries = [{"value": value} for value in values]
    client.http.post(f"/twin/{person}/profile/entries", json={"entries": entries}).raise_for_status()


def test_a_twins_like_ends_a_deadlock(client: ApiClient) -> None:
    people = client.create_group("deadlock", {"ana": {}, "ben": {}})
    for person, sign in zip(people, (1, -1), strict=True):
        scores = {"pizza": sign, "sushi": -sign, "tacos": 0.8}
        enter_values(client, person, *({"type": "preference", "subject": x, "score": scores[x]} for x in scores))
    client.wait_for_projections()
    state = client.decide("deadlock", "What do we eat: pizza or sushi?", people)
    assert state["winner"] == "Tacos"
