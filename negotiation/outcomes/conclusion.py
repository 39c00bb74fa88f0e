"""Classify the result of a tally and complete its verdict."""

from collections.abc import Collection, Mapping
from math import ceil

from negotiation.options.opinions import Opinions
from negotiation.options.subsets import select_members
from negotiation.outcomes.infeasible import find_remedy, find_subgroups
from negotiation.outcomes.provisional import Confirmations
from negotiation.outcomes.questions import select_questions
from negotiation.outcomes.terms import attach_terms
from negotiation.people.approvals import Approvals
from negotiation.people.submissions import Submission
from negotiation.tally.certificate import tally_ballots
from negotiation.tally.inputs import TallyInput
from negotiation.vetoes import describe_veto_rule
from parley.ballots import SealedBallot
from parley.context import describe_checks
from parley.context_checks import check_choices, list_joint_violations
from parley.outcomes import Member, Outcome, Turnout
from parley.questions.subset import SubsetIssue
from parley.rooms.config import RoomConfig
from parley.verdicts import Certificate, Verdict, VetoRule, Winners

_MIN_CONFIDENCE = 0.1  # At or below this, a score rests on a remote similarity and is not an opinion.


def build_verdict(inputs: TallyInput, submissions: Mapping[str, Submission]) -> Verdict:
    """Tally a round and add its outcome, remedy, provisional status and follow-up questions.

    Args:
        inputs: The round's options and final ballots.
        submissions: The submissions that it includes, by journal ID.
    """
    electors = [ballot for ballot in inputs.ballots if inputs.config.is_elector(ballot.person)]
    silent = tuple(sorted(ballot.person for ballot in electors if not _has_opinion(ballot, inputs)))
    verdict = tally_ballots(inputs).model_copy(update={"without_opinion": silent})
    if verdict.winner is not None:
        verdict = _classify_outcome(inputs, verdict, len(electors) - len(silent))
    verdict = _add_turnout(inputs, verdict, len(electors) - len(silent))
    is_waiting = verdict.outcome == "no_quorum"
    if inputs.config.may_split and not is_waiting and (groups := find_subgroups(inputs, verdict)):
        text = "; ".join(f"{each.label} for {inputs.config.format_names(each.people)}" for each in groups)
        verdict = _remove_winner(verdict, "split", f"No option suits everybody, so the group splits: {text}.")
        verdict = verdict.model_copy(update={"subgroups": groups})
    if verdict.outcome == "all_vetoed" and (change := find_remedy(inputs)):
        verdict = _append_sentence(verdict, change.text, remedy=change)
    if verdict.winner is not None:
        verdict = _add_members(inputs, verdict)
    verdict = attach_terms(verdict, inputs, Approvals(submissions.values()))
    verdict = _add_veto_rule(inputs, _cite_context(inputs, verdict))
    confirmations = Confirmations(inputs, verdict, submissions)
    verdict = confirmations.mark_provisional()
    if asked := select_questions(
        inputs, verdict, confirmations.list_questions(), {each.question for each in submissions.values()}
    ):
        people = inputs.config.format_names(each.person for each in asked)
        verdict = _append_sentence(
            verdict, f"The room has asked {people}, and will recount when they answer.", questions=asked
        )
    return verdict


def _add_veto_rule(inputs: TallyInput, verdict: Verdict) -> Verdict:
    config = inputs.config
    if config.veto_policy == "any" and not config.is_large:
        return verdict
    overruled = inputs.overruled.get(verdict.winner.id, ()) if verdict.winner else ()
    rule = VetoRule(policy=config.veto_policy, limit=config.veto_limit, overruled=len(overruled))
    certificate = verdict.certificate.model_copy(update={"veto_rule": rule})
    return _append_sentence(verdict, describe_veto_rule(rule), certificate=certificate)


def _cite_context(inputs: TallyInput, verdict: Verdict) -> Verdict:
    """Add what the project's context ruled out, and what it says about the result."""
    checks = [*inputs.excluded, *list_joint_violations(inputs.proposal)]
    if checks and verdict.outcome == "no_candidates":
        outcome = "no_candidates" if inputs.unfilled_issues else "all_vetoed"  # people can still propose something
        verdict = _remove_winner(verdict, outcome, "Nothing was decided: no option is possible.")
    groups = {each.option for each in verdict.subgroups}
    results = [each.choices for each in inputs.options if each == verdict.winner or each.id in groups]
    checks += (check for choices in results or [()] for check in check_choices(inputs.proposal, choices))
    return _append_sentence(verdict, " ".join(describe_checks(checks)), context=tuple(dict.fromkeys(checks)))


def _has_opinion(ballot: SealedBallot, inputs: TallyInput) -> bool:
    """A limit on work counts as an opinion on a split. Where costs decide, so does a known cost of zero."""
    position = inputs.positions.get(ballot.person)
    if position is not None and (position.hours is not None or position.max_tasks is not None):
        return True
    stances = [*ballot.stances, *(stance for each in ballot.members for stance in each.stances)]
    priced = any(each.cost is not None and not (each.unknowns or each.predicted) for each in stances)
    return any(each.is_opinion and (each.confidence > _MIN_CONFIDENCE or each.veto) for each in stances) or (
        priced and inputs.config.rule == "least_cost"
    )


