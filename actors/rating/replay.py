"""Predict a person's past votes again, from what they had stated and chosen before."""

from dataclasses import replace
from datetime import datetime

from actors.rating.evaluation import Evaluator
from actors.rating.faithfulness import measure_top1
from parley.profile.entries import Profile
from parley.rooms.proposals import Proposal


async def replay_votes(evaluator: Evaluator, profile: Profile, proposal: Proposal) -> list[float]:
    """Return `measure_top1` for each issue of a room on which the person preferred one listed option to another.

    Raises:
        LlmError: Nothing was measured.
    """
    own = {each.subject: each for each in evaluator.fold.profile.precedents.values()}
    votes = {}
    for issue in proposal.issues:
        vote, labels = own.get(f"room/{proposal.room}#{issue.name}"), {each.label for each in issue.candidates}
        if vote and vote.goal == issue.goal and len({x.score for x in vote.options if x.label in labels}) > 1:
            votes[issue] = vote
    if not votes:
        return []
    blind = replace(evaluator, load_namespace=None, for_owner=True)  # Messages and files may tell of the vote.
    evaluation = await blind.evaluate(_rewind(profile, min(each.at for each in votes.values())), proposal.close(votes))
    hits = []
    for issue, vote in votes.items():
        expected = {each.label: evaluation.get_rating(issue, each).score for each in issue.candidates}
        options = [each.replace(expected=expected[each.label]) for each in vote.options if each.label in expected]
        hits.append(measure_top1(vote.replace(options=options)))
    return hits


def _rewind(profile: Profile, at: datetime) -> Profile:
    """Leave out all that is as new as a vote, such as its reason, and the values, which may be written from it."""
    held = [each for each in profile.entries if each.stated_at < at <= (each.superseded_at or at)]
    entries = [each.replace(superseded_at=None) for each in held]
    decisions = {id: each for id, each in profile.decisions.items() if each.at < at}
    return profile.replace(entries=entries, decisions=decisions, value_summary=())
