"""When a room closes, what only a closing does, and what changes a closed room."""

from contextlib import suppress
from copy import replace
from datetime import date, timedelta
from typing import Any
from unittest.mock import AsyncMock

import pytest

from negotiation.closing import MAX_FAILURES
from negotiation.commands import CastVote, Command, VacateSeat
from negotiation.room import Room
from negotiation.room_state.deadline import find_deadline
from negotiation.room_state.journal import RoomJournal, RoomSuspended, build_submission_event
from negotiation.room_state.state import RoomHistory
from negotiation.rooms import Rooms
from parley.clock import FixedClock
from parley.context import ProjectContext
from parley.errors import RequestError
from parley.events.room import ResultReached
from parley.events.twin import ResultRemembered, TimeBooked
from parley.journal import select
from parley.rooms.outcomes import Question
from parley.rooms.submissions import (
    CloseRequested,
    DeadlineChanged,
    DeadlinePassed,
    Joined,
    Left,
    ListsReviewed,
    ProfileChanged,
    Removed,
    Reopened,
    RoomCancelled,
)
from parley.schedule import Period
from tests.fakes.room_people import OPENED_AT, RoomHarness, ScriptedTwin, answer, make_config, make_list, make_time

HOUR = timedelta(hours=1)
BOTH = {"early": 5, "late": 5}


class Rehearsal(RoomHarness):
    """Ana's twin prefers the early one of two times. The twins of Ben and Cleo know nothing."""

    def __init__(self, **terms: Any) -> None:
        when = make_list("when", make_time("early", 240), make_time("late", 264), kind="times")
        super().__init__(make_config(["ana", "ben", "cleo"], {"lists": [when], "mode": "poll"} | terms))
        self.twins = {person: ScriptedTwin(person) for person in ("ana", "ben", "cleo", "dev")}
        self.twins["ana"].likes = {"early": 4, "late": 3}

    async def count(self, *submissions: Command) -> RoomHistory:
        for submission in submissions:
            await self.submit(submission)
        with suppress(RoomSuspended):
            await self.room(*self.twins.values()).run()
        return await self.history()

    async def vote(self, person: str, option: str) -> RoomHistory:
        return await self.count(CastVote(person, option))

    async def vacate(self, *departures: Left | Removed) -> RoomHistory:
        """Give up seats as a request does, which also frees people from what the room has adopted."""
        for departure in departures:
            await Rooms(self.journal, self.clock).submit(self.config.question.room, VacateSeat(departure))
        return await self.count()

    async def is_booked(self, person: str) -> bool:
        bookings = select(await self.journal.read(f"twin/{person}"), TimeBooked)
        return bool(bookings and bookings[-1].event.booking.slots)


def get_decided(history: RoomHistory) -> str:
    return history.decision.result.winner.label


async def test_nothing_reaches_a_twin_until_the_expected_people_have_answered() -> None:
    room = Rehearsal(expected=3)
    await room.vote("ana", "early")
    history = await room.vote("ben", "late")
    assert (history.status, history.current.result.turnout.describe()) == ("open", "2 of 3 have answered")
    assert await room.journal.head("twin/ana") == 0
    history = await room.vote("cleo", "late")
    assert (history.closed_by, get_decided(history), await room.is_booked("ana")) == ("answered", "late", True)


@pytest.mark.parametrize("departure", [Left, Removed])
async def test_nobody_waits_for_a_person_who_is_gone(departure: type[Left | Removed]) -> None:
    room = Rehearsal(expected=4)
    await room.vote("ana", "early")
    await room.vote("ben", "early")
    assert (await room.count(departure(person="cleo"), Joined(person="dev", name="Dev"))).status == "open"
    assert (await room.vote("dev", "early")).closed_by == "answered"


async def test_without_an_expected_number_only_the_organiser_or_the_deadline_closes() -> None:
    room = Rehearsal(wait_for_people=True)
    await room.vote("ben", "early")
    assert (await room.vote("cleo", "early")).status == "open"
    room.twins["ben"].rules_out = frozenset({"late"})
    await room.count(CastVote("cleo", scores={"early": 0}), ProfileChanged(person="ben"))
    assert (await room.count(CloseRequested())).closed_by == "organiser"
    room.advance(days=4)
    assert (await room.count(Reopened())).status == "open"
    await room.count(DeadlineChanged(closes_at=room.clock.now() + HOUR))
    room.advance(hours=1)
    await room.submit(DeadlinePassed(closes_at=find_deadline(await room.history())))
    with pytest.raises(RequestError, match="Voting has ended"):
        await room.vote("ben", "late")
    assert (await room.count()).closed_by == "deadline"


