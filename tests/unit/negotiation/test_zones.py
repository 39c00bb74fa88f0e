"""A day or an hour is read in the zone of whoever wrote it."""

from copy import replace
from unittest.mock import AsyncMock

import pytest

from negotiation.corrections import read_correction
from offline.questions.parser import OfflineQuestionParser
from parley.rooms.requests import ListRequest
from parley.rooms.submissions import PassRequested
from tests.unit.parley.questions import configure
from tests.unit.privacy.group import Group


async def test_a_correction_from_abroad_keeps_its_moment_or_its_date() -> None:
    config = configure("Shall we meet on 12 June 2026 or on 13 June 2026?")
    config = replace(config, question=replace(config.question, timezone="Europe/Berlin"))
    given = ListRequest(name="when", kind="times", options=["19 June 2026 at 15:00", "20 June 2026"])
    [listed] = await read_correction(config, [given], OfflineQuestionParser(), "America/New_York")

    starts = [option.facts.meetings[0].start.astimezone(config.question.zone) for option in listed.options]
    assert [f"{start:%d %H:%M}" for start in starts] == ["19 21:00", "20 00:00"]


@pytest.mark.parametrize(("zone", "is_told"), [("America/New_York", True), ("UTC", False)])
async def test_the_mediator_is_told_the_zone_of_a_member_abroad(zone: str, is_told: bool) -> None:
    group = await Group.create(ana="I love pizza.", ben="")
    room = await group.decide("pizza", "sushi", mode="debate", wait_for_people=True)
    await group.submit(room, PassRequested(), load_zones=AsyncMock(return_value={"ana": "UTC", "ben": zone}))
    prompt = group.world.llm.list_prompts("MediatorText")[-1]
    assert ("own_hours_are_in_zone" in prompt, "America/New_York" in prompt) == (is_told, is_told)
