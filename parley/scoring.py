"""Combine one person's ratings on candidates into their rating on a whole option.

A twin does this for its ballot. A room does the same for a twin that misses a recount.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from math import ceil
from statistics import fmean
from typing import NamedTuple

from parley.ballots import BaseRating, Veto
from parley.options import EVEN_ODDS, NO_OPINION, Candidate, Choice, Option
from parley.proposals import Proposal
from parley.questions import Issue
from parley.questions.assignment import AssignmentIssue

EXTRA_TASK_COST = 0.6
"""Points that each task beyond an even share takes off an option."""


class JointCheck(NamedTuple):
    """What only the twin can tell about the parts of an option together.

    Attributes:
        constraints: The evidence IDs of the constraints that they may violate.
        has_clash: The person is not free at the chosen hour of the chosen day.
        veto: Set if that is certain, and they have to attend.
    """

    constraints: tuple[str, ...] = ()
    has_clash: bool = False
    veto: Veto | None = None


@dataclass(frozen=True)
class OptionScorer:
    """Scores the options of a proposal for one person.

    `weights` has the importance of each issue that concerns them, by name.
    """

    person: str
    proposal: Proposal
    weights: Mapping[str, float]

    def list_commitments(self, option: Option) -> Iterator[tuple[Issue, Candidate]]:
        """Yield the parts of an option that ask something of the person, all together."""
        for choice in self._list_choices(option):
            issue = self._issues[choice.issue]
            for candidate in choice.candidates:
                if issue.commits(self.person, candidate):
                    yield issue, candidate

    def average(self, option: Option, score_choice: Callable[[Choice], float]) -> float:
        """Return the mean of `score_choice` over an option's choices, weighted by the importance of their issues."""
        choices = self._list_choices(option)
        weights = [self.weights[choice.issue] for choice in choices]
        return fmean(list(map(score_choice, choices)), weights) if any(weights) else NO_OPINION

    def combine[S: BaseRating](
        self, kind: type[S], option: Option, list_members: Callable[[Choice], Sequence[S]], joint: JointCheck
    ) -> S:
        """Build the rating on an option.

        Args:
            kind: The type of the ratings.
            list_members: Returns the rating on each candidate of a choice, in its order.
            joint: A clash scores the option 0. The veto of a part comes before its veto.
        """
        parts = dict[str, S]()
        for choice in self._list_choices(option):
            members = list_members(choice)
            score = self._issues[choice.issue].combine_scores([each.score for each in members])
            parts[choice.issue] = kind.merge(choice.issue, members, score)
        if not parts:
            return kind(option=option.id, score=NO_OPINION, confidence=EVEN_ODDS, basis="unknown")

        score = self.average(option, lambda choice: parts[choice.issue].score)
        score -= EXTRA_TASK_COST * self._count_extra_tasks(option)
        whole = kind.merge(
            option.id,
            list(parts.values()),
            max(0.0, score),
            joint_constraints=joint.constraints,
            has_clash=joint.has_clash,
        )
        if self.proposal.tasks:  # the workload is no guess
            whole = whole.replace(has_stated_part=True)
        if whole.veto or not joint.veto:
            return whole
        unknown = [id for id in whole.unknown_constraints if id != joint.veto.evidence_id]
        return whole.replace(veto=joint.veto, unknown_constraints=unknown)

    @cached_property
    def _issues(self) -> dict[str, Issue]:
        return {issue.name: issue for issue in self.proposal.issues}

    def _list_choices(self, option: Option) -> list[Choice]:
        return [choice for choice in option.choices if choice.issue in self.weights]

    def _count_extra_tasks(self, option: Option) -> float:
        """Count the work beyond an even share, in average tasks."""
        own = [issue for issue, _ in self.list_commitments(option) if isinstance(issue, AssignmentIssue)]
        if len(own) < 2:
            return 0.0
        tasks = self.proposal.tasks
        average = fmean([task.hours for task in tasks if task.hours] or [1.0])
        even_share = ceil(len(tasks) / len(self.proposal.participants))
        return max(0.0, sum(task.hours or average for task in own) / average - even_share)
