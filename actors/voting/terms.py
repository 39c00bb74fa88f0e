"""Let a person's own knowledge, other twins' claims and promised help change how an option is assessed."""

from parley.attributes import ConstraintCheck
from parley.matching import MatchOption
from parley.moves import add_facts, names_candidate, rules_out
from parley.options import Candidate
from parley.profile.assessment import Assessment, is_in_force
from parley.profile.conditions import Conditional, TextConstraint
from parley.profile.entries import Profile
from parley.profile.facts import Knowledge
from parley.proposals import Proposal
from parley.terms import Need, Term

_SEVERITY = {"met": 0, "unknown": 1, "violated": 2}


def find_knowledge(candidate: Candidate, profile: Profile, proposal: Proposal) -> dict[str, Knowledge]:
    """Return what the person knows about a candidate, by evidence ID."""
    return {
        entry.id: entry.value
        for entry in profile.current
        if isinstance(entry.value, Knowledge)
        and names_candidate(entry.value.subject, candidate)
        and is_in_force(entry, candidate, proposal.asked_at)
    }


def add_known_facts(option: MatchOption, profile: Profile, proposal: Proposal) -> MatchOption:
    """Return the option with the claims of others and then the person's own knowledge in its description."""
    claimed = [each.fact for each in proposal.claims if each.fact and _is_about(each, option, proposal)]
    own = find_knowledge(option.candidate, profile, proposal).values()
    return option.model_copy(update={"candidate": add_facts(option.candidate, [*claimed, *own])})


def apply_terms(
    option: MatchOption, listed: Assessment, informed: Assessment, profile: Profile, proposal: Proposal
) -> Assessment:
    """Apply known facts and the debate's commitments to the assessment of an option.

    Facts change scores and can violate a constraint, but never clear one: "it has no nuts" is only hearsay. A
    commitment meets the one condition that it was made for.

    Args:
        listed: The assessment of the option as the room lists it.
        informed: The assessment of the option after `add_known_facts`.
    """
    checks = list(listed.checks)
    if informed is not listed:
        ranked = sorted([*informed.checks, *checks], key=lambda each: _SEVERITY[each.status])
        checks = list({each.evidence_id: each for each in ranked}.values())
    helped = {
        entry.id
        for each in proposal.commitments
        if _is_about(each, option, proposal)
        for entry in profile.constraints
        if isinstance(entry.value, Conditional | TextConstraint)
        and each.need == Need(issue=each.issue, candidate=each.candidate, evidence_id=entry.id).key
    }
    helped |= _find_needs_of_other_issues(option, profile, proposal)
    dates = proposal.plan.dates if proposal.plan and not option.candidate.start else None
    closures = (
        ConstraintCheck(evidence_id=id, status="violated", reason="knows that it is not available")
        for id, fact in find_knowledge(option.candidate, profile, proposal).items()
        if rules_out(fact, [option.candidate, *filter(None, [dates])], proposal)
    )
    return informed.model_copy(update={"checks": (*(x for x in checks if x.evidence_id not in helped), *closures)})


def _find_needs_of_other_issues(option: MatchOption, profile: Profile, proposal: Proposal) -> set[str]:
    """Help that is needed for a listed place is settled with that place, so it leaves no doubt about the day."""
    days = {issue.name for issue in proposal.issues if issue.subject_kind == "time"}
    others = [each for issue in proposal.issues if issue.name not in days for each in issue.candidates]
    return {
        entry.id
        for entry in (profile.constraints if option.issue in days else ())
        if isinstance(condition := entry.value, Conditional)
        and condition.needs
        and not names_candidate(condition.subject, option.candidate)
        and any(names_candidate(condition.subject, each) for each in others)
    }


def _is_about(term: Term, option: MatchOption, proposal: Proposal) -> bool:
    return term.issue == option.issue and proposal.find_target(term) == option.candidate
