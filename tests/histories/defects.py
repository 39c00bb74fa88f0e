"""Puts veto defects in, to show that the machine finds them. Each function returns a patch."""

from collections import defaultdict
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from typing import Any
from unittest.mock import patch

from actors.twin import Twin
from negotiation.people.consent import IssueDiff
from parley.ballots import Ballot, CountedBallot, Rating
from parley.options import NO_OPINION
from parley.proposals import Proposal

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
        return answer.replace(ratings=[_make_unknown(each) if each.veto else each for each in answer.ratings])

    async def take_guarded_position(twin: Twin, proposal: Proposal) -> Ballot:
        position = await take_position(twin, proposal)
        return position.replace(ratings=[guard(twin, proposal, each) for each in position.ratings])

    async def cast_guarded_vote(twin: Twin, proposal: Proposal, options: Any) -> CountedBallot:
        return guard(twin, proposal, await vote(twin, proposal, options))

    with (
        patch.multiple(Twin, take_position=take_guarded_position, vote=cast_guarded_vote),
        patch("negotiation.round.uphold_vetoes", lambda position, *_: position),
    ):
        yield


def _make_unknown(rating: Rating) -> Rating:
    return rating.replace(veto=None, score=NO_OPINION, unknown_constraints=rating.obstacles)


def _forget_vetoes_with_their_options() -> AbstractContextManager[Any]:
    """Removing an option and adding it again would lift a person's veto."""
    return patch.object(IssueDiff, "list_heirs", lambda *_: [])


DEFECTS = {
    "joins-are-probes": _count_joins_as_probes,
    "adding-again-lifts-veto": _forget_vetoes_with_their_options,
}
