"""A sentence that the provider refuses harms only itself, by whichever route it comes."""

from collections.abc import Callable
from dataclasses import dataclass
from uuid import uuid4

import pytest

from parley.rooms.outcomes import Question
from tests.e2e.server import ApiClient, RunningServer, assert_problem, get_winner
from tests.e2e.stores import list_set_aside
from tests.fakes.scripted import Scenario, ScriptedLlm

REFUSED = "I gave evidence about the assault."
GREETING = "Good morning."
TEXT = f"We should celebrate in the garden. {REFUSED} The shed is green."
CHAT = f"01/05/2026, 10:00 - Cy: {REFUSED}\n01/05/2026, 10:01 - Ana: I am sorry to hear that.\n"


@dataclass
class Team:
    client: ApiClient
    project: str
    ana: str
    ben: str

    def open_room(self) -> str:
        opened = self.client.open_room(self.project, "How do we celebrate?", [self.ana, self.ben], wait_for_people=True)
        self.client.api.wait_for_result(opened["room_id"])
        return opened["room_id"]

    def greet(self) -> list[str]:
        """Return the answers of both twins, in the conversation that each has had so far."""
        return [self.client.ask(person, "Hello", session_id="one")["answer"] for person in (self.ana, self.ben)]

    def decide(self) -> str | None:
        return get_winner(self.client.decide(self.project, "How do we celebrate?", [self.ana, self.ben]))

    def list_notices(self, person: str, room: str | None = None) -> list[Question]:
        return [question for question in self.client.api.list_questions(person, room=room) if question.kind == "aside"]


@pytest.fixture
def team(client: ApiClient, llm: ScriptedLlm) -> Team:
    llm.refused = "the assault"
    llm.play(Scenario(replies={"": f"{GREETING} [chat] [no statement]"}))
    project = f"aside{uuid4().hex[:6]}"
    notes = {name: {"me.md": "I hate fuss."} for name in ("ana", "ben")}
    return Team(client, project, *client.create_group(project, notes, opted_in=True))


def enter_reason(team: Team) -> None:
    entry = {"value": {"type": "preference", "subject": "courts", "score": -1}, "reason": REFUSED}
    team.client.http.post(f"/twin/{team.ana}/profile/entries", json={"entries": [entry]}).raise_for_status()


ROUTES: dict[str, Callable[[Team], object]] = {
    "a friend's message": lambda team: team.client.upload(team.ana, {"WhatsApp Chat with Cy.txt": CHAT}),
    "chat": lambda team: team.client.chat(team.ana, TEXT, session_id="one"),
    "post": lambda team: team.client.api.post_message(team.project, text=TEXT, person=team.ana),
    "form": enter_reason,
}


@pytest.mark.parametrize("route", ROUTES)
def test_it_enters_no_later_prompt(team: Team, llm: ScriptedLlm, route: str) -> None:
    ROUTES[route](team)
    team.client.wait_for_jobs()
    assert team.greet() == [GREETING, GREETING]

    [notice] = team.list_notices(team.ana)
    assert f"“{REFUSED}”" in notice.text
    assert not team.list_notices(team.ben)

    llm.calls.clear()
    team.client.api.answer_question(team.ana, question=notice.id, answer="dismiss")
    assert team.greet() == [GREETING, GREETING]
    assert team.decide() == "The middle way"
    team.client.api.get_brief(team.project, topic="evidence")
    team.client.wait_for_jobs()
    assert not llm.has_seen("assault")
    assert not team.list_notices(team.ana)


def test_a_room_goes_on_without_it(team: Team, llm: ScriptedLlm) -> None:
    api = team.client.api
    room = team.open_room()
    api.post_room_message(room, text=TEXT, person=team.ana)
    api.request_pass(room)
    api.wait_for_result(room)
    assert team.list_notices(team.ana, room)
    assert not team.list_notices(team.ben)

    llm.calls.clear()
    api.request_pass(room)
    api.wait_for_result(room)
    state = team.client.room(room)
    assert llm.has_seen("The shed is green.")
    assert not llm.has_seen("assault")
    assert state["result"]["llm_failure"] is None
    assert TEXT in str(state["conversation"])


def test_trying_again_lifts_it_only_on_success(team: Team, llm: ScriptedLlm) -> None:
    client = team.client
    ROUTES["post"](team)
    client.wait_for_jobs()
    [notice] = team.list_notices(team.ana)
    answer = {"question": notice.id, "answer": "try again"}
    assert_problem(client.http.post(f"/people/{team.ana}/answers", json=answer), 409)
    client.wait_for_jobs()
    assert team.list_notices(team.ana) == [notice]
    assert [message.text for message in client.api.list_messages(team.project).messages] == [TEXT]

    llm.refused = None
    client.http.post(f"/people/{team.ana}/answers", json=answer).raise_for_status()
    client.wait_for_jobs()
    assert {question.kind for question in client.api.list_questions(team.ana)}.isdisjoint({"aside", "limits"})

    llm.calls.clear()
    client.ask(team.ben, "Who gave evidence?")
    assert llm.has_seen(REFUSED)


def test_it_is_erased_with_its_source(team: Team, server: RunningServer) -> None:
    upload = team.client.post_upload(team.ana, {"Diary.md": TEXT}).json()["upload_id"]
    team.client.wait_for_upload(upload)
    assert list_set_aside(server, team.ana) == [REFUSED]

    team.client.api.erase_upload(upload)
    assert list_set_aside(server, team.ana) == []
