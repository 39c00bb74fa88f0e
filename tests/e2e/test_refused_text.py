"""A sentence that the provider refuses stops no chat and no room, by whichever route it comes."""

from collections.abc import Callable
from dataclasses import dataclass
from uuid import uuid4

import pytest

from parley.testing import Scenario, ScriptedLlm
from tests.e2e.forms import create_group, like
from tests.e2e.server import ApiClient, assert_problem, get_winner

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


@pytest.fixture
def team(client: ApiClient, llm: ScriptedLlm) -> Team:
    llm.refused = "the assault"
    llm.play(Scenario(replies={"": f"{GREETING} [chat] [no statement]"}))
    project = f"refused{uuid4().hex[:6]}"
    known = {name: [like("fuss", -1)] for name in ("ana", "ben")}
    return Team(client, project, *create_group(client, project, known, opted_in=True))


ROUTES: dict[str, Callable[[Team], object]] = {
    "a friend's message": lambda team: team.client.upload(team.ana, {"WhatsApp Chat with Cy.txt": CHAT}),
    "chat": lambda team: team.client.chat(team.ana, TEXT, session_id="one"),
    "post": lambda team: team.client.api.post_message(team.project, text=TEXT, person=team.ana),
}


@pytest.mark.parametrize("route", ROUTES)
def test_chats_and_rooms_go_on(team: Team, route: str) -> None:
    ROUTES[route](team)
    team.client.wait_for_jobs()
    assert team.greet() == [GREETING, GREETING]
    assert team.decide() == "The middle way"
    assert all(member.available for member in team.client.api.get_brief(team.project, topic="evidence").members)


def test_a_debate_goes_on_after_such_a_comment(team: Team, llm: ScriptedLlm) -> None:
    api = team.client.api
    room = team.open_room()
    api.post_room_message(room, text=TEXT, person=team.ana)
    team.client.wait_for_jobs()  # No pass is held while her twin reads the comment.
    api.request_pass(room)
    api.wait_for_result(room)

    state = team.client.room(room)
    assert state["result"]["llm_failure"] is None
    assert TEXT in str(state["conversation"])
    *_, refused, repeated = llm.list_prompts("MediatorText")
    assert REFUSED in refused
    assert REFUSED not in repeated


def test_such_a_question_is_turned_away(team: Team) -> None:
    body = {
        "project": team.project,
        "question": "Shall we talk about the assault?",
        "participants": [team.ana, team.ben],
    }
    assert "Reword" in str(assert_problem(team.client.http.post("/rooms", json=body), 422))


def test_its_author_is_told_and_can_have_it_read_again(team: Team, llm: ScriptedLlm) -> None:
    client = team.client
    client.upload(team.ana, {"Diary.md": TEXT})
    [question] = [question for question in client.api.list_questions(team.ana) if question.kind == "limits"]
    assert all(words in question.text for words in ("could not read", "Diary.md"))

    llm.refused = None
    client.api.answer_question(team.ana, question=question.id, answer="try again")
    client.wait_for_jobs()
    assert "limits" not in {question.kind for question in client.api.list_questions(team.ana)}
