"""What polls end of a plan, and what that frees for real twins."""

import pytest

from negotiation.room_state.reader import Reader
from negotiation.view import RoomView
from parley.errors import RequestError
from parley.rooms.submissions import CloseRequested, Left
from serving.notifications.calendar_events import FeedEvent, list_events
from tests.ledgers import make_amendment
from tests.unit.negotiation.polls import is_firm
from tests.unit.privacy.group import Group, add_entry, list_ruled_out
from tests.unit.rating.decisions import (
    DINNER,
    WHEN,
    check,
    decide,
    import_appointment,
    make_list,
    mark_changes,
    open_room,
)
from tests.unit.rating.fixtures import PEANUT

LINE = "old-1"
PLACE = mark_changes(make_list("place", "Park", "Hall"))


@pytest.fixture
async def group() -> Group:
    group = await Group.create(ana="", ben="", cy="")
    await group.world.amend_plan(make_amendment("old", "Where?", "We meet at the lake.", at=group.world.clock.now()))
    return group


async def list_lines(group: Group, room: str) -> list[str]:
    return [line.id for line in (await group.world.read_plan()).find_decision(room).lines]


async def count_booked(group: Group, person: str) -> int:
    return len((await (await group.world.twin(person)).memory.profile()).busy)


@pytest.mark.parametrize(("answer", "is_ended"), [("Yes", True), ("No", False)])
async def test_a_motion_ends_lines_unless_it_is_refused(group: Group, answer: str, is_ended: bool) -> None:
    room = await open_room(group, make_list("drop it", "Yes", "No") | {"changes": ["Yes"]}, ends=[LINE])
    assert [line.id for line in (await group.read(room, "ana")).poll.ends] == [LINE]
    for person in group.twins:
        await group.vote(room, person, option=answer)
    result = await group.submit(room, CloseRequested())

    assert (result.winner.label, result.ends) == (answer, (LINE,) if is_ended else ())
    assert ("This ends what the question" in str((await group.read(room, "ana")).record)) == is_ended


async def test_a_result_that_is_not_firm_ends_lines(group: Group) -> None:
    room = await open_room(group, PLACE, ends=[LINE])
    await group.vote(room, "ana", answers={"Park": "yes", "Hall": "if_need_be"})
    await group.vote(room, "ben", answers={"Park": "if_need_be", "Hall": "yes"})
    result = await group.submit(room, CloseRequested())
    assert (is_firm(result), result.ends) == (False, (LINE,))


async def test_a_poll_with_an_undecided_list_ends_nothing(group: Group) -> None:
    await add_entry(group, "cy", PEANUT)
    room = await open_room(group, PLACE, make_list("dinner", "peanut stew", "peanut soup"), ends=[LINE])
    await group.vote(room, "ana", answers={"Park": "yes"})
    result = await group.submit(room, CloseRequested())
    assert (result.outcome, result.adopted, result.ends) == ("all_vetoed", (), ())


async def test_a_room_that_changes_the_plan_waits_for_people_and_admits_no_guests(group: Group) -> None:
    room = await group.decide("Park", "Hall", ends=[LINE])
    assert (await group.get_history(room)).status == "open"
    with pytest.raises(RequestError, match="admits no guests"):
        await group.decide("Park", "Hall", ends=[LINE], admits_guests=True)


async def test_a_meeting_does_not_stand_in_the_way_of_the_room_that_ends_it(group: Group) -> None:
    lines = await list_lines(group, await decide(group, WHEN))
    assert list_ruled_out(await group.read(await open_room(group, WHEN), "ana")) == ["Friday"]
    assert list_ruled_out(await group.read(await open_room(group, WHEN, ends=lines), "ana")) == []


@pytest.mark.parametrize("leaves", ["before", "after"])
async def test_an_ended_meeting_is_free_for_a_leaver(group: Group, leaves: str) -> None:
    lines = await list_lines(group, await decide(group, WHEN))
    room = await open_room(group, PLACE, ends=lines)
    assert await count_booked(group, "cy") == 1

    steps = [Left(person="cy"), CloseRequested()]
    for person in ("ana", "ben"):
        await group.vote(room, person, option="Park")
    for step in steps if leaves == "before" else reversed(steps):
        await group.submit(room, step)
    assert [await count_booked(group, person) for person in ("ana", "cy")] == [0, 0]


async def test_only_the_lines_that_hold_can_conflict(group: Group) -> None:
    first = await decide(group, WHEN, DINNER)
    when, dinner = await list_lines(group, first)
    await import_appointment(group)
    await add_entry(group, "ana", PEANUT)

    async def find_label() -> str | None:
        conflict = await check(group, first)
        return conflict.label if conflict else None

    assert await find_label() == "Friday · peanut stew"
    await decide(group, PLACE, ends=[when])
    assert await find_label() == "peanut stew"
    await decide(group, PLACE, ends=[dinner])
    assert await find_label() is None


@pytest.mark.parametrize(("ended", "count"), [(0, 0), (1, 1)], ids=["time", "place"])
async def test_a_closed_room_asks_nothing_for_an_ended_line(group: Group, ended: int, count: int) -> None:
    room = await decide(group, WHEN, PLACE)
    await decide(group, PLACE, ends=[(await list_lines(group, room))[ended]])
    decision = (await group.world.read_plan()).find_decision(room)
    assert len((await group.view(room, "ana")).describe_for_reader(decision=decision)) == count


async def test_a_calendar_event_is_cancelled_with_its_line_and_a_higher_sequence(group: Group) -> None:
    room = await decide(group, WHEN, PLACE)

    async def read_event() -> FeedEvent:
        [event] = list_events((await group.world.read_plan()).find_decision(room), "ana")
        return event

    when, place = await list_lines(group, room)
    first = await read_event()
    await decide(group, PLACE, ends=[place])
    second = await read_event()
    await decide(group, PLACE, ends=[when])
    third = await read_event()

    assert [event.status for event in (first, second, third)] == ["CONFIRMED", "CONFIRMED", "CANCELLED"]
    assert first.sequence == second.sequence < third.sequence


async def test_a_guest_is_not_told_which_lines_a_poll_ends(group: Group) -> None:
    """A room from 0.5.0 can have both."""
    room = await open_room(group, PLACE, ends=[LINE])
    events = (await group.get_history(room)).events
    assert RoomView(events, Reader("cy", insider=True, is_guest=True)).build_state().poll.ends == ()
