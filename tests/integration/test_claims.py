"""Corrections outlast a second reading of their source, on real stores. All LLM answers here are scripted."""

import json
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any
from unittest.mock import patch

import pytest

from actors.chatting.project_context import search_shared_documents
from actors.knowing.profile.corrections import build_correction_events
from actors.knowing.profile.forms import Form
from actors.twin import Twin
from ingestion.connectors.calendars import build_snapshot
from ingestion.pipeline import IngestionPipeline
from memory.journal.file_queries import FileQueries
from memory.journal.rows import parse_stored_event
from memory.journal.uploads import NewFile
from parley.identity import new_transaction, person_group, twin_address
from parley.ports import ChatMessage
from parley.profile.entries import Change, ProfileEntry, Statement
from parley.profile.food import Diet
from serving.erasure.receipts import ErasureTarget
from serving.workers.ingestion_composition import build_ingestion_stores
from tests.fakes.extraction import ScriptedClaim, ScriptedExtraction, answer_extraction, claim
from tests.integration.erasure import make_eraser
from tests.integration.imports import drain, message, receive, telegram
from tests.integration.twin_fixtures import TwinHarness
from tests.unit.actors.world import ManualClock

DIET = "I am vegetarian."
SAILING = "I love sailing."
CHESS = "I love chess."
NUTS = "I am allergic to peanuts."
REST = ["Loves chess", "Loves sailing"]
REMOVALS = ["not_me", "forget", "erase"]
CHANGES = [*REMOVALS, "not_any_more", "ended in chat", "do_not_use"]
both_forms = pytest.mark.parametrize("form", ["note", "page"])


class Reader(ScriptedExtraction):
    """Finds those of its claims whose quotes it is shown."""

    def __init__(self, *claims: ScriptedClaim) -> None:
        super().__init__()
        self._claims = [*claims, claim("like", SAILING, "sailing"), claim("like", CHESS, "chess")]

    async def complete(self, messages: Sequence[ChatMessage], **_: Any) -> str:
        return json.dumps(answer_extraction(messages[-1].content, self._claims))


@dataclass
class Member:
    """Somebody who does one thing a day."""

    harness: TwinHarness
    uid: str

    @property
    def twin(self) -> Twin:
        return self.harness.twins[self.uid]

    def wait(self):
        return ManualClock.advance(self.harness.adapters.clock, timedelta(days=1))

    async def upload(self, form: str, *lines: str, model: Reader | None = None, project: str | None = None) -> None:
        now = self.wait()
        name = "me.md"
        data = "\n\n".join(lines).encode()
        if form == "page":
            body = "".join(f"<p>{line}</p>" for line in (*lines, "The boatyard is quiet in winter. " * 9))
            name = "https://me.example/"
            data = f"<!doctype html><html><body><main>{body}</main></body></html>".encode()
        elif form == "dated":
            name = f"{now:%Y-%m-%d} renamed.txt"
        elif form == "message":
            sent = {"date": f"{now:%Y-%m-%dT%H:%M:%S}", "date_unixtime": str(int(now.timestamp()))}
            name = "result.json"
            data = telegram(message(now.toordinal(), self.uid.title(), lines[0]) | sent)
        elif "." in form:
            name = form
            data = "\n".join(lines).encode()
        file = NewFile(name=name, media_type="text/plain", data=data, own=form == "page" or None)
        place = await receive(self.harness, self.uid, file, project)
        stores = build_ingestion_stores(self.harness.adapters)
        assert not (await IngestionPipeline(stores).import_file(place)).again
        await drain(self.harness, self.uid, model, self.twin)

    async def say(self, text: str) -> str:
        id = f"{self.wait():%Y%m%d}"
        await self.harness.say(self.uid, text, "s", id)
        return (await self.twin.replier.reply("s", id)).full_text

    async def enter(self, value: Diet, replaces: str | None = None) -> None:
        now = self.wait()
        entered = Statement(value=value, quote="", origin="form", status="confirmed", stated_at=now, valid_from=now)
        form = Form(statements=(entered.restate(),), transaction=new_transaction(), replaces=replaces)
        await self.twin.editor.save_form(form)

    async def find(self, word: str) -> ProfileEntry:
        [entry] = [known for known in (await self.twin.memory.profile()).current if word in known.describe().lower()]
        return entry

    async def change(self, word: str, change: Any) -> None:
        self.wait()
        entry = await self.find(word)
        if change == "forget":
            await self.twin.memory.observe([])
            if "I've forgotten" not in await self.say(f"Forget what I said about {word}."):
                assert "I've forgotten" in await self.say("1")
        elif change == "erase":
            target = ErasureTarget(what="memory", of=self.uid, name=entry.id)
            await make_eraser(self.harness, rewrite_after_s=3600).erase(target)
            await self.harness.activate(self.uid)
        elif change == "ended in chat":
            await self.say(f"I am no longer {word}.")
        else:
            await self.twin.editor.correct(entry.id, change, new_transaction())

    async def list_used(self) -> list[str]:
        await self.twin.memory.refresh()
        policy = await self.twin.policies.load("any")
        return sorted(entry.describe().replace("Likes", "Loves") for entry in policy.profile.current)


