"""The chat's tools against real rooms, called directly as the page's buttons do."""

import re

from parley.testing.waiting import wait_for
from tests.e2e.agent_protocols import read_tool
from tests.e2e.server import ApiClient, assert_problem

QUESTION = "Dinner: peanut satay, pizza or sushi?"


def test_a_room_is_listed_explained_and_erased(client: ApiClient) -> None:
    ines, jonas, outsider = (client.create_person(f"{name}-tools") for name in ("ines", "jonas", "kai"))
    client.create_project("chat-tools", ines, jonas)
    client.ask(ines, "I am allergic to peanuts. I love pizza.")
    client.ask(jonas, "I hate raw fish.")
    client.api.change_disclosure(jonas, "chat-tools", mode="only_vote")

    room = client.open_room("chat-tools", QUESTION, [ines, jonas], mode="poll", expected=2)["room_id"]
    assert_problem(client.chat(ines, "What waits?", asker=jonas, tool={"name": "list_waiting"}), 403)
    client.wait_for_result(room)
    wait_for(lambda: "Dinner" in read_tool(client, jonas, "list_waiting"), "the inbox has the room")
    explained = read_tool(client, ines, "explain_decision")
    assert re.search(r"satay\W+ruled out\W+Allergic to peanut", explained)
    assert "raw fish" not in explained
    assert "no such question" in read_tool(client, outsider, "explain_decision", room=room)

    client.http.put(f"/rooms/{room}/votes/{ines}", json={"option": "sushi"}).raise_for_status()
    client.api.wait_for_room(room)
    assert '"sushi": 5 of 5 (your own vote)' in read_tool(client, ines, "explain_decision", room=room)
    assert "buttons" not in str(client.profile(ines))

    client.http.delete(f"/rooms/{room}").raise_for_status()
    stored = client.http.get(f"/twin/{jonas}/sessions/tools").text
    assert "Dinner" not in stored
    assert "satay" not in stored


def test_an_answer_goes_with_the_post_that_it_quotes(client: ApiClient) -> None:
    uma, vic = client.create_group("chat-post", {"uma": {}, "vic": {}})
    post = client.api.post_message("chat-post", person=uma, text="The boathouse key is under the gnome.")
    client.wait_for_projections()
    assert "gnome" in read_tool(client, vic, "search_memory", query="boathouse key")
    client.http.delete(f"/projects/chat-post/messages/{post.id}", params={"person": uma}).raise_for_status()
    assert "gnome" not in client.http.get(f"/twin/{vic}/sessions/tools").text


def test_an_invalid_tool_call_is_refused(client: ApiClient) -> None:
    person = client.create_person("lio-tools")
    period = {"first_day": "2026-01-01", "last_day": "2027-01-01"}
    for tool in ({"name": "erase"}, {"name": "check_calendar", "arguments": period}):
        assert_problem(client.chat(person, "Go", tool=tool), 422)
