"""Every way worth considering to settle one issue. Pure.

A choice is one candidate; a SUBSET has one choice only, the set of the members that are in.
"""

from collections.abc import Sequence

from negotiation.options.members import members_of
from negotiation.options.opinions import Opinions
from parley.ballots import Candidate, Choice, Issue, IssueKind


def acceptable(issue: Issue, opinions: Opinions) -> tuple[Candidate, ...]:
    """The candidates nobody vetoes; if there are none, those the fewest veto, so that a verdict can say who rules
    out what. In the order of their ids."""
    vetoes = {candidate.id: len(opinions.vetoers(issue, candidate.id)) for candidate in issue.candidates}
    fewest = min(vetoes.values(), default=0)
    return tuple(sorted((each for each in issue.candidates if vetoes[each.id] == fewest), key=lambda each: each.id))


def choices_of(issue: Issue, opinions: Opinions, candidates: Sequence[Candidate]) -> tuple[Choice, ...]:
    """The choices these candidates allow, each once, in the order of their ids."""
    members = members_of(issue, opinions) if issue.kind is IssueKind.SUBSET else ()
    if seated := {member.id for member in members if member.status == "in"}:
        return (Choice(issue=issue.name, candidates=tuple(each for each in candidates if each.id in seated)),)
    return tuple(Choice(issue=issue.name, candidates=(candidate,)) for candidate in candidates)
