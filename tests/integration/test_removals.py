"""What a newer file removes from the real stores, and how that is undone."""

import hashlib
from collections.abc import AsyncIterator
from types import SimpleNamespace
from typing import Any

import pytest
import pytest_asyncio

from actors.chat.project_context import SharedContext, search_shared_documents
from parley.errors import RequestError
from parley.identity import new_transaction
from serving.api.import_review import list_replacements, open_replacements
from serving.erasure.receipts import ErasureTarget
from tests.integration import imports
from tests.integration.erasure import make_eraser
from tests.integration.twin_fixtures import TwinHarness, open_harness
from tests.unit.ingestion.calendar_versions import AUDIT, BOARD, CLASS, DINNER, fetch, meet, stamped
from tests.unit.parsers.builders import calendar

ONCE = "UID:a:b\nSUMMARY:lunch\nDTSTART:20260610T120000Z\nDTEND:20260610T130000Z"
WEEKLY = "UID:w\nSUMMARY:choir\nDTSTART:20260604T190000Z\nDTEND:20260604T210000Z\nRRULE:FREQ=WEEKLY;COUNT=3"
DAY = "UID:d\nSUMMARY:trip\nDTSTART;VALUE=DATE:20260620\nDTEND;VALUE=DATE:20260621\nRRULE:FREQ=YEARLY;COUNT=1"


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def harness(
    tmp_path_factory: pytest.TempPathFactory, fresh_database: str, falkordb_socket: str
) -> AsyncIterator[TwinHarness]:
    async with open_harness(tmp_path_factory.mktemp("removals"), fresh_database, falkordb_socket) as harness:
        yield harness


async def busy(harness: TwinHarness, uid: str) -> list[str]:
    twin = harness.twins.get(uid) or await harness.activate(uid)
    await harness.project_everything()
    return sorted(
        f"{appointment.busy.start:%d} {appointment.busy.title}" for appointment in (await twin.memory.profile()).busy
    )


def export(*events: str) -> bytes:
    return calendar(*events).replace(b"VERSION:2.0", b"VERSION:2.0\r\nX-WR-CALNAME:Work")


def message(event: str) -> bytes:
    return calendar(event).replace(b"VERSION:2.0", b"VERSION:2.0\r\nMETHOD:CANCEL")


@pytest.mark.parametrize(
    ("uid", "cancelled", "left"),
    [
        ("asta", ONCE, ["04 choir", "11 choir", "18 choir", "20 trip"]),
        ("bela", "UID:w", ["10 lunch", "20 trip"]),
        ("cleo", "UID:d", ["04 choir", "10 lunch", "11 choir", "18 choir"]),
        ("dana", "UID:w\nRECURRENCE-ID;RANGE=THISANDFUTURE:20260611T190000Z", ["04 choir", "10 lunch", "20 trip"]),
        ("egon", "UID:w\nRECURRENCE-ID;VALUE=DATE:20260611", ["04 choir", "10 lunch", "18 choir", "20 trip"]),
        ("fred", "UID:a", ["04 choir", "10 lunch", "11 choir", "18 choir", "20 trip"]),
    ],
)
async def test_separate_cancellation_file_retracts_events(
    harness: TwinHarness, uid: str, cancelled: str, left: list[str]
) -> None:
    await harness.person(uid)
    await harness.upload(uid, "work.ics", export(ONCE, WEEKLY, DAY))
    await harness.upload(uid, "invite.ics", message(cancelled))
    assert await busy(harness, uid) == left


class Uploader:
    """A person who uploads files, and names them by their contents."""

    def __init__(self, harness: TwinHarness, uid: str) -> None:
        self.harness = harness
        self.uid = uid
        self.services: Any = SimpleNamespace(adapters=harness.adapters)

    async def review(self, data: bytes) -> list[tuple[str, list[str]]]:
        return [
            (replacement.state, replacement.removed)
            for replacement in await list_replacements(self.services, self.uid, {digest(data)})
        ]

    async def answer(self, newer: bytes, earlier: bytes, *, replaces: bool) -> None:
        store = await open_replacements(self.services, self.uid)
        await store.answer(digest(newer), digest(earlier), new_transaction(), replaces=replaces)

    async def delete(self, data: bytes) -> None:
        async def find(connection: Any) -> str:
            query = "SELECT upload FROM upload_file WHERE sha256 = %s ORDER BY number"
            rows = await connection.execute(query, [digest(data)])
            return (await rows.fetchone())[0]

        target = ErasureTarget(what="upload", name=await self.harness.adapters.postgres.run(find))
        await make_eraser(self.harness, rewrite_after_s=3600).erase(target)
        await self.harness.activate(self.uid)

    async def load_knowledge(self) -> tuple[list[str], list[str], list[str]]:
        return await imports.load_knowledge(self.harness, self.uid)


