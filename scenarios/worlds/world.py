"""The truth about one generated decision. It depends on nothing that rooms or twins compute."""

from dataclasses import dataclass, field
from itertools import product
from math import prod
from statistics import fmean
from typing import NamedTuple

NEUTRAL = 0.5

type Labels = tuple[str, ...]
"""What a group chooses: a label for each issue."""


class HiddenFact(NamedTuple):
    """What only `knower` knows about a venue: that it is closed, has a feature, or costs `price` euros."""

    knower: str
    venue: str
    closed: bool = False
    feature: str = ""
    price: int | None = None


@dataclass
class World:
    """People, what they could choose, and what is true of it.

    Attributes:
        listed: By issue, the options that the question names.
        tastes: By person and option or feature, from -1 to 1.
        unlisted: Further options for the first issue, which only people's profiles name.
        refusals: Pairs of a person and an option that is impossible for them.
        price_limits: In euros, by person.
    """

    listed: dict[str, list[str]]
    tastes: dict[str, dict[str, float]]
    unlisted: list[str] = field(default_factory=list)
    facts: list[HiddenFact] = field(default_factory=list)
    refusals: list[tuple[str, str]] = field(default_factory=list)
    price_limits: dict[str, int] = field(default_factory=dict)

    @property
    def people(self) -> list[str]:
        """The participants' IDs."""
        return list(self.tastes)

    def rate_option(self, person: str, label: str) -> float:
        """Return the person's taste for an option together with its features, scaled to 0.05-0.95."""
        parts = [label, *(each.feature for each in self.facts if each.venue == label and each.feature)]
        return NEUTRAL + 0.45 * max(-1.0, min(1.0, sum(self.tastes[person][each] for each in parts)))

    def compute_utility(self, person: str, result: Labels) -> float:
        """Return the mean rating over the issues; 0 for no decision or an impossible one."""
        if not result or any(x not in known for x, known in zip(result, self._options, strict=True)):
            return 0.0
        if not all(self._is_possible(person, each) for each in result):
            return 0.0
        return fmean(self.rate_option(person, each) for each in result)

    def compute_nash_welfare(self, result: Labels) -> float:
        """Return the geometric mean of everybody's utility."""
        return prod(self.compute_utility(person, result) for person in self.people) ** (1 / len(self.people))

    def is_agreeable(self, result: Labels) -> bool:
        """Return whether the result is possible for everybody and nobody dislikes it."""
        return all(self.compute_utility(person, result) >= NEUTRAL for person in self.people)

    def find_optimum(self) -> Labels:
        """Return the result with the highest Nash welfare."""
        return max(product(*self._options), key=self.compute_nash_welfare)

    @property
    def _options(self) -> list[list[str]]:
        first, *others = self.listed.values()
        return [[*first, *self.unlisted], *others]

    def _is_possible(self, person: str, label: str) -> bool:
        if (person, label) in self.refusals:
            return False
        limit = self.price_limits.get(person, float("inf"))
        return not any(each.closed or (each.price or 0) > limit for each in self.facts if each.venue == label)
