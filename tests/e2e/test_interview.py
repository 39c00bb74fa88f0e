"""The interview without an LLM. See `test_model.py` for the one with it."""

from concurrent.futures import ThreadPoolExecutor
from operator import itemgetter
from typing import Any

import httpx

from tests.e2e.server import ApiClient, assert_problem, make_options, wait_for
from tests.e2e.test_export import fetch_export, post_import


class Interview:
    """One person's interview, over HTTP."""

    def __init__(self, client: ApiClient, uid: str, project: str) -> None:
        self._http, self.path = client.http, f"/people/{uid}/projects/{project}/interview"

    def read(self) -> dict[str, Any]:
        return self._http.get(self.path).raise_for_status().json()

    def start(self) -> dict[str, Any]:
        return self._http.post(self.path).raise_for_status().json()

    def send(self, step: dict[str, Any], **body: str) -> httpx.Response:
        return self._http.post(f"{self.path}/answers", json={"step": step["id"], **body})

    def answer(self, **body: str) -> dict[str, Any]:
        return self.send(self.read()["step"], **body).raise_for_status().json()

    def skip_all(self) -> list[dict[str, Any]]:
        steps = [self.start()["step"]]
        while steps[-1]:
            steps.append(self.answer()["step"])
        return steps[:-1]


def add_shortlist(client: ApiClient, project: str, *options: str, topic: str = "outing") -> str:
    body = {"text": ", ".join(options), "value": {"type": "shortlist", "options": options, "topic": topic}}
    return client.http.post(f"/projects/{project}/context", json=body).raise_for_status().json()["id"]


def prepare(client: ApiClient, project: str, *options: str, diary: str = "") -> tuple[str, Interview]:
    (uid,) = client.create_group(project, {"ana": {"me.md": diary} if diary else {}})
    if options:
        add_shortlist(client, project, *options)
    return uid, Interview(client, uid, project)


def test_ratings_change_the_ballots_of_an_open_room_and_of_a_later_one(client: ApiClient) -> None:
    uid, interview = prepare(client, "yard", diary="I like roses.\n")
    issues = [{"name": "use", "options": make_options("Roses", "Beehives")}]
    room = client.decide("yard", "What goes in the yard?", [uid], issues=issues, wait_for_people=True)
    assert room["winner"] == "Roses"
    assert itemgetter("kind", "option")(interview.start()["step"]) == ("rating", "Beehives")
    answered = interview.answer(answer="strongly for", words="I love honey.")
    assert "honey" in answered["recorded"][0]
    assert "I like roses." in answered["step"]["prediction"]["explanation"]
    assert interview.answer(answer="against")["status"] == "finished"
    wait_for(lambda: client.room(room["room_id"])["winner"] == "Beehives", "the room is counted again")
    assert client.decide("yard", "And on the roof?", [uid], issues=issues, wait_for_people=True)["winner"] == "Beehives"


def test_the_most_useful_rating_comes_first_and_predictions_last(client: ApiClient) -> None:
    diary = "I love chess. I hate karaoke. I like hiking. I am allergic to peanuts.\n"
    unknown = [f"Room {number}" for number in range(7)]
    uid, interview = prepare(client, "rainy", "Peanut tasting", "Chess", "Karaoke", "Hiking", *unknown, diary=diary)
    add_shortlist(client, "rainy", "Room 4", topic="storage")
    before, steps = client.list_preferences(uid), interview.skip_all()
    assert [each["kind"] for each in steps] == ["rating"] * 5 + ["prediction"] * 3
    assert steps[0]["option"] == "Room 4"
    assert [each["option"] for each in steps[5:]] == ["Chess", "Hiking", "Karaoke"]
    assert client.list_preferences(uid) == before
    assert itemgetter("status", "done")(interview.start()) == ("started", 0)


def test_an_answer_is_recorded_once(client: ApiClient) -> None:
    uid, interview = prepare(client, "twice", "Zoo", "Opera")
    first = interview.start()["step"]
    assert_problem(interview.send(first, answer="Opera"), 422)
    assert_problem(interview.send(first, words="Smelly"), 422)
    with ThreadPoolExecutor(3) as pool:
        replies = list(pool.map(lambda _: interview.send(first, answer="for").json(), range(3)))
    assert replies == [interview.start()] * 3
    assert_problem(interview.send(first, answer="against"), 409)
    for _ in range(2):
        assert interview.send(replies[0]["step"]).json()["status"] == "finished"
    assert client.list_preferences(uid) == ["choice Zoo"]
    post_import(client, "ana-twice-moved", fetch_export(client, uid)).raise_for_status()
    assert client.list_preferences("ana-twice-moved") == ["choice Zoo"]


def test_what_is_taken_back_leaves_the_interview(client: ApiClient) -> None:
    uid, interview = prepare(client, "unsaid", diary="I love chess.\n")
    client.open_room("unsaid", "Tea or coffee?", [uid], secret=True, wait_for_people=True)
    assert interview.read()["status"] == interview.start()["status"] == "nothing_to_ask"
    note = add_shortlist(client, "unsaid", "Chess", topic="quillfest")
    assert interview.read()["status"] == "new"
    assert interview.start()["step"]["kind"] == "prediction"
    client.api.correct_entry(uid, client.profile(uid)["entries"][0]["id"], change="not_me")
    assert interview.start()["step"]["kind"] == "rating"
    client.api.erase_context("unsaid", note)
    assert "quillfest" not in str([interview.read(), fetch_export(client, uid)])