@pytest.fixture
async def ana(harness: TwinHarness) -> Member:
    uid = await harness.person(f"p{new_transaction()[-12:]}")
    await harness.activate(uid)
    return Member(harness, uid)


@pytest.mark.parametrize("change", CHANGES)
@pytest.mark.parametrize(("first", "second"), [("note", "note"), ("note", "dated"), ("page", "page")])
async def test_a_source_with_one_more_line_undoes_nothing(ana: Member, first: str, second: str, change: str) -> None:
    await ana.upload(first, DIET, SAILING)
    await ana.change("vegetarian", change)
    await ana.upload(second, CHESS, SAILING, DIET)
    assert await ana.list_used() == REST
    otherwise = claim("diet", "I am vegetarian", "vegan")
    await ana.upload(second, f"{DIET} {SAILING}", CHESS, model=Reader(otherwise))
    assert await ana.list_used() == REST


@pytest.mark.parametrize("change", CHANGES)
@pytest.mark.parametrize("has_llm", [False, True])
async def test_other_words_undo_nothing(ana: Member, change: str, has_llm: bool) -> None:
    await ana.upload("page", DIET, SAILING)
    await ana.change("vegetarian", change)
    words = "I'm a vegetarian."
    await ana.upload(
        "page", words, SAILING, CHESS, model=Reader(claim("diet", words, "vegetarian")) if has_llm else None
    )
    assert await ana.list_used() == REST


@pytest.mark.parametrize("change", CHANGES)
@pytest.mark.parametrize("way", ["chat", "form", "message"])
async def test_saying_it_anew_brings_it_back_for_good(ana: Member, change: str, way: str) -> None:
    await ana.upload("note", DIET, SAILING)
    if change != "ended in chat":
        await ana.change("vegetarian", "confirm")
    await ana.change("vegetarian", change)
    if way == "form":
        await ana.enter(Diet(name="vegetarian"))
    else:
        await (ana.say(DIET) if way == "chat" else ana.upload("message", DIET))
    assert "Vegetarian" in await ana.list_used()
    await ana.upload("note", DIET, SAILING, CHESS)
    assert await ana.list_used() == [*REST, "Vegetarian"]


@both_forms
@pytest.mark.parametrize("change", ["confirm", "weaker", "group", "private"])
async def test_an_unchanged_sentence_keeps_its_settings_and_its_date(ana: Member, form: str, change: Change) -> None:
    await ana.upload(form, SAILING, DIET)
    await ana.change("sailing", change)
    before = await ana.find("sailing")
    fields = {"value", "status", "audience", "private", "wording"}
    await ana.upload(form, CHESS, SAILING, DIET)
    after = await ana.find("sailing")
    assert after.model_dump(include=fields) == before.model_dump(include=fields)
    assert after.stated_at.date() == (await ana.find("vegetarian")).stated_at.date() == before.stated_at.date()


