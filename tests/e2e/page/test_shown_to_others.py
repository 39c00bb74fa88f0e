"""A result, its print and a QR code show nothing private, in a real browser."""

import pytest
from playwright.sync_api import expect

from parley.testing.server import RunningServer
from parley.testing.waiting import wait_for
from tests.e2e.page.tab import Tab
from tests.e2e.server import ApiClient

ANA = "ana-shown"


@pytest.fixture(scope="module")
def room(client: ApiClient) -> str:
    """A decision that conflicts with an allergy that Ana has stated since."""
    notes = {"notes.md": "I love satay. I hate pizza."}
    people = client.create_group("shown", {"ana": notes, "ben": notes})
    room = client.decide("shown", "Dinner: peanut satay or pizza?", people, mode="poll")["room_id"]
    client.ask(ANA, "I am allergic to peanuts.")
    wait_for(lambda: client.api.get_news(ANA)["shown"].waiting, "the conflict waits for her")
    return room


@pytest.mark.core
def test_a_limit_and_a_twins_reasons_are_folded_and_never_printed(server: RunningServer, room: str, tab: Tab) -> None:
    limit = tab.page.get_by_text("allergic").filter(visible=True)
    rating = tab.record.get_by_role("listitem", name="pizza")
    tab.open_as(ANA, f"{server.url}/#/projects/shown")
    tab.expect_text("a question for you")
    expect(limit).to_have_count(0)

    tab.follow("Dinner")
    tab.unfold("Why?")
    tab.expect_text("Please check in private")
    tab.check_layout("shown-result")
    expect(limit).to_have_count(0)
    expect(rating).to_have_count(0)

    tab.unfold("Please check in private")
    tab.unfold("Your twin\u2019s view")
    expect(limit.first).to_be_visible()
    expect(rating).to_be_visible()

    tab.page.emulate_media(media="print")
    tab.check_layout("shown-print")
    expect(tab.decision).to_be_visible()
    expect(limit).to_have_count(0)
    expect(rating).to_have_count(0)


def test_an_offer_to_reconsider_follows_the_comment_that_caused_it(server: RunningServer, room: str, tab: Tab) -> None:
    tab.open_as("ben-shown", f"{server.url}/#/rooms/{room}")
    tab.type("Your comment", "I am allergic to peanuts.")
    tab.press("Post comment")
    tab.expect_text("Please check in private")
    tab.check_layout("shown-comment")
    tab.unfold("Please check in private")
    expect(tab.page.locator(".debate").get_by_role("button", name="Ask the group to reconsider")).to_be_visible()


@pytest.mark.usefixtures("room")
def test_a_qr_code_has_the_screen_to_itself(server: RunningServer, tab: Tab) -> None:
    tab.open_as(ANA, f"{server.url}/#/projects/shown")
    tab.press("Invite people")
    tab.press("Create and copy a link")
    expect(tab.page.get_by_label("Invitation link")).to_be_visible()
    expect(tab.page.get_by_alt_text("QR code")).to_have_count(0)

    tab.press("Show QR code")
    poster = tab.page.get_by_role("dialog").filter(has=tab.page.get_by_alt_text("QR code"))
    tab.check_layout("shown-code")
    assert poster.evaluate("(poster) => poster.offsetWidth >= document.documentElement.clientWidth")
    assert poster.evaluate("(poster) => poster.offsetHeight >= innerHeight")
