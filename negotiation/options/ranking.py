"""Order the items of a ranking by the Schulze method."""

from collections.abc import Sequence
from math import nan
from typing import override

import numpy as np

from negotiation.options.solver import Solver
from negotiation.voting.rules import rank_schulze
from parley.ballots import SealedStance
from parley.options import NO_OPINION, Candidate, Choice
from parley.outcomes import Outcome
from parley.questions.ranking import RankingIssue


class RankingSolver(Solver[RankingIssue]):
    """Leaves out what is vetoed or over budget. An item on which nobody has an opinion is listed without a place."""

    is_decisive = True

    @override
    def solve(self) -> list[Choice]:
        items = [each for each in self.issue.candidates if each.is_choice and self.issue.is_affordable(each)]
        allowed = [each for each in items if not self.opinions.list_vetoers(self.issue, each.id)]
        rated = list(filter(self._is_rated, allowed))
        if not rated:
            return [self.issue.choose(*(allowed or items))] if items else []
        scores = [self._read_ballot(person, rated) for person in self.opinions.list_attendees(self.issue)]
        places = dict(zip((each.id for each in rated), rank_schulze(np.array(scores)), strict=True))
        ordered = sorted(allowed, key=lambda each: places.get(each.id, len(allowed)))
        return [Choice(issue=self.issue.name, candidates=tuple(ordered), places=tuple(sorted(places.values())))]

    @override
    def judge_outcome(self) -> Outcome | None:
        return None if any(choice.places for choice in self.solve()) else "no_opinion"

    def _is_rated(self, item: Candidate) -> bool:
        return any(self._find_opinion(person, item) for person in self.opinions.list_attendees(self.issue))

    def _read_ballot(self, person: str, items: Sequence[Candidate]) -> list[float]:
        """An own order says nothing about what it leaves out. Among scores, no opinion is the middle of the scale."""
        stances = [self._find_opinion(person, each) for each in items]
        has_order = any(each and each.is_ranked for each in stances)
        missing = nan if has_order else NO_OPINION
        return [each.score if each else missing for each in stances]

    def _find_opinion(self, person: str, item: Candidate) -> SealedStance | None:
        """A twin's faint guess would weigh as much as a person's own order, so it is left out."""
        stance = self.opinions.find_stance(person, self.issue.name, item.id)
        return stance if stance and (stance.is_ranked or stance.is_clear) else None
