"""A ranking and a head count, from the question to the picture, in a real browser."""

from playwright.sync_api import expect

from tests.e2e.page.tab import Tab
from tests.e2e.server import ApiClient, RunningServer


def ask(question: str, project: str, server: RunningServer, client: ApiClient, tab: Tab) -> str:
    """Preview a question to a new pair of people, and return the one who is not at the page."""
    asker, other = client.create_group(project, {f"ana-{project}": {}, f"ben-{project}": {}})
    tab.open_as(asker, f"{server.url}/#/projects/{project}")
    tab.type("What shall we decide?", question)
    tab.press("Continue")
    return other


def test_items_are_ordered_by_keyboard(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    ben, page = ask("Rank: search, chat, photos, fax", "order", server, client, tab), tab.page
    tab.item("fax").get_by_role("textbox").fill("billing")
    tab.press("Ask the group")
    tab.expect_text("Waiting for 2 people")
    page.get_by_role("button", name="Search").press("Enter")
    page.keyboard.press("Enter")
    page.keyboard.press("Enter")
    page.get_by_label("Place of photos").press("ArrowUp")
    expect(page.get_by_label("Place of photos")).to_be_focused()
    tab.check_layout("order-ballot")
    tab.press("Send my answer")
    tab.expect_text("So far, “search” comes first")
    client.api.cast_vote(tab.last_segment, ben, orders={"ranking": ["search", "chat", "photos", "billing"]})
    items = page.get_by_role("list", name="Result").get_by_role("listitem")
    expect(items).to_contain_text(["1Search", "2ChatYour place: 3tied", "2PhotosYour place: 2tied", "4Billing"])
    assert client.room(tab.last_segment)["verdict"]["provisional"] is False
    tab.check_layout("order")


def test_an_event_goes_ahead_with_those_who_come(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    ben = ask("Who is coming to the launch on Friday 6 pm? Minimum: 2", "party", server, client, tab)
    tab.type("Minimum (optional)", "1")
    tab.page.get_by_label("Day", exact=True).fill("2026-06-06")
    tab.check_layout("event-editor")
    tab.press("Ask the group")
    expect(tab.page.get_by_role("radiogroup")).to_contain_text("6 Jun")
    tab.mark("launch", "Maybe")
    tab.check_layout("reply")
    tab.press("Send my answer")
    expect(tab.page.get_by_role("list", name="Maybe")).to_contain_text("Ana")
    client.api.cast_vote(tab.last_segment, ben, option="yes")
    tab.expect_text("Going ahead, with those who said yes")
    expect(tab.page.get_by_role("list", name="Coming")).to_contain_text("Ben")
    assert client.room(tab.last_segment)["verdict"]["provisional"] is False
    tab.check_layout("head-count")