@both_forms
async def test_an_edit_and_a_changed_budget_stay(ana: Member, form: str) -> None:
    budget = "My budget is 20 euros."
    await ana.upload(form, DIET, budget)
    await ana.enter(Diet(name="halal"), replaces=(await ana.find("vegetarian")).id)
    await ana.say("My budget is 50 euros.")
    before = await ana.list_used()
    await ana.upload(form, DIET, budget, CHESS)
    assert len(before) == 2
    assert await ana.list_used() == sorted([*before, "Loves chess"])


@both_forms
@pytest.mark.parametrize("model", [None, Reader()])
@pytest.mark.parametrize("change", [*REMOVALS, "not_any_more"])
@pytest.mark.core
async def test_the_words_do_not_return(ana: Member, form: str, change: str, model: Reader | None) -> None:
    journal = ana.harness.adapters.journal
    project = await ana.harness.project(ana.uid, ana.uid)
    await ana.upload(form, "I love olives.", SAILING)
    await ana.change("olives", change)
    position = 0 if change == "erase" else await journal.head(twin_address(ana.uid))
    await ana.upload(form, "I love olives.", SAILING, CHESS, model=model, project=project)
    shared = str(await search_shared_documents(journal, project, "olives", 5))
    assert "chess" in shared
    assert "olive" not in shared
    if change in REMOVALS:
        assert "olive" not in str(await journal.read(twin_address(ana.uid), after=position))


async def test_the_graph_does_not_get_an_ended_fact_back(ana: Member) -> None:
    await ana.upload("page", DIET, SAILING)
    await ana.change("vegetarian", "not_any_more")
    await ana.upload("page", DIET, SAILING, CHESS)
    await ana.twin.memory.observe([])
    facts = await ana.harness.graph.list_facts(person_group(ana.uid), ana.wait())
    assert any(CHESS in fact.text for fact in facts)
    assert not [fact for fact in facts if DIET in fact.text]


@pytest.mark.parametrize("model", [None, Reader()])
@pytest.mark.parametrize("change", ["not_me", "forget", "not_any_more"])
async def test_the_rest_of_a_sentence_stays(ana: Member, change: str, model: Reader | None) -> None:
    both = "I'm allergic to lupins and mustard."
    await ana.upload("page", both)
    await ana.change("mustard", change)
    await ana.upload("page", both, CHESS, model=model)
    await ana.upload("page", both, CHESS, SAILING, model=model)
    assert await ana.list_used() == ["Allergic to lupin", *REST]


@pytest.mark.parametrize("change", ["not_me", "not_any_more"])
async def test_an_allergy_in_a_new_sentence_counts_again_but_is_not_heard(ana: Member, change: str) -> None:
    await ana.upload("note", NUTS)
    await ana.change("peanut", change)
    await ana.upload("note", NUTS, CHESS)
    assert await ana.list_used() == ["Loves chess"]
    await ana.upload("note", "I am allergic to peanuts and kiwi.", CHESS)
    assert await ana.list_used() == ["Allergic to kiwi", "Allergic to peanut", "Loves chess"]
    assert (await ana.find("peanut")).audience == "self"


@pytest.mark.parametrize("change", REMOVALS)
async def test_a_removed_allergy_stays_out_but_asks_for_limits_unless_it_was_disowned(ana: Member, change: str) -> None:
    await ana.upload("note", NUTS, SAILING)
    await ana.change("peanut", change)
    await ana.twin.editor.confirm_limits()
    await ana.upload("dated", CHESS, NUTS, SAILING, model=Reader())
    assert await ana.list_used() == REST
    assert (await ana.twin.memory.profile()).has_unread == (change != "not_me")


async def test_an_undo_lifts_the_correction(ana: Member) -> None:
    await ana.upload("page", DIET, SAILING)
    await ana.change("vegetarian", "forget")
    assert "Undone" in await ana.say("Undo")
    await ana.upload("page", DIET, SAILING, CHESS)
    assert await ana.list_used() == [*REST, "Vegetarian"]


