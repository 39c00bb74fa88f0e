"""Issues as a planner gives them, and the limits that hold for all issues. Raises RequestError (400)."""

from collections import Counter
from collections.abc import Sequence
from datetime import datetime, timedelta

from negotiation.framing.issues import OpenQuestion, open_issue, with_their_facts
from parley.ballots import Candidate, Issue, IssueKind
from parley.errors import RequestError
from parley.records import Value

MOST_ISSUES = 8
MOST_CANDIDATES = 64
LONGEST_TIME = timedelta(days=366)
YEARS = range(1970, 2200)


class OptionRequest(Value):
    """A candidate as the planner wrote it. Without a label it is called by its id, without an id by its label."""

    id: str = ""
    label: str = ""
    start: datetime | None = None
    end: datetime | None = None
    facts: tuple[str, ...] = ()


class IssueRequest(Value):
    """An issue as the planner wrote it. Without options it is open: the twins propose."""

    name: str
    options: tuple[OptionRequest, ...] = ()
    kind: IssueKind | None = None
    attendees: tuple[str, ...] = ()
    seats: int | None = None
    personal: bool = False
    hours: float | None = None


def given_issue(wanted: IssueRequest, asked: OpenQuestion) -> Issue:
    name = " ".join(wanted.name.split())
    if not 0 < len(name) <= 200:
        raise RequestError("an issue has no name that can be used", what_to_do="name it in 1 to 200 characters")
    terms = wanted.model_dump(include={"attendees", "hours", "seats", "personal"}, exclude_defaults=True)
    kind = wanted.kind or (IssueKind.SUBSET if wanted.seats else None)
    if not wanted.options:
        return open_issue(name, asked, kind).model_copy(update=terms)
    candidates = with_their_facts([_candidate(name, option) for option in wanted.options], asked)
    return Issue(name=name, kind=kind or _kind_of(candidates, asked), candidates=candidates, **terms)


def _kind_of(candidates: Sequence[Candidate], asked: OpenQuestion) -> IssueKind:
    if all(candidate.id in asked.participants for candidate in candidates):
        return IssueKind.ASSIGNMENT
    return IssueKind.DAY if all(candidate.start is not None for candidate in candidates) else IssueKind.CHOICE


def _candidate(issue: str, option: OptionRequest) -> Candidate:
    label = " ".join((option.label or option.id).split())
    identity = option.id or label.casefold()
    if not 0 < len(identity) <= 128 or not 0 < len(label) <= 300:
        raise RequestError(
            f"an option of {issue!r} cannot be named", what_to_do="give it an id (to 128 letters) and a label (to 300)"
        )
    for time in (option.start, option.end):
        if time is not None and time.tzinfo is None:
            raise RequestError(
                f"the times of {label!r} have no time zone", what_to_do="write 2026-06-13T15:00:00+02:00"
            )
    if (option.start is None) != (option.end is None):
        raise RequestError(f"{label!r} has only one of start and end", what_to_do="give both or neither")
    if option.start is not None and option.end is not None and option.end <= option.start:
        raise RequestError(f"{label!r} ends before it starts", what_to_do="give an end after its start")
    _check_time(label, option)
    return Candidate(id=identity, label=label, start=option.start, end=option.end, facts=option.facts)


def _check_time(label: str, option: OptionRequest) -> None:
    """Every day of it is looked at in every participant's calendar."""
    if option.start is None or option.end is None:
        return
    if option.start.year not in YEARS or option.end.year not in YEARS:
        raise RequestError(
            f"{label!r} is in a year nobody plans for",
            what_to_do=f"give times in the years {YEARS.start} to {YEARS.stop - 1}",
        )
    if option.end - option.start > LONGEST_TIME:
        raise RequestError(
            f"{label!r} lasts longer than a year", what_to_do="give a start and an end at most 366 days apart"
        )


def check_issues(issues: Sequence[Issue], participants: Sequence[str]) -> None:
    if len(issues) > MOST_ISSUES:
        raise RequestError(
            f"{len(issues)} issues are too many for one room", what_to_do=f"split it up: at most {MOST_ISSUES} a room"
        )
    if twice := repeated([issue.name for issue in issues]):
        raise RequestError(f"two issues are called {twice!r}", what_to_do="give every issue its own name")
    for issue in issues:
        if len(issue.candidates) > MOST_CANDIDATES:
            raise RequestError(
                f"{issue.name!r} has {len(issue.candidates)} options", what_to_do=f"give at most {MOST_CANDIDATES}"
            )
        if twice := repeated([candidate.id for candidate in issue.candidates]):
            raise RequestError(
                f"two options of {issue.name!r} have the id {twice!r}", what_to_do="give every option its own id"
            )
        if strangers := sorted(set(issue.attendees) - set(participants)):
            raise RequestError(
                f"{strangers[0]} attends {issue.name!r} but takes no part",
                what_to_do="name attendees among the participants",
            )
        if issue.kind is IssueKind.ASSIGNMENT and (
            strangers := sorted({each.id for each in issue.candidates} - set(participants))
        ):
            raise RequestError(
                f"{strangers[0]} cannot be given {issue.name!r}",
                what_to_do="the options of an assignment are ids of participants",
            )


def repeated(names: Sequence[str]) -> str | None:
    return next((name for name, times in Counter(names).items() if times > 1), None)
