"""Proposals for four kinds of question, and the choices that follow them."""

import json
from dataclasses import dataclass
from typing import Any
from uuid import uuid4

from parley.testing import Call, Scenario, ScriptedLlm
from parley.testing.server import RunningServer
from tests.e2e import stores
from tests.e2e.server import ApiClient
from tests.fakes.judgements import judge_all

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


def make_idea(label: str, start: str, end: str, **fields: object) -> dict[str, object]:
    return {"label": label, "text": f"{label}.", "start": f"2026-{start}T12:00", "end": f"2026-{end}T18:00"} | fields


IDEAS = {
    FIELDS: [{"label": label, "text": f"Show {label}.", "builds_on": [1]} for label in ("Pronouns", "Hobbies")],
    BARBECUE: [
        make_idea("Corn", "06-06", "06-06"),
        make_idea("Peanut skewers", "06-13", "06-13", dishes=[{"label": "Skewers", "contains": ["peanut"]}]),
        make_idea("Halloumi", "06-13", "06-13"),
    ],
    VACATION: [make_idea("Tyrol", "07-08", "07-14"), make_idea("Algarve", "07-11", "07-17")],
    TASKS: [
        make_idea("Ana does all", "06-08", "06-19", own_hours=40),
        make_idea("Ben does the logo", "06-08", "06-19", own_hours=12),
    ],
}


def write_ideas(call: Call) -> object:
    return {"ideas": IDEAS[call.data["question"]]}


def test_an_llms_proposals_are_checked_by_code_and_chosen_in_the_chat(
    server: RunningServer, client: ApiClient, llm: ScriptedLlm
) -> None:
    team = create_team(client)
    recommend = {"name": "recommend", "arguments": {"question": FIELDS, "project": team.project}}
    replies = {FIELDS: f"Here are some ideas. [tools] {json.dumps({'calls': [recommend]})}", SECOND: "[command]"}
    answers = {
        "Ideas": write_ideas,
        "Judgements": lambda call: judge_all(call.data),  # All limits are kept, so only code rules an idea out.
        "DetectedCommand": {"command": {"action": "choose", "quote": SECOND}},
        "SelectedTargets": {"ids": [2], "certain": True},
    }
    llm.play(Scenario(replies=replies, answers=answers))

    advice = [team.ask(idea) for idea in IDEAS]
    ideas = {advised.option: advised for one in advice for advised in one.recommendations}
    possible = [label for label, idea in ideas.items() if idea.status != "vetoed"]
    assert possible == ["Pronouns", "Hobbies", "Halloumi", "Algarve", "Ben does the logo"]
    assert "peanut" in ideas["Peanut skewers"].obstacles[0]
    assert "6 hours" in ideas["Ana does all"].obstacles[0]
    assert ideas["Tyrol"].summary == "Tyrol: ruled out. Your calendar has something then. Tyrol.", "and not what"
    prompts = " ".join(llm.list_prompts("Ideas"))
    assert all(words in prompts for words in (NOTE, "lettering", '11 July 2026 to Friday 17 July 2026":"free"'))
    assert "Ben: 2026-" in prompts, "a member's words come with their day"
    assert "kiwi" not in prompts

    assert client.ask(team.ana, FIELDS, session_id="s")["pick_list"] == ["1. Pronouns", "2. Hobbies"]
    assert "You chose “Hobbies”" in client.ask(team.ana, SECOND, session_id="s")["receipts"][0]["text"]
    client.ask(team.ana, FIELDS, session_id="s")
    tapped = client.ask(team.ana, "2", session_id="s")
    assert (tapped["answer"], len(tapped["receipts"])) == ("", 1)
    team.ask(FIELDS)
    assert '"chose":["Hobbies"]' in llm.list_prompts("Judgements")[-1]
    assert team.list_choices(server)

    skill = next(entry["id"] for entry in client.profile(team.ben)["entries"] if "lettering" in entry["description"])
    client.http.delete(f"/twin/{team.ben}/memories/{skill}").raise_for_status()
    assert client.http.post(f"/recommendations/{advice[-1].id}/choice", json={"words": "Tea"}).status_code == 404
    assert "Show Pronouns" not in client.http.get(f"/twin/{team.ana}/sessions/s").text
