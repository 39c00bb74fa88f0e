"""A twin knows what holds and where, also across the server's eraser, its crawler and several projects.

It is Monday, 1 June 2026. The rules themselves are in `tests/unit/profile/test_what_holds.py`.
"""

from typing import Any
from uuid import uuid4

import pytest

from parley.testing import Scenario, ScriptedEndpoint, entry
from parley.testing.waiting import wait_for
from tests.e2e.conftest import IngestionEnv
from tests.e2e.exports import make_busy_calendar
from tests.e2e.server import ApiClient
from tests.fakes.http_server import Answer
from tests.fakes.web_site import page
from tests.integration.imports import message, telegram

type Json = dict[str, Any]

MONDAY = "2026-07-06"
FRIDAY = "2026-07-10"
WELCOME = "Welcome to my own corner of the web."


@pytest.fixture(scope="module")
def client(keyless_client: ApiClient) -> ApiClient:
    return keyless_client


class Team:
    """A new project of Ana and Ben. What is said, entered and uploaded is Ana's."""

    def __init__(self, client: ApiClient) -> None:
        self.client = client
        self.id = f"t{uuid4().hex[:8]}"
        self.ana = client.create_person(f"ana-{self.id}", "Ana Sousa", "Europe/Berlin")
        self.ben = client.create_person(f"ben-{self.id}", "Ben Hall", "Europe/Berlin")
        client.create_project(self.id, self.ana, self.ben)

    def say(self, text: str) -> None:
        self.client.ask(self.ana, text)

    def post(self, project: str, text: str) -> None:
        self.client.create_project(project, self.ana, self.ben)
        self.client.api.post_message(project, person=self.ana, text=text)
        self.say("Hello")  # A twin reads its person's posts before it answers.

    def enter(self, person: str, **value: object) -> None:
        body = {"entries": [{"value": value}]}
        self.client.http.post(f"/twin/{person}/profile/entries", json=body).raise_for_status()

    def upload(self, name: str, content: str | bytes) -> None:
        self.client.upload(self.ana, {name: content})

    def list_entries(self) -> dict[str, Json]:
        return {
            entry["description"]: entry for entry in self.client.profile(self.ana)["entries"] if not entry["superseded"]
        }

    def describe(self) -> list[str]:
        return sorted(self.list_entries())

    def correct(self, description: str, change: str) -> None:
        path = f"/twin/{self.ana}/profile/{self.list_entries()[description]['id']}"
        self.client.http.patch(path, json={"change": change}).raise_for_status()

    def decide(self, question: str, project: str = "", **fields: Any) -> Json:
        return self.client.decide(project or self.id, question, [self.ana, self.ben], seed=1, **fields)

    def choose_day(self, project: str = "", occasion: str = "review") -> Json:
        """Decide between two days, of which Ben can only come on the Tuesday."""
        self.client.upload(self.ben, {"ben.ics": make_busy_calendar(("20260708T060000Z", "20260708T160000Z", "Audit"))})
        return self.decide(f"When is the {occasion}: 7 July 2026 10:00-11:00 or 8 July 2026 10:00-11:00?", project)

    def plan(self, hours: int, project: str = "") -> Json:
        facts = {"tasks": [{"label": "Rigging", "hours": hours, "days": {"start": MONDAY, "end": FRIDAY}}]}
        lists = [{"name": "Tasks", "kind": "tasks", "options": [{"text": "Rigging", "facts": facts}]}]
        return self.decide("Who does what?", project, lists=lists)


def list_tasks(room: Json) -> list[tuple[str, str, str]]:
    tasks = [task for option in room["result"]["adopted"] for task in option["facts"]["tasks"]]
    return [(room["config"]["names"][task["owner"]], task["days"]["start"], task["days"]["end"]) for task in tasks]


@pytest.fixture
def team(client: ApiClient) -> Team:
    return Team(client)


class Site(Team):
    """A team on a server that may read Ana's website, which begins at `home`."""

    def __init__(self, env: IngestionEnv) -> None:
        super().__init__(env.client)
        self.pages = env.pages
        self.home = f"/~{self.ana}/"
        self._host = env.site.base_url

    def crawl(self, start_page: Answer) -> None:
        def is_read() -> bool:
            status = self.client.api.get_ingestion_status(self.ana)
            [source] = status.connections
            return bool(source.polled_at) and all(upload.done for upload in status.uploads)

        self.pages[self.home] = start_page
        path = f"/people/{self.ana}/sources/website/{self._host}{self.home}"
        self.client.http.put(path, json={}).raise_for_status()
        wait_for(is_read, "the site is read")
        self.client.http.delete(path).raise_for_status()


@pytest.fixture
def site(ingestion_env: IngestionEnv) -> Site:
    return Site(ingestion_env)


# --- a correction outlasts reading its source again


def write_note(*sentences: str) -> tuple[str, str]:
    return "about-me.md", "\n\n".join(["# About me", *sentences])


def export_chat(*sentences: str) -> tuple[str, bytes]:
    own = (message(number, "Ana Sousa", text) for number, text in enumerate(sentences, 2))
    return "result.json", telegram(message(1, "Ben Hall", "Morning."), *own)


@pytest.mark.parametrize("write", [write_note, export_chat])
def test_a_longer_file_does_not_bring_back_what_was_forgotten(team: Team, write: Any) -> None:
    team.upload(*write("I love figs.", "I love rowing."))
    team.say("Forget what I said about figs")
    team.say("Thanks")
    assert team.describe() == ["Loves rowing"]
    team.upload(*write("I love figs.", "I love rowing.", "I love jazz."))
    assert team.describe() == ["Loves jazz", "Loves rowing"]


@pytest.mark.parametrize("in_chat", [False, True])
def test_a_changed_home_page_does_not_bring_back_an_ended_diet(
    site: Site, llm: ScriptedEndpoint, in_chat: bool
) -> None:
    site.crawl(page(f"{WELCOME} I am vegetarian."))
    assert site.describe() == ["Vegetarian"]
    if in_chat:
        ending = entry("fact", "Is no longer vegetarian", more={"replaces": [1]})
        llm.play(Scenario(sentences={"I am no longer vegetarian.": ending}))
        site.say("I am no longer vegetarian.")
    else:
        site.correct("Vegetarian", "not_any_more")
    site.crawl(page(f"{WELCOME} I am vegetarian. I love jazz."))
    assert "Loves jazz" in site.describe()
    assert "Vegetarian" not in site.describe()


# --- a limit has a scope


def test_each_project_keeps_its_hours(team: Team) -> None:
    team.enter(team.ben, type="capacity", amount=1, per="total")  # Only Ana has time for a task.
    job = f"job-{team.id}"
    team.post(team.id, "I can work 3 hours a week on this project.")
    team.post(job, "I can work 25 hours a week on this project.")
    assert sorted(entry["value"]["amount"] for entry in team.list_entries().values()) == [3, 25]
    assert list_tasks(team.plan(25)) == []
    assert list_tasks(team.plan(25, project=job)) == [("Ana Sousa", MONDAY, FRIDAY)]


def test_weekends_for_the_choir_bind_only_the_choir(team: Team) -> None:
    team.post(f"choir-{team.id}", "For choir rehearsals I can only do weekends.")
    assert team.choose_day(f"choir-{team.id}", "choir rehearsal")["winner"] is None
    room = team.choose_day()
    assert (room["winner"], room["result"]["provisional"]) == ("7 July 2026 10:00-11:00", False)
