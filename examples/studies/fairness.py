"""A twin policy, a mediator and a metric for plugins.yaml."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import product
from statistics import fmean
from typing import override

from negotiation.mediation.interface import MediationRequest
from parley.debate import MEDIATOR, Speech

from negotiation.options.opinions import Opinions
from parley.ballots import Move, Rating
from parley.options import Choice
from parley.questions import Issue
from scenarios.studies import Trial, TwinPolicy


@dataclass
class Demanding(TwinPolicy):
    """Overstates by a `factor` how much worse than its favourite everything else is."""

    factor: float

    @override
    def report(self, ratings: Sequence[Rating]) -> list[Rating]:
        """Stretch the scores away from the best one."""
        best = max(each.score for each in ratings)
        return [each.replace(score=max(0, best - self.factor * (best - each.score))) for each in ratings]


class MaximinMediator:
    """Proposes, issue by issue, the candidate whose lowest score is highest."""

    async def draft(self, request: MediationRequest) -> Speech:
        """Make one proposal, then stay silent."""
        if any(move.speaker == MEDIATOR for move in request.moves):
            return Speech()
        opinions = Opinions(request.proposal, request.positions)

        def choose(issue: Issue) -> Choice:
            choices = (Choice(issue=issue.name, candidates=(each,)) for each in issue.candidates)
            return max(choices, key=lambda each: min(opinions.score_choice(who, each) for who in opinions.people))

        choices = tuple(map(choose, request.proposal.issues))
        return Speech(moves=(Move(speaker=MEDIATOR, kind="propose", choices=choices),))


def gini(trial: Trial) -> float | None:
    """Return the inequality of the utilities, from 0 (all equal) towards 1, or None if nobody gained."""
    mean = fmean(trial.utilities)
    return fmean(abs(a - b) for a, b in product(trial.utilities, repeat=2)) / (2 * mean) if mean else None
