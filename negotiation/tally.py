"""Build the verdict of a round from its parts."""

from collections.abc import Sequence
from dataclasses import dataclass

from negotiation.options.solvers import build_solver
from negotiation.outcomes.attendance import (
    confirm_acceptance,
    excuse_absences,
    list_best_attended,
    list_missed_times,
    list_not_attending,
)
from negotiation.outcomes.regret import UsefulRating, list_useful_ratings, rests_on_disputed_veto
from negotiation.outcomes.remedies import find_remedy
from negotiation.outcomes.terms import SettledTerms
from negotiation.outcomes.winner import (
    Ending,
    TallyInput,
    build_certificate,
    classify_tally,
    list_blockers,
    tally_ballots,
)
from negotiation.people.approvals import Approvals
from negotiation.people.submissions import Submissions
from negotiation.questions import Confirmations, select_questions
from negotiation.state import RoundRecord
from negotiation.tally.explanation import explain_verdict
from parley.ballots import ProposalVersion
from parley.context import UNCHECKED_DECISIONS, ContextCheck
from parley.context_checks import check_choices, list_joint_violations
from parley.errors import LlmFailure
from parley.options import Option
from parley.outcomes import Attendance, Member
from parley.proposals import Proposal, format_option
from parley.results import Result, RoundResult
from parley.rooms.submissions import Vote

_UNREAD_CONTEXT = "The LLM could not read the notes and standing decisions."


@dataclass(frozen=True)
class RoundReport:
    """How a round went, apart from what is counted.

    Attributes:
        listed: The proposal with every candidate that it has had.
        versions: How the debate changed it.
        llm_failure: Why it lacks an answer of the LLM.
        accepted: The best attended option that the organiser has accepted, as they saw it.
        records: Every ballot that the room has held.
    """

    listed: Proposal
    versions: Sequence[ProposalVersion] = ()
    llm_failure: LlmFailure | None = None
    accepted: Attendance | None = None
    records: Sequence[RoundRecord] = ()


def build_verdict(inputs: TallyInput, submissions: Submissions, report: RoundReport) -> Result:
    """Tally a round and add its outcome, remedy, provisional status and follow-up questions.

    Args:
        inputs: The round's options and final ballots.
        submissions: The submissions that it includes, by journal ID.
        report: How it went.
    """
    tally, accepted = tally_ballots(inputs), None
    if tally.outcome == "all_vetoed" and report.accepted:
        accepted = confirm_acceptance(inputs, report.accepted)
    if accepted:
        inputs = excuse_absences(inputs, accepted)
        tally = tally_ballots(inputs)
    ending = classify_tally(inputs, tally)
    is_blocked = ending.outcome == tally.outcome == "all_vetoed"
    members, missed, not_attending = (), (), ()
    if ending.winner:
        members = _list_members(inputs, ending.winner)
        missed = list_missed_times(inputs, ending.winner)
        not_attending = list_not_attending(inputs, ending.winner, accepted)
    chosen = [ending.winner] if ending.winner else []
    terms = SettledTerms(inputs, chosen, Approvals(submissions.values()), report.records)
    context = _cite_context(inputs, chosen)
    confirmations = Confirmations(inputs, ending, submissions, members, not_attending)
    pending = (*terms.list_pending(), *confirmations.list_pending(context))
    before_debate = _find_first_leader(report, ending.winner)
    ratings = [] if accepted else _list_missing_ratings(inputs, ending, submissions)
    questions = select_questions(inputs, ending, confirmations.list_questions(), ratings, submissions)
    questions += terms.list_questions(report.listed, changed_result=before_debate is not None)
    is_blind = ending.outcome == "decided_by_few" and len(ending.without_opinion) == len(inputs.ballots)
    unheard = {
        person for person, position in inputs.positions.items() if position.gaps and position.scored_by == "twin"
    }
    is_incomplete = _is_incomplete(inputs, ending, has_gaps=bool(report.llm_failure or unheard))
    result = RoundResult(
        outcome="incomplete" if is_incomplete else ending.outcome,
        winner=ending.winner,
        certificate=build_certificate(inputs, tally, has_winner=ending.winner is not None),
        provisional=bool(chosen and (pending or report.llm_failure == "unavailable")),
        is_best_guess=bool(ending.winner and (ratings or is_blind or rests_on_disputed_veto(inputs, ending.winner))),
        pending=pending,
        without_opinion=tuple(each for each in ending.without_opinion if each not in unheard),
        questions=tuple(questions),
        blind_questions=confirmations.list_blind_questions() if inputs.config.is_secret else None,
        members=members,
        blockers=tuple(list_blockers(inputs)) if ending.winner else (),
        ineligible=tuple(inputs.eligibility.ineligible),
        best_attended=list_best_attended(inputs) if is_blocked else (),
        accepted=accepted if ending.winner else None,
        not_attending=not_attending,
        missed=missed,
        remedy=find_remedy(inputs) if is_blocked and not is_incomplete else None,
        context=context,
        claims=terms.claims,
        disputed=tuple(each.key for each in terms.doubted),
        commitments=terms.commitments,
        before_debate=before_debate,
        llm_failure=report.llm_failure,
    )
    return Result(**dict(result), explanation=explain_verdict(inputs, result, ending.reason))


