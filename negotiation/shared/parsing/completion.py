"""Type the candidates that no parser has seen, because they were proposed in the room."""

from negotiation.shared.parsing.given import merge_candidate
from negotiation.shared.parsing.interface import ParseRequest, QuestionParser
from negotiation.shared.parsing.issues import make_candidate
from parley.attributes import OptionAttributes
from parley.identity import fit_title
from parley.issues import Issue
from parley.issues.base import ListIssue
from parley.issues.choice import ChoiceIssue, SubsetIssue
from parley.issues.request import IssueRequest, OptionRequest
from parley.issues.time import TimeIssue
from parley.issues.yes_no import type_standard_answers
from parley.options import Candidate
from parley.rooms.question import RoomQuestion


async def complete_issue(
    issue: ChoiceIssue | SubsetIssue | TimeIssue, new: set[str], question: RoomQuestion, parser: QuestionParser
) -> Issue:
    """Add the times and prices written in the candidates whose IDs are `new`. IDs, labels and existing values stay.

    The whole list is parsed, because "the 4th" takes its month from a neighbour.
    """
    options = (
        OptionRequest.from_text(candidate.id, candidate.label, candidate.facts) for candidate in issue.candidates
    )
    given = IssueRequest(name=fit_title(issue.name, 200), kind=issue.kind, options=tuple(options))
    request = ParseRequest(question="", issues=(given,), asked_at=question.asked_at, timezone=question.timezone)
    (parsed,) = (await parser.parse(request)).issues
    candidates = [
        _complete_candidate(candidate, found, issue) if candidate.id in new else candidate
        for candidate, found in zip(issue.candidates, parsed.candidates, strict=True)
    ]
    return type_standard_answers(issue.with_candidates(candidates), question.text)


def _complete_candidate(candidate: Candidate, parsed: Candidate, issue: ListIssue) -> Candidate:
    """Fill a candidate's missing values from its parsed label, and then from the time of the issue's occasion."""
    at_occasion = make_candidate(parsed.label, (), issue.occasion, OptionAttributes())
    stated = merge_candidate(candidate, parsed)
    return merge_candidate(stated, at_occasion).replace(facts=candidate.facts, ceiling=candidate.ceiling)
