"""The inbox and e-mail, from the confirmation link to unsubscribing, in a real browser."""

import io
import zipfile

import pytest
from icalendar import Calendar
from playwright.sync_api import expect

from parley.testing.server import RunningServer
from tests.e2e.page.tab import Tab
from tests.e2e.server import ApiClient, assert_problem, list_options
from tests.mail import MailServer, find_link, read_calendar

ADDRESS = "isolde@example.org"
QUESTION = "Dinner on Thursday or Friday?"


@pytest.mark.core
def test_from_an_address_to_the_invitation_and_unsubscribing(
    server: RunningServer, client: ApiClient, mail: MailServer, tab: Tab
) -> None:
    people = [client.create_person(uid) for uid in ("isolde", "joren")]
    page = tab.page
    client.create_project("page-inbox", *people)
    assert_problem(client.http.patch("/people/isolde/email", json={"address": f"{ADDRESS}, eve@example.org"}), 422)
    page.goto(server.url)
    page.evaluate("sessionStorage.setItem('person', 'isolde')")
    page.goto(f"{server.url}/#/inbox")
    tab.type("E-mail address", ADDRESS)
    tab.press("Send confirmation link")
    tab.expect_text(f"sent to {ADDRESS}")
    page.goto(find_link(mail.wait_for(ADDRESS, "Confirm")))
    tab.press("Confirm my address")
    tab.expect_text("Your address is confirmed.")

    room = client.open_room("page-inbox", QUESTION, people, expected=2)["room_id"]
    mail.wait_for(ADDRESS, "Question for you: Dinner")
    tab.follow("Inbox")
    expect(page.get_by_role("group", name="What works for you?")).to_contain_text("Dinner")
    expect(tab.item("Question for you: Dinner")).to_have_count(0)
    tab.check_layout("inbox-question")
    tab.press("Leave it to my twin")
    tab.expect_text("Answer submitted.")
    assert client.api.list_questions("isolde") == []
    page.goto(f"{server.url}/#/projects")
    _, option = list_options(client.room(room))
    for uid in people:
        client.http.put(f"/rooms/{room}/votes/{uid}", json={"option": option}).raise_for_status()
    message = mail.wait_for(ADDRESS, "Decided")
    [sent] = read_calendar(message).events
    [in_file] = Calendar.from_ical(client.http.get(f"/rooms/{room}.ics").text).events
    assert (sent.uid, sent.start, sent.sequence) == (in_file.uid, in_file.start, in_file.sequence)

    tab.follow("Inbox")
    expect(page.locator(".unread")).to_have_text("1 unread")
    page.get_by_text("Choose what is sent").click()
    page.get_by_label("I am invited").uncheck()
    tab.press("Save")
    tab.expect_text("Saved.")
    tab.check_layout("inbox")
    tab.item("Decided: Dinner").click()
    expect(page.locator(".unread")).to_have_text("0 unread")

    page.evaluate("sessionStorage.clear()")
    page.goto(link := find_link(message, "unsubscribe"))
    kinds = client.api.get_person("isolde").email.kinds
    assert "decided" in kinds
    assert "invited" not in kinds
    tab.press("Unsubscribe")
    tab.expect_text("You are unsubscribed.")
    assert client.api.get_person("isolde").email.kinds == []
    assert client.http.post(link, data={"List-Unsubscribe": "One-Click"}).status_code == 204

    export = zipfile.ZipFile(io.BytesIO(client.http.get("/people/isolde/export").content))
    exported = export.read("records/email_settings.json").decode()
    assert ADDRESS in exported
    assert link.rpartition("/")[2] not in exported
    client.http.delete(f"/rooms/{room}").raise_for_status()
    assert client.api.list_notifications("joren").unread == 0
    client.http.delete("/people/isolde").raise_for_status()
    assert_problem(client.http.post(link), 404)


def test_an_imported_source_is_asked_about_once(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    earlier = client.create_person("wanda-earlier")
    diary = "I love tea. I love jazz. I love chess. I love figs. I love rowing. I love golf."
    client.upload(earlier, {"diary.md": diary})
    export = client.http.get(f"/people/{earlier}/export").raise_for_status().content
    uid = client.create_person("wanda-inbox")
    client.http.post(f"/people/{uid}/import", files={"file": export}).raise_for_status()
    client.create_project("wanda-club", uid)

    tab.open_as(uid, f"{server.url}/#/inbox")
    question = tab.page.get_by_role("group", name="Where may your twin repeat")
    expect(question.get_by_text("I love")).to_have_count(5)
    tab.check_layout("inbox-release")
    tab.press("Show all 6", question)
    expect(question.get_by_text("I love")).to_have_count(6)
    tab.press("Save", question)

    expect(question).to_have_count(0)
    release = client.api.list_releases(uid)[-1]
    assert release.has_chosen
    assert not release.released_to


@pytest.mark.usefixtures("browser")  # or the shared one would be stopped for this test, and started again
def test_a_file_from_before_the_first_project_is_asked_about(client: ApiClient) -> None:
    uid = client.create_person("xenia-inbox")
    client.upload(uid, {"diary.md": "I love tea."})
    client.create_project("xenia-club", uid)
    assert [asked.title for asked in client.api.list_questions(uid) if asked.kind == "release"] == ["diary.md"]
