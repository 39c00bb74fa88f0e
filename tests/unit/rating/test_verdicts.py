"""How facts, a matcher's reading and the person's earlier answers make a verdict."""

import asyncio
from datetime import UTC, date, datetime, timedelta
from typing import Any, cast

import pytest

from actors.knowing.profile.fold import ProfileFold
from actors.representing.judging.answers import record_answer
from actors.representing.judging.judge import Judge
from actors.representing.judging.llm import LlmMatcher
from actors.representing.judging.times import list_busy_times
from parley.llm.cause import limit_llm_time
from parley.options import Facts, Option, Task, make_option
from parley.profile.calendars import Busy, KnownBusy
from parley.profile.conditions import TextLimit
from parley.profile.entries import Profile
from parley.profile.food import Allergy, Diet
from parley.profile.time import Availability
from parley.profile.work import Capacity
from parley.rooms.verdicts import NIGHT_EVIDENCE, DraftToJudge
from parley.schedule import Period, Recurrence
from parley.testing import ScriptedLlm
from tests.fakes.judgements import judge_all
from tests.profiles import NOW, make_entry, make_profile
from tests.unit.matching.requests import ScriptedModel
from tests.unit.rating.fixtures import (
    DINNER,
    PEANUT,
    LiteralMatcher,
    get_status,
    judge_options,
    like,
    list_statuses,
    make_fold,
    make_list,
    make_question,
    timed,
)

CURRY, STEW, _ = DINNER.options
EVENING = datetime(2026, 12, 5, 19, tzinfo=UTC)
DENTIST = KnownBusy(evidence_id="dentist", busy=Busy(start=EVENING, end=EVENING + timedelta(hours=1), title="Dentist"))


async def test_a_veto_is_rated_zero_and_what_nothing_bears_on_is_unknown() -> None:
    verdicts = await judge_options(make_profile(PEANUT, like("curry")), DINNER)
    found = [(get_status(verdict), verdict.rating) for verdict in verdicts]
    assert found == [("violated", 0), ("unknown", None), ("met", None)]


@pytest.mark.parametrize(
    ("plan", "expected"),
    [("Peanut curry", [("violated", 0), ("met", 5)]), ("Mystery", [("unknown", None), ("met", None)])],
)
async def test_limits_concern_the_yes_to_a_plan_and_never_the_no(plan: str, expected: list[object]) -> None:
    verdicts = await judge_options(make_profile(PEANUT), make_list(plan, "Yes", "No"))
    assert [(get_status(verdict), verdict.rating) for verdict in verdicts] == expected


async def test_an_optional_participant_says_no_to_a_clash_without_a_veto() -> None:
    days = make_list("day", timed("Saturday", EVENING), kind="times")
    [verdict] = await judge_options(make_profile(busy=[DENTIST]), days, optional=["ana"])
    assert (verdict.rating, verdict.misses, verdict.limits) == (0, (1,), ())


@pytest.mark.parametrize(
    ("own", "room", "limits"),
    [("Asia/Tokyo", "UTC", (NIGHT_EVIDENCE,)), ("Asia/Tokyo", "Asia/Tokyo", ()), ("UTC", "UTC", ())],
)
async def test_the_night_brings_at_most_a_doubt(own: str, room: str, limits: tuple[str, ...]) -> None:
    days = make_list("day", timed("Call", EVENING), kind="times")
    [verdict] = await judge_options(make_profile(timezone=own), days, timezone=room)
    assert (verdict.vetoes, verdict.limits) == ((), limits)


@pytest.mark.parametrize(
    ("limit", "offered", "picks", "vetoes"),
    [
        (Diet(name="vegan"), "Chicken, Rice, Apples", 2, 0),
        (Diet(name="vegan"), "Chicken, Rice, Apples", 1, 1),
        (Diet(name="vegan"), "Chicken, Steak, Rice, Apples", 2, 2),
        (Diet(name="vegan"), "Chicken, Steak", 3, 2),
        (Allergy(allergen="chicken"), "Chicken, Rice, Apples", 2, 1),
    ],
)
async def test_a_diet_lets_others_have_a_dish_unless_such_dishes_could_fill_the_menu(
    limit: Diet | Allergy, offered: str, picks: int, vetoes: int
) -> None:
    menu = make_list("menu", *offered.split(", "), picks=picks)
    verdicts = await judge_options(make_profile(limit), menu, matcher=LlmMatcher(ScriptedLlm()))
    assert (sum(bool(verdict.vetoes) for verdict in verdicts), verdicts[0].rating) == (vetoes, 0)


