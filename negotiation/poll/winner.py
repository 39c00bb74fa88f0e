"""Find the winner among the listed options: eligibility and vetoes, the voting rule, then the quorum and ties."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from math import ceil

from negotiation.poll.rules.methods import BallotMatrix, RuleResult, TieBreaker, build_matrix
from negotiation.poll.rules.registry import select_winner
from negotiation.shared.opinions import Eligibility, Opinions, has_passed
from parley.context import ContextCheck
from parley.issues import Issue
from parley.options import NO_OPINION, Candidate, Option
from parley.rooms.ballots import Absence, Ballot, CountedBallot, Rating
from parley.rooms.config import RoomConfig
from parley.rooms.context_checks import list_joint_violations
from parley.rooms.outcomes import Outcome
from parley.rooms.question import RoomQuestion, format_option
from parley.rooms.results import Pool


@dataclass(frozen=True)
class TallyInput:
    """Everything that is counted.

    Attributes:
        opinions: The question with its open issues filled or dropped, and the ballots with people's own votes applied.
        counted: Each person's ratings on the options of the `pool`.
        excluded: Why the project's context removed candidates before the vote.
    """

    config: RoomConfig
    opinions: Opinions
    pool: Pool
    counted: Sequence[CountedBallot]
    absences: Sequence[Absence] = ()
    excluded: Sequence[ContextCheck] = ()

    @property
    def proposal(self) -> RoomQuestion:
        """The question with its candidates."""
        return self.opinions.proposal

    @property
    def ballots(self) -> Mapping[str, Ballot]:
        """The ratings on candidates, by person."""
        return self.opinions.ballots

    @property
    def options(self) -> Sequence[Option]:
        """What may be chosen."""
        return self.pool.options

    def collect_ratings(self, option: Option) -> dict[str, Rating]:
        """Return the ratings on a whole option, by person."""
        ratings = {ballot.person: ballot.find_rating(option.id) for ballot in self.counted}
        return {person: rating for person, rating in ratings.items() if rating}

    @cached_property
    def eligibility(self) -> Eligibility:
        """Which of the options may win."""
        return Eligibility(self.opinions, self.options)

    @cached_property
    def viable(self) -> set[str]:
        """The IDs of the options that other scores could make win: not past and not vetoed."""
        vetoed = {rating.option for ballot in self.counted for rating in ballot.ratings if rating.veto}
        return {option.id for option in self.options if not has_passed(option, self.opinions)} - vetoed

    @cached_property
    def labels(self) -> dict[str, str]:
        """Display labels by option ID."""
        return {option.id: format_option(option, self.proposal.issues) for option in self.options}

    @property
    def present(self) -> int:
        """The number of ballots, without those that only keep a removed person's vetoes."""
        return sum(ballot.person not in self.config.removed for ballot in self.counted)

    @property
    def unfilled_issues(self) -> list[Issue]:
        """The issues for which nobody has proposed a candidate."""
        filled = {issue.name for issue in self.proposal.issues if issue.candidates}
        return [issue for issue in self.config.question.issues if issue.name not in filled and not issue.candidates]


@dataclass(frozen=True)
class Ending:
    """How a count ends. `drawn` has the IDs of the options in a random tie-break, if there was one."""

    outcome: Outcome
    winner: Option | None = None
    drawn: tuple[str, ...] = ()


def find_winner(inputs: TallyInput) -> Ending:
    """Apply the room's voting rule to the eligible options. The order of the ballots does not matter."""
    matrix = build_matrix(inputs.eligibility.ids, inputs.counted)
    if obstacle := _find_obstacle(inputs, matrix):
        return Ending(obstacle)

    options = {option.id: option for option in inputs.options}
    tie_breaker = TieBreaker(list(options), inputs.config.make_rng("lot"))
    result = select_winner(matrix, inputs.config.rule, tie_breaker)
    assert result is not None
    result = _fail_tied_motions(inputs, result, tie_breaker)

    if inputs.excluded and len(options) == 1:  # the project's context has left no choice
        return Ending("decided", options[result.winner])
    return _check_quorum(inputs, options[result.winner], result.drawn)


def _check_quorum(inputs: TallyInput, winner: Option, drawn: tuple[str, ...] = ()) -> Ending:
    """Return how a count with this winner ends: decided, decided by few, tied, or without a quorum or an opinion.

    `drawn` has the IDs of the options in a random tie-break. Voters without an opinion lower the quorum; absent ones do
    not.
    """
    config = inputs.config
    proposal = inputs.proposal
    silent = len(list_silent(inputs))
    answered = inputs.present - silent

    if not answered and silent >= config.quorum:
        is_timeline = proposal.period and not proposal.shared_issues  # which is of use even as a guess
        return Ending("decided_by_few", winner, drawn) if is_timeline else Ending("no_opinion")
    if any(_do_all_abstain(issue, inputs.opinions) for issue in proposal.issues):
        return Ending("no_opinion")
    if inputs.present < config.quorum or answered < _count_needed_opinions(config, silent):
        return Ending("no_quorum")
    if _is_unrated_set(inputs, winner.id):
        return Ending("no_opinion")

    if _is_tied(inputs, drawn):
        return Ending("tied", winner, drawn)
    return Ending("decided_by_few" if 2 * answered < _count_required(config) else "decided", winner, drawn)


