"""Voting rules, checked against worked examples and naive implementations."""

from collections.abc import Mapping, Sequence
from itertools import pairwise, permutations
from random import Random

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from negotiation.poll.rules.methods import (
    BallotMatrix,
    TieBreaker,
    build_matrix,
    tally_approval,
    tally_schulze,
    tally_star,
)
from negotiation.poll.rules.registry import select_winner
from parley.rooms.results import Rule

OPTIONS = ("a", "b", "c", "d")
Scores = Sequence[Mapping[str, float]]


def index_rows(scores: Scores) -> dict[str, Mapping[str, float]]:
    return {f"p{n:02}": row for n, row in enumerate(scores)}


def make_matrix(scores: Scores) -> BallotMatrix:
    return build_matrix(tuple(scores[0]), index_rows(scores))


def make_tie_breaker(seed: int = 1) -> TieBreaker:
    return TieBreaker(OPTIONS, Random(seed))


def get_tie_break_order(seed: int) -> list[str]:
    drawn = make_tie_breaker(seed)
    return sorted(OPTIONS, key=drawn.get_rank)


# -- worked examples


def test_star_runoff_counts_voters() -> None:
    # sums a 12, b 11, c 5; in the runoff two people put b above a, one a above b
    result = tally_star(
        make_matrix([{"a": 5, "b": 1, "c": 0}, {"a": 4, "b": 5, "c": 3}, {"a": 3, "b": 5, "c": 2}]), make_tie_breaker()
    )
    assert (result.winner, result.drawn) == ("b", ())


def test_a_tied_runoff_goes_to_the_higher_sum() -> None:
    result = tally_star(make_matrix([{"a": 5, "b": 0}, {"a": 3, "b": 4}]), make_tie_breaker())
    assert (result.winner, result.drawn) == ("a", ())


def test_runoff_place_tie_uses_pairwise_wins() -> None:
    # sums a 9, b 8, c 8; two of three put c above b, so c is in the runoff, and two of three put it above a
    result = tally_star(
        make_matrix([{"a": 4, "b": 4, "c": 0}, {"a": 3, "b": 3, "c": 5}, {"a": 2, "b": 1, "c": 3}]), make_tie_breaker()
    )
    assert (result.winner, result.drawn) == ("c", ())


def test_schulze_finds_the_textbook_winner() -> None:
    """45 voters, five candidates: the example of Schulze's paper; e wins."""
    groups = [
        *((5, "acbed"), (5, "adecb"), (8, "bedac"), (3, "cabed")),
        *((7, "caebd"), (2, "cbade"), (7, "dceba"), (8, "ebadc")),
    ]
    rows = [{option: 5.0 - place for place, option in enumerate(order)} for n, order in groups for _ in range(n)]
    result = tally_schulze(make_matrix(rows), TieBreaker("abcde", Random(1)))
    assert result.winner == "e"
    assert result.tied == ("e",)


def test_approval_counts_scores_of_three_and_more() -> None:
    result = tally_approval(make_matrix([{"a": 3, "b": 5}, {"a": 3, "b": 2.9}, {"a": 0, "b": 5}]), make_tie_breaker())
    assert (result.winner, result.drawn) == ("b", ())  # 2:2, b has the higher sum


# -- ties and gaps


@pytest.mark.parametrize("rule", ["star", "schulze", "approval", "plurality", "borda"])
@pytest.mark.parametrize("seed", range(5))
def test_full_tie_uses_tie_breaker(rule: Rule, seed: int) -> None:
    tied_scores = [{"a": 4.0, "b": 4.0, "c": 1.0, "d": 4.0}, {"a": 4.0, "b": 4.0, "c": 1.0, "d": 4.0}]
    result = select_winner(make_matrix(tied_scores), rule, make_tie_breaker(seed))
    assert result is not None
    assert result.winner == next(option for option in get_tie_break_order(seed) if option != "c")
    assert result.drawn == ("a", "b", "d")


