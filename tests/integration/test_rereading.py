"""Reading offline imports again, on real stores. All LLM answers here are scripted."""

import re
from typing import Any

import pytest

from actors.chatting.project_context import search_shared_documents
from ingestion.pipeline import IngestionPipeline
from memory.journal.text_queue import TextQueue
from memory.journal.uploads import NewFile
from parley.errors import LlmUnavailable, SyncError
from parley.events.imports import ChunkImported
from parley.events.twin import Disclosed, DisclosureWithdrawn
from parley.identity import new_transaction
from parley.journal import NewEvent
from parley.profile.entries import Change
from parley.rooms.debate import DisclosureChange, DisclosureRecord, Reach
from serving.workers.ingestion_composition import build_ingestion_stores
from tests.fakes.extraction import CarefulExtraction, ScriptedExtraction, claim
from tests.integration.imports import drain, receive
from tests.integration.rereading import JAZZ, SUSHI, Owner
from tests.integration.twin_fixtures import TwinHarness

OPERA = "Für die Oper würde ich meilenweit laufen."
FINDS_OPERA = claim("like", OPERA, "opera")
both_forms = pytest.mark.parametrize("form", ["note", "export"])


@pytest.fixture
async def owner(harness: TwinHarness) -> Owner:
    uid = await harness.person(f"p{new_transaction()[-12:]}")
    return Owner(harness, uid, await harness.activate(uid), TextQueue(harness.adapters.postgres, uid))


@both_forms
async def test_replaces_offline_entries_but_keeps_a_missed_constraint(owner: Owner, form: str) -> None:
    await owner.import_offline(form, OPERA, SUSHI, JAZZ, "I am vegan.")
    diet = await owner.find("I am vegan.")
    await owner.reread(ScriptedExtraction([FINDS_OPERA, claim("like", SUSHI, "raw fish")]))
    keys = {entry.value.key for entry in (await owner.twin.memory.profile()).entries}
    assert keys == {diet.value.key, "preference:opera", "preference:raw fish"}
    span = (await owner.find(SUSHI)).span
    assert span
    assert (await owner.harness.adapters.originals.read_text(span.document))[span.start : span.end] == SUSHI.encode()
    assert await owner.reread(ScriptedExtraction()) == ""
    await owner.harness.project_everything()


@both_forms
@pytest.mark.parametrize("change", ["not_me", "not_any_more", "private", "weaker"])
async def test_another_wording_does_not_undo_a_correction(owner: Owner, form: str, change: Change) -> None:
    await owner.import_offline(form, SUSHI, OPERA)
    await owner.twin.editor.correct((await owner.find(SUSHI)).id, change, new_transaction())
    before = await owner.twin.memory.profile()
    found = [FINDS_OPERA] if change == "not_me" else [FINDS_OPERA, claim("like", SUSHI, "raw fish")]
    prompt = await owner.reread(ScriptedExtraction(found))
    assert {*(await owner.twin.memory.profile()).entries} == {*before.entries, await owner.find(OPERA)}
    assert (SUSHI in prompt) == (change != "not_me")


async def test_a_decision_made_while_the_llm_reads_is_kept(owner: Owner) -> None:
    await owner.import_offline("note", SUSHI)
    entry = await owner.find(SUSHI)

    class Interrupted(ScriptedExtraction):
        async def complete(self, *args: Any, **kwargs: Any) -> str:
            await owner.twin.editor.correct(entry.id, "self", new_transaction())
            return await super().complete(*args, **kwargs)

    await owner.reread(Interrupted([claim("like", SUSHI, "raw fish")]))
    assert await owner.list_subjects() == ["sushi"]


