"""Type the candidates that no parser has seen, because they were proposed in the room."""

from collections.abc import Sequence

from negotiation.shared.parsing.given import merge_candidate
from negotiation.shared.parsing.interface import ParseRequest
from negotiation.shared.parsing.issues import make_candidate
from offline.questions.parser import parse_question
from parley.attributes import OptionAttributes
from parley.identity import fit_title
from parley.issues import Issue, IssueKind
from parley.issues.base import ListIssue
from parley.issues.request import IssueRequest, OptionRequest
from parley.issues.yes_no import type_standard_answers
from parley.options import Candidate
from parley.rooms.question import RoomQuestion


def complete_proposal(proposal: RoomQuestion, typed: Sequence[Issue]) -> RoomQuestion:
    """Add the times and prices written in candidates that `typed` lacks. IDs, labels and existing values stay.

    Args:
        proposal: What is put to the vote. Every issue has candidates.
        typed: The issues as a parser returned them.
    """
    known = {(issue.name, candidate.id) for issue in typed for candidate in issue.candidates}
    issues: list[Issue] = []
    for issue in proposal.issues:
        new = {candidate.id for candidate in issue.candidates if (issue.name, candidate.id) not in known}
        if new and isinstance(issue, ListIssue):
            completed = issue.with_candidates(_complete_candidates(issue, issue.kind, new, proposal))
            issue = type_standard_answers(completed, proposal.question)
        issues.append(issue)
    return proposal.with_issues(issues)


def _complete_candidates(issue: ListIssue, kind: IssueKind, new: set[str], proposal: RoomQuestion) -> list[Candidate]:
    """Return an issue's candidates, with parsed values added to those whose IDs are `new`.

    The whole list is parsed, because "the 4th" takes its month from a neighbour.
    """
    options = (
        OptionRequest.from_text(candidate.id, candidate.label, candidate.facts) for candidate in issue.candidates
    )
    given = IssueRequest(name=fit_title(issue.name, 200), kind=kind, options=tuple(options))
    request = ParseRequest(question="", issues=(given,), asked_at=proposal.asked_at, timezone=proposal.timezone)
    (parsed,) = parse_question(request).issues
    return [
        _complete_candidate(candidate, found, issue) if candidate.id in new else candidate
        for candidate, found in zip(issue.candidates, parsed.candidates, strict=True)
    ]


def _complete_candidate(candidate: Candidate, parsed: Candidate, issue: ListIssue) -> Candidate:
    """Fill a candidate's missing values from its parsed label, and then from the time of the issue's occasion."""
    at_occasion = make_candidate(parsed.label, (), issue.occasion, OptionAttributes())
    stated = merge_candidate(candidate, parsed)
    return merge_candidate(stated, at_occasion).replace(facts=candidate.facts, ceiling=candidate.ceiling)
