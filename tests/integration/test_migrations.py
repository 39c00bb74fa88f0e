"""Schema migrations and their error messages."""

from collections.abc import Iterator
from pathlib import Path
from uuid import uuid4

import psycopg
import pytest
from psycopg.types.json import Jsonb

from memory import embedded_postgres, postgres
from memory.postgres import Postgres
from parley.decisions import LinkedDecision
from parley.system.processes import ServerFailed
from tests.stores_fixtures import new_database
from tools.write_schema import SCHEMA, describe_schema


@pytest.fixture
def conninfo(postgres_folder: Path) -> Iterator[str]:
    server = embedded_postgres.start_or_join(postgres_folder)
    with new_database(server) as database:
        yield database.build_conninfo(server)


@pytest.fixture
def migrations(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The folder of a version that has all of today's migrations, and may get more."""
    for file in postgres.MIGRATIONS.iterdir():
        (tmp_path / file.name).write_bytes(file.read_bytes())
    monkeypatch.setattr(postgres, "MIGRATIONS", tmp_path)
    return tmp_path


def list_applied(conninfo: str) -> list[str]:
    with psycopg.connect(conninfo) as connection:
        return [name for (name,) in connection.execute("SELECT name FROM migration ORDER BY name").fetchall()]


async def test_the_schema_file_shows_what_the_migrations_leave(conninfo: str) -> None:
    async with Postgres(conninfo):
        assert SCHEMA.read_text() == describe_schema(conninfo), "run `make schema`"


async def test_messages_are_looked_up_by_their_text_before_their_import_has_statistics(conninfo: str) -> None:
    insert = """
        INSERT INTO event (id, stream, version, kind, key, occurred_at, recorded_at, transaction_id, payload)
        SELECT gen_random_uuid(), %s, n, %s, n, now(), now(), '',
               jsonb_build_object('revision', jsonb_build_object('digest', md5(n::text)))
        FROM generate_series(1, %s) AS n"""
    wanted = {"stream": "twin/ana", "digests": ["a", "b"], "since": "2000-01-01", "until": "2001-01-01"}

    async with Postgres(conninfo):
        with psycopg.connect(conninfo) as connection:
            connection.execute("INSERT INTO stream VALUES ('twin/ana', 0, ''), ('twin/ben', 0, '')")
            connection.execute(insert, ["twin/ben", "extraction_finished", 50])
            connection.execute("ANALYZE event")
            connection.execute(insert, ["twin/ana", "item_imported", 2000])
            plan = connection.execute(b"EXPLAIN " + postgres.SQL["items_by_text"], wanted).fetchall()
    assert any("Index Cond" in line and "digest" in line for (line,) in plan), plan


async def test_failed_migration_is_named_and_rolled_back(conninfo: str, migrations: Path) -> None:
    async with Postgres(conninfo):
        before = list_applied(conninfo)
    (migrations / "9001_good.sql").write_text("CREATE TABLE good (n int)")
    (migrations / "9002_bad.sql").write_text("ALTER TABLE nowhere ADD n int")
    with pytest.raises(ServerFailed, match=r'9002_bad\.sql failed.*UndefinedTable: relation "nowhere" does not exist'):
        await Postgres(conninfo).open()
    assert list_applied(conninfo) == before


async def test_migration_error_quotes_no_data(conninfo: str, migrations: Path) -> None:
    (migrations / "9001_notes.sql").write_text("CREATE TABLE note (text text); INSERT INTO note VALUES ('peanuts')")
    (migrations / "9002_bad.sql").write_text("ALTER TABLE note ADD CONSTRAINT short CHECK (length(text) < 3)")
    (migrations / "9003_worse.sql").write_text("ALTER TABLE note ALTER text TYPE int USING text::int")
    with pytest.raises(ServerFailed, match=r"9002_bad\.sql failed.*CheckViolation: short$"):
        await Postgres(conninfo).open()
    (migrations / "9002_bad.sql").unlink()
    with pytest.raises(ServerFailed, match=r"9003_worse\.sql failed.*InvalidTextRepresentation$"):
        await Postgres(conninfo).open()


async def test_links_keep_their_room_role_and_expiry(conninfo: str, migrations: Path) -> None:
    with psycopg.connect(conninfo) as connection:
        for file in sorted(migrations.glob("000[1-3]_*.sql")):
            connection.execute(file.read_bytes())
        connection.execute("""
            INSERT INTO person (uid, name, timezone, transaction_id) VALUES ('ana', 'Ana', 'UTC', '');
            INSERT INTO project (id, title, transaction_id) VALUES ('club', '', ''), ('empty', '', '');
            INSERT INTO project_member VALUES ('club', 'ana', 1, NULL, '');
            INSERT INTO stream VALUES ('room/dinner', 0, '');
            INSERT INTO invitation_link VALUES
                ('a', 'a', 'club', 'room/dinner', 'ana', '2020-06-01', true, ''),
                ('b', 'b', 'club', NULL, 'ana', '2030-06-01', false, ''),
                ('c', 'c', 'empty', NULL, NULL, '2030-06-01', false, '');
        """)

        connection.execute((migrations / "0004_link_rooms.sql").read_bytes())
        links = connection.execute("""
            SELECT secret, role, stream, extract(year FROM expires_at), needs_approval
            FROM invitation_link LEFT JOIN link_room ON link = id ORDER BY id
        """)
        assert links.fetchall() == [("a", "guest", "room/dinner", 2020, True), ("b", "member", None, 2030, False)]


async def test_only_entries_given_to_the_group_by_hand_stay_released(conninfo: str, migrations: Path) -> None:
    with psycopg.connect(conninfo) as connection:
        for file in sorted(migrations.glob("000[1-4]_*.sql")):
            connection.execute(file.read_bytes())
        connection.execute("""
            INSERT INTO person (uid, name, timezone, transaction_id) VALUES ('ana', 'Ana', 'UTC', '');
            INSERT INTO project (id, title, transaction_id) VALUES ('club', '', ''), ('other', '', '');
            INSERT INTO project_member VALUES ('club', 'ana', 1, NULL, '');
            INSERT INTO stream VALUES ('twin/ana', 4, '');
            INSERT INTO upload (id, person, uploaded_at, connection, transaction_id)
            VALUES ('a', 'ana', now(), 'twitter/ana', 'sync'), ('b', 'ana', now(), NULL, 'diary');
            INSERT INTO event
            SELECT 'twin/ana', version, gen_random_uuid(), kind, version, now(), now(), transaction, payload::jsonb
            FROM (VALUES
                (1, 'preference_stated', 'sync', '{}'),
                (2, 'preference_stated', 'diary', '{}'),
                (3, 'corrected', '', '{"change": "group"}'),
                (4, 'corrected', '', '{"change": "confirm"}')
            ) AS old (version, kind, transaction, payload);
        """)

        connection.execute((migrations / "0005_releases.sql").read_bytes())
        assert [payload for (payload,) in connection.execute("SELECT payload FROM event ORDER BY version")] == [
            {"connection": "twitter/ana"},
            {},
            {"change": "group", "released_to": ["club"]},
            {"change": "confirm"},
        ]


async def test_existing_entries_keep_the_earlier_rules(conninfo: str, migrations: Path) -> None:
    with psycopg.connect(conninfo) as connection:
        connection.execute((migrations / "0001_format_9.sql").read_bytes())
        connection.execute("""
            INSERT INTO stream VALUES ('twin/ana', 2, '');
            INSERT INTO event
            SELECT 'twin/ana', version, gen_random_uuid(), kind, version, now(), now(), '', '{}'
            FROM (VALUES (1, 'preference_stated'), (2, 'corrected')) AS old (version, kind);
        """)

        connection.execute((migrations / "0022_links.sql").read_bytes())
        payloads = [payload for (payload,) in connection.execute("SELECT payload FROM event ORDER BY version")]
        assert payloads == [{"is_legacy": True}, {}]


async def test_twins_no_longer_count_as_answers(conninfo: str, migrations: Path) -> None:
    """In 0.3.0, a turnout included confident twins. Here Ana votes twice, and Ben only comments."""
    counted = {"turnout": {"answered": 3, "expected": 3}}
    result = ("result", {"result": counted, "summary": counted})
    vote = ("submission", {"submission": {"kind": "vote", "person": "ana"}})
    comment = ("submission", {"submission": {"kind": "comment", "person": "ben"}})

    with psycopg.connect(conninfo) as connection:
        connection.execute((migrations / "0001_format_9.sql").read_bytes())
        connection.execute("INSERT INTO stream VALUES ('room/a', 5, '')")
        for version, (kind, payload) in enumerate([result, vote, vote, comment, result], 1):
            insert = "INSERT INTO event VALUES ('room/a', %s, gen_random_uuid(), %s, %s, now(), now(), '', %s)"
            connection.execute(insert, [version, kind, version, Jsonb(payload)])

        connection.execute((migrations / "0016_own_answers.sql").read_bytes())
        rows = connection.execute("SELECT payload FROM event WHERE kind = 'result' ORDER BY version").fetchall()

    assert [payload["result"]["turnout"]["answered"] for (payload,) in rows] == [0, 1]
    assert [payload["summary"]["turnout"]["answered"] for (payload,) in rows] == [0, 1]


async def test_typed_rules_become_notes_and_results_name_what_they_replaced(conninfo: str, migrations: Path) -> None:
    """Room b replaced the decision of room a. Room c only overturned an item of b's, and a note was a decision."""
    a, b, c, note, budget, booking = (str(uuid4()) for _ in range(6))
    events = {
        a: ("room/a", "result", {"result": {}}),
        b: ("room/b", "result", {"result": {}}),
        c: ("room/c", "result", {"result": {}}),
        note: ("project/p", "note_added", {"text": "Porto.", "value": {"type": "decision"}}),
        budget: ("project/p", "note_added", {"text": "€90.", "value": {"type": "budget"}}),
        booking: ("twin/ana", "time_booked", {"booking": {"room": "a", "slots": []}}),
    }

    with psycopg.connect(conninfo) as connection:
        connection.execute((migrations / "0001_format_9.sql").read_bytes())
        for version, (id, (stream, kind, payload)) in enumerate(events.items(), 2):
            connection.execute("INSERT INTO stream VALUES (%s, 9, '') ON CONFLICT DO NOTHING", [stream])
            insert = "INSERT INTO event VALUES (%s, %s, %s, %s, %s, now(), now(), '', %s)"
            connection.execute(insert, [stream, version, id, kind, version, Jsonb(payload)])
        for id, source in {a: "room/a", b: "room/b", c: "room/c", note: note}.items():
            made = {"id": id, "room_id": "r", "question": "Where?", "result": "Porto", "valid_at": "2026-06-01T12:00Z"}
            entry = {"decision": made | {"overturned": []}, "related": [], "first_version": None, "replaces": []}
            insert = "INSERT INTO decision (id, project, source, valid_at, entry, transaction_id) VALUES "
            connection.execute(insert + "(%s, 'p', %s, now(), %s, '')", [id, source, Jsonb(entry)])
        for link in ([b, a, None, True], [c, b, 0, True], [c, a, None, False]):
            connection.execute("INSERT INTO decision_link VALUES (%s, %s, %s, %s, '')", link)

        connection.execute((migrations / "0018_project_context.sql").read_bytes())
        payloads = dict(connection.execute("SELECT id::text, payload FROM event").fetchall())
        rows = connection.execute("SELECT id, linked FROM linked_decision").fetchall()

    assert [payloads[id]["result"] for id in (a, b, c)] == [{}, {"replaces": [a]}, {}]
    assert [payloads[id]["value"] for id in (note, budget)] == [None, {"type": "budget"}]
    assert payloads[booking]["booking"]["decision"] == a
    successors = {id: LinkedDecision.model_validate_json(linked).resolve().superseded_by for id, linked in rows}
    assert successors == {a: b, b: None, c: None}


async def test_a_files_authors_no_longer_say_how_it_was_parsed(conninfo: str, migrations: Path) -> None:
    authors = {"needs_answer": True, "has_llm": False, "is_outdated": False}
    with psycopg.connect(conninfo) as connection:
        for file in sorted(migrations.glob("*.sql"))[:20]:
            connection.execute(file.read_bytes())
        connection.execute("""
            INSERT INTO person (uid, name, timezone, transaction_id) VALUES ('ana', 'Ana', 'UTC', '');
            INSERT INTO upload (id, person, uploaded_at, transaction_id) VALUES ('u', 'ana', now(), '');
        """)
        connection.execute(
            "INSERT INTO upload_file (upload, place, name, sha256, media_type, size, state, transaction_id, speakers)"
            " VALUES ('u', 0, 'a.md', '', '', 1, 'ingested', '', %s)",
            [Jsonb(authors)],
        )

        connection.execute((migrations / "0021_file_authors.sql").read_bytes())
        rows = connection.execute("SELECT speakers, speakers_to_check FROM upload_file").fetchall()
    assert rows == [({"needs_answer": True}, None)]


async def test_newer_schema_is_rejected(conninfo: str, migrations: Path) -> None:
    newer = migrations / "9001_newer.sql"
    newer.write_text("CREATE TABLE newer (n int)")
    async with Postgres(conninfo):
        assert newer.name in list_applied(conninfo)
    newer.unlink()
    with pytest.raises(ServerFailed, match=r"newer Parley.*9001_newer\.sql.*restore a backup"):
        await Postgres(conninfo).open()


@pytest.mark.parametrize(
    ("first", "commit"),
    [
        ("0001_journal.sql", "acfb02cf"),
        ("0001_schema.sql", "5d411486"),
        ("0001_format_3.sql", "a1430d1d"),
        ("0001_format_4.sql", "0dfa8cd2"),
        ("0001_format_5.sql", "63f454f7"),
        ("0001_format_6.sql", "578d009e"),
        ("0001_format_7.sql", "f79e217d"),
        ("0001_format_8.sql", "cb56b4a8"),
    ],
)
async def test_a_database_of_an_earlier_format_is_refused(conninfo: str, first: str, commit: str) -> None:
    with psycopg.connect(conninfo) as connection:
        connection.execute(f"CREATE TABLE migration AS SELECT '{first}' AS name")
    with pytest.raises(ServerFailed, match=f"Commit {commit} still opens it"):
        await Postgres(conninfo).open()
    assert list_applied(conninfo) == [first]


async def test_whoever_had_show_me_first_has_released_nothing(conninfo: str, migrations: Path) -> None:
    def choose(project: str, mode: str) -> dict[str, object]:
        return {"kind": "consent_changed", "change": {"project": project, "mode": mode}}

    def release(source: str, **projects: bool) -> dict[str, object]:
        return {"kind": "release_changed", "source": source, "projects": projects}

    before = [
        choose("shown", "show_me_first"),
        choose("spoken", "show_me_first"),
        choose("spoken", "speak_for_me"),
        release("diary", shown=True, spoken=True, unchosen=True, refused=False),
    ]
    with psycopg.connect(conninfo) as connection:
        for file in sorted(migrations.glob("*.sql"))[:16]:
            connection.execute(file.read_bytes())
        connection.execute("INSERT INTO stream VALUES ('twin/ana', 4, '')")
        for version, payload in enumerate(before, 1):
            connection.execute(
                "INSERT INTO event VALUES ('twin/ana', %s, gen_random_uuid(), %s, %s, now(), now(), '', %s)",
                (version, payload["kind"], str(version), Jsonb(payload)),
            )

        connection.execute((migrations / "0017_speak_or_vote.sql").read_bytes())
        assert [payload for (payload,) in connection.execute("SELECT payload FROM event ORDER BY version")] == [
            release("told", shown=False),
            choose("spoken", "only_vote"),
            choose("spoken", "speak_for_me"),
            release("diary", spoken=True, refused=False),
        ]


@pytest.mark.parametrize(("default", "released"), [("speak_for_me", {"club": True}), ("show_me_first", {})])
async def test_a_twin_without_a_choice_keeps_its_releases_if_speaking_was_the_default(
    conninfo: str, migrations: Path, default: str, released: dict[str, bool]
) -> None:
    """Ana's twin has never been in a room. Ben has made no choice either, so his twin's position shows the default."""
    asked = {"project": "other", "id": "a", "participants": ["ben"], "issues": []}
    events = [
        ("room/a", 1, "opened", {"config": {"proposal": asked}}),
        ("room/a", 2, "position", {"opening": {"person": "ben", "mode": default}}),
        ("twin/ana", 1, "release_changed", {"source": "diary", "projects": {"club": True}}),
    ]
    with psycopg.connect(conninfo) as connection:
        for file in sorted(migrations.glob("*.sql"))[:16]:
            connection.execute(file.read_bytes())
        connection.execute("""
            INSERT INTO person (uid, name, timezone, transaction_id) VALUES ('ben', 'Ben', 'UTC', '');
            INSERT INTO stream VALUES ('room/a', 2, ''), ('twin/ana', 1, '');
        """)
        for stream, version, kind, payload in events:
            insert = "INSERT INTO event VALUES (%s, %s, gen_random_uuid(), %s, %s, now(), now(), '', %s)"
            connection.execute(insert, [stream, version, kind, version, Jsonb(payload)])

        connection.execute((migrations / "0017_speak_or_vote.sql").read_bytes())
        rows = connection.execute("SELECT payload -> 'projects' FROM event WHERE kind = 'release_changed'").fetchall()
    assert rows == [(released,)]


async def test_unread_statements_lose_their_words_and_leave_their_source_unread(
    conninfo: str, migrations: Path
) -> None:
    unread = {"value": {"type": "unread", "fingerprint": "f", "is_restated": True}, "quote": "Prawns hurt me."}
    in_file = unread | {"span": {"document": "ab"}, "source_file": "a.md"}
    read_later = uuid4()
    before = [
        (uuid4(), "preference_stated", {"statement": unread}),
        (uuid4(), "preference_stated", {"statement": in_file, "connection": "website/blog"}),
        (read_later, "preference_stated", {"statement": in_file}),
        (uuid4(), "retracted", {"ids": [str(read_later)], "restores": []}),
        (uuid4(), "unread_dismissed", {"fingerprints": ["f"]}),
        (uuid4(), "files_linked", {"sha256": "cd", "earlier": "ab", "replaces": None}),
    ]
    with psycopg.connect(conninfo) as connection:
        for file in sorted(migrations.glob("*.sql"))[:16]:
            connection.execute(file.read_bytes())
        connection.execute("INSERT INTO stream VALUES ('twin/ana', 6, '')")
        for version, (id, kind, payload) in enumerate(before, 1):
            insert = "INSERT INTO event VALUES ('twin/ana', %s, %s, %s, %s, now(), now(), '', %s)"
            connection.execute(insert, [version, id, kind, version, Jsonb(payload)])

        connection.execute((migrations / "0023_newer_files.sql").read_bytes())
        rows = connection.execute("SELECT kind, payload - 'kind' FROM event WHERE kind <> 'retracted' ORDER BY version")
        assert rows.fetchall() == [
            ("message_unread", {}),
            ("file_unread", {"sha256": "ab", "name": "a.md", "connection": "website/blog"}),
            ("erased", {}),
            ("limits_confirmed", {"sources": []}),
            ("files_linked", {"sha256": "cd", "earlier": "ab"}),
        ]
