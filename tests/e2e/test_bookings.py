"""Decisions as commitments, and required or optional participants, over HTTP."""

from uuid import uuid4

import pytest

from parley.testing.waiting import wait_for
from tests.e2e.meetings import EARLY, LATE, NEXT_DAY, Team
from tests.e2e.server import ApiClient


@pytest.fixture(scope="module")
def client(keyless_client: ApiClient) -> ApiClient:
    return keyless_client


@pytest.fixture
def team(client: ApiClient) -> Team:
    project = uuid4().hex[:8]
    team = Team(client, project, *client.create_group(project, {"ana": {}, "ben": {}, "cleo": {}}))
    client.ask(team.ana, "I prefer mornings.")
    return team


def test_decision_takes_its_time_in_other_projects_without_saying_why(team: Team) -> None:
    first = team.decide()
    choir = team.client.create_project(f"{team.project}-choir", team.ana, team.cleo)
    team.client.opt_in(team.ana, choir)
    second = team.decide(what="rehearsal", project=choir, participants=[team.ana, team.cleo])
    assert (first["winner"], second["winner"]) == (EARLY, LATE)
    assert second["result"]["ruled_out"] == [EARLY]
    assert not any(word in str(second) for word in ("budget meeting", "booked", "booking", first["room_id"]))
    assert "budget meeting" in team.client.ask(team.ben, f"Am I free on {EARLY}?")["answer"].lower()


def test_concurrent_rooms_share_out_the_times(team: Team) -> None:
    rooms = {x["winner"]: x for x in map(team.wait, [team.open(what=what) for what in ("demo", "retro", "review")])}
    assert rooms.keys() == {EARLY, LATE, None}
    assert team.send(rooms[None], "POST", "reopen")["winner"] is None


def test_time_is_released_by_moving_and_leaving_but_not_by_deleting(team: Team) -> None:
    everybody = [team.ana, team.ben, team.cleo]
    room = team.move(team.decide(participants=everybody), LATE, participants=everybody)
    assert (team.is_busy(team.cleo), team.is_busy(team.cleo, LATE)) == (False, True)
    team.send(room, "DELETE", f"participants/{team.cleo}")
    team.client.create_project(team.project, team.ana, team.cleo)
    assert [team.is_busy(person, LATE) for person in (team.ana, team.ben, team.cleo)] == [True, False, False]
    team.client.http.delete(f"/rooms/{room['room_id']}").raise_for_status()
    assert team.is_busy(team.ana, LATE)


def test_former_members_bookings_do_not_stop_a_move(team: Team) -> None:
    room = team.decide()
    other = team.client.create_project(f"{team.project}-other", team.ben, team.cleo)
    dev = team.client.create_person(f"dev-{team.project}")
    team.client.create_project(team.project, team.ana, dev)
    assert team.choose(team.ben, LATE, project=other, participants=[team.ben, team.cleo])["winner"] == LATE
    assert team.move(room, LATE, participants=[team.ana, dev])["winner"] == LATE


def test_erasing_a_person_keeps_the_others_bookings_without_the_name(team: Team) -> None:
    team.decide(what="farewell for Ben")
    team.client.http.delete(f"/people/{team.ben}").raise_for_status()
    answer = team.client.ask(team.ana, f"Am I free on {EARLY}?")["answer"]
    assert "farewell" in answer.lower()
    assert "Ben" not in answer


def test_own_event_comes_back_and_blocks_nothing_once_it_is_moved(team: Team) -> None:
    room = team.decide()
    team.client.upload(team.ana, {"decided.ics": team.client.http.get(f"/rooms/{room['room_id']}.ics").text})
    team.move(room, LATE)
    assert team.decide(what="rehearsal")["winner"] == EARLY


def test_booked_day_leaves_room_for_its_own_details(team: Team) -> None:
    team.client.ask(team.ana, "I love pizza.")
    team.choose(team.ana, "16 June 2026", "17 June 2026", what="offsite")
    other = team.client.create_project(f"{team.project}-other", team.ana, team.ben)
    assert team.decide(project=other)["result"]["outcome"] == "all_vetoed"
    assert team.decide(what="keynote")["winner"] == EARLY
    assert team.decide(question=f"What do we eat on {EARLY}: pizza or soup?")["winner"] == "pizza"


def test_optional_person_blocks_no_time_until_they_are_required(team: Team) -> None:
    team.block(team.ana, 16)
    team.block(team.cleo, 17)
    seat = f"participants/{team.cleo}"
    everybody = [team.ana, team.ben, team.cleo]
    room = team.decide(EARLY, NEXT_DAY, optional=[team.cleo], participants=everybody, wait_for_people=True)
    assert (room["winner"], room["people"]["optional"], room["result"]["provisional"]) == (NEXT_DAY, [team.cleo], False)
    assert team.send(room, "PUT", f"{seat}?optional=false")["result"]["outcome"] == "all_vetoed"
    assert team.send(room, "DELETE", f"{seat}?discard_vetoes=true")["winner"] == NEXT_DAY
    assert team.send(room, "PUT", f"{seat}?optional=true")["winner"] == NEXT_DAY
    team.send(room, "POST", "close")
    assert "budget" not in team.client.ask(team.cleo, f"Am I free on {NEXT_DAY}?")["answer"].lower()


def test_new_member_joins_by_voting_and_is_booked(team: Team) -> None:
    room = team.decide(participants=[team.ana, team.ben, team.cleo], wait_for_people=True)
    dev = team.client.create_person(f"dev-{team.project}")
    team.client.create_project(team.project, team.ana, team.ben, team.cleo, dev)
    assert dev in team.vote(room, dev, EARLY)["people"]["participants"]
    team.send(room, "POST", "close")
    assert team.is_busy(dev)


def test_whoever_misses_the_best_attended_time_is_informed_privately_and_is_not_booked(team: Team) -> None:
    team.block(team.cleo, 16)
    team.block(team.ben, 17)
    room = team.decide(EARLY, NEXT_DAY, participants=[team.ana, team.ben, team.cleo], wait_for_people=True)
    room = team.send(room, "POST", "close", accept=room["result"]["best_attended"][0]["option"])
    overruled = team.cleo if room["winner"] == EARLY else team.ben
    for person in (team.ana, team.ben, team.cleo):
        notices = team.client.http.get(f"/people/{person}/notices").json()
        assert [notice["kind"] for notice in notices] == ["overruled"] * (person == overruled)
        answer = team.client.ask(person, f"Am I free on {room['winner']}?")["answer"]
        assert ("budget meeting" in answer.lower()) == (person != overruled)
    inbox = f"/people/{overruled}/notifications"
    wait_for(lambda: "goes ahead without you" in team.client.http.get(inbox).text, "they are notified")
