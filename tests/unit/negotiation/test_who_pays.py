"""Who pays for a room's LLM calls outside a pass, and what a spent budget does to the others."""

from collections.abc import Sequence
from copy import replace
from datetime import timedelta
from typing import Any, cast, override

import pytest

from actors.hosting.jobs import LlmTwinJobs
from actors.representing.judging.llm import LlmMatcher
from parley.errors import LlmOverBudget
from parley.llm.cause import Cause, Priority, bind_cause, current_cause
from parley.options import make_option
from parley.ports import ChatMessage
from parley.rooms.config import RoomConfig
from parley.rooms.debate import Withdrawal
from parley.rooms.results import Result
from parley.rooms.submissions import CloseRequested, Joined, ProfileChanged, Submission, Vote
from parley.testing import ScriptedLlm
from tests.unit.privacy.group import Group
from tests.unit.wording import Containing

ADD_TACOS = Vote(person="cara", proposed={"dinner": (make_option("tacos"),)})


class PayingGroup(Group):
    """Ana opens its rooms. It is also the twins' LLM, which notes who pays for each call."""

    payers: list[str | None]
    spent: set[str]

    async def complete(self, messages: Sequence[ChatMessage], **options: Any) -> str:
        payer = current_cause().payer
        if payer in self.spent:
            raise LlmOverBudget("Your daily LLM budget is spent.")
        self.payers.append(payer)
        return await ScriptedLlm().complete(messages, **options)

    @override
    async def run(self, config: RoomConfig, **parts: Any) -> Result:
        self.payers = []
        with bind_cause(Cause("ana", Priority.ROOM, config.question.room)):
            return await super().run(replace(config, model="scripted"), **parts)


@pytest.fixture
async def group() -> PayingGroup:
    group = await PayingGroup.create(ana="I love pizza.", ben="I love pizza.", cara="I love sushi.")
    group.spent = set()
    world = group.world
    model = cast(Any, group)
    world.dependencies = replace(world.dependencies, jobs=LlmTwinJobs(model), matcher=LlmMatcher(model))
    group.twins = {person: await world.twin(person) for person in group.twins}
    return group


@pytest.mark.parametrize(
    ("news", "payers"),
    [
        ([ProfileChanged(person="cara")], ["cara"]),
        ([ADD_TACOS], ["cara"] * 3),
        ([Vote(person="ben"), ADD_TACOS], ["cara"] * 3),
        ([Withdrawal(person="cara", message="m")], ["cara"] * 3),
        ([Withdrawal(person="cara", message="m", by_organiser=True)], ["ana"] * 3),
    ],
)
async def test_whoever_causes_a_recount_pays(group: PayingGroup, news: list[Submission], payers: list[str]) -> None:
    room = await group.decide("pizza", "sushi", wait_for_people=True)
    assert group.payers == ["ana"] * 3
    await group.submit(room, *news)
    assert group.payers == payers


@pytest.mark.parametrize("news", [ADD_TACOS, Withdrawal(person="cara", message="m")])
async def test_what_somebody_cannot_afford_waits_for_the_closing(group: PayingGroup, news: Submission) -> None:
    room = await group.decide("pizza", "sushi", wait_for_people=True)
    group.spent = {"cara"}
    for submission in (news, Vote(person="ben")):
        result = await group.submit(room, submission)
        assert (group.payers, result.llm_failure, result.waiting_for, result.provisional) == ([], None, None, False)

    result = await group.submit(room, CloseRequested())
    assert (group.payers, result.outcome, result.provisional) == (["ana"] * 3, "decided", False)


@pytest.mark.parametrize("mode", ["poll", "debate"])
@pytest.mark.parametrize(("spent", "payers"), [(set(), ["cara"]), ({"cara"}, [])])
async def test_a_newcomer_pays_for_their_twin_and_holds_nobody_up(
    group: PayingGroup, mode: str, spent: set[str], payers: list[str]
) -> None:
    room = await group.decide("pizza", "sushi", wait_for_people=True, mode=mode, participants=("ana", "ben"))
    group.spent = spent
    result = await group.submit(room, Joined(person="cara", name="Cara"))
    assert (group.payers, result.waiting_for) == (payers, None)

    result = await group.submit(room, CloseRequested())
    assert (group.payers, result.winner is None, result.provisional) == (["ana"] * len(spent), False, False)


async def test_a_poll_says_that_its_openers_budget_is_spent_and_goes_on_when_that_renews(group: PayingGroup) -> None:
    group.spent = {"ana"}
    room = await group.decide("pizza", "sushi")
    state = await group.read(room, "ben")
    assert (state.status, state.progress.waiting_for) == ("open", "budget")
    assert state.record.headline == Containing("Waiting", "organiser's", "server's", "budget")
    assert "unavailable" not in state.model_dump_json()

    group.spent = set()
    group.world.clock.advance(timedelta(minutes=1))
    result = await group.submit(room)
    state = await group.read(room, "ben")
    assert (state.status, state.winner, result.provisional) == ("closed", "pizza", False)