async def test_a_matcher_that_hangs_clears_no_limit() -> None:
    class Hanging:
        async def complete(self, *_: object, **__: object) -> None:
            await asyncio.Event().wait()

    judge = Judge(LlmMatcher(cast(Any, Hanging())), ProfileFold("ana", "Ana", "UTC"))
    with limit_llm_time(0):
        check = await judge.check(make_profile(PEANUT), make_question(DINNER), DraftToJudge(options=DINNER.options))
    assert (bool(check.llm_failure), check.known_limits) == (True, ())
    assert all(verdict.doubts for verdict in check.verdicts)


def answered(option: Option, *values: Any, possible: bool, room: str = "other", days_ago: int = 0) -> Profile:
    """Return a profile whose person has said whether an option is possible despite the first of its values."""
    at = NOW - timedelta(days=days_ago)
    answer = record_answer(option, [make_entry(values[0]).id], at, possible=possible, room=room)
    return make_profile(*values, decisions={"id": answer})


@pytest.mark.parametrize(
    ("profile", "statuses"),
    [
        (answered(STEW, PEANUT, possible=True, days_ago=90), ["violated", "met"]),
        (answered(STEW, PEANUT, possible=False), ["violated", "violated"]),
        (answered(STEW, PEANUT, Allergy(allergen="egg"), possible=True), ["violated", "unknown"]),
        (answered(make_option("Mystery stew\nhome-made"), PEANUT, possible=True), ["violated", "unknown"]),
        (answered(CURRY, PEANUT, possible=True), ["violated", "unknown"]),
        (answered(CURRY, PEANUT, possible=True, room="r1"), ["met", "unknown"]),
    ],
)
async def test_an_answer_holds_for_its_limit_and_its_option(profile: Profile, statuses: list[str]) -> None:
    assert await list_statuses(profile, CURRY, STEW) == statuses


async def test_a_yes_to_one_motion_says_nothing_about_another() -> None:
    motion = make_list("Mystery stew", "Yes", "No")
    yes, _ = await judge_options(answered(motion.options[0], PEANUT, possible=True), motion)
    assert yes.doubts


@pytest.mark.parametrize(("days_ago", "status"), [(1, "met"), (7, "unknown")])
async def test_an_answer_about_an_undated_option_lapses_after_a_week(days_ago: int, status: str) -> None:
    doubting = LlmMatcher(ScriptedModel(lambda data: judge_all(data, "unknown")))
    profile = answered(make_option("The lake"), TextLimit(text="I need a lift"), possible=True, days_ago=days_ago)
    assert await list_statuses(profile, "The lake", matcher=doubting) == [status]


@pytest.mark.parametrize(
    ("capacity", "days", "statuses", "hours", "max_tasks"),
    [
        (Capacity(amount=5), None, ["met", "violated"], 5, None),
        (Capacity(amount=0), None, ["violated", "violated"], 0, 0),
        (Capacity(amount=1, unit="tasks"), None, ["met", "met"], None, 1),
        (
            Capacity(amount=5, per="week"),
            Period(start=date(2026, 12, 7), end=date(2026, 12, 20)),
            ["met", "met"],
            10,
            None,
        ),
    ],
)
async def test_a_list_of_tasks_gets_a_verdict_on_each_and_a_workload(
    capacity: Capacity, days: Period | None, statuses: list[str], hours: float | None, max_tasks: int | None
) -> None:
    tasks = [make_option(str(size), Facts(tasks=[Task(label="Task", hours=size, days=days)])) for size in (4, 6)]
    question = make_question(make_list("tasks", *tasks, kind="tasks"))
    check = await Judge(LiteralMatcher(), make_fold()).check(
        make_profile(capacity), question, DraftToJudge(options=tasks)
    )
    assert list(map(get_status, check.verdicts)) == statuses
    assert (check.workload.hours, check.workload.max_tasks) == (hours, max_tasks)


def test_busy_times_are_the_certain_ones() -> None:
    sundays = Availability(recurrences=(Recurrence(rrule="FREQ=WEEKLY;BYDAY=SU"),))
    maybe = Busy(start=EVENING - timedelta(days=1), end=EVENING - timedelta(hours=23), title="", unsure=True)
    profile = make_profile(sundays, busy=[KnownBusy(evidence_id="maybe", busy=maybe), DENTIST])
    busy = list_busy_times(profile, make_question(), Period(start=date(2026, 12, 1), end=date(2026, 12, 7)))
    assert [time.start for time in busy] == [EVENING, datetime(2026, 12, 6, tzinfo=UTC)]
