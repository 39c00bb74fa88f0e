"""What a newer file removes from the real stores, and how that is undone."""

import hashlib
import os
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from actors.chatting.project_context import search_shared_documents
from ingestion.pipeline import IngestionPipeline
from ingestion.steps.replacing import answer_replacement
from memory.journal.listings import Listings
from memory.journal.uploads import FileKey, NewFile, NewUpload, ReadingChoice
from parley.events.imports import FilesLinked, ItemImported
from parley.identity import new_transaction
from parley.rooms.outcomes import Question
from serving.api.import_review import describe_replaced
from serving.erasure.receipts import ErasureTarget
from serving.workers.ingestion_composition import build_ingestion_stores
from serving.workers.watched_folder import FolderWatcher
from tests.fakes.extraction import CarefulExtraction, ScriptedClaim, claim
from tests.integration import imports
from tests.integration.erasure import make_eraser
from tests.integration.twin_fixtures import TwinHarness
from tests.unit.ingestion.calendar_versions import AUDIT, BOARD, CLASS, DINNER, meet, stamped
from tests.unit.parsers.builders import calendar
from tests.unit.wording import Containing

ONCE = "UID:a:b\nSUMMARY:lunch\nDTSTART:20260610T120000Z\nDTEND:20260610T130000Z"
WEEKLY = "UID:w\nSUMMARY:choir\nDTSTART:20260604T190000Z\nDTEND:20260604T210000Z\nRRULE:FREQ=WEEKLY;COUNT=3"
DAY = "UID:d\nSUMMARY:trip\nDTSTART;VALUE=DATE:20260620\nDTEND;VALUE=DATE:20260621\nRRULE:FREQ=YEARLY;COUNT=1"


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
        self.model: CarefulExtraction | None = None
        self.services: Any = SimpleNamespace(adapters=harness.adapters)

    async def review(self, data: bytes) -> list[str]:
        return (await describe_replaced(self.services, self.uid, {hash_file(data)}))[hash_file(data)]

    async def upload(self, name: str, data: bytes, project: str | None = None, **origin: Any) -> str:
        file = NewFile(name=name, media_type="text/plain", data=data, own=name.startswith("https:") or None)
        if self.uid not in self.harness.twins:
            await self.harness.activate(self.uid)
        adapters = self.harness.adapters
        upload = await adapters.documents.create_upload(
            NewUpload(self.uid, project, [file], new_transaction(), **origin)
        )
        stores = build_ingestion_stores(adapters)
        outcome = await IngestionPipeline(stores).import_file(FileKey(upload=upload, place=0))
        assert not outcome.again, outcome.reason
        await imports.drain(self.harness, self.uid, self.model)
        return upload

    async def list_questions(self) -> list[Question]:
        await self.harness.project_everything()
        questions = await self.harness.twins[self.uid].editor.list_questions()
        return [question for question in questions if question.kind == "replacement"]

    async def answer(self, *, replaces: bool = True) -> None:
        adapters = self.harness.adapters
        [question, *_] = await self.list_questions()
        link = await adapters.journal.find_by_id(question.id.rpartition(":")[2])
        assert link is not None
        await answer_replacement(build_ingestion_stores(adapters), link.narrow(FilesLinked), replaces=replaces)

    async def list_entries(self) -> list[str]:
        return sorted(set((await self.load_knowledge())[0]))

    async def delete(self, data: bytes) -> None:
        async def find(connection: Any) -> str:
            query = "SELECT upload FROM upload_file WHERE sha256 = %s ORDER BY number"
            rows = await connection.execute(query, [hash_file(data)])
            return (await rows.fetchone())[0]

        target = ErasureTarget(what="upload", name=await self.harness.adapters.postgres.run(find))
        await make_eraser(self.harness, rewrite_after_s=3600).erase(target)
        await self.harness.activate(self.uid)

    async def load_knowledge(self) -> tuple[list[str], list[str], list[str]]:
        return await imports.load_knowledge(self.harness, self.uid)


