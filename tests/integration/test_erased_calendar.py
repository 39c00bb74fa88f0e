"""The days away that a twin has told a mediator go with the calendar that they came from."""

import pytest

from actors.hosting.jobs import LlmTwinJobs
from actors.representing.judging.llm import LlmMatcher
from ingestion.pipeline import IngestionPipeline
from memory.journal.uploads import NewFile
from negotiation.debate.mediator_llm import LlmMediator
from negotiation.room import Room
from negotiation.room_state.journal import RoomJournal
from negotiation.room_state.reader import Reader
from negotiation.twins.turns import PlainTeam
from negotiation.view import RoomView
from parley.rooms.debate import DisclosureChange
from parley.testing import ScriptedLlm
from serving.erasure.receipts import ErasureTarget
from serving.workers.ingestion_composition import build_ingestion_stores
from tests.fakes.debaters import Debater
from tests.fakes.room_people import make_config
from tests.integration.erasure import make_eraser
from tests.integration.imports import receive
from tests.integration.twin_fixtures import TwinHarness

pytestmark = pytest.mark.core

CALENDAR = b"""BEGIN:VCALENDAR
VERSION:2.0
BEGIN:VEVENT
UID:stay
DTSTART;VALUE=DATE:20260703
DTEND;VALUE=DATE:20260706
SUMMARY:Zqxclinic
END:VEVENT
END:VCALENDAR
"""
AWAY = "Away all day: 3 Jul to 5 Jul 2026."


async def test_days_away_reach_only_the_mediator_and_are_erased_with_their_calendar(harness: TwinHarness) -> None:
    adapters = harness.adapters
    await harness.project("p", await harness.person("ana"), await harness.person("ben"))
    file = await receive(harness, "ana", NewFile("work.ics", "text/calendar", CALENDAR))
    await IngestionPipeline(build_ingestion_stores(adapters)).import_file(file)

    llm = ScriptedLlm()
    ana = await harness.activate("ana", jobs=LlmTwinJobs(llm), matcher=LlmMatcher(llm))
    await ana.editor.change_disclosure(DisclosureChange(project="p", mode="speak_for_me"), "t")
    config = make_config(("ana", "ben"), {"period": {"start": "2026-07-01", "end": "2026-07-31"}}, model="scripted")
    journal = RoomJournal("r1", adapters.journal, adapters.leases, adapters.clock, "test")
    await Room(
        config, {"ana": ana.representative, "ben": Debater("ben")}, journal, PlainTeam, mediator=LlmMediator(llm)
    ).run()

    events = await adapters.journal.read("room/r1")
    assert llm.list_prompts("MediatorText", AWAY)
    assert AWAY in str(events)
    assert "Zqxclinic" not in f"{events} {llm.list_prompts('MediatorText')}"
    assert AWAY not in RoomView(events, Reader("ben", insider=True)).build_state().model_dump_json()

    await make_eraser(harness, rewrite_after_s=3600).erase(ErasureTarget(what="upload", name=file.upload))
    for stream in ("room/r1", "twin/ana"):
        assert "Away all day" not in str(await adapters.journal.read(stream))
