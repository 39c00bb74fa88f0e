"""Background ingestion: the watched folder, connectors and nightly jobs."""

import json
from datetime import UTC, datetime

import pytest

from ingestion.events.chat import ChatTurnInput, build_message_event
from parley.events.chat import MessageAnswered, MessageSent, SessionSummarised
from parley.profile.extraction import Author
from parley.testing.waiting import wait_for
from tests.e2e import stores
from tests.e2e.conftest import IngestionEnv
from tests.e2e.exports import PHOTO, write_files
from tests.e2e.monitoring import get_connection
from tests.e2e.server import ApiClient, assert_accepted, assert_problem
from tests.fakes.http_server import Answer
from tests.fakes.web_site import page, robots


@pytest.fixture(scope="module")
def client(ingestion_env: IngestionEnv) -> ApiClient:
    return ingestion_env.client


# --- watched folder and connectors


def test_watched_files_are_ingested_for_the_folders_owner(ingestion_env: IngestionEnv, client: ApiClient) -> None:
    uid = client.create_person("wilma")
    write_files(ingestion_env.watched / uid, {"notes/today.md": "Date: 2026-05-20\n\nI love plums.\n"})
    write_files(ingestion_env.watched / "somebody-unknown", {"a.md": "I love pears.\n"})
    wait_for(lambda: client.list_preferences(uid) == ["like plums"], "the watched file is read")
    [entry] = client.profile(uid)["entries"]
    assert entry["evidence"]["source_file"] == "notes/today.md"
    write_files(
        ingestion_env.watched / uid, {"photo.psd": PHOTO, "notes/today.md": "Date: 2026-05-22\n\nI love figs.\n"}
    )
    wait_for(lambda: client.list_preferences(uid) == ["like figs"], "the changed file replaces the first")

    def count_failed() -> int:
        return sum(source.failed for source in client.api.get_ingestion_status(uid).sources.values())

    assert wait_for(count_failed, "the picture is rejected") == 1


def test_connected_website_is_ingested_and_refreshed(ingestion_env: IngestionEnv, client: ApiClient) -> None:
    uid = client.create_person("xaver")
    home = f"{ingestion_env.site.base_url}/xaver"
    ingestion_env.pages["/robots.txt"] = robots("User-agent: *\nDisallow: /private\n")
    ingestion_env.pages["/xaver"] = page("Welcome to my own corner of the web. I love sourdough bread.", "/private")
    ingestion_env.pages["/private"] = page("I love secrets.")
    created = client.http.put(f"/people/{uid}/sources/website/{home}", json={}).raise_for_status().json()
    assert (created["kind"], created["name"], created["every_s"]) == ("website", home, 86_400)
    client.api.connect(uid, "website", home, every_s=7200)
    wait_for(lambda: client.list_preferences(uid) == ["like sourdough bread"], "the page is read")
    wait_for(lambda: get_connection(client, uid)["polled_at"], "the crawl has ended")
    assert get_connection(client, uid)["code"] is None
    assert "sourdough" in client.ask(uid, "What do you think about sourdough bread?")["answer"]
    ingestion_env.pages["/xaver"] = page("Welcome to my own corner of the web. I can't stand sourdough bread.")
    assert client.api.connect(uid, "website", home).every_s == 7200
    wait_for(lambda: client.list_preferences(uid) == ["dislike sourdough bread"], "the changed page is read")
    assert "/private" not in [request.target for request in ingestion_env.site.requests]
    assert client.http.delete(f"/people/{uid}/sources/website/{home}").status_code == 204
    assert_problem(client.http.delete(f"/people/{uid}/sources/website/{home}"), 404)
    assert client.list_preferences(uid) == ["dislike sourdough bread"]


