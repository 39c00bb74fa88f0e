"""A member follows the twins' debate and takes part in it, in a real browser."""

import json
from pathlib import Path
from threading import Event
from typing import Any

from playwright.sync_api import expect

from tests.e2e.conftest import NO_ENTITIES
from tests.e2e.page.tab import PHONE, Tab
from tests.e2e.server import SINGLE_PROCESS, ApiClient, RunningServer, make_options, running_server
from tests.fakes.judgements import judge_all
from tests.fakes.model_endpoint import ChatReply, ModelEndpoint, Request


def test_a_note_is_corrected_and_a_position_withdrawn(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    ilse, jon = people = client.create_group("page-own", {"ilse": {}, "jon": {}})
    client.ask(ilse, "I love sushi, because it is light. I am allergic to peanuts.")
    client.ask(jon, "I like pizza.")
    room = client.decide("page-own", "Dinner: sushi or pizza?", people, wait_for_people=True)["room_id"]
    tab.open_as(ilse, f"{server.url}/#/rooms/{room}")
    log = tab.page.get_by_role("log", name="Conversation")
    position, note = (tab.page.get_by_role("group", name=name) for name in ("Position", "Confidential note"))
    tab.unfold("More")
    tab.unfold("Your position and note")
    expect(position).to_contain_text("sushi")
    expect(note).to_contain_text("peanut")
    expect(log).to_contain_text("sushi")
    tab.check_layout("own-position")

    tab.press("Correct my note")
    tab.type("Your limits and wishes", "Nothing loud.")
    client.api.post_room_message(room, person=jon, text="Is it <b>far</b>?")
    expect(tab.page.locator(".debate")).to_contain_text("Is it <b>far</b>?")
    tab.press("Save")
    expect(note).to_contain_text("Nothing loud.")

    tab.unfold("Why?")
    markdown = tab.download("Download the record").read_text()
    assert markdown.startswith("# Dinner\n\nDinner: sushi or pizza?")
    assert "I love sushi" in markdown
    assert "loud" not in markdown
    tab.press("Withdraw", position)
    expect(tab.page.get_by_role("dialog")).to_contain_text("sushi")
    tab.page.get_by_label("Keep these back").check()
    tab.check_layout("keep-back")
    tab.press("Withdraw position")
    expect(tab.page.get_by_role("dialog")).to_have_count(0)
    assert not client.api.get_profile(ilse).group
    expect(log).not_to_contain_text("sushi")

    tab.press("Reply", log.get_by_role("article").filter(has_text="far"))
    tab.type("Your comment", "Ten minutes.")
    tab.press("Post comment")
    expect(log.get_by_role("article").filter(has_text="Ten minutes.")).to_contain_text("Replying to Jon")

    tab.unfold("Invite people")
    tab.expect_text("The debate is held again")
    tab.check_layout("guest-warning")
    tab.press("Create a link")
    expect(tab.page.get_by_label("Invitation link")).to_be_visible()
    assert client.api.wait_for_room(room).config.proposal.admits_guests


VIEWS = {
    "Ana": "I want a selfie check for every new member. Fake profiles are why my friends left other apps.",
    "Ben": "I am against a check at sign-up. In our last test, a third of new people gave up at that step.",
}
REPLY = "The check need not come at sign-up. What matters to me is that no unchecked account can write to anybody."
DECISION = ["Anybody can sign up and browse at once.", "A selfie check is required before the first message."]
TEXT = {
    "proposal": [{"label": "Check before the first message"}],
    "decision": DECISION,
    "reasons": ["Ana wants no messages from unchecked accounts, and Ben wants sign-up to stay quick."],
    "alternatives": ["A check at sign-up lost a third of new people in the last test."],
    "next_steps": ["Suggested: Ben measures how many finish the check, by 30 June."],
}


class ScriptedDebate:
    """Two twins disagree, and both accept the mediator's proposal, which waits for `may_mediate`."""

    def __init__(self) -> None:
        self.may_mediate = Event()

    def __call__(self, request: Request) -> ChatReply:
        if request.schema_name == "MediatorText":
            self.may_mediate.wait(120)
            return ChatReply(TEXT)
        if request.schema_name not in ("Speech", "Judgements", "CheckedText"):
            return ChatReply({})
        data = json.loads(next(message["content"] for message in request.body["messages"] if message["role"] == "user"))
        if request.schema_name == "Speech":
            said = {"Ana": REPLY, "Ben": ""} if "debate" in data else VIEWS
            return ChatReply({"text": said[data["person"]], "used": [1], "reserve": [2]})
        judged = judge_all(data, weigh=self._weigh) if data.get("options") else {}
        return ChatReply(judged | {"struck": []} if request.schema_name == "CheckedText" else judged)

    @staticmethod
    def _weigh(option: Any, evidence: Any) -> float:
        if "first message" in str(option):
            return 0.8
        return 0.8 if ("No check" in str(option)) == ("speed" in str(evidence)) else -0.6


def test_the_debate_is_live_and_the_proposal_is_voted_on_in_full(tmp_path: Path, tab: Tab) -> None:
    with (
        ModelEndpoint(script := ScriptedDebate()) as llm,
        running_server(tmp_path, OPENAI_BASE_URL=llm.base_url, **NO_ENTITIES, **SINGLE_PROCESS) as server,
        (client := ApiClient.at(server.url)).http,
    ):
        people = [client.create_person(name.lower(), name) for name in VIEWS]
        client.create_project("app", *people)
        for person, liked in zip(people, ("safety", "speed"), strict=True):
            values = [{"type": "preference", "subject": subject, "score": 1} for subject in (liked, f"more {liked}")]
            entries = [{"value": value, "audience": "group"} for value in values]
            client.http.post(f"/twin/{person}/profile/entries", json={"entries": entries}).raise_for_status()
        issues = [{"name": "policy", "options": make_options("Check at sign-up", "No check")}]
        terms = {"issues": issues, "wait_for_people": True, "admits_guests": True}
        room = client.open_room("app", "How do we stop fake profiles?", people, **terms)
        tab.open_as("ben", f"{server.url}/#/rooms/{room['room_id']}")
        expect(tab.page.get_by_role("article", name="Ana's twin")).to_contain_text([VIEWS["Ana"], REPLY])
        expect(tab.page.get_by_role("main")).not_to_contain_text(DECISION[0])
        tab.check_layout("live")
        tab.page.set_viewport_size(PHONE)
        expect(tab.page.get_by_role("article").first).to_be_in_viewport(ratio=1)
        expect(tab.page.get_by_role("status").get_by_text("The mediator is weighing")).to_be_in_viewport(ratio=1)

        script.may_mediate.set()
        expect(tab.record).to_contain_text("The twins propose")
        expect(tab.record).to_contain_text(DECISION[1])
        expect(tab.record.get_by_role("button", name="Agree")).to_be_in_viewport(ratio=1)
        expect(tab.page.get_by_role("article")).to_have_count(3)
        expect(tab.page.get_by_role("radiogroup")).to_have_count(0)
        tab.check_layout("proposal")
        tab.unfold("Your answer")
        expect(tab.page.get_by_role("radiogroup", name="proposal")).to_contain_text(" ".join(DECISION))
        script.may_mediate.clear()
        token = client.api.create_link("app", room=room["room_id"]).url.rpartition("/")[2]
        assert not client.api.preview_invitation(token=token).is_debate_pending
        client.api.post_room_message(room["room_id"], person="ana", text="Who pays for the check?")
        tab.press("Ask the twins to debate again")
        tab.expect_text("The twins will debate again.")
        tab.expect_text("taking another look")
        assert client.api.preview_invitation(token=token).is_debate_pending
        tab.follow("Inbox")
        expect(tab.page.get_by_role("group", name="Proposed")).to_contain_text("taking another look")
        tab.check_layout("inbox-debating")

        script.may_mediate.set()
        assert client.api.wait_for_room(room["room_id"]).you.passes_left == 1
        tab.follow("Read more or object")
        tab.unfold("Your answer")
        offered = client.api.preview_invitation(token=token).proposal
        assert offered.wording.splitlines() == DECISION
        tab.mark("proposal", "Yes")
        with tab.page.expect_request("**/votes/ben") as vote:
            tab.press("Send my answer")
        assert vote.value.post_data_json["proposal_id"] == offered.id
        expect(tab.page.get_by_role("row", name="The proposal")).to_contain_text("Leads 1 yes")
        tab.press("Close the room")
        tab.press("Close it now")
        expect(tab.decision).to_have_text("Decided: Check before the first message.")
        expect(tab.record.get_by_role("list", name="Decision").get_by_role("listitem")).to_have_text(DECISION)
        expect(tab.page.get_by_role("row", name="Chosen")).to_contain_text(["The proposal"])
        tab.expect_text("Written by the mediator")
        tab.check_layout("mediated")
        tab.page.goto(f"{server.url}/healthz")  # The room would report that its server has stopped.
