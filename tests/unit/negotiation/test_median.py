"""The median's properties, the scale for secrets, and the project's bounds."""

import json
from datetime import date
from unittest.mock import AsyncMock

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from negotiation.context.verification import verify_rule
from negotiation.numbers.median import take_median
from negotiation.parsing.context_draft import DraftRule
from negotiation.parsing.interface import ParseRequest
from negotiation.parsing.job import build_parser
from parley.context import ContextSource
from parley.errors import RequestError
from parley.figures import Figure
from parley.proposals import Proposal
from scenarios.simulation.room import configure_simulation
from tests.unit.matching.requests import NOW

POINTS = st.integers(0, 20)
VALUES = st.lists(POINTS, min_size=1, max_size=8)


def make(role: str, amount: float, unit: str = "") -> Figure:
    return Figure(issue="x", role=role, amount=amount, unit=unit)


def count(values: list[int], low: int, high: int) -> float | None:
    return take_median("x", [*(make("value", x) for x in values), make("at_least", low), make("at_most", high)]).amount


def ask(question: str) -> Proposal:
    return configure_simulation(["ana", "ben", "cem"], NOW, {"question": question}).proposal


@given(VALUES, POINTS, POINTS, POINTS)
def test_it_matches_numpy_and_neither_a_majority_nor_a_lie_beats_it(
    values: list[int], a: int, b: int, lie: int
) -> None:
    low, high = sorted((a, b))
    result = count(values, low, high)
    assert result == np.clip(np.quantile(values, 0.5, method="lower"), low, high)
    for rival in range(low, high + 1):
        assert 2 * sum(abs(x - rival) < abs(x - result) for x in values) <= len(values)
    assert abs(count([lie, *values[1:]], low, high) - values[0]) >= abs(result - values[0])
    assert count(values, high + 1, low) is None


@given(st.integers(-(10**9), 10**9), st.sampled_from([("days", 1), ("weeks", 7)]))
def test_a_secret_limit_only_gets_stricter_and_no_unit_refines_it(cents: int, target: tuple[str, int]) -> None:
    low, high = (make(role, cents / 100, "days") for role in ("at_least", "at_most"))
    unit, days = target
    assert round(high.convert(unit).amount * days, 6) <= cents / 100 <= round(low.convert(unit).amount * days, 6)
    assert high.seal().convert(unit) == high.convert(unit)


def test_an_excluded_date_gives_way_to_the_nearest_within_limits() -> None:
    assert take_median("x", [make("value", 11)], excluded=[range(10, 20)]).amount == 9
    assert take_median("x", [make("value", 11), make("at_least", 10)], excluded=[range(10, 20)]).amount == 20


@pytest.mark.parametrize(
    ("question", "quote", "scripted", "bound"),
    [
        ("Number: Fee? (EUR, each)", "We have €100.", {"type": "budget", "amount": 100}, [33.33]),
        ("Number: Fee? (EUR, others)", "We have €100.", {"type": "budget", "amount": 100}, []),
        ("Number: Trial? (days)", "Never over three weeks.", {"at_most": "3", "unit": "weeks"}, [21]),
        ("Date: Launch?", "By 9 May 2030.", {"at_most": "2030-05-09", "unit": "date"}, [date(2030, 5, 9).toordinal()]),
    ],
)
def test_the_projects_context_sets_bounds(question: str, quote: str, scripted: dict, bound: list[float]) -> None:
    proposal, draft = ask(question), DraftRule(source=1, quote=quote, issues=[1], **{"type": "range"} | scripted)
    rule = verify_rule(draft, ContextSource(source="s", quote=quote), proposal)
    assert [each.amount for each in proposal.numbers[0].read_rule(rule, 3)] == bound


@pytest.mark.parametrize("terms", ["EUR, 50 to 10", "EUR, a to b", "10-50", "EUR, 2030-01-01 to 2030-02-01"])
def test_an_unusable_range_is_refused(terms: str) -> None:
    with pytest.raises(RequestError):
        ask(f"Number: Fee? ({terms})")


@pytest.mark.parametrize("question", ["Date: Friday or Saturday?", "Date: 3 May, 4 May?"])
def test_listed_dates_are_no_median(question: str) -> None:
    assert not ask(question).numbers


async def test_prose_becomes_a_number_with_a_scripted_llm() -> None:
    model, draft = AsyncMock(), {"type": "number", "name": "fee", "unit": "€/month", "at_most": "50", "paid_by": "each"}
    model.complete.return_value = json.dumps({"issues": [draft]})
    parsed = await build_parser(model).parse(ParseRequest(question="Our monthly fee, up to €50?", asked_at=NOW))
    assert [(each.unit, each.at_most, each.paid_by) for each in parsed.issues] == [("EUR per month", 50, "each")]