def test_forbidden_address_is_rejected(ingestion_env: IngestionEnv, client: ApiClient) -> None:
    uid = client.create_person("yara")
    port = ingestion_env.site.port
    for address, code in ((f"http://10.0.0.1:{port}/", "forbidden_address"), ("http://127.0.0.1:1/", "bad_connection")):
        assert assert_problem(client.http.put(f"/people/{uid}/sources/website/{address}", json={}), 422)["code"] == code
    ingestion_env.pages["/yara"] = Answer(
        302, headers={"location": f"http://10.0.0.1:{port}/inside"}, media_type="text/html"
    )
    client.http.put(f"/people/{uid}/sources/website/{ingestion_env.site.base_url}/yara", json={}).raise_for_status()
    wait_for(lambda: get_connection(client, uid)["code"], "the poll fails")
    assert client.list_preferences(uid) == []


def test_failing_source_is_dead_lettered_and_can_be_redriven(ingestion_env: IngestionEnv, client: ApiClient) -> None:
    uid = client.create_person("zeno")
    home = f"{ingestion_env.site.base_url}/zeno"
    ingestion_env.pages["/zeno"] = Answer(503, b"Out of order", "text/html")
    client.http.put(f"/people/{uid}/sources/website/{home}", json={}).raise_for_status()
    letters = wait_for(lambda: client.http.get(f"/people/{uid}/ingestion").json()["dead_letters"], "it is given up")
    assert [(letter["task"], letter["source"], letter["name"], letter["attempts"]) for letter in letters] == [
        ("poll", "website", home, 3)
    ]
    assert "503" in letters[0]["reason"]
    assert "503" in get_connection(client, uid)["reason"]
    ingestion_env.pages["/zeno"] = page("My name is Zeno, and this is my page. I love walnut cake.")
    assert_accepted(client.http.post("/dead-letters/redrive", params={"person": uid}))
    wait_for(lambda: "like walnut cake" in client.list_preferences(uid), "the page is read")
    assert get_connection(client, uid)["reason"] is None


def test_credentials_appear_in_no_response_or_log(ingestion_env: IngestionEnv, client: ApiClient) -> None:
    uid = client.create_person("abel")
    secret = "1//a-refresh-token-nobody-may-see"
    ingestion_env.pages["/token"] = Answer(400, json.dumps({"error": "invalid_grant"}).encode())
    endpoint = f"/people/{uid}/sources/google_calendar/primary"
    created = client.http.put(endpoint, json={"wanted": {"refresh_token": secret}})
    assert created.status_code == 200, created.text
    result = wait_for(lambda: found if (found := get_connection(client, uid))["code"] else None, "the poll is refused")
    assert result["code"] == "access_denied"
    assert result["wanted"] == {"calendar": "primary"}
    wrong = client.http.put(endpoint, json={"wanted": {"refresh_token": secret, "colour": "red"}})
    assert assert_problem(wrong, 422)["code"] == "bad_connection"
    everything = [created.text, wrong.text, json.dumps(result), client.http.get("/ingestion").text]
    everything += [path.read_text(errors="replace") for path in ingestion_env.server.state.glob("*.log*")]
    assert not [text for text in everything if secret in text or "its-own-secret" in text]


def test_unconfigured_or_unknown_connector_is_rejected(client: ApiClient) -> None:
    uid = client.create_person("berta")
    result = assert_problem(client.http.put(f"/people/{uid}/sources/twitter/berta_b", json={}), 409)
    assert result["code"] == "not_configured"
    assert "PARLEY_CONNECTORS__TWITTER__BEARER_TOKEN" in result["what_to_do"]
    assert_problem(client.http.put(f"/people/{uid}/sources/myspace/berta", json={}), 404)
    assert_problem(client.http.put("/people/nobody-here/sources/website/berta.example", json={}), 404)
    assert_problem(client.http.put(f"/people/{uid}/sources/website/berta.example", json={"every_s": 5}), 422)


# --- at night


