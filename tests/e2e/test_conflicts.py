"""A decision stays decided: what a twin learns afterwards reaches its person alone, who may reopen it."""

from contextlib import closing
from typing import Any

import pytest

from serving.auth.tokens import issue_local_token
from tests.e2e.choir import Choir
from tests.e2e.server import ApiClient, RunningServer, assert_problem, make_options, wait_for
from tests.mail import MailServer, find_link, read_calendar, read_text

QUESTION = "Dinner on Friday at 7pm: pizza or sushi?"


@pytest.fixture(scope="module")
def client(keyless_client: ApiClient) -> ApiClient:
    return keyless_client


@pytest.fixture(scope="module")
def server(keyless_server: RunningServer) -> RunningServer:
    return keyless_server


def wait_for_count(client: ApiClient, room: str) -> dict[str, Any]:
    wait_for(lambda: client.room(room)["phase"] == "done", "everything is counted")
    return client.room(room)


def vote(client: ApiClient, room: str, person: str, **scores: int) -> dict[str, Any]:
    client.http.put(f"/rooms/{room}/votes/{person}", json={"scores": scores}).raise_for_status()
    return wait_for_count(client, room)


def list_notices(client: ApiClient, person: str, kind: str = "conflict") -> list[dict[str, Any]]:
    inbox = client.http.get(f"/people/{person}/notifications").json()
    return [notification for notification in inbox["notifications"] if notification["kind"] == kind]


def confirm_address(client: ApiClient, mail: MailServer, person: str) -> None:
    client.http.patch(f"/people/{person}/email", json={"address": f"{person}@example.org"}).raise_for_status()
    token = find_link(mail.wait_for(f"{person}@example.org"), "confirm-email").rpartition("/")[2]
    client.http.post("/email/confirm", json={"token": token}).raise_for_status()


def decide(client: ApiClient, project: str, winner: str) -> tuple[str, list[str]]:
    """Create a project of three, of whom the first two choose `winner`. Return the room's ID and the members."""
    people = [client.create_person(f"{name}-{project}") for name in ("ana", "ben", "cy")]
    client.create_project(project, *people)
    room = client.open_room(project, f"Dinner: {winner} or rice?", people[:2], expected=2)["room_id"]
    for person in people[:2]:
        state = vote(client, room, person, **{winner: 5}, rice=2)
    assert (state["status"], state["winner"]) == ("closed", winner)
    return room, people


def test_a_dinner_poll_sends_one_calendar_mail_for_each_decision(
    server: RunningServer, client: ApiClient, mail: MailServer
) -> None:
    def list_invitations() -> list[tuple[str, str]]:
        calendars = filter(None, (read_calendar(message) for message in mail.messages if message["To"].startswith(ben)))
        return [(calendar.events[0].status, calendar.events[0]["description"]) for calendar in calendars]

    dan, ben, cy, ana = people = [client.create_person(f"{name}-mails") for name in ("dan", "ben", "cy", "ana")]
    confirm_address(client, mail, ben)
    room = client.open_room(client.create_project("mails", *people), QUESTION, people, expected=4)["room_id"]
    for person, pizza, sushi in ((ana, 5, 4), (ben, 3, 4), (cy, 4, 4)):
        assert vote(client, room, person, pizza=pizza, sushi=sushi)["status"] == "open"
    decided = vote(client, room, dan, pizza=5, sushi=3)
    mail.wait_for(f"{ben}@example.org", "Decided")

    client.upload(ana, {"note.md": "I am busy on 17 June at 3pm."})
    assert client.http.get(f"/people/{ana}/questions").json() == []
    reply = client.ask(ana, "I'm lactose intolerant btw", session_id="s")
    assert "the group chose “pizza”" in reply["answer"]
    assert reply["links"][-1]["fragment"] == f"#/rooms/{room}"
    client.wait_for_projections()
    [notice] = list_notices(client, ana)
    assert notice["read"]
    assert notice["text"] in reply["answer"]
    assert client.room(room) == decided
    assert not list_notices(client, ben)
    assert list_invitations() == [("CONFIRMED", "pizza")]

    as_ana = ApiClient.at(server.url, issue_local_token(server.state, ana))
    with as_ana.http:
        as_ana.reopen(room)
    state = wait_for_count(client, room)
    while state["result"]["provisional"]:
        [question] = client.http.get(f"/people/{ana}/questions", params={"room": room}).json()
        answer = {"question": question["id"], "answer": "no" if "pizza" in question["text"] else "yes"}
        client.http.post(f"/people/{ana}/answers", json=answer).raise_for_status()
        state = wait_for_count(client, room)
    wait_for(lambda: len(list_invitations()) > 1, "the new decision is mailed")
    assert list_invitations() == [("CONFIRMED", "pizza"), ("CONFIRMED", "sushi")]
    client.wait_for_projections()
    assert not list_notices(client, ana)


