"""Apply the moves that changed a proposal to its issues and to its pool of options."""

from collections.abc import Iterable, Mapping, Sequence

from negotiation.options.candidates import extend_issue
from parley.ballots import Candidate, Issue, IssueKind, Move, Option, Proposal
from parley.context_checks import keeps_context
from parley.moves import rules_out


def list_amendable(asked: Proposal) -> list[Issue]:
    """Return the issues that may ever take new candidates: open ones, and lists that the organiser has not closed."""
    kinds = () if asked.rules.options_closed or asked.bargaining else (IssueKind.CHOICE, IssueKind.DAY)
    return [
        issue
        for issue in asked.issues
        if issue.kind is not IssueKind.ASSIGNMENT
        and not issue.is_yes_or_no
        and (issue in asked.open_issues or (issue.kind in kinds and all(x.ceiling is None for x in issue.candidates)))
    ]


def add_candidates(
    proposal: Proposal, moves: Iterable[Move], approved: Iterable[Mapping[str, Sequence[Candidate]]] = ()
) -> Proposal:
    """Add the new candidates of validated moves, and those that people `approved`, by issue name."""
    issues = {issue.name: issue for issue in proposal.issues}
    for added in (*approved, *({each.issue: each.candidates for each in move.choices} for move in moves)):
        issues |= {name: extend_issue(issues[name], each) for name, each in added.items() if name in issues}
    return proposal.model_copy(update={"issues": tuple(issues.values())})


def add_terms(proposal: Proposal, changes: Sequence[Move]) -> Proposal:
    """Attach the claims that count and the commitments, and remove the candidates that are not available."""
    if not changes:
        return proposal
    changes = [move.anonymise() if move.secret else move for move in changes]
    claims = tuple(each for each in {x.claim.key: x.claim for x in changes if x.claim}.values() if each.counts)
    closed = {x.target for x in claims if (found := proposal.find_target(x)) and rules_out(x.fact, [found], proposal)}
    issues = (
        issue.model_copy(update={"candidates": tuple(x for x in issue.candidates if (issue.name, x.id) not in closed)})
        for issue in proposal.issues
    )
    commitments = tuple(move.commitment for move in changes if move.commitment)
    return proposal.close(issues).model_copy(update={"claims": claims, "commitments": commitments})


def is_available(option: Option, proposal: Proposal) -> bool:
    """Return False if the project's context rules the option out, or one part is closed at the time of another."""
    parts = [each for choice in option.choices for each in choice.candidates]
    return keeps_context(proposal, option.choices) and not any(
        each.target in option.parts and rules_out(each.fact, parts, proposal) for each in proposal.claims
    )
