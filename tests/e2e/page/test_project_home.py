"""A project's home, in a real browser. With `-s -k height`, it prints the heights that the docs publish."""

import pytest
from playwright.sync_api import expect

from parley.testing.server import RunningServer
from parley.testing.waiting import wait_for
from tests.axe import NEEDS_AXE, list_serious_findings
from tests.e2e.page.tab import Tab
from tests.e2e.server import ApiClient

MAX_PROJECT_HEIGHT = 1_200  # pixels
DESCRIPTION = "We are three friends who build an app for allotment gardeners."
TRIP = "Where should we go for our team trip: Lisbon, Malaga or Chamonix?"


def create_team(client: ApiClient, project: str) -> list[str]:
    """Create a project with two decisions, and return its members."""
    notes = {"notes.md": "I love Lisbon. I love Python."}
    people = client.create_group(project, {"ana": notes, "ben": notes, "cleo": {}}, opted_in=True)
    client.api.put_project(project, title="Sprout", description=DESCRIPTION, members=people)
    client.decide(project, TRIP, people)
    client.decide(project, "Language for the backend: Python or Java?", people)
    return people


def post_two_messages(client: ApiClient, project: str, people: list[str]) -> None:
    client.api.post_message(project, person=people[1], text="The prototype is up. Could you both try it this week?")
    client.api.post_message(project, person=people[2], text="Tried it on the bus. The sowing calendar is lovely.")


def measure_height(tab: Tab, name: str) -> int:
    """Print the page's height in pixels on a desktop and on a phone, and return the greater."""
    heights = {}
    for width in (1280, 390):
        tab.page.set_viewport_size({"width": width, "height": 800})
        heights[width] = tab.page.evaluate("document.body.offsetHeight")
        print(f"{name}, {width} px wide: {heights[width]} px")
    return max(heights.values())


@pytest.fixture(scope="module")
def team(client: ApiClient) -> list[str]:
    people = create_team(client, "home-height")
    post_two_messages(client, "home-height", people)
    return people


@NEEDS_AXE
def test_the_height_of_a_project(server: RunningServer, team: list[str], tab: Tab) -> None:
    tab.open_as(team[0], f"{server.url}/#/projects/home-height")
    for name, text in {"Plan": "Python", "Conversation": "sowing calendar", "Settings": "Planners"}.items():
        tab.switch_to(name)
        tab.expect_text(text)
        tab.check_layout(f"home-{name.lower()}")
        assert measure_height(tab, name) <= MAX_PROJECT_HEIGHT
        assert list_serious_findings(tab.page) == []


def test_tabs_follow_the_keyboard_back_and_a_reload(server: RunningServer, team: list[str], tab: Tab) -> None:
    page = tab.page
    selected = page.get_by_role("tab", selected=True)
    tab.open_as(team[0], f"{server.url}/#/projects/home-height/conversation")
    tab.type("Your message", "Half a thought")
    selected.press("ArrowLeft")
    expect(selected).to_contain_text("Plan")
    expect(selected).to_be_focused()

    page.go_back()
    expect(selected).to_contain_text("Conversation")
    expect(page.get_by_label("Your message")).to_have_value("Half a thought")

    selected.press("End")
    page.wait_for_url("**/settings")
    page.reload()
    page.get_by_role("button", name="Admit a planner").scroll_into_view_if_needed()
    expect(page.get_by_role("link", name="Inbox")).to_be_in_viewport()


