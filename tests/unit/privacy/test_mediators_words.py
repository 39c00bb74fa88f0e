"""Outside its room, what the mediator wrote reaches no further and lasts no longer than in the record."""

from unittest.mock import AsyncMock, Mock, patch

import pytest

from actors.learning import ChoiceLearner
from negotiation.debate.commands import Agree
from negotiation.reader import Reader
from negotiation.rooms import Rooms
from negotiation.view import RoomView
from parley.events.twin import ChoiceMade
from parley.identity import twin_address
from parley.journal import select_events
from parley.rooms.submissions import Agreed, CloseRequested, PassRequested
from serving.chat_workspace import ChatWorkspace
from serving.room_index import ListedRoom
from tests.unit.negotiation.outing import EXPLANATION, PROPOSAL, Outing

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


async def test_agreeing_to_a_proposal_ends_an_earlier_agreement_and_stores_none_of_its_words() -> None:
    room = Outing(EXPLANATION, wait_for_people=True)
    learner = ChoiceLearner(room.journal, room.clock, AsyncMock(return_value=room.clock.now()), lambda text: False)
    rooms = Rooms(room.journal, room.clock, learner=learner)
    lake = (await room.run()).winner
    await rooms.submit(room.config.proposal.room, Agree("ana", lake.id))

    room.answers = [PROPOSAL]
    lido = (await room.run(PassRequested(person="cara"))).winner
    await rooms.submit(room.config.proposal.room, Agree("ana", lido.id))

    choice, retraction = await room.journal.read_all(twin_address("ana"))
    assert choice.event.decision.best.label == "lake"
    assert retraction.event.ids == (str(choice.id),)


async def test_a_twin_learns_an_agreement_to_the_mediators_option_once_that_is_adopted() -> None:
    room = Outing(PROPOSAL, wait_for_people=True)
    learner = ChoiceLearner(room.journal, room.clock, AsyncMock(return_value=room.clock.now()), lambda text: False)
    lido = (await room.run()).winner
    await room.run(Agreed(person="ana", option=lido.id), learner=learner)
    assert await room.journal.read_all(twin_address("ana")) == []

    await room.run(CloseRequested(), learner=learner)
    [choice] = select_events(await room.journal.read_all(twin_address("ana")), ChoiceMade)
    assert choice.decision.description.startswith('I agreed to "Lido"')
    assert select_events(await room.journal.read_all(twin_address("ben")), ChoiceMade) == []
