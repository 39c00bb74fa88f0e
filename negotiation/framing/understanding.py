"""How a room understood its question, told so that the planner sees a mistake before anybody votes."""

from collections.abc import Iterator
from datetime import datetime, time, timedelta
from typing import Literal
from zoneinfo import ZoneInfo

from negotiation.framing.budget import unmet
from negotiation.framing.wording import find
from negotiation.options.candidates import too_dear
from parley.ballots import Candidate, Issue, IssueKind, Proposal
from parley.language.locale import WEEKDAYS
from parley.language.words import folded
from parley.records import Value

_DATED_WEEKDAY = r"^(?:<preposition> )?(<weekday>)\W+(?:<article> )?(?:\d|<month> \d)"

ReadBy = Literal["planner", "rules", "model"]
"""Who made issues of the question. `rules`: the house itself, without a language model."""


class Understanding(Value):
    """`text` has one line an issue, then what holds for all."""

    read_by: ReadBy
    text: str
    issues: tuple[Issue, ...]


def understanding_of(proposal: Proposal, read_by: ReadBy) -> Understanding:
    lines = [f"{issue.name}: {_asked(issue, ZoneInfo(proposal.timezone))}" for issue in proposal.issues]
    lines += [f"{proposal.called(person)} has at most {hours:g} h" for person, hours in sorted(proposal.hours.items())]
    for issue in (each for each in proposal.issues if each.budget is not None):
        out = ", ".join(each.label for each in too_dear(issue))
        lines.append(f"{issue.name} may cost {issue.budget:.10g}" + (f", which rules out {out}" if out else ""))
    lines += [f"the budget is left aside for {each}" for each in unmet(proposal)]
    lines += [f"check: {each}" for issue in proposal.issues for each in _doubts(issue, proposal)]
    if any(each.start for issue in proposal.issues for each in issue.candidates):
        lines.append(f"times are those of {proposal.timezone}")
    return Understanding(read_by=read_by, text="\n".join(lines), issues=proposal.issues)


def _doubts(issue: Issue, proposal: Proposal) -> Iterator[str]:
    if issue.not_after and issue.not_after <= proposal.asked_at:
        yield f"the days for {issue.name} are past"
    for each in issue.candidates:
        if each.start and (weekday := _other_weekday(each, each.start, ZoneInfo(proposal.timezone))):
            yield f"the date of {each.label} is a {weekday}"
        if each.end and each.end <= proposal.asked_at:
            yield f"{each.label} is past"


def _other_weekday(candidate: Candidate, start: datetime, zone: ZoneInfo) -> str | None:
    """The one it begins on, where its words name another: both in its own zone and in the room's."""
    said = (find(_DATED_WEEKDAY, folded(each)) for each in (candidate.label, *candidate.facts))
    named = next((WEEKDAYS[hit[1]] for hit in said if hit), None)
    local = start.astimezone(zone)
    return None if named in (None, start.weekday(), local.weekday()) else f"{local:%A}"


def _asked(issue: Issue, zone: ZoneInfo) -> str:
    many = str(issue.seats or "some") if issue.kind is IssueKind.SUBSET else "one"
    effort = f" (takes {issue.hours:g} h)" if issue.hours else ""
    if issue.candidates:
        return f"{many} of {'; '.join(_told(each, zone) for each in issue.candidates)}{effort}"
    if issue.not_before and issue.not_after:
        return f"a day that the twins propose, {_span(issue.not_before, issue.not_after, zone)}"
    return f"{many} of what the twins propose"


def _told(candidate: Candidate, zone: ZoneInfo) -> str:
    when = [_span(candidate.start, candidate.end, zone)] if candidate.start and candidate.end else []
    about = ", ".join([*candidate.facts, *when])
    return f"{candidate.label} ({about})" if about else candidate.label


def _span(start: datetime, end: datetime, zone: ZoneInfo) -> str:
    start, end = start.astimezone(zone), end.astimezone(zone)
    if start.time() == end.time() == time():
        return " to ".join(dict.fromkeys(f"{day:%Y-%m-%d}" for day in (start, end - timedelta(days=1))))
    return f"{start:%Y-%m-%d %H:%M} to {end:{'%H:%M' if end.date() == start.date() else '%Y-%m-%d %H:%M'}}"
