"""`Rooms`, the entry point: retries, races with a closing, and what twins learn. The twins and the room are real."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from unittest.mock import patch

import pytest

from actors.advising.learning import ChoiceLearner
from actors.representing.faithfulness import measure_faithfulness
from negotiation.commands import AcceptBallot, CastVote, LeaveToTwin, TakeSeat
from negotiation.room_state.seats import ApprovalNeeded, NotSeated
from negotiation.rooms import Rooms
from parley.errors import RequestError
from parley.events.twin import ChoiceMade
from parley.identity import room_address, twin_address
from parley.journal import NewEvent, StoredEvent, select
from parley.rooms.submissions import Agreed, CloseRequested, ContextChanged, Joined
from tests.unit.privacy.group import Group


@pytest.fixture
async def group() -> Group:
    return await Group.create(ana="I love pizza. I hate sushi.", ben="I love pizza.", cleo="I love sushi.", dev="")


@pytest.fixture
async def room(group: Group) -> str:
    return await group.decide("Pizza", "Sushi", participants=("ana", "ben"), expected=3)


@pytest.fixture
def rooms(group: Group) -> Rooms:
    world = group.world

    async def next_time(person: str) -> datetime:
        return world.clock.advance(timedelta(seconds=1))

    learner = ChoiceLearner(world.journal, world.clock, next_time)
    return Rooms(world.journal, world.clock, learner=learner)


async def list_choices(group: Group, person: str) -> list[StoredEvent[ChoiceMade]]:
    return select(await group.world.journal.read_all(twin_address(person)), ChoiceMade)


async def test_a_twin_learns_a_vote_in_its_transaction(group: Group, rooms: Rooms, room: str) -> None:
    receipt = await rooms.submit(room, CastVote("ana", option="Sushi"))

    [choice] = await list_choices(group, "ana")
    vote = await group.world.journal.find_by_id(receipt.id)
    assert choice.transaction_id == vote.transaction_id
    assert choice.event.decision.best.label == "Sushi"
    assert choice.event.decision.best.expected < 2


async def test_looks_right_is_a_hit_and_leaving_it_to_the_twin_is_none(group: Group, rooms: Rooms, room: str) -> None:
    await rooms.submit(room, AcceptBallot("ana"))
    await rooms.submit(room, LeaveToTwin("ben"))

    streams = [await group.world.journal.read_all(twin_address(person)) for person in ("ana", "ben")]
    assert [measure_faithfulness(events).alignment for events in streams] == [1, None]


async def test_a_newcomers_vote_is_learned_without_a_prediction(group: Group, rooms: Rooms, room: str) -> None:
    await rooms.submit(room, TakeSeat(Joined(person="cleo", name="Cleo"), vote=CastVote("cleo", option="Sushi")))

    [choice] = await list_choices(group, "cleo")
    assert choice.event.decision.best.label == "Sushi"
    assert choice.event.decision.best.expected is None


async def test_a_refused_agreement_takes_no_seat(rooms: Rooms, room: str) -> None:
    with pytest.raises(RequestError, match="A poll has no proposal"):
        await rooms.submit(room, TakeSeat(Joined(person="dev", name="Dev"), vote=Agreed(person="dev", proposal="old")))
    assert "dev" not in (await rooms.view(room)).config.question.participants


async def test_a_retry_adds_nothing_but_a_return_to_an_earlier_vote_does(group: Group, rooms: Rooms, room: str) -> None:
    votes = [CastVote("ana", option=option) for option in ("Sushi", "Sushi", "Pizza", "Sushi")]
    first, retry, _, returned = [await rooms.submit(room, vote) for vote in votes]

    assert retry == first
    assert returned.id != first.id
    assert len(await list_choices(group, "ana")) == 3


async def test_a_newcomers_posted_reason_follows_their_vote(group: Group, rooms: Rooms, room: str) -> None:
    """Otherwise the vote would overrule a limit that its own reason states."""
    vote = CastVote("cleo", option="Sushi", why="No sesame for me.", post_why=True)
    await rooms.submit(room, TakeSeat(Joined(person="cleo", name="Cleo"), vote=vote))

    submissions = (await group.get_history(room)).get_submissions()
    kinds = [submission.kind for submission in submissions.get_own("cleo").values()]
    assert kinds.index("vote") < kinds.index("comment")


async def test_a_vote_with_a_posted_reason_is_safe_to_retry(rooms: Rooms, room: str) -> None:
    vote = CastVote("ana", option="Sushi", why="No sesame for me.", post_why=True)
    first = await rooms.submit(room, vote)
    assert await rooms.submit(room, vote) == first


async def test_a_vote_needs_a_seat(rooms: Rooms, room: str) -> None:
    with pytest.raises(NotSeated):
        await rooms.submit(room, CastVote("cleo", option="Sushi"))


async def test_the_last_seat_is_given_once(group: Group, rooms: Rooms, room: str) -> None:
    journal = group.world.journal
    with patch.object(journal, "read_room", return_value=await journal.read_all(room_address(room))):
        await rooms.submit(room, TakeSeat(Joined(person="cleo", name="Cleo")))
        with pytest.raises(ApprovalNeeded):
            await rooms.submit(room, TakeSeat(Joined(person="dev", name="Dev"), vote=CastVote("dev", option="Sushi")))
    assert await list_choices(group, "dev") == []

    await rooms.submit(room, TakeSeat(Joined(person="dev", name="Dev"), "not_needed"))  # as a member
    assert (await group.get_history(room)).get_config().expected == 4


async def test_a_vote_that_a_closing_overtakes_is_judged_again(group: Group, rooms: Rooms, room: str) -> None:
    journal = group.world.journal
    while_open = await journal.read_all(room_address(room))
    await group.submit(room, CloseRequested())
    closed = await journal.read_all(room_address(room))

    with (
        patch.object(journal, "read_room", side_effect=[while_open, closed]),
        pytest.raises(RequestError, match="final"),
    ):
        await rooms.submit(room, CastVote("ana", option="Sushi"))
    assert await list_choices(group, "ana") == []


async def test_news_reaches_the_rooms_that_are_still_open(group: Group, rooms: Rooms, room: str) -> None:
    closing = await group.decide("Pizza", "Sushi", expected=5)

    async def close_and_commit(events: Sequence[NewEvent]) -> list[StoredEvent]:
        await group.submit(closing, CloseRequested())
        return await group.world.journal.append(events, "test")

    stored = await rooms.submit_to_all([closing, "deleted", room], ContextChanged(), close_and_commit)
    assert [event.stream for event in stored] == [room_address(room)]
