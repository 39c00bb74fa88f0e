"""Links between entries on a server: the question, undoing, forgetting, erasure and export."""

from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime

import pytest

from parley.events.twin import EntriesLinked
from parley.identity import twin_address
from parley.journal import NewEvent
from parley.testing.server import RunningServer
from tests.e2e.page.tab import Tab
from tests.e2e.server import ApiClient
from tests.e2e.stores import append

AT = datetime(2026, 6, 1, tzinfo=UTC)


def find_entry(client: ApiClient, uid: str, words: str) -> str:
    return next(entry["id"] for entry in client.profile(uid)["entries"] if words in entry["evidence"]["quote"])


def list_quotes(client: ApiClient, uid: str) -> list[str]:
    return [entry["evidence"]["quote"] for entry in client.profile(uid)["entries"] if not entry["superseded"]]


def link(server: RunningServer, client: ApiClient, uid: str, *links: str) -> None:
    """Journal links such as "tea ends coffee", as consolidation would."""
    events = []
    for words in links:
        later, relation, earlier = words.split()
        ids = {"later": find_entry(client, uid, later), "earlier": find_entry(client, uid, earlier)}
        event = EntriesLinked.model_validate(ids | {"relation": relation})
        events.append(NewEvent(stream=twin_address(uid), key=words, occurred_at=AT, event=event))

    with ThreadPoolExecutor() as pool:  # Playwright has this thread's event loop.
        pool.submit(append, server, events, AT).result()
    client.wait_for_projections()


def test_a_person_agrees_to_one_change_and_undoes_it(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    uid = client.create_person("linde")
    for message in ("I am vegan.", "I am allergic to peanuts.", "I love satay."):
        client.ask(uid, message)
    link(server, client, uid, "satay ends vegan", "satay ends peanuts")

    tab.open_as(uid, f"{server.url}/#/inbox")
    tab.page.get_by_role("checkbox", name="vegan").check()
    assert tab.page.get_by_text("Nothing yet").count() == 0
    tab.check_layout("changes")
    tab.press("Save", tab.page.get_by_role("group", name="Has this changed?"))
    tab.expect_text("Answer submitted.")
    assert list_quotes(client, uid) == ["I am allergic to peanuts.", "I love satay."]

    tab.page.goto(f"{server.url}/#/profile")
    tab.unfold("Everything it knows")
    tab.press("Change", tab.entry("vegan"))
    tab.check_layout("links")
    tab.press("Undo")
    tab.expect_text("Undone.")
    assert "I am vegan." in list_quotes(client, uid)


@pytest.mark.usefixtures("browser")  # or the shared one would be stopped for this test, and started again
def test_links_move_with_an_export_and_go_with_their_entries(server: RunningServer, client: ApiClient) -> None:
    uid = client.create_person("linus")
    for message in ("I love coffee.", "I love tea.", "I love chai."):
        client.ask(uid, message)
    client.api.correct_entry(uid, find_entry(client, uid, "coffee"), change="self")
    link(server, client, uid, "tea ends coffee", "chai repeats tea")

    copy = f"{uid}-copy"
    export = client.http.get(f"/people/{uid}/export").content
    client.http.post(f"/people/{copy}/import", files={"file": export}).raise_for_status()
    client.wait_for_projections()
    assert "I love coffee." not in list_quotes(client, copy)

    assert "I go back to" in client.chat(copy, "Forget what I said about chai").text
    assert list_quotes(client, copy) == ["I love coffee."]

    client.http.delete(f"/twin/{uid}/memories/{find_entry(client, uid, 'coffee')}").raise_for_status()
    client.wait_for_jobs()
    assert [entry["audience"] for entry in client.profile(uid)["entries"]] == ["self", "self"]
