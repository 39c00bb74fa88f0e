"""All processes are killed during a large import. The result equals that of an undisturbed server."""

import json
import random
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from itertools import product
from typing import Any

import httpx
import pytest

from parley.testing import ScriptedEndpoint
from parley.testing.server import SINGLE_PROCESS, RunningServer, running_server
from parley.testing.waiting import wait_for
from tests.e2e import stores
from tests.e2e.conftest import IngestionEnv
from tests.e2e.exports import (
    ExportedMessage,
    make_calendar,
    make_event,
    make_telegram_export,
    make_twitter_archive,
    make_whatsapp_export,
)
from tests.e2e.server import ApiClient, assert_accepted
from tests.e2e.stalls import stall_events

pytestmark = pytest.mark.own_process("It kills a whole server, and compares its stores with those of a new one.")

PERSON = "ilsa"
NAME = "Ilsa Berg"
MESSAGES = 60
NOTES = 24
EVENTS = 20
TWEETS = 16
ITEMS = 3 * MESSAGES + NOTES + EVENTS + TWEETS
ITEM_KINDS = ["item_imported", "chunk_imported", "appointment_imported"]
TIMEOUT_S = 600.0
"""Far more than it takes: only a hanging server times out."""

THINGS = ("tea", "coffee", "sushi", "sourdough", "karaoke", "rowing", "chess", "opera", "jazz", "hiking", "camping")
PLACES = ("Porto", "Graz", "Bergen", "Split", "Ghent", "Cork", "Turin", "Varna")


class ChatGenerator:
    """Seeded small talk with occasional preferences, some of which supersede earlier ones.

    None is stated twice. A repetition takes the date of the file that was read first, and that order is not guaranteed.
    """

    def __init__(self, seed: int) -> None:
        self._rng = random.Random(seed)
        self._tastes = list(product(("love", "hate"), THINGS, PLACES[:3]))
        self._rng.shuffle(self._tastes)

    def line(self, number: int) -> str:
        if number % 6 == 0:
            verb, thing, place = self._tastes.pop()
            return f"I {verb} {thing} in {place}."

        thing = self._rng.choice(THINGS)
        place = self._rng.choice(PLACES)
        return f"Number {number}: the market of {place} had {thing} for {self._rng.randrange(2, 90)} euros."

    def chat(self) -> Iterator[tuple[str, str]]:
        for number in range(MESSAGES):
            yield (NAME if self._rng.random() < 0.6 else "Ben Holt"), self.line(number)


def make_files() -> dict[str, str | bytes]:
    """Return chats, notes, a calendar and tweets. One group message was edited since its first upload."""
    generator = ChatGenerator(4)
    start = datetime(2026, 2, 1, 8, tzinfo=UTC)
    group = [ExportedMessage(number, by, text) for number, (by, text) in enumerate(generator.chat(), start=1)]
    group[0] = ExportedMessage(1, NAME, "I hate lighthouses.", edited=600)
    june = datetime(2026, 6, 2, 10, tzinfo=UTC)
    times = [june + timedelta(days=number) for number in range(EVENTS)]
    return {
        "WhatsApp Chat with Ben.txt": make_whatsapp_export(generator.chat(), start),
        "WhatsApp Chat with Ben Holt.txt": make_whatsapp_export(generator.chat(), start + timedelta(days=30)),
        "result.json": make_telegram_export(group),
        "twitter.zip": make_twitter_archive([generator.line(number) for number in range(TWEETS)], "ilsa_b"),
        "home.ics": make_calendar(
            *(
                make_event(
                    f"e{at:%j}", f"Choir {at:%j}", f"{at:%Y%m%dT%H%M%SZ}", f"{at + timedelta(hours=1):%Y%m%dT%H%M%SZ}"
                )
                for at in times
            )
        ),
    } | {f"notes/{number}.md": make_note(generator, start + timedelta(days=number), number) for number in range(NOTES)}


def make_note(generator: ChatGenerator, day: datetime, number: int) -> str:
    return f"Date: {day:%Y-%m-%d}\n\n{generator.line(6)}\n{generator.line(number)}\n"


def upload_first_version(client: ApiClient) -> None:
    client.create_person(PERSON, NAME)
    client.upload(PERSON, {"first.json": make_telegram_export([ExportedMessage(1, NAME, "I love lighthouses.")])})


def count_journaled(client: ApiClient) -> int:
    """Return the number of journaled items, or -1 if the server does not respond."""
    try:
        progress = client.http.get(f"/people/{PERSON}/ingestion?limit=0").raise_for_status().json()
    except httpx.HTTPError:
        return -1
    return sum(source["done"] for source in progress["sources"].values())


def wait_for_import(client: ApiClient, upload: str) -> None:
    def look() -> list[dict[str, Any]] | None:
        status = client.http.get(f"/uploads/{upload}").raise_for_status().json()
        return status["files"] if status["done"] else None

    files = wait_for(look, "everything is ingested", TIMEOUT_S)
    assert [file for file in files if file["state"] != "ingested"] == []
    client.wait_for_entities(PERSON)


