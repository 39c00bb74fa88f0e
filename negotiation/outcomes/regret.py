"""Value of information: what it may cost to decide an issue on guesses, and which ratings would settle it.

The expected regret of a choice is the expected value of perfect information about it (Howard, "Information value
theory", 1966). It is estimated by drawing plausible scores, and putting what was chosen against each rival.
"""

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from itertools import product, starmap
from typing import NamedTuple

import numpy as np

from negotiation.options.opinions import Target
from negotiation.outcomes.winner import TallyInput
from negotiation.rules.methods import APPROVAL_THRESHOLD, FloatArray, form_beliefs, measure_spread
from parley.issues import Issue
from parley.issues.choice import SubsetIssue
from parley.options import NO_OPINION, Candidate, Option
from parley.rooms.ballots import Rating
from parley.rooms.submissions import MAX_SCORE

_MAX_REGRET = 0.06
"""The expected regret, in points per person, up to which a result is firm."""

_MIN_RELATIVE_REGRET = 0.2  # of the closest rival's. A candidate below this is not worth a row on a card.
_MAX_DRAWS = 2_000
_MIN_DRAWS = 50
_MAX_DRAWN_SCORES = 1_000_000
_NOTHING = -1  # the column of doing without, which everybody scores 2.5


class UsefulRating(NamedTuple):
    """A rating that could change the result. Its `value` serves only to compare it with others."""

    person: str
    target: Target
    value: float = 0.0


def list_useful_ratings(inputs: TallyInput, winner: Option | None) -> list[UsefulRating]:
    """Return the ratings that could change a result, the most valuable first. Without any, it is firm.

    Args:
        inputs: What was counted. Equal inputs give equal results.
        winner: The result. If None, the best liked candidate of each issue stands in for it.
    """
    ratings: list[UsefulRating] = []
    for issue in inputs.proposal.issues:
        chosen: set[str] = set()
        if winner:
            chosen = {id for name, id in winner.parts if name == issue.name}
        ratings += _Contest(inputs, issue, chosen).list_useful_ratings()
    return sorted(ratings, key=lambda rating: -rating.value)


def rests_on_disputed_veto(inputs: TallyInput, winner: Option) -> bool:
    """Return whether most voters may prefer an option that is out only by vetoes of which their twins are unsure."""
    opponents: Counter[str] = Counter()
    disputed: set[str] = set()
    certain: set[str] = set()
    for ballot in inputs.counted:
        won = ballot.find_rating(winner.id)
        for rating in ballot.ratings:
            if rating.is_disputed and not rating.refuses:
                disputed.add(rating.option)
            elif rating.veto:
                certain.add(rating.option)
            elif won and rating.is_opinion and rating.score <= won.score:
                opponents[rating.option] += 1

    rivals = (disputed - certain - {winner.id}).intersection(inputs.eligibility.ids)
    return any(2 * opponents[id] < len(inputs.opinions.voters) for id in rivals)


