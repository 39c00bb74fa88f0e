"""Fair sets, and agreement with pabutools (tools/peers/pabutools_equal_shares.py)."""

import json
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest

from negotiation.poll.pool import select_by_equal_shares, select_members
from negotiation.shared.opinions import Opinions
from parley.issues.choice import SubsetIssue
from parley.options import Candidate
from parley.rooms.ballots import Ballot, IssueRatings, Rating
from tests.fakes.room_people import issue, make_config

RECORDED = list(map(json.loads, Path(__file__).with_name("pabutools_selections.jsonl").read_text().splitlines()))
PROPOSAL = make_config(["ana", "ben"], {"issues": [issue("set", "a", "b")]}).proposal


def select(rows: Sequence[Sequence[float]], prices: Sequence[float] = (), **limits: Any) -> set[int]:
    items = [Candidate(id=str(at), label=str(at), price=prices[at] if prices else None) for at in range(len(rows[0]))]
    subset = SubsetIssue(name="set", candidates=tuple(items), **limits)
    positions: dict[str, Ballot] = {}
    for number, row in enumerate(rows):
        ratings = tuple(
            Rating(option=str(at), score=score, confidence=1, evidence=("e",)) for at, score in enumerate(row)
        )
        positions[f"p{number}"] = Ballot(person=f"p{number}", ratings=(IssueRatings(issue="set", ratings=ratings),))
    proposal = PROPOSAL.model_copy(update={"issues": (subset,), "participants": tuple(positions)})
    return {int(member.id) for member in select_members(subset, Opinions(proposal, positions)) if member.status == "in"}


def test_equal_shares_matches_pabutools() -> None:
    assert len(RECORDED) == 200
    for case in RECORDED:
        ballots = {str(voter): ballot for voter, ballot in enumerate(case["ballots"])}
        costs = {str(at): price / case["budget"] for at, price in enumerate(case["prices"])}
        utilities = {
            item: {voter: mark for voter in ballots if (mark := int(ballots[voter][int(item)]))} for item in costs
        }
        assert sorted(map(int, select_by_equal_shares(ballots, utilities, costs))) == case["selected"]


def test_completion_extends_equal_shares_until_nothing_fits() -> None:
    for case in RECORDED:
        rows = [[2.5 + int(mark) / 2 for mark in ballot] for ballot in case["ballots"]]
        prices = case["prices"]
        selected = select(rows, prices, budget=case["budget"])
        left = case["budget"] - sum(prices[at] for at in selected)
        liked = {at for row in rows for at, score in enumerate(row) if score > 2.5}
        assert selected >= set(case["selected"])
        assert left >= 0
        assert all(prices[at] > left for at in liked - selected)


@pytest.mark.parametrize("dislike", [2.5, 2.3, 2.25, 1, 0])
@pytest.mark.parametrize(
    "limits", [{}, {"seats": 10}, {"budget": 70}, {"seats": 10, "budget": 500}, {"seats": 10, "personal": True}]
)
def test_six_and_four_people_get_six_and_four_items(dislike: float, limits: dict[str, Any]) -> None:
    majority = [5] * 10 + [dislike] * 10
    selected = select([majority] * 6 + [majority[::-1]] * 4, [7] * 20, **limits)
    assert (len(selected), sum(at >= 10 for at in selected)) == (10, 4)


def test_majority_cannot_spend_the_minoritys_share() -> None:
    assert select([[5, 4, 2.5]] * 3 + [[2.5, 2.5, 5]] * 2, [100, 60, 40], budget=100) == {1, 2}


def test_share_is_spent_on_what_others_do_not_mind() -> None:
    assert select([[5, 4.5, 2.5], [0, 2.5, 5]], seats=2) == {1, 2}


def test_free_item_needs_a_majority() -> None:
    assert select([[5, 4, 5, 5], [5, 4, 0, 2.5], [5, 4, 0, 2.5]], [10, 10, 0, 0], budget=10) == {0, 3}
