"""A decision's bookings and its calendar events agree with each other."""

from parley.events.twin import TimeBooked
from parley.profile.calendars import Booking
from serving.notifications.calendar_events import FeedEvent, list_events
from tests.fakes.room_people import RoomHarness, ScriptedTwin, make_config, make_list, make_time

WHEN = {"lists": [make_list("when", make_time("tue", 361), make_time("fri", 433), kind="times")], "mode": "poll"}


async def choose_first_options(question: str) -> RoomHarness:
    config = make_config(["ana", "ben"], {"question": question, "mode": "poll"}, keyless=True)
    likes = {listed.options[0].label: 5.0 for listed in config.question.lists}
    await (harness := RoomHarness(config)).room(ScriptedTwin("ana", likes), ScriptedTwin("ben", likes)).run()
    return harness


async def read_booking(harness: RoomHarness, person: str, calendar_of: str = "") -> tuple[Booking, FeedEvent]:
    *_, last = (
        stored for stored in await harness.journal.read(f"twin/{person}") if isinstance(stored.event, TimeBooked)
    )
    [event] = list_events((await harness.read_plan()).decisions[0], calendar_of or person)
    return last.event.booking, event


async def test_twin_knows_the_uid_of_an_event_that_takes_no_time() -> None:
    question = "Which month do we travel: July 2026 or August 2026?"
    booking, event = await read_booking(await choose_first_options(question), "ana")
    assert (booking.slots, booking.uids) == ((), (event.uid,))


async def test_twin_knows_the_uid_of_an_event_that_its_person_declined() -> None:
    harness = RoomHarness(make_config(["ana", "ben", "cleo"], WHEN | {"optional": ["cleo"]}))
    required = (ScriptedTwin(uid, {"tue": 5, "fri": 0}) for uid in ("ana", "ben"))
    await harness.room(*required, ScriptedTwin("cleo", busy_at=frozenset({"tue"}))).run()
    booking, event = await read_booking(harness, "cleo", calendar_of="ana")
    assert not list_events((await harness.read_plan()).decisions[0], "cleo")
    assert (booking.slots, booking.uids) == ((), (event.uid,))
