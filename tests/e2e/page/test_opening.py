"""How a chat opens, and a draft, in a real browser. The LLM is scripted."""

from datetime import date

from playwright.sync_api import expect

from parley.testing import Scenario, ScriptedEndpoint
from parley.testing.server import RunningServer
from tests.e2e.page.tab import Tab
from tests.e2e.server import ApiClient

DRAFT = "hi all, the hall is booked\n\nbring a chair"


def test_a_chat_opens_with_news_and_one_question_and_a_draft_is_copied(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint, tab: Tab
) -> None:
    uid = client.create_person("oona-opening")
    project = client.create_project("opening-page", uid)
    tab.open_as(uid, f"{server.url}/#/chat")
    tab.expect_text("Tell me what you like")

    client.ask(uid, "I love chairs.")
    client.api.put_person(uid, name="Oona", timezone="Pacific/Pago_Pago")  # There, it is still 31 May.
    for label in ("Book the hall", "Print the flyers"):
        client.api.add_task(project, label=label, due=date(2026, 5, 31), person=uid)
    client.api.put_person(uid, name="Oona", timezone="UTC")
    tab.page.reload()
    tab.expect_text("“Book the hall” is overdue")
    expect(tab.page.get_by_text("Tell me what you like")).to_have_count(0)
    question = tab.page.get_by_text("What has become of")
    first = question.inner_text()
    tab.check_layout("chat-opening")

    tab.press("Dismiss")
    expect(question).to_have_count(0)
    tab.page.reload()
    second = question.inner_text()
    assert second != first

    llm.play(Scenario(replies={"Tell the others": f"Send this:\n```\n{DRAFT} [1]\n``` [no statement]"}))
    tab.page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    tab.type("Message", "No time yet. Tell the others about the hall.")
    tab.press("Send")
    tab.expect_text("Not quite")
    tab.press("Copy draft")
    tab.expect_text("Copied.")
    assert tab.page.evaluate("navigator.clipboard.readText()") == DRAFT
    assert any("What has become of" in turn.content for turn in client.api.list_turns(uid, tab.page.url.split("/")[-1]))

    tab.page.reload()
    tab.expect_text(second)
    expect(tab.page.locator(".message")).to_have_count(1)
    tab.check_layout("chat-draft")
