"""Find the sources that bear on a question, and argue by quoting them."""

from collections.abc import Collection, Iterable

from actors.moves.interface import MoveRequest
from parley.arguments import Argument, Source
from parley.ballots import Move
from parley.disclosure import collect_evidence
from parley.proposals import Proposal
from parley.text.words import collect_stems


def list_relevant(sources: Iterable[Source], proposal: Proposal, cited: Collection[str]) -> list[Source]:
    """Return the sources whose IDs are `cited`, or that share a word with the question."""
    labels = [each.label for issue in proposal.issues for each in issue.list_subjects()]
    topic = collect_stems(" ".join([proposal.question, *labels]))
    return [each for each in sources if each.id in cited or topic & collect_stems(each.text)]


def quote_sources(request: MoveRequest) -> list[Move]:
    """Return a move with the relevant sources that the room has not heard yet."""
    turn = request.turn
    heard = {id for move in turn.moves if move.argument for id in move.evidence}
    heard.update(each.id for each in turn.proposal.comments)
    cited = () if turn.ballot.secret else collect_evidence(request.stances.values())
    new = tuple(each for each in list_relevant(request.sources, turn.proposal, cited) if each.id not in heard)
    return [Move(speaker=request.person, kind="argue", argument=Argument(citations=new))] if new else []
