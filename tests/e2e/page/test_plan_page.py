"""A project's plan, in a real browser. The LLM's words are scripted."""

from datetime import date

import psycopg
import pytest
from playwright.sync_api import expect

from memory.jobs import QUEUE
from parley.settings import Settings
from parley.testing import Call, Move, Scenario, ScriptedEndpoint
from parley.testing.server import RunningServer
from parley.testing.waiting import wait_for
from serving.runtime.embedded_servers import postgres_source
from serving.workers.periodic import WATCH_TASK
from tests.axe import NEEDS_AXE, list_serious_findings
from tests.e2e.page.effort import Newcomer
from tests.e2e.page.tab import PHONE, Tab
from tests.e2e.server import ApiClient

PRICE = "A plot costs 5 euros a year."
FREE = "Societies pay nothing."
HOSTING = "Ana sets up the hosting by 19 June."
WHOLE_LINES = "these whole lines"
SERVERS_DAY = "2026-06-01T12:00:00Z"
POINTS = (PRICE, FREE, HOSTING, "Ben draws the logo by 2 June.")
TASKS = [
    {"label": "Hosting", "owner": "Ana", "hours": 4, "last_day": "2026-06-19", "line": HOSTING},
    {"label": "Logo", "owner": "Ben", "last_day": "2026-06-02", "line": POINTS[3]},
]


def decide_launch(client: ApiClient, llm: ScriptedEndpoint, project: str, *more: str) -> list[str]:
    """Create a project with one decision, which has `POINTS` and `more`, and return its members."""
    decision = "\n".join(f"- {point}" for point in (*POINTS, *more))
    llm.play(Scenario(moves=[Move("We launch small", decision, facts={"tasks": TASKS})]))
    people = client.create_group(
        project, {"ana": {}, "ben": {}, "cleo": {}}, "Europe/Oslo"
    )  # Reminders wait for the day.
    room = client.decide(project, "How do we launch?", people, mode="debate", title="Launch", wait_for_people=True)
    for person in people:
        client.api.agree(room["room_id"], person, proposal=room["debate"]["proposal"]["id"])
    wait_for(lambda: client.api.get_plan(project).decisions, "the room closes")
    return people


@NEEDS_AXE
@pytest.mark.core
def test_tasks_are_marked_on_the_plan(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, tab: Tab
) -> None:
    ana, ben, _ = decide_launch(client, llm, "page-todo")
    logo, _ = client.api.get_plan("page-todo").tasks
    own = tab.page.get_by_role("region", name="Your tasks")

    def count_reminders() -> int:
        return sum(
            each.kind == "task_due" and not each.read for each in client.api.list_notifications(ben).notifications
        )

    wait_for(count_reminders, "Ben is reminded")
    tab.open_as(ben, f"{server.url}/#/inbox")
    expect(tab.item("Due soon: Logo").get_by_role("button", name="Done")).to_be_visible()
    tab.check_layout("reminder")
    tab.follow("Due soon")
    expect(own).to_contain_text("Logo")
    wait_for(lambda: not count_reminders(), "the reminder is read")

    tab.continue_as(ana, "projects/page-todo")
    expect(own.locator("summary")).to_have_text("Hosting4 h")
    expect(tab.page.get_by_role("region", name="What holds").locator("summary")).to_have_text([PRICE, FREE])
    tab.check_layout("plan")
    assert list_serious_findings(tab.page) == []

    tab.press("due Fri 19 Jun 2026")
    assert list_serious_findings(tab.page) == []
    tab.press("Close")

    own.get_by_label("Done: Hosting").check()
    expect(own.locator("s")).to_have_text("Hosting")
    assert [task.label for task in client.api.get_plan("page-todo").tasks if task.is_done] == ["Hosting"]
    own.get_by_label("Done: Hosting").uncheck()
    expect(own.locator("s")).to_have_count(0)

    client.api.mark_task("page-todo", logo.id, is_done=True)
    expect(tab.item("Logo")).to_have_count(0)
    tab.unfold("History")
    expect(tab.page.get_by_role("region", name="Done").get_by_label("Done: Logo")).to_be_checked()
    markdown = tab.download("Download").read_text()
    assert "Hosting: Ana" in markdown
    tab.page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    tab.press("Copy as Markdown")
    tab.expect_text("Copied.")
    assert tab.page.evaluate("navigator.clipboard.readText()") == markdown

    tab.type("See the plan as it was on", "2026-05-31")
    tab.expect_text("No decision held")
    tab.press("Back to today")
    expect(own).to_be_visible()