def digest(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()


async def test_newer_export_is_reported_and_undone(harness: TwinHarness) -> None:
    gil = Uploader(harness, await harness.person("gil"))
    june = "Work\r\nX-CLIPSTART:20260601T000000Z\r\nX-CLIPEND:20260701T000000Z"
    old = stamped(1, AUDIT, BOARD, CLASS, DINNER)
    new = stamped(2, meet("Board", 15), CLASS, DINNER, name=june)
    await harness.upload("gil", "work.ics", old)
    before = await gil.load_knowledge(), await busy(harness, "gil")
    await harness.upload("gil", "work.ics", new)
    removed = [
        "Audit, 10 June 2026, 10:00-11:00",
        "Board, 11 June 2026, 10:00-11:00 (now Board, 15 June 2026, 10:00-11:00)",
    ]
    assert await gil.review(new) == [("replaced", removed)]
    assert "Audit" in str(before[0])
    assert "Audit" not in str(await gil.load_knowledge())
    assert len((await harness.twins["gil"].memory.profile()).calendars) == 1

    await gil.answer(new, old, replaces=False)
    assert await gil.review(new) == [("kept", removed)]
    assert await busy(harness, "gil") == [*before[1], "15 Board"]
    assert "Audit" in str(await gil.load_knowledge())

    await gil.answer(new, old, replaces=True)
    assert await busy(harness, "gil") == ["12 Class", "13 Dinner", "15 Board"]
    await gil.delete(new)
    assert (await gil.load_knowledge(), await busy(harness, "gil")) == before


async def test_edited_note_replaces_its_earlier_version_once_confirmed(harness: TwinHarness) -> None:
    ida = Uploader(harness, await harness.person("ida"))
    twin = await harness.activate("ida")
    await harness.project("shed", "ida")
    old = b"I love sushi.\n\nI love jazz.\n\nI love chess.\n"
    new = b"I love jazz.\n\nI love tea.\n"
    last = b"I love tea.\n"
    await harness.upload("ida", "notes.md", old, project="shed")
    entries = {entry.quote: entry.id for entry in (await twin.memory.profile()).current}
    await twin.editor.correct(entries["I love chess."], "confirm", new_transaction())
    await twin.editor.correct(entries["I love jazz."], "private", new_transaction())
    await harness.upload("ida", "notes (1).md", new, project="shed")
    shared = SharedContext("ida", harness.build_dependencies())

    async def find_sushi() -> list[bool]:
        passages = await search_shared_documents(harness.adapters.journal, "shed", "sushi", 9)
        return [
            "sushi" in str(knowledge)
            for knowledge in (*await ida.load_knowledge(), passages, await shared.search("shed", "sushi", 9))
        ]

    assert await ida.review(new) == [("asked", ["Loves sushi"])]
    for replaces in (False, True, False, True, True):
        await ida.answer(new, old, replaces=replaces)
        assert await find_sushi() == [not replaces] * 5
    private = {entry.value.describe(): entry.private for entry in (await twin.memory.profile()).current}
    assert private == {"Loves chess": False, "Loves jazz": True, "Loves tea": False}

    await harness.upload("ida", "other.md", last)
    await ida.answer(last, new, replaces=True)
    assert (await ida.load_knowledge())[0] == ["Loves chess", "Loves tea"]
    with pytest.raises(RequestError, match="another note"):
        await ida.answer(last, last, replaces=True)
    await ida.delete(new)
    assert (await ida.load_knowledge())[0] == ["Loves chess", "Loves jazz", "Loves sushi", "Loves tea"]


async def test_renamed_note_is_recognised_by_its_text(harness: TwinHarness) -> None:
    kim = Uploader(harness, await harness.person("kim"))
    await harness.activate("kim")
    old = b"I love sushi.\n\nWe planted three rows of beans behind the shed.\n"
    new = old.replace(b"sushi", b"tea")
    other = b"I love tea.\n\nThe gate needs a new hinge before winter.\n"
    for name, data in {"garden.md": old, "allotment.txt": new, "repairs.md": other}.items():
        await harness.upload("kim", name, data)
    assert (await kim.review(new), await kim.review(other)) == ([("asked", ["Loves sushi"])], [])


async def test_edited_message_is_reported_and_restored(harness: TwinHarness) -> None:
    jo = Uploader(harness, await harness.person("jo"))
    first, second, third = (
        imports.telegram(imports.message(1, "Jo", f"I love {thing}.", edited=1777716000 + at))
        for at, thing in enumerate(["sushi", "tea", "jazz"])
    )
    for data in (first, second, third):
        await harness.upload("jo", "result.json", data)
    assert await jo.review(second) == [("replaced", ["Loves sushi", 'The wording "I love sushi."'])]
    await jo.answer(second, first, replaces=False)
    assert (await jo.load_knowledge())[0] == ["Loves jazz", "Loves sushi"]
    await jo.answer(second, first, replaces=True)
    await jo.delete(second)
    assert (await jo.load_knowledge())[0] == ["Loves jazz"]
    await jo.delete(third)
    assert await jo.load_knowledge() == (["Loves sushi"], ["I love sushi."] * 2, ["Jo likes sushi"])


async def test_next_snapshot_leaves_a_restored_appointment(harness: TwinHarness) -> None:
    lea = Uploader(harness, await harness.person("lea"))
    first = fetch("work", AUDIT, BOARD)
    second = fetch("work", BOARD)
    for data in (first, second):
        await harness.upload("lea", "work.ics", data)
    await lea.answer(second, first, replaces=False)
    for data in (fetch("work", CLASS), fetch("work", DINNER)):
        await harness.upload("lea", "work.ics", data)
    assert await busy(harness, "lea") == ["10 Audit", "13 Dinner"]
    await lea.answer(second, first, replaces=True)
    assert await busy(harness, "lea") == ["13 Dinner"]


async def test_corrected_minutes_replace_the_turns_that_no_other_file_has(harness: TwinHarness) -> None:
    mia = Uploader(harness, await harness.person("mia"))
    await harness.activate("mia")
    new = b"Mia: I love tea.\nBen: The gate needs a new hinge before winter.\nMia: Agreed.\nBen: Anything else?\n"
    old = new + b"Mia: I love jazz.\nBen: Anything else?\nMia: I am vegan.\n"
    other = b"Mia: I love jazz.\nBen: Then come to the concert.\nMia: When is it?\nBen: Soon.\n"
    for data in (old, other, new):
        await harness.upload("mia", "minutes.txt", data)
    before = await mia.load_knowledge()
    [(state, removed)] = await mia.review(new)
    assert (state, await mia.review(other)) == ("asked", [])
    assert removed[0].endswith("(a hard limit)")

    await mia.answer(new, old, replaces=True)
    after = await mia.load_knowledge()
    assert after[0] == ["Loves jazz", "Loves tea"]
    assert "vegan" not in str(after)
    await mia.delete(new)
    assert await mia.load_knowledge() == before


async def test_structured_facts_are_replaced_and_restored(harness: TwinHarness) -> None:
    noa = Uploader(harness, await harness.person("noa"))
    await harness.activate("noa")
    old = b"Title,Stars\nTides,1\nGolf,5\n"
    new = b"Title,Stars\nTides,5\n"
    for data in (old, new):
        await harness.upload("noa", "ratings.csv", data)
    for replaces in (True, False, True):
        await noa.answer(new, old, replaces=replaces)
        entries = str((await noa.load_knowledge())[0]).lower()
        assert ("tides" in entries, "golf" in entries) == (True, not replaces)
        assert {state for state, _ in await noa.review(new)} == {"replaced" if replaces else "kept"}


async def test_corrections_outlast_the_first_of_two_identical_uploads(harness: TwinHarness) -> None:
    oli = Uploader(harness, await harness.person("oli"))
    twin = await harness.activate("oli")
    note = b"I love rowing.\n"
    for _ in range(2):
        await harness.upload("oli", "notes.md", note)
    await twin.editor.correct((await twin.memory.profile()).current[0].id, "private", new_transaction())
    await oli.delete(note)
    assert [entry.private for entry in (await harness.twins["oli"].memory.profile()).current] == [True]
    await oli.delete(note)
    assert await oli.load_knowledge() == ([], [], [])


async def test_cancellation_is_not_reported_as_an_empty_file(harness: TwinHarness) -> None:
    status = await harness.upload(await harness.person("pia"), "invite.ics", message(ONCE))
    assert status.warning is None
