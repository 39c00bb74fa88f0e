"""The review of an import, in a real browser."""

from playwright.sync_api import expect

from tests.e2e.page.tab import Tab
from tests.e2e.server import ApiClient, RunningServer

CHAT = (
    "13/03/2026, 10:00 - Skipper: I am allergic to celery. I love sailing.\n"
    "13/03/2026, 10:01 - Ben Holt: I am allergic to peanuts.\n"
    "13/03/2026, 10:02 - Cleo left\n"
)


def test_a_person_answers_corrects_and_undoes(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    uid = client.create_person("pia-review")
    client.create_project("pia-crew", uid)
    client.upload(uid, {"WhatsApp Chat.txt": CHAT})
    tab.open_as(uid, f"{server.url}/#/profile/sources")
    tab.page.get_by_label("Ben Holt").check()
    tab.check_layout("import-question")
    tab.press("That is me")
    limits = tab.page.get_by_role("group", name="Limits", exact=True)
    expect(limits).to_contain_text("Only the mediator")
    expect(limits).to_contain_text("I am allergic to peanuts.")
    tab.press("That is not me")
    tab.page.get_by_label("Skipper").check()
    tab.press("That is me")
    expect(limits).to_contain_text("I am allergic to celery.")
    expect(limits).not_to_contain_text("peanuts")
    tab.check_layout("import-review")
    source = tab.page.get_by_role("group", name="WhatsApp Chat.txt")
    expect(source).to_contain_text("I love sailing.")
    source.get_by_role("checkbox").check()
    tab.press("Save")
    tab.expect_text("Saved.")
    assert client.api.list_releases(uid)[-1].released_to == ["pia-crew"]
    tab.press("Undo import")
    tab.press("Undo and erase")
    expect(tab.item("WhatsApp Chat.txt")).to_have_count(0)
    assert client.list_preferences(uid) == []


def test_the_review_names_the_note_that_was_replaced(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    uid = client.create_person("remy-review")
    client.upload(uid, {"me.md": "I love golf.\n\nI love tea.\n\nI love jazz.\n"})
    client.upload(uid, {"me.md": "I love golf.\n\nI love tea.\n\nI love chess.\n"})
    tab.open_as(uid, f"{server.url}/#/profile/sources")
    expect(tab.page.get_by_role("group", name="Earlier versions")).to_contain_text("replaced the earlier me.md")
    tab.check_layout("import-replacement")
    assert "like jazz" not in client.list_preferences(uid)
