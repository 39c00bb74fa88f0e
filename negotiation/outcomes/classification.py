"""Decide how a round ends: whether the winner of the tally stands, and how firmly."""

from collections.abc import Collection
from dataclasses import dataclass
from math import ceil

from negotiation.options.opinions import Opinions
from negotiation.tally.certificate import RuleOutcome
from negotiation.tally.explanation import HEADLINES
from negotiation.tally.inputs import TallyInput
from parley.ballots import CountedBallot
from parley.context_checks import list_joint_violations
from parley.options import NO_OPINION, Candidate, Option
from parley.outcomes import Outcome
from parley.questions import Issue
from parley.rooms.config import RoomConfig

_WITH_WINNER = ("decided", "decided_by_few", "tied")


@dataclass(frozen=True)
class Ending:
    """How a round ends.

    Attributes:
        without_opinion: The participants who voted, but have no opinion.
        reason: One sentence on why the outcome of the tally does not stand. Empty if it does.
    """

    outcome: Outcome
    winner: Option | None
    without_opinion: tuple[str, ...]
    reason: str


def classify_tally(inputs: TallyInput, tally: RuleOutcome) -> Ending:
    """Apply the quorum and the project's context to a tally. Each step overrides those before."""
    config = inputs.config
    ballots = [ballot for ballot in inputs.ballots if ballot.person not in config.removed]
    silent = tuple(sorted(ballot.person for ballot in ballots if not _has_opinion(ballot, inputs)))
    answered = len(ballots) - len(silent)
    outcome, reason = _check_opinions(inputs, tally, answered, len(silent))

    if outcome == "no_candidates" and inputs.exact and (inputs.excluded or any(list_joint_violations(inputs.proposal))):
        outcome = "no_candidates" if inputs.unfilled_issues else "all_vetoed"  # people can still propose something
        reason = "Nothing was decided: no option is possible."

    winner = None
    if tally.result and outcome in _WITH_WINNER:
        winner = next(option for option in inputs.options if option.id == tally.result.winner)
    return Ending(outcome, winner, silent, reason)


def _has_opinion(ballot: CountedBallot, inputs: TallyInput) -> bool:
    """A limit on work counts as an opinion on a split."""
    position = inputs.positions.get(ballot.person)
    if position is not None and (position.hours is not None or position.max_tasks is not None):
        return True
    ratings = [*ballot.ratings, *(rating for each in ballot.members for rating in each.ratings)]
    return any(each.is_opinion for each in ratings)


def _count_needed_opinions(config: RoomConfig, silent: int) -> int:
    """Scale the quorum to the participants who remain without the `silent` ones, who voted but have no opinion."""
    people = len(config.proposal.participants)
    others = people - silent
    return others // 2 + 1 if config.quorum == people // 2 + 1 else ceil(config.quorum * others / people)


def _check_opinions(inputs: TallyInput, tally: RuleOutcome, answered: int, silent: int) -> tuple[Outcome, str]:
    """Check the quorum and ties. Voters without an opinion lower the quorum; absent ones do not."""
    config = inputs.config
    context_left_no_choice = inputs.excluded and len(inputs.options) == 1
    if tally.result is None or context_left_no_choice:
        return tally.outcome, ""
    if not answered and silent >= config.quorum:
        if inputs.proposal.period and not inputs.proposal.shared_issues:  # A timeline is of use even as a guess.
            return "decided_by_few", ""
        return "no_opinion", f"{HEADLINES['no_opinion']}."
    if any(_do_all_abstain(issue, inputs.opinions) for issue in inputs.proposal.issues):
        return "no_opinion", "Nothing was decided: everybody who answered has abstained."
    needed = _count_needed_opinions(config, silent)
    if answered < needed:
        voters = f"{answered} of the {len(config.proposal.participants) - silent} who may have an opinion"
        return "no_quorum", f"Nothing was decided: {voters} voted, {needed} are needed."
    if _is_unrated_set(inputs, tally.result.winner):
        return "no_opinion", f"{HEADLINES['no_opinion']}."
    if _is_tied(inputs, tally.result.drawn):
        return "tied", ""
    if 2 * answered < _count_required(config):
        return "decided_by_few", ""
    return "decided", ""


def _is_unrated_set(inputs: TallyInput, winner: str) -> bool:
    """Whether the option with this ID is an arbitrary pick from a set's items on which nobody has an opinion."""
    unrated = set[tuple[str, str]]()
    for issue in inputs.proposal.issues:
        if issue.picks_several:
            unrated.update((issue.name, x.id) for x in issue.candidates if not _is_rated(issue, x, inputs.opinions))
    option = next(each for each in inputs.options if each.id == winner)
    ratings = filter(None, (ballot.find_rating(winner) for ballot in inputs.ballots))
    return option.parts < unrated and all(rating.score == NO_OPINION for rating in ratings)


def _is_rated(issue: Issue, candidate: Candidate, opinions: Opinions) -> bool:
    ratings = (opinions.find_rating(person, issue.name, candidate.id) for person in opinions.voters)
    return any(rating and rating.is_opinion for rating in ratings)


def _count_required(config: RoomConfig) -> int:
    return len({*config.proposal.participants} - {*config.optional})


def _do_all_abstain(issue: Issue, opinions: Opinions) -> bool:
    if all(candidate.is_choice for candidate in issue.candidates):
        return False
    rated = [candidate for candidate in issue.candidates if _is_rated(issue, candidate, opinions)]
    return bool(rated) and not any(candidate.is_choice for candidate in rated)


def _is_tied(inputs: TallyInput, drawn: Collection[str]) -> bool:
    """A tie-break among times or assignments that everybody scores equally is not reported as a tie."""
    disputed = any(len({each.score for each in one.ratings if each.option in drawn}) > 1 for one in inputs.ballots)
    choice_issues = {issue.name for issue in inputs.proposal.issues if issue.reports_ties}
    tied = {
        (each.issue, each.label)
        for option in inputs.options
        if option.id in drawn
        for each in option.choices
        if each.issue in choice_issues
    }
    return disputed or len(tied) > len(choice_issues)