def _is_incomplete(inputs: TallyInput, ending: Ending, *, has_gaps: bool) -> bool:
    """Whether the lack of a winner may be the server's doing. A veto on a listed option holds whatever is missing."""
    if ending.winner:
        return False
    if ending.outcome == "no_candidates" and not inputs.exact:
        return True
    if ending.outcome in ("all_vetoed", "none_acceptable"):
        return has_gaps and any(each.takes_ideas for each in inputs.config.proposal.open_issues)
    return has_gaps


def _list_missing_ratings(inputs: TallyInput, ending: Ending, submissions: Submissions) -> list[UsefulRating]:
    """A plan is reviewed, not rated. Whoever has scored whole options is not asked about their parts."""
    if inputs.proposal.plan or not (ending.winner or ending.outcome in ("no_opinion", "none_acceptable")):
        return []
    scorers = {vote.person for vote in submissions.select(Vote) if vote.scores}
    return [each for each in list_useful_ratings(inputs, ending.winner) if each.person not in scorers]


def _find_first_leader(report: RoundReport, winner: Option | None) -> str | None:
    """Return the label of the first ballot's winner, "" if it had none, or None if the result is still the same."""
    if not report.versions:
        return None
    first, last = report.versions[0].previous_leader, winner and format_option(winner, report.listed.issues)
    return None if first == last else first or ""


def _cite_context(inputs: TallyInput, chosen: Sequence[Option]) -> tuple[ContextCheck, ...]:
    """Return what the project's context ruled out, and what it says about the result."""
    checks = [*inputs.excluded, *list_joint_violations(inputs.proposal)]
    if inputs.proposal.plan and inputs.proposal.project_context.lacks_decisions:
        checks.append(ContextCheck.cite(UNCHECKED_DECISIONS, "unknown", "the plan"))
    if inputs.proposal.project_context.llm_failure and chosen:
        label = "the plan" if inputs.proposal.plan else "the result"
        checks.append(ContextCheck(source="", origin="entry", quote=_UNREAD_CONTEXT, status="unknown", label=label))
    for choices in [option.choices for option in chosen] or [()]:
        checks += check_choices(inputs.proposal, choices)
    return tuple(dict.fromkeys(checks))


def _list_members(inputs: TallyInput, winner: Option) -> tuple[Member, ...]:
    members: tuple[Member, ...] = ()
    for issue in inputs.proposal.issues:
        members += build_solver(issue, inputs.opinions).list_members()
    if any(move.package == winner.id for move in inputs.moves):  # a drafted set won
        return tuple(_set_status(each, is_in=(each.issue, each.id) in winner.parts) for each in members)
    return members


def _set_status(member: Member, *, is_in: bool) -> Member:
    if is_in == (member.status == "in"):
        return member
    return member.replace(status="in" if is_in else "out")
