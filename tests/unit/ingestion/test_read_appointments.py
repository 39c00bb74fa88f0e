"""The LLM reads each coming appointment once, and what it takes for free blocks nothing."""

from collections.abc import Mapping
from datetime import timedelta

import pytest

from graph.projection import build_personal_facts
from parley.profile.agenda import check_interval
from parley.profile.extraction import Author
from parley.schedule import Interval
from parley.testing import Call, Scenario, ScriptedLlm
from scenarios.library.in_memory.importing import GivenFile
from scenarios.library.in_memory.twin import InMemoryTwin
from tests.graph_fixtures import WordsEmbedder
from tests.unit.actors.world import ManualClock
from tests.unit.parsers.builders import NOW
from tests.whole_days import write_days

SCHEMA = "AppointmentReadings"
TITLES = {-3: "Dentist", 2: "Off", 3: "Perhaps golf", 4: "Shift", 9: "Off"}


def read(call: Call) -> dict[str, list[str]]:
    lines = call.data["appointments"].items()
    return {"free": [n for n, line in lines if "Off" in line], "unsure": [n for n, line in lines if "Perhaps" in line]}


@pytest.fixture
def llm() -> ScriptedLlm:
    return ScriptedLlm(Scenario(answers={SCHEMA: read}))


async def create_twin(llm: ScriptedLlm | None) -> InMemoryTwin:
    return await InMemoryTwin(Author(uid="ana", name="Ana"), WordsEmbedder(), ManualClock(NOW), llm).activate()


async def upload(ana: InMemoryTwin, titles: Mapping[int, str]) -> None:
    await ana.import_files([GivenFile("work.ics", write_days(NOW.date(), titles).encode())])


async def check_days(ana: InMemoryTwin, *offsets: int) -> list[str]:
    profile = await ana.twin.memory.profile()
    starts = [NOW + timedelta(days=offset) for offset in offsets]
    return [check_interval(profile, Interval(start=at, end=at + timedelta(hours=2))).status for at in starts]


async def test_an_appointment_is_free_unsure_or_busy_also_when_it_is_rebuilt_without_an_llm(llm: ScriptedLlm) -> None:
    ana = await create_twin(llm)
    await upload(ana, TITLES)
    events = await ana.read_events()
    rebuilt = await create_twin(None)
    await rebuilt.append(events)

    for twin in (ana, rebuilt):
        assert await check_days(twin, 2, 3, 4, 9) == ["free", "unknown", "busy", "free"]
    facts = build_personal_facts("ana", "Ana", events)
    assert {fact.attributes.get("title") for fact in facts} & {"Off", "Shift"} == {"Shift"}


async def test_an_appointment_is_read_once_and_a_past_one_never(llm: ScriptedLlm) -> None:
    ana = await create_twin(llm)
    await upload(ana, TITLES)
    await upload(ana, TITLES | {17: "Choir"})

    asked = [call.data["appointments"].values() for call in llm.calls if call.schema == SCHEMA]
    titles = [[line.rpartition(": ")[2] for line in lines] for lines in asked]
    assert titles == [["Off", "Perhaps golf", "Shift", "Off"], ["Choir"]]
    assert await check_days(ana, 9, 17) == ["free", "busy"]


async def test_two_appointments_with_one_title_are_read_apart() -> None:
    ana = await create_twin(ScriptedLlm(Scenario(answers={SCHEMA: {"free": [1]}})))
    await upload(ana, {2: "Wedding", 9: "Wedding"})
    assert await check_days(ana, 2, 9) == ["free", "busy"]


async def test_if_the_llm_fails_every_appointment_counts(llm: ScriptedLlm) -> None:
    llm.unavailable_for = {SCHEMA}
    ana = await create_twin(llm)
    await upload(ana, TITLES)
    assert llm.list_prompts(SCHEMA)
    assert await check_days(ana, 2, 3, 4) == ["busy"] * 3
