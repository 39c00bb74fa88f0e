"""Proposals for four kinds of question, offline and with a scripted LLM, and the choices that follow them."""

import json
import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from uuid import uuid4

import pytest

from tests.e2e import stores
from tests.e2e.conftest import NO_COMPACTION, NO_ENTITIES
from tests.e2e.server import SINGLE_PROCESS, ApiClient, RunningServer, running_server
from tests.fakes.judgements import judge_all
from tests.fakes.model_endpoint import ChatReply, ModelEndpoint, Request

FIELDS = "What kinds of fields belong in a profile on our dating site?"
BARBECUE = "What would be the best day for my barbecue, and what should be on the menu?"
VACATION = "Where do we go on vacation next month?"
TASKS = "How do we split up the project's tasks?"
NOTE = "We need a backend and a logo."
SECOND = "I'll take the second"
ABSENCES = {"Course": ("0601", "0608"), "Visit": ("0701", "0711"), "Fair": ("0718", "0801")}


@dataclass
class Team:
    client: ApiClient
    project: str
    ana: str
    ben: str

    def add(self, person: str, **value: object) -> None:
        body = {"entries": [{"value": value}]}
        self.client.http.post(f"/twin/{person}/profile/entries", json=body).raise_for_status()

    def ask(self, question: str, person: str = "") -> Any:
        return self.client.api.recommend(person=person or self.ana, project=self.project, context=question)

    def list_choices(self, server: RunningServer, group: str = "") -> list[dict[str, Any]]:
        self.client.wait_for_projections()
        return [fact for fact in stores.facts(server, group or f"person-{self.ana}") if "CHOSE" in str(fact)]


def create_team(client: ApiClient) -> Team:
    events = "".join(
        f"BEGIN:VEVENT\nUID:{title}\nSUMMARY:{title}\nDTSTART;VALUE=DATE:2026{start}\nDTEND;VALUE=DATE:2026{end}\nEND:VEVENT\n"
        for title, (start, end) in ABSENCES.items()
    )
    project = f"advice{uuid4().hex[:8]}"
    files = {"ana.ics": f"BEGIN:VCALENDAR\nVERSION:2.0\n{events}END:VCALENDAR\n"}
    team = Team(client, project, *client.create_group(project, {"ana": files, "ben": {}}))
    for subject in ("halloumi", "satay", "mountains", "beaches", "pronouns", "jazz"):
        team.add(team.ana, type="preference", subject=subject, score=0.8)
    team.add(team.ana, type="allergy", allergen="peanut")
    team.add(team.ana, type="capacity", amount=6, per="week")
    team.add(team.ben, type="skill", name="lettering")
    client.opt_in(team.ben, project)
    team.add(team.ben, type="allergy", allergen="kiwi")
    client.api.add_context(project, text=NOTE)
    return team


def test_offline_it_proposes_from_likes_and_free_days_or_says_what_it_lacks(client: ApiClient) -> None:
    team = create_team(client)
    assert [advice.option for advice in team.ask(FIELDS).recommendations] == ["Pronouns"]
    barbecue, trip = (team.ask(question).recommendations[0] for question in (BARBECUE, VACATION))
    assert (barbecue.option, barbecue.proposal) == ("Monday 8 June 2026", "Menu: Halloumi.")
    assert (trip.option, trip.proposal) == ("Beaches", "Dates: Saturday 11 July 2026 to Friday 17 July 2026.")
    assert trip.explanation
    assert "calendar" in {evidence.source for evidence in trip.evidence}
    tasks = team.ask(TASKS)
    unknown = team.ask(BARBECUE, team.ben)
    assert not tasks.recommendations
    assert "list the tasks" in tasks.summary
    assert not unknown.recommendations
    assert "a calendar" in unknown.summary
    assert "the menu" in unknown.summary


def test_advice_on_given_options_goes_to_the_group_with_its_topic(client: ApiClient) -> None:
    team = create_team(client)
    arguments = {"question": VACATION, "options": ["Beaches", "Mountains"], "group_question": "Where shall we travel?"}
    answer = client.ask(team.ana, VACATION, session_id="s", tool={"name": "recommend", "arguments": arguments})
    assert answer["group_question"]["question"] == "Where shall we travel?"


def test_a_choice_in_the_chat_changes_a_reworded_question(client: ApiClient) -> None:
    team = create_team(client)
    reworded = "Any ideas for our holiday?"
    assert team.ask(reworded).recommended == "Beaches"
    client.ask(team.ana, VACATION, session_id="s", tool={"name": "recommend", "arguments": {"question": VACATION}})
    assert "Which one" in client.ask(team.ana, "1 and 2", session_id="s")["answer"]
    assert "You chose “Mountains”" in client.ask(team.ana, "2", session_id="s")["answer"]
    assert team.ask(reworded).recommended == "Mountains"


