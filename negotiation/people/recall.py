"""Recall what a twin has told a room, so that no veto is lost to a timeout, a correction or its person's removal."""

from collections.abc import Hashable, Mapping

from negotiation.people.listings import Target
from negotiation.people.submissions import Submissions
from parley.ballots import Ballot, IssueRatings, Rating
from parley.proposals import Proposal


def recall_position(person: str, submissions: Submissions, proposal: Proposal) -> Ballot | None:
    """Return the position of a twin that has not answered this time, or None if it never has.

    It is secret, because its person may no longer be able to change what they allow.
    """
    positions = submissions.log.positions.get(person)
    if not positions:
        return None
    _, last = positions[-1]
    ratings = _recall_ratings(person, submissions)
    last = last.replace(proposals=(), booking_version=None, importing=False, secret=True)
    return _set_ratings(last, ratings, proposal)


def uphold_vetoes(position: Ballot, submissions: Submissions, proposal: Proposal) -> Ballot:
    """Return a new position with the earlier vetoes that the twin is no longer sure of. Their person is asked.

    This happens when the LLM fails, or when a dish is added again without its ingredients.
    """
    ratings = position.index_ratings()
    doubtful = [target for target, each in ratings.items() if each.status == "unknown"]
    if not doubtful:
        return position
    earlier = _recall_ratings(position.person, submissions)
    for target in earlier.keys() & doubtful:
        veto, unknown = earlier[target].veto, ratings[target].unknown_constraints
        if veto and veto.evidence_id in unknown:
            ratings[target] = ratings[target].replace(veto=veto, score=0, evidence=(veto.evidence_id,), reasons=())
    return _set_ratings(position, ratings, proposal)


def _recall_ratings(person: str, submissions: Submissions) -> dict[Target, Rating]:
    """Return the twin's latest rating on each current candidate, or else a veto that the candidate inherits."""
    ratings: dict[Target, Rating] = {}
    vetoes: dict[Hashable, dict[Target, Rating]] = {}
    for version, position in submissions.log.positions.get(person, ()):
        diff = submissions.log.compare(version, submissions.version)
        for target, rating in sorted(position.index_ratings().items(), key=lambda each: each[1].veto is not None):
            if target not in diff.removed:
                ratings[target] = rating
            vetoes[diff.identify(target)] = dict.fromkeys(diff.list_heirs(target), rating) if rating.veto else {}
    for inherited in vetoes.values():
        ratings = inherited | ratings
    return ratings


def _set_ratings(position: Ballot, ratings: Mapping[Target, Rating], proposal: Proposal) -> Ballot:
    issues = []
    for issue in proposal.issues:
        known = [each.id for each in issue.candidates if (issue.name, each.id) in ratings]
        if known:
            own = tuple(ratings[issue.name, id].replace(option=id) for id in known)
            issues.append(IssueRatings(issue=issue.name, ratings=own))
    return position.replace(ratings=issues)
