"""The solver shares out a list of tasks by people's verdicts, within every cap and date."""

from datetime import UTC, date, datetime
from random import Random

import pytest

from negotiation.poll.tasks.program import Program, Solution
from parley.errors import RequestError
from parley.options import Meeting
from parley.rooms.requests import OptionRequest
from parley.rooms.verdicts import WorkLimits
from parley.schedule import Period
from tests.unit.negotiation.brute_force import generate_small, matches_brute_force
from tests.unit.negotiation.task_splits import TEN_DAYS, ask, list_owners, split, task, work_daily

ANA_LOVES_BOTH = {"ana": {"mow": 5, "paint": 4.5}, "ben": {"mow": 1, "paint": 1}}


def shift(start: int, end: int) -> Meeting:
    return Meeting(
        label="Fair", start=datetime(2026, 6, 13, start, tzinfo=UTC), end=datetime(2026, 6, 13, end, tzinfo=UTC)
    )


def june(first: int, last: int) -> Period:
    return Period(start=date(2026, 6, first), end=date(2026, 6, last))


def test_solver_equals_brute_force() -> None:
    assert [seed for seed in range(60) if not matches_brute_force(generate_small(seed))] == []


def test_a_task_goes_to_who_likes_it_and_never_to_who_vetoes_it() -> None:
    question = ask(task("mow"), task("paint"))
    assert list_owners(split(question, {"ben": {"mow": 4}})) == ["ben", "ana"]
    assert (
        list_owners(split(question, {"ana": {"mow": 0, "paint": 0}, "ben": {"mow": None, "paint": None}}))
        == ["ana"] * 2
    )


def test_loads_are_even_and_chance_decides_between_equal_splits() -> None:
    question = ask(task("mow", 4), task("paint", 2), task("shop", 2))
    splits = {tuple(list_owners(split(question, seed=seed))) for seed in range(8)}
    assert splits == {("ana", "ben", "ben"), ("ben", "ana", "ana")}


def test_no_hours_or_days_are_invented() -> None:
    found = split(ask(task("mow"), task("paint", 3)), ANA_LOVES_BOTH, ana=WorkLimits(hours=3))
    assert list_owners(found) == ["ana", "ana"]
    assert [(option.facts.tasks[0].hours, option.facts.tasks[0].days) for option in found.options] == [
        (None, None),
        (3, None),
    ]


@pytest.mark.parametrize(
    ("terms", "workload"),
    [
        ({}, WorkLimits(hours=3)),
        ({}, WorkLimits(max_tasks=1)),
        ({"hours": {"ana": 3}}, WorkLimits(hours=9)),
        ({"rules": {"max_tasks_each": 1}}, WorkLimits()),
        ({"rules": {"min_tasks_each": 1}}, WorkLimits()),
        ({"period": TEN_DAYS}, work_daily(0.3)),
    ],
)
def test_a_cap_outweighs_a_liking(terms: dict[str, object], workload: WorkLimits) -> None:
    tasks = task("mow", 2), task("paint", 2)
    assert list_owners(split(ask(*tasks), ANA_LOVES_BOTH)) == ["ana", "ana"]
    assert list_owners(split(ask(*tasks, **terms), ANA_LOVES_BOTH, ana=workload)) == ["ana", "ben"]


@pytest.mark.parametrize(
    "tasks",
    [
        [task("mow"), task("paint", not_same_person=["Mow"])],
        [task("mow", shift=shift(9, 12)), task("paint", shift=shift(11, 14))],
        [task("mow", 2, days=june(11, 11)), task("paint", 4, days=june(11, 11))],
    ],
)
def test_some_tasks_need_different_people(tasks: list[OptionRequest]) -> None:
    assert list_owners(split(ask(*tasks), ANA_LOVES_BOTH, ana=work_daily(5))) == ["ana", "ben"]


