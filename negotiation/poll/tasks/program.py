"""A mixed-integer linear program: the adapter of the HiGHS solver."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from math import inf

import numpy as np

MAX_NODES = 500
"""The limit on work. Unlike a limit on time, it gives the same result on a busy machine."""
MAX_SECONDS = 60.0
"""A last resort, for a program whose first node is already too hard."""


@dataclass(frozen=True)
class Solution:
    """The result of a search.

    Attributes:
        values: The value of each variable. Empty if no solution was found.
        is_impossible: It is proven that there is none. A search that was cut short proves nothing.
    """

    values: Sequence[float] = ()
    is_impossible: bool = False

    def select[Key](self, variables: Mapping[Key, int]) -> list[Key]:
        """Return the keys of the binary variables that are 1."""
        return [key for key, variable in variables.items() if self.values[variable] > 0.5]


class Program:
    """A cost to minimise under linear constraints, with HiGHS (Huangfu and Hall 2018).

    Variables are numbered from 0, and are never negative.
    """

    def __init__(self) -> None:
        import highspy  # Few rooms need it, so no process loads it at the start.

        self._highs = highspy.Highs()
        self._integer = highspy.HighsVarType.kInteger
        self._infeasible = highspy.HighsModelStatus.kInfeasible
        self._highs.setOptionValue("output_flag", False)
        self._highs.setOptionValue("threads", 1)
        self._highs.setOptionValue("mip_rel_gap", 0.0)
        # On our small programs, these two take longer than the search that they are meant to shorten.
        self._highs.setOptionValue("mip_heuristic_run_feasibility_jump", False)
        self._highs.setOptionValue("mip_allow_restart", False)

    def add_amount(self, most: float, cost: float = 0.0) -> int:
        """Add a variable from 0 to `most`, with a `cost` per unit, and return its number."""
        self._highs.addCol(cost, 0.0, most, 0, np.empty(0, np.int32), np.empty(0))
        return self._highs.getNumCol() - 1

    def add_binary(self, cost: float = 0.0) -> int:
        """Add a variable that is 0 or 1, and return its number."""
        variable = self.add_amount(1.0, cost)
        self._highs.changeColIntegrality(variable, self._integer)
        return variable

    def require(self, terms: Mapping[int, float], *, least: float = -inf, most: float = inf) -> None:
        """Bound a weighted sum. `terms` has the weight of each variable."""
        variables = np.fromiter(terms, np.int32)
        weights = np.fromiter(terms.values(), np.float64)
        self._highs.addRow(least, most, len(terms), variables, weights)

    def solve(self, gap: float) -> Solution:
        """Search until a solution costs at most `gap` more than the best, or a limit is reached. This blocks."""
        self._highs.setOptionValue("mip_abs_gap", gap)
        self._highs.setOptionValue("mip_max_nodes", MAX_NODES)
        self._highs.setOptionValue("time_limit", MAX_SECONDS)
        self._highs.run()

        found = self._highs.getSolution()
        is_impossible = self._highs.getModelStatus() == self._infeasible
        return Solution(list(found.col_value) if found.value_valid and not is_impossible else (), is_impossible)
