"""Tally the ballots and build the certificate with which anybody can verify the result."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace

import numpy as np

from negotiation.options.compromises import keeps_supporters
from negotiation.tally.inputs import TallyInput
from negotiation.tally.plans import list_contenders
from negotiation.tally.turn_taking import take_turns_on_tie
from negotiation.voting.registry import select_winner
from negotiation.voting.rules import (
    BallotMatrix,
    RuleResult,
    TieBreaker,
    build_matrix,
    find_condorcet_winner,
    restore_scores,
    tally_approval,
    tally_schulze,
    tally_star,
)
from negotiation.voting.uncertainty import FloatArray
from parley.ballots import Absence, SealedBallot
from parley.options import NO_OPINION, Option
from parley.outcomes import Outcome
from parley.rooms.config import RoomConfig
from parley.verdicts import Certificate, Flip, Prediction, Regret, VetoedPart, VetoRecord, Winners

type WinnerFunction = Callable[[BallotMatrix], str]
"""Returns the ID of the winning option under the room's rule."""

_MAX_RIVALS = 3
_FLIP_TEMPLATES = {
    "swap": "{option} would win if {people} preferred it instead.",
    "absence": "{option} would win if {people} abstained.",
    "veto": "{option} would win if {people} did not rule it out.",
}


@dataclass(frozen=True)
class Tally:
    """What the voting rule says, before turnout and ties are considered. `result` is None unless it is `decided`."""

    outcome: Outcome
    result: RuleResult | None
    matrix: BallotMatrix
    tie_breaker: TieBreaker


def tally_ballots(inputs: TallyInput) -> Tally:
    """Apply the room's voting rule to the eligible options. The order of the ballots does not matter."""
    ids = [option.id for option in inputs.options]
    matrix = build_matrix(list_contenders(inputs), inputs.ballots)
    tie_breaker = TieBreaker(ids, inputs.config.make_rng("lot"))
    outcome = _determine_outcome(inputs, matrix)
    result = _apply_rule(inputs, matrix, tie_breaker) if outcome == "decided" else None
    return Tally(outcome, result, matrix, tie_breaker)


def _apply_rule(inputs: TallyInput, matrix: BallotMatrix, tie_breaker: TieBreaker) -> RuleResult:
    """Requires a ballot and an option without a veto."""
    config = inputs.config
    result = select_winner(matrix, config.rule, tie_breaker)
    assert result is not None
    result = _prefer_revision(inputs, _fail_tied_motions(inputs, result, tie_breaker))
    return take_turns_on_tie(result, matrix, inputs.concessions, tie_breaker)


def _prefer_revision(inputs: TallyInput, result: RuleResult) -> RuleResult:
    """A draw among written proposals is no dispute if the latest keeps the others' supporters: then it wins."""
    drawn = [option for option in inputs.options if option.id in result.drawn]
    if not drawn or not all(option.text for option in drawn):
        return result
    ballots = [ballot for ballot in inputs.ballots if any(each.is_opinion for each in ballot.stances)]
    stances = {x.id: list(filter(None, (ballot.find_stance(x.id) for ballot in ballots))) for x in drawn}
    latest = max(drawn, key=lambda option: [x.candidates.index(each) for x, each in inputs.proposal.list_parts(option)])
    if not all(keeps_supporters(stances[latest.id], each) for each in stances.values()):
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


