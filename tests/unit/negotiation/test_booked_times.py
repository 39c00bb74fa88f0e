"""A decision books its time, and an optional person blocks none. The twins are real, and have no LLM."""

from typing import Any

import pytest

from negotiation.view import RoomState
from parley.rooms.submissions import CloseRequested
from tests.unit.privacy.group import Group

EARLY = "16 June 2026 10:00-11:00"
LATE = "16 June 2026 15:00-16:00"
NEXT_DAY = "17 June 2026 10:00-11:00"


@pytest.fixture
async def group() -> Group:
    return await Group.create_keyless(ana="I prefer mornings.", ben="I am allergic to peanuts.", cleo="")


async def ask(group: Group, question: str, **terms: Any) -> RoomState:
    """Open a poll, by default of Ana and Ben, and return it as Ana sees it."""
    room = await group.decide(question=question, **{"lists": (), "participants": ("ana", "ben")} | terms)
    return await group.read(room, "ana")


async def test_only_an_own_vote_overlaps_a_booking(group: Group) -> None:
    assert (await ask(group, f"When is the budget meeting: {EARLY} or {LATE}?")).winner == EARLY
    terms = {"participants": ("ana", "cleo"), "wait_for_people": True}
    second = await ask(group, f"When is the rehearsal: {EARLY} or {LATE}?", **terms)
    assert second.winner == LATE

    await group.vote(second.room_id, "ana", option=EARLY)
    assert (await group.submit(second.room_id, CloseRequested())).winner.label == EARLY


async def test_series_asks_about_a_clash_and_books_every_occurrence(group: Group) -> None:
    first = {"label": "Stand-up", "start": "2026-06-02T10:30:00Z", "end": "2026-06-02T11:30:00Z"}
    tuesdays = {"text": "Tuesdays", "facts": {"meetings": [first | {"repeats": "FREQ=WEEKLY;BYDAY=TU"}]}}
    await ask(group, "When is the demo: 9 June 2026 10:00-11:00 or 9 June 2026 15:00-16:00?")

    lists = [{"name": "slot", "options": [tuesdays]}]
    series = await ask(group, "When is the stand-up?", lists=lists, wait_for_people=True)
    result = await group.submit(series.room_id, CloseRequested())
    assert (result.winner.label, result.provisional) == ("Tuesdays", True)
    assert (await ask(group, f"When is the budget meeting: {EARLY} or {LATE}?")).winner == LATE


async def test_optional_person_may_decline_a_time_but_keeps_other_vetoes(group: Group) -> None:
    room = await ask(group, f"When is the meeting: {EARLY} or {NEXT_DAY}?", optional=["ben"], wait_for_people=True)
    answers = {time: "no" if time == room.winner else "yes" for time in (EARLY, NEXT_DAY)}
    await group.vote(room.room_id, "ben", answers=answers)
    declined = await group.read(room.room_id, "ana")
    assert declined.winner != room.winner
    assert not declined.result.ruled_out

    dinner = await ask(group, f"What do we eat on {LATE}: peanut stew or rice?", optional=["ben"])
    assert list(dinner.result.ruled_out) == ["peanut stew"]
