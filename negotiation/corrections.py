"""Read an organiser's correction of a room. After the first vote, options can be added and removed, but not edited."""

from collections.abc import Collection, Sequence
from itertools import count

from negotiation.config import parse_correction
from negotiation.parsing.interface import ParsedQuestion, QuestionParser
from negotiation.state import RoomHistory
from parley.errors import RequestError
from parley.issues import Issue
from parley.issues.base import SubjectIssue
from parley.issues.request import IssueRequest, OptionRequest
from parley.options import Candidate
from parley.rooms.submissions import IssuesReviewed, Vote


async def read_correction(
    history: RoomHistory, requests: Sequence[IssueRequest], parser: QuestionParser
) -> ParsedQuestion:
    """Parse and validate the issues that an organiser puts in place of a room's.

    After the first vote, an option that stays keeps its ID and all of its details, and an added one gets a new ID.

    Raises:
        RequestError: The issues are invalid (400), or edit an option after the first vote (409).
    """
    config = history.get_config()
    current: dict[str, Issue] = {}
    if history.get_submissions().select(Vote):
        current = {issue.name: issue.as_listed() for issue in config.proposal.issues}
        requests = [
            _identify_options(request, current.get(request.name), _list_ids(history, request.name))
            for request in requests
        ]

    parsed = await parse_correction(config, requests, parser)
    issues = [
        _restore_options(issue, current[issue.name]) if issue.name in current else issue for issue in parsed.issues
    ]
    return parsed.replace(issues=issues)


def _list_ids(history: RoomHistory, name: str) -> set[str]:
    """Return the IDs that the options of the issue with this name have ever had. A person or a "yes" is no option."""
    assert history.opening is not None
    issues = list(history.opening.proposal.issues)
    for review in history.get_submissions().select(IssuesReviewed):
        issues += review.issues

    ids: set[str] = set()
    for issue in issues:
        if issue.name == name and issue.judges_candidates:
            ids.update(candidate.original.id for candidate in issue.candidates)
    return ids


def _identify_options(request: IssueRequest, current: Issue | None, used_ids: Collection[str]) -> IssueRequest:
    """Give each requested option the ID that it has in `current`, or else one that was never used.

    Raises:
        RequestError: A listed option is edited (409).
    """
    options = []
    for option in request.options:
        listed = _find_listed(option, current.candidates if current else ())
        if listed is None:
            options.append(option.replace(id=_choose_new_id(option.candidate_id, used_ids)))
        elif _is_edit(option, listed):
            raise RequestError(
                f"“{listed.label}” cannot be edited, because voting has begun.",
                409,
                "Remove it, and add another option with a new `id`.",
            )
        else:
            options.append(option.replace(id=listed.id))
    return request.replace(options=options)


def _find_listed(option: OptionRequest, candidates: Sequence[Candidate]) -> Candidate | None:
    """Find an option by its ID or, if it gives none, by its label."""
    if option.id:
        return next((listed for listed in candidates if listed.id == option.id), None)
    return next((listed for listed in candidates if listed.label.casefold() == option.label.casefold()), None)


def _choose_new_id(wanted: str, used_ids: Collection[str]) -> str:
    """Return `wanted`, with a number added if that ID has been used."""
    id = wanted
    numbers = count(2)
    while id in used_ids:
        id = f"{wanted[:120]} ({next(numbers)})"
    return id


def _is_edit(option: OptionRequest, listed: Candidate) -> bool:
    """Return whether a requested option differs from the listed one. Leaving a detail out changes nothing."""
    for name in option.model_dump(exclude={"id", "label", "attributes"}, exclude_defaults=True):
        if getattr(option, name) != getattr(listed, name):
            return True
    for name in option.attributes.model_dump(exclude_defaults=True):
        if getattr(option.attributes, name) != getattr(listed.attributes, name):
            return True
    return option.label.casefold() != listed.label.casefold()


def _restore_options(parsed: Issue, current: Issue) -> Issue:
    """Return the parsed issue with the current details of the options that stay.

    A parser may read the same words differently a second time. Only the price is taken anew, as the budget may be new.
    """
    issue = parsed.as_listed()
    if isinstance(issue, SubjectIssue) and isinstance(current, SubjectIssue) and issue.kind == current.kind:
        issue = issue.replace(subject=current.subject)

    listed = {candidate.id: candidate for candidate in current.candidates}
    candidates = [listed.get(candidate.id, candidate).replace(price=candidate.price) for candidate in issue.candidates]
    return issue.with_candidates(candidates).with_goal(parsed.goal)
