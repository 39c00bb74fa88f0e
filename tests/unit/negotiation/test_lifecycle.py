"""When a room closes, what only a closing does, and what changes a closed room."""

from contextlib import suppress
from datetime import date, timedelta
from typing import Any
from unittest.mock import AsyncMock

import pytest

from negotiation.closing import MAX_FAILURES
from negotiation.commands import CastVote, Command
from negotiation.room import Room
from negotiation.shared.deadline import find_deadline
from negotiation.shared.journal import RoomJournal, RoomSuspended
from negotiation.shared.state import RoomHistory
from parley.clock import FixedClock
from parley.errors import RequestError
from parley.events.room import ResultReached
from parley.events.twin import TimeBooked
from parley.journal import select
from parley.rooms.outcomes import Question
from parley.rooms.submissions import (
    CloseRequested,
    DeadlineChanged,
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
    assert (await room.count(CloseRequested())).closed_by == "organiser"
    room.advance(days=4)
    assert (await room.count(Reopened())).status == "open"
    await room.count(DeadlineChanged(closes_at=room.clock.now() + HOUR))
    room.advance(hours=1)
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
    with pytest.raises(RequestError, match="closed"):
        await room.vote("ben", "late")
    later = (ProfileChanged(person="ben"), Left(person="cleo"), Joined(person="dev", name="Dev"), CloseRequested())
    assert (await room.count(*later)).current.number == closed.current.number
    assert [await room.is_booked(twin) for twin in room.twins] == [True, True, False, False]
    assert get_decided(await room.count(Reopened(person="ben"), CloseRequested())) == "late"
    await room.count(RoomCancelled())
    assert not any([await room.is_booked(twin) for twin in room.twins])


async def test_person_who_returns_is_booked_again() -> None:
    room = Rehearsal()
    await room.count()
    await room.count(Left(person="cleo"), Joined(person="cleo", name="Cleo"), Reopened())
    assert await room.is_booked("cleo")


@pytest.mark.parametrize(("text", "decided"), [("yes", "early"), ("no", "late")])
async def test_answer_to_an_open_question_reopens_a_provisional_result(text: str, decided: str) -> None:
    room = Rehearsal()
    room.twins["ben"].unchecked = frozenset({"early"})
    history = await room.count(CloseRequested())
    [question] = history.list_open_questions()
    assert history.decision.result.provisional
    history = await room.count(answer(question, text))
    assert (history.status, get_decided(history), history.decision.result.provisional) == ("closed", decided, False)


async def test_a_room_that_the_twins_could_not_decide_asks_nothing_and_takes_a_vote_only_if_reopened() -> None:
    room = Rehearsal()
    room.twins["ana"].likes = {}
    assert not (await room.count()).list_open_questions()
    with pytest.raises(RequestError, match="closed"):
        await room.vote("ana", "late")
    await room.submit(CastVote("ana", "late"))
    assert get_decided(await room.count()) == "late"


async def test_a_closed_room_takes_other_options_only_if_reopened() -> None:
    room = Rehearsal(expected=3)
    await room.count(CloseRequested())
    [when] = room.config.question.lists
    change = ListsReviewed(lists=(when.replace(options=when.options[:1]),))
    with pytest.raises(RequestError, match="closed"):
        await room.count(change)
    await room.submit(change)
    assert (await room.count()).status == "open"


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


@pytest.mark.parametrize("wait_for_people", [True, False])
async def test_failed_count_is_retried_with_growing_pauses_even_after_the_deadline(wait_for_people: bool) -> None:
    room = Rehearsal(wait_for_people=wait_for_people)
    await room.count(CloseRequested())
    await room.submit(Reopened(stays_open=wait_for_people))
    room.clock = FixedClock(room.clock.now() + 73 * HOUR)
    for _ in range(2):
        await fail_count(room)
        room.clock = FixedClock(room.clock.now() + HOUR / 2)
    assert (await room.count()).status == "open"
    room.clock = FixedClock(room.clock.now() + HOUR)
    history = await room.count()
    assert (history.status, get_decided(history)) == ("closed", "early")


async def test_failed_count_of_a_reopened_room_keeps_the_decision() -> None:
    room = Rehearsal()
    await room.count()
    await room.submit(Reopened())
    await fail_count(room)
    history = await room.history()
    assert (history.current.result.outcome, get_decided(history)) == ("failed", "early")
    assert await room.is_booked("ana")
    assert (await room.count(CloseRequested())).status == "closed"


async def test_a_result_that_a_twin_could_not_check_can_become_firm() -> None:
    room = Rehearsal()
    room.twins |= {
        "ben": ScriptedTwin("ben", {"early": 5}),
        "cleo": ScriptedTwin("cleo", fails_in=frozenset({"judge"})),
    }
    history = await room.count(CloseRequested())
    assert (history.status, history.decision.result.provisional) == ("closed", True)
    room.twins["cleo"] = ScriptedTwin("cleo")
    history = await room.count(Reopened())
    assert (history.status, history.decision.result.provisional) == ("closed", False)


async def close_in_doubt(*people: str, **terms: Any) -> tuple[Rehearsal, list[Question]]:
    room = Rehearsal(**terms)
    for person in people:
        room.twins[person].unchecked = frozenset({"early"})
    return room, (await room.count(CloseRequested())).list_open_questions()


@pytest.mark.parametrize("departure", [Left, Removed])
async def test_a_departure_reopens_nothing_but_counts_once_somebody_does(departure: type[Left | Removed]) -> None:
    room, _ = await close_in_doubt("ben", expected=3)
    assert len((await room.count(departure(person="ben"))).closings) == 1
    history = await room.count(Reopened())
    assert (history.status, get_decided(history), history.decision.result.provisional) == ("closed", "early", False)
    assert (await room.is_booked("ana"), await room.is_booked("ben")) == (True, False)


async def test_late_answer_or_departure_does_not_move_what_has_begun() -> None:
    room, [question] = await close_in_doubt("ben", expected=3)
    room.advance(hours=240.5)
    with pytest.raises(RequestError, match="begun"):
        await room.count(answer(question, "yes"))
    assert get_decided(await room.count(Left(person="ben"))) == "early"


async def test_only_a_changed_answer_reopens_a_second_time() -> None:
    room, [question] = await close_in_doubt("ben")
    yes, no = (answer(question, text) for text in ("yes", "no"))
    await room.count(yes)
    assert len((await room.count(yes)).closings) == 2
    assert get_decided(await room.count(no)) == "late"
