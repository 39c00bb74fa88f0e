"""From assessments to ratings and ballots."""

import asyncio
from dataclasses import replace
from datetime import time, timedelta
from typing import Any, cast

import pytest

from actors.rating.ballot import cast_ballot, propose_days
from actors.rating.scores import RatingBuilder
from parley.attributes import LimitCheck
from parley.issues import Issue
from parley.issues.choice import ChoiceIssue, SubsetIssue
from parley.issues.time import TimeIssue
from parley.llm.cause import limit_llm_time
from parley.options import Candidate
from parley.profile.answers import record_answer
from parley.profile.assessment import Assessment
from parley.profile.food import Allergy
from parley.profile.money import PriceLimit
from parley.profile.time import Availability
from parley.profile.work import Capacity
from parley.schedule import Recurrence
from scenarios.simulation.room import simulate_room
from serving.jobs import build_matcher
from tests.profiles import NOW, make_entry, make_profile
from tests.unit.rating.dinner import ALLERGY, CURRY, DINNER, LIMIT, STEW, list_ratings, make_twin, price
from tests.unit.rating.fixtures import (
    PEANUT,
    evaluate,
    like,
    make_evaluator,
    make_issue,
    make_policy,
    make_proposal,
)


async def test_a_rating_has_the_status_of_a_constraint_but_does_not_name_it() -> None:
    ratings = (
        (await cast_ballot(make_evaluator(), make_policy(ALLERGY), make_proposal(DINNER))).ballot.ratings[0].ratings
    )
    assert [(rating.status, rating.score) for rating in ratings] == [("violated", 0), ("unknown", 2.3), ("met", 2.5)]
    assert "allerg" not in str(ratings)


async def test_scores_add_up_in_any_order_and_the_strongest_reason_comes_first() -> None:
    tastes = [like("peanut", 0.6), like("curry", -0.2), like("rice", -0.8)]
    ratings = await list_ratings(make_profile(*tastes))
    assert [(rating.score, rating.reasons) for rating in ratings] == [
        (3.5, ("likes peanut", "does not like curry")),
        (2.5, ()),
        (0.5, ("does not like rice",)),
    ]
    assert await list_ratings(make_profile(*reversed(tastes))) == ratings


def test_a_passage_cannot_veto_and_is_asked_about() -> None:
    rating = RatingBuilder(make_profile()).build(
        "a", Assessment(checks=(LimitCheck(evidence_id="passage:0", status="violated"),))
    )
    assert (rating.score, rating.status) == (0, "unknown")


@pytest.mark.parametrize(
    ("plan", "expected"), [(CURRY, [("violated", 0), ("met", 5)]), (STEW, [("unknown", 2.5), ("met", 2.5)])]
)
async def test_constraints_concern_the_yes_to_a_plan_and_never_the_no(plan: Candidate, expected: list[object]) -> None:
    issue = make_issue("plan", "Yes", "No").model_copy(update={"subject": plan})
    assert [(rating.status, rating.score) for rating in await list_ratings(make_profile(PEANUT), issue)] == expected


async def test_a_task_is_vetoed_only_for_oneself() -> None:
    own, other = await list_ratings(
        make_profile(PEANUT, like("roast")), make_issue("roast peanuts", "Ana", "Ben", kind="assignment")
    )
    assert (own.status, other.status) == ("violated", "met")


@pytest.mark.parametrize(("kind", "limits"), [(SubsetIssue, [LIMIT.value]), (ChoiceIssue, [])])
async def test_a_ballot_has_a_price_limit_only_if_prices_add_up(kind: type[Issue], limits: list[PriceLimit]) -> None:
    day = kind(name="day", candidates=(price("zoo", 30), price("boat", 30)))
    ballot = (await cast_ballot(make_evaluator(), make_policy(LIMIT), make_proposal(day))).ballot
    assert list(ballot.sum_limits.values()) == limits


@pytest.mark.parametrize(("second", "provisional"), [("boat (€30 each)", True), ("boat (€5 each)", False)])
async def test_parts_that_exceed_a_price_limit_only_together_are_asked_about(second: str, provisional: bool) -> None:
    twins = [make_twin("ana", LIMIT.value), make_twin("ben", like("zoo"), like("boat"))]
    issues = [{"name": label.split()[0], "options": [{"label": label}]} for label in ("zoo (€30 each)", second)]
    assert (await simulate_room(twins, now=NOW, issues=issues)).result.provisional == provisional


async def test_issues_are_weighed_by_what_matters() -> None:
    weights = (await evaluate(make_profile(PEANUT, like("rice")), DINNER, make_issue("film", "Up"))).weights
    assert weights["dinner"] > weights["film"]
    assert weights["dinner"] + weights["film"] == pytest.approx(1)


