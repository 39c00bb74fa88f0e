"""The input of a tally: everything a verdict and its certificate are computed from."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import cached_property
from math import ceil

from negotiation.options.compromises import keeps_supporters
from negotiation.options.opinions import Eligibility, Opinions, has_passed
from negotiation.rules.methods import BallotMatrix, RuleResult, TieBreaker, build_matrix
from negotiation.rules.registry import select_winner
from negotiation.tally.explanation import HEADLINES
from parley.ballots import Absence, Ballot, CountedBallot, Move, Objection, Rating
from parley.context import ContextCheck
from parley.context_checks import list_joint_violations
from parley.options import NO_OPINION, Candidate, Option
from parley.outcomes import Outcome
from parley.plan_findings import Blocker
from parley.proposals import Proposal, format_option
from parley.questions import Issue
from parley.results import Tally, VetoedPart, VetoRecord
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


@dataclass(frozen=True)
class RuleOutcome:
    """What the voting rule says, before turnout and ties are considered. `result` is None unless it is `decided`."""

    outcome: Outcome
    result: RuleResult | None


def tally_ballots(inputs: TallyInput) -> RuleOutcome:
    """Apply the room's voting rule to the eligible options. The order of the ballots does not matter."""
    ids = [option.id for option in inputs.options]
    matrix = build_matrix(list_contenders(inputs), inputs.ballots)
    tie_breaker = TieBreaker(ids, inputs.config.make_rng("lot"))
    outcome = _determine_outcome(inputs, matrix)
    result = _apply_rule(inputs, matrix, tie_breaker) if outcome == "decided" else None
    return RuleOutcome(outcome, result)


def _apply_rule(inputs: TallyInput, matrix: BallotMatrix, tie_breaker: TieBreaker) -> RuleResult:
    """Requires a ballot and an option without a veto."""
    result = select_winner(matrix, inputs.config.rule, tie_breaker)
    assert result is not None
    return _prefer_revision(inputs, _fail_tied_motions(inputs, result, tie_breaker))


def _prefer_revision(inputs: TallyInput, result: RuleResult) -> RuleResult:
    """A draw among written proposals is no dispute if the latest keeps the others' supporters: then it wins."""
    drawn = [option for option in inputs.options if option.id in result.drawn]
    if not drawn or not all(option.text for option in drawn):
        return result
    ballots = [ballot for ballot in inputs.ballots if any(each.is_opinion for each in ballot.ratings)]
    ratings = {x.id: list(filter(None, (ballot.find_rating(x.id) for ballot in ballots))) for x in drawn}
    latest = max(drawn, key=lambda option: [x.candidates.index(each) for x, each in inputs.proposal.list_parts(option)])
    if not all(keeps_supporters(ratings[latest.id], each) for each in ratings.values()):
        return result
    return replace(result, winner=latest.id, drawn=())


def _fail_tied_motions(inputs: TallyInput, result: RuleResult, tie_breaker: TieBreaker) -> RuleResult:
    """A motion needs a majority, so only the tied options that say "no" most often stay in the draw."""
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


def build_blank_certificate(config: RoomConfig, absences: Sequence[Absence], present: int) -> Tally:
    """Build the certificate of a round that ended without a tally after `present` ballots."""
    return Tally(
        rule=config.rule,
        vetoes=(),
        absences=tuple(absences),
        quorum=config.quorum,
        present=present,
        seed=config.seed,
        tied=(),
        config_hash=config.hash,
        predicted_share=0.0,
    )


def _determine_outcome(inputs: TallyInput, matrix: BallotMatrix) -> Outcome:
    if inputs.tasks.shortfall:
        return "all_vetoed"
    if not inputs.options:
        return "no_quorum" if inputs.absences and len(inputs.positions) < inputs.config.quorum else "no_candidates"
    if inputs.present < inputs.config.quorum:
        return "no_quorum"
    if not inputs.eligibility.options:
        return "none_acceptable"
    return "decided" if matrix.options else "all_vetoed"


def build_certificate(inputs: TallyInput, tally: RuleOutcome, *, has_winner: bool) -> Tally:
    """Build a tally's certificate. Unless the round `has_winner`, it says nothing about the option that led."""
    ballots, result = inputs.ballots, tally.result if has_winner else None
    return Tally(
        rule=inputs.config.rule,
        vetoes=_list_vetoes(inputs),
        absences=tuple(sorted(inputs.absences, key=lambda each: (each.phase, each.person))),
        quorum=inputs.config.quorum,
        present=inputs.present,
        seed=inputs.config.seed,
        tied=() if result is None else result.drawn,
        config_hash=inputs.config.hash,
        predicted_share=sum(ballot.predicted for ballot in ballots) / len(ballots) if ballots else 0.0,
        struck=_list_struck(inputs),
    )


def _list_struck(inputs: TallyInput) -> tuple[VetoRecord, ...]:
    records = [
        VetoRecord(person=ballot.person, option=rating.option, veto=veto, label=inputs.labels[rating.option])
        for ballot in inputs.ballots
        for rating in ballot.ratings
        if (veto := rating.struck)
    ]
    return tuple(sorted(records, key=lambda each: (each.person, each.option)))


