"""People teach their twins over HTTP: choices, corrections, ratings, answers."""

from pathlib import Path
from typing import Any

import pytest

from parley.client import Client
from tests.cli import run_cli
from tests.e2e.server import ApiClient, assert_accepted, assert_problem, make_options, summarise_entry, wait_for

DINNERS = ("Sushi", "Pizza", "Peanut curry")


def recommend(client: ApiClient, uid: str, *labels: str, context: str = "Dinner on Friday") -> dict[str, Any]:
    body = {"person": uid, "context": context, "options": labels or DINNERS}
    return client.http.post("/recommendations/generate", json=body).raise_for_status().json()


def scores(ranking: dict[str, Any]) -> dict[str, float]:
    return {advice["option"]: advice["score"] for advice in ranking["recommendations"]}


def choose(client: ApiClient, ranking: dict[str, Any], **body: str) -> dict[str, Any]:
    return client.http.post(f"/recommendations/{ranking['id']}/choice", json=body).raise_for_status().json()


def correct(client: ApiClient, uid: str, subject: str, change: str) -> dict[str, Any]:
    *_, entry = (known for known in client.profile(uid)["entries"] if summarise_entry(known).endswith(subject))
    return client.http.patch(f"/twin/{uid}/profile/{entry['id']}", json={"change": change}).raise_for_status().json()


def test_choice_outweighs_statements_and_is_measured(client: ApiClient) -> None:
    ana = client.create_person("ana-chooses")
    client.ask(ana, "I love sushi.")
    ranking = recommend(client, ana)
    choice = choose(client, ranking, option="pizza", why="I hate queues.")
    assert (choice["chosen"], choice["recommended"], choice["matched"]) == ("Pizza", "Sushi", False)
    assert choose(client, ranking, option="Pizza", why="I hate queues.") == choice
    first = recommend(client, ana)["recommendations"][0]
    assert (first["option"], first["evidence"][0]["id"]) == ("Pizza", choice["id"])
    assert client.list_preferences(ana) == ["choice Pizza", "dislike queues", "like sushi"]
    assert client.profile(ana)["faithfulness"]["decisions"] == 1
    choose(client, recommend(client, ana), words="pizza")
    profile = client.profile(ana)
    assert [point["top1"] for point in profile["faithfulness"]["history"]] == [0, 0.5]
    assert "Stayed with an earlier choice" not in " ".join(profile["tendencies"])  # once is no habit
    assert f'parley_twin_top1_agreement{{twin="{ana}"}} 0.5' in client.http.get("/metrics").text
    client.wait_for_projections()
    assert "Pizza" in client.ask(ana, "What did I choose for dinner on Friday?")["answer"]
    client.api.erase_memory(ana, choice["id"])
    assert 0 not in [point["top1"] for point in client.profile(ana)["faithfulness"]["history"]]


def test_dropping_something_teaches_no_liking(client: ApiClient) -> None:
    notes = {"notes.md": "I love sushi. I am allergic to peanuts."}
    ana, _ = people = client.create_group("dropping", {"ana": notes, "ben": notes})
    before = recommend(client, ana)
    assert before["assumption"] == "Assumed: the best-liked option wins."
    body = {"person": ana, "context": "Which do I give up?", "options": DINNERS, "goal": "give_up"}
    assert_problem(client.http.post("/recommendations/generate", json=body | {"options": None}), 422)
    ranking = client.http.post("/recommendations/generate", json=body).raise_for_status().json()
    assert [(advice["option"], advice["status"]) for advice in ranking["recommendations"]] == [
        (f'dropping "{label}"', "met") for label in reversed(DINNERS)
    ]
    assert choose(client, ranking, option="Pizza")["chosen"] == 'dropping "Pizza"'

    room = client.decide("dropping", "Which should we drop: pizza or sushi?", people)["room_id"]
    client.api.cast_vote(room, ana, option="pizza", reopen=True)
    client.api.wait_for_room(room)
    assert scores(recommend(client, ana))["Pizza"] > scores(before)["Pizza"]
    client.api.change_room(room, goal="give_up", reopen=True)
    assert client.api.wait_for_room(room).record.headline.endswith(': dropping "pizza".')
    assert scores(recommend(client, ana)) == scores(before)
    client.api.cast_vote(room, ana, option="pizza", reopen=True)
    assert scores(recommend(client, ana)) == scores(before)


