"""How results are shown, in a real browser."""

from playwright.sync_api import expect

from tests.e2e.page.tab import Tab
from tests.e2e.server import ApiClient, RunningServer


def test_a_task_split_is_a_table_of_people(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    notes = {"wren": {"notes.md": "I love cooking."}, "xan": {"notes.md": "I love driving."}, "yara": {}}
    people = client.create_group("page-tasks", notes)
    room = client.decide("page-tasks", "Who does what: cooking (3 hours), driving (2 hours)?", people)["room_id"]
    tab.page.goto(f"{server.url}/#/rooms/{room}")
    table = tab.page.get_by_role("table", name="Who does what")
    expect(table.get_by_role("rowheader")).to_contain_text(["Wren", "Xan", "Yara"])
    expect(table.get_by_role("cell")).to_have_text(["Cooking", "3", "Driving", "2", "No task", ""])
    tab.check_layout("tasks")