def read_journal(server: RunningServer) -> dict[str, tuple[Any, ...]]:
    """Return the person's events by key, because the order of files is not guaranteed."""
    found = stores.events(server, f"twin/{PERSON}")
    by_key = {key: (id, kind, at, json.dumps(payload, sort_keys=True)) for _, key, id, kind, at, payload in found}
    assert len(by_key) == len(found), "no key twice"
    return by_key


def read_projections(server: RunningServer) -> tuple[list[tuple[Any, ...]], list[dict[str, Any]]]:
    memories = stores.memories(server, PERSON)
    facts = stores.facts(server, f"person-{PERSON}")
    for ids in ([memory[0] for memory in memories], [fact["id"] for fact in facts]):
        assert len(ids) == len(set(ids)), "nothing twice"
    fields = ("id", "relation", "text", "valid_at", "invalid_at")
    return memories, [{name: fact[name] for name in fields} for fact in facts]


def get_idle_queue(http: httpx.Client) -> dict[str, int] | None:
    """Return the queue's counts if no job is waiting or running."""
    queue = http.get("/ingestion").json()
    return queue if queue["waiting"] + queue["running"] == 0 else None


@pytest.fixture(scope="module")
def undisturbed(tmp_path_factory: pytest.TempPathFactory, llm_endpoint: ScriptedEndpoint) -> Iterator[RunningServer]:
    settings = SINGLE_PROCESS | llm_endpoint.environment
    with running_server(tmp_path_factory.mktemp("undisturbed"), **settings) as server:
        with (client := ApiClient.at(server.url)).http:
            upload_first_version(client)
            wait_for_import(client, assert_accepted(client.post_upload(PERSON, make_files()))["upload_id"])
        yield server


@pytest.fixture(scope="module")
def earlier_dead_letters(ingestion_env: IngestionEnv) -> int:
    """The number of dead letters that other tests left on the shared server."""
    return wait_for(lambda: get_idle_queue(ingestion_env.client.http), "their jobs have ended")["dead_letters"]


@pytest.fixture(scope="module")
def killed(ingestion_env: IngestionEnv, earlier_dead_letters: int) -> RunningServer:
    """The server after it was killed with its stores in mid-import, restarted, and finished the import."""
    client = ingestion_env.client
    upload_first_version(client)
    with stall_events(ingestion_env.server, f"twin/{PERSON}", ITEM_KINDS, ITEMS - 10):  # or it might finish
        upload = assert_accepted(client.post_upload(PERSON, make_files()))["upload_id"]
        wait_for(lambda: count_journaled(client) > 0.4 * ITEMS, "a good part of it is read", TIMEOUT_S)
        ingestion_env.server.kill_all()
    try:
        read = [kind for _, kind, _, _ in read_journal(ingestion_env.server).values()]  # what had been committed
    finally:
        ingestion_env.restart()
    assert 0.3 * ITEMS < sum(map(read.count, ITEM_KINDS)) < ITEMS, "it was killed in mid-import"
    wait_for_import(client, upload)
    return ingestion_env.server


def test_import_has_the_expected_size(killed: RunningServer) -> None:
    kinds = [kind for _, kind, _, _ in read_journal(killed).values()]
    assert sum(map(kinds.count, ITEM_KINDS)) >= ITEMS
    assert kinds.count("preference_stated") > 40
    assert kinds.count("entities_found") > 50
    assert "retracted" not in kinds  # A chat export only adds, also if a message was edited.


def test_journal_matches_an_undisturbed_import(killed: RunningServer, undisturbed: RunningServer) -> None:
    disturbed = read_journal(killed)
    expected = read_journal(undisturbed)
    assert sorted(kind for _, kind, _, _ in disturbed.values()) == sorted(kind for _, kind, _, _ in expected.values())

    random_keys = ("release:", "repeated:", "consolidated:")
    comparable = [key for key in expected if not key.startswith(random_keys)]
    assert [key for key in comparable if disturbed.get(key) != expected[key]] == []


def test_projections_match_an_undisturbed_import(killed: RunningServer, undisturbed: RunningServer) -> None:
    (memories, facts) = read_projections(killed)
    (expected_memories, expected_facts) = read_projections(undisturbed)
    assert memories == expected_memories
    assert facts == expected_facts
    assert len([fact for fact in facts if fact["invalid_at"] is not None]) > 5


def test_all_files_are_ingested_without_dead_letters(killed: RunningServer, earlier_dead_letters: int) -> None:
    with httpx.Client(base_url=killed.url, timeout=90, trust_env=False) as http:
        progress = http.get(f"/people/{PERSON}/ingestion?limit=0").json()
        queue = wait_for(lambda: get_idle_queue(http), "the last job has seen that nothing is left")
    assert progress["dead_letters"] == []
    for counts in progress["sources"].values():
        assert counts["ingested"] == counts["files"]
        assert counts["items"] == counts["done"]
    assert queue["dead_letters"] == earlier_dead_letters
