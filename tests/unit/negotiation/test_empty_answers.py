"""What answers nothing is refused, and so cannot count as an answer. The twins and the room are real."""

from unittest.mock import Mock

import pytest

from negotiation.rooms import Rooms
from negotiation.shared.journal import build_submission_events
from parley.errors import RequestError
from parley.rooms.submissions import Joined
from serving.api.participants import accept_ballot
from serving.auth.access import Access
from serving.auth.tokens import OWNER
from tests.unit.privacy.group import Group


async def accept(group: Group, room: str, person: str) -> None:
    services = Mock(rooms=Rooms(group.world.journal, group.world.clock))
    services.twin.return_value.call = lambda method, question: method(group.twins[person], question)
    await accept_ballot(services, Access(OWNER, Mock(), Mock()), room, person)


async def test_a_ballot_that_is_not_cast_yet_is_accepted_only_if_the_twin_knows() -> None:
    group = await Group.create(ana="", ben="", cleo="I love pizza. I hate sushi.", dev="")
    room = await group.decide("Pizza", "Sushi", participants=("ana", "ben"), wait_for_people=True)
    for person in ("cleo", "dev"):
        join = Joined(person=person, name=person)
        events = build_submission_events(await group.get_history(room), join, person, group.world.clock)
        await group.world.journal.append(events, "test")

    await accept(group, room, "cleo")
    with pytest.raises(RequestError, match="does not know your view on: Pizza, Sushi"):
        await accept(group, room, "dev")


@pytest.mark.parametrize("options", [(), ("Falafel", "Pad thai")], ids=["no rows", "only doubts"])
async def test_a_ballot_without_any_answer_is_not_accepted(options: tuple[str, ...]) -> None:
    group = await Group.create(ana="I am allergic to sesame.", ben="")
    room = await group.decide(*options, wait_for_people=True)
    with pytest.raises(RequestError, match="filled in nothing"):
        await accept(group, room, "ana")


@pytest.mark.parametrize("answer", [" ", ", ,", "?"])
async def test_an_open_question_takes_no_answer_that_names_nothing(answer: str) -> None:
    group = await Group.create(ana="", ben="")
    room = await group.decide(wait_for_people=True)
    [question] = (await group.get_history(room)).list_open_questions("ana")
    with pytest.raises(RequestError, match="names nothing"):
        (await group.get_paper(room)).parse_answer(question, answer)
