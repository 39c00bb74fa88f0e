"""Voting, closing and reopening, in a real browser."""

import re

import pytest
from playwright.sync_api import expect

from parley.testing.server import RunningServer
from tests.e2e.page.tab import Tab
from tests.e2e.server import ApiClient, make_options


@pytest.mark.core
def test_updates_keep_a_half_filled_ballot_except_for_an_edited_option(
    server: RunningServer, client: ApiClient, tab: Tab
) -> None:
    people = rhea, saul = client.create_group("page-live", {"rhea-live": {}, "saul-live": {}})
    lists = [{"name": "choice", "options": ["Bowling", "Karaoke"], "takes_ideas": True}]
    terms = {"mode": "poll", "wait_for_people": True, "lists": lists}
    room = client.open_room("page-live", "Bowling or karaoke?", people, **terms)["room_id"]
    page = tab.page
    tab.open_as(rhea, f"{server.url}/#/rooms/{room}")
    tab.mark("Bowling", "Yes")
    tab.mark("Karaoke", "Yes")
    tab.type("Another idea", "Mini")
    client.api.cast_vote(room, saul, option="Bowling")
    tab.expect_text("Bowling leads")
    options = make_options("Darts", "Bowling", "Skydiving")
    client.http.patch(f"/rooms/{room}", json={"lists": [lists[0] | {"options": options}]}).raise_for_status()
    expect(page.get_by_role("radiogroup", name="Skydiving")).to_be_visible()
    expect(page.get_by_role("radio", checked=True)).to_have_count(1)
    page.keyboard.type(" golf")
    tab.check_layout("open")
    tab.press("Send my answer")
    expect(page.get_by_role("row", name="Bowling")).to_contain_text("2 yes")
    expect(page.get_by_role("row", name="Mini golf")).to_contain_text("1 yes")

    tab.unfold("More")
    tab.press("Change the options")
    tab.item("Bowling").get_by_role("textbox").fill("Lawn bowling")
    tab.check_layout("correction")
    tab.press("Save")
    expect(page.get_by_role("row", name="Lawn bowling")).not_to_contain_text("yes")
    expect(page.get_by_role("row", name="Mini golf")).to_contain_text("1 yes")


def test_a_late_friend_answers_all_open_questions_of_a_link_and_is_known_for_the_next(
    client: ApiClient, tab: Tab
) -> None:
    people = client.create_group("page-late", {"ada-late": {}, "bo-late": {}})
    first = client.open_room("page-late", "Pizza or sushi?", people, expected=3, mode="poll")["room_id"]
    link = client.api.create_link("page-late", room=first).url
    client.api.open_room(project="page-late", question="Bowling or karaoke?", follows=first, expected=3, mode="poll")

    tab.page.goto(link)
    tab.follow("Pizza or sushi?")
    tab.mark("Pizza", "Yes")
    tab.mark("Sushi", "No")
    tab.type("What is your name?", "Latecomer")
    tab.press("Send my answer")
    expect(tab.page.get_by_role("link", name="Pizza or sushi?")).to_contain_text("Answered")
    tab.check_layout("open-questions")
    tab.follow("Bowling or karaoke?")
    tab.mark("Bowling", "Yes")
    tab.press("Send my answer")
    expect(tab.page.get_by_role("row", name="Bowling")).to_contain_text("1 yes")

    third = client.api.open_room(project="page-late", question="Tea or coffee?", follows=first, expected=3, mode="poll")
    tab.page.goto(link)
    tab.follow("Tea or coffee?")
    tab.page.wait_for_url(f"**/rooms/{third.room_id}")


