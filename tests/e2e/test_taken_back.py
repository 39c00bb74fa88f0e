"""What was withdrawn, restricted or erased does not return: in teammates' chats, from running work, or by an import."""

import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import pytest

from parley.events.chat import WITHDRAWN_ANSWER
from parley.testing import Scenario, ScriptedEndpoint
from parley.testing.server import RunningServer
from parley.testing.waiting import wait_for
from tests.e2e import stores
from tests.e2e.choir import Choir
from tests.e2e.server import ApiClient
from tests.fakes.held_calls import hold_calls

LOVE = "I love zqkaraoke."
QUESTION = "Who likes zqkaraoke?"


class Singers(Choir):
    """Ben has told his twin what he loves, and lets it speak."""

    def __init__(self, server: RunningServer, operator: ApiClient, llm: ScriptedEndpoint) -> None:
        super().__init__(server)
        self.operator = operator
        self.llm = llm
        self.ana, self.ben = self.uid("ana"), self.uid("ben")
        self["ben"].api.change_disclosure(self.ben, self.id, mode="speak_for_me")
        self["ben"].ask(self.ben, LOVE)
        operator.wait_for_jobs()
        [self.entry] = [entry.id for entry in self["ben"].api.get_profile(self.ben).entries]

    def offer_inquiry(self, session: str = "team") -> str:
        """Have Ana's twin offer to ask the others' twins, and return the message that approves it."""
        calls = {"calls": [{"name": "ask_team", "arguments": {"project": self.id, "question": QUESTION}}]}
        self.llm.play(Scenario(replies={"the others": f"[tools] {json.dumps(calls)}"}))
        return self["ana"].api.chat(self.ana, message="Ask the others.", session_id=session).group_question.approval

    def ask_both_twins(self, session: str) -> None:
        """Ana asks about Ben through her own twin, and in a chat with his."""
        self["ana"].api.chat(self.ana, message=self.offer_inquiry(session), session_id=session)
        self.ask_ben(session)

    def ask_ben(self, session: str) -> str:
        """Return all of the answer that Ben's twin gives Ana. A repetition gets the stored one."""
        return self["ana"].chat(self.ben, QUESTION, session_id=session, message_id="only").raise_for_status().text

    def read_answers(self, session: str) -> list[str]:
        """Return all of the answers to `ask_both_twins`, as Ana reads them now."""
        return [self["ana"].api.list_turns(self.ana, session)[3].model_dump_json(), self.ask_ben(session)]

    def open_debate(self) -> str:
        body = {"project": self.id, "question": "Some zqkaraoke?", "mode": "debate", "wait_for_people": True}
        return self["ana"].http.post("/rooms", json=body).raise_for_status().json()["room_id"]

    def withdraw_position(self) -> None:
        room = self.open_debate()
        [said] = [said for said in self["ana"].wait_for_result(room)["conversation"] if LOVE in said["text"]]
        self["ben"].api.withdraw_room_message(room, said["id"])

    def add_cem(self) -> str:
        """Add a member, and return his name, which no other test has."""
        self.join("cem", self.link).raise_for_status()
        name = f"Zq{self.id[-6:]}"
        self["cem"].api.put_person(self.uid("cem"), name=name)
        return name

    def erase_cem(self) -> None:
        self["cem"].api.erase_person(self.uid("cem"))

    def find_traces(self, name: str) -> list[str]:
        """List the tables that have Cem's ID or name, once all work has ended."""
        self.operator.wait_for_jobs()
        return [table for words in (self.uid("cem"), name) for table in stores.find_tables_holding(self.server, words)]


@pytest.fixture
def team(server: RunningServer, client: ApiClient, llm: ScriptedEndpoint) -> Iterator[Singers]:
    with closing(Singers(server, client, llm)) as team:
        yield team


def test_a_twin_does_not_say_again_what_its_person_withdrew(team: Singers) -> None:
    team.withdraw_position()
    assert LOVE not in str(team["ana"].wait_for_result(team.open_debate())["conversation"])
    team.ask_both_twins("later")
    assert not any(LOVE in answer for answer in team.read_answers("later"))


@pytest.mark.parametrize(
    "change", [pytest.param("private", marks=pytest.mark.core), "unreleased", "only vote", "left", "withdrawn"]
)
def test_what_a_twin_told_a_teammate_is_hidden_until_it_tells_them_again(team: Singers, change: str) -> None:
    ben = team["ben"].api
    team.ask_both_twins("first")
    assert all(LOVE in answer for answer in team.read_answers("first"))

    match change:
        case "private":
            ben.correct_entry(team.ben, team.entry, change="private")
        case "unreleased":
            ben.change_release(team.ben, "told", projects={team.id: False})
        case "only vote":
            ben.change_disclosure(team.ben, team.id, mode="only_vote")
        case "left":
            ben.leave_project(team.id, team.ben)
            team.join("ben", team.link).raise_for_status()
        case _:
            team.withdraw_position()
    assert all(WITHDRAWN_ANSWER in answer and LOVE not in answer for answer in team.read_answers("first"))
    assert not any(LOVE.encode() in file for file in team.read_export("ana"))
    team["ana"].api.chat(team.ana, message="And what was that again?", session_id="first")
    assert not any(LOVE in call.prompt for call in team.llm.calls if "that again" in call.prompt)

    ben.correct_entry(team.ben, team.entry, change="group")
    ben.change_release(team.ben, "told", projects={team.id: True})
    ben.change_disclosure(team.ben, team.id, mode="speak_for_me")
    team.ask_both_twins("second")
    assert all(LOVE in answer for answer in team.read_answers("second"))
    assert all(WITHDRAWN_ANSWER in answer for answer in team.read_answers("first"))