def test_choice_keeps_vetoes_and_can_be_replaced_or_deleted(client: ApiClient) -> None:
    ana = client.create_person("ana-wavers")
    client.ask(ana, "I am allergic to peanuts.")
    ranking = recommend(client, ana)
    assert_problem(client.http.post(f"/recommendations/{ranking['id']}/choice", json={"option": "Tacos"}), 422)
    assert_problem(client.http.post("/recommendations/none/choice", json={"option": "Pizza"}), 404)
    choose(client, ranking, option="Peanut curry")
    assert scores(recommend(client, ana))["Peanut curry"] == 0
    entry = choose(client, ranking, words="Tacos")["id"]
    assert client.list_preferences(ana) == ["choice Tacos", "dealbreaker peanut"]
    assert client.http.patch(f"/twin/{ana}/profile/{entry}", json={"change": "not_me"}).json()["entry"] is None
    assert scores(recommend(client, ana)) == scores(ranking)
    assert_problem(client.http.patch(f"/twin/{ana}/profile/{entry}", json={"change": "not_me"}), 404)


@pytest.mark.parametrize("change", ["not_me", "not_any_more", "private"])
def test_correction_applies_to_every_twins_answers(client: ApiClient, change: str) -> None:
    project = change.replace("_", "")
    ana, ben = client.create_group(project, {"ana": {}, "ben": {}})
    client.upload(ana, {"notes.md": "I love sushi and hiking. I hate olives.\n"}, project)
    client.ask(ana, "I really love sushi.")

    def mentions_sushi() -> list[bool]:
        answers = [
            client.ask(ana, "What do you like?"),
            client.ask(ana, "What do you like?", asker=ben),
            client.ask(ben, "Who loves sushi and hiking?"),
        ]
        assert all("hiking" in answer["answer"] for answer in answers[:2])
        return ["sushi" in str(answer) for answer in answers]

    assert mentions_sushi() == [True, True, True]
    correct(client, ana, "sushi", change)
    assert mentions_sushi() == [change == "private", False, False]
    assert (scores(recommend(client, ana))["Sushi"] > 2.5) == (change == "private")
    if change != "not_me":
        correct(client, ana, "sushi", "group" if change == "private" else "confirm")
        is_shared = change != "private"  # A wider audience releases the wording, not the file's sentence.
        assert mentions_sushi() == [True, True, is_shared]


def test_stronger_raises_a_score_and_a_rating_tunes_the_voice(client: ApiClient) -> None:
    ana = client.create_person("ana-rates")
    client.ask(ana, "I like pizza. I don't like olives.")
    before = scores(recommend(client, ana))["Pizza"]
    assert correct(client, ana, "pizza", "stronger")["entry"]["confidence"] == 1
    assert scores(recommend(client, ana))["Pizza"] > before
    ids = {"session_id": "rated", "message_id": "m"}
    rating = ids | {"content": 5, "voice": 2, "style_change": "more_formal"}
    assert_problem(client.http.post(f"/twin/{ana}/ratings", json=rating), 404)
    assert "I don't like olives" in client.ask(ana, "What do you dislike?", **ids)["answer"]
    for _ in range(2):
        client.http.post(f"/twin/{ana}/ratings", json=rating).raise_for_status()
    assert "I do not like olives" in client.ask(ana, "What do you dislike?")["answer"]
    assert client.profile(ana)["faithfulness"]["ratings"] == {"count": 1, "content": 5, "voice": 2}


def test_own_votes_teach_a_twin(client: ApiClient) -> None:
    ana, *_ = everybody = client.create_group(
        "camps", {name: {} for name in ("ana", "bo", "cy", "di", "ed")}, opted_in=True
    )

    def run_vote(question: str, labels: list[str], voters: list[str]) -> dict[str, Any]:
        """Run a poll in which `voters` vote by hand, and return the counted room.

        Ana, Bo and Cy are for every other option, Di and Ed for the rest.
        """
        issues = [{"name": "plan", "options": make_options(*labels)}]
        room = client.decide("camps", question, everybody, issues=issues, mode="poll")["room_id"]
        for uid in voters:
            given = {label: 5 * (at % 2 == (uid in everybody[3:])) for at, label in enumerate(labels)}
            assert_accepted(client.http.put(f"/rooms/{room}/votes/{uid}", json={"scores": given, "reopen": True}))
        return wait_for(lambda: (state := client.room(room))["phase"] == "done" and state, "the votes are counted")

    run_vote("What shall we fund?", ["Trams", "Motorways", "Libraries", "Casinos", "Parks", "Garages"], everybody)
    assert scores(recommend(client, ana, "Casinos", "Parks"))["Parks"] > 3.5
    assert client.profile(ana)["faithfulness"]["decisions"] == 1