@pytest.mark.parametrize("removal", ["not_me", "chat", "erase"])
def test_a_choice_is_in_its_persons_graph_alone(client: ApiClient, server: RunningServer, removal: str) -> None:
    team = create_team(client)
    path = f"/recommendations/{team.ask(VACATION).id}/choice"
    assert client.http.post(path, json={"words": "anything but beaches"}).status_code == 422
    client.http.post(path, json={"option": "Beaches"}).raise_for_status()
    entry = f"/twin/{team.ana}/profile/{client.http.post(path, json={'words': 'Zanzibar'}).json()['id']}"
    (fact,) = team.list_choices(server)
    assert "Zanzibar" in str(fact)
    assert team.ask("Any ideas for our holiday?").recommended == "Zanzibar"
    assert not team.list_choices(server, f"project-{team.project}") + team.list_choices(server, f"person-{team.ben}")

    client.opt_in(team.ana, team.project)
    question = VACATION
    assert "Zanzibar" in str(client.ask(team.ana, question))
    for sender in (team.ben, client.create_person(f"guest-{team.project}")):
        assert "Zanzibar" not in str(client.ask(team.ana, question, asker=sender))
    assert "Zanzibar" not in str(client.api.get_brief(team.project, topic=VACATION))

    if removal == "chat":
        client.ask(team.ana, "Forget everything about Zanzibar.")
    elif removal == "erase":
        client.http.delete(entry.replace("/profile/", "/memories/")).raise_for_status()
    else:
        client.http.patch(entry, json={"change": removal}).raise_for_status()
    assert team.list_choices(server) == []


def make_idea(label: str, start: str, end: str, **fields: object) -> dict[str, object]:
    return {"label": label, "text": f"{label}.", "start": f"2026-{start}T12:00", "end": f"2026-{end}T18:00"} | fields


IDEAS = {
    FIELDS: [{"label": label, "text": f"Show {label}.", "builds_on": [1]} for label in ("Pronouns", "Hobbies")],
    BARBECUE: [
        make_idea("Corn", "06-06", "06-06"),
        make_idea("Peanut skewers", "06-13", "06-13"),
        make_idea("Halloumi", "06-13", "06-13"),
    ],
    VACATION: [make_idea("Tyrol", "07-08", "07-14"), make_idea("Algarve", "07-11", "07-17")],
    TASKS: [make_idea("Ana does all", "06-08", "06-19", own_hours=40)],
}


def play_model(request: Request) -> ChatReply:
    """Answer a request as a scripted LLM.

    It finds every limit kept, so whatever is left out was left out by code.
    """
    asked = [message["content"] for message in request.body["messages"] if message["role"] == "user"]
    if request.schema_name == "Ideas" and "at most 12 hours" in asked[-1]:
        return ChatReply({"ideas": [make_idea("Ben does the logo", "06-08", "06-19", own_hours=12)]})
    if request.schema_name == "Ideas":
        return ChatReply({"ideas": IDEAS[json.loads(asked[0])["question"]]})
    if request.schema_name == "Judgements":
        return ChatReply(judge_all(json.loads(asked[0])))
    fixed = {
        "ExtractionResponse": {"statements": []},
        "ToolReply": {"calls": [{"name": "recommend", "arguments": {"question": FIELDS}}]},
        "DetectedCommand": {"command": {"action": "choose", "quote": SECOND}},
        "ToldOutcome": {"reply": "Here you are."},
        "SelectedTargets": {"ids": [2], "certain": True},
    }
    if project := re.search(r'"project": "(\w+)"', request.prompt):
        fixed["ToolReply"]["calls"][0]["arguments"]["project"] = project[1]
    calls = f"Here are some ideas. [tools] {json.dumps(fixed.pop('ToolReply'))}"
    return ChatReply(fixed.get(request.schema_name) or ("[command]" if asked[-1] == SECOND else calls))


def test_an_llms_proposals_are_checked_by_code_and_chosen_in_the_chat(tmp_path: Path) -> None:
    settings = SINGLE_PROCESS | NO_ENTITIES | NO_COMPACTION
    with ModelEndpoint(play_model) as model, running_server(tmp_path, **settings) as server:
        client = ApiClient.at(server.url)
        team = create_team(client)
        client.http.patch(
            "/settings", json={"llm": {"base_url": model.base_url, "name": "scripted"}}
        ).raise_for_status()
        advice = [team.ask(idea) for idea in IDEAS]
        proposed = [[advised.option for advised in one.recommendations] for one in advice]
        assert proposed == [["Pronouns", "Hobbies"], ["Halloumi"], ["Algarve"], ["Ben does the logo"]]
        prompts = " ".join(request.prompt for request in model.requests if request.schema_name == "Ideas")
        assert all(words in prompts for words in (NOTE, "lettering", '11 July 2026 to Friday 17 July 2026":"free"'))
        assert "kiwi" not in prompts

        assert client.ask(team.ana, FIELDS, session_id="s")["pick_list"] == ["1. Pronouns", "2. Hobbies"]
        assert "You chose “Hobbies”" in client.ask(team.ana, SECOND, session_id="s")["receipts"][0]["text"]
        assert team.ask(FIELDS).recommended == "Hobbies"
        assert team.list_choices(server)

        skill = next(
            entry["id"] for entry in client.profile(team.ben)["entries"] if "lettering" in entry["description"]
        )
        client.http.delete(f"/twin/{team.ben}/memories/{skill}").raise_for_status()
        assert client.http.post(f"/recommendations/{advice[-1].id}/choice", json={"words": "Tea"}).status_code == 404
        assert "Show Pronouns" not in client.http.get(f"/twin/{team.ana}/sessions/s").text
        client.http.close()