def list_silent(inputs: TallyInput) -> list[str]:
    """Return the participants who have a ballot, but no opinion."""
    ballots = (ballot for ballot in inputs.counted if ballot.person not in inputs.config.removed)
    return sorted(ballot.person for ballot in ballots if not _has_opinion(ballot, inputs))


def _fail_tied_motions(inputs: TallyInput, result: RuleResult, tie_breaker: TieBreaker) -> RuleResult:
    """Resolve a drawn result in favour of "no".

    A motion needs a majority, so only the tied options that say "no" most often stay in the draw.
    """
    if not result.drawn:
        return result

    noes = {}
    for option in inputs.options:
        noes[option.id] = sum(issue.declines(candidate) for issue, candidate in inputs.proposal.list_parts(option))

    most = max(noes[id] for id in result.drawn)
    left = tuple(id for id in result.drawn if noes[id] == most)
    if left == result.drawn:
        return result
    return replace(result, winner=tie_breaker.choose(left), drawn=left if len(left) > 1 else ())


def _find_obstacle(inputs: TallyInput, matrix: BallotMatrix) -> Outcome | None:
    """Return the outcome that pre-empts the voting rule, such as "no_quorum" or "all_vetoed", or None."""
    if inputs.pool.tasks.shortfall:
        return "all_vetoed"
    if not inputs.options:
        if inputs.absences and len(inputs.ballots) < inputs.config.quorum:
            return "no_quorum"
        is_excluded = inputs.pool.exact and (inputs.excluded or list_joint_violations(inputs.proposal))
        return "all_vetoed" if is_excluded and not inputs.unfilled_issues else "no_candidates"

    if inputs.present < inputs.config.quorum:
        return "no_quorum"
    if not inputs.eligibility.options:
        return "none_acceptable"
    return None if matrix.options else "all_vetoed"


def _has_opinion(ballot: CountedBallot, inputs: TallyInput) -> bool:
    """Return whether a person has an opinion on any option, or on any item of a set.

    A limit on work counts as an opinion on a split.
    """
    cast = inputs.ballots.get(ballot.person)
    if cast is not None and (cast.hours is not None or cast.max_tasks is not None):
        return True

    ratings = list(ballot.ratings)
    for issue in inputs.proposal.issues:
        if issue.picks_several:
            ratings += (inputs.opinions.get_rating(ballot.person, issue.name, item.id) for item in issue.candidates)
    return any(rating.is_opinion for rating in ratings)


def _count_needed_opinions(config: RoomConfig, silent: int) -> int:
    """Scale the quorum to the participants who remain without the `silent` ones, who voted but have no opinion."""
    people = len(config.question.participants)
    others = people - silent
    return others // 2 + 1 if config.quorum == people // 2 + 1 else ceil(config.quorum * others / people)


def _is_unrated_set(inputs: TallyInput, winner: str) -> bool:
    """Return whether the option with this ID is an arbitrary pick from a set's items that nobody has rated."""
    unrated: set[tuple[str, str]] = set()
    for issue in inputs.proposal.issues:
        if issue.picks_several:
            items = [item for item in issue.candidates if not _is_rated(issue, item, inputs.opinions)]
            unrated.update((issue.name, item.id) for item in items)

    option = next(option for option in inputs.options if option.id == winner)
    ratings = filter(None, (ballot.find_rating(winner) for ballot in inputs.counted))
    return option.parts < unrated and all(rating.score == NO_OPINION for rating in ratings)


def _is_rated(issue: Issue, candidate: Candidate, opinions: Opinions) -> bool:
    """Return whether any voter has an opinion on a candidate."""
    ratings = (opinions.find_rating(person, issue.name, candidate.id) for person in opinions.voters)
    return any(rating and rating.is_opinion for rating in ratings)


def _count_required(config: RoomConfig) -> int:
    """Count the participants who are not optional."""
    return len({*config.question.participants} - {*config.optional})


def _do_all_abstain(issue: Issue, opinions: Opinions) -> bool:
    """Return whether the only candidates that anybody has rated are abstentions or "none of these"."""
    if all(candidate.is_choice for candidate in issue.candidates):
        return False
    rated = [candidate for candidate in issue.candidates if _is_rated(issue, candidate, opinions)]
    return bool(rated) and not any(candidate.is_choice for candidate in rated)


def _is_tied(inputs: TallyInput, drawn: Collection[str]) -> bool:
    """Return whether a draw among these option IDs has to be reported as a tie.

    It has, unless they differ only in times, sets or assignments, and each person scores them alike.
    """
    for ballot in inputs.counted:
        scores = {rating.score for rating in ballot.ratings if rating.option in drawn}
        if len(scores) > 1:
            return True

    choice_issues = {issue.name for issue in inputs.proposal.issues if issue.reports_ties}
    tied: set[tuple[str, str]] = set()
    for option in inputs.options:
        if option.id in drawn:
            tied.update((choice.issue, choice.label) for choice in option.choices if choice.issue in choice_issues)
    return len(tied) > len(choice_issues)
