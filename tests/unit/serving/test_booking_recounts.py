"""A released time goes to open rooms, whenever the projector gets to see the release."""

from datetime import timedelta
from typing import Any, cast, override
from unittest.mock import AsyncMock

import pytest

from parley.events.twin import TwinEvent
from parley.journal import NewEvent
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import CloseRequested
from parley.rooms.verdicts import DraftToJudge, TwinVerdicts
from scenarios.simulation.room import build_stored_event
from serving.projection.recounts import RecountScheduler
from tests.fakes.events import make_time_booked
from tests.fakes.room_people import OPENED_AT, RoomHarness, ScriptedTwin, make_config, make_list, make_time
from tests.fakes.twin_handle import make_handle


class BookedTwin(ScriptedTwin):
    """Rules out the times that other rooms have booked."""

    async def preview_verdicts(self, question: RoomQuestion) -> TwinVerdicts:
        return (await self.judge(question, DraftToJudge(options=question.options))).twin_verdicts


@pytest.fixture
def harness() -> RoomHarness:
    times = make_list("when", make_time("10", 265), make_time("15", 270), kind="times")
    return RoomHarness(make_config(["ana"], {"mode": "poll", "wait_for_people": True, "lists": [times]}))


def make_twin(*booked: str, kind: type[ScriptedTwin] = BookedTwin) -> ScriptedTwin:
    return kind("ana", {"10": 5, "15": 4}, frozenset(booked))


async def project(harness: RoomHarness, event: TwinEvent, *booked: str) -> bool:
    """Project an event now that Ana is free at all but the `booked` times. Return whether it requests a recount."""

    class Journal:
        read = harness.journal.read
        read_room = harness.journal.read_room
        append = harness.journal.append

        async def find_rooms(self, query: str, **_: object) -> list[str]:
            return ["room/r1"]

    new = NewEvent(stream="twin/ana", key="1", occurred_at=OPENED_AT, event=event)
    scheduler = RecountScheduler(
        cast(Any, Journal()), harness.clock, lambda _: make_handle(make_twin(*booked)), AsyncMock()
    )
    await scheduler.handle_events([build_stored_event(new, OPENED_AT + timedelta(seconds=1))])
    return (await harness.history()).has_new_submissions


async def test_room_gets_a_time_that_is_released_while_it_votes(harness: RoomHarness) -> None:
    class ReleasedTwin(BookedTwin):
        @override
        async def judge(self, *args: Any) -> Any:
            response = await super().judge(*args)
            if self.rules_out:
                self.rules_out = frozenset()
                await project(harness, make_time_booked(room="other", slots=[]))
            return response

    result = await harness.room(make_twin("10", "15", kind=ReleasedTwin)).run()
    assert result.winner
    assert result.winner.label == "10"


@pytest.mark.parametrize("is_open", [True, False])
async def test_only_an_open_room_is_recounted(harness: RoomHarness, is_open: bool) -> None:
    if not is_open:
        await harness.submit(CloseRequested())
    await harness.room(make_twin("10")).run()
    version = (await harness.history()).version
    assert await project(harness, make_time_booked(room="other", slots=[])) is is_open
    assert (await harness.history()).version == version + is_open


async def test_news_that_changes_no_verdict_causes_no_recount(harness: RoomHarness) -> None:
    await harness.room(make_twin("10")).run()
    assert not await project(harness, make_time_booked(room="other", slots=[]), "10")
