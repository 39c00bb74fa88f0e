"""A project's conversation, in a real browser."""

from playwright.sync_api import expect

from tests.e2e.page.tab import Tab
from tests.e2e.server import ApiClient, RunningServer


def test_a_member_talks_and_raises_a_question(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    kai, lu = client.create_group("page-garden", {"kai": {}, "lu": {}})
    tab.open_as(lu, f"{server.url}/#/projects/page-garden")
    expect(tab.page.get_by_label("Your message")).to_be_visible()
    client.api.post_message("page-garden", person=kai, text="What do we plant: roses or tulips?")
    asked = tab.page.get_by_role("article", name="Kai")
    tab.press("Reply", asked)
    tab.type("Your message", "Roses need <b>so much</b> water.")
    tab.press("Post message")
    reply = tab.page.get_by_role("article", name="Lu")
    expect(reply).to_contain_text("Replying to Kai")
    tab.check_layout("messages")
    tab.press("Withdraw", reply)
    tab.press("Withdraw message")
    expect(reply).not_to_contain_text("water")
    tab.press("Put to a vote", asked)
    tab.press("Ask all members")
    tab.page.get_by_role("link", name="message of").click()
    expect(asked.get_by_role("link", name="Open the room")).to_be_visible()
