"""What social choice asks of a rule, and agreement with pref_voting and starvote (tools/peers)."""

import json
from collections.abc import Sequence
from pathlib import Path
from random import Random

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from negotiation.poll.rules.methods import BallotMatrix, RuleResult, TieBreaker
from negotiation.poll.rules.registry import list_rules, select_winner
from parley.rooms.results import Rule

type Rows = Sequence[Sequence[int]]

RECORDED = [json.loads(line) for line in Path(__file__).with_name("pref_voting_winners.jsonl").read_text().splitlines()]
PROFILES = st.lists(st.lists(st.integers(0, 5), min_size=5, max_size=5), min_size=1, max_size=7)
every_rule = pytest.mark.parametrize("rule", list_rules())
few_examples = settings(max_examples=60, deadline=None)


def make_matrix(rows: Rows) -> BallotMatrix:
    scores = np.array(rows, dtype=np.float64)
    people, options = (tuple(map(str, range(size))) for size in scores.shape)
    return BallotMatrix(people, options, scores)


def result(rows: Rows, rule: Rule) -> RuleResult:
    found = select_winner(make_matrix(rows), rule, TieBreaker(make_matrix(rows).options, Random(0)))
    assert found is not None
    return found


def list_possible_winners(rows: Rows, rule: Rule) -> set[int]:
    found = result(rows, rule)
    return set(map(int, found.drawn or [found.winner]))


def parse_rows(ballots: Sequence[str]) -> Rows:
    return [[int(mark) for mark in ballot.replace("-", "0")] for ballot in ballots]


@every_rule
@few_examples
@given(rows=PROFILES, data=st.data())
def test_anonymity(rule: Rule, rows: Rows, data: st.DataObject) -> None:
    assert result(data.draw(st.permutations(rows)), rule) == result(rows, rule)


@every_rule
@few_examples
@given(rows=PROFILES, order=st.permutations(range(5)))
def test_neutrality(rule: Rule, rows: Rows, order: list[int]) -> None:
    renamed = [[row[at] for at in order] for row in rows]
    assert {order[at] for at in list_possible_winners(renamed, rule)} == list_possible_winners(rows, rule)


@every_rule
@few_examples
@given(rows=PROFILES, more=st.integers(1, 5))
def test_monotonicity(rule: Rule, rows: Rows, more: int) -> None:
    """Of the rule itself: what breaks its ties need not be monotone."""
    won = result(rows, rule).winner
    if rule == "star" and sorted(make_matrix(rows).totals)[-2] == sorted(make_matrix(rows).totals)[-3]:
        return  # a tie for the runoff
    raised = [[min(5, mark + more * (str(at) == won)) for at, mark in enumerate(rows[0])], *rows[1:]]
    assert won in result(raised, rule).tied


@pytest.mark.parametrize("rule", ["schulze", "approval", "plurality", "borda"])
def test_rule_matches_pref_voting(rule: Rule) -> None:
    ours = [sorted(map(int, result(parse_rows(case["ballots"]), rule).tied)) for case in RECORDED]
    assert ours == [case[rule] for case in RECORDED]
    assert sum(len(tied) > 1 for tied in ours) > 30


def test_star_winner_is_among_pref_voting_winners() -> None:
    assert [
        case for case in RECORDED if not list_possible_winners(parse_rows(case["ballots"]), "star") <= set(case["star"])
    ] == []
    assert sum(len(case["star"]) == 1 for case in RECORDED) > 200


def test_star_breaks_ties_like_starvote() -> None:
    recorded = list(map(json.loads, Path(__file__).with_name("starvote_winners.jsonl").read_text().splitlines()))
    ours = [sorted(list_possible_winners(parse_rows(case["ballots"]), "star")) for case in recorded]
    assert ours == [case["winners"] for case in recorded]
    assert len(ours) == 200


@pytest.mark.parametrize(
    ("ballots", "winners"),
    [
        ("520 023 123", {2}),  # 0 has the only five stars, but loses both of its contests
        ("530 054 304", {0}),  # a cycle: 2 has no five stars, and 0 beats 1
        ("420 042 204", {0, 1, 2}),
    ],
)
def test_star_with_three_equal_totals(ballots: str, winners: set[int]) -> None:
    assert list_possible_winners(parse_rows(ballots.split()), "star") == winners
