"""Check a policy's moves before they leave the twin."""

from collections.abc import Iterable
from contextlib import suppress

from actors.moves.citations import add_argument
from actors.moves.interface import MoveRequest
from actors.moves.terms import ground_term
from parley.ballots import Move
from parley.debate import MoveRejected, Speech
from parley.profile.entries import ProfileEntry
from parley.text.words import collect_stems


def ground_speech(speech: Speech, request: MoveRequest) -> Speech:
    """Complete each move from its evidence. Moves that lack evidence or permission are dropped."""
    moves = list[Move]()
    for move in speech.moves:
        with suppress(MoveRejected):
            grounded = ground_term(move, move.term, request) if move.term else _check_words(move, request)
            moves.append(add_argument(grounded, move.argument, request))
    return Speech(moves=tuple(moves), cost=speech.cost, llm_failure=speech.llm_failure)


def _check_words(move: Move, request: MoveRequest) -> Move:
    """Refuse new candidates that draw on what may not be named, and trace the others to their entries."""
    if move.argument:  # It was written from sources alone, and to drop it would tell that a private word was hit.
        return move.replace(text="", evidence=())
    proposal = request.turn.proposal
    named = [each for each in request.entries if each.id in request.nameable]
    others = [each for each in request.entries if each.id not in request.nameable]
    listed = (each.description for issue in proposal.issues for each in issue.candidates)
    public = _collect_words(named) | collect_stems(" ".join([proposal.question, *listed]))
    new = [each for one in move.choices for each in one.candidates if not proposal.find_candidate(one.issue, each.id)]
    words = collect_stems(" ".join(each.words for each in new))
    cites_unnamed = not request.nameable.issuperset(move.evidence)
    if new and (cites_unnamed or (words - public) & _collect_words(each for each in others if each.private)):
        raise MoveRejected("move_not_disclosable")
    evidence = [id for id in move.evidence if id in request.nameable]
    evidence = evidence or [each.id for each in named if words & _collect_words([each])]
    return Move(
        speaker=move.speaker,
        kind=move.kind,
        option=move.option,
        evidence=tuple(evidence),
        echoed=move.echoed,
        candidates=move.candidates,
        against=move.against,
        choices=move.choices,
        version=move.version,
        secret=move.secret,
    )


def _collect_words(entries: Iterable[ProfileEntry]) -> frozenset[str]:
    return frozenset[str]().union(*(collect_stems(each.value.describe()) for each in entries))
