"""Faults reported for other memories, planners and crawlers: a twin knows what holds, where, when and for whom.

It is Monday, 1 June 2026, 10:00 in Berlin.
"""

import json
from collections.abc import Iterator
from datetime import date
from typing import Any
from uuid import uuid4

import pytest

from parley.testing import Scenario, ScriptedEndpoint, entry
from parley.testing.waiting import wait_for
from tests.e2e.conftest import IngestionEnv
from tests.e2e.exports import make_busy_calendar
from tests.e2e.server import ApiClient, assert_accepted
from tests.fakes.extraction import answer_extraction, claim
from tests.fakes.http_server import Answer
from tests.fakes.model_endpoint import ChatReply, ModelEndpoint, Request
from tests.fakes.web_site import page
from tests.integration.imports import message, telegram

type Json = dict[str, Any]

MONDAY = "2026-07-06"
FRIDAY = "2026-07-10"
NEXT_FRIDAY = "2026-07-17"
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

    def enter(self, *, person: str = "", until: str | None = None, **value: object) -> None:
        body = {"entries": [{"value": value, "valid_until": until}]}
        self.client.http.post(f"/twin/{person or self.ana}/profile/entries", json=body).raise_for_status()

    def upload(self, name: str, content: str | bytes) -> None:
        self.client.upload(self.ana, {name: content})

    def tweet(self, year: int, *texts: str) -> None:
        at = f"{date(year, 3, 2):%a %b %d} 12:00:00 +0000 {year}"
        tweets = [{"tweet": {"id_str": str(n), "created_at": at, "full_text": text}} for n, text in enumerate(texts, 1)]
        self.upload("tweets.js", f"window.YTD.tweets.part0 = {json.dumps(tweets)}")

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

    def count_questions(self, room: Json) -> int:
        asked = self.client.api.list_questions(self.ana, room=room["room_id"])
        return sum(question.kind in ("ballot", "unknown") for question in asked)

    def plan(
        self, hours: int, start: str = MONDAY, end: str = FRIDAY, task: str = "Rigging", project: str = ""
    ) -> Json:
        facts = {"tasks": [{"label": task, "hours": hours, "days": {"start": start, "end": end}}]}
        lists = [{"name": "Tasks", "kind": "tasks", "options": [{"text": task, "facts": facts}]}]
        return self.decide("Who does what?", project, lists=lists)


def list_tasks(room: Json) -> list[tuple[str, str, str]]:
    tasks = [task for option in room["result"]["adopted"] for task in option["facts"]["tasks"]]
    return [(room["config"]["names"][task["owner"]], task["days"]["start"], task["days"]["end"]) for task in tasks]


def get_result(room: Json) -> tuple[str | None, str]:
    return room["winner"], "provisional" if room["result"]["provisional"] else "firm"


@pytest.fixture
def team(client: ApiClient) -> Team:
    return Team(client)


@pytest.fixture
def workers(team: Team) -> Team:
    """Return the team with Ben's hours limited, so that only Ana has time for a task."""
    team.enter(person=team.ben, type="capacity", amount=1, per="total")
    return team


@pytest.fixture
def endpoint(client: ApiClient) -> Iterator[ModelEndpoint]:
    """An LLM that understands three sentences, and one of them only if it is told the time of day."""

    def reply(request: Request) -> ChatReply:
        if request.schema_name != "ExtractionResponse":
            return ChatReply("Noted.")
        claims = [
            claim("fact", "live in Ghent", "Lives in Ghent", detail="home"),
            claim("fact", "living in Riga", "Lives in Riga", detail="home") | {"more": {"until": "2026-04-30"}},
        ]
        if "10:00" in request.body["messages"][-1]["content"]:
            claims.append(
                {"kind": "unavailable", "quote": "next two hours", "dates": ["2026-06-01T10:00/2026-06-01T12:00"]}
            )
        return ChatReply(answer_extraction(request.prompt, claims))

    with ModelEndpoint(reply) as endpoint:
        client.api.change_settings(llm={"base_url": endpoint.base_url, "name": "scripted"})
        yield endpoint
        client.api.change_settings(llm=None)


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


def test_a_longer_note_does_not_bring_back_what_was_disowned(team: Team) -> None:
    team.upload(*write_note("I love figs.", "I love rowing."))
    team.correct("Loves figs", "not_me")
    team.upload(*write_note("I love figs.", "I love rowing.", "I love jazz."))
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


def test_hours_posted_in_a_project_limit_its_plans(workers: Team) -> None:
    workers.post(workers.id, "I can work 3 hours a week on this project.")
    assert list_tasks(workers.plan(15)) == []


