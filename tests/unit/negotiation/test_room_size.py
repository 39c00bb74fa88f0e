"""Rooms of many people: the limit, vetoes and queues."""

import asyncio
from collections.abc import Sequence
from copy import replace

import pytest

from negotiation.room_state.config_changes import check_can_join
from parley.errors import RequestError
from parley.rooms.config import MAX_PARTICIPANTS
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import DraftToJudge, ResponseToDraft
from tests.fakes.room_people import RoomHarness, ScriptedTwin, decide, make_config, make_list

PEOPLE = [f"p{number:02}" for number in range(30)]
FULL_ROOM = [f"p{number:03}" for number in range(MAX_PARTICIPANTS)]
POLL = {"lists": [make_list("film", "a", "b", "c")], "mode": "poll"}


def make_crowd(people: Sequence[str] = PEOPLE, **vetoes: int) -> list[ScriptedTwin]:
    """Build a scripted twin for each person.

    All prefer a to b to c. The first `vetoes[id]` people rule out an option.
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


def test_tasks_are_shared_among_at_most_24() -> None:
    with pytest.raises(RequestError, match="among 30 people"):
        make_config(PEOPLE, {"lists": [make_list("work", "cook", kind="tasks")]})


async def test_llm_twins_queue_and_a_killed_room_asks_only_the_rest() -> None:
    started = list[str]()
    full = asyncio.Event()

    class Stalling(ScriptedTwin):
        async def judge(self, question: RoomQuestion, draft: DraftToJudge) -> ResponseToDraft:
            started.append(self.person)
            if len(started) == 14:
                full.set()
            if len(started) > 10:
                await asyncio.Event().wait()
            return await super().judge(question, draft)

    harness = RoomHarness(replace(make_config(PEOPLE, POLL, model="scripted"), concurrent_twins=4))
    running = asyncio.create_task(harness.room(*map(Stalling, PEOPLE)).run())
    await full.wait()
    running.cancel()
    result = await harness.room(*(crowd := make_crowd()), owner="second").run()
    assert (len(started), result.tally.present) == (14, 30)
    assert {twin.person for twin in crowd if "judge" not in twin.asked} == set(started[:10])
