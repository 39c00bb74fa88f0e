"""People teach their twins over HTTP: choices, corrections, ratings, answers."""

import re
from typing import Any

import pytest

from parley.testing import Scenario, ScriptedLlm, entry
from tests.e2e.server import ApiClient, assert_accepted, assert_problem, make_options, summarise_entry

DINNERS = ("Sushi", "Pizza", "Peanut curry")


def recommend(client: ApiClient, uid: str, *labels: str, context: str = "Dinner on Friday") -> dict[str, Any]:
    body = {"person": uid, "context": context, "options": labels or DINNERS}
    return client.http.post("/recommendations/generate", json=body).raise_for_status().json()


def scores(ranking: dict[str, Any]) -> dict[str, float | None]:
    return {advice["option"]: advice["rating"] for advice in ranking["recommendations"]}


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
    assert client.profile(ana)["faithfulness"]["predictions"] == 1
    choose(client, recommend(client, ana), words="pizza")
    profile = client.profile(ana)
    [miss] = profile["faithfulness"]["misses"]
    assert miss["question"] == "Dinner on Friday"
    assert re.findall("“(.*?)”", miss["text"]) == ["Sushi", "Pizza"]
    assert "Stayed with an earlier choice" not in " ".join(profile["tendencies"])  # once is no habit
    assert f'parley_twin_vote_alignment{{twin="{ana}"}} 0.5' in client.http.get("/metrics").text
    client.wait_for_projections()
    assert "Pizza" in client.ask(ana, "What did I choose for dinner on Friday?")["answer"]
    client.api.erase_memory(ana, choice["id"])
    assert client.profile(ana)["faithfulness"]["misses"] == []


def test_a_choice_in_ones_own_words_is_read_in_any_language(client: ApiClient, llm: ScriptedLlm) -> None:
    words = "Une soupe, je suis allergique au sésame."
    llm.play(Scenario(sentences={words: entry("allergy", "sesame")}))
    ana = client.create_person("ana-choisit")
    choose(client, recommend(client, ana), words=words)
    client.wait_for_jobs()
    assert "Allergic to sesame" in [known["description"] for known in client.profile(ana)["entries"]]


@pytest.mark.parametrize("change", ["not_me", "not_any_more", "private"])
def test_correction_applies_to_every_twins_answers(client: ApiClient, change: str) -> None:
    project = change.replace("_", "")
    ana, ben = client.create_group(project, {"ana": {}, "ben": {}})
    client.upload(ana, {"notes.md": "I love sushi. I love hiking.\n"}, project)
    client.ask(ana, "I love sushi.")

    def mentions_sushi() -> list[bool]:
        answers = [
            client.ask(ana, "Sushi or hiking?"),
            client.ask(ana, "Sushi or hiking?", asker=ben),
            client.ask(ben, "Who loves sushi and hiking?"),
        ]
        assert all("hiking" in answer["answer"] for answer in answers[:2])
        return ["I love sushi" in str(answer) for answer in answers]

    assert mentions_sushi() == [True, True, True]
    correct(client, ana, "sushi", change)
    assert mentions_sushi() == [change == "private", False, False]
    assert (scores(recommend(client, ana))["Sushi"] is not None) == (change == "private")
    if change != "not_me":
        correct(client, ana, "sushi", "group" if change == "private" else "confirm")
        is_shared = change != "private"  # A wider audience releases the wording, not the file's sentence.
        assert mentions_sushi() == [True, True, is_shared]


def test_stronger_raises_a_score_and_a_rating_tunes_the_voice(client: ApiClient, llm: ScriptedLlm) -> None:
    ana = client.create_person("ana-rates")
    client.ask(ana, "I like pizza.")
    assert correct(client, ana, "pizza", "stronger")["entry"]["value"]["score"] > 0.6
    ids = {"session_id": "rated", "message_id": "m"}
    rating = ids | {"content": 5, "voice": 2, "style_change": "shorter"}
    assert_problem(client.http.post(f"/twin/{ana}/ratings", json=rating), 404)
    client.ask(ana, "Do you like pizza?", **ids)
    for _ in range(2):
        client.http.post(f"/twin/{ana}/ratings", json=rating).raise_for_status()
    client.ask(ana, "Do you still like pizza?")
    assert ["few words" in prompt for prompt in llm.list_prompts(None, containing="like pizza?")] == [False, True]
    assert client.profile(ana)["faithfulness"]["ratings"] == {"count": 1, "content": 5, "voice": 2}


def test_no_score_of_others_or_in_another_room_depends_on_a_secret_vote(client: ApiClient) -> None:
    ana, *voters = everybody = client.create_group("hush", {name: {} for name in ("ana", "bo", "cy")}, opted_in=True)
    lists = [{"name": "chair", "options": make_options("Kim", "Lee")}]

    def open_poll(*, secret: bool) -> dict[str, Any]:
        room = client.open_room("hush", "Who chairs?", everybody, lists=lists, mode="poll", secret=secret, expected=3)
        client.api.wait_for_room(room["room_id"])
        return room

    def vote(room: str) -> None:
        for uid in voters:
            assert_accepted(client.http.put(f"/rooms/{room}/votes/{uid}", json={"option": "Kim"}))
        client.api.close_room(room)
        client.api.wait_for_result(room)

    def predict(uid: str) -> dict[str, float | None]:
        body = {"person": uid, "project": "hush", "context": "Who chairs?", "options": ["Kim", "Lee"]}
        return scores(client.http.post("/recommendations/generate", json=body).raise_for_status().json())

    vote(open_poll(secret=True)["room_id"])
    assert predict(ana) == {"Kim": None, "Lee": None}
    assert predict(voters[0])["Kim"] == 5
    repeated = client.api.get_ballot(open_poll(secret=False)["room_id"], voters[0], reasons=True)
    assert [verdict.rating for verdict in repeated.verdicts] == [None, None]
