"""Add what twins and people have proposed to the issues of a question."""

from collections import Counter
from collections.abc import Iterable, Mapping
from itertools import chain

from parley.issues import Issue
from parley.issues.base import ListIssue
from parley.options import Candidate
from parley.rooms.question import RoomQuestion


def fill_issues(asked: RoomQuestion, added: Iterable[Mapping[str, tuple[Candidate, ...]]]) -> RoomQuestion:
    """Return the question with every candidate that is put to the vote.

    If too many are added, those with the most proposers are kept, then the highest ranked. Listed candidates over the
    budget and issues without candidates are dropped.

    Args:
        asked: The question as its organiser put it.
        added: For each proposer, in any order, their candidates by issue name, best first.
    """
    by_proposer = list(added)
    issues: list[Issue] = []
    for issue in asked.issues:
        if isinstance(issue, ListIssue):
            if any(issue.name in own for own in by_proposer) and _takes_additions(issue, asked):
                issue = issue.extend(_merge_candidates(issue, asked.timezone, by_proposer))
            if issue.budget is not None:
                issue = issue.with_candidates(filter(issue.is_affordable, issue.candidates))
        issues.append(issue)

    return asked.close(issues)


def _takes_additions(issue: ListIssue, asked: RoomQuestion) -> bool:
    """Return whether proposed candidates may be added to an issue, as they always may to an open one.

    In a deadlock, twins may also add to a listed choice, unless its options are closed or it is the choice of a budget.
    """
    if issue.is_open(asked.rules):
        return True
    sets_budget = any(candidate.ceiling is not None for candidate in issue.candidates)
    return issue.takes_ideas and issue.is_swappable and not (asked.rules.options_closed or sets_budget)


def _merge_candidates(
    issue: ListIssue, timezone: str, added: Iterable[Mapping[str, tuple[Candidate, ...]]]
) -> tuple[Candidate, ...]:
    """Merge what was proposed for an issue, and return the best-backed candidates, sorted by ID.

    Those with the same ID or label count as one. The order of the proposers makes no difference.
    """
    proposed = [_normalise(issue, own.get(issue.name, ()), timezone) for own in added]
    by_id: dict[str, Candidate] = {}
    for candidate in sorted(chain(*proposed), key=lambda new: (new.id, len(new.label), new.label, str(new.start))):
        by_id.setdefault(candidate.id, candidate)
    by_label: dict[str, Candidate] = {}
    for candidate in by_id.values():
        by_label.setdefault(candidate.label.casefold(), candidate)

    backers: Counter[str] = Counter()
    rank_points: Counter[str] = Counter()
    for own in proposed:
        for place, candidate in enumerate(own):
            identity = by_label[by_id[candidate.id].label.casefold()].id
            backers[identity] += 1
            rank_points[identity] += 1000 * (len(own) - place) // len(own)

    ranked = sorted(by_label.values(), key=lambda new: (-backers[new.id], -rank_points[new.id], new.id))
    return tuple(sorted(ranked[: issue.max_proposed], key=lambda new: new.id))


def _normalise(issue: ListIssue, proposed: Iterable[Candidate], timezone: str) -> list[Candidate]:
    """Drop one proposer's duplicates, and whatever cannot answer the issue."""
    distinct = {candidate.id: candidate for candidate in proposed}
    normalised = (issue.normalise(candidate, timezone) for candidate in distinct.values())
    return list(filter(None, normalised))
