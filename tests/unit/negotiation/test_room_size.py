"""Rooms of many people: the limit, vetoes and queues."""

import asyncio
from collections.abc import Sequence

import pytest

from negotiation.shared.config_changes import check_can_join
from parley.errors import RequestError
from parley.rooms.ballots import Ballot
from parley.rooms.config import MAX_PARTICIPANTS
from parley.rooms.question import RoomQuestion
from tests.fakes.room_people import RoomHarness, ScriptedTwin, decide, issue, make_config

PEOPLE = [f"p{number:02}" for number in range(30)]
FULL_ROOM = [f"p{number:03}" for number in range(MAX_PARTICIPANTS)]
POLL = {"issues": [issue("film", "a", "b", "c").model_dump()], "mode": "poll"}


def make_crowd(people: Sequence[str] = PEOPLE, **vetoes: int) -> list[ScriptedTwin]:
    """Build a scripted twin for each person.

    All prefer a to b to c. The first `vetoes[id]` people rule out a candidate.
    """
    return [
        ScriptedTwin(person, {"a": 5, "b": 4, "c": 3}, frozenset(id for id, count in vetoes.items() if at < count))
        for at, person in enumerate(people)
    ]


def test_a_room_holds_200_people() -> None:
    with pytest.raises(RequestError, match="201 people are too many"):
        make_config([*FULL_ROOM, "late"], POLL)
    with pytest.raises(RequestError, match="full"):
        check_can_join(make_config(FULL_ROOM, POLL))


async def test_one_veto_blocks_in_a_full_room() -> None:
    result = await decide(make_config(FULL_ROOM, POLL), *make_crowd(FULL_ROOM, a=1))
    assert result.winner
    assert (result.winner.label, result.tally.present) == ("b", 200)


async def test_tasks_are_shared_among_at_most_24() -> None:
    with pytest.raises(RequestError, match="among 30 people"):
        make_config(PEOPLE, {"issues": [{"name": "cook", "kind": "assignment"}]})
    tasks = POLL | {
        "issues": [
            {
                "name": "cook",
                "kind": "assignment",
                "options": [{"id": "p00", "label": "p00"}, {"id": "p01", "label": "p01"}],
            }
        ]
    }
    crowd = [ScriptedTwin(x, {"p00": 5, "p01": 3}, frozenset({x} & {"p00"})) for x in PEOPLE]
    result = await decide(make_config(PEOPLE, tasks), *crowd)
    assert result.winner
    assert result.winner.parts == {("cook", "p01")}


async def test_llm_twins_queue_and_a_killed_room_asks_only_the_rest() -> None:
    started = list[str]()
    full = asyncio.Event()

    class Stalling(ScriptedTwin):
        async def cast_ballot(self, question: RoomQuestion, lines: Sequence[str] = ()) -> Ballot:
            started.append(self.person)
            if len(started) == 14:
                full.set()
            if len(started) > 10:
                await asyncio.Event().wait()
            return await super().cast_ballot(question)

    harness = RoomHarness(make_config(PEOPLE, POLL, model="scripted").replace(concurrent_twins=4))
    running = asyncio.create_task(harness.room(*map(Stalling, PEOPLE)).run())
    await full.wait()
    running.cancel()
    result = await harness.room(*(crowd := make_crowd()), owner="second").run()
    assert (len(started), result.tally.present) == (14, 30)
    assert {twin.person for twin in crowd if "ballot" not in twin.asked} == set(started[:10])
