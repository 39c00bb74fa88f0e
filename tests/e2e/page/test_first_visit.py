"""The web page without sign-in."""

import re

from playwright.sync_api import expect

from tests.e2e.page.tab import Tab
from tests.e2e.server import ApiClient, RunningServer


def test_registration_gives_a_namesake_a_separate_twin(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    client.create_person("zoe-page", "Another Zoe")
    tab.page.goto(server.url)
    tab.type("What is your name?", "Zoë Page")
    tab.check_layout("welcome")
    tab.press("Get started")
    tab.follow("Chat")
    tab.send_message("I love rhubarb.")
    tab.page.reload()
    expect(tab.page.get_by_role("log")).to_contain_text("I love rhubarb.")
    [zoe] = [person for person in client.api.get_me().people if person.name == "Zoë Page"]
    assert (zoe.timezone, client.list_preferences(zoe.uid), client.list_preferences("zoe-page")) == (
        "Europe/Lisbon",
        ["like rhubarb"],
        [],
    )


def test_room_opens_by_url_and_decides_after_an_answer(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    people = client.create_group("watched", {"ida": {}, "jon": {}})
    room = client.open_room("watched", "Pizza or sushi?", people, mode="poll")["room_id"]
    tab.page.goto(f"{server.url}/#/rooms/{room}")
    tab.expect_text("opinion on this is known")
    tab.check_layout("undecided")
    tab.press("Ida")
    tab.page.get_by_role("radiogroup", name="Sushi").get_by_role("radio", name="Yes").check()
    tab.press("Reopen and send my answer")
    expect(tab.decision).to_contain_text("Sushi", ignore_case=True)


def test_a_newcomer_tries_the_sample_and_removes_it(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    tab.open_as(client.create_person("sam-page", "Sam"), f"{server.url}/#/projects")
    tab.press("Try a sample project")
    tab.expect_text("Try it out")
    tab.check_layout("sample")

    tab.press("Talk to Nadia")
    dialog = tab.page.get_by_role("dialog")
    tab.press("Send", dialog)
    expect(dialog.get_by_role("log")).to_contain_text(re.compile("Loves|Likes|Hates"))
    tab.check_layout("sample-chat")
    tab.press("Close")

    tab.press("Remove the sample")
    tab.expect_text("See how it works")
    assert client.api.list_projects("sam-page") == []