async def test_continues_after_an_outage(owner: Owner, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("ingestion.reading.queue.MAX_BATCH_CHARS", 1)
    await owner.import_offline("export", SUSHI, OPERA)
    with pytest.raises(LlmUnavailable):
        await owner.reread(ScriptedExtraction([FINDS_OPERA], LlmUnavailable("It is down.")))
    assert await owner.list_subjects() == ["opera", "sushi"]
    assert OPERA not in await owner.reread(ScriptedExtraction([claim("like", SUSHI, "raw fish")]))
    assert await owner.list_subjects() == ["opera", "raw fish"]


@both_forms
async def test_nothing_is_read_again_without_being_asked(owner: Owner, form: str) -> None:
    await owner.import_offline(form, JAZZ)
    await drain(owner.harness, owner.uid, model := ScriptedExtraction())
    assert not model.prompts
    assert await owner.queue.measure("offline")


async def test_a_repeated_step_adds_no_duplicate(owner: Owner, monkeypatch: pytest.MonkeyPatch) -> None:
    async def crash(*_: object) -> None:
        raise SyncError("the worker was lost")

    await owner.import_offline("note", OPERA)
    with monkeypatch.context() as broken:
        broken.setattr(TextQueue, "schedule", crash)
        with pytest.raises(SyncError):
            await owner.reread(ScriptedExtraction([FINDS_OPERA]))
    await owner.reread(ScriptedExtraction([claim("like", OPERA, "musical theatre")]))
    assert await owner.list_subjects() == ["opera"]


async def test_overlapping_exports_are_read_once_and_later_edits_apply(owner: Owner) -> None:
    await owner.import_offline("export", OPERA)
    await owner.import_offline("export", OPERA, "Hello.")
    assert (await owner.reread(CarefulExtraction(FINDS_OPERA))).count(f">{OPERA}</text>") == 1
    await owner.import_offline("export", JAZZ)
    assert [entry.quote for entry in (await owner.twin.memory.profile()).current] == [JAZZ]


async def test_a_long_document_is_rebuilt_from_its_chunks(owner: Owner) -> None:
    lines = [f"Café {number} " + "öffnet später " * 30 + "als früher." for number in range(16)]
    await owner.import_offline("note", *lines)
    assert len(await owner.harness.adapters.journal.read_kinds(f"twin/{owner.uid}", [ChunkImported])) > 1
    texts = re.findall(r"<text [^>]*>(.*?)</text>", await owner.reread(ScriptedExtraction()), re.DOTALL)
    assert "\n\n".join(texts) == "\n\n".join(lines)


@pytest.mark.core
async def test_a_sentence_found_to_be_private_is_withheld_from_the_project(owner: Owner) -> None:
    project = await owner.harness.project("choir", owner.uid)
    await owner.import_offline("note", JAZZ, OPERA, project=project)
    await owner.reread(ScriptedExtraction([FINDS_OPERA | {"private": True}]))
    found = await search_shared_documents(owner.harness.adapters.journal, project, "Oper", 5)
    assert [statement.quote for statement in found] == [JAZZ]


@pytest.mark.core
async def test_a_sentence_found_to_be_private_is_taken_back_from_rooms(owner: Owner) -> None:
    project = await owner.harness.project("band", owner.uid)
    adapters = owner.harness.adapters
    await owner.twin.editor.change_disclosure(DisclosureChange(project=project, mode="speak_for_me"), "t")
    await owner.import_offline("note", JAZZ, OPERA, project=project)
    posts = await owner.twin.memory.retrieval.shared.search_posts(await owner.twin.policies.load(project), "")
    said = Disclosed(record=DisclosureRecord(project=project, room="r", audience=(), named=[x.id for x in posts]))
    new = NewEvent(stream=f"twin/{owner.uid}", key="said", occurred_at=adapters.clock.now(), event=said)
    await adapters.journal.append([new], "t")
    await owner.twin.memory.refresh()

    await owner.reread(ScriptedExtraction([FINDS_OPERA | {"private": True}]))
    await owner.twin.memory.refresh()

    [secret] = [post.id for post in posts if OPERA in post.text]
    withdrawals = await adapters.journal.read_kinds(new.stream, [DisclosureWithdrawn])
    assert [withdrawal.event.allowed for withdrawal in withdrawals] == [{secret: Reach.NOBODY}]


@pytest.mark.core
async def test_only_own_calendar_notes_are_read_and_they_stay_private(owner: Owner) -> None:
    harness = owner.harness
    adapters = owner.harness.adapters
    start = f"DTSTART:{adapters.clock.now():%Y%m%d}T230000Z\nDURATION:PT30M"
    events = "".join(
        f"BEGIN:VEVENT\nUID:{number}\n{start}\nSUMMARY:Café\nDESCRIPTION:{note}\nEND:VEVENT\n"
        for number, note in enumerate([OPERA, SUSHI, JAZZ, "I love golf.\nATTENDEE:mailto:guest@example.org"])
    )
    data = f"BEGIN:VCALENDAR\nVERSION:2.0\n{events}END:VCALENDAR\n".encode()
    model = ScriptedExtraction([FINDS_OPERA, claim("like", SUSHI, "raw fish")])
    place = await receive(harness, owner.uid, NewFile(name="a.ics", media_type="text/calendar", data=data))
    await owner.import_offline("note", JAZZ)
    await IngestionPipeline(build_ingestion_stores(adapters)).import_file(place)
    await owner.twin.editor.correct((await owner.find(JAZZ)).id, "not_me", new_transaction())
    await drain(harness, owner.uid, model)
    assert (await owner.find(OPERA)).private
    assert (await owner.find(SUSHI)).value.key == "preference:raw fish"
    assert not any(word in model.prompts[0] for word in ("jazz", "golf", "Café"))
