"""Rooms terminate despite absent twins, repeated failures and store outages."""

import asyncio
from collections.abc import AsyncGenerator, Sequence
from contextlib import asynccontextmanager

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from negotiation.room import Room
from negotiation.room_actor import RoomHost
from negotiation.room_state.journal import RoomJournal
from parley.errors import SyncError
from tests.fakes.room_people import RoomHarness, ScriptedTwin, decide, make_config, make_list, view_openly

PEOPLE = ("ana", "ben", "cara")
FILMS = make_config(PEOPLE, {"lists": [make_list("film", "a", "b")]})


def make_voters() -> list[ScriptedTwin]:
    return [ScriptedTwin(who, {"a": 5, "b": 1}) for who in PEOPLE]


LIST_SPECS = st.lists(st.tuples(st.integers(1, 3), st.sampled_from([4, 9, 64])), min_size=1, max_size=8)


@settings(max_examples=10, deadline=None, derandomize=True)
@given(LIST_SPECS, st.sampled_from(["star", "schulze", "approval"]))
def test_all_absent_gives_no_quorum(specs: Sequence[tuple[int, int]], rule: str) -> None:
    lists = []
    for at, (picks, size) in enumerate(specs):
        lists.append(make_list(f"list {at}", *(f"option {at} {n}" for n in range(size)), picks=picks))
    absent = [ScriptedTwin(who, fails_in=frozenset({"position", "judge"})) for who in PEOPLE]
    result = asyncio.run(decide(make_config(PEOPLE, {"lists": lists, "rule": rule}), *absent))
    assert result.outcome == "no_quorum"


class BrokenRoom(Room):
    """Raises the given error instead of running a round."""

    def __init__(self, harness: RoomHarness, error: Exception) -> None:
        room_journal = RoomJournal(
            harness.config.question.room, harness.journal, harness.leases, harness.clock, "broken"
        )
        super().__init__(harness.config, {person.person: person for person in make_voters()}, room_journal)
        self._error = error

    async def _decide(self) -> None:
        raise self._error


async def test_third_identical_failure_aborts_room() -> None:
    harness = RoomHarness(FILMS)
    for error in (TypeError("Ana hates karaoke"), KeyError("x"), TypeError("something else")):
        with pytest.raises(type(error)):
            await BrokenRoom(harness, error).run()
    result = await BrokenRoom(harness, TypeError("again")).run()
    assert result.outcome == "failed"
    assert "karaoke" not in str(await harness.events())
    assert await harness.room(*make_voters()).run() == result  # for good: nobody is asked again
    state = view_openly(await harness.events()).build_state()
    assert state.result
    assert state.result.outcome == "failed"
    assert state.phase == "done"


async def test_aborts_when_commit_keeps_failing(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    harness = RoomHarness(FILMS)
    monkeypatch.setattr("negotiation.closing.build_result_memories", lambda *_, **options: {}["x"])
    for _ in range(2):
        with pytest.raises(KeyError):
            await harness.room(*make_voters()).run()
    result = await harness.room(*make_voters()).run()
    assert result.outcome == "failed"


async def test_outage_is_retried_with_backoff() -> None:
    harness = RoomHarness(FILMS)
    pauses = list[float]()
    rooms = [BrokenRoom(harness, SyncError("the journal is unavailable", retryable=True)) for _ in range(7)]

    @asynccontextmanager
    async def compose(_: str) -> AsyncGenerator[Room]:
        yield rooms.pop() if rooms else harness.room(*make_voters())

    async def sleep(seconds: float) -> None:
        pauses.append(seconds)

    await RoomHost(compose, sleep).run_room("r1")
    assert pauses == [2, 4, 8, 16, 32, 60, 60]
    result = view_openly(await harness.events()).build_state().result
    assert result is not None
    assert result.outcome == "decided"
