"""Twins propose, people decide: who has answered, for which result, and when that closes a room."""

from typing import Any

import pytest

from negotiation.mediator import Briefing
from negotiation.state import RoomHistory
from parley.errors import RequestError
from parley.options import make_option
from parley.rooms.debate import DraftRecord, Line
from parley.rooms.submissions import (
    Agreed,
    BallotAccepted,
    CloseRequested,
    IssuesReviewed,
    PassRequested,
    ProfileChanged,
    Reopened,
    Submission,
)
from tests.fakes.room_people import RoomHarness, ScriptedTwin, issue, make_config, view_openly
from tests.unit.negotiation.task_plans import ANA, TWO_WEEKS, task
from tests.unit.privacy.group import Group

PEOPLE = ("ana", "ben", "cleo")
CITIES = issue("city", "malaga", "lisbon")


class Trip(RoomHarness):
    """Every twin prefers Malaga to Lisbon. With a `wording`, a mediator proposes Malaga in those words."""

    def __init__(self, **terms: Any) -> None:
        super().__init__(make_config(PEOPLE, {"issues": [CITIES], "expected": 3} | terms))
        likes = {"malaga": 4, "lisbon": 3, "porto": 5, "may": 4, "june": 3}
        self.twins = {person: ScriptedTwin(person, dict(likes), rates_proposal=5) for person in PEOPLE}
        self.wording = ""

    async def count(self, *submissions: Submission) -> RoomHistory:
        for submission in submissions:
            await self.submit(submission, reopen=False)
        await self.room(*self.twins.values(), mediator=self._mediate if self.wording else None).run()
        return await self.history()

    async def agree(self, *people: str) -> RoomHistory:
        leader = (await self.count()).current.result.winner
        return await self.count(*(Agreed(person=person, option=leader.id) for person in people))

    async def read(self, person: str = "ana") -> Any:
        return view_openly(await self.events(), person).build_state()

    async def add_porto(self) -> None:
        longer = make_config(PEOPLE, {"issues": [issue("city", "malaga", "lisbon", "porto")]})
        await self.count(IssuesReviewed(issues=longer.proposal.issues))

    async def _mediate(self, briefing: Briefing) -> DraftRecord:
        [cities] = briefing.proposal.issues
        option = make_option([cities.choose(cities.candidates[0])], self.wording)
        return DraftRecord(option=option, is_proposal=True, lines=[Line(section="decision", text=self.wording)])


async def test_confident_twins_propose_but_do_not_answer() -> None:
    trip = Trip()
    await trip.count()
    state = await trip.read()
    assert state.record.headline == "Malaga leads. Waiting for 3 people."
    assert state.you.response == "none"
    assert state.you.first_step == "agree"
    assert not state.you.is_asked_again


async def test_the_ballot_comes_first_in_a_poll_and_for_an_empty_twin() -> None:
    poll = Trip(mode="poll")
    debate = Trip()
    debate.twins["ana"].likes = {}
    for trip in (poll, debate):
        await trip.count()
        assert (await trip.read()).you.first_step == "ballot"


@pytest.mark.parametrize("issues", [[CITIES], [CITIES, issue("month", "may", "june")]], ids=["one issue", "two"])
async def test_the_last_agreement_closes_the_room(issues: list[Any]) -> None:
    trip = Trip(issues=issues)
    assert (await trip.agree("ana", "ben")).status == "open"
    assert (await trip.agree("cleo")).closed_by == "answered"
    assert (await trip.read()).record.count == "3 of 3 answered in person."


async def test_a_split_of_tasks_waits_for_everybody_and_is_firm_once_they_agree() -> None:
    group = await Group.create(ana=ANA, ben="")
    tasks = [task("backend", 8), task("logo", 2)]
    room = await group.decide(question="Who does what?", issues=tasks, period=TWO_WEEKS, expected=2)
    split = (await group.read(room, "ben")).result.winner
    for person in group.twins:
        result = await group.submit(room, Agreed(person=person, option=split.result_id), reopen=False)
    assert (await group.get_history(room)).closed_by == "answered"
    assert result.winner == split
    assert result.is_firm


