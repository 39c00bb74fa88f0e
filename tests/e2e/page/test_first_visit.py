"""The web page without sign-in."""

import os
import re
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Route, expect

from parley.testing import Call, Move, Scenario, ScriptedEndpoint
from parley.testing.scripted.scenario import Json
from parley.testing.server import RunningServer
from parley.testing.waiting import wait_for
from tests.e2e.page.tab import PHONE, Tab
from tests.e2e.server import ApiClient
from tests.e2e.stores import find_tables_holding

POSITIONS = {
    "Nadia": "The shop first. People keep asking to buy our prints.",
    "Felix": "The blog. That is how new clients find us.",
    "Wren": "The portfolio. Clients ask to see work.",
}
PROPOSAL = "The portfolio first, with a news page and prints to order"


@pytest.mark.core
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
    expect(dialog.get_by_role("log")).to_contain_text(re.compile("shop|blog|portfolio"))
    tab.check_layout("sample-chat")
    tab.press("Close")

    tab.press("Remove the sample")
    tab.expect_text("See how it works")
    assert client.api.list_projects("sam-page") == []


@pytest.mark.core
def test_the_twins_of_the_sample_debate(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, browser: Browser, tab: Tab
) -> None:
    """`make pictures` takes the first screen's picture here. All that the LLM says is a script that a model wrote."""

    def write_position(call: Call) -> Json | None:
        words = POSITIONS.get(call.data["person"])
        return {"sentences": [words], "used": [1]} if words else None

    llm.play(Scenario(moves=[Move(PROPOSAL)], answers={"Position": write_position}))
    tab.open_as(client.create_person("sam-debate", "Sam"), f"{server.url}/#/projects")
    tab.press("Try a sample project")
    tab.expect_text("Then let them debate")
    tab.press("Ask this question")
    tab.press("Ask the group")
    expect(tab.record.get_by_role("button", name="Agree")).to_be_visible()
    conversation = tab.page.get_by_role("log", name="Conversation")
    for words in (*POSITIONS.values(), PROPOSAL):
        expect(conversation).to_contain_text(words)

    if folder := os.environ.get("PARLEY_TEST_PICTURES"):
        for scheme in ("light", "dark"):
            with browser.new_context(color_scheme=scheme, device_scale_factor=2) as context:
                phone = Tab(context.new_page(), None)
                phone.page.set_viewport_size(PHONE)
                phone.open_as("sam-debate", tab.page.url)
                phone.expect_text(POSITIONS["Wren"])
                pictured = phone.page.get_by_role("log", name="Conversation")
                pictured.screenshot(path=Path(folder) / f"debate-{scheme}.png", animations="disabled")


def test_without_a_key_the_page_shows_what_is_missing(keyless_server: RunningServer, tab: Tab) -> None:
    picture = tab.page.get_by_alt_text("The mediator proposes")
    tab.page.goto(keyless_server.url)
    tab.expect_text("With a key")
    tab.expect_text("an AI wrote the words")
    assert picture.evaluate("(image) => image.decode().then(() => image.naturalWidth)") > 0
    tab.check_layout("welcome-keyless")

    tab.type("What is your name?", "Kit")
    tab.press("Get started")
    tab.follow("Our projects")  # The first screen offers the sample only while the server has no project.
    tab.press("Try a sample project")
    tab.expect_text("Then let them vote")
    tab.press("Ask this question")
    tab.expect_text("Is this what you meant?")
    tab.page.get_by_text("Twins cannot debate here").click()
    expect(picture).to_be_visible()
    tab.check_layout("preview-keyless")


def test_the_description_suggests_questions_once_and_delays_nothing(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, tab: Tab
) -> None:
    llm.play(Scenario(answers={"SuggestedQuestions": lambda call: {"questions": [f"{call.data['project']} Where?"]}}))
    members = [client.create_person(uid) for uid in ("bee-owner", "bee-member")]
    client.api.put_project("bees", title="Bees", description="We keep bees.", members=members)
    held: list[Route] = []
    tab.page.route("**/suggestions", lambda route: held.append(route), times=1)
    tab.open_as(members[1], f"{server.url}/#/projects/bees")
    tab.press("Shall we meet on Tuesday or Thursday?")
    wait_for(lambda: tab.page.title() and held, "the page asks for suggestions")  # Only a call lets Playwright see it.
    held[0].continue_()
    tab.press("We keep bees. Where?")
    expect(tab.page.get_by_label("What shall we decide?")).to_have_value("We keep bees. Where?")
    tab.check_layout("suggestions")

    tab.continue_as(members[0], "projects/bees")
    tab.expect_text("We keep bees. Where?")
    client.api.put_project("bees", title="Bees", description="We sell honey.", members=members)
    tab.expect_text("We sell honey. Where?")
    assert [call.schema for call in llm.calls].count("SuggestedQuestions") == 2

    client.api.put_project("bees", title="Bees", description="", members=members)
    assert find_tables_holding(server, "honey. Where?") == []


def test_a_split_of_tasks_does_not_ask_about_allergies(
    keyless_server: RunningServer, keyless_client: ApiClient, tab: Tab
) -> None:
    people = keyless_client.create_group("splitting", {"ida": {}, "jon": {}})
    tab.open_as(people[0], f"{keyless_server.url}/#/projects/splitting")
    tab.press("Who does what: research (4 h), first draft (6 h)?")
    tab.press("Continue")
    tab.press("Ask the group")
    for task in ("Research", "First draft"):
        tab.mark(task, "Yes")
    tab.press("Send my answer")
    tab.expect_text("check your times and budget")


@pytest.mark.core
def test_the_interview_ends_with_how_far_the_twin_may_go(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, tab: Tab
) -> None:
    llm.play(Scenario(replies={"Interview me": "What do you want from the garden? [chat]"}))
    uid = client.create_person("interviewee")
    client.api.put_project("interview-garden", title="The garden", members=[uid])
    tab.open_as(uid, f"{server.url}/#/chat")
    tab.press("Interview me")
    tab.send_message("I love roses.")
    tab.page.reload()
    expect(tab.page.get_by_role("button", name="Finish the interview")).to_be_visible()
    expect(tab.page.get_by_role("button", name="Interview me", exact=True)).to_be_hidden()
    tab.press("Finish the interview")
    expect(tab.page.get_by_role("group", name="How far may your twin go?").get_by_role("button")).to_have_count(3)
    expect(tab.page.get_by_role("textbox", name="Message")).to_be_hidden()  # It would cover the choice.
    tab.check_layout("interview-end")
    tab.press("Speak, and settle small things")
    tab.expect_text("becomes your plan")
    assert client.api.get_disclosure(uid, "interview-garden").mode == "settle_for_me"

    client.api.change_disclosure(uid, client.create_project("interview-shed", uid), mode="only_vote")
    tab.page.go_back()
    tab.press("Finish the interview")
    tab.expect_text("Your twin is ready")
    tab.check_layout("interview-ready")