def _list_vetoes(inputs: TallyInput) -> tuple[VetoRecord, ...]:
    """List vetoes against options, then those against candidates that never reached the pool."""
    options, records = {option.id: option for option in inputs.options}, []
    for ballot in sorted(inputs.ballots, key=lambda each: each.person):
        for rating in ballot.ratings:
            if rating.veto is not None:
                person, id = ballot.person, rating.option
                label, parts = inputs.labels[id], _find_vetoed_parts(inputs, person, options[id])
                records.append(VetoRecord(person=person, option=id, veto=rating.veto, label=label, parts=parts))
    shown = {(c.issue, each.id) for option in inputs.options for c in option.choices for each in c.candidates}
    opinions = inputs.opinions
    for issue in inputs.proposal.issues:
        for candidate in issue.candidates:
            if (issue.name, candidate.id) in shown:
                continue
            for person in opinions.list_vetoers(issue, candidate.id):
                rating = opinions.find_rating(person, issue.name, candidate.id)
                if rating is not None and rating.veto is not None:
                    id, label = candidate.id, candidate.label
                    parts = (VetoedPart(issue=issue.name, candidate=id),)
                    records.append(VetoRecord(person=person, option=id, veto=rating.veto, label=label, parts=parts))
    return tuple(records)


def _find_vetoed_parts(inputs: TallyInput, person: str, option: Option) -> tuple[VetoedPart, ...]:
    parts = sorted(option.parts)
    if len(parts) > 1:
        parts = [part for part in parts if inputs.opinions.find_veto_reason(person, *part) is not None]
    return tuple(VetoedPart(issue=issue, candidate=candidate) for issue, candidate in parts)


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


def find_acceptance(ballot: CountedBallot, options: Sequence[Option]) -> Rating | None:
    """Return a ballot's rating on accepting the plan, or None if the project's context has ruled that out."""
    return next((ballot.find_rating(each.id) for each in options if each.label == "yes"), None)


def keep_standing(
    objections: Sequence[Objection], ballot: CountedBallot, options: Sequence[Option], *, has_voted: bool
) -> list[Objection]:
    """Return a twin's objections, less those that its person or the audit has overruled.

    Args:
        ballot: The person's final ballot on the `options`.
        has_voted: The person has voted by hand.
    """
    rating = find_acceptance(ballot, options)
    if rating is None:
        return list(objections)
    consents = has_voted and _is_in_favour(ballot, options)

    def stands(objection: Objection) -> bool:
        if objection.kind == "dislike":
            return not consents
        if objection.is_violation or rating.veto:
            return rating.veto is not None
        return objection.evidence_id in rating.unknown_constraints

    return list(filter(stands, objections))


def list_blockers(inputs: TallyInput) -> list[Blocker]:
    """Return what people's objections block, in the order of the items. Empty unless the room reviews a plan."""
    plan = inputs.proposal.plan
    if plan is None:
        return []
    objections = defaultdict[str, list[Objection]](list)
    for ballot in inputs.ballots:
        for objection in _list_standing(inputs, ballot):
            objections[objection.candidate].append(objection)
    opponents, blockers = _collect_opponents(inputs), list[Blocker]()
    for item in plan.items:
        if any(each.is_violation for each in objections[item.id]):
            blockers.append(Blocker(item=item.id, cause="constraint"))
        if any(each.kind == "unavailable" for each in objections[item.id]):
            blockers.append(Blocker(item=item.id, cause="unavailable"))
        if 2 * len(opponents[item.id]) > len(inputs.opinions.voters):
            blockers.append(Blocker(item=item.id, cause="opposed"))
    return blockers


def list_contenders(inputs: TallyInput) -> list[str]:
    """Return the IDs of the eligible options, less the answer to a plan that its items rule out.

    Whoever rejects the plan by hand sides with each item's opponents, or their vote would dilute that majority.
    The voting rule decides only if there is no such majority, and half of those who answered reject it by hand.
    """
    if inputs.proposal.plan is None:
        return inputs.eligibility.ids
    answers = {option.label: option.id for option in inputs.eligibility.options}
    rejecters, half = _collect_rejecters(inputs), len(inputs.opinions.voters) / 2
    if list_blockers(inputs) or any(len(each | rejecters) > half for each in _collect_opponents(inputs).values()):
        answers.pop("yes", None)
    elif answers.get("yes") in inputs.viable and len(rejecters) < half:
        answers.pop("no", None)
    return list(answers.values())


def _is_in_favour(ballot: CountedBallot, options: Sequence[Option]) -> bool:
    rating = find_acceptance(ballot, options)
    return rating is not None and NO_OPINION < rating.score == max(each.score for each in ballot.ratings)


def _list_standing(inputs: TallyInput, ballot: CountedBallot) -> list[Objection]:
    position = inputs.positions.get(ballot.person)
    if position is None:
        return []
    return keep_standing(position.objections, ballot, inputs.options, has_voted=position.scored_by == "person")


def _collect_opponents(inputs: TallyInput) -> defaultdict[str, set[str]]:
    """Return the voters who dislike each item, by its ID."""
    opponents = defaultdict[str, set[str]](set)
    for ballot in inputs.ballots:
        for objection in _list_standing(inputs, ballot):
            if objection.kind == "dislike" and ballot.person in inputs.opinions.voters:
                opponents[objection.candidate].add(ballot.person)
    return opponents


def _collect_rejecters(inputs: TallyInput) -> set[str]:
    """Return who has voted by hand, and not for the plan. Confirming that it is possible is no vote."""
    by_hand = {each for each in inputs.opinions.voters if inputs.positions[each].scored_by == "person"}
    return by_hand & {each.person for each in inputs.ballots if not _is_in_favour(each, inputs.options)}
