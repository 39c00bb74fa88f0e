"""Which entries count in a room: by project, occasion, period and age. The LLM's answers are scripted."""

import json
from collections.abc import Sequence
from datetime import timedelta
from typing import Any
from unittest.mock import AsyncMock

import pytest

from actors.hosting.jobs import LlmTwinJobs
from actors.knowing.occasions import JudgedOccasions
from actors.knowing.profile.selection import select_for_question
from actors.knowing.profile.validity import resolve_entries
from offline import fallback
from offline.matching.matcher import OfflineMatcher
from parley.errors import LlmUnavailable
from parley.options import Option
from parley.profile.access import AccessNeed
from parley.profile.entries import ProfileEntry
from parley.profile.facts import PersonalFact
from parley.profile.food import Allergy, Diet
from parley.profile.money import PriceLimit
from parley.profile.scope import Scope
from parley.profile.sources import CONVERSATION
from parley.profile.tastes import Preference
from parley.profile.time import Availability
from tests.profiles import NOW, make_entry, make_profile
from tests.unit.rating.fixtures import (
    get_status,
    judge_options,
    make_list,
    make_question,
    priced,
    timed,
)

NEXT_WEEK = NOW + timedelta(days=7)
LONG_AGO = NOW - timedelta(days=400)


def budget(amount: int, occasion: str | None = None, project: str | None = None, **fields: object) -> ProfileEntry:
    return make_entry(PriceLimit(amount=amount), scope=Scope(project=project, occasion=occasion), **fields)


def weekly(state: str, days: str, **fields: object) -> ProfileEntry:
    value = Availability.model_validate({"state": state, "recurrences": [{"rrule": f"FREQ=WEEKLY;BYDAY={days}"}]})
    return make_entry(value, **fields)


def dated(label: str, days: int) -> Option:
    return timed(label, NOW + timedelta(days=days, hours=2))  # `NOW` is a Friday morning.


async def check(
    entries: Sequence[ProfileEntry], text: str, *options: str | Option, days: Sequence[int] = (), model: Any = None
) -> list[str]:
    """Return the status of each option, in the project "choir". `days` are the options of a second list."""
    lists = [make_list("choice", *options)]
    if days:
        lists.append(make_list("day", *(dated(f"Day {day}", day) for day in days), kind="times"))
    terms = {"project": "choir", "text": text, "topics": ["food"] if "eat" in text else []}
    question = make_question(*lists, **terms)
    stated = make_profile(*resolve_entries({str(number): entry for number, entry in enumerate(entries)}, NOW))
    fits = await (LlmTwinJobs(model) if model else fallback.build_twin_jobs()).judge_occasions(
        stated, question, JudgedOccasions()
    )
    selected = select_for_question(stated, question, fits)
    verdicts = await judge_options(selected, *lists, matcher=OfflineMatcher(), **terms)
    return list(map(get_status, verdicts[: len(options)]))


def answer(*fits: dict[str, object]) -> AsyncMock:
    return AsyncMock(complete=AsyncMock(return_value=json.dumps({"fits": fits})))


MEALS = [budget(15, "lunch"), budget(60, "dinners")]
FOOD = make_entry(PriceLimit(amount=60, category="food"))
PRICES = priced("Tern", 10), priced("Skiff", 40), priced("Ketch", 90)


