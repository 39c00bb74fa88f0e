"""Schedule several meetings at the lowest total cost, by branch and bound.

All issues are searched together, because a greedy choice can take a slot that a later meeting needs more.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import cached_property
from heapq import heappush, heapreplace

from negotiation.options.opinions import Opinions, overlaps, share_attendee
from parley.options import Choice
from parley.questions import Issue

MAX_SCHEDULES = 16
MAX_NODES = 400_000  # about two seconds; calendars of a working week need a few thousand


@dataclass(frozen=True)
class CostTable:
    """Each issue's choices and their total costs, cheapest first."""

    choices: tuple[tuple[Choice, ...], ...]
    costs: tuple[tuple[float, ...], ...]
    issues: tuple[Issue, ...]
    people: tuple[str, ...]

    @cached_property
    def excluded(self) -> tuple[tuple[tuple[int, ...], ...], ...]:
        """Conflict masks: `excluded[i][c][j]` has a bit for each choice of issue j that clashes with (i, c)."""
        return tuple(
            tuple(tuple(self._excludes(i, choice, j) for j in range(len(self.issues))) for choice in self.choices[i])
            for i in range(len(self.issues))
        )

    def _excludes(self, i: int, choice: Choice, j: int) -> int:
        if i == j or not share_attendee(self.issues[i], self.issues[j], self.people):
            return 0
        return sum(1 << at for at, other in enumerate(self.choices[j]) if overlaps(choice, other))


@dataclass(frozen=True)
class Schedules:
    """Schedules of one choice per issue, cheapest first. `exact` means that they are proven optimal."""

    found: tuple[tuple[Choice, ...], ...]
    exact: bool


def build_cost_table(opinions: Opinions, choices: Sequence[Sequence[Choice]]) -> CostTable:
    """Price and sort `choices`, which holds one sequence per issue of the proposal. Ties keep their order."""
    priced = [
        sorted(((opinions.sum_costs(each), each) for each in issue_choices), key=lambda row: row[0])
        for issue_choices in choices
    ]
    return CostTable(
        choices=tuple(tuple(choice for _, choice in rows) for rows in priced),
        costs=tuple(tuple(cost for cost, _ in rows) for rows in priced),
        issues=opinions.proposal.issues,
        people=opinions.proposal.participants,
    )


def solve_schedule(table: CostTable, keep: int = MAX_SCHEDULES, max_nodes: int = MAX_NODES) -> Schedules:
    """Find the `keep` cheapest conflict-free schedules. Beyond `max_nodes` nodes, return the greedy one."""
    search = _Search(table, keep, max_nodes)
    search.descend(0, 0.0, [(1 << len(issue_choices)) - 1 for issue_choices in table.choices])
    if search.exhausted:
        greedy = schedule_greedily(table)
        return Schedules((greedy,) if greedy is not None else (), exact=False)
    ranked = sorted((-negative, picks) for negative, picks in search.best)
    return Schedules(tuple(_resolve_picks(table, picks) for _, picks in ranked), exact=True)


def schedule_greedily(table: CostTable) -> tuple[Choice, ...] | None:
    """Give each issue in turn its cheapest conflict-free choice. Return None if an issue has none left."""
    picks: list[int] = []
    for j, issue_choices in enumerate(table.choices):
        taken = 0
        for i, pick in enumerate(picks):
            taken |= table.excluded[i][pick][j]
        free = [at for at in range(len(issue_choices)) if not taken >> at & 1]
        if not free:
            return None
        picks.append(min(free, key=lambda at: table.costs[j][at]))
    return _resolve_picks(table, picks)


def _resolve_picks(table: CostTable, picks: Sequence[int]) -> tuple[Choice, ...]:
    return tuple(table.choices[i][pick] for i, pick in enumerate(picks))


@dataclass
class _Search:
    """Depth-first search, bounded by the cost so far plus each remaining issue's cheapest free choice."""

    table: CostTable
    keep: int
    nodes_left: int
    best: list[tuple[float, tuple[int, ...]]] = field(default_factory=list[tuple[float, tuple[int, ...]]])
    picks: list[int] = field(default_factory=list[int])

    @property
    def exhausted(self) -> bool:
        return self.nodes_left <= 0

    def descend(self, at: int, paid: float, possible: list[int]) -> None:
        if at == len(possible):
            self._keep(paid)
            return
        left = possible[at]
        while left and not self.exhausted:
            pick = (left & -left).bit_length() - 1
            left &= left - 1
            self.nodes_left -= 1
            cost = paid + self.table.costs[at][pick]
            excluded = self.table.excluded[at][pick]
            after = [bits & ~excluded[j] if j > at else bits for j, bits in enumerate(possible)]
            bound = self._bound(at + 1, cost, after)
            if bound is None or self._can_prune(bound):
                continue
            self.picks.append(pick)
            self.descend(at + 1, cost, after)
            self.picks.pop()

    def _bound(self, at: int, paid: float, possible: list[int]) -> float | None:
        """Return a lower bound on the total cost, or None if an issue has no choice left."""
        for j in range(at, len(possible)):
            if not possible[j]:
                return None
            paid += self.table.costs[j][(possible[j] & -possible[j]).bit_length() - 1]
        return paid

    def _can_prune(self, bound: float) -> bool:
        return len(self.best) == self.keep and bound >= -self.best[0][0] - 1e-9

    def _keep(self, paid: float) -> None:
        entry = (-round(paid, 9), tuple(self.picks))
        if len(self.best) < self.keep:
            heappush(self.best, entry)
        else:
            heapreplace(self.best, entry)