def test_each_project_keeps_its_hours(workers: Team) -> None:
    job = f"job-{workers.id}"
    workers.post(workers.id, "I can work 3 hours a week on this project.")
    workers.post(job, "I can work 25 hours a week on this project.")
    assert sorted(entry["value"]["amount"] for entry in workers.list_entries().values()) == [3, 25]
    assert list_tasks(workers.plan(25)) == []
    assert list_tasks(workers.plan(25, project=job)) == [("Ana Sousa", MONDAY, FRIDAY)]


def test_weekends_for_the_choir_bind_only_the_choir(team: Team) -> None:
    team.post(f"choir-{team.id}", "For choir rehearsals I can only do weekends.")
    assert team.choose_day(f"choir-{team.id}", "choir rehearsal")["winner"] is None
    assert get_result(team.choose_day()) == ("7 July 2026 10:00-11:00", "firm")


@pytest.mark.parametrize(("cheap", "dear"), [("lunch", "dinner"), ("a gift", "a laptop")])
def test_each_budget_holds_for_its_own_occasion(team: Team, cheap: str, dear: str) -> None:
    team.say(f"I can spend at most 12 euros on {cheap}.")
    team.say(f"I can spend at most 70 euros on {dear}.")
    assert sorted(float(entry["value"]["amount"]) for entry in team.list_entries().values()) == [12, 70]
    for occasion, ruled_out in ((cheap, ["Birch", "Cedar"]), (dear, ["Cedar"])):
        room = team.decide(f"Where do we buy {occasion}: Alder (€10 each), Birch (€40 each) or Cedar (€90 each)?")
        assert sorted(label.split()[0] for label in room["result"]["ruled_out"]) == ruled_out


# --- what holds for a while does not end what lasts


@pytest.mark.parametrize(
    ("is_injured", "day", "winner"),
    [(False, "6 June", "hiking"), (True, "6 June", "bowling"), (True, "11 July", "hiking")],
)
def test_a_passing_dislike_holds_only_until_its_end(team: Team, is_injured: bool, day: str, winner: str) -> None:
    team.enter(type="preference", subject="hiking", score=1)
    team.enter(type="preference", subject="bowling", score=0.3)
    if is_injured:
        team.enter(type="preference", subject="hiking", score=-1, until="2026-06-15T00:00:00Z")
    assert team.decide(f"What do we do on {day} 2026: hiking or bowling?")["winner"] == winner


@pytest.mark.usefixtures("endpoint")
def test_home_is_home_again_after_a_stay_abroad(team: Team) -> None:
    chat = "{0}, 12:00 - Ben Hall: Any news?\n{0}, 12:01 - Ana Sousa: {1}\n"
    team.upload("WhatsApp Chat with Club.txt", chat.format("20/01/2025", "I live in Ghent."))
    assert team.describe() == ["Lives in Ghent"]
    team.upload("WhatsApp Chat with Ben.txt", chat.format("20/02/2026", "I am living in Riga until the end of April."))
    assert "Lives in Riga" in str(team.client.profile(team.ana)["entries"])
    assert team.describe() == ["Lives in Ghent"]


# --- a statement has an age and a time of day


def test_an_old_routine_brings_one_question_and_no_veto(team: Team) -> None:
    team.tweet(2014, "I can't do Tuesdays.")
    room = team.choose_day()
    assert get_result(room) == ("7 July 2026 10:00-11:00", "provisional")
    assert team.count_questions(room) == 1


def test_a_recent_routine_is_a_veto(team: Team) -> None:
    team.tweet(2026, "I can't do Tuesdays.")
    assert team.choose_day()["result"]["outcome"] == "all_vetoed"


@pytest.mark.usefixtures("endpoint")
def test_the_next_hours_begin_at_the_time_of_writing(team: Team) -> None:
    team.say("I am at the garage for the next two hours.")
    [(description, entry)] = team.list_entries().items()
    assert entry["value"]["state"] == "unavailable"
    assert "10:00" in description
    assert "12:00" in description


def test_old_chatter_is_no_limit(team: Team) -> None:
    team.tweet(2011, "I love rowing.", 'I have 380 "friends".', "A ~$190 scanner.", "I can't log in to the wifi ...")
    [question] = team.client.api.list_questions(team.ana)
    team.client.api.answer_question(team.ana, question=question.id, answer="that is all")
    team.client.ask(team.ben, "I love sushi.")
    room = team.decide("Dinner on 7 July 2026 19:00: sushi (€25) or pizza (€18)?")
    assert team.describe() == ["Loves rowing"]
    assert room["winner"].startswith("sushi")
    assert not room["result"]["provisional"]


