"""Twins propose, people decide: who has answered, for which result, and when that closes a room."""

from typing import Any

import pytest

from negotiation.shared.state import RoomHistory
from parley.rooms.submissions import (
    BallotAccepted,
    CloseRequested,
    IssuesReviewed,
    ProfileChanged,
    Reopened,
    Submission,
)
from tests.fakes.room_people import RoomHarness, ScriptedTwin, issue, make_config, view_openly

PEOPLE = ("ana", "ben", "cleo")
CITIES = issue("city", "malaga", "lisbon")


class Trip(RoomHarness):
    """Every twin prefers Malaga to Lisbon."""

    def __init__(self, **terms: Any) -> None:
        super().__init__(make_config(PEOPLE, {"issues": [CITIES], "expected": 3} | terms))
        likes = {"malaga": 4, "lisbon": 3, "porto": 5, "may": 4, "june": 3}
        self.twins = {person: ScriptedTwin(person, dict(likes)) for person in PEOPLE}

    async def count(self, *submissions: Submission) -> RoomHistory:
        for submission in submissions:
            await self.submit(submission, reopen=False)
        await self.room(*self.twins.values()).run()
        return await self.history()

    async def accept(self, *people: str) -> RoomHistory:
        await self.count()
        return await self.count(*(BallotAccepted(person=person) for person in people))

    async def read(self, person: str = "ana") -> Any:
        return view_openly(await self.events(), person).build_state()

    async def add_porto(self) -> None:
        longer = make_config(PEOPLE, {"issues": [issue("city", "malaga", "lisbon", "porto")]})
        await self.count(IssuesReviewed(issues=longer.proposal.issues))


async def test_confident_twins_propose_but_do_not_answer() -> None:
    trip = Trip()
    await trip.count()
    state = await trip.read()
    assert state.record.headline == "Malaga leads. Waiting for 3 people."
    assert state.you.response == "none"
    assert not state.you.is_asked_again


@pytest.mark.parametrize("issues", [[CITIES], [CITIES, issue("month", "may", "june")]], ids=["one issue", "two"])
async def test_the_last_answer_closes_the_room(issues: list[Any]) -> None:
    trip = Trip(issues=issues)
    assert (await trip.accept("ana", "ben")).status == "open"
    assert (await trip.accept("cleo")).closed_by == "answered"
    assert (await trip.read()).record.count == "3 of 3 answered in person."


async def test_accepting_a_ballot_lifts_no_doubt() -> None:
    trip = Trip()
    trip.twins["ben"].unchecked = frozenset({"malaga"})
    history = await trip.accept(*PEOPLE)
    assert history.current.result.provisional
    assert [question.person for question in history.list_open_questions()] == ["ben"]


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


async def test_the_record_says_for_how_many_people_twins_stood_in() -> None:
    trip = Trip()
    await trip.accept("ana")
    await trip.count(CloseRequested())
    assert (await trip.read()).record.count.endswith("AI twins stood in for 2.")


async def test_a_reopened_room_waits_only_if_it_has_another_winner() -> None:
    trip = Trip()
    await trip.count(CloseRequested())
    assert (await trip.count(Reopened(person="ben"))).status == "closed"
    trip.twins["ben"].rules_out = frozenset({"malaga"})
    assert (await trip.count(Reopened(person="ben"))).status == "open"
    assert (await trip.accept(*PEOPLE)).decision.result.winner.label == "lisbon"
