"""Answers, own votes and later limits must not leave a firm result on something impossible."""

from datetime import time, timedelta
from decimal import Decimal
from typing import Any

import pytest

from negotiation.poll.counted import count_ballot
from negotiation.poll.own_vote import OwnVote
from negotiation.shared.audit import AuditedParticipant
from negotiation.shared.opinions import Opinions
from negotiation.shared.state import RoomHistory
from parley.attributes import OptionAttributes, Price
from parley.issues import Issue
from parley.issues.choice import ChoiceIssue, SubsetIssue
from parley.options import Candidate, Option, make_option
from parley.profile.answers import record_answer
from parley.profile.time import Availability
from parley.rooms.results import Result
from parley.rooms.submissions import CloseRequested, ProfileChanged
from parley.schedule import Recurrence
from tests.fakes.room_people import RoomHarness, ScriptedTwin, make_config
from tests.profiles import NOW, make_entry, make_profile
from tests.unit.rating.dinner import ALLERGY, LIMIT, STEW, list_ratings, make_twin, price
from tests.unit.rating.fixtures import PEANUT, like, make_proposal, pick

TUESDAYS = "FREQ=WEEKLY;BYDAY=TU"


def make_absence(start: int, end: int) -> Availability:
    return Availability(recurrences=(Recurrence(rrule=TUESDAYS, start_time=time(start), end_time=time(end)),))


def make_harness(more_people: int = 0, **issues: list[str]) -> RoomHarness:
    given = [
        {"name": name, "options": [{"id": label, "label": label} for label in labels]}
        for name, labels in issues.items()
    ]
    people = ["ana", "ben", "cem", *(f"p{number}" for number in range(more_people))]
    return RoomHarness(make_config(people, {"issues": given, "rules": {"options_closed": True}}))


async def run_round(harness: RoomHarness, ana: Any) -> Result:
    others: list[Any] = [make_twin(person, like("19:00", 1)) for person in ("ben", "cem")]
    return await harness.room(ana, *others).run()


@pytest.mark.parametrize("votes_for_the_day", [False, True])
async def test_accepting_a_day_does_not_settle_a_clash_with_the_hour(votes_for_the_day: bool) -> None:
    harness = make_harness(day=["Tuesday"], hour=["10:00", "19:00"])
    ana = make_twin("ana", make_absence(16, 22))
    if votes_for_the_day:
        await harness.submit(harness.paper.parse_vote("ana", "Tuesday", {}))
    result = await run_round(harness, ana)
    assert result.winner.label == "Tuesday · 10:00"
    await harness.submit(harness.paper.parse_vote("ana", None, {"Tuesday": 5, "19:00": 5}))
    result = await run_round(harness, ana)
    assert (result.winner.label, result.provisional) == ("Tuesday · 19:00", False)


async def test_every_hour_is_checked_against_the_day() -> None:
    harness = make_harness(day=["Tuesday"], lunch=["12:00"], show=["19:00"])
    result = await run_round(harness, make_twin("ana", make_absence(19, 21)))
    assert (result.outcome, result.best_attended[0].cannot_come) == ("all_vetoed", ("ana",))
    await harness.submit(CloseRequested(accept=result.best_attended[0].option))
    assert (await run_round(harness, make_twin("ana", make_absence(19, 21)))).not_attending == ("ana",)


async def test_a_group_price_counts_towards_the_total() -> None:
    shared = OptionAttributes(prices=(Price(amount=Decimal(60), currency="EUR", per="group"),))
    boat = Candidate(id="boat", label="boat", attributes=shared)
    day = SubsetIssue(name="day", candidates=(boat, price("zoo", 30), price("tea", 5)))
    assert [await check_total(pick(day, places), day) for places in ((0, 1), (0, 2))] == ["unknown", "met"]


@pytest.mark.parametrize(("ceiling", "status"), [(None, "unknown"), (30, "met")])
async def test_a_chosen_budget_is_not_added_to_a_price(ceiling: float | None, status: str) -> None:
    place = ChoiceIssue(name="place", candidates=(price("zoo", 30),))
    budget = ChoiceIssue(name="budget", candidates=(price("thirty", 30).replace(ceiling=ceiling),))
    assert await check_total(make_option(x.choose(*x.candidates) for x in (place, budget)), place, budget) == status


