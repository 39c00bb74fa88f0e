"""Puts the reported veto defects back, to show that the machine finds them. Each function returns a patch."""

from collections import defaultdict
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from datetime import datetime
from typing import Any
from unittest.mock import patch

from actors.twin import Twin
from negotiation.people.consent import ConsentLog
from parley.ballots import SealedBallot, SealedPosition, SealedStance
from parley.options import NO_OPINION
from parley.proposals import Proposal
from parley.rooms.submissions import IssuesReviewed, Submission, Vote

_MAX_PROBES = 10


@contextmanager
def _count_joins_as_probes() -> Iterator[None]:
    """The guard against probing took each group size for a new probe, and after ten made the veto unknown.

    Two changes fixed this, each enough alone: the guard is gone, and the room upholds a veto that has become unknown.
    """
    take_position, vote = Twin.take_position, Twin.vote
    sizes = defaultdict[Twin, set[int]](set)

    def guard[Answer](twin: Twin, proposal: Proposal, answer: Answer) -> Answer:
        sizes[twin].add(len(proposal.participants))
        if len(sizes[twin]) <= _MAX_PROBES:
            return answer
        return answer.replace(stances=[_make_unknown(each) if each.veto else each for each in answer.stances])

    async def take_guarded_position(twin: Twin, proposal: Proposal) -> SealedPosition:
        position = await take_position(twin, proposal)
        return position.replace(stances=[guard(twin, proposal, each) for each in position.stances])

    async def cast_guarded_vote(twin: Twin, proposal: Proposal, options: Any) -> SealedBallot:
        return guard(twin, proposal, await vote(twin, proposal, options))

    with (
        patch.multiple(Twin, take_position=take_guarded_position, vote=cast_guarded_vote),
        patch("negotiation.round.uphold_vetoes", lambda position, *_: position),
    ):
        yield


def _make_unknown(stance: SealedStance) -> SealedStance:
    return stance.replace(veto=None, score=NO_OPINION, unknown_constraints=stance.obstacles)


def _let_votes_outlast_edits() -> AbstractContextManager[Any]:
    """A vote for an option lifted the voter's veto against whatever the option became."""
    record = ConsentLog._record_submission

    def ignore_edits(log: ConsentLog, id: str, submission: Submission, at: datetime) -> None:
        record(log, id, submission, at)
        if isinstance(submission, IssuesReviewed):  # as if the earlier votes were cast again now
            for earlier, (vote, cast_at) in votes[log].items():
                record(log, earlier, vote, cast_at)
        elif isinstance(submission, Vote):
            votes[log][id] = submission, at

    votes = defaultdict[ConsentLog, dict[str, Any]](dict)
    return patch.object(ConsentLog, "_record_submission", ignore_edits)


DEFECTS = {
    "joins-are-probes": _count_joins_as_probes,
    "vote-outlasts-edit": _let_votes_outlast_edits,
}
