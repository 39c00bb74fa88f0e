"""This version opens the states that released ones saved in `tests/releases/`."""

import tomllib
from collections import Counter
from pathlib import Path

import psycopg
import pytest
from packaging.version import Version
from psycopg.types.json import Jsonb

from memory import embedded_postgres
from memory.journal.events import PostgresJournal
from memory.postgres import Postgres
from parley.clock import FixedClock
from parley.settings import REPOSITORY
from tests.e2e.server import ApiClient, get_winner, running_server, wait_for
from tests.fakes.events import AT
from tests.fakes.scripted import ScriptedEndpoint
from tests.releases.events import place_samples, store_old_events
from tests.releases.state import (
    ANA,
    BEN,
    COMMENT,
    PROJECT,
    RELEASES,
    SETTINGS,
    hash_migrations,
    load_state,
    observe,
    read_release,
)
from tests.stores_fixtures import new_database

SAVED = {file.name.removesuffix(".tar.gz"): file for file in sorted(RELEASES.glob("*.tar.gz"))}
each_release = pytest.mark.parametrize("file", SAVED.values(), ids=SAVED)


def test_this_version_has_a_saved_state() -> None:
    version = tomllib.loads((REPOSITORY / "pyproject.toml").read_text())["project"]["version"]
    assert any(Version(saved) >= Version(version) for saved in SAVED), f"run: python -m tests.releases {version}"


@each_release
def test_released_migrations_are_unchanged(file: Path) -> None:
    assert read_release(file).migrations.items() <= hash_migrations().items()


@each_release
async def test_every_kind_of_event_is_readable_once_it_is_migrated(file: Path, postgres_folder: Path) -> None:
    release = read_release(file)
    events = place_samples(release.events)
    server = embedded_postgres.start_or_join(postgres_folder)
    with new_database(server) as database:
        conninfo = database.build_conninfo(server)
        store_old_events(conninfo, release.migrations, events)
        async with Postgres(conninfo) as postgres:
            journal = PostgresJournal(postgres, FixedClock(AT))
            for stream, count in Counter(stored["stream"] for stored in events).items():
                assert len(await journal.read(stream)) == count


async def test_histories_leave_mem0_and_their_twins_are_woken_to_index_them(postgres_folder: Path) -> None:
    release = read_release(SAVED["0.4.0"])
    events = place_samples(release.events)
    kept = [{"domain": "passage", "sha256": "f"}, {"domain": "post"}]  # That post was made in a project.
    history = [{"domain": "window"}, {"domain": "message", "sha256": "f"}, {"domain": "post", "sha256": "f"}]

    server = embedded_postgres.start_or_join(postgres_folder)
    with new_database(server) as database:
        conninfo = database.build_conninfo(server)
        store_old_events(conninfo, release.migrations, events)
        with psycopg.connect(conninfo, autocommit=True) as connection:
            connection.execute("CREATE TABLE memory (payload jsonb)")
            connection.execute("INSERT INTO memory SELECT jsonb_array_elements(%s)", [Jsonb(kept + history)])
            terms = connection.execute("SELECT term FROM project_term").fetchall()
            async with Postgres(conninfo):
                assert [row for (row,) in connection.execute("SELECT payload FROM memory")] == kept
                assert sorted(connection.execute("SELECT term FROM posting")) == sorted(terms) != []
                woken = {stream for (stream,) in connection.execute("SELECT stream FROM outbox")}
    assert woken >= {stored["stream"] for stored in events if stored["stream"].startswith("twin/")}


@each_release
def test_a_project_continues_after_an_upgrade(file: Path, tmp_path: Path, llm_endpoint: ScriptedEndpoint) -> None:
    release = read_release(file)
    load_state(file, tmp_path)
    settings = SETTINGS | (llm_endpoint.environment if release.debate else {})
    with running_server(tmp_path, **settings) as server, (client := ApiClient.at(server.url)).http:
        assert observe(client, release.rooms) == release.observed
        assert release.observed["closed"] == ["closed", "pizza"]
        assert release.observed["open"] == ["open", "bowling"]
        assert "like hiking" in client.list_preferences(ANA)
        assert "like opera" not in client.list_preferences(ANA)
        assert "like pizza" in client.list_preferences(BEN)
        assert "blue pot" in client.ask(ANA, "Where is the spare key?")["answer"]
        assert get_winner(client.decide(PROJECT, "Snack: peanuts or apples?", [ANA, BEN], mode="poll")) == "apples"

        room = release.rooms["open"]
        client.api.cast_vote(room, BEN, option="bowling")
        wait_for(lambda: client.room(room)["status"] == "closed", "Ana's saved vote and Ben's close the room")
        assert get_winner(client.room(room)) == "bowling"

        if release.debate:
            assert_debate_is_decided(client, release.debate)
        if file == SAVED["0.3.0"]:  # Later versions take the releases with the upload.
            assert_asked_once_about_release(client)


def assert_debate_is_decided(client: ApiClient, room: str) -> None:
    """Check that a saved debate has a proposal without being asked for one, and closes once both people agree."""
    client.wait_for_jobs()
    state = client.wait_for_result(room)
    assert state["status"] == "open"
    assert COMMENT in [said["text"] for said in state["conversation"]]
    assert {said["author"] for said in state["conversation"] if said["kind"] == "position"} == {ANA, BEN}

    for person in (ANA, BEN):
        client.api.agree(room, person, proposal=state["debate"]["proposal"]["id"])
    wait_for(lambda: client.room(room)["status"] == "closed", "both agreements close the debate")
    assert get_winner(client.room(room)) == "hiking"


def assert_asked_once_about_release(client: ApiClient) -> None:
    """Check that nobody hears of Ana's notes until she answers the one question about them."""
    api = client.api
    disclosure = api.get_disclosure(ANA, PROJECT)
    assert "hiking" not in str([disclosure.group, disclosure.mediator])

    [question] = [question for question in api.list_questions(ANA) if question.kind == "release"]
    assert "“I love hiking.”" in question.text
    api.answer_question(ANA, question=question.id, answer=question.answers[-1])
    assert [entry.text for entry in api.get_disclosure(ANA, PROJECT).group] == ["I love hiking."]
    assert "release" not in [question.kind for question in api.list_questions(ANA)]
