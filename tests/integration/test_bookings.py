"""Postgres refuses a booking that its twin could not have checked, and the room then counts again."""

import asyncio
from copy import replace
from typing import override
from uuid import uuid4

import pytest

from memory.journal.events import PostgresJournal
from memory.journal.leases import PostgresLeases
from memory.postgres import Postgres
from parley.errors import BookingConflict
from parley.events.room import ActionRecorded
from parley.journal import NewEvent
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import DraftToJudge, ResponseToDraft
from tests.fakes.events import make_time_booked
from tests.fakes.room_people import OPENED_AT, RoomHarness, ScriptedTwin, make_config, make_list, make_time

pytestmark = pytest.mark.core


def make_slot(hour: int) -> dict[str, str]:
    return {"start": f"2026-06-12T{hour}:00:00Z", "end": f"2026-06-12T{hour + 2}:00:00Z"}


async def book(
    journal: PostgresJournal, person: str, room: str, *hours: int, checked: int = 0, **fields: object
) -> None:
    room = f"{person}-{room}"
    booked = make_time_booked(room=room, slots=[*map(make_slot, hours)], checked_version=checked, **fields)
    events = {f"room/{room}": ActionRecorded(status="accepted"), f"twin/{person}": booked}
    new_events = [
        NewEvent(stream=to, key=uuid4().hex, occurred_at=OPENED_AT, event=event) for to, event in events.items()
    ]
    await journal.append(new_events, "t")


async def test_one_of_many_concurrent_bookings_is_stored(journal: PostgresJournal) -> None:
    ana = uuid4().hex
    rooms = "abcdefgh"
    results = await asyncio.gather(*(book(journal, ana, room, 10) for room in rooms), return_exceptions=True)
    assert sum(isinstance(result, BookingConflict) for result in results) == 7
    assert sum([await journal.head(f"room/{ana}-{room}") for room in rooms]) == 1


async def test_of_two_plans_that_close_at_once_one_has_to_count_again(journal: PostgresJournal) -> None:
    ana = uuid4().hex
    tasks = {"line": {"label": "Posters", "owner": ana, "hours": 4}}
    results = await asyncio.gather(*(book(journal, ana, room, tasks=tasks) for room in "ab"), return_exceptions=True)
    assert sum(isinstance(result, BookingConflict) for result in results) == 1
    await book(journal, ana, "informed", checked=1, tasks=tasks)


async def test_only_unknown_overlaps_are_refused(journal: PostgresJournal) -> None:
    ana = uuid4().hex
    await book(journal, ana, "series", 10, 16)
    await book(journal, ana, "adjacent", 12)
    await book(journal, ana, "deliberate", 10, checked=1)
    with pytest.raises(BookingConflict):
        await book(journal, ana, "late", 17)
    await book(journal, ana, "series")
    await book(journal, ana, "late", 17)


async def test_room_that_loses_its_time_asks_the_twins_again(postgres: Postgres, journal: PostgresJournal) -> None:
    ana = uuid4().hex

    class OvertakenTwin(ScriptedTwin):
        @override
        async def judge(self, question: RoomQuestion, draft: DraftToJudge) -> ResponseToDraft:
            if known := await journal.head(f"twin/{ana}"):
                self.likes = {"15": 5}
            else:
                await book(journal, ana, "rival", 10)
            return ResponseToDraft(
                twin_verdicts=replace((await super().judge(question, draft)).twin_verdicts, booking_version=known)
            )

    when = make_list("when", make_time("10", 265, 2), make_time("15", 270, 2), kind="times")
    room = RoomHarness(make_config([ana], {"lists": [when]}, room=ana))
    room.journal = journal
    room.leases = PostgresLeases(postgres)
    result = await room.room(OvertakenTwin(ana, {"10": 5})).run()
    assert (result.winner.label, (await room.history()).current.number) == ("15", 2)
