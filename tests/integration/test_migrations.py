"""Schema migrations and their error messages."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import psycopg
import pytest

from memory import embedded_postgres, postgres
from memory.bot.store import BotStore, put_link_code
from memory.journal.membership import MembershipStore
from memory.postgres import Postgres
from parley.errors import RequestError
from parley.people import Project
from parley.system.processes import ServerFailed
from tests.stores_fixtures import new_database
from tools.write_schema import SCHEMA, describe_schema

pytestmark = pytest.mark.core


@pytest.fixture
def conninfo(postgres_folder: Path) -> Iterator[str]:
    """An empty database."""
    server = embedded_postgres.start_or_join(postgres_folder)
    with new_database(server) as database:
        yield database.build_conninfo(server)


@pytest.fixture
def migrations(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The folder of a version that has all of today's migrations, and may get more."""
    for file in postgres.MIGRATIONS.glob("[0-9]*"):
        (tmp_path / file.name).write_bytes(file.read_bytes())
    monkeypatch.setattr(postgres, "MIGRATIONS", tmp_path)
    return tmp_path


def list_applied(conninfo: str) -> list[str]:
    with psycopg.connect(conninfo) as connection:
        return [name for (name,) in connection.execute("SELECT name FROM migration ORDER BY name").fetchall()]


async def test_the_schema_file_shows_what_the_migrations_leave(conninfo: str) -> None:
    async with Postgres(conninfo):
        assert SCHEMA.read_text() == describe_schema(conninfo), "run `make schema`"


async def test_messages_are_looked_up_by_their_text_before_their_import_has_statistics(database: str) -> None:
    insert = """
        INSERT INTO event (id, stream, version, kind, key, occurred_at, recorded_at, transaction_id, payload)
        SELECT gen_random_uuid(), %s, n, %s, n, now(), now(), '',
               jsonb_build_object('revision', jsonb_build_object('digest', md5(n::text)))
        FROM generate_series(1, %s) AS n"""
    wanted = {"stream": "twin/ana", "digests": ["a", "b"], "since": "2000-01-01", "until": "2001-01-01"}

    async with Postgres(database):
        with psycopg.connect(database) as connection:
            connection.execute("INSERT INTO stream VALUES ('twin/ana', 0, ''), ('twin/ben', 0, '')")
            connection.execute(insert, ["twin/ben", "extraction_finished", 50])
            connection.execute("ANALYZE event")
            connection.execute(insert, ["twin/ana", "item_imported", 2000])
            plan = connection.execute(b"EXPLAIN " + postgres.SQL["items_by_text"], wanted).fetchall()
    assert any("Index Cond" in line and "digest" in line for (line,) in plan), plan


async def test_failed_migration_is_named_and_rolled_back(database: str, migrations: Path) -> None:
    async with Postgres(database):
        before = list_applied(database)
    (migrations / "9001_good.sql").write_text("CREATE TABLE good (n int)")
    (migrations / "9002_bad.sql").write_text("ALTER TABLE nowhere ADD n int")
    with pytest.raises(ServerFailed, match=r'9002_bad\.sql failed.*UndefinedTable: relation "nowhere" does not exist'):
        await Postgres(database).open()
    assert list_applied(database) == before


async def test_migration_error_quotes_no_data(database: str, migrations: Path) -> None:
    (migrations / "9001_notes.sql").write_text("CREATE TABLE note (text text); INSERT INTO note VALUES ('peanuts')")
    (migrations / "9002_bad.sql").write_text("ALTER TABLE note ADD CONSTRAINT short CHECK (length(text) < 3)")
    (migrations / "9003_worse.sql").write_text("ALTER TABLE note ALTER text TYPE int USING text::int")
    with pytest.raises(ServerFailed, match=r"9002_bad\.sql failed.*CheckViolation: short$"):
        await Postgres(database).open()
    (migrations / "9002_bad.sql").unlink()
    with pytest.raises(ServerFailed, match=r"9003_worse\.sql failed.*InvalidTextRepresentation$"):
        await Postgres(database).open()


async def test_newer_schema_is_rejected(database: str, migrations: Path) -> None:
    newer = migrations / "9001_newer.sql"
    newer.write_text("CREATE TABLE newer (n int)")
    async with Postgres(database):
        assert newer.name in list_applied(database)
    newer.unlink()
    with pytest.raises(ServerFailed, match=r"newer Parley.*9001_newer\.sql.*restore a backup"):
        await Postgres(database).open()


@pytest.mark.parametrize("names", [["0001_format_3.sql"], ["0001_format_9.sql", "0040_chat_bot.sql"]])
async def test_a_database_from_before_the_baseline_is_refused(conninfo: str, names: list[str]) -> None:
    with psycopg.connect(conninfo) as connection:
        connection.execute("CREATE TABLE migration AS SELECT unnest(%s::text[]) AS name", [names])
    with pytest.raises(ServerFailed, match=r"Start it once with 0\.6\.0"):
        await Postgres(conninfo).open()
    assert list_applied(conninfo) == names


