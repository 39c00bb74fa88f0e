"""A typed limit is compared with all that a person would have to do or to pay, over its own period."""

from copy import replace
from datetime import date
from typing import Any

import pytest

from actors.representing.judging.facts import FactChecker
from actors.representing.judging.workload import measure_workload
from parley.attributes import Price
from parley.options import Expense, Facts, Task, make_option
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.money import PriceLimit
from parley.profile.work import Capacity
from parley.schedule import Period
from tests.fakes.events import make_time_booked
from tests.profiles import make_entry
from tests.unit.rating.fixtures import make_fold, make_question

HERE = {"project": "trip"}
WEEKLY = "FREQ=WEEKLY"


def offer(amount: float, per: str = "week", unit: str = "hours", **fields: Any) -> ProfileEntry:
    return make_entry(Capacity(amount=amount, per=per, unit=unit), **fields)


def work(hours: float, first: int = 0, last: int = 0, repeats: str = "") -> Task:
    """Return a task of Ana's on days of March 2027, which begins on a Monday."""
    days = Period(start=date(2027, 3, first), end=date(2027, 3, last or first)) if first else None
    return Task(label=f"{hours} from {first}", owner="ana", hours=hours, days=days, repeats=repeats)


def allow(amount: int, per: str = "month", **fields: Any) -> ProfileEntry:
    return make_entry(PriceLimit(amount=amount, currency="EUR", per=per), **fields)


def pay(amount: int, per: str = "month", currency: str = "EUR") -> Expense:
    return Expense(label="Fee", price=Price(amount=amount, currency=currency, per=per))


def book(limit: ProfileEntry, project: str = "trip", **duties: Any) -> Profile:
    return replace(make_fold(limit).profile, plans={"booking": make_time_booked(project=project, **duties).booking})


def is_vetoed(profile: Profile, **facts: Any) -> bool:
    return bool(FactChecker(profile, make_question(), make_option("Do it", Facts(**facts))).check().vetoes)


WORK = {
    "a week's hours are given once": (offer(8), work(8, 1, 2), work(8, 3, 5), True),
    "what is left of a week": (offer(8), work(5, 1, 2), work(3, 3, 5), False),
    "Friday and Monday are two weeks": (offer(8), work(8, 5), work(8, 8), False),
    "a task over a weekend has both": (offer(8), work(1, 20), work(16, 5, 8), False),
    "the booked task can give way": (offer(8), work(8, 1, 14), work(8, 1, 5), False),
    "but not for more than it has": (offer(8), work(9, 1, 14), work(8, 1, 5), True),
    "another week is over already": (offer(8), work(20, 1, 5), work(8, 1, 14), False),
    "its own week is over already": (offer(8), work(20, 1, 5), work(1, 6), True),
    "a day": (offer(3, "day"), work(2, 2), work(2, 2), True),
    "the next day": (offer(3, "day"), work(2, 2), work(2, 3), False),
    "a month": (offer(10, "month"), work(6, 1), work(6, 31), True),
    "a total": (offer(10, "total"), work(6), work(6, 31), True),
    "undated work takes its time": (offer(8), work(20), work(8, 1), False),
    "tasks in a week": (offer(1, unit="tasks"), work(1, 1), work(1, 7), True),
    "tasks in two weeks": (offer(1, unit="tasks"), work(1, 1), work(1, 7, 8), False),
    "tasks in total": (offer(1, "total", "tasks"), work(1, 1), work(1, 20), True),
    "a chore is one task": (offer(2, "total", "tasks"), work(1, 1), work(1, 1, 7, WEEKLY), False),
    "a booked chore's later turn": (offer(8), work(4, 1, 7, WEEKLY), work(5, 22, 26), True),
    "a chore that has ended by then": (offer(8), work(4, 1, 7, f"{WEEKLY};COUNT=3"), work(5, 22, 26), False),
    "a new chore's later turn": (offer(8), work(5, 22, 26), work(4, 1, 7, WEEKLY), True),
    "a daily chore's whole week": (offer(8), work(1, 1, 1, "FREQ=DAILY"), work(2, 1), True),
    "a chore does not use up a total": (offer(8, "total"), work(1, 1, 7, WEEKLY), work(6, 8, 9), False),
}


@pytest.mark.parametrize("case", WORK)
def test_work_is_vetoed_only_if_it_cannot_fit_beside_the_booked_tasks(case: str) -> None:
    limit, booked, new, is_too_much = WORK[case]
    assert is_vetoed(book(limit, tasks={"line": booked}), tasks=[new]) == is_too_much


COSTS = {
    "two dues": (allow(30), pay(20), pay(15), True),
    "what is left": (allow(30), pay(20), pay(10), False),
    "a weekly fee comes every week": (allow(30), pay(5, "week"), pay(10), True),
    "also if it is the new one": (allow(30), pay(10), pay(5, "week"), True),
    "twelve months": (allow(120, "year"), pay(5), pay(5), False),
    "a yearly fee is spread": (allow(30), pay(120, "year"), pay(20), False),
    "another currency": (allow(30), pay(200, currency="SEK"), pay(15), False),
    "a budget that is over already": (allow(30), pay(40), pay(0), False),
    "a price for a household": (allow(30), pay(40), pay(90, "household"), False),
    "a limit for one occasion": (allow(30, "person"), pay(20), pay(15, "person"), False),
}


@pytest.mark.parametrize("case", COSTS)
def test_a_budget_for_a_period_counts_what_the_person_already_pays(case: str) -> None:
    limit, booked, new, is_too_much = COSTS[case]
    assert is_vetoed(book(limit, costs={"line": [booked]}), costs=[new]) == is_too_much


@pytest.mark.parametrize(
    ("scope", "project", "counts"), [({}, "club", True), (HERE, "club", False), (HERE, "trip", True)]
)
def test_a_limit_for_one_project_counts_nothing_of_another(scope: Any, project: str, counts: bool) -> None:
    assert is_vetoed(book(offer(8, scope=scope), project, tasks={"line": work(8, 1)}), tasks=[work(8, 2)]) == counts
    assert is_vetoed(book(allow(30, scope=scope), project, costs={"line": [pay(20)]}), costs=[pay(20)]) == counts


@pytest.mark.parametrize(
    ("limit", "task", "rest"),
    [
        (offer(3, unit="tasks"), work(1, 1, 7), (None, 2)),
        (offer(3, unit="tasks"), work(1, 8, 14), (None, 3)),
        (offer(10, "total"), work(1), (6, None)),
    ],
)
def test_the_solver_gets_what_the_booked_tasks_leave(limit: ProfileEntry, task: Task, rest: Any) -> None:
    left = measure_workload(book(limit, tasks={"line": work(4, 2)}), make_question(), [task])
    assert (left.hours, left.max_tasks) == rest