# --- other people's pages and words


def test_a_crawl_reads_what_is_below_its_address_and_no_neighbour(site: Site) -> None:
    about = f"{site.home}about/"
    neighbour = f"/~{site.ben}/"
    site.pages[about] = page(f"{WELCOME} I am allergic to celery.")
    site.pages[neighbour] = page(f"{WELCOME} I am allergic to peanuts.")
    site.crawl(page(f"{WELCOME} I love rowing.", about, neighbour))
    assert site.describe() == ["Allergic to celery", "Loves rowing"]


def test_a_start_page_that_only_refreshes_is_followed(site: Site) -> None:
    site.pages[f"{site.home}en/"] = page(f"{WELCOME} I love rowing.")
    site.crawl(Answer(200, b'<html><head><meta http-equiv="refresh" content="0; url=en/"></head></html>', "text/html"))
    assert site.describe() == ["Loves rowing"]


@pytest.mark.parametrize("comment", ["", "What a story. "])
def test_a_retweet_is_not_hers(team: Team, comment: str) -> None:
    team.tweet(2012, "I love rowing.", f"{comment}RT @benhall: What a day. I am allergic to peanuts.")
    assert team.describe() == ["Loves rowing"]


@pytest.mark.parametrize(("name", "is_hers"), [("ANA SOUSA", True), ("BEN HALL", False)])
def test_somebody_elses_cv_teaches_her_twin_nothing(team: Team, name: str, is_hers: bool) -> None:
    text = f"CURRICULUM VITAE\n\n{name}\nMobile: +44 7700 900456\n\nSkills\nI am an expert at carpentry.\n"
    upload = assert_accepted(team.client.post_upload(team.ana, {"cv.txt": text}))["upload_id"]
    team.client.wait_for_upload(upload)
    assert team.client.list_preferences(team.ana) == (["skill carpentry"] if is_hers else [])


# --- a task plan counts free hours

WHOLE_WEEK = "DTSTART;VALUE=DATE:20260706\nDTEND;VALUE=DATE:20260711"
ABSENCES = {
    "vacation marked as free": f"{WHOLE_WEEK}\nSUMMARY:Vacation in Wales\nTRANSP:TRANSPARENT",
    "leave marked as busy": f"{WHOLE_WEEK}\nSUMMARY:Annual leave\nTRANSP:OPAQUE",
    "daily course": "DTSTART:20260706T070000Z\nDTEND:20260706T150000Z\nRRULE:FREQ=DAILY;COUNT=5\nSUMMARY:Course",
}


@pytest.mark.parametrize("absence", ABSENCES)
def test_a_task_waits_for_the_week_after_an_absence(workers: Team, absence: str) -> None:
    workers.enter(type="capacity", amount=40, per="week")
    event = f"BEGIN:VEVENT\nUID:away@test\n{ABSENCES[absence]}\nEND:VEVENT"
    workers.upload("ana.ics", f"BEGIN:VCALENDAR\nVERSION:2.0\nPRODID:-//test//EN\n{event}\nEND:VCALENDAR\n")
    assert list_tasks(workers.plan(40)) == []
    assert list_tasks(workers.plan(40, end=NEXT_FRIDAY)) == [("Ana Sousa", MONDAY, NEXT_FRIDAY)]


def test_five_evenings_hold_ten_hours(workers: Team) -> None:
    evenings = {"rrule": "FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR", "start_time": "19:00", "end_time": "21:00"}
    workers.enter(type="availability", state="only", recurrences=[evenings])
    assert list_tasks(workers.plan(11)) == []
    assert list_tasks(workers.plan(10)) == [("Ana Sousa", MONDAY, FRIDAY)]


def test_a_working_week_may_begin_on_sunday(workers: Team) -> None:
    days = {"rrule": "FREQ=WEEKLY;BYDAY=SU,MO,TU,WE,TH", "start_time": "09:00", "end_time": "17:00"}
    workers.enter(type="availability", state="only", routine="work", recurrences=[days])
    assert list_tasks(workers.plan(40, "2026-07-05", "2026-07-09")) == [("Ana Sousa", "2026-07-05", "2026-07-09")]


def test_hours_given_to_one_plan_are_not_given_to_the_next(team: Team) -> None:
    for person in (team.ana, team.ben):
        team.enter(person=person, type="capacity", amount=10, per="week")
    team.enter(type="skill", name="writing", level="expert")
    assert list_tasks(team.plan(10, task="Write the handbook")) == [("Ana Sousa", MONDAY, FRIDAY)]
    assert list_tasks(team.plan(10, task="Write the annual report")) == [("Ben Hall", MONDAY, FRIDAY)]