@dataclass(frozen=True)
class _Contest:
    """One issue, with the IDs of its `chosen` candidates."""

    inputs: TallyInput
    issue: Issue
    chosen: Collection[str]

    def list_useful_ratings(self) -> Iterator[UsefulRating]:
        """Yield the guessed ratings on this issue that could change its result.

        Value each guess by the regret that its candidate is part of, times its own variance.
        """
        voters = [person for person, ballot in sorted(self.inputs.ballots.items()) if ballot.scored_by != "nobody"]
        ratings = starmap(self._get_rating, product(voters, self.issue.candidates))
        if self.issue.subject_kind != "task" and not any(map(measure_spread, ratings)):
            return

        candidates = [candidate for candidate in self.issue.candidates if self._could_win(candidate, voters)]
        if self.issue.subject_kind == "task":  # everybody rates only doing it themselves
            raters = [[candidate.id for candidate in candidates]]
        else:
            raters = [[person] * len(candidates) for person in voters]
        beliefs = form_beliefs([list(map(self._get_rating, row, candidates)) for row in raters], len(candidates))
        if not beliefs.spreads.any():
            return

        rng = np.random.default_rng(self.inputs.config.make_rng("regret").getrandbits(64))
        count = min(_MAX_DRAWS, max(_MIN_DRAWS, _MAX_DRAWN_SCORES // beliefs.scores.size))
        duels = self._list_duels(candidates, beliefs.scores.mean(axis=0))
        guessed = set(np.flatnonzero(beliefs.spreads.any(axis=0)).tolist())
        open_duels = [duel for duel in duels if guessed.intersection(duel)]
        regrets = self._measure_regrets(beliefs.draw_scores(count, rng), open_duels)

        values = regrets * beliefs.spreads**2
        for row, column in np.argwhere(values).tolist():
            target = (self.issue.name, candidates[column].id)
            yield UsefulRating(raters[row][column], target, float(values[row, column]))

    def _get_rating(self, person: str, candidate: Candidate) -> Rating:
        """Return a person's rating on a candidate, which is no guess if they have agreed to it."""
        if person in self.inputs.opinions.get_agreeing(self.issue.name, candidate.id):
            return Rating(option=candidate.id, score=MAX_SCORE, confidence=1)
        return self.inputs.opinions.get_rating(person, self.issue.name, candidate.id)

    def _could_win(self, candidate: Candidate, voters: Sequence[str]) -> bool:
        """Return whether more ratings could make a candidate win: it is a real option, and not vetoed or past.

        One that the first to answer refuse can still win, until those who refuse it are most of all voters.
        """
        issue = self.issue
        opinions = self.inputs.opinions
        part = (self.issue.name, candidate.id)
        if not candidate.is_choice or issue.declines(candidate) or opinions.list_vetoers(issue, candidate.id):
            return False
        ineligible = self.inputs.eligibility.ineligible
        if any((barred.issue, barred.id) == part and barred.reason == "past" for barred in ineligible):
            return False
        if 2 * sum(opinions.refuses(person, *part) for person in voters) > len(voters):
            return False

        if issue.picks_several:
            return True
        offered = {option.id for option in self.inputs.options if part in option.parts}
        if not offered:  # a solver weighed workloads, which no rating changes
            return issue.is_swappable
        return not offered.isdisjoint(self.inputs.viable)

    def _list_duels(self, candidates: Sequence[Candidate], means: FloatArray) -> list[tuple[int, int]]:
        """Return the head-to-head contests that decide the issue, as (winner, rival) indices into `candidates`.

        `means` has each candidate's mean score. `_NOTHING` stands for doing without.
        """
        issue = self.issue
        ranked: list[int] = np.argsort(-means, kind="stable").tolist()
        inside = [column for column in ranked if candidates[column].id in self.chosen]
        is_open_set = isinstance(issue, SubsetIssue) and not issue.is_limited
        if is_open_set or any(map(issue.declines, issue.candidates)) or (len(ranked) == 1 and not self.chosen):
            left_out = [(_NOTHING, column) for column in ranked if column not in inside]
            return [(column, _NOTHING) for column in inside] + left_out

        inside = inside or ranked[:1]
        outside = [column for column in ranked if column not in inside]
        if not outside:
            return []
        return [(inside[-1], rival) for rival in outside] + [(column, outside[0]) for column in inside[:-1]]

    def _measure_regrets(self, draws: FloatArray, duels: Sequence[tuple[int, int]]) -> FloatArray:
        """Return each candidate's highest expected regret in any of its duels, or 0 where that is negligible.

        Args:
            draws: Plausible scores, with shape (draws, people, candidates).
        """
        draws = np.pad(draws, ((0, 0), (0, 0), (0, 1)), constant_values=NO_OPINION)
        worst = np.zeros(len(draws))
        regrets = np.zeros(draws.shape[2])
        for chosen, other in duels:
            is_rival = _NOTHING not in (chosen, other)
            losses = self._measure_losses(draws[:, :, chosen], draws[:, :, other], is_rival=is_rival)
            worst = np.maximum(worst, losses)
            regrets[[chosen, other]] = np.maximum(regrets[[chosen, other]], losses.mean())

        matters = (worst.mean() > _MAX_REGRET) & (regrets >= _MIN_RELATIVE_REGRET * regrets.max())
        return (regrets * matters)[:_NOTHING]

    def _measure_losses(self, chosen: FloatArray, other: FloatArray, *, is_rival: bool) -> FloatArray:
        """Return the difference in mean score for each draw in which a duel ends in an upset, and otherwise 0.

        Args:
            chosen: The scores of what was chosen, with shape (draws, people).
            other: Those of its alternative.
            is_rival: Neither of them is doing without.
        """
        if is_rival and self.inputs.config.rule == "approval":
            votes = (chosen >= APPROVAL_THRESHOLD).sum(axis=1) - (other >= APPROVAL_THRESHOLD).sum(axis=1)
        else:
            votes = np.sign(chosen - other).sum(axis=1)

        leads = (chosen - other).mean(axis=1)
        wins = np.where(votes == 0, leads, votes) > 0
        if self._must_win_duels:
            return np.abs(leads) * ~wins
        return min(np.abs(leads) * wins, np.abs(leads) * ~wins, key=np.sum)

    @property
    def _must_win_duels(self) -> bool:
        """Whether what was chosen has to beat each rival, so that any lost duel is an upset.

        Workloads and shares can favour the less popular side. An upset is then the less likely outcome.
        """
        is_shared_out = self.issue.subject_kind == "task" or self.issue.picks_several
        return bool(self.chosen) and not is_shared_out