@pytest.mark.parametrize(
    ("entries", "question", "expected"),
    [
        (MEALS, "Where do we have lunch?", "met violated violated"),
        (MEALS, "Where do we have dinner?", "met unknown violated"),
        (MEALS, "Where do we eat?", "met unknown unknown"),
        (MEALS, "Which hotel?", "met unknown unknown"),
        ([budget(20), budget(60, "dinner")], "Where do we have dinner?", "met met violated"),
        ([budget(20), budget(60, "dinner")], "Where do we eat?", "met violated violated"),
        ([budget(20, "a gift"), budget(60, "wedding gifts")], "Which gift for the wedding?", "met met violated"),
        ([budget(20, "a gift"), budget(60, "wedding gifts")], "Which gift for Ben?", "met violated violated"),
        ([budget(20), FOOD], "What do we eat?", "met met violated"),
        ([budget(20), FOOD], "Which hotel?", "met violated violated"),
        ([budget(60, project="choir"), budget(20)], "Which boat?", "met met violated"),
        ([budget(60, project="job"), budget(20)], "Which boat?", "met violated violated"),
        ([budget(5, project="job")], "Which boat?", "met met met"),
        ([budget(20), budget(60, valid_until=NEXT_WEEK)], "Which boat?", "met unknown violated"),
        ([budget(20, valid_until=NEXT_WEEK), budget(60, "dinner")], "Dinner?", "met violated violated"),
        ([budget(20, stated_at=LONG_AGO)], "Which boat?", "met unknown unknown"),
        ([budget(20, stated_at=LONG_AGO, status="confirmed")], "Which boat?", "met violated violated"),
        ([budget(20), budget(60, "dinner", stated_at=LONG_AGO)], "Dinner?", "met violated violated"),
    ],
)
async def test_the_budget_that_applies_is_chosen(entries: list[ProfileEntry], question: str, expected: str) -> None:
    assert await check(entries, question, *PRICES) == expected.split()


async def test_each_option_can_name_an_occasion() -> None:
    assert await check(MEALS, "How do we celebrate?", priced("Lunch", 40), priced("Dinner", 50)) == [
        "violated",
        "unknown",
    ]


async def test_an_option_cannot_name_its_way_out_of_its_question() -> None:
    assert await check(MEALS, "Lunch?", priced("Dinner menu", 40), priced("Soup", 5)) == ["violated", "met"]


@pytest.mark.parametrize(("days", "expected"), [([2, 3], "met"), ([3, 20], "violated"), ([20, 21], "violated")])
async def test_an_exception_has_to_cover_every_day_in_question(days: list[int], expected: str) -> None:
    entries = [make_entry(Diet(name="vegetarian")), make_entry(Diet(name="pescatarian"), valid_until=NEXT_WEEK)]
    assert await check(entries, "What do we eat?", "Salmon", "Steak", days=days) == [expected, "violated"]


async def test_a_temporary_limit_does_not_reach_a_later_day() -> None:
    assert await check([budget(5, valid_until=NEXT_WEEK)], "Which boat?", *PRICES, days=[20, 21]) == ["met"] * 3


async def test_a_routine_pauses_while_another_stands_in() -> None:
    entries = [weekly("unavailable", "TU"), weekly("available", "TU", valid_until=NEXT_WEEK)]
    assert await check(entries, "When?", dated("First", 4), dated("Second", 11)) == ["met", "violated"]


async def test_a_project_has_its_own_days() -> None:
    entries = [weekly("only", "MO,TU"), weekly("only", "SA,SU", scope=Scope(project="choir"))]
    assert await check(entries, "When?", dated("First", 1), dated("Second", 4)) == ["met", "violated"]


@pytest.mark.parametrize("narrowing", [{"valid_until": NEXT_WEEK}, {"scope": Scope(occasion="dinner")}])
async def test_neither_an_exception_nor_age_lifts_an_allergy_or_an_access_need(narrowing: dict[str, object]) -> None:
    needs = [make_entry(x, stated_at=LONG_AGO) for x in (Allergy(allergen="peanut"), AccessNeed(need="step_free"))]
    exceptions = [
        make_entry(PersonalFact(text="Anything goes"), supersedes=[need.key for need in needs], **narrowing),
        make_entry(Allergy(allergen="peanut", soft=True), status="confirmed", **narrowing),
    ]
    found = await check([*needs, *exceptions], "Where do we have dinner?", "Peanut curry", "Bistro (stairs only)")
    assert found == ["violated", "violated"]


async def test_an_llm_tells_the_occasion_by_meaning() -> None:
    model = answer({"occasion": 1, "applies": "no"}, {"occasion": 2, "applies": "yes", "only_to": [2]})
    assert await check(MEALS, "Wo essen wir mittags?", *PRICES, model=model) == ["met", "violated", "met"]


