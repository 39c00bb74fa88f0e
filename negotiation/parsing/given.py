"""Validate the issues that a planner gives, and merge them with what a parser found in their labels."""

from collections.abc import Collection, Iterable, Sequence
from datetime import datetime, timedelta

from pydantic import TypeAdapter

from negotiation.parsing.interface import ParseRequest
from parley.attributes import OptionAttributes
from parley.errors import RequestError
from parley.options import Candidate
from parley.questions import Issue, IssueKind
from parley.questions.assignment import MAX_TASKS
from parley.questions.base import ListIssue
from parley.questions.request import IssueRequest, OptionRequest
from parley.questions.yes_no import MOTION_ANSWERS
from parley.schedule import Interval, Recurrence, start_series
from parley.text.words import find_duplicate

MAX_ISSUES = 8
MAX_DURATION = timedelta(days=366)
YEARS = range(1970, 2200)

_ISSUE = TypeAdapter[Issue](Issue)


def get_given_kind(given: IssueRequest, request: ParseRequest) -> IssueKind | None:
    """Return the kind that an issue's fields state or imply, or None if it depends on the words.

    Seats imply a subset, a task's fields or options that are all participants a task, and options with a start a day.
    """
    if given.kind or given.seats:
        return given.kind or "subset"
    if given.after or given.not_same_person or given.due or given.period or (given.hours and not given.options):
        return "assignment"
    if given.options and all(option.candidate_id in request.participants for option in given.options):
        return "assignment"
    return "day" if given.options and all(option.start for option in given.options) else None


def is_yes_no(labels: Iterable[str]) -> bool:
    """Whether these options are answers to a plan, rather than things to judge."""
    return {"yes", "no"} <= {label.casefold() for label in labels} <= MOTION_ANSWERS.keys()


def may_be_proposal(request: ParseRequest) -> bool:
    """Whether the question is for a group, and gives no options other than to accept and to reject."""
    labels = [{option.label.casefold() for option in issue.options} for issue in request.issues]
    return bool(request.participants) and labels in ([], [{"yes", "no"}], [{"accept", "reject"}])


def merge_issue(given: IssueRequest, parsed: Issue, request: ParseRequest) -> Issue:
    """Build the issue that the planner asked for, with what they left out taken from `parsed`.

    A parsed list has one candidate per given option, and becomes whichever kind of list was asked for. Fields that
    this kind does not have are dropped.
    """
    kind, candidates = parsed.kind, [_to_candidate(option, request) for option in given.options]
    if isinstance(parsed, ListIssue):
        kind = get_given_kind(given, request) or kind
        if candidates:
            candidates = [merge_candidate(*pair) for pair in zip(candidates, parsed.candidates, strict=True)]
    fields = dict(parsed) | given.model_dump(exclude={"options"}, exclude_defaults=True)
    fields |= given.model_dump(include={"after", "not_same_person", "due"}, exclude_unset=True)  # even if empty
    fields |= {"kind": kind, "candidates": candidates or parsed.candidates}
    if fields.get("occasion"):
        fields["occasion"] = _find_shared_time(given.options) or fields["occasion"]
    return _ISSUE.validate_python(fields, extra="ignore")


def _find_shared_time(options: Sequence[OptionRequest]) -> Interval | None:
    times = {(option.start, option.end) for option in options}
    if len(times) != 1:
        return None
    start, end = times.pop()
    return Interval(start=start, end=end) if start and end else None


def merge_candidate(given: Candidate, parsed: Candidate) -> Candidate:
    """Add parsed values wherever `given` has none."""
    timed = given if given.start or given.attributes.recurrence else parsed
    own, found = given.attributes, parsed.attributes
    attributes = OptionAttributes(
        categories=own.categories or found.categories,
        prices=own.prices or found.prices,
        recurrence=timed.attributes.recurrence,
        contains=own.contains or tuple(each for each in found.contains if each not in own.free_from),
        free_from=own.free_from or tuple(each for each in found.free_from if each not in own.contains),
        diets=found.diets | own.diets,
        access=found.access | own.access,
        stands_for=own.stands_for or found.stands_for,
    )
    facts = (*given.facts, *(fact for fact in parsed.facts if fact not in given.description))
    ceiling = given.ceiling or parsed.ceiling
    return given.replace(start=timed.start, end=timed.end, facts=facts, attributes=attributes, ceiling=ceiling)


def check_given(issues: Sequence[IssueRequest]) -> None:
    """Raise RequestError (400) for an option whose time cannot be used."""
    for issue in issues:
        for option in issue.options:
            check_time(option.label, option.start, option.end)


def check_time(label: str, start: datetime | None, end: datetime | None) -> None:
    """Raise RequestError (400) unless the time is absent, or can be looked up in calendars.

    Args:
        label: The name of what takes place, for the error message.
    """
    if start is None or end is None:
        if start or end:
            raise RequestError(f"{label!r} has only one of start and end", what_to_do="give both or neither")
        return
    if end <= start:
        raise RequestError(f"{label!r} ends before it starts", what_to_do="give an end after its start")
    if start.year not in YEARS or end.year not in YEARS:
        raise RequestError(
            f"{label!r} is outside the supported years",
            what_to_do=f"give times in the years {YEARS.start} to {YEARS.stop - 1}",
        )
    if end - start > MAX_DURATION:
        raise RequestError(
            f"{label!r} lasts longer than a year", what_to_do="give a start and an end at most 366 days apart"
        )


def check_issues(issues: Sequence[Issue], participants: Collection[str]) -> None:
    """Raise RequestError (400) unless these issues fit in one room."""
    tasks = sum(issue.subject_kind == "task" for issue in issues)
    if len(issues) - tasks > MAX_ISSUES or tasks > MAX_TASKS:
        raise RequestError(
            f"{len(issues)} issues are too many for one room",
            what_to_do=f"split it up: at most {MAX_ISSUES} a room, and {MAX_TASKS} tasks",
        )
    if duplicate := find_duplicate([issue.name for issue in issues]):
        raise RequestError(f"two issues are called {duplicate!r}", what_to_do="give every issue its own name")
    for issue in issues:
        issue.check(participants)


def date_recurrence(recurrence: Recurrence, request: ParseRequest) -> Recurrence:
    """Start a repeating meeting on its first occurrence. "At 10:00" and "at weekends" stay without dates.

    Raises:
        RequestError: It ends before its first occurrence (400).
    """
    if not (recurrence.first_day or (recurrence.start_time and "BY" in recurrence.rrule)):
        return recurrence
    try:
        return start_series(recurrence, request.today + timedelta(days=1))
    except ValueError as error:
        raise RequestError(str(error), what_to_do="give a later `last_day`") from None


def _to_candidate(option: OptionRequest, request: ParseRequest) -> Candidate:
    attributes = option.attributes
    if attributes.recurrence:
        attributes = attributes.replace(recurrence=date_recurrence(attributes.recurrence, request))
    return Candidate(
        id=option.candidate_id,
        label=option.label,
        start=option.start,
        end=option.end,
        facts=option.facts,
        fallback=option.fallback,
        attributes=attributes,
    )
