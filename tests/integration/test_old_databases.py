"""Databases written by earlier versions still open.

`databases/<commit>.sql.gz` is a `pg_dump --inserts` of a small server at that commit: three people, private and shared
files, a project note, chats and one decided room. Never regenerate a dump; add one for a later commit instead.
"""

import gzip
import io
from collections.abc import AsyncIterator
from pathlib import Path

import psycopg
import pytest
import pytest_asyncio

from actors.twin import Twin
from memory import embedded_postgres
from parley.identity import room_address, twin_address
from parley.journal import EpisodeKind
from parley.profile.food import Allergy
from parley.text.quotation import remove_quotations
from serving.portability.export import write_export
from serving.portability.importer import ExportImporter
from tests.integration.twin_fixtures import TwinHarness, open_harness
from tests.stores_fixtures import new_database

DATABASES = sorted((Path(__file__).parent / "databases").glob("*.sql.gz"))


@pytest_asyncio.fixture(
    scope="module", loop_scope="session", params=DATABASES, ids=lambda file: file.name.split(".")[0]
)
async def old(
    request: pytest.FixtureRequest,
    tmp_path_factory: pytest.TempPathFactory,
    postgres_folder: Path,
    falkordb_socket: str,
) -> AsyncIterator[TwinHarness]:
    server = embedded_postgres.start_or_join(postgres_folder)
    with new_database(server) as database:
        with psycopg.connect(database.build_conninfo(server), autocommit=True) as connection:
            connection.execute(gzip.decompress(request.param.read_bytes()))
        folder = tmp_path_factory.mktemp("old")
        async with open_harness(folder, database.build_conninfo(server), falkordb_socket) as harness:
            yield harness


async def ask(old: TwinHarness, twin: Twin, question: str, message: str, sender: str | None = None) -> str:
    await old.say(twin.principal.uid, question, "new", message, sender)
    return (await twin.reply("new", message)).text


async def test_people_and_projects_are_kept(old: TwinHarness) -> None:
    assert [person.uid for person in await old.adapters.registry.list_people()] == ["nora", "otto", "pia"]
    assert (await old.adapters.registry.get_project("picnic")).members == ("nora", "otto", "pia")


async def test_decided_room_is_readable(old: TwinHarness) -> None:
    [opening] = await old.adapters.journal.list_room_configs()
    episodes = await old.adapters.journal.read(opening.stream)
    verdict = next(each for each in episodes if each.kind is EpisodeKind.VERDICT)
    assert verdict.payload["outcome"] == "decided"
    assert opening.stream == room_address(opening.payload["proposal"]["room"])


async def test_untyped_preferences_become_typed_without_a_write(old: TwinHarness) -> None:
    events = await old.adapters.journal.read(twin_address("nora"))
    profile = await (await old.wake("nora")).profile()
    assert [entry.value for entry in profile.constraints if entry.value.type == "allergy"] == [
        Allergy(allergen="peanut")
    ]
    assert {entry.id for entry in profile.entries} == {str(each.id) for each in events if each.kind == "preference"}
    assert await old.adapters.journal.head(twin_address("nora")) == events[-1].version


async def test_archive_of_untyped_events_is_imported(old: TwinHarness) -> None:
    twins = {uid: await old.wake(uid) for uid in ("nora", "otto", "pia")}
    original = await twins["nora"].profile()
    await write_export(old.adapters, twins.__getitem__, "nora", archive := io.BytesIO())
    await ExportImporter(archive, "nora-moved", old.adapters).run()
    moved = await (await old.wake("nora-moved")).profile()
    assert {entry.value for entry in moved.current} == {entry.value for entry in original.current} != set()


async def test_twin_answers_from_old_data(old: TwinHarness) -> None:
    twin = await old.wake("nora")
    assert "jazz" in await ask(old, twin, "What music do you like?", "m1")
    assert "peanut" in await ask(old, twin, "Is there anything you cannot eat?", "m2")


MISATTRIBUTED = (
    "I live in Porto",
    "I promise to bring a guitar",
    "I will pay for the drinks",
    "I can lend everybody my tent",
)
"""What 3d11304 attributed to Nora: a file of Otto's, the project's context, a room's question."""


@pytest.mark.parametrize("sender", [None, "pia"])
async def test_others_text_is_not_attributed_to_the_person(old: TwinHarness, sender: str | None) -> None:
    twin = await old.wake("nora")
    questions = ["Where do you live?", "Do you bring a guitar?", "Who pays for the drinks?", "Can you lend me a tent?"]
    for number, question in enumerate(questions):
        result = remove_quotations(await ask(old, twin, question, f"{sender}{number}", sender))
        assert not any(sentence in result for sentence in MISATTRIBUTED), result


async def test_new_events_follow_old_ones(old: TwinHarness) -> None:
    head = await old.adapters.journal.head(twin_address("otto"))
    result = await old.say("otto", "The weather is fine.", "new", "m1")
    assert result[0].version == head + 1