def test_a_task_is_finished_or_taken_from_its_notice(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, tab: Tab
) -> None:
    ana, ben, _ = decide_launch(client, llm, "page-notice")
    _, hosting = client.api.get_plan("page-notice").tasks
    client.api.mark_task("page-notice", hosting.id, is_mine=False, person=ana)
    wait_for(
        lambda: (
            {"task_due", "task_free"} <= {notice.kind for notice in client.api.list_notifications(ben).notifications}
        ),
        "Ben hears of both tasks",
    )

    tab.open_as(ben, f"{server.url}/#/inbox")
    tab.press("Done")
    tab.expect_text("It is marked as done.")
    tab.check_layout("task-notices")
    tab.press("Take it")
    tab.expect_text("It is your task now.")
    tasks = client.api.get_plan("page-notice").tasks
    assert {task.label: (task.owner, task.is_done) for task in tasks} == {"Logo": (ben, True), "Hosting": (ben, False)}


def decide_without_cleo(client: ApiClient, llm: ScriptedEndpoint, project: str) -> tuple[list[str], str]:
    """Create a project whose decision Cleo has missed, and return its members and that room."""
    points = ("We rehearse on Mondays at 19:00.", "Ben takes the bins out every Friday.", "Cleo books the hall.")
    rehearsal = {"label": "Rehearsal", "start": "2026-06-08T19:00", "end": "2026-06-08T21:00", "line": points[0]}
    facts = {
        "meetings": [rehearsal | {"repeats": "FREQ=WEEKLY"}],
        "tasks": [
            {"label": "Bins", "owner": "Ben", "last_day": "2026-06-05", "repeats": "FREQ=WEEKLY", "line": points[1]},
            {"label": "Book the hall", "owner": "Cleo", "last_day": "2026-06-12", "line": points[2]},
        ],
    }
    llm.play(Scenario(moves=[Move("We rehearse weekly", "\n".join(f"- {point}" for point in points), facts=facts)]))
    people = client.create_group(project, {"ana": {}, "ben": {}, "cleo": {}}, "Europe/Oslo")
    client.api.put_person(people[2], name="Cleo", timezone="America/New_York")
    room = client.decide(project, "When do we meet?", people, mode="debate", title="Rehearsals", wait_for_people=True)
    for person in people[:2]:
        client.api.agree(room["room_id"], person, proposal=room["debate"]["proposal"]["id"])
    client.api.close_room(room["room_id"], proposal=room["debate"]["proposal"]["id"])
    wait_for(lambda: client.api.get_plan(project).decisions, "the room closes")
    client.wait_for_jobs()
    return people, room["room_id"]


def test_a_task_is_moved_with_two_taps_and_no_llm(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, tab: Tab
) -> None:
    ana, _, _ = decide_launch(client, llm, "page-move")
    client.wait_for_jobs()
    llm.reset()
    tab.fix_time(SERVERS_DAY)
    tab.open_as(ana, f"{server.url}/#/projects/page-move")

    member = Newcomer("Ana", tab)
    member.tap("due Fri 19 Jun")
    tab.check_layout("plan-move")
    member.tap("Tuesday 30 June 2026")
    expect(tab.item("Hosting")).to_contain_text("due Tue 30 Jun")
    client.wait_for_jobs()
    assert (len(member.taps), llm.calls) == (2, [])
    assert client.api.get_plan("page-move").tasks[-1].due == date(2026, 6, 30)