async def check_total(option: Option, *issues: Issue) -> str:
    proposal = make_proposal(*issues)
    own = OwnVote("ana", RoomHistory().get_submissions())
    ballot = await make_twin("ana", LIMIT.value).cast_ballot(proposal)
    return count_ballot("ana", own, Opinions(proposal, {"ana": ballot}), [option]).ratings[0].status


async def test_consent_to_a_clash_outlasts_a_new_ballot_but_covers_no_new_absence() -> None:
    harness = make_harness(day=["Tuesday"], hour=["10:00", "19:00"])
    ana = make_twin("ana", make_absence(16, 22))
    await run_round(harness, ana)
    for submission in (harness.paper.parse_vote("ana", None, {"Tuesday": 5, "19:00": 5}), ProfileChanged(person="ana")):
        await harness.submit(submission)
        result = await run_round(harness, ana)
        assert (result.winner.label, result.provisional) == ("Tuesday · 19:00", False)
    await harness.submit(ProfileChanged(person="ana"))
    assert (await run_round(harness, make_twin("ana", make_absence(18, 21)))).winner.label == "Tuesday · 10:00"


async def test_an_own_vote_does_not_lift_an_allergy_that_was_entered_after_it() -> None:
    config = make_harness(dish=["peanuts", "rice"]).config
    twin = make_twin("ana", PEANUT, like("rice", 0.5))
    long_ago = config.question.model_copy(update={"asked_at": NOW - timedelta(days=1000)})
    harness = RoomHarness(config.model_copy(update={"proposal": long_ago}))
    ana = AuditedParticipant(twin, twin)
    await harness.submit(harness.paper.parse_vote("ana", "peanuts", {}))
    await harness.submit(ProfileChanged(person="ana"))
    asked = await run_round(harness, ana)
    assert asked.winner
    assert asked.winner.label == "rice"
    await harness.submit(harness.paper.parse_answer(asked.questions[0], "yes"))
    confirmed = await run_round(harness, ana)
    assert confirmed.winner
    assert (confirmed.winner.label, confirmed.provisional) == ("peanuts", False)


async def test_a_yes_does_not_hold_for_the_same_name_with_other_ingredients() -> None:
    profile = make_profile(ALLERGY, decisions={"id": record_answer(STEW, [ALLERGY.id], NOW, possible=True)})
    other = STEW.model_copy(update={"id": "other", "attributes": OptionAttributes(contains=("mole",))})
    ratings = await list_ratings(profile, ChoiceIssue(name="dish", candidates=(STEW, other)))
    assert [rating.status for rating in ratings] == ["met", "unknown"]


@pytest.mark.parametrize(
    ("days_ago", "possible", "status"), [(1, True, "met"), (7, True, "unknown"), (7, False, "unknown")]
)
async def test_an_answer_about_a_weekday_lapses_after_a_week(days_ago: int, possible: bool, status: str) -> None:
    shift = make_entry(Availability(recurrences=(Recurrence(rrule=f"{TUESDAYS};INTERVAL=2"),)))
    day = Candidate(id="day", label="Tuesday", attributes=OptionAttributes(recurrence=Recurrence(rrule=TUESDAYS)))
    answer = record_answer(day, [shift.id], NOW - timedelta(days=days_ago), possible=possible)
    [rating] = await list_ratings(
        make_profile(shift, decisions={"id": answer}), ChoiceIssue(name="day", candidates=(day,))
    )
    assert rating.status == status


async def test_a_clash_scores_the_same_in_a_recount_that_the_twin_misses() -> None:
    harness = make_harness(day=["Tuesday"], hour=["10:00", "19:00"])
    ana = make_twin("ana", make_absence(19, 21))
    await run_round(harness, ana)
    absent = ScriptedTwin("ana", fails_in=frozenset({"ballot"}))
    await harness.submit(harness.paper.parse_vote("ben", "19:00", {}))
    assert (await run_round(harness, absent)).provisional

    cast_by_twin, inferred = (count.counted["ana"].ratings for count in (await harness.history()).rounds)
    assert min(rating.score for rating in cast_by_twin) == 0
    assert {rating.option: rating.score for rating in inferred} == {
        rating.option: rating.score for rating in cast_by_twin
    }