def count_needed_opinions(config: RoomConfig, silent: int) -> int:
    """Scale the quorum to the electors who remain without the `silent` ones, who voted but have no opinion."""
    electors = len(config.electors)
    others = electors - silent
    return others // 2 + 1 if config.quorum == electors // 2 + 1 else ceil(config.quorum * others / electors)


def _classify_outcome(inputs: TallyInput, verdict: Verdict, with_opinion: int) -> Verdict:
    """Check the quorum and ties. Voters without an opinion lower the quorum; absent ones do not."""
    electors, silent = len(inputs.config.electors), len(verdict.without_opinion)
    quorum, others = inputs.config.quorum, electors - silent
    needed = count_needed_opinions(inputs.config, silent)
    if inputs.excluded and len(inputs.options) == 1:  # The project's context has left no choice.
        return verdict
    if not with_opinion and silent >= quorum:
        return _remove_winner(verdict, "no_opinion", "Nothing was decided: nobody has given an opinion on this yet.")
    if with_opinion < needed:
        text = (
            f"Nothing was decided: {with_opinion} of the {others} who may have an opinion voted, {needed} are needed."
        )
        return _remove_winner(verdict, "no_quorum", text)
    if _is_tied(inputs, verdict.certificate.lot):
        return _qualify(verdict, "tied", "Chosen at random after a tie")
    if 2 * with_opinion < _count_required(inputs):
        return _qualify(verdict, "decided_by_few", "Leading so far")
    return verdict


def _count_required(inputs: TallyInput) -> int:
    return len({*inputs.config.electors} - {*inputs.config.optional})


def _add_turnout(inputs: TallyInput, verdict: Verdict, answered: int) -> Verdict:
    """The answers needed do not grow when more people join, so that joining never undoes a decision."""
    expected, electors = inputs.config.expected, len(inputs.config.electors)
    if expected is None:
        turnout = Turnout(answered=answered, expected=electors, needed=ceil(_count_required(inputs) / 2))
        if not turnout.is_low or verdict.outcome not in ("decided_by_few", "tied"):
            return verdict
        verdict = _append_sentence(verdict, f"{turnout.describe()}.")
    else:
        optional = electors - _count_required(inputs)
        turnout = Turnout(
            answered=answered, expected=max(expected, electors), needed=max(0, expected - optional) // 2 + 1
        )
        if turnout.is_low and (inputs.options or inputs.unfilled_issues):
            verdict = _remove_winner(verdict, "no_quorum", f"{turnout.describe()}.")
        elif turnout.is_low:  # there is nothing to answer
            return verdict
    return verdict.model_copy(update={"turnout": turnout})


def _is_tied(inputs: TallyInput, drawn: Collection[str]) -> bool:
    """A tie-break among times or assignments that everybody scores equally is not reported as a tie."""
    disputed = any(len({each.score for each in one.stances if each.option in drawn}) > 1 for one in inputs.ballots)
    choice_issues = {issue.name for issue in inputs.proposal.issues if issue.reports_ties}
    tied = {
        (each.issue, each.label)
        for option in inputs.options
        if option.id in drawn
        for each in option.choices
        if each.issue in choice_issues
    }
    return disputed or len(tied) > len(choice_issues)


def _qualify(verdict: Verdict, outcome: Outcome, opening: str) -> Verdict:
    text = f"{opening}: {verdict.explanation.removeprefix('Decided: ')}"
    return verdict.model_copy(update={"outcome": outcome, "explanation": text})


def _remove_winner(verdict: Verdict, outcome: Outcome, explanation: str) -> Verdict:
    """Clear the winner and the certificate fields that depend on it."""
    nobody = Winners(star=None, schulze=None, approval=None, condorcet=None)
    blank = {"winners": nobody, "contested": False, "margin": 0.0, "regrets": (), "lot": (), "flips": ()}
    blank |= {"turn_taking": False}
    certificate: Certificate = verdict.certificate.model_copy(update=blank | dict.fromkeys(("pareto", "dominated_by")))
    return verdict.model_copy(
        update={"outcome": outcome, "winner": None, "explanation": explanation, "certificate": certificate}
    )


def _append_sentence(verdict: Verdict, sentence: str, **fields: object) -> Verdict:
    return verdict.model_copy(update={"explanation": f"{verdict.explanation} {sentence}".strip(), **fields})


def _add_members(inputs: TallyInput, verdict: Verdict) -> Verdict:
    opinions = Opinions(inputs.proposal, inputs.positions)
    sets = [issue for issue in inputs.proposal.issues if isinstance(issue, SubsetIssue)]
    members = tuple(each for issue in sets for each in select_members(issue, opinions))
    chosen = verdict.winner.parts if verdict.winner else frozenset[tuple[str, str]]()
    if any(verdict.winner and move.package == verdict.winner.id for move in inputs.moves):  # a drafted set won
        members = tuple(_set_status(each, is_in=(each.issue, each.id) in chosen) for each in members)
    contested = ", ".join(f"{each.label} ({each.status})" for each in members if each.contested)
    return _append_sentence(verdict, f"Contested: {contested}." if contested else "", members=members)


def _set_status(member: Member, *, is_in: bool) -> Member:
    return (
        member if is_in == (member.status == "in") else member.model_copy(update={"status": "in" if is_in else "out"})
    )
