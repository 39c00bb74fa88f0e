"""Read an organiser's correction of a room.

An ID stands for one label and time for good, so that no vote reaches an option that its person has not seen.
After the first vote, options can be added and removed, but not edited.
"""

from collections.abc import Sequence
from itertools import count

from negotiation.config import parse_correction
from negotiation.shared.parsing.interface import ParsedQuestion, QuestionParser
from negotiation.shared.state import RoomHistory
from parley.errors import RequestError
from parley.issues import Issue
from parley.issues.base import SubjectIssue
from parley.issues.request import IssueRequest, OptionRequest
from parley.options import Candidate
from parley.rooms.submissions import Agreed, IssuesReviewed, Vote


async def read_correction(
    history: RoomHistory, requests: Sequence[IssueRequest], parser: QuestionParser
) -> ParsedQuestion:
    """Parse and validate the issues that an organiser puts in place of a room's.

    An option that stays keeps its ID and, after the first vote, all of its details. Any other gets a new ID.

    Raises:
        RequestError: The issues are invalid (400), or edit an option after the first vote (409).
    """
    config = history.get_config()
    current = {issue.name: issue.as_listed() for issue in config.question.issues}
    submissions = history.get_submissions()
    fixed = current if submissions.select(Vote) or submissions.select(Agreed) else {}
    offered = _list_offered(history)

    identified = []
    for request in requests:
        listed = current[request.name].candidates if request.name in current else ()
        options: list[OptionRequest] = []
        for option in request.options:
            if request.name in fixed:
                _refuse_edit(option, listed)
            taken = _list_taken_ids(option, request.name, offered)
            options.append(option.replace(id=_choose_id(option, listed, taken, options)))
        identified.append(request.replace(options=options))

    parsed = await parse_correction(config, identified, parser)
    issues = [_restore_options(issue, fixed[issue.name]) if issue.name in fixed else issue for issue in parsed.issues]
    return parsed.replace(issues=issues)


def _list_offered(history: RoomHistory) -> list[tuple[str | None, Candidate]]:
    """Return each option that was ever listed with its issue's name, and each standing idea with None.

    A person or a "yes" is no option. Nor is a proposed day, whose ID is its date however it is labelled.
    """
    assert history.opening is not None
    issues = list(history.opening.question.issues)
    for review in history.get_submissions().select(IssuesReviewed):
        issues += review.issues

    offered: list[tuple[str | None, Candidate]] = []
    for issue in issues:
        if issue.judges_candidates:
            offered += [(issue.name, candidate.original) for candidate in issue.candidates]
    for issue in history.merge_candidates(history.current).issues:
        if issue.takes_ideas:
            offered += [(None, candidate.original) for candidate in issue.candidates]
    return offered


def _list_taken_ids(option: OptionRequest, issue: str, offered: Sequence[tuple[str | None, Candidate]]) -> set[str]:
    """Return the IDs, in lower case, that an added option cannot have: its issue's, and those of anything else.

    Other issues count too, because a vote can name an option by its ID alone.
    """
    return {other.id.casefold() for name, other in offered if name == issue or not _is_same(option, other)}


def _choose_id(
    option: OptionRequest, listed: Sequence[Candidate], taken: set[str], preceding: Sequence[OptionRequest]
) -> str:
    """Return the free ID that an option asks for, the ID under which it is `listed`, or a new one from its label."""
    same = [candidate for candidate in listed if _is_same(option, candidate)]
    if option.id and (option.id.casefold() not in taken or any(candidate.id == option.id for candidate in same)):
        return option.id
    for candidate in same:
        if not (option.id and _is_edit(option, candidate)):  # An outdated ID must not make new details go unnoticed.
            return candidate.id

    label = option.label.casefold()
    id = label[:128]
    numbers = count(2)
    while id in taken or any(other.id == id and other.start != option.start for other in preceding):
        id = f"{label[:120]} ({next(numbers)})"
    return id


def _is_same(option: OptionRequest, candidate: Candidate) -> bool:
    """Return whether a requested option has a candidate's label and, if it gives a time, that time."""
    has_time = option.start is None or (option.start, option.end) == (candidate.start, candidate.end)
    has_series = option.attributes.recurrence in (None, candidate.attributes.recurrence)
    return option.label.casefold() == candidate.label.casefold() and has_time and has_series


def _refuse_edit(option: OptionRequest, candidates: Sequence[Candidate]) -> None:
    """Raise RequestError (409) if an option differs from the one that it names by its ID, or else by its label."""
    listed = _find_listed(option, candidates)
    if listed and _is_edit(option, listed):
        raise RequestError(
            f"“{listed.label}” cannot be edited, because voting has begun.",
            409,
            "Remove it, and add another option with a new `id`.",
        )


def _find_listed(option: OptionRequest, candidates: Sequence[Candidate]) -> Candidate | None:
    """Find an option by its ID or, if it gives none, by its label."""
    if option.id:
        return next((listed for listed in candidates if listed.id == option.id), None)
    return next((listed for listed in candidates if listed.label.casefold() == option.label.casefold()), None)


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