def test_only_its_owner_attends_a_shift_whose_hours_count() -> None:
    question = ask(task("mow", shift=shift(9, 12)), task("paint", shift=shift(12, 14)))
    found = split(question, ANA_LOVES_BOTH, ana=WorkLimits(hours=4))
    assert [option.facts.meetings[0].people for option in found.options] == [("ana",), ("ben",)]


def test_dates_keep_the_order_and_hide_hours_unless_the_work_needs_them() -> None:
    question = ask(task("mow", 8), task("paint", 2, after=["mow"]), people=["ana"], period=TEN_DAYS)

    def list_days(workload: WorkLimits) -> list[Period | None]:
        return [option.facts.tasks[0].days for option in split(question, ana=workload).options]

    assert list_days(work_daily(1)) == list_days(work_daily(8)) == [june(11, 18), june(19, 20)]
    assert list_days(work_daily(8, 2, 0, 0, 0, 0, 0, 0, 0, 0)) == [june(11, 11), june(12, 20)]


def test_tasks_follow_each_other_on_one_day_if_they_must() -> None:
    found = split(ask(task("shop", 1), task("cook", 1, after=["shop"]), period=june(11, 11)))
    assert [option.facts.tasks[0].days for option in found.options] == [june(11, 11)] * 2


@pytest.mark.parametrize(
    ("tasks", "workload", "note"),
    [
        ([task("mow"), task("paint", not_same_person=["mow"])], WorkLimits(), "need different people"),
        ([task("mow"), task("paint")], WorkLimits(max_tasks=1), "tasks per person"),
        ([task("mow", 6), task("paint", 6)], WorkLimits(hours=7), "The tasks (12 h) do not fit"),
        ([task("mow", 5), task("paint", 5, after=["mow"])], work_daily(10, *[0] * 9), "in their order"),
        ([task("mow", days=june(15, 20)), task("paint", days=june(11, 12), after=["mow"])], WorkLimits(), "No day"),
    ],
)
def test_the_note_says_why_and_reveals_no_limit(tasks: list[OptionRequest], workload: WorkLimits, note: str) -> None:
    found = split(ask(*tasks, people=["ana"], period=TEN_DAYS), ana=workload)
    assert (found.options, found.outcome) == ((), "all_vetoed")
    assert note in found.note
    assert "Ana" not in found.note
    assert "7" not in found.note


def test_a_task_that_nobody_can_do_is_named() -> None:
    found = split(ask(task("mow"), task("paint")), {"ana": {"paint": None}, "ben": {"paint": None}})
    assert found.note.startswith("Nobody can take on “paint”")


def test_a_stopped_search_does_not_say_that_nothing_fits(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Program, "solve", lambda *_: Solution())
    assert split(ask(task("mow"))).outcome == "incomplete"


@pytest.mark.parametrize(
    ("tasks", "message"),
    [
        ([], "not what there is to do"),
        ([task("mow", after=["rake"])], "not another task"),
        ([task("mow", after=["paint"]), task("paint", after=["mow"])], "wait for each other"),
        ([task("mow", days=Period(start=date(2026, 5, 1), end=date(2026, 5, 2)))], "past"),
        ([task("mow", owner="ana")], "cannot be shared out"),
    ],
)
def test_impossible_tasks_are_refused(tasks: list[OptionRequest], message: str) -> None:
    with pytest.raises(RequestError, match=message):
        ask(*tasks)


@pytest.mark.slow
def test_sixty_tasks_are_split_among_twelve_people() -> None:
    rng = Random(1)
    people = [f"p{number}" for number in range(12)]
    tasks = [
        task(f"t{number}", rng.randint(1, 6), after=[f"t{number - 1}"] if number % 3 else []) for number in range(60)
    ]
    ratings = {person: {option.text: rng.uniform(0, 5) for option in tasks} for person in people}
    found = split(ask(*tasks, people=people, period=TEN_DAYS), ratings, **dict.fromkeys(people, work_daily(3)))
    assert set(list_owners(found)) == set(people)