def build_blank_certificate(config: RoomConfig, absences: Sequence[Absence], present: int) -> Certificate:
    """Build the certificate of a round that ended without a tally after `present` ballots."""
    return Certificate(
        rule=config.rule,
        winners=Winners(),
        contested=False,
        margin=0.0,
        vetoes=(),
        absences=tuple(absences),
        quorum=config.quorum,
        present=present,
        pareto=None,
        dominated_by=None,
        regrets=(),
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


def build_certificate(inputs: TallyInput, tally: Tally, *, has_winner: bool) -> Certificate:
    """Build a tally's certificate. Unless the round `has_winner`, it says nothing about the option that led."""
    config, ballots, matrix, tie_breaker = inputs.config, inputs.ballots, tally.matrix, tally.tie_breaker
    result = tally.result if has_winner else None
    witness, regrets, flips = None, (), ()
    if result:
        as_cast = restore_scores(matrix, ballots)
        witness = find_dominator(matrix.options, as_cast.scores, result.winner)
        regrets = _compute_regrets(as_cast, result.winner)
        flips = _find_flips(inputs, matrix, lambda other: _apply_rule(inputs, other, tie_breaker).winner)
    winners = _compare_rules(matrix, result, tie_breaker)
    return Certificate(
        rule=inputs.config.rule,
        winners=winners,
        contested=result is not None and _is_contested(winners, result.winner),
        margin=0.0 if result is None else round(result.margin, 9),
        vetoes=_list_vetoes(inputs),
        absences=tuple(sorted(inputs.absences, key=lambda each: (each.phase, each.person))),
        quorum=inputs.config.quorum,
        present=inputs.present,
        pareto=None if result is None else witness is None,
        dominated_by=witness,
        regrets=regrets,
        seed=inputs.config.seed,
        tied=() if result is None else result.drawn,
        turn_taking=result is not None and result.turn_taking,
        config_hash=inputs.config.hash,
        predicted_share=sum(ballot.predicted for ballot in ballots) / len(ballots) if ballots else 0.0,
        predictions=_list_predictions(inputs),
        flips=flips,
        struck=_list_struck(inputs),
    )


def _compare_rules(matrix: BallotMatrix, result: RuleResult | None, tie_breaker: TieBreaker) -> Winners:
    """Return each rule's winner. A rule that ties the room's winner with others reports the room's."""
    if result is None:
        return Winners()

    def pick(other: RuleResult) -> str:
        return result.winner if result.winner in other.tied else other.winner

    return Winners(
        star=pick(tally_star(matrix, tie_breaker)),
        schulze=pick(tally_schulze(matrix, tie_breaker)),
        approval=pick(tally_approval(matrix, tie_breaker)),
        condorcet=find_condorcet_winner(matrix),
    )


def _is_contested(names: Winners, winner: str) -> bool:
    return {names.star, names.schulze, names.approval, names.condorcet or winner} != {winner}


def _list_struck(inputs: TallyInput) -> tuple[VetoRecord, ...]:
    records = [
        VetoRecord(person=ballot.person, option=stance.option, veto=veto, label=inputs.labels[stance.option])
        for ballot in inputs.ballots
        for stance in ballot.stances
        if (veto := stance.struck)
    ]
    return tuple(sorted(records, key=lambda each: (each.person, each.option)))


def _list_vetoes(inputs: TallyInput) -> tuple[VetoRecord, ...]:
    """List vetoes against options, then those against candidates that never reached the pool."""
    options, records = {option.id: option for option in inputs.options}, []
    for ballot in sorted(inputs.ballots, key=lambda each: each.person):
        for stance in ballot.stances:
            if stance.veto is not None:
                person, id = ballot.person, stance.option
                label, parts = inputs.labels[id], _find_vetoed_parts(inputs, person, options[id])
                records.append(VetoRecord(person=person, option=id, veto=stance.veto, label=label, parts=parts))
    shown = {(c.issue, each.id) for option in inputs.options for c in option.choices for each in c.candidates}
    opinions = inputs.opinions
    for issue in inputs.proposal.issues:
        for candidate in issue.candidates:
            if (issue.name, candidate.id) in shown:
                continue
            for person in opinions.list_vetoers(issue, candidate.id):
                stance = opinions.find_stance(person, issue.name, candidate.id)
                if stance is not None and stance.veto is not None:
                    id, label = candidate.id, candidate.label
                    parts = (VetoedPart(issue=issue.name, candidate=id),)
                    records.append(VetoRecord(person=person, option=id, veto=stance.veto, label=label, parts=parts))
    return tuple(records)


def _find_vetoed_parts(inputs: TallyInput, person: str, option: Option) -> tuple[VetoedPart, ...]:
    parts = sorted(option.parts)
    if len(parts) > 1:
        parts = [part for part in parts if inputs.opinions.find_veto_reason(person, *part) is not None]
    return tuple(VetoedPart(issue=issue, candidate=candidate) for issue, candidate in parts)


def find_dominator(options: Sequence[str], utilities: FloatArray, winner: str) -> str | None:
    """Return the first option that Pareto-dominates `winner`, or None.

    Args:
        options: Option IDs in column order.
        utilities: Shape (voters, options); higher is better.
        winner: One of `options`.
    """
    won = utilities[:, [options.index(winner)]]
    dominates = (utilities >= won).all(axis=0) & (utilities > won).any(axis=0)
    return next((option for option, better in zip(options, dominates, strict=True) if better), None)


def _compute_regrets(matrix: BallotMatrix, winner: str) -> tuple[Regret, ...]:
    utilities = matrix.scores
    at = matrix.options.index(winner)
    regrets: list[Regret] = []
    for row, person in enumerate(matrix.people):
        best = at if utilities[row, at] >= utilities[row].max() else int(utilities[row].argmax())
        points = round(float(utilities[row, best] - utilities[row, at]), 9)
        regrets.append(Regret(person=person, points=points, own_best=matrix.options[best]))
    return tuple(regrets)


def _list_predictions(inputs: TallyInput) -> tuple[Prediction, ...]:
    predicted = {
        (ballot.person, each.option): each for ballot in inputs.ballots for each in ballot.stances if each.predicted
    }
    return tuple(
        Prediction(person=person, option=option, score=each.score, confidence=each.confidence)
        for (person, option), each in sorted(predicted.items())
    )


def _find_flips(inputs: TallyInput, matrix: BallotMatrix, winner: WinnerFunction) -> tuple[Flip, ...]:
    """Find changes that give another winner by recounting: swapped scores, abstentions and lifted vetoes."""
    won = winner(matrix)
    swaps = sorted(_try_swaps(matrix, matrix.scores, winner), key=lambda each: len(each[0]))[:1]
    found = {
        "swap": swaps,
        "absence": _try_abstentions(matrix, winner),
        "veto": _try_lifting_vetoes(inputs, matrix, winner),
    }
    return tuple(
        _build_flip(inputs, by, people, option) for by in found for people, option in found[by] if option != won
    )


def _build_flip(inputs: TallyInput, by: str, people: Sequence[str], option: str) -> Flip:
    text = _FLIP_TEMPLATES[by].format(option=inputs.labels[option], people=" and ".join(map(inputs.get_name, people)))
    return Flip.model_validate({"by": by, "people": people, "option": option, "text": text})


def _try_swaps(
    matrix: BallotMatrix, utilities: FloatArray, winner: WinnerFunction
) -> Iterator[tuple[Sequence[str], str]]:
    """For each close rival, switch the winner's supporters over, strongest first, until the rival wins."""
    won = matrix.options.index(winner(matrix))
    rivals = [at for at in map(int, np.argsort(-utilities.sum(axis=0).round(9), kind="stable")) if at != won]
    for rival in rivals[:_MAX_RIVALS]:
        lead = utilities[:, won] - utilities[:, rival]
        backers = [row for row in map(int, np.argsort(-lead, kind="stable")) if lead[row] > 0]
        scores, spreads = matrix.scores.copy(), matrix.spreads.copy()
        for changed, row in enumerate(backers, start=1):
            for values in (scores, spreads):
                values[row, [won, rival]] = values[row, [rival, won]]
            if winner(replace(matrix, scores=scores, spreads=spreads)) == matrix.options[rival]:
                yield sorted(matrix.people[each] for each in backers[:changed]), matrix.options[rival]
                break


def _try_abstentions(matrix: BallotMatrix, winner: WinnerFunction) -> Iterator[tuple[Sequence[str], str]]:
    """Recount without each voter's scores. Their vetoes still apply."""
    for person in matrix.people if len(matrix.people) > 1 else ():
        rows = [row for row, each in enumerate(matrix.people) if each != person]
        others = tuple(matrix.people[row] for row in rows)
        rest = BallotMatrix(others, matrix.options, matrix.scores[rows], matrix.spreads[rows])
        yield [person], winner(rest)


def _try_lifting_vetoes(
    inputs: TallyInput, matrix: BallotMatrix, winner: WinnerFunction
) -> Iterator[tuple[Sequence[str], str]]:
    """Recount without each voter's vetoes."""
    ids = inputs.eligibility.ids
    sealed = sorted(inputs.ballots, key=lambda each: each.person)
    for ballot in sealed:
        if vetoed := {stance.option for stance in ballot.stances if stance.veto}:
            unopposed = _lift_vetoes(ballot)
            won = winner(build_matrix(ids, [unopposed if each is ballot else each for each in sealed]))
            if won in vetoed and won not in matrix.options:
                yield [ballot.person], won


def _lift_vetoes(ballot: SealedBallot) -> SealedBallot:
    stances = (each.replace(veto=None, score=NO_OPINION) if each.veto else each for each in ballot.stances)
    return ballot.replace(stances=tuple(stances))
