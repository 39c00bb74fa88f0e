"""The editable preview of a question, in a real browser whose zone is Lisbon's."""

import re
from datetime import datetime

from playwright.sync_api import Route, expect

from parley.testing import Move, Scenario, ScriptedEndpoint
from parley.testing.server import RunningServer
from tests.e2e.page.tab import PHONE, Tab
from tests.e2e.server import ApiClient

MAX_PREVIEW_HEIGHT = 900  # pixels


def test_a_preview_is_a_short_summary_with_each_date_once(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    people = client.create_group("page-summary", {"tove": {}, "udo": {}})
    tab.page.set_viewport_size(PHONE)
    tab.open_as(people[0], f"{server.url}/#/ask/page-summary")
    tab.type("What shall we decide?", "Picnic on 20 June, 21 June or 27 June? Food: pizza, sushi, curry or salad?")
    tab.press("Continue")
    days = tab.page.get_by_role("group", name="day").get_by_role("listitem")
    expect(days).to_have_text(["Sat 20 Jun", "Sun 21 Jun", "Sat 27 Jun"])
    expect(tab.page.get_by_role("textbox")).to_have_count(0)
    assert tab.page.evaluate("document.documentElement.scrollHeight") <= MAX_PREVIEW_HEIGHT
    tab.check_layout("summary")

    tab.press("Just vote instead")
    tab.press("Ask the group")
    expect(tab.page.get_by_role("radiogroup", name="20 June").get_by_text("Jun")).to_have_text(["Sat 20 Jun"])


def test_a_dropped_day_is_shown_and_picked_across_a_clock_change(
    keyless_server: RunningServer, keyless_client: ApiClient, tab: Tab
) -> None:
    people = [keyless_client.create_person(uid, timezone="America/New_York") for uid in ("nell-form", "otis-form")]
    project = keyless_client.create_project("page-form", *people)
    page = tab.page
    tab.open_as(people[0], f"{keyless_server.url}/#/projects/{project}")
    tab.type("What shall we decide?", "What would make a good day for a barbecue, and what should be on the menu?")
    held = list[Route]()
    page.route("**/rooms/preview", lambda route: held.append(route), times=1)
    with page.expect_request("**/rooms/preview"):
        page.get_by_role("button", name="Continue").click()
    expect(page.get_by_text("Reading your question…")).to_be_visible()
    held[0].continue_()
    expect(page.get_by_role("group", name="Not understood")).to_contain_text("a good day")
    tab.press("Edit")
    tab.type("Title", "Autumn barbecue")
    page.get_by_role("textbox", name="Option", exact=True).press_sequentially("Corn\nRibs")
    tab.press("Also decide a date")
    for _ in range(4):
        tab.press("Next month")
    tab.press("Saturday 31 October 2026")
    page.keyboard.press("ArrowRight")
    page.keyboard.press("Space")
    tab.item("Saturday 31 October 2026").get_by_label("From").fill("22:00")
    tab.item("Saturday 31 October 2026").get_by_label("Until").fill("03:00")
    tab.press("Add a time on this day", tab.item("Sunday 1 November 2026"))
    tab.type("From", "12:30")
    tab.type("Deadline", "2026-06-10T18:00")
    page.get_by_label("Secret votes").check()
    expect(page.get_by_label("Food or drink")).to_be_checked()
    page.get_by_label("A place or an activity").check()
    tab.check_layout("preview")
    assert keyless_client.api.list_rooms(project=project) == []

    tab.press("Ask the group")
    tab.expect_text("Waiting for 2 people")
    room = keyless_client.room(tab.last_segment)
    expect(page.get_by_role("heading", level=1)).to_have_text("Autumn barbecue")
    expect(page.get_by_text(room["question"])).to_have_count(1)
    assert [listed.title for listed in keyless_client.api.list_rooms(project=project)] == ["Autumn barbecue"]
    menu, days = (listed["options"] for listed in room["understanding"]["lists"])
    assert room["understanding"]["topics"] == ["food", "place"]
    assert [dish["text"] for dish in menu] == ["Corn", "Ribs"]
    meetings = [meeting for day in days for meeting in day["facts"]["meetings"]]
    assert [(meeting["start"], meeting["end"]) for meeting in meetings] == [
        ("2026-10-31T22:00:00-04:00", "2026-11-01T03:00:00-05:00"),
        ("2026-11-01T00:00:00-04:00", "2026-11-02T00:00:00-05:00"),
        ("2026-11-01T12:30:00-05:00", "2026-11-01T14:30:00-05:00"),
    ]
    assert datetime.fromisoformat(room["progress"]["closes_at"]) == datetime.fromisoformat("2026-06-10T22:00Z")
    assert (room["status"], room["config"]["is_secret"], room["understanding"]["unused"]) == ("open", True, [])
    expect(page.get_by_role("radiogroup", name="12:30")).to_contain_text("1 Nov, 12:30")
    tab.check_layout("secret-ballot")


def test_a_renamed_option_of_a_draft_keeps_its_details_only_if_they_are_still_true(
    keyless_server: RunningServer, keyless_client: ApiClient, tab: Tab
) -> None:
    people = keyless_client.create_group("page-draft", {"pam-draft": {}, "quin-draft": {}})
    lists = [{"name": "dish", "options": ["Soup\nno peanuts", "Salad\nno peanuts", "Piza\nwith cheese", "Stew"]}]
    terms = {"lists": lists, "confirm": True, "expected": 2}
    room = keyless_client.open_room("page-draft", "Lunch on Friday at 1pm?", people, **terms)["room_id"]
    tab.open_as(people[0], f"{keyless_server.url}/#/rooms/{room}")
    tab.item("Salad").get_by_role("textbox").fill("Satay")
    tab.item("Piza").get_by_role("textbox").fill("Pizza")
    tab.item("Piza").get_by_label("Still true").check()
    tab.press("Remove", tab.item("Stew"))
    tab.page.get_by_label("Day", exact=True).fill("2026-06-06")
    tab.check_layout("draft")
    tab.press("Ask the group")
    expect(tab.page.get_by_role("radiogroup")).to_have_count(3)
    expect(tab.page.get_by_text("6 Jun, 13:00")).to_have_count(1)
    [dishes] = keyless_client.room(room)["understanding"]["lists"]
    assert [option["text"] for option in dishes["options"]] == ["Soup\nno peanuts", "Satay", "Pizza\nwith cheese"]
    tab.check_layout("occasion")


def test_the_editor_asks_for_several_and_for_yes_or_no(
    keyless_server: RunningServer, keyless_client: ApiClient, tab: Tab
) -> None:
    people = keyless_client.create_group("page-shapes", {"rita-shapes": {}, "sam-shapes": {}})
    tab.open_as(people[0], f"{keyless_server.url}/#/projects/page-shapes")
    tab.type("What shall we decide?", "Games: chess, darts or cards?")
    tab.press("Continue")
    tab.press("Edit")
    tab.page.get_by_label("The answer is").select_option(label="Several")
    for motion in ("Invite the neighbours", "Play for money"):
        tab.press("Also decide something else")
        tab.type("To decide", motion)
        tab.page.get_by_label("The answer is").last.select_option(label="Yes or no")
    tab.check_layout("shapes")
    tab.press("Ask the group")

    for option, answer in (("chess", "Yes"), ("darts", "No"), ("cards", "If need be"), ("the neighbours", "Yes")):
        tab.mark(option, answer)
    expect(tab.page.get_by_role("radiogroup")).to_have_count(5)
    tab.mark("Play for money", "No")
    tab.check_layout("shapes-ballot")
    tab.press("Send my answer")
    expect(tab.page.get_by_role("row", name="the neighbours")).to_contain_text("1 yes")
    keyless_client.api.accept_ballot(tab.last_segment, people[1], delegate=True)
    for chosen in ("chess", "cards", "the neighbours"):
        expect(tab.page.get_by_role("row", name=chosen)).to_contain_text("Chosen")
    expect(tab.decision).to_contain_text("Invite the neighbours (yes) · Play for money (no)")
    tab.check_layout("shapes-result")


def test_a_debate_needs_no_list(server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, tab: Tab) -> None:
    llm.play(Scenario(answers={"QuestionOutput": {"lists": []}}, moves=[Move("We write to the landlord")]))
    people = client.create_group("page-no-list", {"tam-list": {}, "uwe-list": {}})
    tab.open_as(people[0], f"{server.url}/#/ask/page-no-list")
    tab.type("What shall we decide?", "What do we do about the noise?")
    tab.press("Continue")
    tab.expect_text("Is this what you meant?")
    tab.check_layout("no-list-preview")
    tab.press("Edit")
    expect(tab.page.get_by_label("To decide")).to_have_count(0)
    tab.check_layout("no-list-editor")
    tab.press("Ask the group")
    expect(tab.record).to_contain_text("We write to the landlord")


def test_tasks_get_a_period_and_rules(keyless_server: RunningServer, keyless_client: ApiClient, tab: Tab) -> None:
    notes = {"notes.md": "I can work at most 10 hours a week."}
    people = keyless_client.create_group("page-tasks", {"rae": notes, "sol": notes})
    tab.open_as(people[0], f"{keyless_server.url}/#/projects/page-tasks")
    tab.type("What shall we decide?", "Split: sand the boat (12 h), then paint it (14 h)")
    tab.press("Continue")
    tab.expect_text("over which period?")
    tab.press("Edit")
    tab.type("Work starts", "2026-07-06")
    tab.type("Work ends", "2026-07-31")
    tab.page.get_by_role("group", name="paint it").get_by_label("Not the same person as").fill("sand the boat")
    tab.check_layout("task-form")
    tab.press("Ask the group")
    expect(tab.record.get_by_role("list", name="For you")).to_contain_text(re.compile(r"due \w+ \d+ Jul"))

    expect(tab.page.get_by_role("radiogroup", name="paint it").locator("small").first).to_have_text("14 h")
    [tasks] = keyless_client.room(tab.last_segment)["understanding"]["lists"]
    assert tasks["options"][1]["facts"]["tasks"][0]["not_same_person"] == ["sand the boat"]
    tab.check_layout("task-room")
