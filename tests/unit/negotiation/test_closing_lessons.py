"""What a twin learns from its person's vote on the mediator's proposal."""

from typing import Any
from unittest.mock import AsyncMock

import pytest

from actors.learning import ChoiceLearner
from negotiation.commands import CastVote
from negotiation.rooms import Rooms
from parley.events.twin import ChoiceMade, Retracted
from parley.identity import twin_address
from parley.journal import select_events
from parley.profile.decisions import OwnChoice
from parley.rooms.submissions import CloseRequested
from tests.fakes.room_people import ScriptedTwin
from tests.unit.negotiation.outing import PROPOSAL, Outing


class TeachingOuting(Outing):
    """The proposal is liked well enough to outlast Ana's no."""

    def __init__(self, label: str = "Lido") -> None:
        names = ("ana", "ben", "cara", "dev", "eve")
        twins = [ScriptedTwin(name, {"lake": 1, "hill": 1}, says="I want shade.", rates_proposal=5) for name in names]
        super().__init__(PROPOSAL | {"proposal": [{"label": label}]}, twins=twins, wait_for_people=True)
        self.learner = ChoiceLearner(
            self.journal, self.clock, AsyncMock(return_value=self.clock.now()), lambda _: False
        )

    async def cast(self, **vote: Any) -> None:
        await self.run()
        rooms = Rooms(self.journal, self.clock, learner=self.learner)
        await rooms.submit(self.config.proposal.room, CastVote("ana", **vote), reopen_as="organiser")

    async def adopt(self) -> None:
        result = await self.run(CloseRequested(), learner=self.learner)
        assert result.winner.wording

    async def list_choices(self) -> list[OwnChoice]:
        events = await self.journal.read_all(twin_address("ana"))
        retracted = {id for retraction in select_events(events, Retracted) for id in retraction.ids}
        standing = [event for event in events if str(event.id) not in retracted]
        return [choice.decision for choice in select_events(standing, ChoiceMade)]


@pytest.mark.parametrize(
    ("label", "answer", "learnt"),
    [("Lido", "yes", [("Lido", 5)]), ("Lido", "no", [("Lido", 0)]), ("lake", "yes", [("lake", 5)]), ("lake", "no", [])],
)
async def test_an_answer_is_learnt_on_adoption(label: str, answer: str, learnt: list[tuple[str, int]]) -> None:
    room = TeachingOuting(label)
    await room.cast(proposal=answer)
    assert await room.list_choices() == []

    await room.adopt()
    assert [(choice.best.label, choice.best.score) for choice in await room.list_choices()] == learnt


async def test_the_rest_of_the_vote_and_its_reason_stay() -> None:
    room = TeachingOuting()
    await room.cast(proposal="no", scores={"hill": 3}, why="I hate chlorine.")
    await room.adopt()

    [choice] = await room.list_choices()
    assert {option.label: option.score for option in choice.options} == {"hill": 3, "Lido": 0}
    assert choice.why == "I hate chlorine."


async def test_a_new_answer_after_reopening_ends_what_was_learnt() -> None:
    room = TeachingOuting()
    await room.cast(proposal="yes")
    await room.adopt()
    await room.cast(proposal="cannot")
    assert await room.list_choices() == []


async def test_closing_again_teaches_nothing_twice() -> None:
    room = TeachingOuting()
    await room.cast(proposal="yes")
    await room.adopt()
    rooms = Rooms(room.journal, room.clock)
    await rooms.submit(room.config.proposal.room, CastVote("ben", proposal="yes"), reopen_as="organiser")
    await room.adopt()
    assert len(select_events(await room.journal.read_all(twin_address("ana")), ChoiceMade)) == 1