def test_an_upload_a_form_and_a_late_seat_each_tell_once(client: ApiClient, mail: MailServer) -> None:
    room, (ana, ben, cy) = decide(client, "told-once", "peanut stew")
    confirm_address(client, mail, ana)
    for person in (ana, cy):
        client.upload(person, {"notes.md": "I'm allergic to peanuts."})
    assert "llerg" not in read_text(mail.wait_for(f"{ana}@example.org", "Please check"))
    [notice] = list_notices(client, ana)
    assert "Allergic to peanut" in notice["text"]
    assert not notice["read"]
    client.upload(ana, {"more.md": "I'm allergic to peanuts. I love jazz."})
    client.wait_for_projections()
    assert list_notices(client, ana) == [notice]

    client.http.put(f"/rooms/{room}/participants/{cy}").raise_for_status()
    wait_for(lambda: list_notices(client, cy), "the latecomer is told")

    form = {"entries": [{"value": {"type": "allergy", "allergen": "peanut"}}]}
    saved = client.http.post(f"/twin/{ben}/profile/entries", json=form).json()
    assert [(conflict["room"], conflict["answers"]) for conflict in saved["conflicts"]] == [
        (room, ["reopen the decision"])
    ]
    tool = {"name": "list_waiting", "arguments": {}}
    assert "Allergic" in client.ask(ben, "What waits?", session_id="s", tool=tool)["answer"]
    client.http.delete(f"/twin/{ben}/memories/{saved['entries'][0]['id']}").raise_for_status()
    assert not list_notices(client, ben)
    assert "Allergic" not in client.http.get(f"/twin/{ben}/sessions/s").text
    assert client.room(room)["winner"] == "peanut stew"


def test_a_new_dislike_can_only_ask_the_organiser(client: ApiClient) -> None:
    room, (ana, ben, _) = decide(client, "dislike", "sushi")
    assert "you can ask the organiser" in client.ask(ben, "I hate sushi.")["answer"]
    ask = {"question": f"{room}:conflict", "answer": "ask the organiser to reopen"}
    client.api.answer_question(ben, **ask)
    [request] = list_notices(client, ana, "reopen_request")
    client.api.answer_question(ana, **ask)  # who has no conflict
    assert list_notices(client, ana, "reopen_request") == [request]
    assert client.room(room)["status"] == "closed"
    client.reopen(room)
    wait_for(lambda: list_notices(client, ben, "reopened"), "the others hear of it")
    assert not list_notices(client, ana, "reopen_request")


def test_a_late_guest_may_reopen_only_with_a_hard_conflict(server: RunningServer) -> None:
    with closing(Choir(server)) as choir:
        room = choir.ask(others=("ben",), lists=[{"name": "Dinner", "options": make_options("Peanut stew", "Rice")}])
        link = choir.make_link(room)
        gus = choir["gus"]
        uid = choir.uid("gus")
        for name in ("ana", "ben"):
            choir.vote(name, room, "Peanut stew")
        choir["ana"].http.post(f"/rooms/{room}/close").raise_for_status()
        assert choir.read(room)["status"] == "closed"
        choir.join("gus", link).raise_for_status()
        gus.ask(uid, "I hate stew.")
        assert_problem(gus.http.post(f"/rooms/{room}/reopen"), 403)

        assert "you can reopen" in gus.ask(uid, "I'm allergic to peanuts.")["answer"]
        assert_problem(choir["ana"].http.get(f"/people/{uid}/questions"), 403)
        assert_problem(choir["ben"].http.post(f"/rooms/{room}/reopen"), 403)
        [asked] = gus.api.list_questions(uid)
        gus.api.answer_question(uid, question=asked.id, answer="reopen the decision")
        assert choir.read(room)["winner"] != "Peanut stew"
