"""Agreeing to what the twins propose, and objecting to it, in a real browser."""

from playwright.sync_api import expect

from tests.e2e.page.tab import PHONE, Tab
from tests.e2e.server import ApiClient, RunningServer, make_options, wait_for

TASTES = {"notes.md": "I love pizza. I like sushi."}


def test_one_tap_agrees_and_another_leader_asks_again(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    people = client.create_group("page-agree", {"alma": TASTES, "bert": TASTES, "cora": TASTES})
    alma, bert, _ = people
    question = "We have talked about this for a long time. " * 12 + "What shall we have for dinner?"
    issues = [{"name": "dinner", "options": make_options("Pizza", "Sushi")}]
    room = client.decide("page-agree", question, people, issues=issues, expected=3)["room_id"]
    tab.page.set_viewport_size(PHONE)
    tab.open_as(alma, f"{server.url}/#/rooms/{room}")
    tab.expect_text("Your answer")
    expect(tab.record).to_contain_text("The twins propose")
    expect(tab.record.get_by_role("button", name="Agree")).to_be_in_viewport(ratio=1)
    expect(tab.page.get_by_role("radiogroup")).to_have_count(0)

    tab.press("Agree")
    expect(tab.record).to_contain_text("You have agreed.")
    tab.expect_text("Waiting for 2 more people")
    expect(tab.page.get_by_role("row", name="Sushi").get_by_role("img")).to_have_accessible_name("Left to their twin")
    tab.check_layout("agreed")

    client.ask(bert, "I never eat pizza.")
    expect(tab.record).to_contain_text("Sushi leads")
    expect(tab.record).to_contain_text("This has changed since you answered")
    tab.check_layout("asked-again")
    tab.press("Leave it to my twin")
    expect(tab.record).to_contain_text("You have left this to your twin.")


def test_an_objection_is_a_comment_a_vote_or_both(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    people = client.create_group("page-object", {"dora": TASTES, "emil": TASTES})
    room = client.decide("page-object", "Dinner: pizza or sushi?", people, expected=2)["room_id"]
    tab.open_as(people[0], f"{server.url}/#/rooms/{room}")
    conversation = tab.page.get_by_role("log", name="Conversation")
    tab.press("Object")
    tab.press("Send my objection")
    tab.expect_text("Say what should change, or mark an option.")

    tab.type("What should change?", "Is the oven fixed?")
    tab.press("Send my objection")
    expect(conversation).to_contain_text("Is the oven fixed?")
    assert client.api.get_room_details(room, person=people[0]).you.response == "none"

    tab.press("Object")
    tab.type("What should change?", "The oven is still broken.")
    tab.mark("Pizza", "No")
    tab.check_layout("objection")
    tab.press("Send my objection")
    expect(conversation).to_contain_text("The oven is still broken.")
    expect(tab.page.get_by_role("row", name="Pizza")).to_contain_text("1 no")


def test_a_notice_names_the_task_and_takes_the_agreement(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    notes = {"fay": {"notes.md": "I love cooking."}, "gil": {"notes.md": "I love driving."}}
    fay, gil = client.create_group("page-notice", notes)
    question = "Who does what: cooking (3 hours), driving (2 hours)?"
    room = client.decide("page-notice", question, [fay, gil], expected=2)

    def read_notices(kind: str) -> str:
        return "".join(
            notice.text for notice in client.api.list_notifications(fay).notifications if notice.kind == kind
        )

    assert "You have “cooking”, 3 hours." in wait_for(lambda: read_notices("proposed"), "Fay is told the proposal")
    assert client.api.list_notifications(fay).unread == 1  # Her invitation is about the same room.
    tab.open_as(fay, f"{server.url}/#/rooms/{room['room_id']}")
    expect(tab.record.get_by_role("list", name="For you")).to_have_text("You have “cooking”, 3 hours.")
    tab.expect_text("Your answer")
    tab.check_layout("proposed")

    tab.follow("Inbox")
    card = tab.page.get_by_role("group", name=f"Proposed: {question}")
    expect(card).to_contain_text("You have “cooking”, 3 hours.")
    tab.check_layout("inbox-proposal")
    tab.press("Agree", card)
    expect(card).to_have_count(0)

    client.api.agree(room["room_id"], gil, proposal=room["result"]["id"])
    assert "You have “cooking”, 3 hours." in wait_for(lambda: read_notices("decided"), "Fay is told the decision")


def test_a_newcomer_agrees_or_objects_from_the_link(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    people = client.create_group("page-newcomer", {"hedy": TASTES, "ivo": TASTES})
    room = client.decide("page-newcomer", "Dinner: pizza or sushi?", people, expected=4, admits_guests=True)["room_id"]
    link = client.api.create_link("page-newcomer", room=room).url
    tab.page.set_viewport_size(PHONE)
    tab.page.goto(link)
    expect(tab.page.get_by_role("region", name="The twins propose")).to_contain_text("Pizza leads")
    expect(tab.page.get_by_role("radiogroup")).to_have_count(0)
    tab.check_layout("link-proposal")
    tab.type("What is your name?", "Jorun")
    tab.press("Agree")
    expect(tab.record).to_contain_text("You have agreed.")
    tab.expect_text("Waiting for 3 more people")
    tab.check_layout("link-agreed")

    tab.page.evaluate("localStorage.clear(); sessionStorage.clear()")
    tab.page.goto(link)
    tab.press("Object")
    tab.type("What should change?", "Is the oven fixed?")
    tab.type("What is your name?", "Kasimir")
    tab.check_layout("link-objection")
    tab.press("Send my objection")
    tab.expect_text("Is the oven fixed?")
