"""The input of a tally: everything a verdict and its certificate are computed from."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property

from negotiation.options.eligibility import Eligibility, has_passed
from negotiation.options.opinions import Opinions
from parley.ballots import Absence, Ballot, CountedBallot, Move
from parley.context import ContextCheck
from parley.options import Option
from parley.proposals import Proposal, format_option
from parley.questions import Issue
from parley.rooms.config import RoomConfig
from parley.rooms.pool import TaskReport


@dataclass(frozen=True)
class TallyInput:
    """Everything that a round has collected.

    Attributes:
        proposal: The proposal with its open issues filled or dropped.
        ballots: Each voter's final ballot.
        exact: The search for options finished within its limit.
        excluded: Why the project's context removed candidates before the vote.
        now: The moment of the count. By default, when the question was asked.
        tasks: What the search for a task plan assumed, or why there is none.
    """

    config: RoomConfig
    proposal: Proposal
    positions: Mapping[str, Ballot]
    options: Sequence[Option]
    ballots: Sequence[CountedBallot]
    absences: Sequence[Absence] = ()
    exact: bool = True
    moves: Sequence[Move] = ()
    excluded: Sequence[ContextCheck] = ()
    now: datetime | None = None
    tasks: TaskReport = field(default_factory=TaskReport)

    @cached_property
    def opinions(self) -> Opinions:
        """An index of the positions."""
        return Opinions(self.proposal, self.positions, self.now)

    @cached_property
    def eligibility(self) -> Eligibility:
        """Which of the options may win."""
        return Eligibility(self.opinions, self.options, self.ballots)

    @cached_property
    def viable(self) -> set[str]:
        """The IDs of the options that other scores could make win: not past and not vetoed."""
        vetoed = {rating.option for ballot in self.ballots for rating in ballot.ratings if rating.veto}
        return {option.id for option in self.options if not has_passed(option, self.opinions)} - vetoed

    @cached_property
    def labels(self) -> dict[str, str]:
        """Display labels by option ID."""
        return {option.id: format_option(option, self.proposal.issues) for option in self.options}

    @property
    def present(self) -> int:
        """The number of ballots, without those that only keep a removed person's vetoes."""
        return sum(ballot.person not in self.config.removed for ballot in self.ballots)

    @property
    def unfilled_issues(self) -> list[Issue]:
        """The issues that were dropped because nobody proposed a candidate."""
        filled = {issue.name for issue in self.proposal.issues}
        filled.update(choice.issue for option in self.options for choice in option.choices)  # by an erased shortlist
        return [issue for issue in self.config.proposal.issues if issue.name not in filled and not issue.candidates]

    def get_name(self, person: str) -> str:
        """Return the display name for a person ID, or the ID if there is none."""
        return self.config.names.get(person, person)
