"""The digest of what a twin has settled, in a real browser. The LLM is scripted."""

from contextlib import closing

from playwright.sync_api import expect

from parley.testing import Scenario, ScriptedEndpoint
from parley.testing.server import RunningServer
from parley.testing.waiting import wait_for
from tests.e2e.page.tab import PHONE, Tab
from tests.e2e.settlers import Settlers


def test_the_inbox_shows_a_digest_in_full_with_three_answers(
    server: RunningServer, llm: ScriptedEndpoint, tab: Tab
) -> None:
    with closing(Settlers(server, llm)) as club:
        things = ("folder", "logo", "hall")
        rooms = [club.settle(thing) for thing in things]
        assert not club.await_digest().read

        tab.open_as(club.cem, f"{server.url}/#/inbox")
        digest = tab.item("Your twin has settled: 3 small things")
        folder, logo, hall = (digest.get_by_role("group", name=f"A new name for the {thing}") for thing in things)
        expect(folder).to_contain_text("We rename the folder.")
        expect(folder.get_by_role("link")).to_have_attribute("href", f"#/rooms/{rooms[0]}")
        wait_for(lambda: club.list_digests()[0].read, "the digest is read")
        tab.page.set_viewport_size(PHONE)
        expect(folder.get_by_role("button").last).to_be_in_viewport(ratio=1)
        tab.press("Fine", folder)
        expect(folder).to_contain_text("You found this fine.")
        tab.check_layout("inbox-digest")
        tab.press("Ask me about such things", logo)
        expect(logo).to_contain_text("You want to be asked")

        tab.press("Object", hall)
        tab.type("What should change?", "I liked the old name.")
        tab.page.get_by_label("Not possible for me").check()
        tab.page.reload()
        tab.press("Object", hall)
        expect(tab.page.get_by_label("What should change?")).to_have_value("I liked the old name.")
        expect(tab.page.get_by_role("dialog").get_by_role("checkbox", checked=True)).to_have_count(2)
        tab.press("Send my challenge")
        tab.expect_text("Keep this decision")
        assert [each.answer for each in club.list_digests()[0].settled] == ["agreed", "ask_me", "objected"]

        tab.continue_as(club.cem, "inbox")
        expect(hall).to_contain_text("It is being challenged")
        expect(folder).to_contain_text("It holds.")


def test_a_one_off_change_is_challenged_from_the_history(
    server: RunningServer, llm: ScriptedEndpoint, tab: Tab
) -> None:
    fix = "Fix the link."
    with closing(Settlers(server, llm)) as club:
        llm.play(Scenario(content={fix: 90}, one_off=[fix]))
        club.operator.wait_for_jobs()
        room = club.operator.api.request_approval(project=club.id, intention=fix).room_id
        club.agree(room, "ana", "ben")
        club.wait_until_closed(room)
        [settled] = club.await_digest(days=8).settled
        assert settled.may_object

        tab.open_as(club.cem, f"{server.url}/#/projects/{club.id}")
        tab.unfold("History")
        history = tab.page.get_by_role("region", name="Ended or over")
        expect(history).to_contain_text(fix)
        tab.check_layout("history-challenge")
        tab.press("Challenge it", history)
        tab.type("What should change?", "The old link was right.")
        tab.press("Send my challenge")
        tab.expect_text("Keep this decision")
        assert "being challenged" in club.list_digests()[0].settled[0].fate
