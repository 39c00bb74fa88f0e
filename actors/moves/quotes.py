"""Argue without an LLM, by quoting each sentence of the person that names an option or explains its rating."""

from collections import defaultdict
from collections.abc import Sequence
from itertools import islice

from actors.moves.interface import MoveRequest
from parley.ballots import Move
from parley.disclosure import collect_named
from parley.messages import Argument, Side, Source
from parley.options import NO_OPINION
from parley.profile.conditions import Offer
from parley.profile.time import Availability

MAX_QUOTES = 10

type _Point = tuple[Side | None, tuple[str, ...]]
"""A side, and the IDs of the candidates on which it is taken."""


def add_quotes(moves: Sequence[Move], request: MoveRequest) -> list[Move]:
    """Attach the new quotes to the moves that they explain, and put the others in `argue` moves, one per point."""
    points = defaultdict[_Point, list[Source]](list)
    for quote, sources in _collect_new_quotes(request, moves).items():
        points[_find_point(sources, request)].append(quote)
    explained = list[Move]()
    for move in moves:
        citations = points.pop((move.leaning, move.candidates), None) if move.leaning else None
        explained.append(move.replace(argument=Argument(citations=tuple(citations))) if citations else move)
    for (side, candidates), citations in points.items():
        argument = Argument(citations=tuple(citations))
        explained.append(
            Move(speaker=request.person, kind="argue", side=side, candidates=candidates, argument=argument)
        )
    return explained


def _collect_new_quotes(request: MoveRequest, planned: Sequence[Move]) -> dict[Source, list[Source]]:
    """Return each quote with the sources that it contains. An offer is left out: it would read like a promise."""
    heard = [each.text for each in request.turn.proposal.comments if each.person == request.person]
    skipped = {each.id for each in request.entries if isinstance(each.value, Offer)}
    if all(issue.subject_kind != "time" for issue in request.turn.proposal.issues):  # a free evening favours no film
        skipped.update(each.id for each in request.entries if isinstance(each.value, Availability))
    for move in (*request.turn.moves, *planned):
        if move.claim:
            skipped.add(move.claim.evidence_id)
        if move.argument and move.speaker == request.person:
            heard += [each.text for each in move.argument.citations]
    relevant = [each for each, targets in request.material.relevant.items() if targets and each.id not in skipped]
    quotes = defaultdict[Source, list[Source]](list)
    for source in relevant:
        containing = [each for each in relevant if source.text in each.text]
        quotes[max(containing, key=lambda each: len(each.text))].append(source)
    return {each: quotes[each] for each in islice(quotes, MAX_QUOTES) if each.text not in "\n".join(heard)}


def _find_point(sources: Sequence[Source], request: MoveRequest) -> _Point:
    """A quote takes a side only where an open ballot gives it as the reason for a clear opinion."""
    about = defaultdict[Side | None, set[str]](set)
    for source in sources:
        for target in request.material.relevant[source]:
            rating, side = request.open_ratings.get(target), None
            if rating and rating.is_clear and source.id in collect_named([rating]):
                side = "for" if rating.score > NO_OPINION else "against"
            about[side].add(target[1])
    for side in ("for", "against"):
        if about[side]:
            return side, tuple(sorted(about[side]))
    return None, tuple(sorted(about[None]))
