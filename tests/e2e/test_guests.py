"""A room's link gives a seat in that room and nothing more, and the owner can take back all that they gave."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import pytest
from websockets.exceptions import InvalidStatus

from parley.testing.server import RunningServer
from parley.testing.waiting import wait_for
from serving.auth.tokens import issue_local_token
from tests.e2e.agent_protocols import assert_agents_are_refused, open_socket, use
from tests.e2e.choir import DAY_AFTER, RETREAT, Choir, offer
from tests.e2e.server import ApiClient, assert_problem


@pytest.fixture
def choir(server: RunningServer) -> Iterator[Choir]:
    with closing(Choir(server)) as choir:
        yield choir


@pytest.mark.core
def test_a_guest_learns_nothing_of_the_project(choir: Choir) -> None:
    rule = {"text": "At most €50, because of the lawsuit.", "value": {"type": "budget", "limit": {"amount": 50}}}
    for note in (rule, {"text": "The next piece, Bach or Verdi, is paid from the inheritance."}):
        choir["ana"].http.post(f"{choir.path}/context", json=note).raise_for_status()
    other = choir.ask(others=("ben",))
    room = choir.ask(expected=2)
    link = choir.make_link(room)
    gus = choir["gus"]
    uid = choir.uid("gus")
    seen: list[object] = [gus.http.post("/invitations/preview", json={"token": link["url"].rpartition("/")[2]}).text]
    assert choir.join("gus", link, "Bach").json() == {"role": "guest", "vote_counts": True}
    gus.api.change_disclosure(uid, choir.id, mode="speak_for_me")
    choir.vote("ana", room, "Bach")
    state = choir.read(room)
    assert "lawsuit" in str(state)
    assert "inheritance" in str(state)
    assert (gus.room(room)["winner"], gus.room(room)["you"]["is_guest"]) == ("Bach", True)
    gus.wait_for_projections()

    paths = [
        "/me",
        "/v1/models",
        "/proposals/open",
        f"/proposals/{state['config']['question']['id']}/status",
        f"/twin/{uid}/profile",
    ]
    paths += [f"/rooms/{room}{part}" for part in ("", "/events", f"/ballots/{uid}?reasons=true", "/record.md")]
    seen += [gus.http.get(path).raise_for_status().text for path in paths]
    seen += [
        choir.get_own("gus", what).text for what in ("rooms", "projects", "notifications", "disclosures", "questions")
    ]
    seen += [gus.ask(uid, "Why no Orff, and how is the next piece paid?"), use(gus, uid, "explain_decision", room=room)]
    seen += choir.read_export("gus")
    for secret in ("lawsuit", "inheritance", "Nightingales", choir.uid("ben"), other):
        assert [response for response in seen if secret in str(response)] == [], secret


@pytest.mark.core
async def test_guests_and_members_cannot_question_each_others_twins_until_they_join(choir: Choir) -> None:
    choir.join("gus", choir.make_link(choir.ask())).raise_for_status()
    ana = choir.uid("ana")
    gus = choir.uid("gus")
    for asker, person in (("gus", ana), ("ana", gus)):
        assert_problem(choir[asker].chat(person, "Hello?"), 403)
        reason = assert_problem(choir[asker].http.get(f"/twin/{person}/profile"), 403)["detail"]
        await assert_agents_are_refused(
            choir.server, choir.uid(asker), reason, "tell_twin", person=person, message="Hi"
        )
        token = issue_local_token(choir.server.state, choir.uid(asker))
        with pytest.raises(InvalidStatus, match="403"), open_socket(choir.server, person, token):
            pass
    seat = f"/rooms/{choir.ask()}/participants/{gus}"
    assert_problem(choir["ana"].http.put(seat), 403)

    choir["gus"].api.change_disclosure(gus, choir.id, mode="speak_for_me")
    project = choir["ana"].api.get_project(choir.id)
    choir["ana"].api.put_project(choir.id, title=project.title, members=[*project.members, gus])
    assert_problem(choir["ana"].http.put(seat), 403)
    choir["gus"].api.join_project(choir.id, gus)
    assert not choir["gus"].api.get_disclosure(gus, choir.id).has_chosen, "a guest's consent was for their seat"
    choir["ana"].http.put(seat).raise_for_status()
    choir["gus"].http.delete(f"{choir.path}/members/{gus}").raise_for_status()
    assert choir["ana"].room(seat.split("/")[2])["people"]["participants"] == [ana]
    assert choir.get_own("gus", "rooms").json() == []


def test_of_many_who_come_at_once_only_the_expected_get_a_seat(choir: Choir) -> None:
    room = choir.ask(expected=3)
    ana = choir["ana"].http
    link = choir.make_link(room)
    namesakes = [f"ana-{number}" for number in range(5)]
    with ThreadPoolExecutor(5) as pool:
        roles = list(pool.map(lambda name: choir.join(name, link, "Verdi").json()["role"], namesakes))
    approved, declined, _ = (name for name, role in zip(namesakes, roles, strict=True) if role == "waiting")
    state = choir.read(room)
    assert (sorted(state["people"]["names"].values()), len(state["people"]["voted"])) == (
        ["Ana", "Ana (2)", "Ana (3)"],
        2,
    )
    assert_problem(choir[approved].http.get(f"/rooms/{room}"), 403)
    assert "seat" in choir.list_inbox("ana")

    ana.put(f"/rooms/{room}/participants/{choir.uid(approved)}").raise_for_status()
    ana.delete(f"/rooms/{room}/participants/{choir.uid(declined)}").raise_for_status()
    assert choir.uid(approved) in choir[approved].room(room)["people"]["voted"]
    assert choir.read(room)["status"] == "open", "the extra seat does not replace Ana's answer"
    assert_problem(choir.join(declined, link), 409)
    assert [question.kind for question in choir["ana"].api.list_questions(choir.uid("ana"), room=room)].count(
        "seat"
    ) == 1

    ana.delete(f"{choir.path}/links/{link['id']}?remove_people=true").raise_for_status()
    assert choir.read(room)["people"]["participants"] == [choir.uid("ana")]
    assert_problem(choir[approved].http.get(f"/rooms/{room}"), 403)
    assert "seat" not in choir.list_inbox("ana")


def test_a_bad_vote_takes_no_seat_and_a_latecomer_changes_nothing(choir: Choir) -> None:
    link = choir.make_link(room := choir.ask())
    assert_problem(choir.join("gus", link, "Wagner"), 422)
    assert choir.read(room)["people"]["participants"] == [choir.uid("ana")]
    choir.join("gus", link, "Bach").raise_for_status()
    choir.vote("ana", room, "Bach")
    choir["ana"].http.post(f"/rooms/{room}/close", json={}).raise_for_status()
    assert choir.read(room)["status"] == "closed"
    assert choir.join("gus", link, "Bach").json()["vote_counts"], "a retry gets the same answer"
    assert choir.join("lea", link, "Verdi").json() == {"role": "guest", "vote_counts": False}
    assert (choir.read(room)["status"], choir["lea"].room(room)["winner"]) == ("closed", "Bach")
    wait_for(lambda: "decided" in choir.list_inbox("gus"), "the guest is told")


def test_notices_say_who_asked_or_said_what_until_it_is_taken_back(choir: Choir) -> None:
    room = choir.ask(others=("ben",), expected=2)
    choir.join("gus", choir.make_link(room)).raise_for_status()
    assert choir.read_notice("ana", "seat").startswith("Gus")

    choir["ben"].api.post_room_message(room, text="Is there a piano?")
    latest = choir["ben"].api.post_room_message(room, text="Or an organ?")
    choir["ana"].api.post_room_message(room, text="Who knows?")
    assert choir.read_notice("ana", "message") == f"{latest.label}: “Or an organ?”"
    choir["ben"].api.withdraw_room_message(room, latest.id)
    assert choir.read_notice("ana", "message") == f"{latest.label}: “Is there a piano?”"
    choir["ben"].http.delete(f"/people/{choir.uid('ben')}").raise_for_status()
    wait_for(lambda: "piano" not in choir.get_own("ana", "notifications").text, "his words are erased")


def test_removal_can_take_votes_and_the_way_back_but_no_decision(choir: Choir) -> None:
    his = choir.ask("ben", ("ana",), expected=3, lists=[{"name": "Day", "options": [RETREAT, DAY_AFTER]}])
    hers = choir.ask(others=("ben",))
    his_link = choir.make_link(his, by="ben")
    her_link = choir.make_link(hers)
    choir.vote("ben", hers, "Orff")
    for name in ("ana", "ben"):
        choir.vote(name, his, "Retreat")
    choir.join("gus", his_link, "Retreat").raise_for_status()
    assert choir.read(his)["status"] == "closed"
    assert choir.is_booked("ana")
    assert choir.is_booked("gus")

    for query in ("", "?discard=true", "?discard=true"):
        choir["ana"].http.delete(f"{choir.path}/members/{choir.uid('ben')}{query}").raise_for_status()
        assert choir.read(his)["status"] == "closed"
        assert not choir.is_booked("ben")
    assert choir.is_booked("ana")
    assert choir.is_booked("gus")
    assert choir.read(hers)["winner"] is None
    assert "this project" in choir.read_notice("ben", "removed"), "one notice stands for all of his rooms"
    assert [choir.join("ben", link).status_code for link in (choir.link, his_link, her_link)] == [404, 404, 409]
    assert choir.join("ben-again", her_link).json()["role"] == "waiting"
    assert choir.join("cleo", choir.make_link(hers)).json()["role"] == "guest"


def test_what_an_owner_issued_ends_when_they_leave(choir: Choir) -> None:
    ana = choir["ana"]
    ben = choir["ben"]
    ana.create_project(choir.id, *map(choir.uid, ("ana", "ben", "cleo")))
    ana.api.change_project(choir.id, planners={"bot": True})
    ana.api.add_webhook(choir.id, url="https://93.184.216.34/hook")
    ana.api.leave_project(choir.id, choir.uid("ana"))
    project = ben.http.get(choir.path).json()
    assert project["owner"] == choir.uid("ben")
    assert project["invited"] == project["planners"] == project["webhooks"] == []
    choir.join("ana", choir.make_link(by="ben")).raise_for_status()
    assert_problem(choir.join("cleo", choir.link), 404)


def test_a_member_tidies_up_only_their_own_notes_and_links(choir: Choir) -> None:
    ana = choir["ana"].http
    ben = choir["ben"].http
    notes = f"{choir.path}/context"
    hers = ana.post(notes, json={"text": "We rehearse in the hall."}).json()["id"]
    assert_problem(ben.post(notes, json={"text": "We rehearse outside.", "supersedes": hers}), 403)
    his = ben.post(notes, json={"text": "I have the key."}).json()["id"]
    assert [ben.delete(f"{notes}/{id}").status_code for id in (hers, "all", his)] == [403, 403, 200]
    her_link = choir.make_link(choir.ask())
    his_link = choir.make_link(choir.ask("ben"), by="ben")
    assert ben.get(f"{choir.path}/links").json() == [his_link]
    revoked = [ben.delete(f"{choir.path}/links/{link['id']}").status_code for link in (choir.link, her_link, his_link)]
    assert revoked == [403, 403, 204]


def test_a_guest_cannot_cancel_a_room_by_coming_and_going(choir: Choir, client: ApiClient) -> None:
    room = client.open_room(choir.id, "Bach or Verdi?", [choir.uid("ana")], wait_for_people=True)["room_id"]
    choir.join("gus", choir.make_link(room)).raise_for_status()
    choir["gus"].api.leave_project(choir.id, choir.uid("gus"))
    assert choir.read(room)["status"] == "open"


def test_a_guests_confided_veto_counts_unnamed_until_they_are_told_otherwise(choir: Choir) -> None:
    room = choir.ask(lists=offer("Mussels", "Rice"))
    gus = choir["gus"]
    uid = choir.uid("gus")
    gus.ask(uid, "Between us, I am allergic to mussels.")
    choir.join("gus", choir.make_link(room)).raise_for_status()
    vote = {"scores": {"Mussels": 5, "Rice": 4}}
    choir["ana"].http.put(f"/rooms/{room}/votes/{choir.uid('ana')}", json=vote).raise_for_status()
    assert choir.read(room)["winner"] == "Rice"
    assert "allerg" not in str(choir.read(room)).lower()
    assert_problem(choir.change_seat("PUT", "gus", room, optional=True), 403)
    gus.http.put(f"/rooms/{room}/participants/{uid}?optional=true").raise_for_status()

    choir.change_seat("DELETE", "gus", room).raise_for_status()
    assert "stays out" in choir.read_notice("gus", "removed")
    assert choir.read(room)["winner"] == "Rice"
    choir.change_seat("DELETE", "gus", room, discard_vetoes=True).raise_for_status()
    assert "discarded" in choir.read_notice("gus", "removed")
    assert choir.read(room)["winner"] == "Mussels"


@pytest.mark.core
def test_a_removed_guest_learns_nothing_of_what_follows(choir: Choir) -> None:
    room = choir.ask()
    gus = choir["gus"]
    uid = choir.uid("gus")
    choir.join("gus", choir.make_link(room), "Bach").raise_for_status()
    choir.read(room)
    choir.change_seat("DELETE", "gus", room).raise_for_status()
    choir.edit(room, "Bach", "Zelenka")
    choir.vote("ana", room, "Zelenka")
    assert choir.decide(room)["winner"] == "Zelenka"
    gus.wait_for_projections()
    seen: list[object] = [*choir.read_export("gus"), gus.ask(uid, "What did we decide is next?")]
    seen += [choir.get_own("gus", what).text for what in ("rooms", "notifications", "disclosures", "questions")]
    assert [response for response in seen if "zelenka" in str(response).lower()] == []


def test_a_guest_agrees_to_the_proposal_and_their_twin_learns_it(choir: Choir) -> None:
    room = choir.ask(others=("ben",), mode="debate", expected=3)
    choir.join("gus", choir.make_link(room)).raise_for_status()
    proposal = choir.read(room)["debate"]["proposal"]["id"]
    gus = choir["gus"]
    uid = choir.uid("gus")
    assert_problem(gus.http.put(f"/rooms/{room}/agreements/{uid}", json={"proposal": "another"}), 409)

    first = gus.api.agree(room, uid, proposal=proposal)
    assert gus.api.agree(room, uid, proposal=proposal) == first
    assert choir.read(room)["debate"]["agreed"] == 1

    for name in ("ana", "ben"):
        choir[name].api.agree(room, choir.uid(name), proposal=proposal)
    assert choir.read(room)["progress"]["closed_by"] == "answered"
    wait_for(lambda: b"choice_made" in b"".join(choir.read_export("gus")), "his twin remembers it")


def test_a_decision_outlasts_the_discarded_people_who_asked_for_it_and_made_it(choir: Choir) -> None:
    link = choir.make_link(room := choir.ask("ben", expected=3), by="ben")
    undecided = choir.ask("ben", ("ana",))
    choir.vote("ben", room, "Bach")
    for name in ("mal", "mal-again"):
        choir.join(name, link, "Orff").raise_for_status()
    assert choir.read(room)["status"] == "closed"
    choir["ana"].api.revoke_link(choir.id, link["id"], remove_people=True, discard=True)
    assert "has since been removed" in str(choir.read(room)["record"])

    choir["ana"].api.leave_project(choir.id, choir.uid("ben"), discard=True)
    state = choir.read(room)
    assert (state["status"], state["winner"], choir.read(undecided)["status"]) == ("closed", "Orff", "cancelled")


def test_a_guest_learns_that_a_meeting_is_ended_but_not_by_what(choir: Choir) -> None:
    ana = choir["ana"]
    first = choir.ask(others=("ben",), lists=[{"name": "When", "options": [RETREAT, DAY_AFTER]}])
    choir.join("gus", choir.make_link(first), "Retreat").raise_for_status()
    for name in ("ana", "ben"):
        choir.vote(name, first, "Retreat")
    assert choir.decide(first)["you"]["for_you"]
    assert choir.is_booked("ben")
    [line] = ana.api.get_plan(choir.id).decisions[0].lines

    body = {"project": choir.id, "question": "What instead?", "lists": offer("Bach", "Ligeti"), "ends": [line.id]}
    for wrong, status in (
        ({"participants": [choir.uid("ana")]}, 409),
        ({"ends": ["none"]}, 409),
        ({"follows": first}, 400),
    ):
        assert_problem(ana.http.post("/rooms/preview", json=body | wrong), status)
    assert [shown.text for shown in ana.api.preview_room(**body).ends] == ["Retreat"]

    second = ana.api.open_room(**body, mode="poll").room_id
    assert [(shown["text"], shown["room_id"]) for shown in choir.read(second)["poll"]["ends"]] == [("Retreat", first)]
    assert_problem(ana.http.post(f"{choir.path}/links", json={"room": second}), 409)
    choir.vote("ana", second, "Ligeti")
    choir.decide(second)

    [ended] = ana.api.get_room(first).ended
    assert (ended.text, ended.room_id, ended.title) == ("Retreat", second, choir.read(second)["title"])
    assert [(shown.text, shown.room_id, shown.title) for shown in choir["gus"].api.get_room(first).ended] == [
        ("Retreat", "", "")
    ]
    assert choir.read(first)["you"]["for_you"] == []
    assert "STATUS:CANCELLED" in choir["gus"].api.get_room_calendar(first)
    assert not choir.is_booked("ben")
    assert_problem(ana.http.post("/rooms/preview", json=body), 409)


def test_a_room_that_follows_another_has_its_people_and_its_link(choir: Choir) -> None:
    first = choir.ask()
    link = choir.make_link(first)
    for name in ("gus", "hal", "ida"):
        choir.join(name, link, "Bach").raise_for_status()
    choir.change_seat("DELETE", "hal", first).raise_for_status()
    choir["ida"].http.delete(f"/rooms/{first}/participants/{choir.uid('ida')}").raise_for_status()
    asked = {
        "project": choir.id,
        "question": "Where?",
        "lists": offer("Hall", "Church"),
        "expected": 3,
        "follows": first,
    }
    assert_problem(choir["ben"].http.post("/rooms", json=asked), 403)
    assert_problem(choir["ana"].http.post("/rooms", json=asked | {"participants": [choir.uid("ben")]}), 422)

    def ask_again() -> str:
        return choir["ana"].http.post("/rooms", json=asked, headers={"Idempotency-Key": "again"}).json()["room_id"]

    second = ask_again()
    assert ask_again() == second
    state = choir["gus"].room(second)
    assert (state["people"]["participants"], state["you"]["is_guest"]) == ([choir.uid("ana"), choir.uid("gus")], True)
    assert_problem(choir["hal"].http.get(f"/rooms/{second}"), 403)
    wait_for(lambda: second in choir.get_own("gus", "notifications").text, "Gus is told")
    invitation = choir["jo"].http.post("/invitations/preview", json={"token": link["url"].rpartition("/")[2]}).json()
    assert (invitation["room"], invitation["needs_approval"]) == (second, True)  # Hal may know the link.

    assert choir["ana"].http.post("/rooms/preview", json=asked).json()["keeps_link"]
    third = choir["ana"].http.post("/rooms", json=asked).json()["room_id"]
    [listed] = [listed for listed in choir["ana"].api.list_links(choir.id) if listed.id == link["id"]]
    assert listed.rooms == [third, second, first]

    choir["ana"].http.delete(f"{choir.path}/links/{link['id']}", params={"remove_people": True}).raise_for_status()
    assert [choir.read(room)["people"]["participants"] for room in (first, second)] == [[choir.uid("ana")]] * 2
    assert not choir["ana"].http.post("/rooms/preview", json=asked).json()["keeps_link"]
