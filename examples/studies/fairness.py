"""A twin policy, a mediator and a metric for plugins.yaml."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import product
from statistics import fmean
from typing import override

from negotiation.mediator import Briefing
from parley.options import make_option
from parley.rooms.ballots import Rating
from parley.rooms.debate import DraftRecord, Line
from scenarios.studies import Trial, TwinPolicy


@dataclass
class Demanding(TwinPolicy):
    """Overstates by a `factor` how much worse than its favourite everything else is."""

    factor: float

    @override
    def report(self, ratings: Sequence[Rating]) -> list[Rating]:
        """Stretch the scores away from the best one."""
        best = max(rating.score for rating in ratings)
        return [rating.replace(score=max(0, best - self.factor * (best - rating.score))) for rating in ratings]


async def grant_wishes(briefing: Briefing) -> DraftRecord:
    """Give everybody their first wish, then their second. A random person's position has one wish on each line."""
    leader = briefing.leader
    if briefing.review or not (leader and briefing.may_propose):
        return DraftRecord(option=leader, lines=(Line(section="reasons", text="The count decides."),))

    positions = [message.text.splitlines() for message in briefing.proposal.messages]
    wishes = [label for turn in zip(*positions, strict=True) for label in turn]
    choices = []
    for issue in briefing.proposal.issues:
        possible = {option.label: option for option in issue.candidates if option.label not in briefing.ruled_out}
        granted = next(label for label in (*wishes, *possible) if label in possible)
        choices.append(issue.choose(possible[granted]))

    line = Line(section="decision", text="We take turns to choose.")
    return DraftRecord(option=make_option(choices, line.text), is_proposal=True, lines=(line,))


def gini(trial: Trial) -> float | None:
    """Return the inequality of the utilities, from 0 (all equal) towards 1, or None if nobody gained."""
    mean = fmean(trial.utilities)
    return fmean(abs(a - b) for a, b in product(trial.utilities, repeat=2)) / (2 * mean) if mean else None
