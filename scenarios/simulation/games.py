"""Random negotiation games with additive utilities."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from parley.questions.request import IssueRequest
from scenarios.simulation.delegate import Delegate
from scenarios.simulation.room import build_choice_issue

SIZE = 5
_ISSUES = "ABCDE"


def build_utility_table(rows: Sequence[Sequence[float]]) -> dict[str, dict[str, float]]:
    """Convert `rows[issue][value]` to a table with issues "A", "B", ... and candidates "0", "1", ..."""
    return {
        chr(ord("A") + index): {str(value): each for value, each in enumerate(row)} for index, row in enumerate(rows)
    }


def build_issues(delegate: Delegate) -> tuple[IssueRequest, ...]:
    """Build a single-choice issue for each issue in a delegate's table."""
    return tuple(build_choice_issue(name, values) for name, values in delegate.table.items())


@dataclass(frozen=True)
class Game:
    """A negotiation over several issues, with additive utilities.

    Attributes:
        points: Shape (people, issues, values). Each person's best deal sums to 1.
        dealbreakers: By person index, the (issue, value) that the person cannot accept.
    """

    points: NDArray[np.float64]
    dealbreakers: Mapping[int, tuple[int, int]]

    def select_people(self, people: Sequence[int]) -> "Game":
        """Return the game restricted to these person indices, renumbered from 0."""
        dealbreakers = {
            index: self.dealbreakers[each] for index, each in enumerate(people) if each in self.dealbreakers
        }
        return Game(self.points[list(people)], dealbreakers)

    def build_delegates(self) -> list[Delegate]:
        """Build an honest delegate for each person, named p0, p1 and so on."""
        people = [
            Delegate(f"p{number}", build_utility_table(points.tolist())) for number, points in enumerate(self.points)
        ]
        for person, (issue, value) in self.dealbreakers.items():
            people[person].rule_out(_ISSUES[issue], str(value))
        return people


def generate_game(people: int, seed: int, number: int) -> Game:
    """Generate a reproducible game with five issues of five values each.

    Issue weights are uniform on the simplex. Values are uniform, rescaled to span 0 to 1. With probability 0.5, a
    person cannot accept their worst value of one issue.

    Args:
        people: The number of participants.
        number: Distinguishes games with the same seed.
    """
    rng = np.random.default_rng([abs(seed), people, number])
    weights, values = rng.dirichlet(np.ones(SIZE), people), rng.random((people, SIZE, SIZE))
    values = (values - values.min(axis=2, keepdims=True)) / np.ptp(values, axis=2, keepdims=True)
    issues = {person: int(rng.integers(SIZE)) for person in range(people) if rng.random() < 0.5}
    dealbreakers = {person: (issue, int(values[person, issue].argmin())) for person, issue in issues.items()}
    return Game(weights[:, :, None] * values, dealbreakers)
