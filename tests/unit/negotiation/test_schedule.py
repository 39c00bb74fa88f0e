"""Scheduling several meetings at the lowest cost."""

from collections.abc import Mapping, Sequence
from itertools import combinations, product
from random import Random

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from negotiation.options.opinions import Opinions
from negotiation.options.pool import build_pool
from negotiation.options.schedule import solve_schedule
from parley.ballots import IssueStance, SealedPosition
from parley.options import Choice
from parley.proposals import Proposal
from parley.questions.time import TimeIssue
from parley.verdicts import Rule
from tests.unit.negotiation.test_pool import list_picks, make_pool, position, proposal, slot


def meetings(*attendees: tuple[str, ...], hours: int) -> Proposal:
    slots = tuple(slot(hour) for hour in range(hours))
    return proposal(*(TimeIssue(name=f"m{n}", candidates=slots, attendees=who) for n, who in enumerate(attendees)))


def make_opinions(question: Proposal, costs: Mapping[str, Mapping[str, float]]) -> Opinions:
    """Costs by person and hour, the same for every meeting."""
    return Opinions(
        question,
        {
            who: position(
                who,
                {issue.name: dict.fromkeys(hours, 2.5) for issue in question.issues},
                costs={issue.name: hours for issue in question.issues},
            )
            for who, hours in costs.items()
        },
    )


def choices(question: Proposal) -> list[list[Choice]]:
    return [[Choice(issue=issue.name, candidates=(each,)) for each in issue.candidates] for issue in question.issues]


@settings(max_examples=60, deadline=None)
@given(
    st.lists(st.sets(st.sampled_from(["ana", "ben", "cara"]), min_size=1), min_size=1, max_size=3),
    st.lists(st.lists(st.integers(0, 5), min_size=4, max_size=4), min_size=3, max_size=3),
)
def test_matches_brute_force(attendees: list[set[str]], prices: list[list[int]]) -> None:
    question = meetings(*(tuple(sorted(who)) for who in attendees), hours=4)
    cost = {
        who: {f"h{n:02}": float(price) for n, price in enumerate(row)}
        for who, row in zip(("ana", "ben", "cara"), prices, strict=True)
    }
    opinions = make_opinions(question, cost)

    def paid(hours: Sequence[str]) -> float:
        return sum(cost[who][hour] for people, hour in zip(attendees, hours, strict=True) for who in people)

    def possible(hours: Sequence[str]) -> bool:
        pairs = combinations(zip(attendees, hours, strict=True), 2)
        return not any(hour == other and people & others for (people, hour), (others, other) in pairs)

    every = [hours for hours in product([f"h{n:02}" for n in range(4)], repeat=len(attendees)) if possible(hours)]
    found = solve_schedule(opinions, choices(question), keep=5)
    paid_for_found = [paid([choice.candidates[0].id for choice in chosen]) for chosen in found.found]
    assert found.exact
    assert paid_for_found == sorted(map(paid, every))[:5]


def test_joint_search_beats_greedy() -> None:
    question = meetings(("ana", "ben"), ("ana", "cara"), hours=2)
    costs = {"ana": {"h00": 0.0, "h01": 0.0}, "ben": {"h00": 0.0, "h01": 1.0}, "cara": {"h00": 0.0, "h01": 9.0}}
    opinions = make_opinions(question, costs)
    assert [choice.candidates[0].id for choice in solve_schedule(opinions, choices(question), keep=1).found[0]] == [
        "h01",
        "h00",
    ]  # costs 1, not 9


def test_conflicting_meetings_have_no_schedule() -> None:
    question = meetings(("ana",), ("ana",), hours=1)
    opinions = make_opinions(question, {"ana": {"h00": 0.0}})
    assert solve_schedule(opinions, choices(question), keep=1).found == ()


def test_least_cost_pool_has_cheapest_schedules() -> None:
    question = meetings(("ana", "ben"), ("ana", "cara"), hours=5)
    costs = {
        who: {f"h{n:02}": float(n * step) for n in range(5)} for who, step in (("ana", 1), ("ben", 3), ("cara", 2))
    }
    opinions = make_opinions(question, costs)
    positions = {
        who: SealedPosition(
            person=who,
            stances=tuple(
                IssueStance(
                    issue=issue.name,
                    stances=tuple(s for c in issue.candidates if (s := opinions.find_stance(who, issue.name, c.id))),
                )
                for issue in question.issues
            ),
        )
        for who in costs
    }
    pool = build_pool(question, positions, "least_cost", Random(1))
    assert len(pool.options) == 16
    assert ("h00", "h01") in list_picks(pool)  # 0 + 3: cheaper than h01, h00 at 4
    assert ("h04", "h03") not in list_picks(pool)


@pytest.mark.parametrize("rule", ["star", "least_cost"])
def test_no_feasible_combination_gives_empty_pool(rule: Rule) -> None:
    question = meetings(("ana",), ("ana",), hours=1)
    assert make_pool(question, position("ana", {}), rule=rule).options == ()