def test_members_change_tasks_and_the_owner_calls_off_a_date(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, tab: Tab
) -> None:
    (_, ben, cleo), room = decide_without_cleo(client, llm, "page-year")
    hall = tab.item("Book the hall")
    tab.fix_time(SERVERS_DAY)
    tab.open_as(cleo, f"{server.url}/#/projects/page-year")
    expect(hall).to_contain_text("Offered to you")
    tab.expect_text("Your time: next on Monday 8 June 2026 13:00-15:00")
    tab.check_layout("plan-offered")
    tab.tap("Accept")
    expect(hall.get_by_role("button", name="due Fri 12 Jun")).to_be_visible()
    hall.locator("summary").click()
    tab.press("Hand back")
    tab.press("Hand back the task")
    expect(tab.page.get_by_role("region", name="Tasks that need somebody")).to_contain_text("Book the hall")

    tab.continue_as(ben, "projects/page-year")
    tab.page.get_by_label("Done: Bins").check()
    expect(tab.item("Bins")).to_contain_text("done for now, next Fri 12 Jun")
    hall.locator("summary").click()
    tab.check_layout("plan-free")
    tab.press("Take it")
    tab.press("Add a task for yourself")
    tab.type("What will you do?", "Print the posters")
    tab.check_layout("plan-add")
    tab.press("Add it")
    own = tab.page.get_by_role("region", name="Your tasks")
    expect(own.locator("summary > span > span")).to_have_text(["Bins", "Book the hall", "Print the posters"])
    expect(hall.get_by_text("Reword")).to_have_count(0)
    tab.item("Print the posters").locator("summary").click()
    tab.check_layout("plan-added")
    tab.press("Reword")
    tab.type("What will you do?", "Print the flyers")
    tab.press("Save")
    tab.item("Print the flyers").locator("summary").click()
    tab.press("Delete")
    tab.press("Delete the task")
    expect(own.locator("summary > span > span")).to_have_text(["Bins", "Book the hall"])
    tab.page.get_by_label("Done: Bins").uncheck()
    expect(tab.item("Bins")).to_contain_text("due Fri 5 Jun")

    client.api.delete_room(room)
    holding = tab.page.get_by_role("region", name="What holds")
    expect(holding.get_by_role("heading", level=3)).to_have_text(["Rehearsals"])
    expect(tab.page.locator(f".plan a[href='#/rooms/{room}']")).to_have_count(0)
    holding.get_by_text("We rehearse on Mondays").click()
    tab.press("Call off")
    tab.check_layout("plan-call-off")
    tab.press("Call it off")
    expect(holding).to_contain_text("Monday 8 June 2026 is called off")
    tab.press("Call off")
    tab.page.get_by_label("Which dates?").select_option("All dates")
    tab.press("Call it off")
    expect(holding).to_have_count(0)
    tab.unfold("History")
    expect(tab.page.get_by_role("region", name="Ended or over")).to_contain_text("called off on")
    tab.check_layout("plan-called-off")


def test_whoever_missed_a_decision_challenges_it(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, tab: Tab
) -> None:
    (ana, _, cleo), room = decide_without_cleo(client, llm, "page-challenge")
    challenge = tab.page.get_by_role("button", name="Challenge it")
    tab.open_as(ana, f"{server.url}/#/projects/page-challenge")
    tab.expect_text("We rehearse on Mondays")
    expect(challenge).to_have_count(0)
    tab.continue_as(cleo, "projects/page-challenge")
    expect(challenge).to_be_visible()

    tab.continue_as(cleo, f"rooms/{room}")
    expect(challenge).to_be_visible()
    tab.check_layout("room-missed")
    tab.press("Challenge it")
    tab.type("What should change?", "I work on zqx evenings.")
    tab.check_layout("plan-challenge")
    tab.press("Send my challenge")
    tab.expect_text("You have objected.")
    opened = tab.last_segment

    tab.continue_as(ana, "projects/page-challenge")
    tab.expect_text("It holds meanwhile.")
    tab.check_layout("plan-challenged")
    tab.follow("See the challenge")
    assert tab.last_segment == opened
    expect(tab.record).to_contain_text("its lines end")
    expect(tab.record).to_contain_text("Keep this decision")
    expect(tab.record).to_contain_text("We rehearse on Mondays")
    expect(tab.record.get_by_role("deletion")).to_have_count(0)
    expect(tab.page.locator("main")).not_to_contain_text("zqx")
    tab.check_layout("room-challenge")

    client.api.object_to_proposal(opened, cleo, text="Never on Mondays.", private=True, veto=True)
    client.api.close_room(opened)
    expect(tab.record).to_contain_text("decision no longer holds")


