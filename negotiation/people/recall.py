"""Recall what a twin has told a room, so that no veto is lost to a timeout, a correction or its person's removal."""

from collections.abc import Hashable, Mapping

from negotiation.people.listings import Target
from negotiation.people.submissions import Submissions
from parley.ballots import IssueStance, SealedPosition, SealedStance
from parley.proposals import Proposal


def recall_position(person: str, submissions: Submissions, proposal: Proposal) -> SealedPosition | None:
    """Return the position of a twin that has not answered this time, or None if it never has.

    It is secret, because its person may no longer be able to change what they allow.
    """
    positions = submissions.log.positions.get(person)
    if not positions:
        return None
    _, last = positions[-1]
    stances = _recall_stances(person, submissions)
    last = last.replace(proposals=(), booking_version=None, importing=False, secret=True)
    return _set_stances(last, stances, proposal)


def uphold_vetoes(position: SealedPosition, submissions: Submissions, proposal: Proposal) -> SealedPosition:
    """Return a new position with the earlier vetoes that the twin is no longer sure of. Their person is asked.

    This happens when the LLM fails, or when a dish is added again without its ingredients.
    """
    stances = position.index_stances()
    doubtful = [target for target, each in stances.items() if each.status == "unknown"]
    if not doubtful:
        return position
    earlier = _recall_stances(position.person, submissions)
    for target in earlier.keys() & doubtful:
        veto, unknown = earlier[target].veto, stances[target].unknown_constraints
        if veto and veto.evidence_id in unknown:
            stances[target] = stances[target].replace(veto=veto, score=0, evidence=(veto.evidence_id,), reasons=())
    return _set_stances(position, stances, proposal)


def _recall_stances(person: str, submissions: Submissions) -> dict[Target, SealedStance]:
    """Return the twin's latest stance on each current candidate, or else a veto that the candidate inherits."""
    stances: dict[Target, SealedStance] = {}
    vetoes: dict[Hashable, dict[Target, SealedStance]] = {}
    for version, position in submissions.log.positions.get(person, ()):
        diff = submissions.log.compare(version, submissions.version)
        for target, stance in sorted(position.index_stances().items(), key=lambda each: each[1].veto is not None):
            if target not in diff.removed:
                stances[target] = stance
            vetoes[diff.identify(target)] = dict.fromkeys(diff.list_heirs(target), stance) if stance.veto else {}
    for inherited in vetoes.values():
        stances = inherited | stances
    return stances


def _set_stances(
    position: SealedPosition, stances: Mapping[Target, SealedStance], proposal: Proposal
) -> SealedPosition:
    issues = []
    for issue in proposal.issues:
        known = [each.id for each in issue.candidates if (issue.name, each.id) in stances]
        if known:
            own = tuple(stances[issue.name, id].replace(option=id) for id in known)
            issues.append(IssueStance(issue=issue.name, stances=own))
    return position.replace(stances=issues)