async def test_an_llm_may_leave_out_the_occasion_of_a_wish() -> None:
    wish = make_entry(Preference(subject="cake", score=1), scope=Scope(occasion="parties"))
    model = answer({"occasion": 1, "applies": "yes"})
    found = await check([budget(20, "lunch"), wish], "Wo essen wir mittags?", *PRICES, model=model)
    assert found == ["met", "violated", "violated"]


async def test_the_occasion_of_a_wish_alone_costs_no_call() -> None:
    wish = make_entry(Preference(subject="cake", score=1), scope=Scope(occasion="parties"))
    model = answer()
    await check([budget(20), wish], "Lunch?", *PRICES, model=model)
    model.complete.assert_not_called()


async def test_an_llm_lifts_no_limit_by_leaving_out_its_occasion() -> None:
    assert await check(MEALS, "Where do we eat?", *PRICES, model=answer()) == ["met", "unknown", "unknown"]


async def test_an_outage_leaves_the_occasion_unclear_and_nothing_is_asked_without_an_occasion() -> None:
    model = AsyncMock(complete=AsyncMock(side_effect=LlmUnavailable("down")))
    await check([budget(20), budget(5, "lunch", "job")], "Lunch?", *PRICES, model=model)
    model.complete.assert_not_called()
    assert await check(MEALS, "Where do we eat?", *PRICES, model=model) == ["met", "unknown", "unknown"]


@pytest.mark.parametrize(("days", "score"), [(0, -1), (30, 1)])
def test_a_passing_taste_counts_only_for_its_own_days(days: int, score: int) -> None:
    start = NOW + timedelta(days=days)
    lasting = make_entry(Preference(subject="hiking", score=1))
    passing = make_entry(Preference(subject="hiking", score=-1), valid_from=start, valid_until=start + timedelta(7))
    question = make_question(make_list("outing", "Hiking", "Bowling"))
    profile = select_for_question(make_profile(*resolve_entries({"1": lasting, "2": passing}, NOW)), question, {})
    assert [x.value for x in profile.current if question.options[0].id not in x.exempt] == [
        Preference(subject="hiking", score=score)
    ]


@pytest.mark.parametrize("narrowing", [{"valid_until": NEXT_WEEK}, {"scope": Scope(project="choir")}])
async def test_a_soft_limit_lifts_no_hard_one(narrowing: dict[str, object]) -> None:
    hard = budget(20)
    soft = make_entry(PriceLimit(amount=15, soft=True), **narrowing)
    assert await check([hard, soft], "Which boat?", *PRICES) == ["met", "violated", "violated"]


@pytest.mark.parametrize(("project", "expected"), [(None, "violated"), ("choir", "unknown")])
async def test_a_post_lifts_a_confirmed_limit_only_for_its_project(project: str | None, expected: str) -> None:
    posted = budget(60, project=project, valid_until=NEXT_WEEK, origin="llm", source_file=CONVERSATION)
    assert await check([budget(20, status="confirmed"), posted], "Which?", *PRICES) == ["met", expected, "violated"]


async def test_the_person_is_asked_if_their_exception_may_be_over_by_an_undated_option() -> None:
    entries = [budget(20), budget(60, valid_until=NOW.replace(hour=0, minute=0) + timedelta(days=1))]
    assert await check(entries, "Where do we eat in March?", *PRICES) == ["met", "unknown", "violated"]


async def test_an_option_may_be_of_an_occasion_although_its_question_is_not() -> None:
    model = answer({"occasion": 1, "applies": "no", "only_to": [2]})
    assert await check(MEALS[:1], "How do we celebrate?", *PRICES, model=model) == ["met", "unknown", "met"]


async def test_the_llm_is_told_the_day_from_which_next_month_counts() -> None:
    model = answer({"occasion": 1, "applies": "yes"})
    await check([budget(300, "the July holiday")], "Where do we go next month?", *PRICES, model=model)
    assert f"{NOW:%Y-%m-%d}" in str(model.complete.call_args)