def test_a_poll_changes_two_lines(server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, tab: Tab) -> None:
    people = decide_launch(client, llm, "page-amend", *(f"Rule {letter} stays." for letter in "ABCDEFGHIJ"))
    llm.reset()
    tab.open_as(people[0], f"{server.url}/#/projects/page-amend")
    holding = tab.page.get_by_role("region", name="What holds")
    tab.type("Search the plan", "logo")
    expect(tab.item("Logo")).to_be_visible()
    expect(holding).to_have_count(0)
    tab.type("Search the plan", "EUROS plot")
    expect(holding.locator("summary")).to_have_text([PRICE])

    holding.get_by_text(PRICE).click()
    member = Newcomer("Ana", tab)
    member.tap("Change this")
    expect(tab.page.get_by_role("list", name="To change in the plan")).to_have_text(f"{PRICE} (Launch)")
    member.write("What should change?", "Price: flat or tiered?")
    member.tap("Continue")
    assert member.taps == ["Change this", "What should change?", "Continue"]
    tab.press("Just vote instead")
    tab.page.get_by_text("Choose further lines").click()
    tab.page.get_by_label(FREE).check()
    tab.expect_text(WHOLE_LINES)
    tab.check_layout("plan-change")
    tab.press("Ask the group")

    expect(tab.page.get_by_role("list", name="would replace").get_by_role("deletion")).to_have_text([PRICE, FREE])
    tab.expect_text("Every option but “Keep")
    tab.check_layout("plan-poll")
    room = tab.last_segment
    tab.follow("←")
    for person in people:
        client.api.cast_vote(room, person, option="flat")
    expect(holding).to_contain_text("flat")
    expect(holding).not_to_contain_text(PRICE)
    tab.unfold("History")
    history = tab.page.get_by_role("region", name="Ended or over")
    expect(history.get_by_role("deletion")).to_have_text([PRICE, FREE])
    expect(history.get_by_role("link").last).to_have_attribute("href", f"#/rooms/{room}")
    tab.check_layout("plan-history")

    tab.follow("Launch")
    ended = tab.page.get_by_role("list", name="This no longer holds")
    expect(ended.get_by_role("deletion")).to_have_text([PRICE, FREE])
    expect(ended.get_by_role("link")).to_have_attribute("href", f"#/rooms/{room}")
    tab.check_layout("plan-ended")

    tab.continue_as(people[0], f"rooms/{room}")
    tab.unfold("More")
    expect(tab.page.get_by_role("button", name="Delete the question")).to_be_visible()
    expect(tab.page.get_by_role("button", name="Cancel the question")).to_have_count(0)


def test_a_line_that_stays_is_shown_plainly(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, tab: Tab
) -> None:
    _, ben, _ = people = decide_launch(client, llm, "page-stays")
    ends = [line.id for line in client.api.get_plan("page-stays").decisions[0].lines if line.text in (PRICE, FREE)]
    llm.play(Scenario(moves=[Move("A plot costs 8 euros a year", ends=[PRICE])]))
    room = client.decide("page-stays", "Do we charge more?", people, mode="debate", wait_for_people=True, ends=ends)
    client.wait_for_notification(ben, f"This stays: {FREE}")

    tab.open_as(ben, f"{server.url}/#/rooms/{room['room_id']}")
    expect(tab.record.get_by_role("list", name="This stays")).to_have_text(FREE)
    expect(tab.record.get_by_role("deletion")).to_have_text([PRICE])
    tab.check_layout("room-stays")


def test_without_an_llm_only_a_ticked_option_changes_the_plan(
    keyless_server: RunningServer, keyless_client: ApiClient, tab: Tab
) -> None:
    client = keyless_client
    ana, ben = people = client.create_group("page-ticked", {"ana": {"a.md": "I love pizza."}, "ben": {}})
    client.decide("page-ticked", "Dinner: pizza or tacos?", people)
    [line] = client.api.get_plan("page-ticked").decisions[0].lines
    marks = tab.page.get_by_role("group", name="Which options change the plan?")

    tab.open_as(ana, f"{keyless_server.url}/#/ask/page-ticked/{line.id}")
    tab.type("What should change?", "Dinner on 12 June at 19:00: sushi or curry?")
    tab.press("Continue")
    expect(marks).to_contain_text("whatever wins")
    marks.get_by_label("sushi").check()
    expect(marks).to_contain_text("Only “sushi”")
    tab.check_layout("plan-marks")
    tab.press("Ask the group")
    tab.expect_text("Only “sushi” would replace")
    room = tab.last_segment

    tab.unfold("More")
    tab.press("Change the options")
    expect(marks.get_by_label("sushi")).to_be_checked()
    tab.press("Add an option")
    tab.page.keyboard.type("ramen")
    marks.get_by_label("ramen").check()
    tab.check_layout("poll-marks")
    tab.press("Save")
    tab.expect_text("Only “sushi” or “ramen” would replace")

    for person in people:
        client.api.cast_vote(room, person, option="curry")
    expect(tab.decision).to_contain_text("the plan stays as it is")
    expect(tab.page.get_by_role("button", name="Add to my calendar")).to_have_count(0)
    tab.check_layout("poll-unchanged")
    client.wait_for_notification(ben, "the plan stays as it is")
    [told] = [notice for notice in client.api.list_notifications(ben).notifications if "plan stays" in notice.text]
    assert (told.heading, "For you" in told.text) == ("Plan unchanged", False)
    assert client.api.get_plan("page-ticked").decisions[0].lines == [line]