def test_a_public_vote_does_not_publish_the_twins_veto(
    keyless_server: RunningServer, keyless_client: ApiClient, tab: Tab
) -> None:
    people = wren, _ = keyless_client.create_group("page-unnamed", {"wren": {}, "yuri": {}})
    keyless_client.ask(wren, "I am allergic to shellfish.")
    room = keyless_client.open_room(
        "page-unnamed", "Snack: prawns, dumplings or apples?", people, wait_for_people=True
    )["room_id"]
    tab.open_as(wren, f"{keyless_server.url}/#/rooms/{room}")
    expect(tab.page.get_by_role("radiogroup", name="prawns").get_by_label("No", exact=True)).to_be_checked()
    tab.expect_text("may guess at a limit")
    tab.mark("apples", "Yes")
    tab.press("Send my answer")
    expect(tab.page.get_by_role("row", name="Apples")).to_contain_text("1 yes")
    expect(tab.page.get_by_role("row", name="Prawns")).not_to_contain_text("1 no")
    expect(tab.page.get_by_role("row", name="Prawns")).to_contain_text("Ruled out")
    expect(tab.page.get_by_text("Sent", exact=True)).to_be_visible()


def test_own_marks_and_the_twins_are_one_answer_that_waits_for_approval(client: ApiClient, tab: Tab) -> None:
    host, _ = people = client.create_group("page-mixed", {"host-mixed": {}, "mate-mixed": {}})
    terms = {"mode": "poll", "expected": 2, "admits_guests": True}
    room = client.decide("page-mixed", "Dinner: pizza or sushi?", people, **terms)["room_id"]
    guest = client.create_person("guest-mixed")
    client.ask(guest, "I love pizza. I hate sushi.")

    tab.open_as(guest, client.api.create_link("page-mixed", room=room).url)
    expect(tab.page.get_by_text("From your twin")).to_have_count(2)
    tab.mark("sushi", "If need be")
    tab.press("Send my answer")
    tab.expect_text("Waiting for the organiser")
    [request] = (question for question in client.api.list_questions(host) if question.kind == "seat")
    client.api.answer_question(host, question=request.id, answer=request.answers[0])

    expect(tab.page.get_by_text("Sent", exact=True)).to_be_visible()
    expect(tab.page.get_by_role("row", name="Sushi")).to_contain_text("1 if need be")
    expect(tab.page.get_by_role("row", name="Pizza")).not_to_contain_text("yes")


def test_the_organiser_reopens_and_accepts_the_best_attended_time(
    server: RunningServer, client: ApiClient, tab: Tab
) -> None:
    people = tara, umar, vic = client.create_group("page-best", {"tara-best": {}, "umar-best": {}, "vic-best": {}})
    room = client.open_room("page-best", "Drinks on 22 June or 23 June?", people, wait_for_people=True)["room_id"]
    for uid, answers in ((umar, ("yes", "no")), (vic, ("no", "yes"))):
        client.api.cast_vote(room, uid, answers=dict(zip(("22 June", "23 June"), answers, strict=True)))
    tab.open_as(tara, f"{server.url}/#/rooms/{room}")
    tab.expect_text("I cannot")
    tab.mark("22 June", "Yes")
    tab.mark("23 June", "If need be")
    tab.press("Send my answer")
    tab.expect_text("3 of 3 answered in person")
    expect(tab.record).to_contain_text("22 June (without Vic")
    tab.check_layout("best-attended")

    tab.unfold("More")
    tab.press("Reopen the question")
    tab.press("Reopen it")
    tab.press("Change when it closes")
    tab.type("Deadline", "2026-06-15T12:00")
    tab.press("Save")
    expect(tab.page.get_by_text("Closes by")).to_contain_text(re.compile(r"Mon,?\s15\sJun.*12:00"))
    tab.unfold("People")
    tab.press("Remove", tab.entry("Umar"))
    tab.press("Remove from the question")
    tab.press("Accept 22 June")
    tab.press("Accept this time")
    expect(tab.decision).to_contain_text("22 June")
    tab.check_layout("accepted")
    expect(tab.page.get_by_role("button", name="Reopen the question", include_hidden=True)).to_have_count(0)
    tab.follow("←")
    expect(tab.page.get_by_role("region", name="What holds")).to_contain_text("22 June")
