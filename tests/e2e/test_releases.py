"""Releasing uploads over HTTP: their copies and versions, a room's offer, and what outlasts an erasure."""

from dataclasses import dataclass
from itertools import count

import pytest

from parley.testing import Call, Scenario, ScriptedLlm
from parley.testing.scripted.twin import rate_words
from parley.testing.waiting import wait_for
from tests.e2e.server import ApiClient, assert_problem

_NUMBERS = count(1)
_TASTES = ("karaoke", "sushi", "jazz", "chess")


@dataclass
class Office:
    """Ana and Ben in one project. Her twin speaks for her."""

    client: ApiClient
    project: str
    ana: str
    ben: str

    def upload(self, files: dict[str, str], *, is_released: bool = False) -> str:
        parts = [(name, text.encode()) for name, text in files.items()]
        accepted = self.client.api.upload(person=self.ana, files=parts, release_to=[self.project] * is_released)
        assert (accepted.notice is None) == is_released
        self.client.wait_for_upload(accepted.upload_id)
        return accepted.upload_id

    def list_briefed(self) -> list[str]:
        brief = str(self.client.api.get_brief(self.project))
        return [taste for taste in _TASTES if taste in brief]


@pytest.fixture
def office(client: ApiClient) -> Office:
    project = f"releases{next(_NUMBERS)}"
    ana = client.create_person(f"ana-{project}", "Ana")
    ben = client.create_person(f"ben-{project}", "Ben")
    return Office(client, client.create_project(project, ana, ben), ana, ben)


def test_a_room_offers_the_source_that_it_could_use_and_one_request_releases_it(
    office: Office, llm: ScriptedLlm
) -> None:
    def pick_food(call: Call) -> object:
        note = [number for number, line in call.data.get("confidential", {}).items() if "sushi" in line]
        return rate_words(call, Scenario()) | {"note": note}

    llm.play(Scenario(answers={"Chances": pick_food}))
    api = office.client.api
    office.upload({"hobbies.md": "I love karaoke."})
    food = office.upload({"food.md": "I love sushi."})
    assert "not shared" in str(office.client.ask(office.ana, "Do you like sushi?", asker=office.ben))
    room = api.open_room(project=office.project, question="Sushi or pizza?", expected=3).room_id
    api.wait_for_result(room)

    offers = [release for release in api.list_releases(office.ana, room=room) if release.is_relevant]
    assert [(offer.source, offer.name, offer.examples) for offer in offers] == [(food, "food.md", ["I love sushi."])]
    assert "I love sushi" not in str(api.get_room_details(room, person=office.ben))

    assert api.release_in_room(room, office.ana, food).notice is None
    wait_for(lambda: "I love sushi" in str(api.get_room_details(room, person=office.ben)), "her position is posted")
    answer = office.client.ask(office.ana, "Do you like sushi?", asker=office.ben)
    assert "Loves sushi" in answer["answer"]
    assert "food.md" not in str(answer)
    assert office.list_briefed() == ["sushi"]


def test_a_restriction_outlasts_the_erasure_of_its_upload_and_a_release_does_not(office: Office) -> None:
    api = office.client.api
    diary = {"diary.md": "I love karaoke.\n\nI love sushi."}
    first = office.upload(diary, is_released=True)
    [karaoke] = [entry for entry in api.get_profile(office.ana).entries if "karaoke" in entry.description]
    api.correct_entry(office.ana, karaoke.id, change="self")
    api.erase_upload(first)

    office.upload(diary)
    assert office.list_briefed() == []
    office.upload({"diary.md": "I really like karaoke.\n\nI love jazz."}, is_released=True)
    assert office.list_briefed() == ["jazz"]


def test_only_an_own_private_source_is_released_and_only_to_an_own_project(office: Office) -> None:
    client = office.client
    private = office.upload({"diary.md": "I love jazz."})
    shared = client.post_upload(office.ana, {"memo.md": "I love chess."}, office.project).json()["upload_id"]
    foreign = client.create_project(f"{office.project}-other", office.ben)
    cases = [
        (office.ben, private, foreign, 404),
        (office.ana, private, foreign, 403),
        (office.ana, shared, foreign, 409),
    ]
    for person, source, project, status in cases:
        response = client.http.patch(f"/people/{person}/releases/{source}", json={"projects": {project: True}})
        assert_problem(response, status)
