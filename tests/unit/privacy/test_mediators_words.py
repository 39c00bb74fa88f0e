"""Outside its room, what the mediator wrote reaches no further and lasts no longer than in the record."""

from unittest.mock import AsyncMock, Mock, patch

import pytest

from negotiation.view import RoomView
from negotiation.visibility import Reader
from serving.chat_workspace import ChatWorkspace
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


async def test_a_chat_about_the_inbox_notes_the_room_that_it_quotes(room: Outing) -> None:
    listed = ListedRoom.from_events(await room.events())
    notice = Mock(kind="decided", room_id=listed.asked.room, text=HEADLINE, read=False)
    with patch.multiple(
        "serving.chat_workspace",
        Services=Mock(),
        list_questions=AsyncMock(return_value=[]),
        list_notifications=AsyncMock(return_value=Mock(notifications=[notice])),
        load_listed_rooms=AsyncMock(return_value=[]),
        load_listed_room=AsyncMock(return_value=listed),
    ):
        [waiting] = await ChatWorkspace(AsyncMock()).list_waiting("ana")

    assert HEADLINE in waiting.text
    assert waiting.quoted_rooms == {listed.asked.room: listed.summary.version}
