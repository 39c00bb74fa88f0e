"""How one issue's candidates become the choices that options are made of."""

from dataclasses import dataclass
from typing import ClassVar

from negotiation.options.opinions import Opinions, list_acceptable
from parley.options import Candidate, Choice
from parley.outcomes import Member
from parley.questions import Issue


@dataclass(frozen=True)
class Solver[Kind: Issue]:
    """Offers each candidate as a choice, and leaves the decision to the vote.

    A kind with its own method, such as equal shares, sets `is_decisive` and overrides `solve`.
    """

    is_decisive: ClassVar[bool] = False
    """`solve` gives the result, which no other choice may beat by a mere majority."""

    issue: Kind
    opinions: Opinions

    def solve(self) -> list[Choice]:
        """Return the choices that may win. If all are vetoed, return those with the fewest vetoes."""
        return [self.issue.choose(each) for each in list_acceptable(self.issue, self.opinions)]

    def list_votable(self) -> list[Choice]:
        """Return the choices for a short ballot, which includes vetoed ones so that the verdict can report them."""
        if self.is_decisive:
            return self.solve()
        return [self.issue.choose(each) for each in sorted(self.issue.candidates, key=lambda each: each.id)]

    def admit(self, drafted: Choice) -> Choice | None:
        """Return the room's own form of a choice from the debate, or None if it may not be voted on."""
        for choice in self.list_votable():
            if set(choice.candidates) == set(drafted.candidates):
                return choice
        return None

    def adapt(self, proposed: Choice) -> Choice:
        """Return the form in which a twin's own favourite goes on the ballot."""
        return proposed

    def list_vetoed(self, choice: Choice) -> list[Candidate]:
        """Return the candidates of a choice that somebody vetoes."""
        return [each for each in choice.candidates if self.opinions.list_vetoers(self.issue, each.id)]

    def list_members(self) -> tuple[Member, ...]:
        """Return the result for each candidate, if they are decided one by one."""
        return ()