@pytest.mark.parametrize(
    ("when", "hours"),
    [
        ({"options": [make_time("next week", 168)]}, 72),
        ({"options": [make_time("past", -24), make_time("tonight", 10), make_time("next week", 168)]}, 8),
        ({"options": [make_time("in an hour", 1)]}, 0.5),
        ({"options": [make_time("today", -9, 24)]}, 7.5),
        ({}, 72),
    ],
)
async def test_default_deadline_precedes_the_earliest_option(when: dict[str, Any], hours: float) -> None:
    room = Rehearsal(lists=[{"name": "when", "kind": "times"} | when], expected=3)
    edited = Rehearsal(expected=3)
    for history in (await room.count(), await edited.count(ListsReviewed(lists=room.config.question.lists))):
        assert (find_deadline(history) - OPENED_AT) / HOUR == pytest.approx(hours, abs=0.001)


async def test_default_deadline_precedes_a_short_period() -> None:
    period = Period(start=date(2026, 6, 3), end=date(2026, 6, 4))
    history = await Rehearsal(lists=[make_list("when", kind="times")], period=period, expected=3).count()
    assert find_deadline(history) == OPENED_AT + 37 * HOUR


async def test_draft_asks_nobody_and_its_time_runs_from_its_confirmation() -> None:
    room = Rehearsal(confirm=True, expected=3)
    room.advance(days=4)
    assert ((await room.count()).status, room.twins["ana"].asked) == ("draft", [])
    with pytest.raises(RequestError, match="draft"):
        await room.vote("ben", "late")
    assert find_deadline(await room.count(ListsReviewed())) == OPENED_AT + timedelta(days=7)


async def test_closed_room_changes_its_seats_but_not_its_decision() -> None:
    room = Rehearsal(expected=3)
    closed = await room.count(CloseRequested())
    room.twins["ben"].rules_out = frozenset({"early"})
    await room.vacate(Left(person="cleo"))
    later = (ProfileChanged(person="ben"), Joined(person="dev", name="Dev"), CloseRequested())
    assert (await room.count(*later)).current.number == closed.current.number
    assert [await room.is_booked(twin) for twin in room.twins] == [True, True, False, False]


async def close_undecided(**terms: Any) -> Rehearsal:
    """Return a room in which all have answered, and Ben has said No to both times."""
    room = Rehearsal(expected=3, **terms)
    votes = CastVote("ana", scores=BOTH), CastVote("cleo", scores=BOTH), CastVote("ben", scores={"early": 0, "late": 0})
    history = await room.count(*votes)
    assert (history.closed_by, history.decision.result.outcome) == ("answered", "all_vetoed")
    return room


@pytest.mark.parametrize("terms", [{}, {"expected": 3}])
@pytest.mark.parametrize("change", [Reopened(person="ben"), RoomCancelled(), CastVote("ben", "late")])
async def test_a_room_that_has_adopted_something_is_final(terms: dict[str, Any], change: Command) -> None:
    room, _ = await close_in_doubt("ben", **terms)
    with pytest.raises(RequestError, match="final") as refused:
        await room.count(change)
    assert (refused.value.status, "Change this" in refused.value.what_to_do) == (409, True)
    assert await room.is_booked("ana")


async def test_a_decision_that_an_earlier_version_has_reopened_is_still_read() -> None:
    room = Rehearsal()
    history = await room.count()
    await room.journal.append([build_submission_event(Reopened(), "old", history, room.clock)], "t")
    history = await room.count()
    assert (len(history.closings), get_decided(history)) == (2, "early")


async def test_the_room_of_a_challenge_is_neither_reopened_nor_cancelled() -> None:
    room = Rehearsal(expected=3)
    room.config = replace(room.config, question=room.config.question.with_context(ProjectContext(challenges="r0")))
    room.twins["ben"].rules_out = frozenset({"early", "late"})
    with pytest.raises(RequestError, match="challenge"):
        await room.count(RoomCancelled())
    assert (await room.count(VacateSeat(Left(person="ana")), VacateSeat(Left(person="cleo")))).status == "open"
    await room.count(CloseRequested())
    with pytest.raises(RequestError, match="challenge"):
        await room.count(Reopened())


