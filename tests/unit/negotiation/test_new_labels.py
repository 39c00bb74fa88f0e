"""A new label or time is a new option, which no vote for the old one reaches. The twins and the room are real."""

from datetime import timedelta

import pytest

from negotiation.corrections import read_correction
from offline.questions.parser import OfflineQuestionParser
from parley.errors import RequestError
from parley.issues.request import IssueRequest, OptionRequest
from parley.rooms.submissions import IssuesReviewed
from tests.unit.privacy.group import Group

SUSHI = OptionRequest(label="Sushi")
SNAILS = OptionRequest(id="pizza", label="Snails")


@pytest.fixture
async def group() -> Group:
    return await Group.create(ana="", ben="")


@pytest.fixture
async def room(group: Group) -> str:
    return await group.decide("Pizza", "Sushi", wait_for_people=True)


async def edit(group: Group, room: str, *options: OptionRequest, issue: str = "dinner") -> list[str]:
    """Replace the room's options, and return their IDs."""
    request = IssueRequest(name=issue, options=options)
    parsed = await read_correction(await group.get_history(room), [request], OfflineQuestionParser())
    await group.submit(room, IssuesReviewed(issues=parsed.issues))
    return [candidate.id for candidate in parsed.issues[0].candidates]


@pytest.mark.parametrize(("issue", "id"), [("dinner", "pizza"), ("supper", "pizza"), ("dinner", "PIZZA")])
async def test_a_vote_for_the_old_label_is_refused(group: Group, room: str, issue: str, id: str) -> None:
    assert await edit(group, room, SNAILS.replace(id=id), SUSHI, issue=issue) == ["snails", "sushi"]
    with pytest.raises(RequestError, match="not on the ballot"):
        await group.vote(room, "ben", option="pizza")
    with pytest.raises(RequestError, match="not on the ballot"):
        await group.vote(room, "ben", answers={"dinner": {"pizza": "yes"}})


async def test_a_removed_options_id_is_not_given_again_even_on_a_retry(group: Group, room: str) -> None:
    await edit(group, room, SUSHI)
    for _ in range(2):
        assert await edit(group, room, SNAILS, SUSHI) == ["snails", "sushi"]


async def test_swapped_labels_take_their_ids_along(group: Group, room: str) -> None:
    swapped = SUSHI.replace(id="pizza"), OptionRequest(id="sushi", label="Pizza")
    assert await edit(group, room, *swapped) == ["sushi", "pizza"]


async def test_a_new_detail_keeps_the_id(group: Group, room: str) -> None:
    assert await edit(group, room, SUSHI.replace(id="sushi", facts=["by the river"])) == ["sushi"]


async def test_a_new_time_gets_a_new_id(group: Group, room: str) -> None:
    def meet(id: str, days: int) -> OptionRequest:
        start = group.world.clock.now() + timedelta(days)
        return OptionRequest(id=id, label="Meeting", start=start, end=start + timedelta(hours=1))

    assert await edit(group, room, meet("a", 1), meet("b", 2), meet("c", 3)) == ["a", "b", "c"]
    assert await edit(group, room, meet("a", 1), meet("b", 4), meet("c", 5)) == ["a", "meeting", "meeting (2)"]


async def test_no_option_takes_over_the_id_of_somebodys_idea(group: Group) -> None:
    room = await group.decide(wait_for_people=True)
    await group.vote(room, "ben", ideas={"dinner": "Pizza"})
    assert await edit(group, room, SNAILS, SUSHI) == ["snails", "sushi"]
