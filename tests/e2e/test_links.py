"""A link leads to every open room that its maker put to it, and access that has ended does not return."""

from collections.abc import Iterator
from contextlib import closing
from uuid import uuid4

import httpx
import pytest

from parley.testing.server import RunningServer
from parley.testing.waiting import wait_for
from serving.auth.tokens import issue_local_token
from tests.e2e.choir import Choir, offer
from tests.e2e.server import ApiClient, assert_problem

type Link = dict[str, str]


@pytest.fixture
def choir(server: RunningServer) -> Iterator[Choir]:
    with closing(Choir(server)) as choir:
        yield choir


def ask_again(choir: Choir, room: str, by: str = "ana", key: str = "", expected: int = 9) -> str:
    body = {
        "project": choir.id,
        "question": "Where?",
        "lists": offer("Hall", "Park"),
        "follows": room,
        "expected": expected,
    }
    response = choir[by].http.post("/rooms", json=body, headers={"Idempotency-Key": key or uuid4().hex})
    return response.raise_for_status().json()["room_id"]


def preview(choir: Choir, link: Link, **fields: str) -> httpx.Response:
    return choir["lea"].http.post("/invitations/preview", json={"token": link["url"].rpartition("/")[2], **fields})


def list_rooms(choir: Choir, link: Link) -> list[str]:
    return [room["room_id"] for room in preview(choir, link).raise_for_status().json()["rooms"]]


def list_seats(choir: Choir, name: str) -> set[str]:
    return {room["room_id"] for room in choir.get_own(name, "rooms").json()}


def test_a_late_friend_joins_all_open_rooms_or_votes_in_one(choir: Choir) -> None:
    first = choir.ask()
    link = choir.make_link(first)
    second = ask_again(choir, first)
    choir.join("gus", link).raise_for_status()
    assert list_seats(choir, "gus") == {first, second}
    assert not preview(choir, link, person=choir.uid("gus")).json()["has_joined"], "only the local owner names a person"

    assert_problem(choir.join("hal", link, "Bach"), 422)
    assert choir.join("hal", link, "Bach", room=first).json()["vote_counts"]
    assert list_seats(choir, "hal") == {first}


def test_closing_cancelling_or_deleting_a_room_leaves_the_others(choir: Choir) -> None:
    deleted = choir.ask()
    link = choir.make_link(deleted)
    kept, closed, cancelled = [ask_again(choir, deleted) for _ in range(3)]
    choir.decide(closed)
    choir["ana"].api.change_room(cancelled, cancelled=True)
    choir["ana"].api.delete_room(deleted)
    assert list_rooms(choir, link) == [kept]
    assert_problem(choir.join("lea", link, room=closed), 409)


@pytest.mark.parametrize("ending", ["cancelled", "deleted"])
def test_only_a_seat_leads_back_to_an_earlier_result(choir: Choir, ending: str) -> None:
    first = choir.ask()
    link = choir.make_link(first)
    choir.decide(first)
    choir.join("lea", link).raise_for_status()
    second = ask_again(choir, first)
    choir.join("gus", link).raise_for_status()
    if ending == "cancelled":
        choir["ana"].api.change_room(second, cancelled=True)
    else:
        choir["ana"].api.delete_room(second)

    assert_problem(choir.join("gus", link), 409)
    assert_problem(choir.join("hal", link, room=first), 409)
    assert list_rooms(choir, link) == [first]
    choir.change_seat("DELETE", "lea", first).raise_for_status()
    assert_problem(preview(choir, link), 409)


def test_only_its_maker_puts_a_room_to_a_link(choir: Choir) -> None:
    first = choir.ask("ben", ("ana",))
    his_link = choir.make_link(first, by="ben")
    her_link = choir.make_link(first)
    his = ask_again(choir, first, by="ben")
    hers = ask_again(choir, first)
    assert list_rooms(choir, his_link) == [his, first]
    assert list_rooms(choir, her_link) == [hers, first]
    assert_problem(preview(choir, his_link, room=hers), 409)
    assert_problem(choir.join("lea", his_link, room=hers), 409)
    assert [link.id for link in choir["ben"].api.list_links(choir.id)] == [his_link["id"]]


def test_no_link_leads_to_a_planners_room(choir: Choir, client: ApiClient) -> None:
    choir["ana"].api.change_project(choir.id, planners={"bot": True})
    choir.clients["bot"] = ApiClient.at(choir.server.url, issue_local_token(choir.server.state, "bot", [choir.id]))
    first = choir["bot"].api.open_room(project=choir.id, question="Tea or coffee?").room_id
    assert client.http.post(f"/projects/{choir.id}/links", json={"room": first}).status_code == 409


def test_a_retry_puts_no_room_to_a_newer_link(choir: Choir) -> None:
    first = choir.ask(admits_guests=True)
    ask_again(choir, first, key="once")
    link = choir.make_link(first)
    ask_again(choir, first, key="once")
    assert list_rooms(choir, link) == [first]