def test_a_twins_notice_is_sent_or_dismissed(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, tab: Tab
) -> None:
    news = "The council now charges us for each plot."
    drafts = {"Ana": ("question", "Shall we raise the price?"), "Ben": ("message", "Who pays the council?")}
    drafts["Cleo"] = ("message", "I will write to the council.")

    def notice_news(call: Call) -> dict[str, object] | None:
        if news not in call.prompt:
            return None  # The job also visits the projects of other tests.
        kind, draft = drafts[call.data["person"]]
        [price] = [int(number) for number, line in call.data["plan"]["Launch"].items() if PRICE in line]
        words = {"text": "The fee eats up the price.", "step": "Raise the fee", "kind": kind, "draft": draft}
        return {"notice": words | {"rests_on": [price], "changes": [price]}}

    ana, ben, cleo = decide_launch(client, llm, "page-watch")
    llm.play(Scenario(answers={"WatchAnswer": notice_news}))
    client.api.post_message("page-watch", text=news)
    client.wait_for_jobs()
    with psycopg.connect(postgres_source(Settings(state=server.state))()) as connection:
        insert = "INSERT INTO procrastinate_jobs (queue_name, task_name) VALUES (%s, %s)"
        connection.execute(insert, [QUEUE, WATCH_TASK])
    client.wait_for_jobs()

    card = tab.item("Raise the fee")
    tab.open_as(ben, f"{server.url}/#/projects/page-watch")
    tab.press("Open the draft message")
    tab.press("Post it")
    expect(tab.page.get_by_role("article", name="Ben")).to_contain_text("Who pays the council?")

    tab.continue_as(cleo, "projects/page-watch/settings")
    tab.press("Dismiss")
    tab.expect_text("Dismissed.")
    expect(card).to_have_count(0)
    tab.page.get_by_label("My twin watches the plan").uncheck()
    tab.expect_text("Saved.")

    tab.continue_as(ana, "inbox")
    tab.follow("Your twin noticed something")
    card.get_by_text("Evidence").click()
    expect(card.locator("q")).to_contain_text(PRICE)
    tab.check_layout("plan-notice")
    tab.press("Open the draft question")
    expect(tab.page.get_by_role("textbox", name="Question")).to_have_value("Shall we raise the price?")
    tab.type("Question", "A long draft. " * 70)
    assert tab.page.get_by_role("textbox", name="Question").evaluate("box => box.scrollHeight <= box.clientHeight")
    tab.type("Question", "Shall a plot cost more?")
    tab.check_layout("plan-draft")
    tab.press("Ask all members")
    tab.page.wait_for_url("**/rooms/*")
    asked = client.room(tab.last_segment)["config"]["question"]
    assert asked["text"] == "Shall a plot cost more?"
    assert asked["project_context"]["ends"] == [client.api.get_plan("page-watch").decisions[0].lines[0].id]
    client.api.wait_for_result(tab.last_segment)

    watches = [client.api.get_watch(person, "page-watch") for person in (ana, ben, cleo)]
    assert [(watch.is_on, watch.recommendations) for watch in watches] == [(True, []), (True, []), (False, [])]


def test_a_plan_fits_large_text_explains_itself_and_has_no_future(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, tab: Tab
) -> None:
    ana, *others = decide_launch(client, llm, "page-large", "We publish the Mitgliederversammlungsprotokoll.")
    days = [{"name": "Day", "options": ["Mondays", "Tuesdays"]}]
    room = client.decide("page-large", "Which day?", [ana, *others], mode="poll", lists=days, wait_for_people=True)
    for person, option in zip(others, days[0]["options"], strict=True):
        client.http.put(f"/rooms/{room['room_id']}/votes/{person}", json={"option": option}).raise_for_status()
    client.wait_for_result(room["room_id"])
    client.api.close_room(room["room_id"])
    wait_for(lambda: len(client.api.get_plan("page-large").decisions) == 2, "the tie is drawn")
    tab.fix_time(SERVERS_DAY)
    tab.open_as(ana, f"{server.url}/#/projects/page-large")
    expect(tab.item("Which day?")).to_contain_text("Not firmIt was drawn at random after a tie.")
    tab.unfold("History")
    tab.page.get_by_label("See the plan as it was on").fill("2026-06-02")
    tab.expect_text("That day is still to come.")

    tab.page.set_viewport_size(PHONE)
    tab.page.evaluate("document.documentElement.style.fontSize = '200%'")
    tab.page.locator(".line summary").first.click()
    assert tab.page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"]
