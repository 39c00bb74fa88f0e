"""What waits for a member fits their phone, in a real browser. The LLM's words are scripted."""

from playwright.sync_api import Locator, expect

from parley.testing import Move, Scenario, ScriptedEndpoint
from parley.testing.server import RunningServer
from tests.e2e.page.tab import Tab
from tests.e2e.server import ApiClient

SCREEN = 844
QUESTION = "How do we build and host the club's new website, and who does what before the launch?"
RULES = [
    "The site is static, built with Hugo, and lives in the club's repository.",
    "The first release has five pages: home, events, joining, history and contact.",
]
TASKS = [
    ("Ana", "Set up the repository and the automatic deployment", 12),
    ("Ben", "Choose a theme and adapt it to the club's colours", 16),
    ("Chloe", "Write the texts for the home and joining pages", 19),
    ("Ana", "Move the events of the last two years", 23),
    ("Chloe", "Collect photographs, with everybody's consent", 24),
    ("Ben", "Test it on phones and with a screen reader", 26),
]


def propose(hosting: str, tasks: list[tuple[str, str, int]], when: str = "") -> Move:
    """Write a decision as the mediator is asked to: what holds, and then a table of next steps."""
    rules = [f"- {rule}" for rule in (*RULES, hosting)]
    rows = [f"| {owner} | {work} | {day} June |" for owner, work, day in tasks]
    decision = "\n".join([*rules, "", "### Next steps", "| Who | What | By |", "| --- | --- | --- |", *rows])
    typed = [{"label": work, "owner": owner, "last_day": f"2026-06-{day}"} for owner, work, day in tasks]
    return Move("We launch a small static site by the end of June", decision, when=when, facts={"tasks": typed})


def open_as_on_phone(tab: Tab, person: str, url: str) -> None:
    tab.page.set_viewport_size({"width": 390, "height": SCREEN})
    tab.open_as(person, url)


def count_screens(button: Locator) -> float:
    """Return how many screens there are from the top of the page to the bottom of a button."""
    return button.evaluate("(button) => button.getBoundingClientRect().bottom + scrollY") / SCREEN


def test_a_revision_with_six_tasks_and_two_changes_takes_two_taps_and_a_screen_and_a_half(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, tab: Tab
) -> None:
    first = propose("We host it on Ben's own server, and he installs the updates every month.", TASKS)
    moved = [*TASKS[:5], ("Chloe", TASKS[5][1], 29)]
    second = propose("We host it on a managed service, which installs the updates every month.", moved, "no time")
    llm.play(Scenario(moves=[first, second]))
    _, ben, _ = people = client.create_group("page-card", {"ana": {}, "ben": {}, "chloe": {}})
    asked = {"mode": "debate", "wait_for_people": True, "title": "The new website"}
    room = client.decide("page-card", QUESTION, people, **asked)["room_id"]
    client.api.object_to_proposal(room, ben, text="I have no time to run a server.")
    client.api.request_pass(room)
    client.wait_for_notification(ben, "managed service")
    [link] = {notice.link for notice in client.api.list_notifications(ben).notifications if notice.kind == "proposed"}

    open_as_on_phone(tab, ben, f"{server.url}/{link}")
    lines = tab.record.get_by_role("listitem")
    expect(lines).to_have_count(len(RULES) + 1 + len(TASKS))
    expect(lines.filter(has_text="Changed")).to_contain_text(["Was: We host it on Ben's", "Was: You · due Fri 26 Jun"])
    expect(lines.filter(has_text="For you")).to_have_text([f"For you{TASKS[1][1]}You · due Tue 16 Jun"])
    for _, work, _ in TASKS:
        expect(tab.record.get_by_text(work)).to_have_count(1)
    agree = tab.record.get_by_role("button", name="Agree")
    assert count_screens(lines.last) < count_screens(agree) <= 1.5

    tab.continue_as(ben, "inbox")
    assert count_screens(tab.page.get_by_role("button", name="Agree")) <= 1.5
    tab.check_layout("card")
    tab.continue_as(ben, link.removeprefix("#/"))
    agree.click()
    expect(tab.record).to_contain_text("You have agreed.")


def test_a_planners_intention_is_said_once(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, tab: Tab
) -> None:
    intention = "Rename __init__.py, and delete **/*.pyc."
    llm.play(Scenario())
    dan, _ = client.create_group("page-intention", {"dan": {}, "eve": {}})
    room = client.api.request_approval(project="page-intention", intention=intention).room_id
    open_as_on_phone(tab, dan, f"{server.url}/#/rooms/{room}")
    expect(tab.record).to_contain_text("The agent's proposal")
    expect(tab.record.get_by_text(intention)).to_have_count(1)
    assert tab.page.locator(".room-title").bounding_box()["height"] <= 1, "only screen readers get it"
    assert count_screens(tab.record.get_by_role("button", name="Agree")) <= 1
    tab.check_layout("intention")


def test_a_poll_fits_a_screen(server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, tab: Tab) -> None:
    llm.play(Scenario())
    fay, _ = people = client.create_group("page-short", {"fay": {"a.md": "I love pizza."}, "gus": {}})
    asked = "Dinner: pizza, sushi, curry or tacos?"
    room = client.decide("page-short", asked, people, mode="poll", wait_for_people=True)["room_id"]
    open_as_on_phone(tab, fay, f"{server.url}/#/rooms/{room}")
    expect(tab.page.get_by_role("radiogroup")).to_have_count(4)
    assert count_screens(tab.page.locator("form:has([role=radiogroup]) button.primary")) <= 1
    tab.check_layout("short-poll")
