"""Outside its room, what the mediator wrote reaches no further and lasts no longer than in the record."""

import pytest

from negotiation.view import RoomView
from negotiation.visibility import Reader
from serving.room_index import ListedRoom
from tests.unit.negotiation.outing import PROPOSAL, Outing

HEADLINE = "The lido, as Cara dreads the lake."


@pytest.fixture
async def room() -> Outing:
    room = Outing(PROPOSAL | {"headline": HEADLINE})
    await room.run()
    return room


@pytest.mark.parametrize("outsider", ["dev", None])
async def test_a_list_keeps_the_headline_from_those_outside_the_room(room: Outing, outsider: str | None) -> None:
    events = await room.events()
    listed = ListedRoom.from_events(events)
    assert listed.get_headline("ana") == HEADLINE
    assert listed.get_headline(outsider) == RoomView(events, Reader(outsider)).build_record().headline
