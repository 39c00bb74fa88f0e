"""Whatever waits for a person is in one list, and is answered through one route."""

from contextlib import closing

import pytest

from parley.testing.server import RunningServer
from parley.testing.waiting import wait_for
from tests.e2e.choir import Choir
from tests.e2e.server import ApiClient, assert_problem, get_winner, make_options


@pytest.fixture(scope="module")
def client(keyless_client: ApiClient) -> ApiClient:
    return keyless_client


@pytest.fixture(scope="module")
def server(keyless_server: RunningServer) -> RunningServer:
    return keyless_server


def list_kinds(client: ApiClient, person: str) -> list[str]:
    return [question.kind for question in client.api.list_questions(person)]


def answer(client: ApiClient, person: str, kind: str, words: str) -> None:
    [question] = [asked for asked in client.api.list_questions(person) if asked.kind == kind]
    assert_problem(client.http.post(f"/people/{person}/answers", json={"question": question.id, "answer": "eh"}), 422)
    client.api.answer_question(person, question=question.id, answer=words)
    wait_for(lambda: kind not in list_kinds(client, person), "the question is settled")


def test_entries_that_are_kept_back_do_not_return_in_the_next_room(client: ApiClient) -> None:
    people = client.create_group("kept-back", {"ana": {}, "ben": {}})
    ana = people[0]
    client.ask(ana, "I love sushi. I love curry.")
    client.ask(ana, "I love sushi.")
    first = client.decide("kept-back", "Dinner: pizza or sushi?", people, wait_for_people=True)["room_id"]
    [position] = client.api.wait_for_room(first).conversation

    client.api.withdraw_room_message(first, position.id, keep_back=True)

    room = client.decide("kept-back", "Lunch: curry or sushi?", people)["room_id"]
    assert [message.text for message in client.api.wait_for_room(room).conversation] == ["I love curry."]


def test_a_results_question_is_readable_and_can_be_answered(client: ApiClient) -> None:
    ana, ben = people = client.create_group("gym", {"ana": {}, "ben": {}})
    event = "UID:1\nSTATUS:TENTATIVE\nSUMMARY:Gym\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z"
    client.upload(ana, {"a.ics": f"BEGIN:VCALENDAR\nVERSION:2.0\nBEGIN:VEVENT\n{event}\nEND:VEVENT\nEND:VCALENDAR\n"})
    room = client.decide("gym", "Shall we meet on 10 June 2026 10:00-11:00?", people, wait_for_people=True)["room_id"]
    client.api.cast_vote(room, ben, option="yes")
    client.api.wait_for_room(room)
    [listed] = client.api.list_questions(ana, room=room)
    assert "Gym: Wednesday 10 June 2026 10:00-11:00" in listed.text
    [shown] = client.api.get_room_details(room, person=ana).result.questions
    assert client.api.answer_question(ana, question=shown.id, answer=shown.answers[0]).id


def test_an_import_asks_who_you_are_and_what_it_could_not_read(client: ApiClient) -> None:
    person = client.create_person("asked-by-files")
    lines = ["01/05/2026, 10:00 - Kit: I love jazz.", "01/05/2026, 10:01 - Lou: I love opera."]
    client.upload(person, {"chat.txt": "\n".join(lines * 3)})
    answer(client, person, "speaker", "Kit")
    wait_for(lambda: "jazz" in str(client.profile(person)["entries"]), "the file is read again")
    client.ask(person, "The EpiPen comes out whenever my allergy meets those little seeds.")
    answer(client, person, "limits", "that is all")


def test_an_open_room_becomes_firm_once_everybody_has_confirmed_their_limits(client: ApiClient) -> None:
    likes = {"likes.md": "I love pizza. I hate sushi."}
    files = {
        "ana": likes | {"diary.md": "Prawns put me in hospital."},
        "ben": likes | {"results.csv": "item,reaction\nprawns,severe\nrice,none\n"},
        "cy": likes,
    }
    ana, ben, cy = client.create_group("confirming", files)
    room = client.decide("confirming", "Dinner: pizza or sushi?", [ana, ben, cy], wait_for_people=True)["room_id"]
    assert client.api.get_room_details(room).result.provisional
    assert [question.kind for question in client.api.list_questions(ana, room=room)] == ["limits"]
    assert "limits" not in list_kinds(client, cy)

    answer(client, ana, "limits", "that is all")
    answer(client, ben, "limits", "that is all")
    wait_for(lambda: not client.api.wait_for_room(room).result.provisional, "the result is firm")


def test_only_the_organiser_is_asked_for_a_seat(server: RunningServer) -> None:
    with closing(Choir(server)) as choir:
        room = choir.ask(
            others=("ben",), expected=2, lists=[{"name": "Dinner", "options": make_options("Stew", "Rice")}]
        )
        assert choir.join("gus", choir.make_link(room)).json()["role"] == "waiting"
        approval = {"question": f"{room}:seat:{choir.uid('gus')}", "answer": "approve"}
        for name, status in (("ben", 404), ("gus", 403)):
            assert_problem(choir[name].http.post(f"/people/{choir.uid(name)}/answers", json=approval), status)
        answer(choir["ana"], choir.uid("ana"), "seat", "approve")
        assert choir.uid("gus") in choir.read(room)["people"]["participants"]


@pytest.mark.parametrize("words", ["yes", "no"])
def test_an_old_limit_is_asked_about_once(client: ApiClient, words: str) -> None:
    project = f"old-limit-{words}"
    ana, ben = people = client.create_group(project, {"ana": {}, "ben": {}})
    client.upload(ana, {"diary.md": "---\ndate: 2021-05-14\n---\nI can't do Thursdays."})
    client.ask(ben, "I can't do Fridays.")
    room = client.decide(project, "Review: 4 March 2027 10:00 or 5 March 2027 10:00?", people)["room_id"]
    [question] = client.api.list_questions(ana, room=room)
    assert "over a year ago" in question.text
    client.api.answer_question(ana, question=question.id, answer=words)
    client.wait_for_projections()
    client.api.wait_for_result(room)
    assert "unknown" not in list_kinds(client, ana)
    later = client.decide(project, "Party: 11 March 2027 10:00 or 12 March 2027 10:00?", people)
    assert bool(get_winner(later)) == (words == "yes")
    assert not any(asked.evidence for asked in client.api.list_questions(ana, room=later["room_id"]))