def test_a_restriction_in_another_project_hides_no_answer(team: Singers, client: ApiClient) -> None:
    other = client.create_project(f"other-{team.id}", team.ben)
    assert team["ben"].api.ask_twins(other, question=QUESTION).answers[0].citations
    team.ask_both_twins("first")
    team["ben"].api.change_disclosure(team.ben, other, mode="only_vote")
    assert all(LOVE in answer for answer in team.read_answers("first"))


def test_advice_goes_with_a_teammates_entry_that_it_has_read(team: Singers) -> None:
    advice = team["ana"].api.recommend(person=team.ana, project=team.id, context="Some zqkaraoke?")
    assert team["ana"].api.get_recommendation(advice.id) == advice
    team["ben"].api.correct_entry(team.ben, team.entry, change="private")
    assert team["ana"].http.get(f"/recommendations/{advice.id}").status_code == 404


@pytest.mark.parametrize(
    "before",
    [pytest.param("nothing", marks=pytest.mark.core), "a new name", "his leaving", "her leaving", "an upgrade"],
)
def test_an_erased_person_is_named_in_no_teammates_chat(team: Singers, before: str) -> None:
    name = team.add_cem()
    ana = team["ana"].api
    ana.chat(team.ana, message="I love zqtea.", session_id="team")
    ana.chat(team.ana, message=team.offer_inquiry(), session_id="team")
    team.offer_inquiry("unsent")
    turns = ana.list_turns(team.ana, "team")
    assert f"{name}: Their twin does not know" in turns[-1].receipts[0].text

    match before:
        case "a new name":
            team["cem"].api.put_person(team.uid("cem"), name="Cem")
        case "her leaving":
            ana.leave_project(team.id, team.ana)
        case "his leaving":
            team["cem"].api.leave_project(team.id, team.uid("cem"))
        case "an upgrade":
            drop = "UPDATE event SET payload = payload #- '{answer,group_question,people}' WHERE stream = %s"
            stores.execute(team.server, drop, f"twin/{team.ana}")
    team.erase_cem()
    assert team.find_traces(name) == []
    assert ana.list_turns(team.ana, "team")[:2] == turns[:2]


def test_an_erasure_during_a_check_leaves_no_id(team: Singers) -> None:
    name = team.add_cem()
    with hold_calls(team.llm, "Judgements", "zqkaraoke") as began:
        room = team.open_debate()
        wait_for(began.is_set, "the check has begun")
        team.erase_cem()
    team["ana"].wait_for_result(room)
    assert team.find_traces(name) == []


@pytest.mark.parametrize(
    "work", [pytest.param("his inquiry", marks=pytest.mark.core), "his chat", "her inquiry", "her advice"]
)
def test_an_erasure_during_an_answer_leaves_no_id_or_name(team: Singers, work: str) -> None:
    name = team.add_cem()
    advice = {"person": team.ana, "project": team.id, "context": QUESTION}
    asker, schema, path, body = {
        "his inquiry": ("cem", "InquiryReply", f"{team.path}/inquiries", {"question": QUESTION, "people": [team.ben]}),
        "his chat": ("cem", None, f"/twin/{team.ben}/chat", {"message": QUESTION}),
        "her inquiry": (
            "ana",
            "InquiryReply",
            f"/twin/{team.ana}/chat",
            {"message": team.offer_inquiry(), "session_id": "team"},
        ),
        "her advice": ("ana", "Ideas", "/recommendations/generate", advice),
    }[work]

    with ThreadPoolExecutor(1) as pool, hold_calls(team.llm, schema, "zqkaraoke") as began:
        response = pool.submit(team[asker].http.post, path, json=body)
        wait_for(began.is_set, "the answer has begun")
        team.erase_cem()
    assert response.result().status_code < 500
    assert team.find_traces(name) == []


@pytest.mark.parametrize(
    ("change", "is_said"),
    [("nothing", True), ("only vote", False), ("unreleased", False), ("withdrawn", False), ("allowed again", True)],
)
def test_an_import_undoes_no_refusal(team: Singers, client: ApiClient, change: str, *, is_said: bool) -> None:
    ben = team["ben"].api
    if change in ("only vote", "allowed again"):
        ben.change_disclosure(team.ben, team.id, mode="only_vote")
    if change in ("unreleased", "allowed again"):
        ben.change_release(team.ben, "told", projects={team.id: False})
    if change == "withdrawn":
        team.withdraw_position()
    if change == "allowed again":
        ben.change_disclosure(team.ben, team.id, mode="speak_for_me")
        ben.change_release(team.ben, "told", projects={team.id: True})

    twin = team.uid("copy")
    export = team.get_own("ben", "export").content
    client.http.post(f"/people/{twin}/import", files={"file": ("export.zip", export)}).raise_for_status()
    client.api.put_project(team.id, title="Nightingales", members=[team.ana, team.ben, twin])
    [answer] = client.api.ask_twins(team.id, question=QUESTION, people=[twin]).answers
    assert [cited.text for cited in answer.citations] == [LOVE] * is_said
