"""Type the candidates that no parser has seen: those proposed in a room, and those stored before options had types."""

from collections.abc import Sequence

from negotiation.parsing.given import merge_candidate
from negotiation.parsing.interface import IssueRequest, OptionRequest, ParseRequest
from negotiation.parsing.issues import make_candidate
from negotiation.parsing.offline.parser import parse_question
from parley.attributes import OptionAttributes
from parley.proposals import Candidate, Issue, Proposal


def complete_proposal(proposal: Proposal, typed: Sequence[Issue]) -> Proposal:
    """Add written times, prices and subjects. IDs, labels and existing values do not change.

    Args:
        proposal: What is put to the vote. Every issue has candidates.
        typed: The issues as a parser returned them. Empty for an old room, whose question is then read too.
    """
    known = {(issue.name, each.id) for issue in typed for each in issue.candidates}
    if all((issue.name, each.id) in known for issue in proposal.issues for each in issue.candidates):
        return proposal
    request = ParseRequest(
        question="" if typed else proposal.question,
        issues=tuple(map(_to_request, proposal.issues)),
        asked_at=proposal.asked_at,
        timezone=proposal.timezone,
    )
    issues = []
    for issue, parsed in zip(proposal.issues, parse_question(request).issues, strict=True):
        candidates = tuple(
            each if (issue.name, each.id) in known else _complete_candidate(each, found, issue)
            for each, found in zip(issue.candidates, parsed.candidates, strict=True)
        )
        issues.append(issue.model_copy(update={"candidates": candidates, "subject": issue.subject or parsed.subject}))
    return proposal.model_copy(update={"issues": tuple(issues)})


def _to_request(issue: Issue) -> IssueRequest:
    options = (OptionRequest(id=x.id, label=x.label.strip() or "?", facts=x.facts) for x in issue.candidates)
    return IssueRequest(name=issue.name.strip()[:200] or "?", kind=issue.kind, options=tuple(options))


def _complete_candidate(candidate: Candidate, parsed: Candidate, issue: Issue) -> Candidate:
    at_occasion = make_candidate(parsed.label, (), issue.occasion, OptionAttributes())
    completed = merge_candidate(merge_candidate(candidate, parsed), at_occasion)
    return completed.model_copy(update={"facts": candidate.facts, "ceiling": candidate.ceiling})