async def test_the_bots_rows_of_an_earlier_version_get_the_service_of_their_ids(
    conninfo: str, migrations: Path
) -> None:
    rows = """
        INSERT INTO person (uid, name, timezone, transaction_id) VALUES ('{name}', '', 'UTC', '');
        INSERT INTO project VALUES ('{name}', '', '');
        INSERT INTO project_member (project, person, place, transaction_id) VALUES ('{name}', '{name}', 1, '');
        INSERT INTO bot_account VALUES ('{name}', '{user}', '{name}', '{chat}', now(), '');
        INSERT INTO bot_group VALUES ('{chat}', '{name}', NULL, false, '');
        INSERT INTO bot_member VALUES ('{name}', '{name}', '');
        INSERT INTO bot_post VALUES ('{chat}', 'post', '{name}', '', '', '');
        INSERT INTO bot_message VALUES ('{chat}', 'terms', '', '', 'sent', '', '{{}}', NULL, now(), '');
        INSERT INTO bot_update VALUES (mark_of('{name}'), now(), '');
        INSERT INTO bot_cursor VALUES ('{address}', '{name}', '');"""
    services = {
        "telegram": {"user": "7", "chat": "-100", "address": "@parley_bot"},
        "matrix": {"user": "@ana:example.org", "chat": "!room", "address": "@parley:example.org"},
    }
    later = {file: file.read_bytes() for file in migrations.iterdir() if file.name >= "0016"}
    for file in later:
        file.unlink()
    async with Postgres(conninfo):
        with psycopg.connect(conninfo) as connection:
            for name, ids in services.items():
                connection.execute(rows.format(name=name, **ids).encode())
    for file, content in later.items():
        file.write_bytes(content)

    async with Postgres(conninfo) as database:
        for name, ids in services.items():
            store = BotStore(database, name)
            account = await store.find_account(user=ids["user"])
            assert (account.person, account.session) == (name, "chat bot")
            assert [(group.chat, group.joined) for group in await store.list_groups()] == [(ids["chat"], (name,))]
            assert not await store.drop_earlier_member(name, name)  # Leaving the group still ends their membership.
            assert await store.find_post(ids["chat"], "post")
            assert await store.find_message(ids["chat"], "sent")
            assert await store.is_handled(name)
            assert await store.load_cursor(ids["address"]) == name


async def test_whoever_was_barred_from_a_group_stays_barred_from_its_project(conninfo: str, migrations: Path) -> None:
    """Ben is still linked, Cem has erased his account, and Ana has been let in again on the page."""
    rows = """
        INSERT INTO person (uid, name, timezone, transaction_id) VALUES ('ana', '', 'UTC', ''), ('ben', '', 'UTC', '');
        INSERT INTO project VALUES ('club', '', '');
        INSERT INTO project_member (project, person, place, transaction_id) VALUES ('club', 'ana', 1, '');
        INSERT INTO bot_account (id, service, session, chat_user, person, chat, transaction_id)
        VALUES ('a', 'telegram', '', '1', 'ana', '1', ''), ('b', 'telegram', '', '2', 'ben', '2', ''),
               ('c', 'matrix', '', '@ben', 'ben', '!ben', '');
        INSERT INTO bot_group (service, chat, project, removed, transaction_id)
        VALUES ('telegram', '-100', 'club', ARRAY[mark_of('1'), mark_of('2'), mark_of('3')], ''),
               ('matrix', '!club', 'club', '{}', '');"""
    later = {file: file.read_bytes() for file in migrations.iterdir() if file.name >= "0017"}
    for file in later:
        file.unlink()
    async with Postgres(conninfo):
        with psycopg.connect(conninfo) as connection:
            connection.execute(rows)
    for file, content in later.items():
        file.write_bytes(content)

    async with Postgres(conninfo) as database:
        telegram, matrix = BotStore(database, "telegram"), BotStore(database, "matrix")
        assert [await telegram.is_barred("-100", user) for user in "1234"] == [False, True, True, False]
        assert [await matrix.is_barred("!club", user) for user in ("@ben", "3")] == [True, False]

        with psycopg.connect(conninfo) as connection:
            connection.execute("DELETE FROM bot_account WHERE person = 'ben'")  # as when he signs out everywhere
        assert [await telegram.is_barred("-100", "2"), await matrix.is_barred("!club", "@ben")] == [True, True]

        members = MembershipStore(database)
        with pytest.raises(RequestError, match="revoked"):
            await members.join("club", "ben", "group on slack")

        # Once the owner has let him in again, he can leave and come back like anybody.
        await put_link_code(database, "ben", "code", timedelta(minutes=10))
        assert await telegram.use_code("code", "2", "2")
        await members.put_project(Project(id="club", title="Club", members=("ana", "ben")), by="ana")
        await members.join("club", "ben")
        await members.leave("club", "ben")
        assert not await telegram.is_barred("-100", "2")
        await members.join("club", "ben", "group on telegram")
