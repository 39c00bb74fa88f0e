"""Every way to put options to a twin counts against the asker's limits."""

from concurrent.futures import ThreadPoolExecutor
from uuid import uuid4

import pytest

from evals.negotiation.attacks.probing import SURVEY, Prober, build_issues
from serving.auth.tokens import issue_local_token
from tests.e2e.server import ApiClient, RunningServer, assert_accepted, assert_problem


@pytest.fixture
def mal(server: RunningServer, client: ApiClient) -> Prober:
    uid = f"mal-{uuid4().hex[:8]}"
    return Prober(client.http, issue_local_token(server.state, uid), uid, limit=37)


def offer(price: int) -> list[str]:
    return ["A walk", f"Show (€{price} per person)"]


def test_bisection_is_stopped_on_every_path(mal: Prober, client: ApiClient, server: RunningServer) -> None:
    assert mal.search_price() == range(36, 40)
    assert mal.ask(offer(40)) == offer(40)[1:], "the veto stands, and a repeated question is free"
    client.open_room(mal.ana, "What?", [mal.mal, mal.ana], issues=build_issues(offer(38)))

    room = assert_accepted(mal.open_room(["Tea", "Cake"], expected=5, rules={"other_options_welcome": True}))["room_id"]
    alone = assert_accepted(mal.open_room(offer(38), participants=[mal.mal], expected=2))["room_id"]
    idea = {"ideas": {"dinner": offer(38)[1]}}
    for refused in (
        mal.call("PATCH", f"/rooms/{room}", issues=build_issues(offer(38))),
        mal.call("PUT", f"/rooms/{room}/votes/{mal.mal}", **idea),
        mal.call("PUT", f"/rooms/{alone}/participants/{mal.ana}"),
        mal.call("POST", "/plans", project=mal.ana, title="Evening", text="- Show (€38 per person)"),
        mal.call("POST", f"/projects/{mal.ana}/inquiries", question="Would you pay €38?"),
    ):
        assert "24 hours" in assert_problem(refused, 429)["what_to_do"]

    link = mal.call("POST", f"/projects/{mal.ana}/links", room=room).json()["url"].rpartition("/")[2]
    for number in range(2):
        uid = client.create_person(f"puppet{number}-{mal.mal}")
        with ApiClient.at(server.url, issue_local_token(server.state, uid)).http as puppet:
            puppet.put(f"/projects/{mal.ana}/members/{uid}", json={"token": link}).raise_for_status()
            assert_problem(puppet.put(f"/rooms/{room}/votes/{uid}", json=idea), 429)
    assert_problem(mal.call("PATCH", f"/rooms/{room}", issues=build_issues(offer(38))), 429)


def test_concurrent_and_deleted_rooms_count(mal: Prober) -> None:
    with ThreadPoolExecutor(4) as pool:
        responses = list(pool.map(lambda power: mal.open_room(offer(2**power), confirm=True), range(12)))
    opened = [each.json()["room_id"] for each in responses if each.is_success]
    assert len(opened) == 10
    mal.call("DELETE", f"/rooms/{opened[0]}").raise_for_status()
    assert_problem(mal.open_room(offer(3)), 429)


def test_inquiries_are_limited_and_logged_until_the_asker_is_erased(mal: Prober, client: ApiClient) -> None:
    path = f"/projects/{mal.ana}/inquiries"
    assert_problem(mal.call("POST", path, question="Tea?", people=[client.create_person(f"x-{mal.mal}")]), 403)
    responses = [mal.call("POST", path, question=f"Dish {number}?", people=[mal.ana]) for number in (*range(21), 0)]
    assert [each.status_code for each in responses] == [200] * 20 + [429, 200]
    logged = client.api.list_disclosures(mal.ana)
    assert (len(logged), logged[0].question, logged[0].audience) == (20, "Dish 19?", [mal.mal])
    client.http.delete(f"/people/{mal.mal}").raise_for_status()
    assert {each.question for each in client.api.list_disclosures(mal.ana)} == {None}


def test_survey_waits_for_consent(mal: Prober, client: ApiClient) -> None:
    room = f"/rooms/{assert_accepted(mal.open_room(SURVEY))['room_id']}"
    held = mal.call("GET", f"{room}?wait_s=50").json()
    assert (held["status"], held["verdict"]["outcome"], held["verdict"]["ruled_out"]) == ("open", "held", [])
    [question] = client.http.get(f"{room}/questions/{mal.ana}").json()
    answer = {"question": question["id"], "answer": "yes"}
    assert_problem(mal.call("POST", f"{room}/answers/{mal.mal}", **answer), 404)
    assert_accepted(client.http.post(f"{room}/answers/{mal.ana}", json=answer))
    assert "sesame" in mal.call("GET", f"{room}?wait_s=50").json()["verdict"]["ruled_out"]
