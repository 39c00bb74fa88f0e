"""The chat's tools against real rooms, called directly as the page's buttons do."""

from typing import Any

from tests.e2e.agent_protocols import use
from tests.e2e.server import ApiClient, assert_problem, wait_for

QUESTION = "Dinner: peanut satay, pizza or sushi?"


def test_a_room_is_listed_explained_and_erased(client: ApiClient) -> None:
    ines, jonas, outsider = (client.create_person(f"{name}-tools") for name in ("ines", "jonas", "kai"))
    client.create_project("chat-tools", ines, jonas)
    client.ask(ines, "I'm allergic to peanuts. I love pizza.")
    client.ask(jonas, "I hate raw fish.")
    client.api.change_disclosure(jonas, "chat-tools", mode="only_vote")

    room = client.open_room("chat-tools", QUESTION, [ines, jonas], expected=2)["room_id"]
    assert_problem(client.chat(ines, "What waits?", asker=jonas, tool={"name": "list_waiting"}), 403)
    client.wait_for_result(room)
    wait_for(lambda: "Dinner" in use(client, jonas, "list_waiting")["answer"], "the inbox has the room")
    explained = use(client, ines, "explain_decision")["answer"]
    assert 'satay": ruled out (Allergic to peanut' in explained
    assert "raw fish" not in explained
    assert "no such room" in use(client, outsider, "explain_decision", room=room)["answer"]

    client.http.put(f"/rooms/{room}/votes/{ines}", json={"option": "sushi"}).raise_for_status()
    client.api.wait_for_room(room)
    assert '"sushi": 5 of 5 (your own vote)' in use(client, ines, "explain_decision", room=room)["answer"]
    assert "buttons" not in str(client.profile(ines))

    client.http.delete(f"/rooms/{room}").raise_for_status()
    stored = client.http.get(f"/twin/{jonas}/sessions/tools").text
    assert "Dinner" not in stored
    assert "satay" not in stored


def test_an_explanation_is_kept_until_words_in_its_room_are_withdrawn(client: ApiClient) -> None:
    notes = {"olga": {"notes.md": "I love pizza."}, "piet": {"notes.md": "I like pizza."}}
    olga, piet = people = client.create_group("chat-reasons", notes)
    client.opt_in(olga, "chat-reasons")
    assert "likes it" in str(client.decide("chat-reasons", "Dinner: pizza or sushi?", people)["record"])
    assert "Decided: pizza" in use(client, piet, "explain_decision")["answer"]
    assert "likes it" in client.http.get(f"/twin/{piet}/sessions/tools").text

    client.api.change_disclosure(olga, "chat-reasons", mode="only_vote")
    use(client, piet, "explain_decision")
    stored = client.http.get(f"/twin/{piet}/sessions/tools").text
    assert "likes it" not in stored
    assert "Decided: pizza" in stored


def test_chat_memory_and_graph_tell_an_agreement_from_the_twins_ballot(client: ApiClient) -> None:
    wim, _ = people = client.create_group("chat-agree", {"wim": {"notes.md": "I like pizza."}, "xia": {}})
    opened = client.open_room("chat-agree", "Dinner: pizza or sushi?", people, expected=2)
    room = opened["room_id"]

    def list_voters() -> list[str | None]:
        client.api.wait_for_room(room)
        client.wait_for_projections()
        return [vote.cast_by for vote in client.api.get_proposal_status(opened["proposal_id"], person=wim).votes]

    assert list_voters() == ["twin"]
    client.api.agree(room, wim, proposal=client.room(room)["result"]["id"])
    assert list_voters() == ["agreement"]
    assert "(you agreed to it)" in use(client, wim, "explain_decision", room=room)["answer"]
    assert "I agreed to" in client.http.get(f"/twin/{wim}/memories").text


def test_an_answer_goes_with_the_post_that_it_quotes(client: ApiClient) -> None:
    uma, vic = client.create_group("chat-post", {"uma": {}, "vic": {}})
    post = client.api.post_message("chat-post", person=uma, text="The boathouse key is under the gnome.")
    client.wait_for_projections()
    assert "gnome" in use(client, vic, "search_memory", query="boathouse key")["answer"]
    client.http.delete(f"/projects/chat-post/messages/{post.id}", params={"person": uma}).raise_for_status()
    assert "gnome" not in client.http.get(f"/twin/{vic}/sessions/tools").text