def test_asking_again_and_reopening_revive_no_link(choir: Choir) -> None:
    ana = choir["ana"]
    first = choir.ask("ben", ("ana",))
    expired = {"url": ana.api.create_link(choir.id, room=first, days=1e-15).url}  # The clock stands still.
    revoked = choir.make_link(first)
    orphaned = choir.make_link(first, by="ben")
    choir.join("gus", revoked).raise_for_status()
    ana.api.revoke_link(choir.id, revoked["id"])
    ana.api.leave_project(choir.id, choir.uid("ben"))

    choir.join("ben", choir.make_link()).raise_for_status()
    choir.change_seat("PUT", "ben", first).raise_for_status()
    choir.refuse_all(first, "ana", "ben")
    ana.api.reopen_room(first)
    for organiser in ("ana", "ben"):
        ask_again(choir, first, by=organiser)
    assert [preview(choir, link).status_code for link in (expired, revoked, orphaned)] == [404] * 3


def test_a_new_member_is_asked_what_is_open_to_all(choir: Choir) -> None:
    for_all = choir.ask(others=("ben",))
    choir.ask()  # Ben is left out, so it is for chosen people.
    choir.join("cleo", choir.link).raise_for_status()
    waiting = wait_for(lambda: choir.get_own("cleo", "news").json()[choir.id]["waiting"], "the room waits for her")
    assert [room["room_id"] for room in waiting] == [for_all]

    choir["cleo"].api.remove_participant(for_all, choir.uid("cleo"))
    choir.join("cleo", choir.link).raise_for_status()
    assert choir.get_own("cleo", "rooms").json() == []


def test_new_members_revive_no_link_of_an_abandoned_project(choir: Choir, client: ApiClient) -> None:
    link = {"url": client.api.create_link(choir.id).url}
    for name in ("ben", "ana"):
        choir[name].api.leave_project(choir.id, choir.uid(name))
    client.api.put_project(choir.id, title="Larks", members=[choir.uid("ben")])
    assert_problem(preview(choir, link), 404)


@pytest.mark.parametrize("case", ["removed", "declined", "removed after cancelling"])
def test_whoever_was_turned_away_needs_approval_for_the_next_room(choir: Choir, case: str) -> None:
    first = choir.ask(others=("ben",), expected=2 if case == "declined" else 3)
    link = choir.make_link(first)
    choir.join("gus", link).raise_for_status()
    if case == "removed after cancelling":
        choir["ana"].api.change_room(first, cancelled=True)
    choir.change_seat("DELETE", "gus", first).raise_for_status()

    ask_again(choir, first)
    assert choir.join("gus", link).json()["role"] == "waiting"
    assert list_seats(choir, "gus") == set()


@pytest.mark.parametrize("case", ["removed", "declined", "removed after cancelling"])
def test_asking_again_leaves_out_a_guest_whom_another_room_turned_away(choir: Choir, case: str) -> None:
    first = choir.ask(others=("ben",))
    link = choir.make_link(first)
    second = ask_again(choir, first, expected=2 if case == "declined" else 9)
    choir.join("gus", link).raise_for_status()
    choir.join("hal", link, room=first).raise_for_status()
    if case == "removed after cancelling":
        choir["ana"].api.change_room(second, cancelled=True)
    choir.change_seat("DELETE", "gus", second).raise_for_status()

    planned = choir["ana"].api.preview_room(project=choir.id, question="Tea or coffee?", follows=first)
    assert set(planned.participants) == set(map(choir.uid, ("ana", "ben", "hal")))
    third = ask_again(choir, first)
    assert list_seats(choir, "gus") == {first}
    assert list_seats(choir, "hal") == {first, third}

    assert choir.join("gus", link, room=third).json()["role"] == "waiting"
    choir.change_seat("PUT", "gus", third).raise_for_status()
    assert ask_again(choir, first) in list_seats(choir, "gus")


def test_leaving_does_not_undo_a_removal(choir: Choir) -> None:
    room = choir.ask()
    choir.join("gus", choir.make_link(room)).raise_for_status()
    choir.change_seat("DELETE", "gus", room).raise_for_status()
    choir["gus"].api.leave_project(choir.id, choir.uid("gus"))
    assert_problem(choir.join("gus", choir.make_link(room)), 409)


def test_a_former_owner_removes_no_members_by_their_link(choir: Choir) -> None:
    choir["ana"].api.change_project(choir.id, owner=choir.uid("ben"))
    assert_problem(choir["ana"].http.delete(f"{choir.path}/links/{choir.link['id']}?remove_people=true"), 403)


def test_somebody_without_an_account_sees_a_blank_ballot(choir: Choir) -> None:
    token = choir.make_link(choir.ask())["url"].rpartition("/")[2]
    with ApiClient.at(choir.server.url).api as stranger:
        [section] = stranger.preview_invitation(token=token).ballot
    assert [(row.option.label, row.suggested) for row in section.rows] == [
        ("Bach", None),
        ("Verdi", None),
        ("Orff", None),
    ]