async def test_an_agreement_to_a_split_whose_dates_have_moved_is_refused() -> None:
    group = await Group.create(ana="I am good at backend work.", ben="")
    tasks = [task("backend", 8, "ana"), task("logo", 8, "ben", after=["backend"])]
    room = await group.decide(question="Who does what?", issues=tasks, period=TWO_WEEKS, expected=2)
    seen = (await group.read(room, "ben")).result

    await group.world.upload("ana", "hours.md", "I can work at most 5 hours a week.")
    moved = await group.submit(room, ProfileChanged(person="ana"))
    assert moved.winner.id == seen.winner.id
    with pytest.raises(RequestError, match="Something else leads"):
        await group.submit(room, Agreed(person="ben", option=seen.id), reopen=False)


async def test_agreements_of_people_with_empty_twins_outweigh_a_refusal() -> None:
    trip = Trip()
    trip.twins |= {person: ScriptedTwin(person) for person in ("ben", "cleo")}
    await trip.agree("ben", "cleo")
    await trip.count(trip.paper.parse_vote("ana", None, {"malaga": 0, "lisbon": 5}))
    assert (await trip.read()).winner == "malaga"


async def test_agreeing_lifts_no_doubt() -> None:
    trip = Trip()
    trip.twins["ben"].unchecked = frozenset({"malaga"})
    history = await trip.agree(*PEOPLE)
    assert history.current.result.provisional
    assert [question.person for question in history.list_open_questions()] == ["ben"]


async def test_a_veto_in_the_last_check_has_everybody_asked_again() -> None:
    trip = Trip()
    malaga = (await trip.agree("ana", "ben")).current.result.winner
    trip.twins["ben"].rules_out = frozenset({"malaga"})
    await trip.agree("cleo")
    state = await trip.read()
    assert state.record.headline == "Lisbon leads. Waiting for 3 people."
    assert state.you.is_asked_again
    with pytest.raises(RequestError, match="Something else leads"):
        await trip.count(Agreed(person="ana", option=malaga.id))


async def test_another_wording_needs_new_answers() -> None:
    trip = Trip()
    trip.twins["ana"].likes = {"malaga": 2, "lisbon": 2}
    trip.wording = "Malaga, by train."
    await trip.agree("ana")
    await trip.count(BallotAccepted(person="ben"))
    trip.wording = "Malaga, by air."
    history = await trip.count(PassRequested())
    assert history.current.result.winner.wording == "Malaga, by air."
    assert history.current.result.turnout.answered == 0


@pytest.mark.parametrize(("secret", "accepted"), [(False, "none"), (True, "accepted")])
async def test_only_delegating_holds_for_an_unseen_leader_unless_that_is_secret(secret: bool, accepted: str) -> None:
    trip = Trip(secret=secret)
    await trip.count()
    await trip.count(BallotAccepted(person="ana"), BallotAccepted(person="ben", is_delegated=True))
    await trip.add_porto()
    assert (await trip.read("ana")).you.response == accepted
    assert (await trip.read("ben")).you.response == "delegated"


async def test_a_vote_holds_for_every_option_that_it_showed_and_no_other() -> None:
    trip = Trip()
    await trip.count(trip.paper.parse_vote("ana", "malaga", {}))
    trip.twins["ben"].rules_out = frozenset({"malaga"})
    await trip.count(ProfileChanged(person="ben"))
    assert (await trip.read()).you.response == "voted"
    await trip.add_porto()
    assert (await trip.read()).you.is_asked_again


async def test_a_secret_poll_refuses_even_an_agreement_to_its_winner() -> None:
    with pytest.raises(RequestError, match="secret poll"):
        await Trip(secret=True).agree("ana")


async def test_the_record_says_for_how_many_people_twins_stood_in() -> None:
    trip = Trip()
    await trip.agree("ana")
    await trip.count(CloseRequested())
    assert (await trip.read()).record.count.endswith("AI twins stood in for 2.")


async def test_a_reopened_room_waits_only_if_it_has_another_winner() -> None:
    trip = Trip()
    await trip.count(CloseRequested())
    assert (await trip.count(Reopened(person="ben"))).status == "closed"
    trip.twins["ben"].rules_out = frozenset({"malaga"})
    assert (await trip.count(Reopened(person="ben"))).status == "open"
    assert (await trip.agree(*PEOPLE)).decision.result.winner.label == "lisbon"