def wait_for_idle_queue(client: ApiClient) -> None:
    """Wait until the queue has nothing to do."""

    def is_idle() -> bool:
        result = client.http.get("/ingestion").raise_for_status().json()
        return result["waiting"] == result["running"] == 0

    wait_for(is_idle, "the queue is worked off")


def make_turn(uid: str, text: str, at: datetime) -> ChatTurnInput:
    return ChatTurnInput(
        person=Author(uid=uid, name=uid.title()),
        session_id="winter",
        message_id=f"m{at:%d}",
        role="person",
        sender=uid,
        turn=1,
        content=text,
        said_at=at,
    )


def test_expired_memories_are_trimmed_but_turns_are_kept(ingestion_env: IngestionEnv, client: ApiClient) -> None:
    uid = client.create_person("carl")
    winter = datetime(2026, 1, 10, 12, tzinfo=UTC)
    stores.append(
        ingestion_env.server, [build_message_event(make_turn(uid, "It is raining in Porto again.", winter))], winter
    )
    client.ask(uid, "I love rain.", session_id="today")
    client.wait_for_projections()
    before = {row[1] for row in stores.memories(ingestion_env.server, uid)}
    assert "It is raining in Porto again." in before
    assert_accepted(client.http.post("/ingestion/trim"))

    def list_remembered() -> set[str]:
        return {row[1] for row in stores.memories(ingestion_env.server, uid)}

    wait_for(lambda: "It is raining in Porto again." not in list_remembered(), "what has expired is trimmed")
    assert "I love rain." in list_remembered()
    kept = [event.session_id for event in stores.read_events(ingestion_env.server, uid, MessageSent, MessageAnswered)]
    assert kept == ["winter", "today", "today"]
    assert client.profile(uid)["stats"]["chat_turns"] == 3
    assert client.list_preferences(uid) == ["like rain"]


MESSAGES = (
    "I want to hike the Rota Vicentina in September with Mia.",
    "We decided to take the night train to Lagos on the fourth.",
    "I would rather sleep in small guesthouses than in a tent.",
    "My boots are too old, so I have to buy new ones before August.",
    "Let's book the first two nights this week.",
)


def test_session_is_summarised_again_only_after_new_turns(ingestion_env: IngestionEnv, client: ApiClient) -> None:
    uid = client.create_person("dora")
    for message in MESSAGES:
        client.ask(uid, message, session_id="hiking")
    turns = client.profile(uid)["stats"]["chat_turns"]
    for _ in range(2):
        assert_accepted(client.http.post("/ingestion/summarise"))
        wait_for(lambda: stores.read_events(ingestion_env.server, uid, SessionSummarised), "the session is summarised")
        wait_for_idle_queue(client)
    [summary] = stores.read_events(ingestion_env.server, uid, SessionSummarised)
    assert summary.session_id == "hiking"
    assert summary.evidence
    assert any(message.rstrip(".") in summary.text for message in MESSAGES), summary.text
    client.wait_for_projections()
    assert [row[1] for row in stores.memories(ingestion_env.server, uid) if row[3] == "summary"] == [summary.text]
    assert client.profile(uid)["stats"]["chat_turns"] == turns
    for message in (
        "I changed my mind: October has cooler weather, cheaper rooms and emptier trails.",
        "Mia agreed to go in October.",
    ):
        client.ask(uid, message, session_id="hiking")
    assert_accepted(client.http.post("/ingestion/summarise"))
    wait_for(
        lambda: len(stores.read_events(ingestion_env.server, uid, SessionSummarised)) == 2,
        "the session is summarised again",
    )
    client.wait_for_projections()
    result = [row[1] for row in stores.memories(ingestion_env.server, uid) if row[3] == "summary"]
    assert result == [stores.read_events(ingestion_env.server, uid, SessionSummarised)[-1].text]


def test_only_periodic_tasks_can_be_triggered(client: ApiClient) -> None:
    assert_problem(client.http.post("/ingestion/read_file"), 404)