def test_selftest_detects_missing_facts_and_stores_no_turns(client: ApiClient, tmp_path: Path) -> None:
    ana = client.create_person("ana-is-tested")
    client.upload(ana, {"old.md": "Date: 2020-01-01\n\nI love camping.\n", "new.md": "I hate camping.\n"})
    then = client.http.get(f"/twin/{ana}/profile", params={"as_of": "2021-01-01T00:00:00Z"}).json()["entries"]
    assert [summarise_entry(entry) for entry in then] == ["like camping"]
    command = ["selftest", ana, "--url", str(client.http.base_url)]
    assert run_cli(command) == 2
    correct(client, ana, "camping", "confirm")
    assert run_cli(command) == 0
    (tmp_path / "golden.yaml").write_text(f"{ana}:\n  What do you drink?: green tea\n")
    assert run_cli([*command, "--golden", str(tmp_path / "golden.yaml")]) == 1
    wrongly = {"question": "What do you think of camping?", "said": "I hate camping.", "ended": True}
    assert not client.http.post(f"/twin/{ana}/selftest", json={"facts": [wrongly]}).json()[0]["recalled"]
    correct(client, ana, "camping", "not_any_more")
    (result,) = client.http.post(f"/twin/{ana}/selftest", json={}).json()
    assert (result["fact"], result["recalled"]) == (wrongly | {"from_form": False}, True)
    assert client.profile(ana)["stats"]["chat_turns"] == 0


def test_correction_triggers_a_recount(client: ApiClient) -> None:
    notes = {"ana": {"me.md": "I love sushi.\nI like pizza.\n"}, "ben": {"me.md": "I like sushi.\nI like pizza.\n"}}
    ana, ben = client.create_group("again", notes)
    state = client.decide(
        "again",
        "What shall we eat?",
        [ana, ben],
        issues=[{"name": "dinner", "options": make_options("Sushi", "Pizza")}],
        wait_for_people=True,
    )
    loser = "Pizza" if state["winner"] == "Sushi" else "Sushi"
    correct(client, ana, state["winner"].lower(), "not_any_more")
    wait_for(lambda: client.room(state["room_id"])["winner"] == loser, "the other option wins")


def test_a_new_vote_replaces_the_old(client: ApiClient) -> None:
    ana, ben = client.create_group("revote", {"ana": {}, "ben": {"me.md": "I am allergic to peanuts.\n"}})
    issues = [
        {"name": "dinner", "options": make_options("Peanut curry", "Pizza")},
        {"name": "game", "options": make_options("Chess", "Darts")},
    ]
    room = client.decide("revote", "What shall we do?", [ana, ben], issues=issues, mode="poll")["room_id"]
    for option in ("Chess", "Pizza", "Chess"):
        assert_accepted(client.http.put(f"/rooms/{room}/votes/{ana}", json={"option": option, "reopen": True}))
        assert client.list_preferences(ana) == [f"choice {option}"]


def test_feedback_through_the_python_client(client: ApiClient) -> None:
    ana = client.create_person("ana-by-client")
    client.ask(ana, "I like pizza.", session_id="s", message_id="m")
    with Client(str(client.http.base_url)) as api:
        choice = api.choose(api.recommend(person=ana, context="Dinner", options=[*DINNERS]).id, option="Sushi")
        assert api.correct_entry(ana, choice.id, change="private").entry.private
        api.correct_entry(ana, choice.id, change="not_me")
        assert api.rate_answer(ana, session_id="s", message_id="m", voice=1, style_change="shorter").manner.length == -1
        client.ask(ana, "I am allergic to sesame.")
        assert {entry.description for entry in api.get_profile(ana).entries} == {"Likes pizza", "Allergic to sesame"}


def test_no_score_of_others_or_in_another_room_depends_on_a_secret_vote(client: ApiClient) -> None:
    ana, *voters = everybody = client.create_group("hush", {name: {} for name in ("ana", "bo", "cy")}, opted_in=True)
    issues = [{"name": "chair", "options": make_options("Kim", "Lee")}]

    def open_poll(*, secret: bool) -> dict[str, Any]:
        return client.decide("hush", "Who chairs?", everybody, issues=issues, mode="poll", secret=secret)

    def vote(room: str) -> None:
        for uid in voters:
            assert_accepted(client.http.put(f"/rooms/{room}/votes/{uid}", json={"option": "Kim", "reopen": True}))
        wait_for(lambda: client.room(room)["phase"] == "done", "the votes are counted")

    def predict(uid: str) -> dict[str, float]:
        body = {"person": uid, "project": "hush", "context": "Who chairs?", "options": ["Kim", "Lee"]}
        return scores(client.http.post("/recommendations/generate", json=body).raise_for_status().json())

    vote(open_poll(secret=True)["room_id"])
    assert predict(ana) == {"Kim": 2.5, "Lee": 2.5}
    assert predict(voters[0])["Kim"] == 5
    repeated = client.http.get(
        f"/rooms/{open_poll(secret=False)['room_id']}/details", params={"person": voters[0]}
    ).json()
    assert {rating["score"] for rating in repeated["you"]["ballot"]["ratings"]} == {2.5}
