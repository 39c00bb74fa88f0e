"""A calendar's open tasks are deadlines, and never busy time."""

import pytest

from ingestion.parsers.base import ParsedDocument
from ingestion.parsers.calendars.ics import LIVE_HEADER
from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import make_parse_options
from tests.unit.privacy.group import Group
from tests.unit.rating.decisions import WHEN, open_room
from tests.unit.wording import Containing

THESIS = "UID:t\nSUMMARY:Hand in thesis"
DUE = "DUE;VALUE=DATE:20260612"


def write_tasks(*tasks: str, header: str = "BEGIN:VCALENDAR\nX-WR-CALNAME:Tasks") -> str:
    return "\n".join([header, *(f"BEGIN:VTODO\n{task}\nEND:VTODO" for task in tasks), "END:VCALENDAR"])


def parse(text: str) -> ParsedDocument:
    return parse_file("tasks.ics", text.encode(), make_parse_options(timezone="Europe/Berlin"))


@pytest.mark.parametrize(
    ("lines", "days"),
    [
        (DUE, ["06-12"]),
        ("DUE:20260612T230000Z", ["06-13"]),
        ("DUE;TZID=America/New_York:20260612T200000", ["06-13"]),
        (f"DTSTART;VALUE=DATE:20260602\n{DUE}", ["06-12"]),
        ("DTSTART:20260602T100000\nDURATION:P3D", ["06-05"]),
        ("DUE;VALUE=DATE:20260520", ["05-20"]),
        ("DTSTART;VALUE=DATE:20260602", []),
        ("PRIORITY:1", []),
        ("DUE:99991231T235959Z", []),
        (f"{DUE}\nSTATUS:COMPLETED", []),
        (f"{DUE}\nSTATUS:CANCELLED", []),
        (f"{DUE}\nCOMPLETED:20260530T100000Z", []),
        (f"{DUE}\nPERCENT-COMPLETE:100", []),
        (f"{DUE}\nSTATUS:NEEDS-ACTION\nCOMPLETED:20260530T100000Z\nPERCENT-COMPLETE:100", ["06-12"]),
        (f"{DUE}\nRRULE:FREQ=WEEKLY;COUNT=2", ["06-12", "06-19"]),
        (
            "DTSTART;VALUE=DATE:20260525\nDUE;VALUE=DATE:20260527\nRRULE:FREQ=WEEKLY;BYDAY=MO;COUNT=3",
            ["06-03", "06-10"],
        ),
    ],
)
def test_an_open_task_is_due_on_its_day(lines: str, days: list[str]) -> None:
    document = parse(write_tasks(f"{THESIS}\n{lines}"))
    assert [f"{due.start:%m-%d}" for due in document.deadlines] == days
    assert document.events == document.unknown_times == ()


def test_one_date_of_a_series_can_be_finished_or_moved() -> None:
    series = f"{THESIS}\n{DUE}\nRRULE:FREQ=WEEKLY;COUNT=3"
    finished = f"{THESIS}\nRECURRENCE-ID;VALUE=DATE:20260612\n{DUE}\nSTATUS:COMPLETED"
    moved = f"{THESIS}\nRECURRENCE-ID;VALUE=DATE:20260619\nDUE;VALUE=DATE:20260621"
    assert [due.start.day for due in parse(write_tasks(series, finished, moved)).deadlines] == [21, 26]


def test_the_text_has_the_open_tasks_in_private_and_the_finished_ones_cancel_earlier_imports() -> None:
    document = parse(write_tasks(THESIS, f"UID:tax\nSUMMARY:Tax return\n{DUE}\nSTATUS:COMPLETED"))
    start, end = document.private[-1]
    assert document.text[start:end].splitlines() == [Containing("Hand in thesis", "open task", "without")]
    assert ("Tax" in document.text, ("tax", "") in document.cancelled) == (False, True)


def test_even_a_connected_list_of_tasks_shows_no_free_time() -> None:
    window = parse(write_tasks(f"{THESIS}\n{DUE}", header=f"{LIVE_HEADER}live-1")).calendar
    assert window.start == window.end


async def test_a_twin_weighs_the_deadlines_of_those_days_and_vetoes_nothing() -> None:
    group = await Group.create(ana="", ben="")
    text = write_tasks(f"{THESIS}\n{DUE}", "UID:tax\nSUMMARY:Tax return\nDUE;VALUE=DATE:20260731")
    await group.world.upload("ana", "tasks.ics", text, shared=False)
    llm = await group.connect_llm()
    profile = await group.twins["ana"].memory.profile()
    assert (profile.busy, len(profile.deadlines)) == ((), 2)

    state = await group.read(await open_room(group, WHEN), "ana")
    [prompt] = llm.list_prompts("Judgements", "their_open_task")
    assert (prompt.count("their_open_task"), "Hand in thesis" in prompt) == (1, True)
    assert not any(row.set_aside for row in state.poll.lists[0].rows)
