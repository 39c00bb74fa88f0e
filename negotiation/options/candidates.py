"""Merge proposed candidates into the open issues of a proposal."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from datetime import date, datetime, time, timedelta
from itertools import chain
from zoneinfo import ZoneInfo

from parley.proposals import Candidate, Issue, IssueKind, Proposal

MAX_CANDIDATES = 64
MAX_DAYS = 14
"""Twins propose every day on which they may be free. The room keeps this many of the best supported."""

_DAY = re.compile(r"\d{4}-\d{2}-\d{2}")


def fill_open_issues(proposal: Proposal, added: Iterable[Mapping[str, tuple[Candidate, ...]]]) -> Proposal:
    """Return the proposal with proposed candidates merged into its open issues.

    If there are too many, those with the most proposers are kept, then the highest ranked. Candidates over the budget
    and issues without candidates are dropped.

    Args:
        proposal: The original proposal.
        added: For each proposer, in any order, their candidates by issue name, best first.
    """
    each, open_issues = list(added), proposal.open_issues
    return proposal.close(
        _drop_over_budget(
            extend_issue(issue, _merge_candidates(issue, proposal.timezone, each)) if issue in open_issues else issue
        )
        for issue in proposal.issues
    )


def extend_issue(issue: Issue, proposed: Iterable[Candidate]) -> Issue:
    """Add candidates after the listed ones, which none of them can replace."""
    listed = {name.casefold() for each in issue.candidates for name in (each.id, each.label)}
    new = [each for each in proposed if listed.isdisjoint((each.id.casefold(), each.label.casefold()))]
    return issue.model_copy(
        update={"candidates": (*issue.candidates, *new[: max(0, MAX_CANDIDATES - len(issue.candidates))])}
    )


def list_over_budget(issue: Issue) -> list[Candidate]:
    """Return the candidates whose price exceeds the issue's budget."""
    return [] if issue.budget is None else [each for each in issue.candidates if (each.price or 0) > issue.budget]


def _drop_over_budget(issue: Issue) -> Issue:
    if not (out := list_over_budget(issue)):
        return issue
    return issue.model_copy(update={"candidates": tuple(each for each in issue.candidates if each not in out)})


def _merge_candidates(
    issue: Issue, timezone: str, added: Iterable[Mapping[str, tuple[Candidate, ...]]]
) -> tuple[Candidate, ...]:
    proposed = [
        [
            normalised
            for candidate in _deduplicate(own.get(issue.name, ()))
            if (normalised := normalise_day(candidate, issue, timezone)) is not None
        ]
        for own in added
    ]
    by_id: dict[str, Candidate] = {}
    for candidate in sorted(chain(*proposed), key=lambda each: (each.id, len(each.label), each.label, str(each.start))):
        by_id.setdefault(candidate.id, candidate)
    by_label: dict[str, Candidate] = {}
    for candidate in by_id.values():
        by_label.setdefault(candidate.label.casefold(), candidate)
    backers, rank_points = Counter[str](), Counter[str]()
    for own in proposed:
        for place, candidate in enumerate(own):
            identity = by_label[by_id[candidate.id].label.casefold()].id
            backers[identity] += 1
            rank_points[identity] += 1000 * (len(own) - place) // len(own)
    limit = MAX_DAYS if issue.kind is IssueKind.DAY else MAX_CANDIDATES
    kept = sorted(by_label.values(), key=lambda each: (-backers[each.id], -rank_points[each.id], each.id))[:limit]
    return tuple(sorted(kept, key=lambda each: each.id))


def _deduplicate(candidates: Iterable[Candidate]) -> list[Candidate]:
    return list({candidate.id: candidate for candidate in candidates}.values())


def normalise_day(candidate: Candidate, issue: Issue, timezone: str) -> Candidate | None:
    """Return the canonical form of a proposed day, or None if it is invalid or outside the window."""
    if issue.kind is not IssueKind.DAY:
        return candidate
    if _DAY.fullmatch(candidate.id):
        try:
            candidate = make_day_candidate(date.fromisoformat(candidate.id), timezone)
        except (ValueError, OverflowError):
            return None
    if candidate.start is None or candidate.end is None or candidate.end <= candidate.start:
        return None
    too_early = issue.not_before is not None and candidate.start < issue.not_before
    too_late = issue.not_after is not None and candidate.end > issue.not_after
    return None if too_early or too_late else candidate


def make_day_candidate(day: date, timezone: str) -> Candidate:
    """Build the candidate for a whole day in an IANA time zone. Its ID is the ISO date."""
    start = local_midnight(day, timezone)
    label = f"{day:%A} {day.day} {day:%B %Y}"
    return Candidate(
        id=day.isoformat(), label=label, start=start, end=local_midnight(day + timedelta(days=1), timezone)
    )


def local_midnight(day: date, timezone: str) -> datetime:
    """Return the start of a day in an IANA time zone."""
    return datetime.combine(day, time(), tzinfo=ZoneInfo(timezone))
