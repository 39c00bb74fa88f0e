"""Apply the moves that changed a proposal to its issues and to its pool of options."""

from collections.abc import Iterable, Mapping, Sequence

from parley.debate import MEDIATOR
from parley.moves import rules_out
from parley.terms import Commitment

from parley.ballots import Move
from parley.context_checks import keeps_context
from parley.disclosure import anonymise_move
from parley.options import Candidate, Option
from parley.proposals import Proposal
from parley.questions import Issue
from parley.questions.base import ListIssue
from parley.questions.yes_no import YesNoIssue


def list_amendable(asked: Proposal) -> list[Issue]:
    """Return the issues that may ever take new candidates: open ones, and others that the organiser has not closed.

    A yes/no question about a date takes none, because a compromise would escape everybody's calendar.
    """
    is_closed = asked.rules.options_closed
    amendable: list[Issue] = []
    for issue in asked.issues:
        if isinstance(issue, ListIssue) and issue.goal == "take":
            sets_budget = any(each.ceiling is not None for each in issue.candidates)
            if issue.is_open(asked.rules) or (issue.is_swappable and not is_closed and not sets_budget):
                amendable.append(issue)
        elif isinstance(issue, YesNoIssue) and not (is_closed or issue.subject.original.is_dated):
            amendable.append(issue)
    return amendable


def add_candidates(
    proposal: Proposal, moves: Iterable[Move], approved: Iterable[Mapping[str, Sequence[Candidate]]] = ()
) -> Proposal:
    """Add the new candidates of validated moves, and those that people `approved`, by issue name."""
    issues = {issue.name: issue for issue in proposal.issues}
    for added in (*approved, *({each.issue: each.candidates for each in move.choices} for move in moves)):
        issues |= {name: issues[name].extend(each) for name, each in added.items() if name in issues}
    return proposal.with_issues(issues.values())


def add_terms(proposal: Proposal, changes: Sequence[Move]) -> Proposal:
    """Attach the claims that count and the commitments, and remove the candidates that a fact rules out."""
    if not changes:
        return proposal
    changes = [anonymise_move(move) if move.secret else move for move in changes]
    claims = tuple(each for each in {x.claim.key: x.claim for x in changes if x.claim}.values() if each.counts)
    closed = {x.target for x in claims if (found := proposal.find_target(x)) and rules_out(x.fact, [found], proposal)}
    issues = (
        issue.with_candidates(x for x in issue.candidates if (issue.name, x.id) not in closed)
        for issue in proposal.issues
    )
    return proposal.close(issues).replace(claims=claims, commitments=list_offers(changes))


def list_offers(moves: Sequence[Move]) -> list[Commitment]:
    """Return the commitments, each with the proposals that the mediator wrote for its issue after hearing it."""
    offers = list[Commitment]()
    for at, move in enumerate(moves):
        if offer := move.commitment:
            later = (choice for each in moves[at:] if each.speaker == MEDIATOR for choice in each.choices)
            drafts = {each.id for one in later if one.issue == offer.issue for each in one.candidates if each.text}
            offers.append(offer.replace(drafts=sorted(drafts - {offer.candidate})))
    return offers


def is_available(option: Option, proposal: Proposal) -> bool:
    """Return False if the project's context or a fact from the debate rules the option out."""
    parts = [each for choice in option.choices for each in choice.candidates]
    return keeps_context(proposal, option.choices) and not any(
        each.target in option.parts and rules_out(each.fact, parts, proposal) for each in proposal.claims
    )
