"""A decision's bookings and its calendar events agree with each other."""

from datetime import UTC, datetime

import pytest

from parley.events.twin import TimeBooked
from parley.profile.calendars import Booking
from serving.notifications.calendar_events import FeedEvent, RoomCalendar
from serving.room_index import ListedRoom
from tests.fakes.room_people import RoomHarness, ScriptedTwin, make_config

TUESDAY = {"id": "tue", "label": "Tuesday", "start": "2026-06-16T10:00:00Z", "end": "2026-06-16T11:00:00Z"}
FRIDAY = {"id": "fri", "label": "Friday", "start": "2026-06-19T10:00:00Z", "end": "2026-06-19T11:00:00Z"}
WHEN = {"issues": [{"name": "when", "options": [TUESDAY, FRIDAY]}], "mode": "poll"}


async def choose_first_options(question: str) -> RoomHarness:
    config = make_config(["ana", "ben"], {"question": question, "mode": "poll"})
    likes = {issue.candidates[0].id: 5.0 for issue in config.question.issues}
    await (harness := RoomHarness(config)).room(ScriptedTwin("ana", likes), ScriptedTwin("ben", likes)).run()
    return harness


async def read_booking(harness: RoomHarness, person: str, calendar_of: str = "") -> tuple[Booking, FeedEvent]:
    *_, last = (
        stored for stored in await harness.journal.read(f"twin/{person}") if isinstance(stored.event, TimeBooked)
    )
    [event] = RoomCalendar(ListedRoom.from_events(await harness.events())).list_events(calendar_of or person)
    return last.event.booking, event


@pytest.mark.parametrize(
    "question",
    ["Which month do we travel: July 2026 or August 2026?", "What do we eat on 16 June 2026: pasta or rice?"],
)
async def test_twin_knows_the_uid_of_an_event_that_takes_no_time(question: str) -> None:
    booking, event = await read_booking(await choose_first_options(question), "ana")
    assert (booking.slots, booking.uids) == ((), (event.uid,))


async def test_twin_knows_the_uid_of_an_event_that_its_person_declined() -> None:
    harness = RoomHarness(make_config(["ana", "ben", "cleo"], WHEN | {"optional": ["cleo"]}))
    required = (ScriptedTwin(uid, {"tue": 5, "fri": 0}) for uid in ("ana", "ben"))
    await harness.room(*required, ScriptedTwin("cleo", {"tue": 0})).run()
    booking, event = await read_booking(harness, "cleo", calendar_of="ana")
    assert not RoomCalendar(ListedRoom.from_events(await harness.events())).list_events("cleo")
    assert (booking.slots, booking.uids) == ((), (event.uid,))


async def test_event_has_the_hours_that_another_issue_chose() -> None:
    harness = await choose_first_options("Which day: 16 June or 17 June? What time: 10:00-11:00 or 15:00-16:00?")
    booking, event = await read_booking(harness, "ana")
    assert [(slot.start, slot.end) for slot in booking.slots] == [(event.start, event.end)]
    assert event.start == datetime(2026, 6, 16, 10, tzinfo=UTC)
