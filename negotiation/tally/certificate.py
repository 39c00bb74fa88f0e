"""Tally the ballots and build the certificate with which anybody can verify the result."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from negotiation.options.compromises import keeps_supporters
from negotiation.rules.methods import BallotMatrix, RuleResult, TieBreaker, build_matrix
from negotiation.rules.registry import select_winner
from negotiation.tally.inputs import TallyInput
from negotiation.tally.plans import list_contenders
from parley.ballots import Absence
from parley.options import Option
from parley.outcomes import Outcome
from parley.results import Tally, VetoedPart, VetoRecord
from parley.rooms.config import RoomConfig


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