@pytest.mark.parametrize("change", ["not_me", "erase", "not_any_more", "do_not_use"])
@pytest.mark.parametrize(
    ("name", "lines"),
    [
        ("Skills.csv", ["Name", "Welding", "Baking"]),
        (
            "ratings.csv",
            ["Date,Name,Year,Letterboxd URI,Rating", "2020-01-01,Welding,1999,u,5", "2020-01-02,Up,2009,v,5"],
        ),
    ],
)
async def test_a_newer_export_undoes_nothing(ana: Member, name: str, lines: list[str], change: str) -> None:
    await ana.upload(name, *lines[:2])
    await ana.change("welding", change)
    await ana.upload(name, *lines)
    [other] = await ana.list_used()
    assert "welding" not in other.lower()


async def test_a_message_that_was_still_waiting_does_not_switch_it_on(ana: Member) -> None:
    await ana.upload("note", DIET)
    entry = await ana.find("vegetarian")
    await ana.harness.say(ana.uid, DIET, "s", f"{ana.wait():%Y%m%d}")
    events = build_correction_events(ana.twin.memory.fold, entry.id, "do_not_use", "off", ana.wait())
    await ana.twin.memory.commit(events, new_transaction())
    assert await ana.list_used() == []
    assert len((await ana.twin.memory.profile()).entries) == 2


@pytest.mark.parametrize("change", REMOVALS)
async def test_a_longer_line_adds_only_what_is_new(ana: Member, change: str) -> None:
    await ana.upload("note", "Skills: Welding, Python")
    await ana.change("welding", change)
    await ana.upload("note", "Skills: Welding, Python, Chess")
    assert await ana.list_used() == ["Good at Chess", "Good at Python"]
    assert "Welding" not in (await ana.find("chess")).quote


async def test_a_quote_may_reach_into_a_corrected_sentence(ana: Member) -> None:
    await ana.upload("note", DIET)
    await ana.change("vegetarian", "not_any_more")
    both = f"{DIET} I love golf."
    await ana.upload("note", both, model=Reader(claim("like", both, "golf"), claim("diet", both, "vegan")))
    assert await ana.list_used() == ["Loves golf"]


async def test_offline_extraction_is_told_the_project_of_an_upload(ana: Member) -> None:
    project = await ana.harness.project(ana.uid, ana.uid)
    await ana.upload("note", "I can work 2 hours a week on this project.", project=project)
    assert (await ana.find("hours")).scope.project == project


@pytest.mark.parametrize("form", ["message", "live.ics"])
async def test_an_import_reads_no_more_events_after_many_others(ana: Member, form: str) -> None:
    counts = []
    for number, hobby in enumerate(["golf", "jazz", "opera", "tennis", "pottery", "hiking", "rowing"], 1):
        text = f"I love {hobby}."
        if form == "live.ics":
            start = ana.wait() + timedelta(days=30)
            event = f"BEGIN:VEVENT\nUID:{number}\nDTSTART:{start:%Y%m%d}T100000Z\nDURATION:PT1H\nEND:VEVENT"
            snapshot = build_snapshot("ical", "Work", f"BEGIN:VCALENDAR\n{event}\nEND:VCALENDAR", {}, ana.wait())
            text = snapshot.files[0].data.decode()
        with patch("memory.journal.events.parse_stored_event", wraps=parse_stored_event) as parse:
            await ana.upload(form, text)
        counts.append(parse.call_count)
    assert counts[-1] == counts[3]
    profile = await ana.twin.memory.profile()
    assert (len(profile.current), len(profile.busy)) == ((7, 0) if form == "message" else (0, 1))


@pytest.mark.parametrize(
    ("change", "is_read"), [("confirm", False), ("group", False), ("private", True), ("not_any_more", True)]
)
async def test_an_unrelated_import_reads_only_corrections_that_hide_a_sentence(
    ana: Member, change: str, is_read: bool
) -> None:
    await ana.upload("note", SAILING)
    await ana.change("sailing", change)
    assert bool(await FileQueries(ana.harness.adapters.journal.query_events, ana.uid).read_claims()) == is_read