def test_reasons_go_only_to_their_readers_and_a_superseded_room_says_so(client: ApiClient) -> None:
    notes = {"rita": {"notes.md": "I love pizza."}, "sam": {"notes.md": "I like pizza."}}
    rita, sam, absent = client.create_group("chat-log", notes | {"tess": {}})
    client.opt_in(rita, "chat-log")
    room = client.decide("chat-log", "Dinner: pizza or sushi?", [rita, sam])["room_id"]

    def ask_why(person: str) -> dict[str, Any]:
        return client.ask(person, "What did we decide about dinner, and why?", session_id="why", message_id="m1")

    assert "likes it" in ask_why(sam)["answer"]
    assert '"Decided: pizza."' in ask_why(absent)["answer"]
    assert "likes it" not in str(ask_why(absent))
    client.api.change_disclosure(rita, "chat-log", mode="only_vote")
    assert "likes it" not in str(ask_why(sam))

    client.decide(
        "chat-log", "Supper: pizza or stew?", [rita, sam], supersedes=[client.api.list_decisions("chat-log")[0].id]
    )
    assert "This no longer holds" in use(client, sam, "explain_decision", room=room)["answer"]
    assert "sushi" not in use(client, sam, "search_decisions", query="sushi")["answer"]
    client.api.delete_room(room)
    assert "sushi" not in client.http.get(f"/twin/{absent}/sessions/why").text


def test_a_vote_on_several_issues_is_explained_as_it_was_marked(client: ApiClient) -> None:
    people = client.create_group("chat-marks", {"mira": {"notes.md": "I'm allergic to peanuts."}, "noel": {}})
    labels = {"food": ["Peanut satay", "Pizza", "Sushi"], "film": ["Alien", "Heat", "Up"]}
    issues = [{"name": name, "options": [{"id": x[:2].lower(), "label": x} for x in labels[name]]} for name in labels]
    room = client.open_room("chat-marks", "Which food and film?", people, issues=issues, expected=2)["room_id"]
    client.wait_for_result(room)
    answers = {"food": {"pi": "yes", "su": "if_need_be"}, "film": {"al": "no", "up": "yes"}}
    client.http.put(f"/rooms/{room}/votes/{people[0]}", json={"answers": answers}).raise_for_status()
    assert "Up" in client.api.wait_for_room(room).winner
    ballot = use(client, people[0], "explain_decision", room=room)["answer"].partition("your own input:")[2]
    for line in ('Pizza": 5 of 5', 'Sushi": 3 of 5', 'Alien": 0 of 5', 'satay": ruled out (Allergic to peanut'):
        assert line in ballot
    assert len(ballot.strip().splitlines()) == 6


def test_a_card_is_answered_in_parts_and_teaches_the_twin_all_of_them(client: ApiClient) -> None:
    olga, _ = people = client.create_group("chat-card", {"olga": {}, "pim": {}})
    room = client.decide("chat-card", "Dinner: pizza, ramen or sushi?", people, wait_for_people=True)["room_id"]
    [card] = client.api.list_questions(olga, room=room)
    client.api.answer_question(olga, question=card.id, ratings={"ramen": "if_need_be"})
    assert client.api.wait_for_room(room).winner == "ramen"

    [card] = client.api.list_questions(olga, room=room)
    first, retry = (client.api.answer_question(olga, question=card.id, answer="no, yes") for _ in range(2))
    assert first == retry
    assert client.api.wait_for_room(room).winner == "sushi"
    client.wait_for_projections()
    again = client.decide("chat-card", "Dinner: pizza, ramen or sushi?", people, wait_for_people=True)["room_id"]
    assert client.api.list_questions(olga, room=again) == []


def test_an_invalid_tool_call_is_refused(client: ApiClient) -> None:
    person = client.create_person("lio-tools")
    period = {"first_day": "2026-01-01", "last_day": "2027-01-01"}
    for tool in ({"name": "erase"}, {"name": "check_calendar", "arguments": period}):
        assert_problem(client.chat(person, "Go", tool=tool), 422)
