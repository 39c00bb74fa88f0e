"""Merge proposed candidates into the open issues of a proposal."""

from collections import Counter
from collections.abc import Iterable, Mapping
from itertools import chain

from parley.options import Candidate
from parley.proposals import Proposal
from parley.questions import Issue
from parley.questions.base import ListIssue


def fill_open_issues(proposal: Proposal, added: Iterable[Mapping[str, tuple[Candidate, ...]]]) -> Proposal:
    """Return the proposal with proposed candidates merged into its open issues.

    If there are too many, those with the most proposers are kept, then the highest ranked. Candidates over the budget
    and issues without candidates are dropped.

    Args:
        proposal: The original proposal.
        added: For each proposer, in any order, their candidates by issue name, best first.
    """
    by_proposer, issues = list(added), list[Issue]()
    for issue in proposal.issues:
        if isinstance(issue, ListIssue):
            if issue.is_open(proposal.rules):
                issue = issue.extend(_merge_candidates(issue, proposal.timezone, by_proposer))
            issue = issue.with_candidates(filter(issue.is_affordable, issue.candidates))
        issues.append(issue)
    return proposal.close(issues)


def _merge_candidates(
    issue: ListIssue, timezone: str, added: Iterable[Mapping[str, tuple[Candidate, ...]]]
) -> tuple[Candidate, ...]:
    proposed = [_normalise(issue, own.get(issue.name, ()), timezone) for own in added]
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
    kept = sorted(by_label.values(), key=lambda each: (-backers[each.id], -rank_points[each.id], each.id))[
        : issue.max_proposed
    ]
    return tuple(sorted(kept, key=lambda each: each.id))


def _normalise(issue: ListIssue, proposed: Iterable[Candidate], timezone: str) -> list[Candidate]:
    """Drop one proposer's duplicates, and whatever cannot answer the issue."""
    distinct = {candidate.id: candidate for candidate in proposed}
    normalised = (issue.normalise(candidate, timezone) for candidate in distinct.values())
    return list(filter(None, normalised))
