"""The editable preview of a question, in a real browser whose zone is Lisbon's."""

from datetime import datetime

from playwright.sync_api import Route, expect

from tests.e2e.page.tab import PHONE, Tab
from tests.e2e.server import ApiClient, RunningServer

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
    menu, days = (issue["candidates"] for issue in room["understanding"]["issues"])
    assert room["understanding"]["topics"] == ["food", "place"]
    assert [dish["label"] for dish in menu] == ["Corn", "Ribs"]
    assert [(day["start"], day["end"]) for day in days] == [
        ("2026-10-31T22:00:00-04:00", "2026-11-01T03:00:00-05:00"),
        ("2026-11-01T00:00:00-04:00", "2026-11-02T00:00:00-05:00"),
        ("2026-11-01T12:30:00-05:00", "2026-11-01T14:30:00-05:00"),
    ]
    assert datetime.fromisoformat(room["progress"]["closes_at"]) == datetime.fromisoformat("2026-06-10T22:00Z")
    assert (room["status"], room["config"]["is_secret"], room["understanding"]["unused"]) == ("open", True, [])
    expect(page.get_by_role("radiogroup", name="12:30")).to_contain_text("1 Nov, 12:30")
    tab.check_layout("secret-ballot")


def test_a_draft_keeps_typed_details_but_no_assurance_for_a_renamed_option(
    server: RunningServer, client: ApiClient, tab: Tab
) -> None:
    people = client.create_group("page-draft", {"pam-draft": {}, "quin-draft": {}})
    options = [
        {"label": "Soup", "attributes": {"free_from": ["peanut"]}},
        {"label": "Salad", "attributes": {"free_from": ["peanut"]}},
        {"label": "Piza", "attributes": {"contains": ["milk"]}},
        {"label": "Stew"},
    ]
    issues = [{"name": "dish", "options": options}]
    room = client.open_room(
        "page-draft", "Lunch on Friday at 1pm?", people, issues=issues, confirm=True, expected=2, mode="poll"
    )["room_id"]
    tab.open_as(people[0], f"{server.url}/#/rooms/{room}")
    tab.item("Salad").get_by_role("textbox").fill("Satay")
    tab.item("Piza").get_by_role("textbox").fill("Pizza")
    tab.press("Remove", tab.item("Stew"))
    tab.page.get_by_label("Day", exact=True).fill("2026-06-06")
    tab.check_layout("draft")
    tab.press("Open the room")
    expect(tab.page.get_by_role("radiogroup")).to_contain_text(["6 Jun, 13:00"] * 3)
    found = {candidate["label"]: candidate["attributes"] for candidate in client.room(room)["issues"][0]["candidates"]}
    assert {label: (attributes["free_from"], attributes["contains"]) for label, attributes in found.items()} == {
        "Soup": (["peanut"], []),
        "Satay": ([], []),
        "Pizza": ([], ["milk"]),
    }


def test_the_assumption_is_reversed_in_the_preview_and_after_the_result(
    keyless_server: RunningServer, keyless_client: ApiClient, tab: Tab
) -> None:
    notes = {"notes.md": "I love pizza. I dislike sushi."}
    people = keyless_client.create_group("page-drop", {"rita-drop": notes, "sam-drop": notes})
    tab.open_as(people[0], f"{keyless_server.url}/#/projects/page-drop")
    tab.type("What shall we decide?", "Which should we drop from the menu: pizza or sushi?")
    tab.press("Continue")
    tab.expect_text("Assumed: the best-liked option wins.")
    tab.press("Edit")
    tab.page.get_by_label("Drop the least-liked option instead").check()
    tab.check_layout("drop-preview")
    tab.press("Ask the group")
    tab.press("Looks right")
    keyless_client.api.accept_ballot(tab.last_segment, people[1], delegate=True)
    expect(tab.decision).to_contain_text('dropping "sushi"')
    tab.check_layout("drop-result")
    tab.unfold("More")
    tab.unfold("Your answer")
    expect(tab.page.get_by_role("radiogroup", name="sushi").get_by_label("Yes")).to_be_checked()
    tab.unfold("Why?")
    tab.press("Reverse the assumption and reopen")
    tab.expect_text("Pizza leads.")
    tab.expect_text("Assumed: the best-liked option wins.")
    tab.check_layout("drop-reversed")


def test_tasks_get_a_period_and_rules_and_then_a_timeline(
    keyless_server: RunningServer, keyless_client: ApiClient, tab: Tab
) -> None:
    notes = {"notes.md": "I can work at most 10 hours a week."}
    people = keyless_client.create_group("page-timeline", {"rae": notes, "sol": notes})
    tab.open_as(people[0], f"{keyless_server.url}/#/projects/page-timeline")
    tab.type("What shall we decide?", "Split: sand the boat (12 h), then paint it (14 h)")
    tab.press("Continue")
    tab.expect_text("over which period?")
    tab.press("Edit")
    tab.type("Work starts", "2026-07-06")
    tab.type("Work ends", "2026-07-31")
    tab.page.get_by_role("group", name="paint it").get_by_label("Not the same person as").fill("sand the boat")
    tab.check_layout("task-form")
    tab.press("Ask the group")
    expect(tab.record.get_by_role("list", name="For you")).to_contain_text("Jul 2026")

    rows = tab.page.get_by_role("list", name="Timeline").get_by_role("listitem")
    expect(rows).to_contain_text(["6 Jul to 13 Jul", "14 Jul to 22 Jul · 14 h · after sand the boat"])
    assert keyless_client.room(tab.last_segment)["understanding"]["issues"][1]["not_same_person"] == ["sand the boat"]
    tab.check_layout("task-timeline")