def test_open_days_are_those_not_ruled_out_and_none_if_nothing_is_known() -> None:
    proposal = make_proposal(TimeIssue(name="day", not_before=NOW, not_after=NOW + timedelta(days=4)))
    sundays = Availability(recurrences=(Recurrence(rrule="FREQ=WEEKLY;BYDAY=SU"),))
    assert [candidate.label for candidate in propose_days(make_profile(sundays), proposal)["day"]] == [
        "Saturday 21 November 2026",
        "Monday 23 November 2026",
    ]
    assert propose_days(make_profile(), proposal) == {}


async def test_a_matcher_that_hangs_gives_way_visibly_and_clears_no_limit() -> None:
    class Hanging:
        async def complete(self, *_: object, **__: object) -> None:
            await asyncio.Event().wait()

    evaluator = replace(make_evaluator(), matcher=build_matcher(cast(Any, Hanging())))
    with limit_llm_time(0):
        ballot, *_ = await cast_ballot(evaluator, make_policy(make_entry(PEANUT)), make_proposal(DINNER))
    assert ballot.llm_failure
    assert all(rating.unknown_limits for rating in ballot.ratings[0].ratings)


@pytest.mark.parametrize(
    ("asked", "possible", "later", "statuses"),
    [
        (Candidate(id="elsewhere", label="mystery stew!"), True, [], ["violated", "met"]),
        (STEW, False, [], ["violated", "violated"]),
        (STEW, True, [Allergy(allergen="egg")], ["violated", "unknown"]),
        (STEW.model_copy(update={"facts": ("home-made",)}), True, [], ["violated", "unknown"]),
        (CURRY, True, [], ["violated", "unknown"]),
    ],
)
async def test_an_answer_holds_for_its_constraint_and_its_option(
    asked: Candidate, possible: bool, later: list[Allergy], statuses: list[str]
) -> None:
    profile = make_profile(
        ALLERGY, *later, decisions={"id": record_answer(asked, [ALLERGY.id], NOW, possible=possible)}
    )
    assert [rating.status for rating in await list_ratings(profile)][:2] == statuses


@pytest.mark.parametrize(("amount", "status"), [(30, "met"), (300, "unknown")])
async def test_an_answer_about_a_price_does_not_hold_for_another_price(amount: int, status: str) -> None:
    profile = make_profile(
        LIMIT, decisions={"id": record_answer(price("zoo", 30, "GBP"), [LIMIT.id], NOW, possible=True)}
    )
    [rating] = await list_ratings(profile, ChoiceIssue(name="day", candidates=(price("zoo", amount, "GBP"),)))
    assert rating.status == status


@pytest.mark.parametrize(
    ("capacity", "hours", "share", "provisional"),
    [
        (Capacity(amount=9), 4, 2, False),
        (Capacity(amount=5), 4, 1, False),
        (Capacity(amount=1, unit="tasks"), None, 1, False),
        (Capacity(amount=0), None, 0, False),
        (Capacity(amount=5), None, 2, True),
        (Capacity(amount=5, per="day"), 4, 2, True),
    ],
)
async def test_capacity_binds_an_assignment(
    capacity: Capacity, hours: float | None, share: int, provisional: bool
) -> None:
    twins = [make_twin("ana", capacity, like("boat", 1)), make_twin("ben", like("boat", -1))]
    result = await simulate_room(
        twins,
        now=NOW,
        issues=[{"name": f"{verb} the boat", "kind": "assignment", "hours": hours} for verb in ("sand", "paint")],
    )
    assert result.picks
    assert (list(result.picks.values()).count("ana"), result.result.provisional) == (share, provisional)


@pytest.mark.parametrize("day", ["Tuesday", "Tuesday 24 November"])
async def test_a_day_and_an_hour_from_two_issues_are_checked_together(day: str) -> None:
    choir = Availability(
        recurrences=(Recurrence(rrule="FREQ=WEEKLY;BYDAY=TU", start_time=time(19), end_time=time(21)),)
    )
    twins = [make_twin("ana", choir), make_twin("ben", like("19:00", 1)), make_twin("cem", like("19:00", 1))]
    issues = [
        {"name": "day", "options": [{"id": day, "label": day}]},
        {"name": "hour", "options": [{"id": "10:00", "label": "10:00"}, {"id": "19:00", "label": "19:00"}]},
    ]
    result = await simulate_room(twins, now=NOW, issues=issues)
    assert (result.picks, result.result.provisional) == ({"day": day, "hour": "10:00"}, False)


async def test_limits_on_hours_decide_a_split_without_any_preference() -> None:
    twins = [make_twin("ana", Capacity(amount=2)), make_twin("ben", Capacity(amount=6))]
    tasks = [
        {"name": "sand the boat", "kind": "assignment", "hours": 6},
        {"name": "paint the boat", "kind": "assignment", "hours": 2},
    ]
    result = (await simulate_room(twins, now=NOW, issues=tasks)).result
    assert result.outcome == "decided"
    assert {choice.issue: choice.candidates[0].id for choice in result.winner.choices}["sand the boat"] == "ben"