async def test_a_reopened_poll_waits_until_the_marks_decide_it() -> None:
    room = await close_undecided()
    assert (await room.count(Reopened(person="cleo"))).status == "open"
    history = await room.count(CastVote("ben", scores={"early": 0, "late": 5}))
    assert (history.closed_by, get_decided(history)) == ("answered", "late")
    [memory] = select(await room.journal.read("twin/ana"), ResultRemembered)
    assert "late" in memory.event.text


async def test_a_vote_reopens_a_room_that_the_twins_could_not_decide() -> None:
    room = Rehearsal()
    room.twins["ana"].likes = {}
    assert not (await room.count()).list_open_questions()
    assert get_decided(await room.vote("ana", "late")) == "late"


async def test_other_options_reopen_an_undecided_room() -> None:
    room = await close_undecided()
    [when] = room.config.question.lists
    assert (await room.count(ListsReviewed(lists=(when,)))).status == "closed"
    assert (await room.count(ListsReviewed(lists=(replace(when, options=when.options[:1]),)))).status == "open"


async def test_the_best_attended_time_can_be_accepted_once_and_for_all() -> None:
    room = await close_undecided()
    offer = (await room.history()).decision.result.best_attended[0]
    for _ in range(2):
        history = await room.count(CloseRequested(accept=offer.option))
    assert (len(history.closings), history.is_final, await room.is_booked("ben")) == (2, True, False)


async def test_vote_that_arrives_as_the_room_closes_is_counted(monkeypatch: pytest.MonkeyPatch) -> None:
    room = Rehearsal()
    append = room.journal.append

    async def vote_first(events: Any, *arguments: Any, **options: Any) -> Any:
        if select(events, ResultReached) and not (await room.history()).submissions:
            await room.submit(CastVote("ana", "late"))
        return await append(events, *arguments, **options)

    monkeypatch.setattr(room.journal, "append", vote_first)
    history = await room.count()
    assert (len(history.closings), get_decided(history)) == (1, "late")


async def fail_count(room: Rehearsal) -> None:
    for _ in range(MAX_FAILURES):
        journal = RoomJournal("r1", room.journal, room.leases, room.clock, "broken")
        with suppress(ValueError):
            await Room(room.config, {}, journal, load_twins=AsyncMock(side_effect=ValueError)).run()


async def test_failed_count_is_retried_with_growing_pauses() -> None:
    room = Rehearsal(wait_for_people=True)
    await room.count()
    await room.submit(ProfileChanged(person="ana"))
    for _ in range(2):
        await fail_count(room)
        room.clock = FixedClock(room.clock.now() + HOUR / 2)
    assert (await room.count()).current.result.outcome == "failed"
    room.clock = FixedClock(room.clock.now() + HOUR)
    assert (await room.count()).current.result.winner.label == "early"


async def close_in_doubt(*people: str, **terms: Any) -> tuple[Rehearsal, list[Question]]:
    room = Rehearsal(**terms)
    for person in people:
        room.twins[person].unchecked = frozenset({"early"})
    return room, (await room.count(CloseRequested())).list_open_questions()


@pytest.mark.parametrize("departure", [Left, Removed])
async def test_a_departure_changes_no_decision(departure: type[Left | Removed]) -> None:
    room, _ = await close_in_doubt("ben", expected=3)
    history = await room.vacate(departure(person="ben"), departure(person="cleo"))
    assert (history.status, len(history.closings), get_decided(history)) == ("closed", 1, "early")
    assert (await room.is_booked("ana"), await room.is_booked("ben")) == (True, False)


@pytest.mark.parametrize("text", ["yes", "no"])
async def test_an_answer_about_a_provisional_decision_is_kept_once_and_reopens_nothing(text: str) -> None:
    room, [question] = await close_in_doubt("ben")
    history = await room.count(answer(question, text), answer(question, text))
    assert (history.status, len(history.closings), get_decided(history)) == ("closed", 1, "early")
    assert (history.list_open_questions(), len(history.list_submitted("ben", "answer"))) == ([], 1)