def test_messages_are_unread_until_their_tab_is_shown(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    people = client.create_group("home-unread", {"ana": {}, "ben": {}, "cleo": {}})
    ana = people[0]
    post_two_messages(client, "home-unread", people)
    tab.open_as(ana, f"{server.url}/#/projects/home-unread")
    tab.switch_to("Conversation 2 unread")
    wait_for(lambda: client.api.get_news(ana)["home-unread"].first_unread is None, "they are read")

    tab.switch_to("Settings")
    client.api.post_message("home-unread", person=people[1], text="Thank you!")
    expect(tab.page.get_by_role("tab", name="Conversation 1 unread")).to_be_visible()


@NEEDS_AXE
def test_a_room_is_listed_once_while_it_waits_and_after(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    people = create_team(client, "home-waiting")
    room = client.decide("home-waiting", "Logo: leaf or spade?", people, expected=3, mode="poll")["room_id"]
    tab.open_as(people[1], f"{server.url}/#/projects")
    tab.expect_text("1 waiting for you")
    tab.check_layout("home-projects")

    tab.follow("Sprout")
    expect(tab.page.get_by_role("tab", name="Plan", selected=True)).to_be_visible()
    link = tab.page.get_by_role("link", name="Logo")
    waiting = tab.page.get_by_role("region", name="Waiting for you")
    expect(waiting).to_contain_text("0 of 3 have answered")
    expect(link).to_have_count(1)
    tab.check_layout("home-waiting")
    assert list_serious_findings(tab.page) == []

    client.api.cast_vote(room, people[1], option="leaf")
    expect(waiting).to_have_count(0)
    expect(link).to_contain_text("1 of 3 has answered")

    client.api.close_room(room)
    expect(tab.page.get_by_role("region", name="What holds")).to_contain_text("Logo")
    expect(link).to_have_count(1)


def test_the_offer_to_teach_a_twin_loads_beside_the_project(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    [ana] = client.create_group("home-slow", {"ana": {}})
    tab.page.route("**/news", lambda _: None)  # Never answered, so the project keeps loading.
    with tab.page.expect_response("**/profile"):
        tab.open_as(ana, f"{server.url}/#/projects/home-slow")


def test_an_empty_project_has_one_box(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    [ana] = client.create_group("home-empty", {"ana": {}})
    tab.open_as(ana, f"{server.url}/#/projects/home-empty")
    expect(tab.page.get_by_role("textbox")).to_have_count(1)
    tab.expect_text("Your twin knows nothing yet")
    tab.check_layout("home-empty")

    tab.press("Shall we meet on Tuesday or Thursday?")
    expect(tab.page.get_by_role("textbox")).to_have_value("Shall we meet on Tuesday or Thursday?")
    tab.switch_to("Conversation")
    tab.press("Write a message")
    expect(tab.page.get_by_label("Your message")).to_be_focused()


def test_the_owner_edits_the_title_and_a_note_in_place(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    ana, ben = client.create_group("home-edit", {"ana": {}, "ben": {}})
    client.api.add_context("home-edit", text="We have ten hours.")
    tab.open_as(ana, f"{server.url}/#/projects/home-edit/settings")
    tab.press("Home-Edit")
    tab.type("Title", "Our site")
    expect(tab.page.locator(":modal")).to_have_count(0)
    tab.check_layout("home-editing")
    tab.press("Save")
    expect(tab.page.get_by_role("heading", level=1)).to_have_text("Our site")
    assert client.api.get_project("home-edit").members == [ana, ben]

    tab.press("We have ten hours.")
    tab.type("Note", "We have twelve hours.")
    tab.press("Save")
    expect(tab.page.get_by_role("button", name="We have twelve hours.")).to_be_visible()


def test_a_lone_organiser_has_one_link_to_send(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    [ana] = client.create_group("home-alone", {"ana": {}})
    link = client.api.create_link("home-alone")
    tab.open_as(ana, f"{server.url}/#/projects/home-alone")
    tab.type("What shall we decide?", "Lunch: pizza or sushi?")
    tab.press("Continue")
    tab.press("Get the link")
    expect(tab.page.get_by_label("Invitation link")).to_have_value(link.url)
    assert len(client.api.list_links("home-alone")) == 1

    tab.press("Invite guests to this question only")
    tab.expect_text("can answer as a guest")


def test_guests_are_invited_from_the_preview(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    ana, _ = client.create_group("home-guests", {"ana": {}, "ben": {}})
    tab.open_as(ana, f"{server.url}/#/projects/home-guests")
    tab.type("What shall we decide?", "Lunch: pizza or sushi?")
    tab.press("Continue")
    tab.page.get_by_label("Also invite guests").check()
    expect(tab.page.get_by_label("How many are you?")).to_be_empty()
    tab.type("How many are you?", "5")
    tab.check_layout("preview-guests")
    tab.press("Ask the group")

    token = tab.page.get_by_label("Invitation link").input_value().rpartition("/")[2]
    assert not client.api.preview_invitation(token=token).needs_approval
    tab.expect_text("← Home-Guests")
    assert client.room(tab.last_segment)["config"]["expected"] == 5
    tab.expect_text("posted nothing")
    tab.check_layout("room-guests")
