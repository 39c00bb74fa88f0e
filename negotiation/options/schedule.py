"""Schedule several meetings at the lowest total cost, as a set packing problem.

All issues are solved together, because a greedy choice can take a slot that a later meeting needs more.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from math import inf

from negotiation.options.milp import Program
from negotiation.options.opinions import Opinions
from parley.options import Choice

_COST_WEIGHT = 1e6
"""What a unit of cost weighs against one place in a list of choices, which only breaks ties."""


@dataclass(frozen=True)
class Schedules:
    """Schedules of one choice per issue, cheapest first. `exact` means that no better one was missed."""

    found: tuple[tuple[Choice, ...], ...]
    exact: bool


def solve_schedule(opinions: Opinions, choices: Sequence[Sequence[Choice]], keep: int) -> Schedules:
    """Find the `keep` cheapest schedules in which nobody has two meetings at once.

    Args:
        choices: One sequence per issue of the proposal. Among equal costs, earlier ones are preferred.
    """
    if not all(choices):
        return Schedules((), exact=True)
    program, variables, costs = Program(), dict[Choice, int](), dict[Choice, int]()
    for alternatives in choices:
        for place, choice in enumerate(alternatives):
            costs[choice] = round(_COST_WEIGHT * opinions.sum_costs(choice)) + place
            variables[choice] = program.add_binary(costs[choice])
        program.require({variables[each]: 1 for each in alternatives}, least=1, most=1)
    for clash in _list_clashes(opinions, variables):
        program.require(dict.fromkeys(clash, 1), most=1)

    found, exact = list[tuple[Choice, ...]](), True
    while exact and len(found) < keep:
        solution = program.solve()
        if not solution.values:
            return Schedules(tuple(found), exact=solution.bound == inf)
        chosen = solution.select(variables)
        found.append(tuple(chosen))
        exact = sum(costs[each] for each in chosen) < solution.bound + _COST_WEIGHT / 1000
        program.forbid([variables[each] for each in chosen])
    return Schedules(tuple(found), exact)


def _list_clashes(opinions: Opinions, variables: Mapping[Choice, int]) -> list[tuple[int, ...]]:
    """Group the choices that need one person at one moment. If two times overlap, one starts within the other."""
    proposal, agendas = opinions.proposal, set[frozenset[str]]()
    for person in proposal.participants:
        agendas.add(frozenset(issue.name for issue in proposal.issues if issue.concerns(person)))
    clashes = set[tuple[int, ...]]()
    for agenda in agendas:
        times = []
        for choice, variable in variables.items():
            if choice.issue in agenda:
                times += [(each.start, each.end, variable) for each in choice.candidates if each.start and each.end]
        for moment in {start for start, _, _ in times}:
            clashes.add(tuple(variable for start, end, variable in times if start <= moment < end))
    return sorted(clashes)
