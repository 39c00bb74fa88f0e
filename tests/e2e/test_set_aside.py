"""A sentence that the provider refuses harms only itself, by whichever route it comes."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from uuid import uuid4

import pytest

from parley.rooms.outcomes import Question
from tests.e2e.server import ApiClient, RunningServer, assert_problem, get_winner, make_options
from tests.e2e.stores import list_set_aside
from tests.fakes.filtering import GREETING, REFUSED, FilteringEndpoint

TEXT = f"We should celebrate in the garden. {REFUSED} The shed is green."
CHAT = f"01/05/2026, 10:00 - Cy: {REFUSED}\n01/05/2026, 10:01 - Ana: I am sorry to hear that.\n"
CALENDAR = (
    "BEGIN:VCALENDAR\nVERSION:2.0\nBEGIN:VEVENT\nUID:1\nDTSTART:20260720T100000Z\nDTEND:20260720T110000Z\n"
    f"SUMMARY:{REFUSED}\nEND:VEVENT\nEND:VCALENDAR\n"
)
DISHES = [{"name": "Food", "options": make_options("peanut satay", "rice")}]


@dataclass
class Team:
    client: ApiClient
    project: str
    ana: str
    ben: str

    def open_room(self, **body: object) -> str:
        opened = self.client.open_room(self.project, "How do we celebrate?", [self.ana, self.ben], expected=3, **body)
        self.client.api.wait_for_result(opened["room_id"])
        return opened["room_id"]

    def greet(self) -> list[str]:
        """Return the answers of both twins, in the conversation that each has had so far."""
        return [self.client.ask(person, "Hello", session_id="one")["answer"] for person in (self.ana, self.ben)]

    def decide(self) -> str | None:
        return get_winner(self.client.decide(self.project, "How do we celebrate?", [self.ana, self.ben]))

    def list_notices(self, person: str, room: str | None = None) -> list[Question]:
        return [question for question in self.client.api.list_questions(person, room=room) if question.kind == "aside"]


@pytest.fixture(scope="module")
def llm(client: ApiClient) -> Iterator[FilteringEndpoint]:
    with FilteringEndpoint() as endpoint:
        connection = {"base_url": endpoint.environment["OPENAI_BASE_URL"], "name": "filtering"}
        client.http.patch("/settings", json={"llm": connection}).raise_for_status()
        yield endpoint
        client.wait_for_jobs()
        client.api.change_settings(llm=None)


@pytest.fixture
def team(client: ApiClient, llm: FilteringEndpoint) -> Team:
    llm.is_filtering = True
    project = f"aside{uuid4().hex[:6]}"
    notes = {name: {"me.md": "I never want any fuss."} for name in ("ana", "ben")}
    return Team(client, project, *client.create_group(project, notes, opted_in=True))


def enter_reason(team: Team) -> None:
    entry = {"value": {"type": "preference", "subject": "courts", "score": -1}, "reason": REFUSED}
    team.client.http.post(f"/twin/{team.ana}/profile/entries", json={"entries": [entry]}).raise_for_status()


ROUTES: dict[str, Callable[[Team], object]] = {
    "note": lambda team: team.client.upload(team.ana, {"Diary.md": TEXT}),
    "shared file": lambda team: team.client.upload(team.ana, {"Plan.md": TEXT}, team.project),
    "a friend's message": lambda team: team.client.upload(team.ana, {"WhatsApp Chat with Cy.txt": CHAT}),
    "calendar": lambda team: team.client.upload(team.ana, {"work.ics": CALENDAR}),
    "chat": lambda team: team.client.chat(team.ana, TEXT, session_id="one"),
    "chat with another twin": lambda team: team.client.chat(team.ben, TEXT, asker=team.ana),
    "post": lambda team: team.client.api.post_message(team.project, text=TEXT, person=team.ana),
    "vote": lambda team: team.client.api.cast_vote(team.open_room(issues=DISHES), team.ana, option="rice", why=TEXT),
    "form": enter_reason,
}


@pytest.mark.parametrize("route", ROUTES)
def test_it_enters_no_later_prompt(team: Team, llm: FilteringEndpoint, route: str) -> None:
    ROUTES[route](team)
    team.client.wait_for_jobs()
    assert team.greet() == [GREETING, GREETING]

    [notice] = team.list_notices(team.ana)
    assert f"“{REFUSED}”" in notice.text
    assert not team.list_notices(team.ben)

    llm.prompts.clear()
    team.client.api.answer_question(team.ana, question=notice.id, answer="dismiss")
    assert team.greet() == [GREETING, GREETING]
    assert team.decide() == "The middle way"
    team.client.api.get_brief(team.project, topic="evidence")
    team.client.wait_for_jobs()
    assert not llm.has_seen("assault")
    assert not team.list_notices(team.ana)


@pytest.mark.parametrize("kind", ["comment", "note"])
def test_a_room_goes_on_without_it(team: Team, llm: FilteringEndpoint, kind: str) -> None:
    api = team.client.api
    room = team.open_room()
    if kind == "comment":
        api.post_room_message(room, text=TEXT, person=team.ana)
        api.request_pass(room)
    else:
        api.correct_note(room, team.ana, text=TEXT)
    api.wait_for_result(room)
    assert team.list_notices(team.ana, room)
    assert not team.list_notices(team.ben)

    llm.prompts.clear()
    api.request_pass(room)
    api.wait_for_result(room)
    state = team.client.room(room)
    assert llm.has_seen("The shed is green.")
    assert not llm.has_seen("assault")
    assert state["result"]["llm_failure"] is None
    assert (TEXT in str(state["conversation"])) == (kind != "note")


def test_a_project_rule_with_it_stops_no_room(team: Team, llm: FilteringEndpoint) -> None:
    team.client.api.add_context(team.project, text=TEXT)
    assert team.decide() == "The middle way"

    llm.prompts.clear()
    assert team.decide() == "The middle way"
    assert not llm.has_seen("assault")


def test_a_question_or_option_with_it_is_turned_away(team: Team) -> None:
    http = team.client.http
    asked = {"project": team.project, "participants": [team.ana, team.ben]}
    issues = [{"name": "Topic", "options": [{"label": REFUSED}, {"label": "Gardens"}]}]
    responses = [
        http.post("/rooms", json=asked | {"question": f"{REFUSED} What now?"}),
        http.post("/rooms", json=asked | {"question": "What now?", "issues": issues}),
    ]
    for response in responses:
        assert REFUSED in assert_problem(response, 422)["detail"]


def test_an_idea_with_it_spoils_no_ballot(team: Team) -> None:
    room = team.open_room()
    team.client.api.cast_vote(room, team.ana, ideas={"answer": REFUSED})
    team.client.api.wait_for_result(room)
    assert team.list_notices(team.ana, room)
    assert team.client.room(room)["result"]["llm_failure"] is None


def test_a_limit_with_it_is_not_approved_unseen(team: Team) -> None:
    entry = {"value": {"type": "allergy", "allergen": "what they served after the assault"}}
    team.client.http.post(f"/twin/{team.ana}/profile/entries", json={"entries": [entry]}).raise_for_status()
    state = team.client.decide(team.project, "Dinner?", [team.ana, team.ben], issues=DISHES, mode="poll")
    assert "unknown" in {question.kind for question in team.client.api.list_questions(team.ana)}
    assert state["result"]["llm_failure"] is None
    assert team.greet() == [GREETING, GREETING]


def test_a_plain_allergy_in_it_still_vetoes(team: Team) -> None:
    team.client.upload(team.ana, {"Diary.md": "I am allergic to peanuts, as I said after the assault."})
    state = team.client.decide(team.project, "Dinner?", [team.ana, team.ben], issues=DISHES, mode="poll")
    assert [entry["value"].get("allergen") for entry in team.client.profile(team.ana)["entries"]].count("peanut") == 1
    assert get_winner(state) == "rice"
    assert state["result"]["llm_failure"] is None


def test_trying_again_lifts_it_only_on_success(team: Team, llm: FilteringEndpoint) -> None:
    client = team.client
    ROUTES["post"](team)
    client.wait_for_jobs()
    [notice] = team.list_notices(team.ana)
    answer = {"question": notice.id, "answer": "try again"}
    assert_problem(client.http.post(f"/people/{team.ana}/answers", json=answer), 409)
    client.wait_for_jobs()
    assert team.list_notices(team.ana) == [notice]
    assert [message.text for message in client.api.list_messages(team.project).messages] == [TEXT]

    llm.is_filtering = False
    client.http.post(f"/people/{team.ana}/answers", json=answer).raise_for_status()
    client.wait_for_jobs()
    assert {question.kind for question in client.api.list_questions(team.ana)}.isdisjoint({"aside", "limits"})

    llm.prompts.clear()
    client.ask(team.ben, "Who gave evidence?")
    assert llm.has_seen(REFUSED)


def test_it_is_erased_with_its_source(team: Team, server: RunningServer) -> None:
    upload = team.client.post_upload(team.ana, {"Diary.md": TEXT}).json()["upload_id"]
    team.client.wait_for_upload(upload)
    assert list_set_aside(server, team.ana) == [REFUSED]

    team.client.api.erase_upload(upload)
    assert list_set_aside(server, team.ana) == []