def test_tie_break_depends_on_seed() -> None:
    assert len({get_tie_break_order(seed)[0] for seed in range(40)}) == 4


def test_no_winner_without_options_or_voters() -> None:
    assert select_winner(make_matrix([{}]), "star", make_tie_breaker()) is None
    assert select_winner(build_matrix(OPTIONS, {}), "star", make_tie_breaker()) is None


def test_a_missing_rating_is_neutral() -> None:
    assert build_matrix(("a", "b"), index_rows([{"a": 1}])).scores.tolist() == [[1, 2.5]]


# -- against definitions


matrices = st.integers(1, 4).flatmap(
    lambda options: st.lists(
        st.fixed_dictionaries({option: st.integers(0, 5).map(float) for option in OPTIONS[:options]}),
        min_size=1,
        max_size=6,
    )
)


def count_preferring(rows: Scores, one: str, other: str) -> int:
    return sum(row[one] > row[other] for row in rows)


def find_strongest_path(rows: Scores, one: str, other: str) -> float:
    """The widest of all paths, listed one by one."""
    between = [option for option in rows[0] if option not in (one, other)]
    paths = [(one, *via, other) for n in range(len(between) + 1) for via in permutations(between, n)]
    return max(
        min(max(0, count_preferring(rows, a, b) - count_preferring(rows, b, a)) for a, b in pairwise(path))
        for path in paths
    )


@settings(deadline=None)
@given(matrices)
def test_schulze_matches_definition(rows: Scores) -> None:
    names = tuple(rows[0])
    best = tuple(
        one
        for one in sorted(names)
        if all(
            find_strongest_path(rows, one, other) >= find_strongest_path(rows, other, one)
            for other in names
            if other != one
        )
    )
    result = tally_schulze(make_matrix(rows), make_tie_breaker())
    assert result.tied == best
    assert result.winner in best


@settings(deadline=None)
@given(matrices)
def test_a_condorcet_winner_wins_under_schulze(rows: Scores) -> None:
    matrix = make_matrix(rows)
    for option, wins in zip(matrix.options, (matrix.pairwise > matrix.pairwise.T).sum(axis=1), strict=True):
        if wins == len(matrix.options) - 1:
            assert tally_schulze(matrix, make_tie_breaker()).winner == option


@settings(deadline=None)
@given(matrices, st.sampled_from(["star", "schulze", "approval"]))
def test_winner_is_pareto_optimal(rows: Scores, rule: Rule) -> None:
    result = select_winner(make_matrix(rows), rule, make_tie_breaker())
    assert result is not None
    won = result.winner
    for other in rows[0]:
        assert not (all(row[other] >= row[won] for row in rows) and any(row[other] > row[won] for row in rows))


@settings(deadline=None)
@given(matrices)
def test_approval_matches_its_definition(rows: Scores) -> None:
    names = tuple(rows[0])
    approvals = {name: sum(row[name] >= 3 for row in rows) for name in names}
    assert tally_approval(make_matrix(rows), make_tie_breaker()).tied == tuple(
        n for n in sorted(names) if approvals[n] == max(approvals.values())
    )


@settings(deadline=None)
@given(matrices, st.randoms(use_true_random=False))
def test_ballot_order_does_not_matter(rows: Scores, rng: Random) -> None:
    arrived = list(index_rows(rows).items())
    rng.shuffle(arrived)
    options = list(rows[0])
    rng.shuffle(options)
    for rule in ("star", "schulze", "approval"):
        assert select_winner(build_matrix(options, dict(arrived)), rule, make_tie_breaker()) == select_winner(
            make_matrix(rows), rule, make_tie_breaker()
        )


def test_irrelevant_tie_break_is_not_reported() -> None:
    # a leads by sum and by heads; b and c are tied for the other seat of the runoff
    result = tally_star(make_matrix([{"a": 5, "b": 1, "c": 1}, {"a": 4, "b": 2, "c": 2}]), make_tie_breaker())
    assert (result.winner, result.drawn) == ("a", ())