def hash_file(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()


async def test_newer_export_is_reported_and_undone(harness: TwinHarness) -> None:
    gil = Uploader(harness, await harness.person("gil"))
    june = "Work\r\nX-CLIPSTART:20260601T000000Z\r\nX-CLIPEND:20260701T000000Z"
    old = stamped(1, AUDIT, BOARD, CLASS, DINNER)
    new = stamped(2, meet("Board", 15), CLASS, DINNER, name=june)
    await harness.upload("gil", "work.ics", old)
    before = await gil.load_knowledge(), await busy(harness, "gil")
    await harness.upload("gil", "work.ics", new)
    assert await gil.review(new) == [
        Containing("replaced", "work.ics"),
        Containing("No longer", "work.ics", "Audit, 10 June 2026"),
        Containing("No longer", "work.ics", "Board, 11 June 2026"),
    ]
    assert "Audit" in str(before[0])
    assert "Audit" not in str(await gil.load_knowledge())
    assert len((await harness.twins["gil"].memory.profile()).calendars) == 1
    assert await busy(harness, "gil") == ["12 Class", "13 Dinner", "15 Board"]
    await gil.delete(new)
    assert (await gil.load_knowledge(), await busy(harness, "gil")) == before


async def test_edited_note_replaces_its_earlier_version(harness: TwinHarness) -> None:
    ida = Uploader(harness, await harness.person("ida"))
    twin = await harness.activate("ida")
    await harness.project("shed", "ida")
    old = b"# Notes\n\nI love sushi.\n\nI love jazz.\n\nI love chess.\n\nI am allergic to kiwi.\n"
    new = b"# Notes\n\nI love jazz.\n\nI love chess.\n\nI love tea.\n"
    await ida.upload("notes.md", old, "shed")
    entries = {entry.quote: entry.id for entry in (await twin.memory.profile()).current}
    await twin.editor.correct(entries["I love jazz."], "private", new_transaction())
    await ida.upload("notes.md", new, "shed")

    [question] = await ida.list_questions()
    assert question.text.splitlines() == [
        Containing("notes.md", " 2 sentences", "both count"),
        Containing("Only the earlier"),
        "• Allergic to kiwi",
        "• Loves sushi",
        Containing("asked again", "hard limit"),
    ]
    assert "Loves sushi" in await ida.list_entries()
    assert "sushi" in str(await search_shared_documents(harness.adapters.journal, "shed", "love", 9))

    await ida.answer()
    assert await ida.review(new) == [
        Containing("replaced", "notes.md"),
        Containing("No longer", "notes.md", "Loves sushi"),
        Containing("No longer", "notes.md", "Allergic to kiwi"),
    ]
    assert await ida.list_entries() == ["Allergic to kiwi", "Loves chess", "Loves jazz", "Loves tea"]
    assert "changes" in [question.kind for question in await twin.editor.list_questions()]
    assert all(entry.private for entry in (await twin.memory.profile()).entries if "jazz" in entry.quote)
    shared = str(await search_shared_documents(harness.adapters.journal, "shed", "love", 9))
    assert [word in shared for word in ("tea", "sushi", "jazz")] == [True, False, False]

    await ida.delete(new)
    await imports.drain(harness, "ida", None)  # The text that comes back is read again.
    assert await ida.list_entries() == ["Allergic to kiwi", "Loves chess", "Loves jazz", "Loves sushi"]


@pytest.mark.parametrize(
    ("uid", "origin", "left"),
    [
        ("kim", {}, ["Loves golf", "Loves sushi"]),
        ("kit", {"is_watched": True}, ["Loves golf"]),
        ("kay", {"connection": "website/blog"}, ["Loves golf"]),
    ],
)
async def test_only_the_same_origin_replaces_another_text(
    harness: TwinHarness, uid: str, origin: dict[str, Any], left: list[str]
) -> None:
    person = Uploader(harness, await harness.person(uid))
    for data in (b"I love sushi.", b"I love golf."):
        await person.upload("notes.md", data, **origin)
    assert await person.list_entries() == left


def write_note(*things: str) -> bytes:
    return "".join(f"I love {thing}.\n\n" for thing in things).encode()


async def test_both_notes_can_be_kept(harness: TwinHarness) -> None:
    una = Uploader(harness, await harness.person("una"))
    for things in (["tea", "jazz", "sailing"], ["tea", "jazz"]):
        await una.upload("notes.md", write_note(*things))
    await una.answer(replaces=False)
    await una.upload("notes.md", write_note("tea", "jazz", "golf"))

    assert await una.list_questions() == []
    assert await una.list_entries() == ["Loves golf", "Loves jazz", "Loves sailing", "Loves tea"]


async def test_an_open_question_passes_to_the_next_version(harness: TwinHarness) -> None:
    ute = Uploader(harness, await harness.person("ute"))
    for things in (["tea", "jazz", "chess"], ["tea"], ["tea", "golf"]):
        await ute.upload("notes.md", write_note(*things))
    await ute.answer()
    assert (await ute.list_entries(), await ute.list_questions()) == (["Loves golf", "Loves tea"], [])


@pytest.mark.parametrize(("uid", "origin"), [("val", {}), ("vic", {"is_watched": True})])
async def test_an_earlier_version_comes_back_each_time(harness: TwinHarness, uid: str, origin: dict[str, Any]) -> None:
    person = Uploader(harness, await harness.person(uid))
    project = f"club-{uid}"
    await harness.project(project, uid)
    await person.upload("notes.md", write_note("jazz", "tea"), project, **origin)

    for kept, gone in [("golf", "tea"), ("tea", "golf")] * 2:
        await person.upload("notes.md", write_note("jazz", kept), project, **origin)
        if not origin:
            assert await person.list_entries() == ["Loves golf", "Loves jazz", "Loves tea"]
            await person.answer()
        assert await person.list_entries() == sorted(["Loves jazz", f"Loves {kept}"])
        assert await person.list_questions() == []

        shared = await search_shared_documents(harness.adapters.journal, project, "love", 9)
        memories = [text for text in (await person.load_knowledge())[1] if "jazz" in text]  # and no ended entry
        for texts in (str(shared), str(memories)):
            assert (kept in texts, gone in texts) == (True, False)


async def test_a_watched_file_that_is_changed_back_counts_again(harness: TwinHarness, tmp_path: Path) -> None:
    wil = Uploader(harness, await harness.person("wil"))
    await harness.activate("wil")
    path = tmp_path / "wil" / "notes.md"
    path.parent.mkdir()
    listings = Listings(harness.adapters.postgres, 9, 0)
    for day, thing in enumerate(["tea", "golf", "tea"]):
        path.write_bytes(write_note(thing))
        os.utime(path, (0, day * 86400))
        for _ in range(2):  # The second watcher is a restart.
            await FolderWatcher(harness.adapters, tmp_path).scan()
            for upload in await listings.list_uploads("wil"):
                pipeline = IngestionPipeline(build_ingestion_stores(harness.adapters))
                await pipeline.import_file(FileKey(upload=upload, place=0))
            await imports.drain(harness, "wil", None)
        assert (await wil.list_entries(), len(await listings.list_uploads("wil"))) == ([f"Loves {thing}"], day + 1)


async def test_a_limit_that_was_agreed_away_comes_back_and_is_asked_about_again(harness: TwinHarness) -> None:
    vera = Uploader(harness, await harness.person("vera"))
    new = write_note("jazz")
    old = new + b"I am allergic to kiwi."
    for _ in range(2):
        await vera.upload("notes.md", old)
        await vera.upload("notes.md", new)
        await vera.answer()
        assert await vera.list_entries() == ["Allergic to kiwi", "Loves jazz"]

        editor = harness.twins["vera"].editor
        [question] = await editor.list_questions()
        await editor.answer_changes(question.id, question.answers[0])
        assert await vera.list_entries() == ["Loves jazz"]


async def test_undoing_the_return_of_a_note_replaces_it_again(harness: TwinHarness) -> None:
    vin = Uploader(harness, await harness.person("vin"))
    await vin.upload("notes.md", write_note("jazz", "tea"))
    await vin.upload("notes.md", write_note("jazz"))
    await vin.answer()
    again = await vin.upload("notes.md", write_note("jazz", "tea"))
    assert await vin.list_entries() == ["Loves jazz", "Loves tea"]

    await make_eraser(harness, rewrite_after_s=3600).erase(ErasureTarget(what="upload", name=again))
    await harness.activate("vin")
    assert await vin.list_entries() == ["Loves jazz"]


LEAVING = "I am leaving the firm in March."


def leave(text: str = "Leaves the firm", audience: str = "group") -> ScriptedClaim:
    return claim("fact", LEAVING, text, audience=audience, wording=LEAVING)


@pytest.mark.parametrize(
    ("uid", "second_reading", "is_released"),
    [("wes", [leave()], False), ("wim", [leave("Resigns")], False), ("wyn", [], False), ("win", [leave()], True)],
    ids=["same claim", "other claim", "no claim", "released"],
)
@pytest.mark.core
async def test_a_newer_note_does_not_release_what_was_private(
    harness: TwinHarness, uid: str, second_reading: list[ScriptedClaim], is_released: bool
) -> None:
    person = Uploader(harness, await harness.person(uid))
    project = f"firm-{uid}"
    await harness.project(project, uid)
    note = f"The boat is blue. The mast is new.\n\n{LEAVING}"
    person.model = CarefulExtraction(leave(audience="self"))
    await person.upload("me.md", f"{note} Keep that to yourself.".encode())

    twin = harness.twins[uid]
    [secret] = (await twin.memory.profile()).current
    if is_released:
        await twin.editor.correct(secret.id, "group", new_transaction())
    person.model = CarefulExtraction(*second_reading)
    await person.upload("me.md", note.encode(), project)
    await person.answer()

    await harness.project_everything()
    assert {entry.audience for entry in (await twin.memory.profile()).current} == {"group" if is_released else "self"}
    shared = str(await search_shared_documents(harness.adapters.journal, project, "boat firm", 9))
    assert ("boat" in shared, "leaving" in shared) == (True, False)  # A release is for the wording alone.


@pytest.mark.parametrize(("uid", "again"), [("xan", "Leaves the firm"), ("xia", "Resigns")], ids=["same", "reworded"])
@pytest.mark.parametrize("name", ["me.md", "diary.md"])
@pytest.mark.core
async def test_a_newer_file_makes_a_sentence_secret(harness: TwinHarness, uid: str, again: str, name: str) -> None:
    """Consolidation gives no link, so code must see the repetition."""
    uid += name[0]
    person = Uploader(harness, await harness.person(uid))
    project = f"firm-{uid}"
    await harness.project(project, uid)
    person.model = CarefulExtraction(leave())
    await person.upload("me.md", f"The boat is blue.\n\n{LEAVING}".encode(), project)
    person.model = CarefulExtraction(leave(again, audience="self"))
    await person.upload(name, f"The boat is blue.\n\n{LEAVING} Keep that to yourself.".encode())

    await harness.project_everything()
    assert {entry.audience for entry in (await harness.twins[uid].memory.profile()).entries} == {"self"}
    woken = await harness.activate(uid)
    assert {entry.audience for entry in (await woken.memory.profile()).entries} == {"self"}
    assert "leaving" not in str(await search_shared_documents(harness.adapters.journal, project, "boat firm", 9))


async def test_a_sentence_goes_from_every_earlier_version(harness: TwinHarness) -> None:
    lea = Uploader(harness, await harness.person("lea"))
    for things in (["sushi", "tea"], ["sushi", "tea", "golf"], ["tea", "golf"]):
        await lea.upload("notes.md", write_note(*things))
    await lea.answer()
    assert await lea.list_entries() == ["Loves golf", "Loves tea"]


async def test_a_page_that_drops_an_allergy_does_not_end_it(harness: TwinHarness) -> None:
    mia = Uploader(harness, await harness.person("mia"))
    filler = "The boatyard is quiet in winter. " * 9
    for words in ("<p>I love sushi.</p><p>I am allergic to kiwi.</p>", "<p>I love tea.</p>"):
        page = f"<!doctype html><html><body><main>{words}<p>{filler}</p></main></body></html>"
        await mia.upload("https://me.example/", page.encode(), connection="website/me")
    assert await mia.list_entries() == ["Allergic to kiwi", "Loves tea"]


async def test_an_export_only_adds_an_edited_message(harness: TwinHarness) -> None:
    jo = Uploader(harness, await harness.person("jo"))
    for thing, edited in [("sushi", None), ("sushi", 1777716000), ("tea", 1777716001)]:
        await jo.upload("result.json", imports.telegram(imports.message(1, "Jo", f"I love {thing}.", edited)))
    assert await list_texts(harness, "jo") == ["I love sushi.", "I love tea."]
    assert await jo.list_entries() == ["Loves sushi", "Loves tea"]


def write_chat(uid: str, texts: Sequence[str], *, hours: float = 0) -> bytes:
    """Return a WhatsApp export in which the person writes every other message, and a minute has four."""
    start = datetime(2026, 3, 14, 0, 7, tzinfo=UTC) + timedelta(hours=hours)
    lines = []
    for number, text in enumerate(texts):
        at = start + timedelta(hours=11 * (number // 4))
        lines.append(f"{at:%d/%m/%Y, %H:%M} - {'Ben' if number % 2 else uid.title()}: {text}\n")
    return "".join(lines).encode()


async def list_texts(harness: TwinHarness, uid: str) -> list[str]:
    return [stored.event.text for stored in await imports.events(harness, uid, ItemImported)]


CHAT = ["ok", "Lunch?", "ok", "Fine.", "I love tea.", "Since when?", "Yes", "Good."]


@pytest.mark.parametrize(("uid", "hours"), [("noa", 0), ("ned", -1), ("nia", 5.5)])
async def test_an_export_from_another_time_zone_adds_only_what_is_new(
    harness: TwinHarness, uid: str, hours: float
) -> None:
    person = Uploader(harness, await harness.person(uid))
    await person.upload("WhatsApp Chat with Ben.txt", write_chat(uid, CHAT))
    await person.upload("WhatsApp Chat with Ben.txt", write_chat(uid, [*CHAT, "ok", "Bye."], hours=hours))
    assert await list_texts(harness, uid) == [*CHAT, "ok", "Bye."]


async def test_the_same_word_in_another_chat_is_another_message(harness: TwinHarness) -> None:
    pam = Uploader(harness, await harness.person("pam"))
    other = ["Hello.", "Any allergies?", "Yes", "Which?"]
    await pam.upload("WhatsApp Chat with Ben.txt", write_chat("pam", CHAT))
    await pam.upload("WhatsApp Chat with Cy.txt", write_chat("pam", other, hours=12))
    assert await list_texts(harness, "pam") == CHAT + other
    await pam.load_knowledge()  # Later tests share the outbox.


async def test_a_newer_export_decides_on_what_an_older_left_unread(harness: TwinHarness) -> None:
    ray = Uploader(harness, await harness.person("ray"))
    name = "WhatsApp Chat with Ben.txt"
    newer, newest = (write_chat("ray", [*CHAT, *more]) for more in (["Hello."], ["Hello.", "Hi.", "Bye."]))
    await ray.upload(name, write_chat("ray", CHAT), reading=ReadingChoice(state="paused"))
    await ray.upload(name, newer, reading=ReadingChoice(state="paused"))
    await ray.delete(newer)
    assert [source.file for source in (await harness.adapters.documents.check_imports("ray")).unread] == [name]
    assert await ray.list_entries() == []

    await ray.upload(name, newest, reading=ReadingChoice())
    assert await ray.list_entries() == ["Loves tea"]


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
